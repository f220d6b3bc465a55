// Fetches everybody's messages while the page is seen: often for the shown person, and less often for the others.
import type { CallError } from "../api.ts";
import type { PatientOperations, PatientSyncOutput } from "../api_types.ts";
import { hear } from "../live.ts";
import { isOrderNotice } from "../patient/operations.ts";
import { keepPushCurrent } from "../patient/push_subscription.ts";
import { onPersonChange } from "../person_change.ts";
import { say } from "../words/wallet.ts";
import { deviceOf } from "./browser.ts";
import { family, type Person, readStatus, redraw, subscriberOf } from "./family.ts";
import { resumeShutOut, updateStanding } from "./shut_out.ts";

const pauses = { shown: 5000, other: 20_000, afterStop: 30_000, loading: 1500 }; // ms; a new instance of the module is expensive
const mostPages = 8; // of records in one round, during which the screen gets no answers

interface Rounds {
  report: string; // of the last one
  shown?: string; // what the screen had after it
  next: number; // by performance.now()
  pages: number; // doubles while records are loading, since every round redraws the screen
  isLoading?: boolean; // the last one left records to load
  isRunning: boolean;
}

const rounds = new WeakMap<Person, Rounds>();

function describeDevice(): string {
  const { browser = say("a_browser"), system } = deviceOf(navigator);
  return system ? say("device", { browser, system }) : browser;
}

// Home shows the orders about one person only, so a family needs to hear of the others'.
async function countOrderNotices(person: Person): Promise<number> {
  if (family.people.length === 1) return 0;
  const { report } = await person.worker.ask<PatientOperations["records"]["report"]>("records", '{"offline":true,"new":true,"newest":100}');
  return report.records.filter(isOrderNotice).length;
}

async function countWaiting(person: Person): Promise<void> {
  const { questions, representative } = await readStatus(person);
  const { report } = await person.worker.ask<PatientOperations["accesses"]["report"]>("accesses", '{"offline":true,"newest":1}');
  const { report: errors } = await person.worker.ask<PatientOperations["error-list"]["report"]>("error list", '{"offline":true}');
  const answers = errors.reports.filter((one) => one.unread).length + report.disputes.filter((one) => one.is_reply_new).length;
  const requests = questions + (await countOrderNotices(person));
  person.waiting = { requests, emergencies: representative?.ended ? 0 : report.emergencies.filter((one) => !one.is_seen).length, answers };
}

// Returns the pause until the next round.
async function round(person: Person, state: Rounds): Promise<number> {
  try {
    if (!person.waiting) await countWaiting(person); // which needs no network
    await resumeShutOut(person);
    // A device that has never synced has just got the newest backup, or has made the only one.
    if (!state.report && person.status?.last_sync) await person.worker.ask("catch-up");
    const input = JSON.stringify({ device: describeDevice(), batches: state.pages });
    const { report, troubles } = await person.worker.ask<PatientSyncOutput>("sync", input);
    if (!state.report) keepPushCurrent(subscriberOf(person)).catch(() => {}); // the next unlock tries again
    // The end of a trouble is news too, since a page may still show the error that it caused.
    const hasNews = report.letters > 0 || JSON.stringify(report) !== state.report || troubles.length < person.troubles.length;
    state.report = JSON.stringify(report);
    person.troubles = troubles;
    if (hasNews && person === family.shown) hear({ news: 0 });
    if (hasNews) await countWaiting(person);
    state.pages = report.loading ? Math.min(2 * state.pages, mostPages) : 1;
    state.isLoading = report.loading;
    if (report.loading) return pauses.loading;
  } catch (error) {
    state.isLoading = false;
    const [before] = person.troubles;
    const hasStopped = (error as CallError).status === 507;
    // A browser may say that it is offline although the hospital answers, so that only explains a failure.
    person.troubles = [navigator.onLine || hasStopped ? (error as Error).message : say("offline")];
    if (person.troubles[0]?.includes("representation_ended")) person.troubles = [say("no_longer_updated")]; // Home says why
    if (hasStopped) return pauses.afterStop;
    // A failed round may still have learnt something, such as the end of a representation.
    if (person === family.shown && person.troubles[0] !== before) hear({ news: 0 });
  }
  // Only a failed round can sign this device out, and any later one may undo that.
  if (person.troubles.length > 0 || person.standing.is_signed_out) await updateStanding(person).catch(() => {});
  return person === family.shown ? pauses.shown : pauses.other;
}

async function roundIfDue(person: Person): Promise<void> {
  const state: Rounds = rounds.get(person) ?? { report: "", next: 0, pages: 1, isRunning: false };
  rounds.set(person, state);
  // A round blocks the worker, so the answer about the old phone, and the summary after it, would wait for the rest of the loading.
  if (state.isLoading && person === family.shown && person.standing.is_question_due) state.next = performance.now() + pauses.loading;
  if (document.hidden || person.state !== "open" || person.fault || state.isRunning || performance.now() < state.next) return;
  Object.assign(state, { isRunning: true, next: Infinity });
  const pause = await round(person, state);
  Object.assign(state, { isRunning: false, next: Math.min(state.next, performance.now() + pause) });
  const shown = JSON.stringify([person.troubles, person.waiting, person.status, person.worker.outage, navigator.onLine]);
  if (shown !== state.shown) redraw();
  state.shown = shown;
}

// Before its first round, only a device that has never synced counts as loading.
export const isLoading = (person: Person) => rounds.get(person)?.isLoading ?? !person.status?.last_sync;

export function hurry(person: Person): void {
  const state = rounds.get(person);
  if (state) state.next = 0;
}

// Follows a change, of which the hospitals then get an encrypted backup.
export function roundNow(): void {
  if (!family.shown) return;
  family.shown.waiting = undefined;
  hurry(family.shown);
}

export function startRounds(): void {
  const hurryAll = () => family.people.forEach(hurry);
  for (const name of ["online", "offline", "visibilitychange"]) addEventListener(name, hurryAll);
  onPersonChange(hurryAll);
  setInterval(() => family.people.forEach(roundIfDue), 250);
}
