// What the program makes of FHIR records: a chart of many, or a view of one. Every string is in the page's language.
import { say } from "../words/records.ts";

export type Fact = [label: string, value: string];

export type RecordStatus = "current" | "corrected" | "withdrawn" | "unknown";

export interface EarlierEntry {
  text: string;
  when: string;
  record: string;
}

export interface Line {
  text: string; // the whole line as one sentence
  headline: string; // "Sodium: 112 mmol/L"
  name: string;
  value: string; // with its unit; empty if there is none
  range: string;
  flag: "" | "low" | "high" | "abnormal" | "critical" | "critical-low" | "critical-high";
  criticality: "" | "low" | "high";
  labels: string[]; // "stopped", "critically low"
  tone: "" | "warning" | "danger" | "ended";
  warnings: string[]; // conflicts, and what was not understood
  doses: Fact[][]; // the labelled parts of each dosage
  facts: Fact[];
  notes: string[];
  when: string; // "2026-11-05 08:00 UTC", shown as it is
  date: string;
  record: string; // the source: "h1:1.2"
  hospital: string;
  earlier: EarlierEntry[]; // merged entries and other values; despite the key, some may be later
}

export interface ChartSection {
  key: string;
  title: string;
  rank: "urgent" | "main" | "more";
  empty: string; // what to say if it has no lines
}

export interface LeftOutRecord {
  text: string;
  date: string;
  record: string;
  reason: "document" | "not_fetched" | "unreadable";
}

export interface Chart {
  patient: { name: string; birth_date: string; age: string; sex: string; line: string; warnings: string[] };
  sections: ChartSection[]; // in display order
  completeness: string[];
  gaps: string[]; // those sentences of `completeness` that say that something is missing
  is_complete: boolean;
  left_out: LeftOutRecord[];
  unread_keywords?: string[]; // what the emergency index says of records that were not fetched
  [key: string]: unknown; // the lines of each section, under its key
}

export interface Attachment {
  title: string;
  type: string; // "application/pdf"
  data: string; // base64; empty if the file is elsewhere
}

export interface ViewEntry extends Line {
  parts: ViewEntry[];
  attachments: Attachment[];
}

export interface Shown {
  status: RecordStatus;
  status_text: string; // empty if the record is current
  view: { facts: Fact[]; sections: { key: string; title: string; is_folded: boolean; entries: ViewEntry[] }[] };
}

export function linesOf(chart: Chart, section: ChartSection): Line[] {
  const lines = chart[section.key];
  return Array.isArray(lines) ? lines : [];
}

// Returns what to say of a section without lines. One whose list is missing must not read as "none found".
export function emptyTextOf(chart: Chart, section: ChartSection): string {
  return Array.isArray(chart[section.key]) ? section.empty : say("section_fault");
}
