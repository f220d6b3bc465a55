// The chart's first tab: the lines that the program has chosen for the Summary.

import type { ChartSection, DoctorSummary, ChartLine as Line } from "../../api_types.ts";
import { localDay } from "../../local_time.ts";
import { mayPrescribe } from "../../names.ts";
import { Details, Guard, List } from "../../parts/index.ts";
import { emptyTextOf } from "../../records/chart.ts";
import { ChartLine, Footnotes } from "../../records/chart_view.tsx";
import { OriginMark } from "../../records/origin.tsx";
import { Unread } from "../../records/unread.tsx";
import { say } from "../../words/chart.ts";
import { RecordTitle } from "../names.tsx";
import { openForm } from "./drafts.ts";
import { NewMark } from "./news.tsx";
import type { Scope } from "./scope.ts";

type Key = ChartSection["key"];
const year = 365 * 86_400_000;
const history: readonly Key[] = ["past_problems", "procedures"];

export function Summary({ of: chart, scope }: { of: DoctorSummary; scope: Scope }) {
  return (
    <div class="chart columns">
      {chart.sections.map((one) => (
        <SectionCard key={one.key} of={one} chart={chart} scope={scope} />
      ))}
      {chart.left_out.length > 0 && <Files of={chart} scope={scope} />}
      <Footnotes of={chart} />
    </div>
  );
}

// The retrieved records that only a person can read.
function Files({ of: chart, scope }: { of: DoctorSummary; scope: Scope }) {
  return (
    <section class="panel files">
      <div class="heading">
        <h2>{say("files")}</h2>
      </div>
      <List
        name="files"
        of={[...chart.left_out].sort((a, b) => b.date.localeCompare(a.date))}
        step={6}
        keyOf={(one) => one.record}
        each={(one) => (
          <a href={scope.source(one.record)}>
            <RecordTitle text={one.text} /> <OriginMark origin={one.origin} /> <NewMark record={one.record} scope={scope} />
          </a>
        )}
      />
    </section>
  );
}

function SectionCard({ of: section, chart, scope }: { of: ChartSection; chart: DoctorSummary; scope: Scope }) {
  const { key, title } = section;
  const empty = emptyTextOf(chart, section);
  const lines = chart[key].filter((line) => line.is_on_summary);
  const unassessed = key === "results" ? chart[key].filter((line) => !line.is_on_summary && !line.is_normal) : [];
  if (lines.length === 0 && !empty) return null;
  // One stay can leave dozens of finished orders.
  const isHistory = (line: Line) => history.includes(key) || (key === "stopped_medicines" && lines.length > 3 && line.status === "past");
  const isMeasured = key === "results" || key === "vital_signs";
  const adds = key === "allergies" ? "allergy" : key === "medicines" && mayPrescribe() ? "prescribe" : undefined;
  return (
    <section data-section={key} class="panel">
      <div class="heading">
        <h2>{title}</h2>
        {adds && (
          <button type="button" class="plain" onClick={() => openForm(scope.patient, adds)}>
            {say(adds)}
          </button>
        )}
        {key === "documents" && (
          <a class="button plain" href={scope.address("timeline")}>
            {say("older_ones")}
          </a>
        )}
        {isMeasured && (
          <a class="button plain" href={scope.address("results")}>
            {say("all_over_time", { n: chart[key].length })}
          </a>
        )}
      </div>
      <Unread of={chart} section={key} />
      {lines.length === 0 && <p class="quiet">{chart.read > 0 ? empty : say("nothing_read")}</p>}
      <ul class="entries">
        {lines
          .filter((line) => !isHistory(line))
          .map((line) => (
            // Without a key, a focused Stop button would pass to another medicine when a line arrives above it.
            <li key={line.id || undefined} class={line.tone}>
              <Guard>
                <ChartLine of={line} sourceAddress={scope.source} mark={<NewMark record={line.record} scope={scope} />} />
                {line.id && key !== "not_understood" && mayPrescribe() && <EndButton of={line} section={key} patient={scope.patient} />}
              </Guard>
            </li>
          ))}
      </ul>
      {lines.some(isHistory) && <History of={lines.filter(isHistory)} scope={scope} />}
      {unassessed.length > 0 && (
        <Details summary={say("not_assessed", { n: unassessed.length })}>
          <History of={unassessed} scope={scope} />
        </Details>
      )}
    </section>
  );
}

// Nothing tells which of these matter today, so all are named, in running text.
function History({ of: lines, scope }: { of: Line[]; scope: Scope }) {
  return (
    <p class="past">
      {lines.map((line, i) => (
        <>
          {i > 0 && " · "}
          <a href={scope.source(line.record)} dir="auto">
            {line.headline}
          </a>{" "}
          <bdi class="quiet">
            {[localDay(line).slice(0, Date.now() - Date.parse(line.date) < year ? 10 : 4), ...line.labels, ...line.warnings]
              .filter(Boolean)
              .join(", ")}
          </bdi>
        </>
      ))}
    </p>
  );
}

function EndButton({ of: { id, headline: name }, section, patient }: { of: Line; section: Key; patient: string }) {
  const form = section.endsWith("medicines") ? "stop" : "resolve";
  const verb = say(section === "allergies" || section === "pregnancy" ? "end_short" : `${form}_short`);
  return (
    <button
      type="button"
      class="plain end"
      aria-label={`${verb} ${name}`}
      onClick={() => openForm(patient, form, { entry: id, name, ends: section })}
    >
      {verb}
    </button>
  );
}
