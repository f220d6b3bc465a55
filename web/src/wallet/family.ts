// The people whose records this app holds, which of them is shown, and the one secret that unlocks them all.
import type { NotificationsOutput, PatientStatusOutput } from "../api_types.ts";
import { hear } from "../live.ts";
import { cardVersion, forgetCards, keepCard } from "../patient/kept_cards.ts";
import { forgetPush, type Subscriber } from "../patient/push_subscription.ts";
import { announcePersonChange } from "../person_change.ts";
import { say } from "../words/wallet.ts";
import { addressTo, isAddressed, leavePage } from "./address.ts";
import { missingFeature } from "./browser.ts";
import { createFolder, listFolders, readNote, removeFolder } from "./folders.ts";
import { Fault, type FaultKind } from "./messages.ts";
import { settlePassword } from "./password_change.ts";
import { WalletWorker } from "./wallet_worker.ts";

export interface ShutOut {
  had_card: boolean;
  had_fingers: boolean;
  had_links: boolean;
  stage: "enrolling" | "moving" | "done";
  waiting: string[]; // hospitals at which the old devices still work
  unread: string[]; // hospitals whose earlier access history may be incomplete
}

export interface Standing {
  invitation: string; // with which the setup began, until it has ended
  has_keys: boolean;
  is_code_due: boolean;
  staged_password?: string; // the label of a change that is not settled
  // These are known once the records are open.
  is_question_due?: boolean; // whether a phone was lost
  is_signed_out?: boolean;
  shut_out?: ShutOut | null;
}

// What is still to be asked after a way in, besides the recovery code.
export type Step = "card" | "notifications";

export interface Unlock {
  passphrase: string; // the password, or what the passkey derives
  passkey: string; // the credential's id; empty for a password
}

export interface Person {
  worker: WalletWorker;
  standing: Standing;
  passkey: string;
  steps: Step[];
  state: "locked" | "opening" | "open";
  fault?: FaultKind;
  status?: PatientStatusOutput; // has the name, which is stored only in the encrypted tables
  formerName?: string; // new keys have no name until a hospital has moved the records
  waiting?: { requests: number; emergencies: number; answers: number };
  troubles: string[]; // of the last round, or of opening
}

// Each has a worker with its own memory.
export const mostPeople = 6;

export const family: { people: Person[]; shown?: Person; fault?: FaultKind; unlock?: Unlock; hasNewPassword?: boolean } = { people: [] };

export let redraw = () => {};

// For code that runs only on a person's pages.
export function shownPerson(): Person {
  if (!family.shown) throw new Error(say("locked"));
  return family.shown;
}

export const hasBegun = ({ standing, fault }: Person) => standing.has_keys || !!standing.invitation || !!fault;

// Returns the name that a hospital has registered, or else the one that the patient has typed, if any.
export const knownName = ({ status, formerName }: Person) => status?.name || formerName || status?.own_name || "";

export function nameOf(person: Person, ifAlone = ""): string {
  return knownName(person) || (family.people.length === 1 && ifAlone) || say("person_number", { n: family.people.indexOf(person) + 1 });
}

export const subscriberOf = ({ worker }: Person): Subscriber => ({
  folder: worker.folder,
  settings: async () => (await worker.ask<NotificationsOutput>("notifications", "{}")).report,
  change: (input) => worker.ask("notify", JSON.stringify(input)),
});

async function loadPerson(folder: string): Promise<Person> {
  const worker = new WalletWorker(folder, {
    onProgress: (progress) => person === family.shown && hear({ progress }),
    onFault(kind) {
      person.fault = kind;
      redraw();
    },
  });
  const standing = { invitation: "", has_keys: false, is_code_due: false };
  const person: Person = { worker, standing, passkey: "", steps: [], state: "locked", troubles: [] };
  try {
    person.standing = (await worker.ask<Standing>("standing")).report;
    const staged = person.standing.staged_password;
    if (staged) {
      const notes = await Promise.all((await listFolders()).map((one) => readNote(one, "password")));
      family.hasNewPassword = await settlePassword(worker, staged, notes);
    }
    person.passkey = await readNote(folder, "passkey");
    person.steps = ((await readNote(folder, "steps")).match(/card|notifications/g) ?? []) as Step[];
  } catch {
    person.fault ??= "stopped";
  }
  return person;
}

function endAll(fault: FaultKind): void {
  for (const person of family.people) person.worker.end(fault);
  Object.assign(family, { people: [], shown: undefined, unlock: undefined, fault });
  announcePersonChange();
  redraw();
}

// Going back never changes the person.
function checkAddress(): void {
  if (family.shown) addressTo(family.shown.worker.folder, family.people.length === 1);
}

// Takes the folders for this tab, from any other one.
export async function loadFamily(onChange: () => void): Promise<void> {
  redraw = onChange;
  const missing = missingFeature();
  if (missing) return endAll(missing);
  navigator.locks.request("wallet", { steal: true }, () => new Promise(() => {})).catch(() => endAll(family.fault ?? "elsewhere"));
  try {
    const folders = await navigator.locks.request("folder", async () => {
      const found = await listFolders();
      return found.length > 0 ? found : [await createFolder()];
    });
    family.people = await Promise.all(folders.map(loadPerson));
    if (family.fault) return endAll(family.fault);
    const { people } = family;
    const withKeys = people.filter((one) => one.standing.has_keys);
    const first = withKeys.find((one) => isAddressed(one.worker.folder)) ?? withKeys[0] ?? people.find(hasBegun) ?? people[0];
    for (const person of people) if (person !== first && !hasBegun(person)) await erase(person);
    family.shown = first;
    checkAddress();
    addEventListener("hashchange", checkAddress); // before any page listens
    redraw();
  } catch (error) {
    endAll(family.fault ?? (error instanceof Fault ? error.kind : "no_storage"));
  }
}

// Loading the page again also drops whatever it has shown.
export function lock(): void {
  endAll("locked");
  location.reload();
}

export function show(person: Person): void {
  if (person !== family.shown) {
    family.shown = person;
    checkAddress();
    leavePage();
    announcePersonChange();
  }
  redraw();
}

export async function readStatus(person: Person): Promise<PatientStatusOutput> {
  person.status = (await person.worker.ask<PatientStatusOutput>("status", '{"offline":true}')).report;
  person.formerName = person.status.name || person.formerName;
  return person.status;
}

async function open(person: Person, passphrase: string): Promise<void> {
  const { invitation } = person.standing;
  person.state = "opening";
  try {
    person.standing = (await person.worker.ask<Standing>(invitation ? "start" : "open", invitation, passphrase)).report;
    const version = cardVersion(await readStatus(person));
    // Before the first round, which can take minutes. The card's page shows an error.
    if (version) await keepCard(version, () => person.worker.ask("emergency card", '{"offline":true}')).catch(() => {});
    Object.assign(person, { state: "open", troubles: [] });
  } catch (error) {
    Object.assign(person, { state: "locked", troubles: [(error as Error).message] });
  }
  redraw();
}

// All folders name the same passkey, unless replacing a forgotten password was interrupted: then the newest counts.
export const appPasskey = () => family.people.filter((one) => one.standing.has_keys).at(-1)?.passkey ?? "";

// Opens everybody's records, and shows the first person for whom that works.
export async function unlockAll(unlock: Unlock): Promise<void> {
  const people = family.people.filter((one) => one.standing.has_keys);
  people.sort((a, b) => Number(b === family.shown) - Number(a === family.shown)); // the address has chosen
  const attempts = people.map((person) => open(person, unlock.passphrase));
  for (const [i, person] of people.entries()) {
    await attempts[i];
    if (person.state !== "open") continue;
    family.unlock = unlock;
    void navigator.storage.persist?.();
    return show(person);
  }
  throw new Error(people[0]?.troubles[0]);
}

// Shows an empty folder, for one of the ways in.
export async function addPerson(): Promise<void> {
  if (family.unlock && family.people.length >= mostPeople) throw new Error(say("too_many_people", { n: mostPeople }));
  const person = await loadPerson(await createFolder());
  family.people.push(person);
  show(person);
}

export async function keepSteps(person: Person, steps: Step[]): Promise<void> {
  await person.worker.ask("steps", steps.join(" "));
  person.steps = steps;
  redraw();
}

export type WayIn = (passphrase: string) => Promise<{ report: Standing }>;

// Fills the shown folder. How it unlocks is stored first, since the tab may be closed at any moment. If the app is locked,
// its password was forgotten: the other folders are erased, but only after the way in has worked.
export async function enter(unlock: Unlock, steps: Step[], wayIn: WayIn): Promise<void> {
  const person = shownPerson();
  const others = family.people.filter((one) => one !== person);
  const replaced = family.unlock ? [] : others;
  if (person.passkey !== unlock.passkey) await person.worker.ask("passkey", unlock.passkey);
  person.passkey = unlock.passkey;
  await keepSteps(person, steps);
  const readStanding = async () => (await person.worker.ask<Standing>("standing")).report;
  const { report } = await wayIn(unlock.passphrase).catch(async (error: Error) => {
    person.standing = await readStanding();
    redraw();
    throw error;
  });
  const { identity } = await readStatus(person);
  const twin = others.find((one) => !one.fault && one.status?.identity === identity);
  for (const one of twin ? [twin] : replaced) await erase(one);
  Object.assign(person, { standing: report, state: "open" });
  family.unlock = unlock;
  void navigator.storage.persist?.();
  redraw();
}

// Returns a recovery code with the address of the hospital that serves the app.
export async function withHospital(code: string): Promise<string> {
  const here = await fetch("hospital.json").catch(() => undefined);
  if (!here?.ok) throw new Error(say("no_module"));
  return `${code} ${((await here.json()) as { records: string }).records}`;
}

// Recovers one more person into the unlocked app, and goes on showing the present one. Returns nothing if that fails.
export async function recoverBeside(code: string): Promise<Person | undefined> {
  const { unlock } = family;
  if (!unlock || family.people.length >= mostPeople) return undefined;
  const person = await loadPerson(await createFolder());
  family.people.push(Object.assign(person, { state: "opening", passkey: unlock.passkey }));
  try {
    await person.worker.ask("passkey", unlock.passkey);
    person.standing = (await person.worker.ask<Standing>("recover", await withHospital(code), unlock.passphrase)).report;
    await person.worker.send("sync", '{"batches":1}'); // brings the name and the representative
    await readStatus(person);
    person.state = "open";
    return person;
  } catch {
    await erase(person);
    return undefined;
  }
}

async function erase(person: Person): Promise<void> {
  if (person.fault !== "evicted") await person.worker.ask("forget");
  person.worker.end("evicted");
  if (person.status) forgetCards(person.status);
  family.people = family.people.filter((one) => one !== person);
  await forgetPush(person.worker.folder);
  await removeFolder(person.worker.folder).catch(() => {}); // it is empty, and the next start removes it
}

// Erases the shown person's folder from this device.
export async function removeOpenPerson(): Promise<void> {
  await erase(shownPerson());
  const next = family.people.find((one) => one.standing.has_keys);
  if (next) return show(next);
  leavePage();
  lock();
}
