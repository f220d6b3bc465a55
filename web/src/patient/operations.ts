// What a patient's pages ask her wallet for (docs/commands.md has the same as `--json`). Times are milliseconds since
// 1970, days are "2026-11-30", a record's name is "h2:1.2".
import { client } from "../api.ts";
import type { DeniedRequest, GivenConsent, PatientGrants, PatientRequests, RecordProposal, RevokedConsent } from "../api_types.ts";
import { formatDay } from "../format.ts";
import { reports } from "../live.ts";
import type { Lookup } from "../parts/lookup_fields.tsx";
import type { Chart, RecordStatus, Shown } from "../records/chart.ts";
import type { Lock } from "../words/locks.ts";

export interface Status {
  identity: string;
  hospitals: string[]; // that know her
  doctors: string[]; // to whom she can give records unasked
  questions: number;
  has_biometrics: boolean;
  locks_changed: number;
  locks: Lock[];
  locks_pending: boolean;
  found_by_number: boolean;
  found_by_name: boolean;
  unconfirmed_choices: string[]; // hospitals
  guarded_together: boolean; // her scan has a lock that takes several hospitals
  enrol_again: boolean; // her scan has a lock of before the hospitals guarded it together
  not_in_index: number;
  last_backup: number | null;
  not_in_backup: string[];
  has_recovery_code: boolean;
  recoverable: boolean; // the code brings back all that must not be lost
  card_code: string; // what her card's QR code says
  sealed_backup: number | null; // when hospitals got what the code opens
  last_sync: number | null;
  warnings: string[];
}

export interface HeldRecord {
  place: string; // "1.2", at its hospital
  hospital: string;
  title: string;
  date: string;
  kind: string | null; // the main resource's type, of FHIR
  media_type: string;
  size: number; // bytes
  doctor: string;
  written: number;
  state: "not on chain" | "in a block" | "anchored" | "erased";
  replaced_by: string | null;
  status: RecordStatus;
  excluded: boolean; // from emergency access
}

export type { PatientRequestRow as DoctorsRequest } from "../api_types.ts";

export type Concern =
  | "not_answered"
  | "not_on_sup"
  | "not_granted"
  | "after_revocation"
  | "not_signed"
  | "other_log"
  | "other_records"
  | "not_in_force"
  | "too_many_uses"
  | "not_logged";

export interface Access {
  time: number;
  doctor: string;
  doctor_of: string;
  signed: boolean;
  hospital: string;
  kind: "consented" | "looked_up" | "opened" | "read";
  opened_by?: Lock;
  records: string[];
  titles: string[];
  reason: number; // of an emergency: its number in the consortium's list
  purpose: string;
  in_log: boolean;
  concern: Concern | "";
  disputed: boolean;
  grant?: string;
  htxu?: string;
}

export interface Dispute {
  htxu: string;
  hospital: string;
  words: string;
  reply: string | null;
}

export interface Exclusion {
  hospital: string;
  record: string; // "h1:1.2"; empty for the whole hospital
  title: string;
  is_confirmed: boolean; // the hospital has it
}

export type ExclusionTarget = { record: string } | { hospital: string };

interface Exclusions {
  exclusions: Exclusion[];
  warning: string;
}

export interface Recovery {
  code: string;
  qr: string;
  places: string[]; // hospitals that keep what the code opens
}

interface Look {
  offline?: boolean; // asks nobody: at once
  newest?: number; // at most so many, the newest first
}

interface Given {
  question?: string;
  doctor?: string;
  card?: string;
  hospital?: string;
  purpose?: string;
  records: string;
  hours: number;
  uses: number;
  yes?: boolean;
  "without-updates"?: boolean;
}

type PatientOperations = {
  status: { input: Look; report: Status };
  sync: { input: object; report: object };
  records: { input: Look; report: { records: HeldRecord[] } };
  requests: { input: Look; report: PatientRequests };
  proposal: { input: Look & { question: string }; report: RecordProposal };
  grants: { input: Look; report: PatientGrants };
  grant: { input: Given; report: GivenConsent };
  deny: { input: { question: string; words: string }; report: DeniedRequest };
  revoke: { input: { grant: string }; report: RevokedConsent };
  accesses: { input: Look; report: { accesses: Access[]; disputes: Dispute[]; complete: boolean } };
  dispute: { input: { htxu: string; words: string }; report: { told: boolean } };
  summary: { input: Look & { emergency?: boolean }; report: Chart };
  show: { input: { record: string; offline?: boolean }; report: Shown };
  exclusions: { input: Look & { record?: string; hospital?: string }; report: Exclusions & { effects: string[] } };
  exclude: { input: ExclusionTarget & { yes: true }; report: Exclusions };
  include: { input: ExclusionTarget; report: Exclusions };
  receipt: { input: { record: string; out: string }; report: { standing: "confirmed" | "open" } };
  visit: { input: { hospital: string }; report: { first: boolean } };
  "biometrics-enrol": { input: { scan: string[]; finger: Lock; replace: boolean }; report: { holders: string[] } };
  "emergency-card": { input: { offline: true } | { new?: boolean; replace?: boolean; patience: 0 }; report: { code?: string; made?: number } };
  "emergency-finger": { input: { code: string; replace: boolean; patience: 0 }; report: object };
  "emergency-remove": { input: { lock: Lock; patience: 0 }; report: object };
  "emergency-lookup": { input: Lookup | { off: true }; report: object };
  publish: { input: object; report: { published: number; waiting: number } };
  recovery: { input: { new?: boolean }; report: Recovery };
  backup: { input: { out: string }; report: { backup: string } };
};

export const call = client<PatientOperations>("patient");
export const useReport = reports<PatientOperations>("patient");

export function nameOfRecord(record: HeldRecord): string {
  return `${record.hospital}:${record.place}`;
}

// Returns a record's title without its date, which stands beside it.
export function titleOf(record: { title: string; date: string }): string {
  return record.title.startsWith(`${record.date} `) ? record.title.slice(record.date.length + 1) : record.title;
}

// Returns a title with its date, if it has one, as people write it: "Check-up, 30 Nov 2026".
export function datedTitle(title: string): string {
  const date = /^\d{4}-\d\d-\d\d(?= .)/.exec(title)?.[0];
  return date ? `${titleOf({ title, date })}, ${formatDay(date)}` : title;
}

// Whether nothing of hers is lost with this device.
export function isSafe(status: Status): boolean {
  return status.recoverable || (status.last_backup !== null && status.not_in_backup.length === 0);
}

// Whether a doctor can read it: it was neither erased nor replaced.
export function isCurrent(record: HeldRecord): boolean {
  return record.state !== "erased" && record.status !== "corrected" && record.status !== "withdrawn";
}
