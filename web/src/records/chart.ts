// What the program makes of FHIR records: a chart of many, or a view of one. Every string is in the page's language.
import type { ChartLine, ChartSection, ChartSummary, ViewedRecord } from "../api_types.ts";
import { say } from "../words/records.ts";

export type { ChartSection, EarlierEntry, ViewAttachment as Attachment, ViewEntry } from "../api_types.ts";
export type Chart = ChartSummary;
export type Line = ChartLine;
export type Shown = ViewedRecord;
export type RecordStatus = Shown["status"];

export function linesOf(chart: Chart, section: ChartSection): Line[] {
  const lines = chart[section.key];
  return Array.isArray(lines) ? lines : [];
}

// Returns what to say of a section without lines. One whose list is missing must not read as "none found".
export function emptyTextOf(chart: Chart, section: ChartSection): string {
  if (section.key === "allergies" && chart.unread_allergies.length > 0) return say("may_be_more");
  return Array.isArray(chart[section.key]) ? section.empty : say("section_fault");
}
