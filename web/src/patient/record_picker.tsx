// Ticks records: all at once, by kind, by year, or one by one. A sensitive record is only ever ticked by itself.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { ProposedRecord } from "../api_types.ts";
import { formatDay } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Details, Dialog, Loading, TextField, Tick } from "../parts/index.ts";
import { RecordContent } from "../records/record_content.tsx";
import { say as sayConsent } from "../words/consent.ts";
import { say } from "../words/patient.ts";
import { call, nameOfRecord, useReport } from "./operations.ts";
import { kinds } from "./records.tsx";

export type Chosen = ReadonlySet<string>; // names of records

export type Pickable = Pick<ProposedRecord, "record" | "hospital" | "title" | "date" | "sensitive"> &
  Partial<ProposedRecord> & { kind?: (typeof kinds)[number] };

interface PickerInput {
  of: readonly Pickable[];
  hint?: string;
  chosen: Chosen;
  onChoose: (chosen: Chosen) => void;
}

const kindNames = {
  visit: "kind_visit",
  results: "kind_results",
  letter: "kind_letter",
  picture: "kind_picture",
  other: "kind_other",
} as const;

const few = 12; // records, which need neither folds nor a search

export function RecordWords({ of: record }: { of: Pickable }) {
  return (
    <>
      <bdi>{record.title}</bdi>
      {[`${formatDay(record.date)} · ${hospitalName(record.hospital)}`, record.contents, record.note].filter(Boolean).map((line) => (
        <span key={line} class="hint" dir="auto">
          {line}
        </span>
      ))}
    </>
  );
}

function Preview({ of: { record, title } }: { of: Pickable }) {
  const held = useReport("records", { offline: true }).report?.records.find((one) => nameOfRecord(one) === record);
  if (!held) return <Loading />;
  return (
    <RecordContent
      what={record}
      title={title}
      mediaType={held.media_type}
      status={held.status}
      interpret={() => call("show", { record })}
    />
  );
}

export function RecordPicker({ of: records, hint, chosen, onChoose }: PickerInput) {
  const [text, setText] = useState("");
  const [opened, setOpened] = useState<Pickable>();
  const found = records
    .filter((one) => [one.title, one.contents, hospitalName(one.hospital)].join(" ").toLowerCase().includes(text.trim().toLowerCase()))
    .sort((a, b) => b.date.localeCompare(a.date));
  const isApart = (one: Pickable) => one.sensitive || one.unread;
  const apart = found.filter(isApart);
  const usual = found.filter((one) => !isApart(one));
  const years = [...new Set(usual.map((one) => one.date.slice(0, 4)))];
  const hasProposal = records.some((one) => one.proposed);

  const count = (some: readonly Pickable[]) => some.filter((one) => chosen.has(one.record)).length;
  const tick = (key: string, label: ComponentChildren, some: readonly Pickable[]) => {
    const n = count(some);
    const choose = (isChosen: boolean) => {
      const next = new Set(chosen);
      for (const one of some) next[isChosen ? "add" : "delete"](one.record);
      onChoose(next);
    };
    return (
      some.length > 0 && <Tick key={key} label={label} isTicked={n === some.length} isMixed={n > 0 && n < some.length} onTick={choose} />
    );
  };
  const each = (some: readonly Pickable[]) =>
    some.map((one) => (
      <div key={one.record} class="pickable">
        {tick(one.record, <RecordWords of={one} />, [one])}
        <button type="button" class="plain" onClick={() => setOpened(one)}>
          {sayConsent("preview")}
        </button>
      </div>
    ));
  const ofKind = (kind: keyof typeof kindNames) => {
    const some = usual.filter((one) => one.kind === kind);
    return tick(kind, say(kindNames[kind], { n: some.length }), some);
  };
  const ofYear = (number: string, i: number) => {
    const some = usual.filter((one) => one.date.startsWith(number));
    const year = formatDay(number);
    return (
      <Details
        key={number}
        isOpen={i === 0 && (!hasProposal || some.length <= few)}
        summary={say("year_chosen", { year, n: count(some), all: some.length })}
      >
        {some.length > 1 && tick(number, <strong>{say("all_of_year", { year })}</strong>, some)}
        {each(some)}
      </Details>
    );
  };
  // Enter in the search field would otherwise send the form, and so give consent.
  const keepEnter = (event: KeyboardEvent) => event.key === "Enter" && event.target instanceof HTMLInputElement && event.preventDefault();
  return (
    <fieldset class="picker" onKeyDown={keepEnter}>
      <legend>{say("which_records")}</legend>
      {hint && <p class="hint">{hint}</p>}
      {records.length > few && (
        <TextField type="search" label={sayConsent("find")} hint={sayConsent("find_hint")} value={text} onValue={setText} />
      )}
      {found.length === 0 && <p>{text ? say("nothing_found", { text }) : say("no_records")}</p>}
      <div class="kinds">
        {usual.length > 1 && tick("all", <strong>{sayConsent("all_shown", { n: usual.length })}</strong>, usual)}
        {kinds.map(ofKind)}
      </div>
      {usual.length <= few ? each(usual) : years.map(ofYear)}
      {apart.length > 0 && (
        <Details
          key={apart.length <= few}
          isOpen={apart.length <= few}
          summary={sayConsent("own_choice", { n: count(apart), all: apart.length })}
        >
          {each(apart)}
        </Details>
      )}
      {opened && (
        <Dialog title={opened.title} onClose={() => setOpened(undefined)}>
          <Preview of={opened} />
        </Dialog>
      )}
    </fieldset>
  );
}
