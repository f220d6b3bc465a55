// Ticks records: all at once, by topic, by year, or one by one. A sensitive record is only ever ticked by itself.
import type { ComponentChildren } from "preact";
import { useState } from "preact/hooks";
import type { ProposedRecord } from "../api_types.ts";
import { formatDay } from "../format.ts";
import { localDay } from "../local_time.ts";
import { hospitalName } from "../names.ts";
import { Button, Details, Dialog, Loading, TextField, Tick, Troubles } from "../parts/index.ts";
import { OriginMark } from "../records/origin.tsx";
import { say as sayCommon } from "../words/common.ts";
import { say as sayConsent } from "../words/consent.ts";
import { say as sayHealth } from "../words/health.ts";
import { say } from "../words/patient.ts";
import { nameOfRecord, useRecord, useReport } from "./operations.ts";
import { Content } from "./record.tsx";
import { useQuery } from "./records.tsx";
import { isApart, TopicChoice } from "./topic_choice.tsx";

export type Chosen = ReadonlySet<string>; // names of records

interface PickerInput {
  of: readonly ProposedRecord[];
  hint?: string;
  chosen: Chosen;
  onChoose: (chosen: Chosen) => void;
}

const few = 12; // records, which need neither folds nor a search

export function RecordWords({ of: record }: { of: ProposedRecord }) {
  return (
    <>
      <bdi class="headline">{record.title}</bdi>
      {[`${formatDay(localDay(record))} · ${hospitalName(record.hospital)}`, record.contents, record.note].filter(Boolean).map((line) => (
        <span key={line} class="hint" dir="auto">
          {line}
        </span>
      ))}
    </>
  );
}

function Preview({ of: { record: name } }: { of: ProposedRecord }) {
  const { record } = useRecord(name);
  return record ? <Content of={record} /> : <Loading />;
}

// Shows a long list a part at a time. A year of a laboratory feed has thousands of records.
function Rows({ of: records, row }: { of: readonly ProposedRecord[]; row: (record: ProposedRecord) => ComponentChildren }) {
  const [most, setMost] = useState(200);
  return (
    <>
      {records.slice(0, most).map(row)}
      {records.length > most && <Button onPress={() => setMost(2 * most)}>{sayCommon("show_more", { n: records.length - most })}</Button>}
    </>
  );
}

export function RecordPicker({ of: records, hint, chosen, onChoose }: PickerInput) {
  const [text, setText] = useState("");
  const [opened, setOpened] = useState<ProposedRecord>();
  const search = useQuery(text);
  const { report: matches, error } = useReport("records", search ? { offline: true, search } : undefined);
  const matched = new Set(matches?.records.map(nameOfRecord));
  const isSearching = search !== text.trim() || (!!search && !matches);
  const found = isSearching ? [] : records.filter((one) => !search || matched.has(one.record));
  const origins = new Map(useReport("records", { offline: true }).report?.records.map((one) => [nameOfRecord(one), one.origin]));
  const chooseOnly = (some: ProposedRecord[]) =>
    onChoose(new Set([...some, ...records.filter((one) => isApart(one) && chosen.has(one.record))].map((one) => one.record)));
  const apart = found.filter(isApart);
  const usual = found.filter((one) => !isApart(one));
  // A short proposal is listed by itself, so that nothing that is ticked hides in a fold.
  const proposed = usual.filter((one) => one.proposed);
  const first = proposed.length <= few ? proposed : [];
  const others = usual.filter((one) => !first.includes(one));
  const years = [...new Set(others.map((one) => localDay(one).slice(0, 4)))];
  const hasProposal = records.some((one) => one.proposed);

  const count = (some: readonly ProposedRecord[]) => some.filter((one) => chosen.has(one.record)).length;
  const tick = (key: string, label: ComponentChildren, some: readonly ProposedRecord[]) => {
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
  const row = (one: ProposedRecord) => (
    <div key={one.record} class="pickable">
      {tick(
        one.record,
        <>
          <RecordWords of={one} />
          <OriginMark origin={origins.get(one.record) ?? "doctor"} />
        </>,
        [one],
      )}
      <button type="button" class="plain" aria-label={`${sayConsent("preview")}: ${one.title}`} onClick={() => setOpened(one)}>
        {sayConsent("preview")}
      </button>
    </div>
  );
  const each = (some: readonly ProposedRecord[]) => <Rows of={some} row={row} />;
  const ofYear = (number: string, i: number) => {
    const some = others.filter((one) => localDay(one).startsWith(number));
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
    <fieldset class="picker" tabIndex={-1} onKeyDown={keepEnter}>
      <legend>{say("which_records")}</legend>
      {hint && <p class="hint">{hint}</p>}
      {records.length > few && (
        <TextField type="search" label={sayConsent("find")} hint={sayConsent("find_hint")} value={text} onValue={setText} />
      )}
      <Troubles of={{ error }} />
      {isSearching && !error && <Loading />}
      {!isSearching && found.length === 0 && <p>{text ? sayHealth("nothing_found", { text }) : sayHealth("no_records")}</p>}
      {!text && usual.length > 1 && (
        <Details summary={sayConsent("by_topic")}>
          <TopicChoice of={records} onMatch={chooseOnly} />
        </Details>
      )}
      {usual.length > 1 && tick("all", <strong>{sayConsent("all_shown", { n: usual.length })}</strong>, usual)}
      {each(first)}
      {usual.length <= few ? (
        each(others)
      ) : first.length === 0 ? (
        years.map(ofYear)
      ) : (
        <Details summary={sayConsent("other_records", { n: count(others), all: others.length })}>{years.map(ofYear)}</Details>
      )}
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
