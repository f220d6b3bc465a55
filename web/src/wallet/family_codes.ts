// Keeps the wallets' lists of the family current, restores a family from one, and signs out their other devices together.
import type { Recovery } from "../patient/operations.ts";
import { family, knownName, type Person, recoverBeside, redraw } from "./family.ts";
import { carries, type Entry, hasCodeOf, isRowOf, type Member } from "./family_plan.ts";
import { readNote } from "./folders.ts";
import { hurry } from "./rounds.ts";
import { beginShutOut, isUnderWay, updateStanding } from "./shut_out.ts";

export type Known = Entry & { person: Person };

const lists = new WeakMap<Person, Member[]>();
// Their mailbox host did not give the list.
export const unchecked = new WeakSet<Person>();

export const entryOf = (person: Person): Known => ({
  person,
  identity: person.status?.identity ?? "",
  name: knownName(person),
  representative: person.status?.representative,
  members: lists.get(person) ?? [],
  hasNewKeys: !!(person.standing.shut_out ?? person.status?.earlier_keys),
});

export const openEntries = () =>
  family.people.filter((one) => one.state === "open" && !one.fault && !one.standing.is_signed_out).map(entryOf);

// Returns whether the mailbox host, if it was asked, has the same list.
async function readList(person: Person, asksHost = false): Promise<boolean> {
  const { report, troubles } = await person.worker.ask<{ members: Member[] }>("family", asksHost ? "host" : "");
  lists.set(person, report.members);
  return troubles.length === 0;
}

export const readLists = () => Promise.all(openEntries().map(({ person }) => readList(person)));

// Returns who was on a phone with this person, and is not open on this one.
export function absentMembers(person: Person): Member[] {
  const all = openEntries();
  return entryOf(person).members.filter((row) => !all.some((one) => isRowOf(row, one, all)));
}

// Says whether another wallet on this phone has the person's recovery code, which its owner may then never have seen.
export async function isCodeCarried(person: Person): Promise<boolean> {
  await readLists();
  const all = openEntries();
  return all.some((holder) => holder.person !== person && hasCodeOf(holder, entryOf(person), all));
}

// Whoever cannot be restored stays among absentMembers().
export async function restoreFamily(holder: Person): Promise<Person[]> {
  if (!(await readList(holder, true))) unchecked.add(holder);
  else if (!holder.standing.shut_out) unchecked.delete(holder);
  const restored: Person[] = [];
  for (const { code } of absentMembers(holder)) {
    const person = code && (await recoverBeside(code));
    if (person) restored.push(person);
  }
  redraw();
  return restored;
}

async function followShutOutNote(owner: Person): Promise<void> {
  const identities = (await readNote(owner.worker.folder, "shut-outs")).split(" ").filter(Boolean);
  if (identities.length === 0) return;
  const people = openEntries().flatMap(({ identity, person }) => (identities.includes(identity) && !isUnderWay(person) ? [person] : []));
  await Promise.all(people.map(beginShutOut));
  people.forEach(hurry);
  if (family.people.every((one) => one.state === "open")) await owner.worker.ask("shut-outs", "");
}

let turn: Promise<unknown> = Promise.resolve();

function inTurn(work: () => Promise<void>): Promise<void> {
  const done = turn.then(work);
  turn = done.catch(() => {});
  return done;
}

// One note decides for all, so a tab that is closed meanwhile leaves nobody out.
export const shutOutTogether = (owner: Person, people: Person[]) =>
  inTurn(async () => {
    await owner.worker.ask("shut-outs", people.map((one) => entryOf(one).identity).join(" "));
    await followShutOutNote(owner);
  });

// Otherwise a lost phone may have the same keys.
const hasOwnKeys = ({ standing }: Person) => !standing.is_question_due && standing.shut_out?.stage !== "enrolling";

async function codeOf({ worker, standing }: Person): Promise<string> {
  const { report } = await worker.ask<Recovery>("recovery", JSON.stringify({ offline: !standing.is_code_due }));
  if (standing.is_code_due && report.places.length === 0) throw new Error("no hospital has the backup yet");
  return report.code;
}

async function noteMember(holder: Known, member: Known, all: Known[], hasCode: boolean): Promise<void> {
  const { worker } = holder.person;
  const { identity, name, person } = member;
  const code = hasCode ? await codeOf(person) : "";
  const rows = holder.members.filter((row) => isRowOf(row, member, all));
  // A new wallet learns its name and representative only from a hospital.
  if (!person.status?.name && (isUnderWay(person) || rows.some((row) => row.code))) return;
  const isCurrent = rows.some((row) => row.identity === identity && row.code === code && row.name === name);
  if (!isCurrent) await worker.ask("family-note", [identity, code, name].join("\0"));
  for (const row of rows) if (row.identity !== identity) await worker.ask("family-note", row.identity);
  // After a shut-out, the holder's new sheet serves for both.
  const sparesSheet = hasCode && person.standing.is_code_due && !holder.person.standing.is_code_due;
  const isStored = await readList(holder.person, !isCurrent || sparesSheet);
  if (sparesSheet && isStored) await updateStanding(person, "code-written");
}

// For a representative whom the hospital has recorded under another spelling.
export const includeInCode = (holder: Known, member: Known) => inTurn(() => noteMember(holder, member, openEntries(), true)).then(redraw);

// A first run shows its own sheet. New keys get their code once the steps that follow are stored.
const isReady = (person: Person) =>
  hasOwnKeys(person) &&
  (person.standing.is_code_due
    ? !!person.standing.shut_out && person.steps.length > 0
    : !!person.status?.has_recovery_code || !!person.standing.shut_out);

let before: Person[] = [];

async function updateLists(): Promise<void> {
  for (const { person } of openEntries()) await followShutOutNote(person);
  await readLists();
  const all = openEntries();
  const people = [...family.people];
  const removed = before.filter((one) => !people.includes(one) && !all.some(({ identity }) => identity === one.status?.identity));
  const first = all.find((one) => !one.representative);
  for (const holder of all.filter((one) => hasOwnKeys(one.person))) {
    for (const { identity } of holder.members) {
      if (removed.some((one) => one.status?.identity === identity)) await holder.person.worker.ask("family-note", identity);
    }
    if (holder !== first && holder.members.length === 0 && !all.some((one) => carries(holder, one, all))) continue;
    for (const one of all) if (one !== holder && isReady(one.person)) await noteMember(holder, one, all, carries(holder, one, all));
  }
  before = people;
  await readLists();
  redraw();
}

const stateOf = ({ state, standing, steps, status }: Person) => [
  state,
  standing,
  steps,
  status?.identity,
  status?.name,
  status?.representative,
  status?.sealed_backup,
];

export async function watchFamily(): Promise<void> {
  const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));
  for (let seen = ""; ; await pause(1000)) {
    const now = JSON.stringify(family.people.map(stateOf));
    if (now === seen || !family.unlock || family.people.some((one) => one.state === "opening")) continue;
    try {
      await inTurn(updateLists);
      seen = now;
    } catch {
      await pause(15_000);
    }
  }
}
