// How an epoch ends (docs/protocol.md §14): its committee commits a closing block, which names the next committee.
import { type Commit, readCommit, signersOf } from "./commit.ts";
import { type Committee, quorumOf, type Seat } from "./committee.ts";
import { keyOf, sha256 } from "./hash.ts";
import { areEqual, type Identity, type Reader, readIdentity } from "./reader.ts";

const mostListed = 16;
const mostSeats = 1024;
const lastEpoch = 8191;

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
