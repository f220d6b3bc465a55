// Stands for the program on a computer: the patient's pages ask it the same, and the worker answers.
import { type Answer, CallError, type Program } from "../api.ts";
import type { PatientSyncOutput } from "../api_types.ts";
import { hear } from "../live.ts";
import { language } from "../words/language.ts";
import { say } from "../words/wallet.ts";
import type { Call, FaultKind, Outcome, Told } from "./messages.ts";

let worker: Worker | undefined;
const waiting: { call: Call; done: (outcome: Outcome) => void }[] = []; // the worker has the first one
let onEnd: (why: FaultKind) => void;

function end(why: FaultKind): void {
  // The worker of a damaged log is needed to erase it.
  if (why !== "damaged") (worker?.terminate(), (worker = undefined));
  waiting.length = 0;
  onEnd(why);
}

function onTold({ data }: MessageEvent<Told>): void {
  if ("progress" in data) return hear(data);
  if ("fault" in data && data.fault !== "full" && data.fault !== "stopped") return end(data.fault);
  waiting.shift()?.done(data);
  if (waiting[0]) worker?.postMessage(waiting[0].call);
}

// Takes the wallet for this tab, from any other one: to a wallet that is no more than a crash. `ended` hears why this tab
// cannot go on.
export function takeWallet(ended: (why: FaultKind) => void): void {
  onEnd = ended;
  if (!navigator.locks || !navigator.storage?.getDirectory) return end("no_storage");
  navigator.locks.request("wallet", { steal: true }, () => new Promise(() => {})).catch(() => end("elsewhere"));
  worker = new Worker(WALLET_WORKER);
  worker.onmessage = onTold;
  worker.onerror = () => end("no_module");
}

function send(name: string, input: Call["input"], passphrase?: string): Promise<Outcome> {
  return new Promise((done) => {
    const call = { name, input, passphrase, isChinese: language() === "zh" };
    // What asks nobody goes before what waits for the network.
    const isQuick = typeof input === "string" && input.includes('"offline":true');
    waiting.splice(isQuick ? 1 : waiting.length, 0, { call, done });
    if (waiting.length === 1) worker?.postMessage(call);
  });
}

function answerOf<Report>(outcome: Outcome) {
  if ("error" in outcome) throw new CallError(409, outcome.error);
  if ("fault" in outcome) throw new CallError(507, outcome.fault === "full" ? say("full") : `${say("stopped")} (${outcome.detail})`);
  return outcome as typeof outcome & Answer<Report>;
}

export async function ask<Report>(name: string, input: Call["input"] = "", passphrase?: string) {
  return answerOf<Report>(await send(name, input, passphrase));
}

// Reads her mail while the page is seen, and at once after a change, of which hospitals then get a sealed backup. `show`
// gets what went wrong in each round.
export function makeRounds(show: (troubles: string[]) => void): void {
  let last = "";
  let timer = 0;
  const round = async () => {
    let pause = 5000;
    if (!document.hidden && navigator.onLine) {
      try {
        if (!last) await ask("catch-up");
        const { report, troubles } = await ask<PatientSyncOutput>("sync", "{}");
        if (report.letters > 0 || JSON.stringify(report) !== last) hear({ news: 0 });
        last = JSON.stringify(report);
        show(troubles);
      } catch (error) {
        if ((error as CallError).status === 507) pause = 30_000; // a new instance is dear
        show([(error as Error).message]);
      }
    } else if (!navigator.onLine) show([say("offline")]);
    roundAfter(pause);
  };
  roundAfter = (pause) => {
    clearTimeout(timer);
    timer = setTimeout(round, pause);
  };
  for (const name of ["online", "offline", "visibilitychange"]) addEventListener(name, () => roundAfter(0));
  roundAfter(300);
}
let roundAfter: (pause: number) => void = () => {};

// A blob is of the page's own origin: only what cannot run keeps its type.
const harmless = /^(image\/(png|jpeg|gif|webp)|application\/pdf)(?=\s*(;|$))/;

export const wallet: Program = {
  unlockAgain: async () => true,
  async call(name, json) {
    const outcome = await send(name.replace("-", " "), json);
    if ("writes" in outcome && outcome.writes) (hear({ news: 0 }), roundAfter(0));
    return answerOf(outcome);
  },
  async file(what) {
    const { report, content = "" } = await ask<{ media_type: string; file_name: string }>("content", what);
    return new File([content], report.file_name, { type: harmless.exec(report.media_type.toLowerCase())?.[0] ?? "application/octet-stream" });
  },
  async upload(file) {
    const most = 2 << 20; // more than any file that a wallet reads
    return (await ask<{ file: string }>("upload", new Uint8Array(await file.slice(0, most).arrayBuffer()))).report.file;
  },
};
