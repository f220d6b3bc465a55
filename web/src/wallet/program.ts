// Stands for the program on a computer: the patient's pages ask it the same, and the shown person's worker answers.
import type { Program } from "../api.ts";
import type { ExportedRecords } from "../api_types.ts";
import { hear } from "../live.ts";
import { say } from "../words/wallet.ts";
import { isInstalled, isIos } from "./browser.ts";
import { family, shownPerson, subscriberOf } from "./family.ts";
import type { Call, Outcome } from "./messages.ts";
import { isLoading, roundNow } from "./rounds.ts";
import { shareFile } from "./share_sheet.tsx";
import { unlockAgain } from "./unlock_again.tsx";
import { answerOf } from "./wallet_worker.ts";

let callsUnderWay = 0;

export const isAtWork = () => callsUnderWay > 0;

// An answer that arrives after a switch is never delivered: its caller would show it, or go on, as the wrong person.
async function send(name: string, input: Call["input"], passphrase?: string): Promise<Outcome> {
  const person = family.shown;
  ++callsUnderWay;
  const outcome = await person?.worker.send(name, input, passphrase);
  --callsUnderWay;
  return outcome && person === family.shown ? outcome : new Promise(() => {});
}

export async function ask<Report>(name: string, input: Call["input"] = "", passphrase?: string) {
  return answerOf<Report>(await send(name, input, passphrase));
}

// A blob is of the page's own origin: only what cannot run keeps its type.
const harmless = /^(image\/(png|jpeg|gif|webp)|application\/pdf)(?=\s*(;|$))/;

type FileReport = { media_type: string; file_name: string };

// They are large, and only the IPS file needs them.
async function loadFhirDefinitions(): Promise<void> {
  const person = family.shown;
  const response = await fetch(FHIR_DEFINITIONS).catch(() => undefined);
  if (!response?.ok) throw new Error(say("no_module"));
  const definitions = new Uint8Array(await response.arrayBuffer());
  if (person !== family.shown) await new Promise(() => {}); // as in send()
  await ask("fhir-definitions", definitions);
}

// The module knows operations as the command line does, with a space after a group: "emergency card", but "use-code".
const commandName = (route: string) => route.replace(/^(document|emergency|error|health-link)-/, "$1 ");

// A worker does one thing at a time, and checking the audit logs takes longer than loading the allergies.
async function afterLoading(): Promise<void> {
  const person = family.shown;
  while (person && person === family.shown && isLoading(person)) await new Promise((done) => setTimeout(done, 250));
  if (person !== family.shown) await new Promise(() => {}); // as in send()
}

export const wallet: Program = {
  unlockAgain,
  shareFile: isIos(navigator) && isInstalled() ? shareFile : undefined,
  subscriber: () => subscriberOf(shownPerson()),
  async call(name, json) {
    if (name === "staff-activity" || (name === "accesses" && !JSON.parse(json).offline)) await afterLoading();
    if (name === "health-link-create" || (name === "summary" && JSON.parse(json)["inline-ips"])) await loadFhirDefinitions();
    const outcome = await send(commandName(name), json);
    if ("writes" in outcome && outcome.writes) (hear({ news: 0 }), roundNow());
    return answerOf(outcome);
  },
  async file(what) {
    const { report, content = "" } = await ask<FileReport>("content", what);
    const type = report.media_type.toLowerCase();
    const charset = /; charset=[\w.:-]+/.exec(type)?.[0] ?? "";
    return new File([content], report.file_name, { type: harmless.exec(type)?.[0] ?? `application/octet-stream${charset}` });
  },
  async exportAll() {
    await loadFhirDefinitions();
    const { report, content } = await ask<ExportedRecords>("export");
    return { report, content: content! };
  },
  backupFile: async (password) => (await ask("backup-file", password)).content!,
  async upload(file) {
    const most = 70 << 20; // what a phone's memory safely holds; each operation has a lower limit of its own
    if (file.size > most) throw new Error(say("file_too_large"));
    return (await ask<{ file: string }>("upload", new Uint8Array(await file.arrayBuffer()))).report.file;
  },
};
