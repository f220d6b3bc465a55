// The hospitals that sign in one epoch (docs/protocol.md §14).
import type { Key } from "./hash.ts";
import type { Identity } from "./reader.ts";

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
