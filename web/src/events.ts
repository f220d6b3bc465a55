// What the program tells without being asked, and whether it answers at all. All tabs share one stream: a browser opens
// six connections to an address, and a stream keeps one for itself.
import { me, onUnanswered } from "./api.ts";

export type Connection = "open" | "gone" | "locked";

interface Heard {
  news?: number; // something came or changed: ask again
  progress?: string; // how far long work is
  connection?: Connection;
}

const listeners = new Set<(heard: Heard) => void>();
let tabs: BroadcastChannel | undefined;
const between = 2000; // ms from one attempt to the next
let connection: Connection = "open";
let trying: Promise<void> | undefined;

let progress = { text: "", at: 0 };

export function hear(heard: Heard): void {
  if (heard.progress !== undefined) progress = { text: heard.progress, at: Date.now() };
  if (heard.connection) connection = heard.connection;
  for (const listener of listeners) listener(heard);
}

function hearInAllTabs(heard: Heard): void {
  hear(heard);
  tabs?.postMessage(heard);
}

export function onEvent(listener: (heard: Heard) => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function connectionNow(): Connection {
  return connection;
}

// Returns how far work is that has just begun: its first words may come before anybody listens.
export function newestProgress(): string {
  return Date.now() - progress.at < 1000 ? progress.text : "";
}

const pause = (ms: number) => new Promise((done) => setTimeout(done, ms));

// Asks until the program answers. What was shown before may be old then, which is news.
async function tryAgain(): Promise<void> {
  for (;;) {
    try {
      await me();
      hearInAllTabs({ connection: "open", news: 0 });
      return;
    } catch {
      await pause(between);
    }
  }
}

// Listens until the stream breaks.
function listenOnce(): Promise<void> {
  return new Promise((ended) => {
    const source = new EventSource("/api/v1/events");
    const on = (name: string, take: (data: { number: number; text: string }) => Heard) =>
      source.addEventListener(name, (event) => hearInAllTabs(take(JSON.parse((event as MessageEvent<string>).data))));
    on("news", (data) => ({ news: data.number }));
    on("progress", (data) => ({ progress: data.text }));
    source.onerror = () => {
      source.close();
      ended();
    };
  });
}

async function listen(): Promise<never> {
  for (;;) {
    await listenOnce();
    await pause(between);
    await (trying ??= tryAgain().finally(() => (trying = undefined)));
  }
}

// Begins to listen. The tab that has the lock listens for all; when it is closed, the next one does.
export function startEvents(): void {
  onUnanswered((error) => {
    const now = error.status === 401 ? "locked" : "gone";
    if (connection !== now) hear({ connection: now });
    trying ??= tryAgain().finally(() => (trying = undefined));
  });
  tabs = new BroadcastChannel("events");
  tabs.addEventListener("message", (event: MessageEvent<Heard>) => hear(event.data));
  if (navigator.locks) void navigator.locks.request("events", listen);
  else void listen();
}
