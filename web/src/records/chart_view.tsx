// Draws a chart, the same for a patient and a doctor: who it is, how complete it is, and then what is urgent first.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { formatDay } from "../format.ts";
import { Details, Guard, Icon, Notice } from "../parts/index.ts";
import { say, tell } from "../words/records.ts";
import { type Chart, type ChartSection, type EarlierEntry, type Line, linesOf } from "./chart.ts";
import { Labels, LineDetails, Warnings } from "./line.tsx";

// Returns the address of the page of a record, such as "h1:1.2".
type SourceAddress = (record: string) => string;

export function ChartView({ of: chart, sourceAddress }: { of: Chart; sourceAddress: SourceAddress }) {
  const ranked = (rank: ChartSection["rank"]) => chart.sections.filter((one) => one.rank === rank);
  const section = (one: ChartSection) => <Section key={one.key} of={one} lines={linesOf(chart, one)} sourceAddress={sourceAddress} />;
  return (
    <div class="chart">
      <PatientBanner of={chart.patient} />
      <Completeness of={chart} />
      {ranked("urgent").map(section)}
      {ranked("main").map(section)}
      <div>
        {ranked("more").map((one) => (
          <Folded key={one.key} title={one.title} count={linesOf(chart, one).length}>
            <Lines of={linesOf(chart, one)} sourceAddress={sourceAddress} />
          </Folded>
        ))}
        <Folded title={say("not_in_chart")} count={chart.left_out.length}>
          <LeftOut of={chart} sourceAddress={sourceAddress} />
        </Folded>
      </div>
    </div>
  );
}

export function PatientBanner({ of: patient }: { of: Chart["patient"] }) {
  return (
    <div class="patient-banner">
      <strong dir="auto">{patient.line}</strong>
      <Warnings of={patient.warnings} />
    </div>
  );
}

function Completeness({ of: chart }: { of: Chart }) {
  const sentences = chart.completeness.map((sentence) => <p dir="auto">{sentence}</p>);
  if (chart.is_complete) return <div class="hint">{sentences}</div>;
  return (
    <Notice tone="warning" title={say("incomplete")}>
      {sentences}
    </Notice>
  );
}

function Section({ of: section, lines, sourceAddress }: { of: ChartSection; lines: Line[]; sourceAddress: SourceAddress }) {
  if (lines.length === 0 && !section.empty) return null;
  const isProminent = section.rank === "urgent" || section.key === "allergies";
  return (
    <section data-section={section.key} class={lines.length === 0 ? "without-lines" : isProminent ? "prominent" : ""}>
      <h2>{section.title}</h2>
      {lines.length === 0 ? <p class="quiet">{section.empty}</p> : <Lines of={lines} sourceAddress={sourceAddress} />}
    </section>
  );
}

function useIsPrinting(): boolean {
  const [isPrinting, setPrinting] = useState(false);
  useEffect(() => {
    const listening = new AbortController();
    addEventListener("beforeprint", () => setPrinting(true), { signal: listening.signal });
    addEventListener("afterprint", () => setPrinting(false), { signal: listening.signal });
    return () => listening.abort();
  }, []);
  return isPrinting;
}

// Nobody can unfold paper, so this opens for printing.
function Folded({ title, count, children }: { title: string; count: number; children: ComponentChildren }) {
  const isPrinting = useIsPrinting();
  if (count === 0) return null;
  return (
    <Details key={isPrinting} summary={say("counted", { title, n: count })} isOpen={isPrinting}>
      {children}
    </Details>
  );
}

function Lines({ of: lines, sourceAddress }: { of: readonly Line[]; sourceAddress: SourceAddress }) {
  return (
    <ul class="entries">
      {lines.map((line) => (
        <li class={line.tone}>
          <Guard>
            <ChartLine of={line} sourceAddress={sourceAddress} />
          </Guard>
        </li>
      ))}
    </ul>
  );
}

const visibleEarlierValues = 3;

function ChartLine({ of: line, sourceAddress }: { of: Line; sourceAddress: SourceAddress }) {
  const visible = line.earlier.slice(0, line.value ? visibleEarlierValues : 0);
  const folded = line.earlier.slice(visible.length);
  return (
    <>
      <a class="line" href={sourceAddress(line.record)}>
        <span>
          <bdi class="headline">{line.headline}</bdi>
          <Labels of={line} />
          <span class="hint">
            {line.range && <>{tell("range_is", { range: line.range })} · </>}
            {[line.when || line.date, line.hospital].filter(Boolean).join(" · ")}
          </span>
        </span>
        <Icon name="forward" />
      </a>
      <LineDetails of={line} />
      {visible.length > 0 && <Earlier of={visible} sourceAddress={sourceAddress} />}
      {folded.length > 0 && (
        <Details summary={say("earlier_entries", { n: folded.length })}>
          <Earlier of={folded} sourceAddress={sourceAddress} />
        </Details>
      )}
    </>
  );
}

function Earlier({ of: entries, sourceAddress }: { of: readonly EarlierEntry[]; sourceAddress: SourceAddress }) {
  return (
    <ul class="earlier">
      {entries.map((entry) => (
        <li>
          <a class="line" href={sourceAddress(entry.record)}>
            <span>
              {tell("earlier", { text: entry.text })}
              <span class="hint">{entry.when}</span>
            </span>
            <Icon name="forward" />
          </a>
        </li>
      ))}
    </ul>
  );
}

function LeftOut({ of: chart, sourceAddress }: { of: Chart; sourceAddress: SourceAddress }) {
  return (
    <ul class="entries">
      {chart.left_out.map(({ text, date, record, reason }) => {
        const content = (
          <span>
            <bdi class="headline">{text.startsWith(`${date} `) ? text.slice(date.length + 1) : text}</bdi>
            <span class="hint">{[date && formatDay(date.slice(0, 10)), say(`left_out_${reason}`)].filter(Boolean).join(" · ")}</span>
          </span>
        );
        return (
          <li key={record}>
            {reason === "not_fetched" ? (
              content
            ) : (
              <a class="line" href={sourceAddress(record)}>
                {content}
                <Icon name="forward" />
              </a>
            )}
          </li>
        );
      })}
    </ul>
  );
}
