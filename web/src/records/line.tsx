// The parts of a line that a chart and a record's view have in common.
import { formatDay } from "../format.ts";
import { localDay, withLocalTimes, withPlainDates } from "../local_time.ts";
import { withDoctorName } from "../names.ts";
import { Facts, Icon } from "../parts/index.ts";
import { say, tell } from "../words/records.ts";
import type { EarlierEntry, Line } from "./chart.ts";
import { ReportText } from "./report.tsx";

const marks = { "": "", low: "↓", high: "↑", abnormal: "!", critical: "!!", "critical-low": "↓↓", "critical-high": "↑↑" };

const week = 7 * 86_400_000;

// Returns a line's day, or its time while the hour can matter.
export function whenOf({ when, date }: Pick<Line, "when" | "date">): string {
  const [day, time] = [localDay({ date }), withLocalTimes(when)];
  if (!day || !time.startsWith(day)) return withPlainDates(when || date);
  return Date.now() - Date.parse(day) >= week ? formatDay(day) : withPlainDates(when);
}

// Draws a line's flag and labels. The flag is only a sign, because a label says the same in words.
export function Labels({ of: line }: { of: Pick<Line, "flag" | "labels" | "tone"> }) {
  return (
    <>
      {line.flag && <span class="flagged" aria-hidden="true">{`\u00a0${marks[line.flag]}`}</span>}
      {line.labels.map((label) => (
        <>
          {" "}
          <bdi class={`label ${line.tone}`}>{withPlainDates(label)}</bdi>
        </>
      ))}
    </>
  );
}

export function Warnings({ of: warnings }: { of: readonly string[] }) {
  return (
    <>
      {warnings.map((warning) => (
        <p class="caution">
          <Icon name="warning" />
          <bdi>{withPlainDates(warning)}</bdi>
        </p>
      ))}
    </>
  );
}

export function Earlier({ of: entries, sourceAddress }: { of: readonly EarlierEntry[]; sourceAddress: (record: string) => string }) {
  return (
    <ul class="earlier">
      {entries.map((entry) => (
        <li>
          <a class="line" href={sourceAddress(entry.record)}>
            <span>
              {tell("also_recorded", { text: withPlainDates(entry.text) })}
              <span class="hint">{withPlainDates(entry.when)}</span>
            </span>
            <Icon name="forward" />
          </a>
        </li>
      ))}
    </ul>
  );
}

const mostNames = 3;

// The summary of a folded section. It says if the section holds something that must not be overlooked.
export function FoldedTitle({ title, lines }: { title: string; lines: readonly Line[] }) {
  const isRisky = (line: Line) => line.tone === "danger" || line.criticality === "high";
  const risky = [...new Set(lines.filter(isRisky).map((line) => line.name))];
  const names = risky.slice(0, mostNames).join(" · ") + (risky.length > mostNames ? " …" : "");
  const warned = lines.filter((line) => !isRisky(line) && (line.tone === "warning" || line.warnings.length > 0)).length;
  return (
    <>
      {say("counted", { title, n: lines.length })}{" "}
      {risky.length > 0 && <span class="label danger">{tell("holds_high_risk", { names })}</span>}{" "}
      {warned > 0 && <span class="label warning">{say("holds_warnings", { n: warned })}</span>}
    </>
  );
}

export function hasDetails(line: Line): boolean {
  return line.warnings.length + line.doses.length + line.facts.length + line.notes.length > 0;
}

// Draws what belongs under a line's headline. None of it is folded: any part can change what the headline means.
export function LineDetails({ of: line }: { of: Line }) {
  return (
    <>
      {line.doses.map((dose, i) => (
        <div class="dose">
          {line.doses.length > 1 && <p class="hint">{say("dosage", { n: i + 1, all: line.doses.length })}</p>}
          <Facts of={dose.map(([label, value]) => [label, withPlainDates(value)] as const)} />
        </div>
      ))}
      <Warnings of={line.warnings} />
      <ReportText of={line} />
      <Facts of={line.facts.map(([label, value]) => [label, withPlainDates(withDoctorName(value))] as const)} />
      {line.notes.map((note) => (
        <p class="written" dir="auto">
          {note}
        </p>
      ))}
    </>
  );
}
