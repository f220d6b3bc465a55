// The strip at the top of a chart: allergies, urgent sections and recent critical results, each in a few words.
import { formatDay } from "../format.ts";
import { localDay, withPlainDates } from "../local_time.ts";
import { Guard } from "../parts/index.ts";
import { say } from "../words/records.ts";
import { type Chart, type ChartSection, emptyTextOf, type Line, linesOf } from "./chart.ts";
import { Labels } from "./line.tsx";
import { UnreadAllergy, unreadAllergies } from "./unread.tsx";

interface Group {
  section: ChartSection;
  items: { line: Line; index: number }[]; // `index` is the line's position in its section
}

const isAllergies = (section: ChartSection) => section.key === "allergies";

// Returns the allergies first, even if there are none.
function groupsOf(chart: Chart): Group[] {
  return [...chart.sections.filter(isAllergies), ...chart.sections.filter((one) => !isAllergies(one))]
    .map((section) => {
      const items = linesOf(chart, section)
        .map((line, index) => ({ line, index }))
        .filter(({ line }) => line.is_in_banner);
      return { section, items };
    })
    .filter(({ section, items }) => items.length > 0 || isAllergies(section));
}

interface Input {
  of: Chart;
  sourceAddress: (record: string) => string;
  reveal?: (section: string, index: number) => void; // scrolls to a line of the chart; without it a line opens its source
}

export function Glance({ of: chart, sourceAddress, reveal }: Input) {
  const groups = groupsOf(chart);
  const unread = chart.unread_keywords ?? [];
  const isDangerous = chart.unread_allergies.length > 0 || groups.some(({ items }) => items.some(({ line }) => line.tone === "danger"));
  return (
    <div class={isDangerous ? "glance danger" : "glance"}>
      <div>
        <h2>{say("at_a_glance")}</h2>
      </div>
      {groups.map(({ section, items }) => (
        <p key={section.key}>
          <strong>{section.title}</strong> {items.length === 0 && chart.unread_allergies.length === 0 && emptyTextOf(chart, section)}
          {items.map(({ line, index }, position) => (
            <Guard key={index}>
              {position > 0 && " · "}
              <a
                class={line.tone}
                href={sourceAddress(line.record)}
                onClick={(event) => {
                  if (!reveal) return;
                  event.preventDefault(); // the address's fragment belongs to the router, so it cannot name a line
                  reveal(section.key, index);
                }}
              >
                {isAllergies(section) ? <Allergy of={line} /> : <Headline of={line} isDated={section.key !== "implants"} />}
              </a>
            </Guard>
          ))}
          {isAllergies(section) &&
            unreadAllergies(chart).map((name, i) => (
              <span key={name}>
                {items.length + i > 0 && " · "}
                <UnreadAllergy name={name} />
              </span>
            ))}
        </p>
      ))}
      {unread.length > 0 && (
        <p>
          <strong>{say("in_unread_records")}</strong> <bdi>{unread.join(" · ")}</bdi>
        </p>
      )}
    </div>
  );
}

// The name and labels are enough for most allergies. What may be a denial, or has its meaning in a note, is given as the whole sentence.
function Allergy({ of: line }: { of: Line }) {
  const mayBeDenial = line.tone === "" || (line.tone !== "danger" && line.warnings.length > 0);
  if (mayBeDenial || line.notes.some((note) => line.text.includes(note))) return <bdi>{withPlainDates(line.text)}</bdi>;
  return (
    <>
      <bdi>{line.name}</bdi>
      <Labels of={line} />
      <WarningMark of={line} />
    </>
  );
}

// An order not to resuscitate can be years old, and a pregnancy over, so each has its day.
function Headline({ of: line, isDated }: { of: Line; isDated: boolean }) {
  return (
    <>
      <bdi>{withPlainDates(line.headline)}</bdi>
      <Labels of={line} />
      {isDated && (
        <>
          {" "}
          <small>{line.date ? formatDay(localDay(line)) : withPlainDates(line.when)}</small>
        </>
      )}
      <WarningMark of={line} />
    </>
  );
}

function WarningMark({ of: line }: { of: Line }) {
  if (line.warnings.length === 0) return null;
  return (
    <>
      {" "}
      <span class="label warning">{say("see_warning")}</span>
    </>
  );
}
