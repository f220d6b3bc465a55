// Checks a receipt (docs/reference/formats.md, "Receipts") with nothing but a genesis. It shares no code with the program that
// makes receipts, and asks nobody.
import { type Commit, type Committee, committeeAfter, epochOf, readCommit, readEpochEnd, signersOf } from "./committee.ts";
import type { Genesis } from "./genesis.ts";
import { bigEndian, H, joined, measured, sha256 } from "./hash.ts";
import { areEqual, bytesOf, decode, hexOf, type Identity, type Reader, readIdentity } from "./reader.ts";

// The parts of a receipt. Each rests on those before it.
export const parts = ["file", "version", "epoch", "network", "anchor", "block", "above", "proof", "record"] as const;
export type Part = (typeof parts)[number];

export interface MblockHeader {
  version: number;
  height: number;
  previous: Uint8Array;
  transactions: Uint8Array;
  time: number;
  target: Uint8Array;
  hash: Uint8Array;
}

interface Terms {
  doctor: Identity;
  hospital: Identity;
  record: Uint8Array; // the salted hash
  written: number;
  hash: Uint8Array; // htxM
}

export interface Outcome {
  standing: "confirmed" | "open" | "lost" | "refused";
  refused?: Part; // the first part that does not hold
  // What was found on the way there.
  committee?: Committee; // that signed
  signers?: string[];
  commit?: Commit;
  block?: MblockHeader;
  above?: MblockHeader[]; // absent in a short receipt
  terms?: Terms;
  record?: Uint8Array;
}

const encoded = (identity: Identity) =>
  joined(bigEndian(BigInt(identity.role), 1), measured(new TextEncoder().encode(identity.name)), bigEndian(BigInt(identity.version), 4));

function readMblock(from: Reader): MblockHeader {
  let header: Omit<MblockHeader, "hash"> | undefined;
  const bytes = from.taken(() => {
    const [version, height] = [from.number(4), Number(from.u64())];
    const [previous, transactions] = [from.take(32), from.take(32)];
    from.take(32); // the state after it
    const [time, target] = [Number(from.u64()), from.take(32)];
    from.u64(); // the nonce
    readIdentity(from); // the miner
    from.take(32 + 8); // the hospitals' block that the miner knew
    header = { version, height, previous, transactions, time, target };
  });
  return { ...header!, hash: sha256(sha256(bytes)) };
}

function readTerms(from: Reader): Terms {
  const [doctor, hospital] = [readIdentity(from), readIdentity(from)];
  const [record, written] = [from.take(32), from.u64()];
  const hash = H(Uint8Array.of(0), encoded(doctor), encoded(hospital), record, bigEndian(written, 8));
  return { doctor, hospital, record, written: Number(written), hash };
}

// Reads a hospital's bundle: whose it is, and the root of its records.
function readBundle(from: Reader) {
  const [hospital, records] = [readIdentity(from), from.take(32)];
  from.take(8 + 8 + 2 + 32); // when it was closed, the signature's slot, and a hash of it all
  return { hospital, records };
}

const isAbove = (a: Uint8Array, b: Uint8Array) => hexOf(a) > hexOf(b);

function checkWork(header: MblockHeader, genesis: Genesis): void {
  const isRight = header.version === genesis.mblockVersion && !isAbove(header.target, genesis.easiestTarget);
  if (!isRight || isAbove(header.hash, header.target)) throw new Error("the block has no proof of work");
}

// Goes from a leaf of a Merkle tree up to its root, by the hashes that stand beside the way.
function climb(leaf: Uint8Array, way: unknown): Uint8Array {
  let hash = sha256(joined(Uint8Array.of(0), leaf));
  for (const step of way as { left?: unknown; right?: unknown }[]) {
    const isLeft = step.left !== undefined;
    const beside = bytesOf(isLeft ? step.left : step.right);
    if (beside.length !== 32 || Object.keys(step).length !== 1) throw new Error("a step of the way is none");
    hash = sha256(isLeft ? joined(Uint8Array.of(1), beside, hash) : joined(Uint8Array.of(1), hash, beside));
  }
  return hash;
}

// Returns the block that is final at the receipt's height, if the receipt says which.
function finalBlock(block: MblockHeader, above: readonly MblockHeader[], commit: Commit | undefined): Uint8Array | undefined {
  let height = block.height;
  for (const [i, one] of above.entries()) {
    if (one.height !== ++height || (i > 0 && !areEqual(one.previous, above[i - 1]!.hash))) throw new Error("the blocks do not follow each other");
  }
  if (!commit) {
    if (above.length > 0) throw new Error("the blocks lead nowhere");
    return undefined;
  }
  const { anchor, anchorHeight } = commit.block;
  const top = above.at(-1);
  if (anchorHeight !== height || (top && !areEqual(top.hash, anchor))) throw new Error("the blocks do not lead to the confirmed one");
  return above[0]?.previous ?? anchor;
}

type File = Record<string, unknown> & { proof: Record<string, unknown> };
const members = ["caduceus", "version", "epoch", "network", "record", "salt", "proof", "block", "above", "anchor", "epochs"];

function parseFile(text: string): File {
  const file = JSON.parse(text) as File;
  if (file.caduceus !== "receipt" || Object.keys(file).some((key) => !members.includes(key))) throw new Error("this is no receipt");
  return file;
}

// Reads the ends of the epochs before the receipt's own. A receipt of epoch 0 has no such list, not even an empty one.
function endsIn({ epoch, epochs }: File) {
  if (epoch === 0 && epochs === undefined) return [];
  if (!Array.isArray(epochs) || epoch === 0 || epoch !== epochs.length) throw new Error("the epochs are not as many as it says");
  return epochs.map((one) => decode(bytesOf(one), readEpochEnd));
}

// Returns whether the receipt holds, and as far as it does what it says.
export function checkReceipt(text: string, genesis: Genesis): Outcome {
  const found: Outcome = { standing: "refused" };
  const step = <T>(part: Part, work: () => T): T => {
    found.refused = part;
    return work();
  };
  const expect = (is: boolean) => {
    if (!is) throw new Error("it is another one");
  };
  try {
    const file = step("file", () => parseFile(text));
    const isShort = Array.isArray(file.above) && file.above[0] instanceof Object;
    step("version", () => expect(file.version === (isShort ? 2 : 1)));
    const ends = step("epoch", () => endsIn(file));
    step("network", () => expect(file.network === hexOf(genesis.network)));
    const commit = step("anchor", () => (file.anchor === undefined ? undefined : decode(bytesOf(file.anchor), readCommit)));
    const committee = step("epoch", () => {
      // The ends lead to the anchor's epoch and no further, so no committee signs after an end that the receipt knows of.
      expect(ends.length === 0 || (commit !== undefined && epochOf(commit.block.view) === ends.length));
      return ends.reduce((before, end) => committeeAfter(before, end, genesis.depth), genesis.founders);
    });
    if (commit) {
      step("anchor", () => {
        expect(!commit.block.isClosing);
        found.signers = signersOf(commit, committee, genesis.depth);
        found.committee = committee;
        found.commit = commit;
      });
    }
    const block = step("block", () => {
      const header = decode(bytesOf(file.block), readMblock);
      checkWork(header, genesis);
      return (found.block = header);
    });
    const final = step("above", () => {
      if (isShort) {
        expect(commit !== undefined && areEqual(climb(block.hash, file.above), commit.block.anchored));
        return block.hash;
      }
      const above = (file.above as unknown[]).map((one) => decode(bytesOf(one), readMblock));
      for (const one of above) checkWork(one, genesis);
      const lowest = finalBlock(block, above, found.commit);
      found.above = above;
      return lowest;
    });
    const terms = step("proof", () => {
      const its = decode(bytesOf(file.proof.terms), readTerms);
      const bytes = bytesOf(file.proof.bundle);
      const bundle = decode(bytes, readBundle);
      expect(areEqual(encoded(its.hospital), encoded(bundle.hospital)));
      expect(areEqual(climb(its.hash, file.proof.in_bundle), bundle.records));
      expect(areEqual(climb(joined(Uint8Array.of(0), bytes), file.proof.in_block), block.transactions));
      return (found.terms = its);
    });
    step("record", () => {
      const record = bytesOf(file.record);
      expect(areEqual(H(bytesOf(file.salt), record), terms.record));
      found.record = record;
    });
    delete found.refused;
    found.standing = !final ? "open" : areEqual(final, block.hash) ? "confirmed" : "lost";
  } catch {
    // The part that was looked at last is the one that does not hold.
  }
  return found;
}
