// The access log by day: who was given what of whom, and by what right.
import { useState } from "preact/hooks";
import { formatClock, formatDate, formatTime } from "../format.ts";
import { Button, Empty, Loading, Notice, Page, TextField, Troubles } from "../parts/index.ts";
import { useKept } from "../route.ts";
import { say } from "../words/desk.ts";
import { call, useReport } from "./operations.ts";
import { usePeople, withNames } from "./people.ts";

const step = 100;

export function Log() {
  const [most, setMost] = useKept("entries", step);
  const [text, setText] = useKept("log text", "");
  const { report, ...rest } = useReport("log", { newest: most });
  const people = usePeople();
  const entries = (report?.entries ?? []).map((one) => ({ ...one, sentence: withNames(one.sentence, people) }));
  const wanted = text.trim().toLowerCase();
  const days = daysOf(entries.filter((one) => one.sentence.toLowerCase().includes(wanted)));
  return (
    <Page title={say("log")} lead={say("log_why")}>
      <Troubles of={rest} />
      <Audit />
      <TextField label={say("find_in_log")} type="search" value={text} onValue={setText} />
      {!report && !rest.error && <Loading />}
      {report?.entries.length === 0 && <Empty title={say("no_entries")} />}
      {entries.length > 0 && days.length === 0 && <p>{say("none_in_log", { n: entries.length })}</p>}
      {days.map((day) => (
        <section key={day[0]!.number}>
          <h2>{formatDate(day[0]!.time)}</h2>
          <dl class="day">
            {day.map((one) => (
              <>
                <dt>{formatClock(one.time)}</dt>
                <dd dir="auto">{one.sentence}</dd>
              </>
            ))}
          </dl>
        </section>
      ))}
      {entries.length === most && <Button onPress={() => setMost(most + step * 5)}>{say("older_entries")}</Button>}
    </Page>
  );
}

// Whether the log holds, against what all hospitals know together.
function Audit() {
  const [found, setFound] = useState("");
  const [lost, setLost] = useState<string[]>([]);
  const audit = async () => {
    const { lost: periods, ...counts } = (await call("audit", {})).report;
    setFound(say("log_holds", counts));
    setLost(periods.map((one) => `${formatTime(one.from)} – ${formatTime(one.until)}`));
  };
  return (
    <div class="actions">
      <Button icon="good" onPress={audit}>
        {say("audit")}
      </Button>
      {found && <Notice tone="good">{found}</Notice>}
      {lost.length > 0 && <Notice tone="warning">{say("log_lost", { periods: lost.join("; ") })}</Notice>}
    </div>
  );
}

// Groups what happened by the day on which it did, in local time. The order stays.
export function daysOf<Entry extends { time: number }>(entries: readonly Entry[]): Entry[][] {
  const days: Entry[][] = [];
  let last = "";
  for (const entry of entries) {
    const day = new Date(entry.time).toDateString();
    if (day !== last) days.push([]);
    days.at(-1)!.push(entry);
    last = day;
  }
  return days;
}
