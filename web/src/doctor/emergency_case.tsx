// An open emergency of a patient who cannot speak: what can kill her first, then her records.
import { useState } from "preact/hooks";
import { formatDay, formatTime } from "../format.ts";
import { Button, Empty, Loading, Notice, Page, Progress, TextField, Tick, Troubles } from "../parts/index.ts";
import { say } from "../words/doctor.ts";
import { patientName, RecordTitle } from "./names.tsx";
import { call, type Case, type IndexEntry, type Summary, type SummaryLine, useReport } from "./operations.ts";
import { Missing, nameOf, read, type Reading, SideBySide, useReading } from "./reading.tsx";

// Returns what an entry of her emergency index says beside its title. An old one has no title of its own, but keywords
// alone, and no date.
export function keywordsOf(entry: IndexEntry): string[] {
  return entry.date ? entry.keywords.slice(1) : entry.keywords;
}

// Returns the records that name allergies, medicines, illnesses or what was done: an entry has these as keywords. The
// others, such as letters and pictures, tell nothing that can be summed up.
export function mostUrgent(entries: readonly IndexEntry[]): string[] {
  return entries.filter((entry) => keywordsOf(entry).length > 0).map(nameOf);
}

// Returns the entries with a word, the newest first.
export function found(entries: readonly IndexEntry[], text: string): IndexEntry[] {
  const wanted = text.trim().toLowerCase();
  return entries
    .filter((entry) => !wanted || [entry.title, ...entry.keywords].some((one) => one.toLowerCase().includes(wanted)))
    .sort((a, b) => b.date.localeCompare(a.date));
}

const pins = new Map<string, string>(); // what he typed for a case: he is asked once
export const openingTroubles = new Map<string, string[]>(); // which hospitals answered wrongly when a case was opened

async function fetchRecords(id: string, records: readonly string[]): Promise<Reading> {
  const input = { case: id, out: `emergency-${id.slice(0, 16)}`, pin: pins.get(id) };
  return (await call("emergency-read", { ...input, records: [...records] })).report;
}

function readRecords(id: string, records: readonly string[]): Promise<void> {
  return read(id, () => fetchRecords(id, records));
}

// Begins to read what the summary is made of.
export function readMostUrgent(id: string, pin: string): void {
  if (pin) pins.set(id, pin);
  void read(id, async () => {
    const { report } = await call("emergency-cases", { offline: true });
    const records = mostUrgent(report.cases.find((one) => one.case === id)?.entries ?? []);
    return records.length > 0 ? fetchRecords(id, records) : { records: [], missing: [] };
  });
}

export function EmergencyCase({ id }: { id: string }) {
  const { report } = useReport("emergency-cases", { offline: true });
  const opened = report?.cases.find((one) => one.case === id);
  if (opened) return <Opened of={opened} />;
  return (
    <Page title={say("emergency")} up={["emergency"]}>
      {report ? <Empty title={say("case_over")}>{say("case_over_why")}</Empty> : <Loading />}
    </Page>
  );
}

function Opened({ of }: { of: Case }) {
  const { reading, isBusy, error, progress } = useReading(of.case);
  const urgent = mostUrgent(of.entries);
  // What the index says of a record that a hospital does not give may save her, too.
  const keywords = new Map(of.entries.map((entry) => [nameOf(entry), keywordsOf(entry).join("; ")]));
  return (
    <Page title={patientName(of.patient_name, of.patient)} up={["emergency"]} lead={say("case_open", { time: formatTime(of.until) })}>
      <NeedsPin id={of.case} />
      {isBusy && <Progress text={progress || say("asking_hospitals")} />}
      {error && <Notice tone="bad">{error}</Notice>}
      {reading?.summary && <Summed of={reading.summary} />}
      {!reading?.summary && !isBusy && urgent.length > 0 && (
        <Button kind="danger" onPress={() => readRecords(of.case, urgent)}>
          {say("show_summary")}
        </Button>
      )}
      {urgent.length === 0 && <Notice>{say("no_summary")}</Notice>}
      {reading && (
        <Missing of={reading.missing} again={(records) => readRecords(of.case, records)} about={(one) => keywords.get(nameOf(one)) ?? ""} />
      )}
      {reading && <SideBySide of={reading.records} />}
      <Troubles of={{ troubles: openingTroubles.get(of.case) }} />
      <Records of={of} have={reading?.records.map(nameOf) ?? []} isBusy={isBusy} />
    </Page>
  );
}

// After the page was loaded anew the PIN is gone, and each reading needs it.
function NeedsPin({ id }: { id: string }) {
  const { report: status } = useReport("status", { offline: true });
  const [pin, setPin] = useState(pins.get(id) ?? "");
  const [isAsked] = useState(!pins.has(id));
  if (!status?.has_pin || !isAsked) return null;
  const take = (typed: string) => {
    setPin(typed);
    pins.set(id, typed);
  };
  return <TextField label={say("pin")} hint={say("pin_again")} type="password" value={pin} onValue={take} />;
}

function Summed({ of }: { of: Summary }) {
  return (
    <div class="summary">
      <Lines title={say("allergies")} of={of.allergies} isAlarming />
      <Lines title={say("medicines")} of={of.medicines} />
      <Lines title={say("problems")} of={of.problems} />
      <p class="quiet">{say("summary_limits")}</p>
    </div>
  );
}

function Lines({ title, of, isAlarming }: { title: string; of: readonly SummaryLine[]; isAlarming?: boolean }) {
  return (
    <section class={`card ${isAlarming && of.length > 0 ? "bad" : ""}`}>
      <h2>{title}</h2>
      {of.length === 0 && <p>{say("nothing_found")}</p>}
      <ul class="items">
        {of.map((line) => (
          <li key={`${line.text} ${nameOf(line)}`}>
            <strong dir="auto">{line.text}</strong>
            <span class="hint">{[line.date && formatDay(line.date.slice(0, 10)), line.hospital].filter(Boolean).join(" · ")}</span>
          </li>
        ))}
      </ul>
    </section>
  );
}

// The records that were not read yet: some of them, or all.
function Records({ of, have, isBusy }: { of: Case; have: readonly string[]; isBusy: boolean }) {
  const [text, setText] = useState("");
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const unread = of.entries.filter((entry) => !have.includes(nameOf(entry)));
  const shown = found(unread, text);
  const chosen = ticked.filter((name) => unread.some((entry) => nameOf(entry) === name));
  const tick = (entry: IndexEntry, isTicked: boolean) =>
    setTicked(isTicked ? [...ticked, nameOf(entry)] : ticked.filter((name) => name !== nameOf(entry)));
  if (unread.length === 0) return null;
  const wanted = chosen.length > 0 ? chosen : shown.map(nameOf);
  return (
    <section>
      <h2>{say(have.length > 0 ? "other_records" : "index_records", { n: unread.length })}</h2>
      {unread.length > 8 && <TextField label={say("find_record")} type="search" value={text} onValue={setText} />}
      {shown.length > 0 && !isBusy && (
        <div class="actions">
          <Button onPress={() => readRecords(of.case, wanted)}>
            {say(chosen.length > 0 ? "read_chosen" : "read_all", { n: wanted.length })}
          </Button>
        </div>
      )}
      <ul class="ticks">
        {shown.map((entry) => (
          <li key={nameOf(entry)}>
            <Tick
              label={<RecordTitle text={entry.title} />}
              hint={[entry.hospital, ...(entry.date ? keywordsOf(entry) : [])].join(" · ")}
              isTicked={chosen.includes(nameOf(entry))}
              onTick={(isTicked) => tick(entry, isTicked)}
            />
          </li>
        ))}
      </ul>
    </section>
  );
}
