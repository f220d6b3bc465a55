// What a doctor has typed and not signed. The agent stores it; this page holds only what the agent does not have yet.
import { useEffect, useState } from "preact/hooks";
import type { DoctorInputs } from "../../api_types.ts";
import { go } from "../../route.ts";
import { call, useReport } from "../operations.ts";
import { onlyReads } from "../reader.ts";

export type FormName = DoctorInputs["draft-save"]["form"];
export type Fields = Partial<Record<string, string>>;
export type Draft = { patient: string; form: FormName; fields: Fields };

interface Panel {
  form?: FormName; // the open one
  about?: Fields; // the line that it ends
  takesFocus?: boolean;
  opener?: Element | null;
  signed?: "delivered" | "waits";
}

const panels = new Map<string, Panel>(); // by patient
const edits = new Map<string, Draft & { state: "typed" | "sent" | "saved" | "failed" }>();
const watchers = new Set<() => void>();
const keyOf = ({ patient, form }: { patient: string; form: string }) => `${patient} ${form}`;
const isEmpty = (fields: Fields) => !Object.values(fields).some(Boolean);
let pause: number | undefined;

function redraw(): void {
  for (const watcher of watchers) watcher();
}

export async function saveDrafts(): Promise<void> {
  const due = [...edits.values()].filter((one) => one.state === "typed" || one.state === "failed");
  await Promise.all(
    due.map(async (edit) => {
      edit.state = "sent";
      const text = isEmpty(edit.fields) ? undefined : JSON.stringify(edit.fields);
      edit.state = await call("draft-save", { known: edit.patient, form: edit.form, text, offline: true }, { outlivesPage: true }).then(
        () => "saved" as const,
        () => "failed" as const,
      );
      if (edit.state === "failed") saveSoon();
      redraw();
    }),
  );
}

function saveSoon(): void {
  if (pause !== undefined) return;
  pause = setTimeout(() => {
    pause = undefined;
    void saveDrafts();
  }, 2000);
}

// Saves when the page is left, and asks before a draft is lost.
export function guardDrafts(): void {
  addEventListener("beforeunload", (event) => {
    if ([...edits.values()].some((one) => one.state === "failed")) event.preventDefault();
    void saveDrafts();
  });
  addEventListener("focusout", () => void saveDrafts());
  document.addEventListener("visibilitychange", () => void saveDrafts());
}

export function editDraft(draft: Draft): void {
  const hasFailed = edits.get(keyOf(draft))?.state === "failed";
  edits.set(keyOf(draft), { ...draft, state: hasFailed ? "failed" : "typed" });
  saveSoon();
  redraw();
}

export function openForm(patient: string, form: FormName, about?: Fields): void {
  if (onlyReads) go("patients", patient, "write");
  else panels.set(patient, { form, about, takesFocus: true, opener: document.activeElement });
  redraw();
}

// Closes this form, unless another one was opened meanwhile.
export function closeForm(patient: string, form: FormName, signed?: Panel["signed"]): void {
  const panel = panels.get(patient);
  const isOpen = (panel?.form ?? form) === form;
  panels.set(patient, isOpen ? { signed } : { ...panel, signed });
  if (isOpen && panel?.opener instanceof HTMLElement) panel.opener.focus({ preventScroll: true });
  redraw();
}

function parsed(text: string): Fields {
  try {
    return text.startsWith("{") ? JSON.parse(text) : { text };
  } catch {
    return { text };
  }
}

// Returns all drafts, or nothing until the agent has answered: a form must not overwrite a draft that it has not seen.
export function useDrafts(): (Draft & { state: string })[] | undefined {
  const [, draw] = useState(0);
  useEffect(() => {
    const watcher = () => draw((n) => n + 1);
    watchers.add(watcher);
    return () => watchers.delete(watcher);
  }, []);
  const { report } = useReport("draft-list", onlyReads ? undefined : { offline: true });
  if (!report) return undefined;
  const stored = new Map(report.drafts.map((one) => [keyOf(one), one]));
  for (const [key, edit] of edits) {
    if (edit.state === "saved" && (stored.get(key)?.text ?? "{}") === JSON.stringify(edit.fields)) edits.delete(key);
  }
  const unedited = report.drafts.filter((one) => !edits.has(keyOf(one)));
  return [
    ...unedited.map(({ patient, form, text }) => ({ patient, form: form as FormName, fields: parsed(text), state: "saved" })),
    ...edits.values(),
  ].filter((one) => !isEmpty(one.fields));
}

// Returns a patient's drafts, and which form is open: after a reload, that of the first draft.
export function usePanel(patient: string) {
  const drafts = useDrafts()?.filter((one) => one.patient === patient);
  if (drafts && !panels.has(patient)) panels.set(patient, { form: drafts[0]?.form });
  return { drafts, panel: panels.get(patient) ?? {} };
}
