// Forms on native elements: each field has a label, and says itself what is wrong with it.
import type { ComponentChildren } from "preact";
import { useId, useState } from "preact/hooks";
import type { FormDraft } from "../drafts/use_draft.tsx";
import { say } from "../words/common.ts";
import { useWork, WorkNews } from "./button.tsx";
import { Whose } from "./content.tsx";

interface FormInput {
  children: ComponentChildren;
  send: string; // what the button says
  kind?: "main" | "danger";
  beside?: ComponentChildren; // other buttons
  onSend: () => unknown; // of a promise the form shows that it is busy, and why it failed
  draft?: FormDraft; // ends when onSend has succeeded
}

export function Form({ children, send, kind = "main", beside, onSend, draft }: FormInput) {
  const work = useWork();
  const submit = (event: SubmitEvent) => {
    event.preventDefault();
    const form = event.currentTarget as HTMLFormElement;
    if (form.checkValidity()) return void work.run(draft ? () => draft.send(onSend) : onSend);
    form.querySelector<HTMLElement>(":invalid:not(fieldset)")?.focus();
  };
  return (
    <form noValidate onSubmit={submit}>
      {children}
      <WorkNews of={work} />
      <Whose />
      <div class="actions">
        <button class={kind} aria-disabled={work.isBusy}>
          {work.isBusy ? say("working") : send}
        </button>
        {beside}
      </div>
      {draft?.note}
    </form>
  );
}

interface FieldInput {
  label: ComponentChildren;
  hint?: ComponentChildren;
  required?: boolean;
}

type Control = HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement;

function wrongWith(control: Control): string {
  const { customError, valueMissing, rangeUnderflow, rangeOverflow } = control.validity;
  if (customError) return control.validationMessage;
  if (valueMissing) return say("field_missing");
  if ((rangeUnderflow || rangeOverflow) && control instanceof HTMLInputElement && control.type === "number") {
    return say("field_number", { least: Number(control.min), most: Number(control.max) });
  }
  return say("field_wrong");
}

// Returns what a field's control needs to have a label, a hint and an error, and the parts around the control.
function useField({ label, hint, required }: FieldInput) {
  const id = useId();
  const [error, setError] = useState("");
  const control = {
    id,
    required,
    "aria-describedby": [hint && `${id}-hint`, error && `${id}-error`].filter(Boolean).join(" ") || undefined,
    "aria-invalid": !!error,
    onInvalid: (event: Event) => setError(wrongWith(event.currentTarget as Control)),
  };
  // An error goes while its field is mended. Were it to go when the field is left, the button would move away under the
  // press for which it is left.
  const look = (event: Event) => {
    const input = event.target as Control;
    if (error) setError(input.validity.valid ? "" : wrongWith(input));
  };
  const around = (input: ComponentChildren) => (
    <div class="field" onInput={look}>
      <label for={id}>
        {label}
        {required === false && <span class="quiet"> ({say("optional")})</span>}
      </label>
      {hint && (
        <p class="hint" id={`${id}-hint`}>
          {hint}
        </p>
      )}
      {input}
      {error && (
        <p class="error" id={`${id}-error`}>
          {error}
        </p>
      )}
    </div>
  );
  return { control, around };
}

interface TextInput extends FieldInput {
  value: string;
  onValue: (value: string) => void;
  type?: "text" | "search" | "number" | "date" | "password" | "email";
  rows?: number; // of a text of several lines
  min?: number | string;
  max?: number | string;
  autocomplete?: string; // what a browser may fill in: "username"
  isSecret?: boolean; // a browser neither keeps it, nor sends it away to check its spelling
  mostBytes?: number; // in UTF-8, as the protocol counts: a Chinese character has three
}

// Says by how much a text is too long; empty: it is not.
export function tooLong(text: string, mostBytes: number): string {
  const bytes = new TextEncoder().encode(text).length;
  const characters = Math.ceil((text.length * (bytes - mostBytes)) / bytes);
  return bytes > mostBytes ? say("field_long", { n: characters }) : "";
}

export function TextField(given: TextInput) {
  const { value, onValue, type = "text", rows, min, max, autocomplete, isSecret, mostBytes = Infinity, ...field } = given;
  const { control, around } = useField(field);
  const shared = { ...control, value, autocomplete, dir: "auto" as const, ...(isSecret && { autocomplete: "off", spellcheck: false }) };
  const take = (event: Event) => {
    const input = event.currentTarget as Control;
    const isBlank = field.required && type !== "password" && /^\s+$/.test(input.value);
    input.setCustomValidity(isBlank ? say("field_missing") : tooLong(input.value, mostBytes));
    onValue(input.value);
  };
  return around(
    rows ? (
      <textarea {...shared} rows={rows} onInput={take} />
    ) : (
      <input {...shared} type={type as "text"} min={min} max={max} onInput={take} />
    ),
  );
}

export interface Option<Value extends string> {
  value: Value;
  label: string;
}

interface SelectInput<Value extends string> extends FieldInput {
  value: Value;
  options: readonly Option<Value>[];
  onValue: (value: Value) => void;
}

export function Select<Value extends string>({ value, options, onValue, ...field }: SelectInput<Value>) {
  const { control, around } = useField(field);
  return around(
    <select {...control} value={value} onChange={(event) => onValue(event.currentTarget.value as Value)}>
      {options.map((option) => (
        <option key={option.value} value={option.value}>
          {option.label}
        </option>
      ))}
    </select>,
  );
}

// A few answers of which one is chosen, all in sight.
export function Choice<Value extends string>({ label, hint, value, options, onValue }: SelectInput<Value>) {
  const name = useId();
  return (
    <fieldset class="choice">
      <legend>{label}</legend>
      {hint && <p class="hint">{hint}</p>}
      {options.map((option) => (
        <label key={option.value}>
          <input type="radio" name={name} checked={option.value === value} onChange={() => onValue(option.value)} />
          <span>{option.label}</span>
        </label>
      ))}
    </fieldset>
  );
}

interface TickInput {
  label: ComponentChildren;
  hint?: ComponentChildren;
  isTicked: boolean;
  isMixed?: boolean; // some of what it stands for is ticked
  required?: boolean;
  onTick: (isTicked: boolean) => void;
}

export function Tick({ label, hint, isTicked, isMixed = false, required, onTick }: TickInput) {
  const [wasMissed, setMissed] = useState(false);
  return (
    <label class="tick">
      <input type="checkbox" checked={isTicked} required={required} onInvalid={() => setMissed(true)} indeterminate={isMixed} onChange={(event) => onTick(event.currentTarget.checked)} />
      <span>
        {label}
        {hint && <span class="hint">{hint}</span>}
        {wasMissed && !isTicked && <span class="error">{say("tick_missing")}</span>}
      </span>
    </label>
  );
}

interface FileInput extends FieldInput {
  accept?: string;
  multiple?: boolean;
  onFiles: (files: File[]) => void;
}

// Takes files that are chosen, or dropped on it.
export function FileField({ accept, multiple, onFiles, ...field }: FileInput) {
  const { control, around } = useField(field);
  const take = (event: Event) => onFiles([...((event.currentTarget as HTMLInputElement).files ?? [])]);
  return around(<input {...control} type="file" accept={accept} multiple={multiple} onChange={take} />);
}
