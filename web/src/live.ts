// What changes by itself, and the hooks for it: reports of the program, its progress, and the connection to it. The
// program tells its news without being asked. All tabs share one stream: a browser opens six connections to an address,
// and a stream keeps one for itself.
import { useCallback, useEffect, useMemo, useRef, useState } from "preact/hooks";
import { type Answer, CallError, client, me, onUnanswered, type Operations, type Party } from "./api.ts";
import { keepCodes, type WithCodes } from "./message_codes.ts";
import { onPersonChange } from "./person_change.ts";
import { language } from "./words/language.ts";

export type Connection = "open" | "gone" | "locked";

interface Heard extends WithCodes {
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
  keepCodes(heard);
  if (heard.progress !== undefined) progress = { text: heard.progress, at: Date.now() };
  if (heard.connection) connection = heard.connection;
  for (const listener of listeners) listener(heard);
}

function hearInAllTabs(heard: Heard): void {
  hear(heard);
  tabs?.postMessage(heard);
}

function onEvent(listener: (heard: Heard) => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function onNews(listener: () => void): () => void {
  return onEvent((heard) => heard.news !== undefined && listener());
}

function connectionNow(): Connection {
  return connection;
}

// Returns how far work is that has just begun: its first words may come before anybody listens.
function newestProgress(): string {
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
    const on = (name: string, take: (data: { number: number; text: string } & WithCodes) => Heard) =>
      source.addEventListener(name, (event) => hearInAllTabs(take(JSON.parse((event as MessageEvent<string>).data))));
    on("news", (data) => ({ news: data.number }));
    on("progress", (data) => ({ progress: data.text, messages: data.messages }));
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
  // A frame gets no lock where the browser blocks third-party storage.
  if (navigator.locks) void navigator.locks.request("events", listen).catch(listen);
  else void listen();
}

export interface Live<Report> {
  report: Report | undefined; // until the first answer there is none
  troubles: string[];
  missing: string;
  error: string; // why there is no newer answer; empty: there is one
  again: () => Promise<void>;
}

interface Kept {
  order: number; // of the request: an older one's answer may come later
  answer: Answer<object>;
}

// Answers that were shown. Who goes back sees them at once, unless there was news since.
const kept = new Map<string, Kept>();
const mostKept = 50;

// Requests on their way. Whatever else on the page wants the same shares them, until there is news.
const underWay = new Map<string, Promise<Kept>>();
let order = 0;
let orderAtNews = 0;
onNews(() => {
  underWay.clear();
  orderAtNews = order;
});

onPersonChange(() => {
  kept.clear();
  underWay.clear();
  progress = { text: "", at: 0 };
});

async function askOnce(key: string, what: string, ask: () => Promise<Answer<object>>): Promise<void> {
  const mine = ++order;
  const asking = underWay.get(key) ?? ask().then((answer) => ({ order: mine, answer }));
  underWay.set(key, asking);
  try {
    const found = await asking;
    if (found.order < (kept.get(what)?.order ?? 0)) return;
    kept.delete(what);
    kept.set(what, found);
    if (kept.size > mostKept) kept.delete(kept.keys().next().value!);
  } finally {
    if (underWay.get(key) === asking) underWay.delete(key);
  }
}

// The reports whose input has one of these texts ignore the program's news, since a long load redraws them when it sees fit.
export const heldReports = new Set<string>();

const busy = 429;

// Returns a hook that asks for a report now, and again whenever there is news:
// const { report } = useReport("records", { offline: true, newest: 20 }). Without input it does not ask.
// No other answer is shown while the `leading` report, a name and an input, is being asked for.
export function reports<All extends Operations>(party: Party, leading?: [string, object]) {
  const call = client<All>(party);
  const leadingWhat = leading && JSON.stringify([party, ...leading]);
  return function useReport<Name extends keyof All & string>(name: Name, input: All[Name]["input"] | undefined): Live<All[Name]["report"]> {
    // An answer stays until that in another language is there: a page that went blank would lose what was typed or ticked.
    const what = JSON.stringify([party, name, input]);
    const key = language() + what;
    // What is on the screen stays until it is replaced, but nothing that is known to be old is put there. The leading
    // report is always on the screen, and a phone's emergency card cannot wait for it.
    const outdated = useMemo(() => (what === leadingWhat ? 0 : orderAtNews), [what]);
    const [failure, setFailure] = useState({ key, error: "" });
    const [, draw] = useState(0);
    const shown = useRef<string | undefined>(key);
    shown.current = key;

    const look = useCallback(async (): Promise<void> => {
      if (!input) return;
      let error = "";
      try {
        await askOnce(key, what, async () => {
          const answer = await call(name, input);
          if (what !== leadingWhat) await underWay.get(language() + leadingWhat)?.catch(() => {}); // its own hook shows the error
          return answer;
        });
      } catch (reason) {
        const status = reason instanceof CallError ? reason.status : undefined;
        // While the program does not answer, the whole page says so, and there is news when it does.
        if (status === 0 || status === 401) return;
        if (status === busy) return void setTimeout(() => shown.current === key && void look(), 2000);
        error = (reason as Error).message;
      }
      if (shown.current === key) setFailure({ key, error });
      draw((n) => n + 1);
    }, [key]);

    useEffect(() => {
      void look();
      const stop = onEvent(({ news }) => {
        if (news === 0 || (news && ![...heldReports].some((one) => what.includes(one)))) void look();
      });
      return () => {
        stop();
        shown.current = undefined;
      };
    }, [look]);

    const again = useCallback(() => {
      underWay.delete(key); // it may have begun before what is to be seen
      return look();
    }, [look]);

    const found = kept.get(what);
    const answer = (found && found.order > outdated ? found.answer : undefined) as Answer<All[Name]["report"]> | undefined;
    return {
      report: answer?.report,
      troubles: answer?.troubles ?? [],
      missing: answer?.missing ?? "",
      error: failure.key === key ? failure.error : "",
      again,
    };
  };
}

export function useConnection(): Connection {
  const [now, set] = useState(connectionNow());
  useEffect(() => onEvent((heard) => heard.connection && set(heard.connection)), []);
  return now;
}

// Returns how far long work is, in a sentence, while `isWorking`.
export function useProgress(isWorking: boolean): string {
  const [text, set] = useState("");
  useEffect(() => {
    set(isWorking ? newestProgress() : "");
    return isWorking ? onEvent((heard) => heard.progress !== undefined && set(heard.progress)) : undefined;
  }, [isWorking]);
  return text;
}
