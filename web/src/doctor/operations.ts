// What the pages ask a doctor's agent for, and what it reports (docs/commands.md).
import { client } from "../api.ts";
import { reports } from "../live.ts";
import type { Lookup } from "../parts/lookup_fields.tsx";
import type { TouchOperation } from "../parts/touches.tsx";
import type { Chart, RecordStatus, Shown } from "../records/chart.ts";
import type { Lock } from "../words/locks.ts";

// A patient: by the card that was just handed over, or as one whose card the agent was shown before.
export type Who = { patient: string } | { known: string };

type Offline = { offline?: boolean }; // asks nobody, so it is answered at once

export type Status = {
  identity: string;
  hospital: string;
  expires: number;
  revoked: boolean | null; // null: nobody was asked
  has_pin: boolean;
  warnings: string[];
  hospitals?: string[]; // all that there are
  deliveries: number;
  letters: number;
};

export type Patient = { patient: string; name: string | null; records: number };

export type Grant = {
  grant: string;
  patient: string;
  patient_name: string | null;
  hospital: string;
  records: string[];
  titles: string[];
  purpose: string;
  expires: number;
  uses: number;
  uses_left: number;
  state: "in_force" | "not_yet" | "expired" | "used_up" | "revoked";
  question: string;
};

export type Question = {
  question: string;
  patient: string;
  patient_name: string | null;
  hospital: string;
  purpose: string;
  wanted: string; // what he asked for, in his words
  until: number;
  asked: number;
  state: "waits" | "granted" | "denied";
  words: string; // hers
};

export type ReceivedRecord = {
  place: string;
  hospital: string;
  title: string;
  file: string;
  verified: boolean;
  status: RecordStatus;
  status_text: string; // empty if it is current
};

export type MissingRecord = { hospital: string; place: string; title: string; why: string; reason: string };

export type Received = { records: ReceivedRecord[]; missing: MissingRecord[] };

export type WrittenRecord = {
  place: string | null; // null: signed, and the hospital does not have it yet
  htxm: string;
  title: string;
  written?: number;
  before?: boolean; // it was written earlier, and not again now
  replaces?: string;
  replaced_by?: string;
  withdraws?: string;
  withdrawn_by?: string;
};

// A record that `write` would make of the files.
export type PlannedRecord = {
  title: string;
  date: string;
  media_type: string;
  size: number;
  patient: string; // the name that stands in it
  resources: number; // 0: it is a file, and no FHIR
  before: boolean;
};

export type Check = {
  patient: string;
  name: string;
  names: string[]; // that stand in the files
  person: string; // the name, birth date and sex that the files state
  fits: boolean;
  warnings: string[]; // doubts although the files fit
  why: string;
  records: PlannedRecord[];
  refused: { source: string; why: string; resource?: string }[]; // is left out
  failed: { source: string; why: string }[]; // files that give no record: nothing is written with one of them
};

// The records that a chart covers: those of an emergency, or all that the doctor may read of a patient.
export type ChartScope = { case: string } | { known: string };
export type HeldChart = { summary: Chart & { read: number }; records: ReceivedRecord[] };

// What the emergency index, or a hospital's list, says of a record.
export type IndexEntry = {
  hospital: string;
  place: string;
  title: string;
  date: string;
  keywords: string[];
  for_summary: boolean;
  is_newer: boolean; // it was written after the patient's index was last updated
};

// Whether a hospital listed its records in an emergency.
export type HospitalAnswer = { hospital: string; state: "answered" | "no_answer" | "older_release" | "not_asked"; text: string };

export type Case = {
  case: string;
  patient: string;
  patient_name: string | null;
  opened: number;
  until: number;
  entries: IndexEntry[];
  hospitals: HospitalAnswer[];
};

export type Right = "read" | "write" | "ask";

// By which another program asks this agent.
export type Token = {
  id: string;
  name: string; // of the program
  may: Right[];
  for: string; // which patients, in words
  used: number | null;
};

type Files = { files: string[]; title?: string; date?: string; keyword?: string[]; only?: number[] };
type Recipient = Who & { "patient-name"?: string; yes?: boolean };
type Written = { patient: string; name: string; records: WrittenRecord[] };

export interface Justified {
  reason: string;
  pin?: string;
}

export interface Candidate {
  patient: string;
  locks: Lock[] | null; // null: no hospital said
}

export type DoctorOperations = {
  status: { input: Offline; report: Status };
  sync: { input: object; report: { letters: number; grants: number } };
  patients: { input: Offline; report: { patients: Patient[] } };
  grants: { input: Offline; report: { grants: Grant[]; questions: Question[]; as_of: number | null } };
  ask: {
    input: Who & { hospital: string; purpose: string; words: string; hours: number; uses: number };
    report: { question: string; patient: string };
  };
  fetch: { input: { grant: string; out: string; records?: string[] }; report: Received };
  chart: { input: ChartScope & Offline; report: HeldChart };
  show: { input: { known: string; record: string; offline: true }; report: Shown };
  check: { input: Recipient & Files; report: Check };
  write: { input: Recipient & Files; report: Written };
  correct: { input: Recipient & Files & { record: string }; report: Written };
  withdraw: { input: Who & { record: string; reason: string }; report: Written };
  written: { input: Who & Offline; report: { records: WrittenRecord[] } };
  pin: { input: { pin: string }; report: { pin: boolean } };
  "token-list": { input: Offline; report: { tokens: Token[] } };
  "token-make": { input: Offline & { name: string; may: Right[]; known?: string[] }; report: { token: string; name: string } };
  "token-revoke": { input: Offline & { token: string }; report: { revoked: string } };
  "emergency-open": { input: ({ card: string } | (Who & { scan: string[]; finger?: string })) & Justified; report: { case: string } };
  "emergency-find": { input: Lookup & Justified; report: { candidates: Candidate[] } };
  "emergency-locks": { input: Who; report: Candidate };
  "finger-touch": TouchOperation;
  "emergency-cases": { input: Offline; report: { cases: Case[] } };
  "emergency-refresh": { input: { case: string }; report: Pick<Case, "entries" | "hospitals"> };
  "emergency-read": {
    input: { case: string; out: string; records?: string[]; all?: boolean; pin?: string };
    report: Received;
  };
};

export const call = client<DoctorOperations>("doctor");
export const useReport = reports<DoctorOperations>("doctor");
