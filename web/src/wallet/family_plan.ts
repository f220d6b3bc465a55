// Decides whose recovery codes a wallet carries, and who must be signed out together (docs/protocol.md, "A family").
import { folded } from "../folding.ts";

// A row of a wallet's list of the others on its phone. The code is empty unless the wallet's patient represents them.
export interface Member {
  identity: string;
  name: string;
  code: string;
}

export interface Entry {
  identity: string;
  name: string;
  representative?: { name: string; ended: boolean } | null;
  members: Member[];
  hasNewKeys: boolean;
}

const wordsIn = (name: string) => folded(name).match(/[\p{L}\p{N}]+/gu) ?? [];

function isSameName(one: string, other: string): boolean {
  const [a, b] = [wordsIn(one), wordsIn(other)];
  return a.length > 0 && (a.join("") === b.join("") || a.sort().join(" ") === b.sort().join(" "));
}

// New keys give a person another identity, so a row of nobody on this phone also counts by its name.
export const isRowOf = (row: Member, person: Entry, all: Entry[]) =>
  row.identity === person.identity ||
  (person.hasNewKeys && !!row.name && row.name === person.name && !all.some((one) => one.identity === row.identity));

export const mayCarry = (holder: Entry, person: Entry) => !holder.representative && person.representative?.ended === false;

export const hasCodeOf = (holder: Entry, person: Entry, all: Entry[]) =>
  holder.members.some((row) => !!row.code && isRowOf(row, person, all));

export const carries = (holder: Entry, person: Entry, all: Entry[]) =>
  mayCarry(holder, person) && (isSameName(holder.name, person.representative?.name ?? "") || hasCodeOf(holder, person, all));

// A holder's old keys would read a child's new code, so neither is signed out without the other.
export function tiedTo<One extends Entry>(person: One, all: One[]): One[] {
  const group = new Set([person]);
  for (const one of group) for (const other of all) if (carries(one, other, all) || carries(other, one, all)) group.add(other);
  return [...group];
}
