// The page's end of the worker that has one person's folder and keys.
import { type Answer, CallError } from "../api.ts";
import { keepCodes } from "../message_codes.ts";
import { language } from "../words/language.ts";
import { say } from "../words/wallet.ts";
import type { Call, FaultKind, Outage, Outcome, Told } from "./messages.ts";

export function answerOf<Report>(outcome: Outcome) {
  if ("error" in outcome) throw new CallError(409, outcome.error);
  if ("fault" in outcome)
    throw new CallError(507, outcome.fault === "stopped" ? `${say("stopped")} (${outcome.detail})` : say(outcome.fault));
  return outcome as typeof outcome & Answer<Report>;
}

interface Listener {
  onProgress(text: string): void;
  onFault(kind: FaultKind): void; // one that the next call would meet again
}

export class WalletWorker {
  #worker = new Worker(WALLET_WORKER);
  #waiting: { call: Call; done: (outcome: Outcome) => void }[] = []; // the worker has the first one
  #ended: Outcome | undefined;
  outage: Outage | undefined; // as of the last call

  constructor(
    readonly folder: string,
    listener: Listener,
  ) {
    this.#worker.onerror = () => {
      this.end("no_module");
      listener.onFault("no_module");
    };
    this.#worker.onmessage = ({ data }: MessageEvent<Told>) => {
      keepCodes(data);
      if ("progress" in data) return listener.onProgress(data.progress);
      if ("fault" in data && data.fault !== "full" && data.fault !== "stopped") listener.onFault(data.fault);
      if ("outage" in data) this.outage = data.outage;
      this.#waiting.shift()?.done(data);
      if (this.#waiting[0]) this.#worker.postMessage(this.#waiting[0].call);
    };
  }

  send(name: string, input: Call["input"], passphrase?: string): Promise<Outcome> {
    return new Promise((done) => {
      if (this.#ended) return done(this.#ended);
      const call = { folder: this.folder, name, input, passphrase, isChinese: language() === "zh" };
      // What needs no network goes before what waits for it.
      const isQuick = typeof input === "string" && input.includes('"offline":true');
      this.#waiting.splice(isQuick ? 1 : this.#waiting.length, 0, { call, done });
      if (this.#waiting.length === 1) this.#worker.postMessage(call);
    });
  }

  async ask<Report>(name: string, input: Call["input"] = "", passphrase?: string) {
    return answerOf<Report>(await this.send(name, input, passphrase));
  }

  // Ends the worker, and the keys go with its memory. The folder survives this as it survives a crash.
  end(fault: FaultKind): void {
    this.#worker.terminate();
    this.#ended = { fault, detail: "" };
    for (const { done } of this.#waiting.splice(0)) done(this.#ended);
  }
}
