// What the pages ask a hospital's desk for, and what it reports (docs/commands.md).
import { client } from "../api.ts";
import { reports } from "../live.ts";
import type { TouchOperation } from "../parts/touches.tsx";

export type Status = {
  identity: string;
  patients: number;
  records: number;
  bytes: number;
  unpublished: number; // records that are not final on the public chain
  sup_time: number; // of the newest block that the hospitals made together
  last_backup: number | null;
  warnings: string[];
  contradictions: { hospital: string; view: number }[] | null; // who signed two things that exclude each other
};

export type Doctor = {
  doctor: string;
  name: string;
  expires: number;
  devices: number[]; // his computers, by number
  revoked: boolean;
  revoked_until?: number;
  state: "in_force" | "expired" | "revoked";
};

export type Patient = {
  patient: string;
  known_as?: string | null; // only this hospital knows that
  born?: string | null;
  records: number;
  last: number | null; // when the newest record was written
};

export type KeptRecord = {
  place: string;
  htxm: string;
  patient: string;
  doctor: string;
  written: number;
  title: string;
  size: number;
  erased: boolean;
};

export type Dispute = {
  dispute: string;
  htxu: string;
  words: string;
  answered: boolean;
  sentence: string;
  patient?: string;
  doctor?: string;
  time?: number;
  kind?: "opened" | "read";
  records?: { record: string; title: string }[];
};

export type LogEntry = { number: number; time: number; patient: string; doctor: string; records: string[]; sentence: string };

export type Invitation = { invitation: string; link?: string; identity: string; expires: number };

export type Motion = { action: "join" | "expel"; hospital: string; approvers: string[] };

export type SeatChange = { epoch: number; action: "join" | "rotate" | "leave" | "expel"; hospital: string; time: number; sentence: string };

export type Membership = {
  epoch: number;
  members: string[];
  versions: Record<string, string | null>; // by member; null: its node does not answer
  quorum: number;
  self: string;
  votes: boolean; // this hospital has a seat, and the key of it
  warning: string; // why it does not vote
  rotates: number | null; // when its node replaces the key
  changes: SeatChange[]; // the oldest first
  motions: Motion[];
};

export type DeskOperations = {
  status: { input: object; report: Status };
  invite: {
    input: { role: "patient"; "known-as"?: string; born?: string } | { role: "doctor"; name: string };
    report: Invitation;
  };
  doctors: { input: object; report: { doctors: Doctor[] } };
  hire: {
    input: { doctor: string; device?: number; days?: number; out: string };
    report: { licence: string; doctor: string; expires: number };
  };
  revoke: { input: { doctor: string }; report: object };
  renew: { input: { doctor: string }; report: object };
  reinstate: { input: { doctor: string }; report: object };
  "reset-pin": { input: { doctor: string }; report: object };
  patients: { input: object; report: { patients: Patient[] } };
  records: {
    input: { patient?: string; doctor?: string; since?: string; title?: string; newest?: number };
    report: { records: KeptRecord[] };
  };
  erase: { input: { record: string; reason: string }; report: { time: number } };
  disputes: { input: object; report: { disputes: Dispute[] } };
  answer: { input: { dispute: string; words: string }; report: { first_answer_stands: boolean } };
  readmit: { input: { patient: string; before?: string; reason: string }; report: { patient: string } };
  log: { input: { newest: number }; report: { entries: LogEntry[] } };
  audit: { input: object; report: { entries: number; consented: number; emergencies: number; lost: { from: number; until: number }[] } };
  members: { input: object; report: Membership };
  admit: { input: { application?: string; hospital?: string; fingerprint?: string; withdraw?: boolean }; report: object };
  expel: { input: { hospital: string; withdraw?: boolean }; report: object };
  rotate: { input: { on?: string; cancel?: boolean }; report: object };
  "finger-touch": TouchOperation;
  "finger-code": { input: { scan: string[]; finger: string }; report: { code: string } };
  "take-over": { input: { hospital: string }; report: object };
};

export const call = client<DeskOperations>("hospital");
export const useReport = reports<DeskOperations>("hospital");
