// Draws what the program shows of one FHIR record. Results with a value appear in tables.
import { useState } from "preact/hooks";
import { isForPatient } from "../audience.ts";
import { withPlainDates } from "../local_time.ts";
import { Details, Facts, Guard, Tick } from "../parts/index.ts";
import { say, tell } from "../words/records.ts";
import { AttachmentView } from "./attachment_view.tsx";
import type { Shown, ViewEntry } from "./chart.ts";
import { FoldedTitle, hasDetails, Labels, LineDetails } from "./line.tsx";
import { headlineOf, isReport } from "./report.tsx";
import { StatusNotice } from "./status.tsx";

// Other entries can have a value too, such as what a directive refuses, but they are not tests.
const resultSections = ["results", "vital_signs"];

export function RecordView({ of: shown, correctionAddress }: { of: Shown; correctionAddress?: string }) {
  const { facts, sections } = shown.view;
  const [showsNames, setShowsNames] = useState(false);
  const isRenamed = (entry: ViewEntry): boolean => !!entry.plain_name || entry.parts.some(isRenamed);
  const further = [...sections.flatMap(({ entries }) => entries.flatMap(elementsBelow)), ...shown.view.elements];
  return (
    <div class={showsNames ? "record with-names" : "record"}>
      <StatusNotice status={shown.status} statusText={shown.status_text} correctionAddress={correctionAddress} />
      {!isForPatient() && <Facts of={facts} />}
      {isForPatient() && sections.some(({ entries }) => entries.some(isRenamed)) && (
        <Tick label={say("medical_names")} isTicked={showsNames} onTick={setShowsNames} />
      )}
      {sections.length === 0 && <p class="quiet">{say("nothing_there")}</p>}
      {sections.map(({ key, title, is_folded, entries }) => (
        <section key={key} data-section={key} class={key === "allergies" ? "prominent" : ""}>
          {is_folded ? (
            <Details summary={<FoldedTitle title={title} lines={entries} />}>
              <Entries of={entries} areResults={resultSections.includes(key)} />
            </Details>
          ) : (
            <>
              <h2>{title}</h2>
              <Entries of={entries} areResults={resultSections.includes(key)} />
            </>
          )}
        </section>
      ))}
      {isForPatient() && facts.length > 0 && (
        <section>
          <h2>{say("about_record")}</h2>
          <Facts of={facts.map(([label, value]) => [label, withPlainDates(value)] as const)} />
        </section>
      )}
      {further.length > 0 && (
        <Details summary={say("further_details")}>
          <Facts of={further} />
        </Details>
      )}
    </div>
  );
}

// The elements that no rule used have FHIR's names, which are not translated, so they are in one fold.
const elementsOf = (entry: ViewEntry) => entry.elements.map(([label, value]) => `${label}: ${value}`).join(" · ");

function elementsBelow(entry: ViewEntry): [string, string][] {
  const below = entry.parts.flatMap(elementsBelow);
  return entry.elements.length > 0 ? [[entry.name, elementsOf(entry)], ...below] : below;
}

const fitsTable = (entry?: ViewEntry) => !!entry?.value && !isReport(entry);

// Splits entries into runs with and without a value, so that tables and lists keep the program's order.
export function runsOf(entries: readonly ViewEntry[]): ViewEntry[][] {
  const runs: ViewEntry[][] = [];
  for (const entry of entries) {
    const run = runs.at(-1);
    if (run && fitsTable(run[0]) === fitsTable(entry)) run.push(entry);
    else runs.push([entry]);
  }
  return runs;
}

interface EntriesInput {
  of: readonly ViewEntry[];
  areResults: boolean;
}

function Entries({ of: entries, areResults }: EntriesInput) {
  if (!areResults) return entries.length > 0 ? <EntryList of={entries} areResults={false} /> : null;
  return <>{runsOf(entries).map((run) => (fitsTable(run[0]) ? <Results of={run} /> : <EntryList of={run} areResults />))}</>;
}

function EntryList({ of: entries, areResults }: EntriesInput) {
  return (
    <ul class="entries">
      {entries.map((entry) => (
        <li class={entry.tone}>
          <p>
            <bdi class="headline">{headlineOf(entry) === entry.name ? <Name of={entry} recorded={entry.name} /> : headlineOf(entry)}</bdi>
            <Labels of={entry} />
            <span class="hint">
              {entry.range && <>{tell("range_is", { range: entry.range })} · </>}
              {withPlainDates(entry.when || entry.date)}
            </span>
          </p>
          <EntryDetails of={entry} isResult={areResults} />
        </li>
      ))}
    </ul>
  );
}

function EntryDetails({ of: entry, isResult }: { of: ViewEntry; isResult: boolean }) {
  return (
    <Guard>
      <LineDetails of={entry} />
      <Entries of={entry.parts} areResults={isResult} />
      {entry.attachments.map((file) => (
        <AttachmentView of={file} />
      ))}
    </Guard>
  );
}

// The recorded name can still be shown, since it may say more than its code does.
function Name({ of: { plain_name: plain }, recorded }: { of: ViewEntry; recorded: string }) {
  if (!plain || !isForPatient() || plain === recorded) return <bdi>{recorded}</bdi>;
  return (
    <>
      {plain}
      <bdi class="hint medical-name">{recorded}</bdi>
    </>
  );
}

function Results({ of: results }: { of: readonly ViewEntry[] }) {
  const hasRange = results.some((one) => one.range);
  return (
    <table class="results">
      <thead>
        <tr>
          <th scope="col">{say("test")}</th>
          <th scope="col">{say("value")}</th>
          {hasRange && <th scope="col">{say("range")}</th>}
        </tr>
      </thead>
      {results.map((result) => (
        <tbody class={result.tone}>
          <tr>
            <th scope="row">
              <Name of={result} recorded={result.name} />
              {result.specimen && <bdi class="hint">{result.specimen}</bdi>}
              <span class="hint">{withPlainDates(result.when || result.date)}</span>
            </th>
            <td>
              <bdi class={result.flag ? "headline flagged" : "headline"}>{result.value}</bdi>
              <Labels of={result} />
            </td>
            {hasRange && (
              <td class="quiet" data-label={result.range ? say("range") : undefined}>
                <bdi>{result.range}</bdi>
              </td>
            )}
          </tr>
          {(hasDetails(result) || result.parts.length + result.attachments.length > 0) && (
            <tr>
              <td class="details" colSpan={hasRange ? 3 : 2}>
                <EntryDetails of={result} isResult />
              </td>
            </tr>
          )}
        </tbody>
      ))}
    </table>
  );
}
