// An open emergency of a patient who cannot speak: what can kill her first, then her records.
import { useState } from "preact/hooks";
import { formatTime } from "../format.ts";
import { Button, Empty, Loading, Notice, Page, Progress, TextField, Tick, Troubles } from "../parts/index.ts";
import { ChartView } from "../records/chart_view.tsx";
import { addressOf } from "../route.ts";
import { say } from "../words/doctor.ts";
import { SourcePage, useChart } from "./chart.tsx";
import { patientName, RecordTitle } from "./names.tsx";
import { call, type Case, type HospitalAnswer, type IndexEntry, type Received, useReport } from "./operations.ts";
import { Missing, nameOf, read, SideBySide, useReading } from "./reading.tsx";

// Returns what an entry of her emergency index says beside its title. An old one has no title of its own, but keywords
// alone, and no date.
export function keywordsOf(entry: IndexEntry): string[] {
  return entry.date ? entry.keywords.slice(1) : entry.keywords;
}

// Returns the records that the summary needs and that are not among those in `have`.
export function unreadForSummary(entries: readonly IndexEntry[], have: readonly string[] = []): string[] {
  const held = new Set(have);
  return entries.filter((entry) => entry.for_summary && !held.has(nameOf(entry))).map(nameOf);
}

// Returns the entries with a word, the newest first.
export function found(entries: readonly IndexEntry[], text: string): IndexEntry[] {
  const wanted = text.trim().toLowerCase();
  return entries
    .filter((entry) => !wanted || [entry.title, ...entry.keywords].some((one) => one.toLowerCase().includes(wanted)))
    .sort((a, b) => b.date.localeCompare(a.date));
}

const pins = new Map<string, string>(); // what he typed for a case: he is asked once
const askedAgain = new Map<string, number>(); // when a case's hospitals were last asked from this page
export const openingTroubles = new Map<string, string[]>(); // which hospitals answered wrongly when a case was opened

async function fetchRecords(id: string, records: readonly string[]): Promise<Received> {
  if (records.length === 0) return { records: [], missing: [] };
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
    return fetchRecords(id, unreadForSummary(report.cases.find((one) => one.case === id)?.entries ?? []));
  });
}

// Asks the hospitals for their lists again, and reads what they add to the summary.
function askHospitalsAgain(id: string, have: readonly string[]): Promise<void> {
  return read(id, async () => {
    const { report, troubles } = await call("emergency-refresh", { case: id });
    openingTroubles.set(id, troubles);
    askedAgain.set(id, Date.now());
    return fetchRecords(id, unreadForSummary(report.entries, have));
  });
}

// With a `record`, shows only that one.
export function EmergencyCase({ id, record }: { id: string; record?: string }) {
  const { report } = useReport("emergency-cases", { offline: true });
  const opened = report?.cases.find((one) => one.case === id);
  if (opened && record) return <SourcePage scope={{ case: id }} patient={opened.patient} record={record} up={["emergency", id]} />;
  if (opened) return <Opened of={opened} />;
  return (
    <Page title={say("emergency")} up={["emergency"]}>
      {report ? <Empty title={say("case_over")}>{say("case_over_why")}</Empty> : <Loading />}
    </Page>
  );
}

function Opened({ of }: { of: Case }) {
  const { reading, isBusy, error, progress } = useReading(of.case);
  const { chart, isLoading, error: chartError } = useChart({ case: of.case });
  const records = chart?.records ?? reading?.records ?? [];
  const have = [...records, ...(reading?.records ?? [])].map(nameOf); // the chart follows a reading a moment later
  const unread = unreadForSummary(of.entries, have);
  const isIdle = !isBusy && !isLoading;
  // What the index says of a record that a hospital does not give may save her, too.
  const keywords = new Map(of.entries.map((entry) => [nameOf(entry), keywordsOf(entry).join("; ")]));
  const [needsPin] = useState(!pins.has(of.case)); // the page was reloaded
  const askedAt = askedAgain.get(of.case);
  // Nothing precedes a chart, so that the first screen is clinical.
  const controls = (
    <>
      <p class="quiet">
        {say("case_open", { time: formatTime(of.until) })} {askedAt && say("asked_again", { time: formatTime(askedAt) })}
      </p>
      {needsPin && <PinField id={of.case} />}
      {isBusy && <Progress text={progress || say("asking_hospitals")} />}
      {error && <Notice tone="bad">{error}</Notice>}
      <Troubles of={{ error: chartError, troubles: openingTroubles.get(of.case) }} />
      {isIdle && (
        <div class="actions">
          {unread.length > 0 && (
            <Button kind="danger" onPress={() => readRecords(of.case, unread)}>
              {chart ? say("complete_summary", { n: unread.length }) : say("show_summary")}
            </Button>
          )}
          <Button onPress={() => askHospitalsAgain(of.case, have)}>{say("ask_hospitals_again")}</Button>
        </div>
      )}
    </>
  );
  return (
    <Page title={patientName(chart?.summary.patient.name || of.patient_name, of.patient)} up={["emergency"]}>
      {chart ? (
        <ChartView of={chart.summary} sourceAddress={(record) => addressOf("emergency", of.case, record)}>
          {controls}
        </ChartView>
      ) : (
        <>
          {controls}
          <HospitalAnswers of={of.hospitals} />
        </>
      )}
      {!chart && !of.entries.some((entry) => entry.for_summary) && <Notice>{say(of.entries.length > 0 ? "no_summary" : "no_records_listed")}</Notice>}
      {reading && (
        <Missing of={reading.missing} again={(records) => readRecords(of.case, records)} about={(one) => keywords.get(nameOf(one)) ?? ""} />
      )}
      <SideBySide of={records} patient={of.patient} />
      <Records of={of} have={have} isBusy={isBusy} />
    </Page>
  );
}

// After the page was loaded anew the PIN is gone, and each reading needs it.
function PinField({ id }: { id: string }) {
  const { report: status } = useReport("status", { offline: true });
  const [pin, setPin] = useState(pins.get(id) ?? "");
  if (!status?.has_pin) return null;
  const take = (typed: string) => {
    setPin(typed);
    pins.set(id, typed);
  };
  return <TextField label={say("pin")} hint={say("pin_again")} type="password" value={pin} onValue={take} />;
}

function HospitalAnswers({ of: answers }: { of: readonly HospitalAnswer[] }) {
  if (answers.length === 0) return null;
  return (
    <Notice tone={answers.every((one) => one.state === "answered") ? "info" : "warning"}>
      {answers.map((one) => (
        <p key={one.hospital} dir="auto">
          {one.text}
        </p>
      ))}
    </Notice>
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
              hint={[entry.hospital, ...(entry.is_newer ? [say("newer_than_index")] : []), ...(entry.date ? keywordsOf(entry) : [])].join(
                " · ",
              )}
              isTicked={chosen.includes(nameOf(entry))}
              onTick={(isTicked) => tick(entry, isTicked)}
            />
          </li>
        ))}
      </ul>
    </section>
  );
}
