// The field of every search for patients. The program decides whom a text finds.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { TextField } from "./form.tsx";

// Returns the text, without surrounding spaces, once the typing has paused.
export function useSettled(text: string): string {
  const [settled, settle] = useState(text);
  useEffect(() => {
    const timer = setTimeout(() => settle(text), 200);
    return () => clearTimeout(timer);
  }, [text]);
  return settled.trim();
}

interface SearchFieldInput {
  label: string;
  hint?: string;
  value: string;
  onValue: (text: string) => void;
  sought: string; // the text that `found` answers
  found: readonly { patient: string }[] | undefined; // the rows that are shown, once the search has ended
  hasMore?: boolean;
  open: (patient: string) => void;
  onNobody?: () => void;
  children?: ComponentChildren;
}

// Enter waits for the answer to what has been typed, and opens its row if there is only one.
export function SearchField({ sought, found, hasMore, open, onNobody, onValue, children, ...field }: SearchFieldInput) {
  const [isEntered, setEntered] = useState(false);
  useEffect(() => {
    if (!isEntered || !found || sought !== field.value.trim()) return;
    setEntered(false);
    const [first, second] = found;
    if (!sought || second || hasMore) return;
    if (first) open(first.patient);
    else onNobody?.();
  });
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    setEntered(true);
  };
  const type = (text: string) => {
    setEntered(false);
    onValue(text);
  };
  return (
    <form onSubmit={submit}>
      <TextField {...field} type="search" onValue={type} />
      {children}
    </form>
  );
}
