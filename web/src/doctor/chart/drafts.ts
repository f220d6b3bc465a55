// The drafts of a chart's forms, how the doctor's agent stores them, and which form is open.
import { useEffect, useState } from "preact/hooks";
import type { Me } from "../../api.ts";
import type { DraftRow, WrittenRow } from "../../api_types.ts";
import { type Agent, isEmpty, isFor, type Draft as StoredDraft } from "../../drafts/store.ts";
import { useAllDrafts } from "../../drafts/use_draft.tsx";
import { go } from "../../route.ts";
import { call } from "../operations.ts";
import { onlyReads } from "../reader.ts";

export type FormName = "note" | "allergy" | "prescribe" | "stop" | "resolve";
export type Fields = Partial<Record<string, string>>;
export type Draft = { patient: string; form: FormName; fields: Fields };

interface Panel {
  form?: FormName; // the open one
  about?: Fields; // the line that it ends
  takesFocus?: boolean;
  opener?: Element | null;
  signed?: WrittenRow[];
}

const panels = new Map<string, Panel>(); // by patient
const watchers = new Set<() => void>();

// Returns the fields that say what a form acts on.
export const subjectOf = ({ ends, entry, corrects, name }: Fields): Fields => ({ ends, entry, corrects, name });

export const actionOf = (form: FormName, { ends, entry, corrects }: Fields = {}) => [form, ends, entry, corrects].join(" ");

const formOf = ({ action }: StoredDraft) => action.split(" ")[0] as FormName;

function parsed(text: string) {
  try {
    return text.startsWith("{") ? JSON.parse(text) : { text };
  } catch {
    return { text };
  }
}

// Release 0.4.0 stored only the fields, and named a draft after its form.
export function draftInRow({ patient: listedUnder, form: id, text }: DraftRow): StoredDraft {
  const { patient = listedUnder, form = id, edited = 0, ...fields } = parsed(text);
  return { action: actionOf(form, fields), patient, listedUnder, id, fields, edited };
}

export function agentOf({ identity: author, only_reads }: Me): Agent | undefined {
  if (only_reads) return undefined;
  return {
    list: async () => (await call("draft-list", { offline: true })).report.drafts.map(draftInRow),
    save(draft) {
      const { patient, listedUnder: known = patient, id, fields, edited } = draft;
      const text = isEmpty(draft) ? undefined : JSON.stringify({ ...fields, patient, form: formOf(draft), edited });
      return call("draft-save", { known, form: id, text, author, offline: true }, { outlivesPage: true });
    },
  };
}

function redraw(): void {
  for (const watcher of watchers) watcher();
}

export function openForm(patient: string, form: FormName, about?: Fields): void {
  if (onlyReads) go("patients", patient, "write");
  else panels.set(patient, { form, about, takesFocus: true, opener: document.activeElement });
  redraw();
}

// Closes this form, unless another one was opened meanwhile.
export function closeForm({ patient, form, fields }: Draft, signed?: WrittenRow[]): void {
  const panel = panels.get(patient);
  const isOpen = !panel?.form || actionOf(panel.form, panel.about) === actionOf(form, fields);
  panels.set(patient, isOpen ? { signed } : { ...panel, signed });
  if (isOpen && panel?.opener instanceof HTMLElement) panel.opener.focus({ preventScroll: true });
  redraw();
}

// Returns a patient's drafts, and which form is open: after a reload, that of the latest draft.
export function usePanel(patient: string) {
  const [, draw] = useState({});
  useEffect(() => {
    const watcher = () => draw({});
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  }, []);
  const drafts = useAllDrafts()
    ?.filter((one) => isFor(one, patient))
    .map((one) => ({ ...one, patient, form: formOf(one), fields: one.fields as Fields }));
  if (drafts && !panels.has(patient)) panels.set(patient, { form: drafts[0]?.form, about: subjectOf(drafts[0]?.fields ?? {}) });
  return { drafts, panel: panels.get(patient) ?? {} };
}
