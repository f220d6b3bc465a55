// Posts the wallet's encrypted frames to the gateway that served the app or, while that is unavailable, to another member's
// (docs/protocol.md §11, "Other gateways"). Posting blocks, as the same code does on a computer. No frame is sent twice.
import type { Outage } from "./messages.ts";

export interface Gateway {
  hospital: string;
  url: string; // as that hospital has signed it; may be empty
}

const pingPatience = 3000; // ms
const trustedFor = 3000; // ms after an answer, during which a gateway gets frames without a ping
const mostOthers = 3;
const mostUnreached = 3; // hospitals in a row, after which the fault is probably the gateway's
const avoidedFor = 120_000; // ms
const ownRelay = "relay";

const isAlive = (pinged: unknown) => pinged === 204 || pinged === 429;

// Plain HTTP is only for a test network on this computer.
function originOf(url: string): string {
  try {
    const { origin, protocol, hostname } = new URL(url);
    const isLocal = protocol === location.protocol && ["127.0.0.1", "localhost"].includes(hostname);
    return protocol === "https:" || isLocal ? origin : "";
  } catch {
    return "";
  }
}

function send(relay: string, to: string, frame: Uint8Array<ArrayBuffer> | null, timeout: number): Uint8Array | number {
  const request = new XMLHttpRequest();
  request.open("POST", `${relay}?to=${encodeURIComponent(to)}`, false);
  request.responseType = "arraybuffer";
  request.timeout = timeout;
  try {
    request.send(frame);
  } catch {
    return 0;
  }
  // A reverse proxy answers so for a gateway that is down.
  if (request.status === 502 || request.status === 504) return 0;
  return request.status === 200 ? new Uint8Array(request.response as ArrayBuffer) : request.status;
}

export class Gateways {
  #hospital = ""; // that served the app
  #others = new Map<string, string>(); // hospitals, by the URLs of their relays
  #relay = ownRelay;
  #unreached = new Set<string>();
  #avoidedUntil = new Map<string, number>(); // by relay
  #pingDue = 0;
  #retryDue = 0;
  #isCutOff = false;
  #isLookingBack = false;

  // Takes the members' gateways, in the order in which they are to be tried.
  learn(all: Gateway[]): void {
    const usable = all.map(({ hospital, url }) => ({ hospital, origin: originOf(url) })).filter((one) => one.origin);
    this.#hospital = usable.find((one) => one.origin === location.origin)?.hospital ?? "";
    const others = usable.filter((one) => one.origin !== location.origin).slice(0, mostOthers);
    this.#others = new Map(others.map((one) => [`${one.origin}/wallet/relay`, one.hospital]));
    if (!this.#others.has(this.#relay)) this.#relay = ownRelay;
  }

  get outage(): Outage | undefined {
    const through = this.#isCutOff ? undefined : this.#others.get(this.#relay);
    return this.#isCutOff || through ? { hospital: this.#hospital, through } : undefined;
  }

  // Returns the answer's bytes, or a status; 0 if no gateway answers.
  post(to: string, frame: Uint8Array<ArrayBuffer>, patience: number): Uint8Array | number {
    if (performance.now() < this.#retryDue) return 0;
    if (this.#others.size > 0 && performance.now() >= this.#pingDue) this.#choose();
    const began = performance.now();
    const came = send(this.#relay, to, frame, 4 * patience); // a phone's line is slower than a hospital's
    if (!this.#isCutOff) this.#noteReach(to, typeof came !== "number");
    this.#isCutOff = came === 0 && (this.#isCutOff || !this.#choose());
    this.#pingDue = performance.now() + trustedFor;
    // Otherwise the rest of a round would wait as long again for each frame, and the screen with it.
    if (this.#isCutOff && performance.now() - began >= pingPatience) this.#retryDue = this.#pingDue;
    if (this.#relay !== ownRelay && !this.#isLookingBack && !this.#isAvoided(ownRelay)) void this.#lookBack();
    return came;
  }

  // A gateway may answer although its hospital has lost the connection to the others.
  #noteReach(to: string, isReached: boolean): void {
    const [hospital = "", port] = to.split("/");
    if (!port || hospital === (this.#others.get(this.#relay) ?? this.#hospital)) return;
    if (!isReached && this.#unreached.add(hospital).size < mostUnreached) return;
    this.#unreached.clear();
    if (isReached) return;
    this.#avoidedUntil.set(this.#relay, performance.now() + avoidedFor);
    this.#choose();
  }

  #isAvoided(relay: string): boolean {
    return performance.now() < (this.#avoidedUntil.get(relay) ?? 0);
  }

  // Returns whether a gateway answers in time. If none does, the line may only be slow, so frames go to the app's own.
  #choose(): boolean {
    const relays = [...new Set([this.#relay, ownRelay, ...this.#others.keys()])];
    relays.sort((a, b) => Number(this.#isAvoided(a)) - Number(this.#isAvoided(b)));
    const found = relays.find((relay) => isAlive(send(relay, "ping", null, pingPatience)));
    this.#relay = found ?? ownRelay;
    return found !== undefined;
  }

  // Goes on between the module's calls, so that nothing waits for a gateway that hangs.
  async #lookBack(): Promise<void> {
    this.#isLookingBack = true;
    const response = await fetch(`${ownRelay}?to=ping`, { method: "POST", signal: AbortSignal.timeout(10_000) }).catch(() => undefined);
    if (isAlive(response?.status)) this.#relay = ownRelay;
    this.#isLookingBack = false;
  }
}
