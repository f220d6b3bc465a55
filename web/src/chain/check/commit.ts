// Whether SUP's hospitals committed a block (docs/protocol.md §8).
import { type Committee, epochOf } from "./committee.ts";
import { bigEndian, H, isListSigned, isSigned, joined, measured, textBytes } from "./hash.ts";
import { areEqual, Reader } from "./reader.ts";

interface Certificate {
  view: bigint;
  block: Uint8Array;
  signers: Signers;
  sum: Uint8Array | Uint8Array[]; // a point, or a list of signatures
}

interface Signers {
  of: number; // hospitals
  places: number[]; // in the committee
}

function readSigners(from: Reader): Signers {
  const size = from.number(2);
  const bits = from.take(Math.ceil(size / 8));
  const places = Array.from({ length: 8 * bits.length }, (_, i) => i).filter((i) => ((bits[i >> 3] ?? 0) >> (i & 7)) & 1);
  if (places.some((place) => place >= size)) throw new Error("a signer who is none");
  return { of: size, places };
}

function readSum(from: Reader): Certificate["sum"] {
  const first = from.peek() ?? 0;
  return first >= 1 && first <= 16 ? Array.from({ length: from.number(1) }, () => from.take(64)) : from.take(48);
}

function readCertificate(from: Reader): Certificate {
  return { view: from.u64(), block: from.take(32), signers: readSigners(from), sum: readSum(from) };
}

function readTimeout(from: Reader): void {
  from.u64();
  readSigners(from);
  from.list(() => from.u64());
  readSum(from);
  readCertificate(from);
}

export interface SupHeader {
  height: number;
  view: bigint;
  parent: Uint8Array;
  time: number;
  body: Uint8Array; // its hash
  isClosing: boolean; // it ends an epoch, and is no part of the chain
  anchor: Uint8Array; // the newest block of MED that is final
  anchorHeight: number;
  hash: Uint8Array;
}

// No state has these roots: all are zero, but for the last one.
const closingRoots = new Uint8Array(32 + 8 + 3 * 32).fill(0xff, -32);

function readHeader(from: Reader): SupHeader {
  let header: Omit<SupHeader, "hash"> | undefined;
  const bytes = from.taken(() => {
    const [height, view] = [Number(from.u64()), from.u64()];
    const parent = readCertificate(from).block;
    from.optional(() => readTimeout(from));
    const time = Number(from.u64());
    const [body, roots] = [from.take(32), from.take(closingRoots.length)];
    const first = new Reader(roots);
    const [anchor, anchorHeight] = [first.take(32), Number(first.u64())];
    header = { height, view, parent, time, body, isClosing: areEqual(roots, closingRoots), anchor, anchorHeight };
  });
  return { ...header!, hash: H(textBytes("sblock"), bytes) };
}

export interface Commit {
  block: SupHeader;
  above: SupHeader[];
  certificate: Certificate; // of the last of these
  ordered?: Certificate; // by which a quorum committed the block itself, if nothing is above it
}

export function readCommit(from: Reader): Commit {
  const commit: Commit = { block: readHeader(from), above: from.list(() => readHeader(from)), certificate: readCertificate(from) };
  return commit.above.length > 0 ? commit : { ...commit, ordered: readCertificate(from) };
}

// Returns the names of the hospitals that said this of a block. Throws unless they are enough.
function signersOfBlock(said: "VOTE" | "ORDER", block: SupHeader, certificate: Certificate, committee: Committee): string[] {
  if (!areEqual(certificate.block, block.hash) || certificate.view !== block.view) throw new Error("these blocks commit nothing");
  if (epochOf(block.view) !== committee.epoch) throw new Error("the block is of another epoch");
  const signers = certificate.signers.places.map((place) => committee.seats[place]!);
  if (certificate.signers.of !== committee.seats.length || signers.length < committee.enough) throw new Error("too few hospitals signed");
  const statement = joined(measured(textBytes(`CADUCEUS-V1-${said}`)), committee.name, bigEndian(block.view, 8), block.hash);
  const { sum } = certificate;
  const holds = Array.isArray(sum)
    ? committee.hasLists && isListSigned(statement, signers.map((one) => one.forLists), sum)
    : !committee.hasLists && isSigned(statement, signers.map((one) => one.key), sum);
  if (!holds) throw new Error("the signature does not hold");
  return signers.map((one) => one.hospital.name);
}

// Returns the names of the hospitals that voted. Throws unless this committee committed the block.
export function signersOf({ block, above, certificate, ordered }: Commit, committee: Committee, depth: number): string[] {
  const row = [block, ...above];
  const isRow = row.every((one, i) => i === 0 || (areEqual(one.parent, row[i - 1]!.hash) && one.view === row[i - 1]!.view + 1n));
  if (epochOf(block.view) !== committee.epoch) throw new Error("the block is of another epoch");
  if (ordered) signersOfBlock("ORDER", block, ordered, committee);
  else if (row.length !== depth || !isRow) throw new Error("these blocks commit nothing");
  return signersOfBlock("VOTE", row.at(-1)!, certificate, committee);
}
