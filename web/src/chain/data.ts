// What the hospital's door answers (docs/reference/commands.md, "The chains"). Times are milliseconds since 1970.
import { useEffect, useState } from "preact/hooks";
import { problemOf } from "../api.ts";
import { formatAge } from "../format.ts";
import { say } from "../words/chain.ts";
import { language } from "../words/language.ts";
import { addressOf, type Path } from "./route.ts";

export interface Confirmation {
  height: number; // of the hospitals' block
  time: number;
  signers: string[];
}

interface Line {
  height: number;
  hash: string;
  previous: string;
  time: number;
  miner: string;
  state: "final" | "best" | "open" | "lost";
}

export interface Block extends Line {
  records: number | null;
  confirmed_by: Confirmation | null;
}

export interface Overview {
  consortium: string;
  network: string;
  hospital: string;
  interval: number; // ms between blocks of the public chain, on average
  sup: { height: number; time: number } | null;
  final: number;
  blocks: Block[]; // the newest first
  hospitals: { name: string; height: number | null; time: number | null }[];
  emergencies: { day: number; hospital: string; opened: number; read: number }[];
  recent: { med: Recent<RecentMblock>; sup: Recent<RecentSblock> };
}

// Every block from `from` to `to` that is not empty, the newest first.
export interface Recent<Block> {
  from: number;
  to: number;
  blocks: Block[];
  searching: boolean; // the next answer looks below `from`
}

export interface RecentMblock extends Pick<Mblock, "height" | "time" | "contents"> {
  anchored_by: number | null;
}

export type RecentSblock = Pick<Sblock, "height" | "time" | "transactions" | "evidence">;

export interface Bundle {
  hash: string;
  hospital: string;
  merkle_root: string;
  count: number; // of all its records, listed or not
  records: { hash: string; record_hash: string; time: number }[];
}

export interface Aggregate {
  signatures: number;
  count: number; // of all its sums, listed or not
  sums: string[];
}

export type SupTransaction = { hash: string; hospital?: string } & (
  | { type: "tx_ur"; kind: "open" | "read" }
  | { type: "tx_qr"; kind: "revoke" | "reinstate" }
  | { type: "tx_reg"; kind: "hospital" | "doctor" | "patient" }
  | { type: "tx_dispute" | "tx_answer" | "tx_member" | "tx_custody" }
);

export interface Mblock extends Line {
  chain: "med";
  contents: { records: number; by_hospital: { hospital: string; records: number }[]; calls: number; evidence: number } | null;
  listed: { bundles: Bundle[]; calls: { hash: string }[] } | null;
  aggregate: Aggregate | null;
  merkle_root: string;
  state_root: string;
  confirmed_by: Confirmation | null; // of the block that is final at this height
  others: Line[];
  sblock: number;
  target: string;
  header: string;
}

export interface Sblock {
  chain: "sup";
  height: number;
  hash: string;
  previous: string;
  time: number;
  view: number;
  epoch: number; // how often the hospitals or their keys had changed
  signers: string[];
  hospitals: number;
  enough: number;
  confirms: [from: number, to: number] | null;
  observed: { height: number; hash: string }[];
  anchor: { height: number; hash: string };
  transactions: Record<
    "emergencies" | "revocations" | "disputes" | "answers" | "accounts" | "patient_accounts" | "members" | "custody",
    number
  >;
  listed: SupTransaction[];
  evidence: number;
  certificate: { view: number; block: string; scheme: "ed25519" | "bls"; signatures: string[] };
  body_hash: string;
  merkle_root: string; // of the anchored blocks of MED
  revocation_root: string;
  state_root: string;
  header: string;
}

export interface RecordPlace {
  record: string;
  blocks: { height: number; hash: string; time: number; final: boolean }[];
}

export type Found = { chain: "med" | "sup"; height: number; hash?: string } | { record: string } | { hospital: string };

// Returns the answer, or nothing where there is no such thing. What fails is an Error whose message is for people.
export async function ask<T>(path: Path, query = ""): Promise<T | undefined> {
  const headers = { Accept: "application/json", "Accept-Language": language() };
  // The browser may hold an answer of another network, which an earlier release marked as immutable.
  const response = await fetch(`${addressOf(...path)}.json${query}`, { headers, cache: "no-cache" });
  if (response.status === 404) return undefined;
  if (!response.ok) throw problemOf(response.status, await response.text());
  const text = await response.text();
  if (path[0] === "med" || path[0] === "sup") for (const hash of text.match(/\b[0-9a-f]{64}\b/g) ?? []) pageWithHash.set(hash, path);
  return JSON.parse(text) as T;
}

// The blocks' pages that were opened, by each hash on them. A node indexes only the hashes of records, of MED's blocks and of SUP's transactions.
export const pageWithHash = new Map<string, Path>();

export interface Live<T> {
  data: T | undefined;
  isMissing: boolean; // the hospital has no such thing
  since: number; // when the data came
  error: string; // why there is nothing newer; empty: it is new
}

const between = 3000; // ms from one question to the next

// Asks now, and again for as long as somebody looks and the answer may change.
export function useLive<T>(path: Path, isLasting: (data: T) => boolean = () => false): Live<T> {
  const key = path.join("/");
  const nothing = { key, data: undefined, isMissing: false, since: 0, error: "" };
  const [live, set] = useState<Live<T> & { key: string }>(nothing);
  useEffect(() => {
    let timer = 0;
    let isOver = false;
    const look = async () => {
      if (document.visibilityState === "visible") {
        const answer = await ask<T>(path).then(
          (data) => ({ data, isMissing: !data, since: Date.now(), error: "" }),
          (reason: Error) => ({ error: reason.message || String(reason) }),
        );
        if (isOver) return;
        set((old) => ({ ...(old.key === key ? old : nothing), ...answer, key }));
        if ("data" in answer && answer.data && isLasting(answer.data)) return;
      }
      timer = window.setTimeout(look, between);
    };
    void look();
    return () => {
      isOver = true;
      clearTimeout(timer);
    };
  }, [key]);
  return live.key === key ? live : nothing;
}

// Returns "3 s ago", and for what is older how people say it.
export function ageOf(time: number, now = Date.now()): string {
  const seconds = Math.max(0, Math.round((now - time) / 1000));
  return seconds < 100 ? say("seconds_ago", { n: seconds }) : formatAge(time, now);
}
