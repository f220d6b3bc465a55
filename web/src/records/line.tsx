// The parts of a line that a chart and a record's view have in common.
import { Facts, Icon } from "../parts/index.ts";
import { say } from "../words/records.ts";
import type { Line } from "./chart.ts";

const marks = { "": "", low: "↓", high: "↑", abnormal: "!", critical: "!!", "critical-low": "↓↓", "critical-high": "↑↑" };

// Draws a line's flag and labels. The flag is only a sign, because a label says the same in words.
export function Labels({ of: line }: { of: Line }) {
  return (
    <>
      {line.flag && <span class="flagged" aria-hidden="true">{`\u00a0${marks[line.flag]}`}</span>}
      {line.labels.map((label) => (
        <>
          {" "}
          <bdi class={`label ${line.tone}`}>{label}</bdi>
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
          <bdi>{warning}</bdi>
        </p>
      ))}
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
      <Warnings of={line.warnings} />
      {line.doses.map((dose, i) => (
        <div class="dose">
          {line.doses.length > 1 && <p class="hint">{say("dosage", { n: i + 1, all: line.doses.length })}</p>}
          <Facts of={dose} />
        </div>
      ))}
      <Facts of={line.facts} />
      {line.notes.map((note) => (
        <p class="written" dir="auto">
          {note}
        </p>
      ))}
    </>
  );
}
