// The hospitals that sign in one epoch (docs/protocol.md §14): whether they committed a block of SUP (§8), and who
// follows them.
import { bigEndian, H, isListSigned, isSigned, joined, type Key, keyOf, measured, sha256, textBytes } from "./hash.ts";
import { areEqual, type Identity, Reader, readIdentity } from "./reader.ts";

export interface Seat {
  hospital: Identity;
  key: Key;
  forLists?: Uint8Array;
}

export interface Committee {
  epoch: number;
  name: Uint8Array; // stands in all that it signs: the network's, or the hash of the block on which the epoch begins
  seats: Seat[];
  hasLists: boolean; // certificates are lists of signatures
  enough: number; // hospitals that make a quorum
}

export const quorumOf = (seats: readonly Seat[]) => seats.length - Math.floor((seats.length - 1) / 3);

// Each epoch has views of its own.
export const epochOf = (view: bigint) => Number(view / 10n ** 12n);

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
  anchored: Uint8Array; // a Merkle root over final blocks of MED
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
    const [anchor, anchorHeight, anchored] = [first.take(32), Number(first.u64()), first.take(32)];
    header = { height, view, parent, time, body, isClosing: areEqual(roots, closingRoots), anchor, anchorHeight, anchored };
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

const mostListed = 16;
const mostSeats = 1024;
const lastEpoch = 8191;

// An epoch ends when its committee commits a closing block, which names the next committee.
interface Closing {
  last: Uint8Array; // the block on which the next epoch begins
  hospital: Identity;
  keys?: Omit<Seat, "hospital">; // without them the hospital goes
}

export interface EpochEnd {
  closing: Closing;
  body: Uint8Array; // the closing's hash
  commit: Commit;
}

// The proofs of possession are passed over: a quorum has checked them before it signed the closing.
function readKeys(from: Reader): Closing["keys"] {
  const key = keyOf(from.take(96));
  from.take(48);
  const forLists = from.take(32);
  from.take(64);
  return { key, forLists };
}

function readClosing(from: Reader): Closing {
  const last = from.take(32);
  from.take(8 + 8); // that block's height and time
  const action = from.number(1); // join, rotate, leave, expel
  const [hospital, keys] = [readIdentity(from), from.optional(() => readKeys(from))];
  from.optional(() => [from.text(), from.text(), from.text()]); // a newcomer's addresses
  from.optional(() => readIdentity(from)); // who keeps the records of one that leaves
  if (action > 3 || (keys !== undefined) !== action < 2) throw new Error("this is no change of the committee");
  return { last, hospital, keys };
}

export function readEpochEnd(from: Reader): EpochEnd {
  let closing: Closing | undefined;
  const body = sha256(from.taken(() => (closing = readClosing(from))));
  return { closing: closing!, body, commit: readCommit(from) };
}

// A newcomer gets the last place, and the others keep their order.
function seatsAfter(seats: readonly Seat[], { hospital, keys }: Closing): Seat[] {
  const isIt = ({ hospital: one }: Seat) => one.role === hospital.role && one.name === hospital.name && one.version === hospital.version;
  if (!keys) return seats.filter((one) => !isIt(one));
  const seat = { hospital, ...keys };
  return seats.some(isIt) ? seats.map((one) => (isIt(one) ? seat : one)) : [...seats, seat];
}

// Returns the committee of the next epoch. Throws unless this committee ended its own in this way.
export function committeeAfter(committee: Committee, { closing, body, commit }: EpochEnd, depth: number): Committee {
  if (!commit.block.isClosing || !areEqual(commit.block.body, body)) throw new Error("this block does not end an epoch so");
  signersOf(commit, committee, depth);
  const seats = seatsAfter(committee.seats, closing);
  if (seats.length === 0 || seats.length > mostSeats || committee.epoch === lastEpoch) throw new Error("there is no such committee");
  const hasLists = seats.length <= mostListed && seats.every((one) => one.forLists);
  return { epoch: committee.epoch + 1, name: closing.last, seats, hasLists, enough: quorumOf(seats) };
}
