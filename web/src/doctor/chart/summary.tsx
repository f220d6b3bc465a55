// The chart's first tab: what holds now. Only notes, and results and vital signs that are normal, are cut short.
import type { ComponentChildren } from "preact";
import type { ChartSection, DoctorSummary, ChartLine as Line } from "../../api_types.ts";
import { Guard, List } from "../../parts/index.ts";
import { emptyTextOf } from "../../records/chart.ts";
import { ChartLine } from "../../records/chart_view.tsx";
import { OriginMark } from "../../records/origin.tsx";
import { Unread } from "../../records/unread.tsx";
import { say } from "../../words/chart.ts";
import { RecordTitle } from "../names.tsx";
import { openForm } from "./drafts.ts";
import type { Scope } from "./scope.ts";

type Key = ChartSection["key"];
const second: readonly Key[] = ["problems", "documents", "results", "vital_signs"];
const mostNormal = 6;

export function Summary({ of: chart, scope }: { of: DoctorSummary; scope: Scope }) {
  const cards = (sections: ChartSection[], last?: ComponentChildren) => (
    <div>
      {sections.map((one) => (
        <SectionCard key={one.key} of={one} chart={chart} scope={scope} />
      ))}
      {last}
    </div>
  );
  return (
    <div class="chart columns">
      {cards(chart.sections.filter((one) => one.rank !== "more" && !second.includes(one.key)))}
      {cards(
        second.flatMap((key) => chart.sections.filter((one) => one.key === key)),
        chart.left_out.length > 0 && <Files of={chart} scope={scope} />,
      )}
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
        step={mostNormal}
        keyOf={(one) => one.record}
        each={(one) => (
          <a href={scope.source(one.record)}>
            <RecordTitle text={one.text} /> <OriginMark origin={one.origin} />
          </a>
        )}
      />
    </section>
  );
}

function SectionCard({ of: section, chart, scope }: { of: ChartSection; chart: DoctorSummary; scope: Scope }) {
  const { key, title } = section;
  const empty = emptyTextOf(chart, section);
  const lines = chart[key];
  if (lines.length === 0 && !empty) return null;
  const isMeasured = key === "results" || key === "vital_signs";
  const adds = key === "allergies" ? "allergy" : key === "medicines" ? "prescribe" : undefined;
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
            {say("all_over_time", { n: lines.length })}
          </a>
        )}
      </div>
      <Unread of={chart} section={key} />
      {lines.length === 0 && <p class="quiet">{chart.read > 0 ? empty : say("nothing_read")}</p>}
      <ul class="entries">
        {lines
          .filter((line, i) => !isMeasured || i < mostNormal || line.tone)
          .map((line) => (
            // Without a key, a focused Stop button would pass to another medicine when a line arrives above it.
            <li key={line.id || undefined} class={line.tone}>
              <Guard>
                <ChartLine of={line} sourceAddress={scope.source} />
                {line.id && key !== "not_understood" && (
                  <EndButton of={line} form={key === "problems" ? "resolve" : "stop"} patient={scope.patient} />
                )}
              </Guard>
            </li>
          ))}
      </ul>
    </section>
  );
}

function EndButton({ of: { id, headline: name }, form, patient }: { of: Line; form: "stop" | "resolve"; patient: string }) {
  return (
    <button
      type="button"
      class="plain end"
      aria-label={`${say(`${form}_short`)} ${name}`}
      onClick={() => openForm(patient, form, { entry: id, name })}
    >
      {say(`${form}_short`)}
    </button>
  );
}
