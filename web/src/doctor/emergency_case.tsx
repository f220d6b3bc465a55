// An open emergency of a patient who cannot speak: what can kill her first, then her records.
import { useState } from "preact/hooks";
import type { CaseEntryRow, CaseHospitalRow, CaseRow, ReceivedRows } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Button, Dialog, Empty, Form, Loading, Notice, Page, Progress, TextField, Tick, Troubles } from "../parts/index.ts";
import type { Path } from "../route.ts";
import { say as sayChart } from "../words/chart.ts";
import { say } from "../words/doctor.ts";
import { ChartPage } from "./chart/page.tsx";
import { scopeOf } from "./chart/scope.ts";
import { HandOver, HandoverReceipts } from "./hand_over.tsx";
import { RecordTitle } from "./names.tsx";
import { call, useReport } from "./operations.ts";
import { Missing, nameOf, read, useReading } from "./reading.tsx";

// Returns what an entry of her emergency index says beside its title. An old one has no title of its own, but keywords
// alone, and no date.
export function keywordsOf(entry: CaseEntryRow): string[] {
  return entry.date ? entry.keywords.slice(1) : entry.keywords;
}

// Returns the records that the summary needs and that are not among those in `have`.
export function unreadForSummary(entries: readonly CaseEntryRow[], have: readonly string[] = []): string[] {
  const held = new Set(have);
  return entries.filter((entry) => entry.for_summary && !held.has(nameOf(entry))).map(nameOf);
}

// Returns the entries with a word, the newest first.
export function found(entries: readonly CaseEntryRow[], text: string): CaseEntryRow[] {
  const wanted = text.trim().toLowerCase();
  return entries
    .filter((entry) => !wanted || [entry.title, ...entry.keywords].some((one) => one.toLowerCase().includes(wanted)))
    .sort((a, b) => b.date.localeCompare(a.date));
}

const pins = new Map<string, string>(); // what he typed for a case: he is asked once
const askedAgain = new Map<string, number>(); // when a case's hospitals were last asked from this page
export const openingTroubles = new Map<string, string[]>(); // which hospitals answered wrongly when a case was opened

async function fetchRecords(id: string, records: readonly string[]): Promise<ReceivedRows> {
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

export function EmergencyCase({ id, path }: { id: string; path: Path }) {
  const { report, troubles } = useReport("emergency-cases", { offline: true });
  const opened = report?.cases.find((one) => one.case === id);
  if (opened) return <Opened of={opened} path={path} />;
  return (
    <Page title={say("emergency")} up={["emergency"]}>
      <Troubles of={{ troubles }} />
      {report ? <Empty title={say("case_over")}>{say("case_over_why")}</Empty> : <Loading />}
    </Page>
  );
}

function Opened({ of, path }: { of: CaseRow; path: Path }) {
  const { reading, isBusy, error, progress } = useReading(of.case);
  const scope = scopeOf(of.patient, of.case);
  const timeline = useReport("timeline", scope.input).report?.records;
  // The timeline follows a reading a moment later.
  const have = [...(timeline ?? []).filter((one) => one.file).map((one) => one.record), ...(reading?.records ?? []).map(nameOf)];
  const unread = timeline && !isBusy ? unreadForSummary(of.entries, have) : [];
  // What the index says of a record that a hospital does not give may save a life, too.
  const keywords = new Map(of.entries.map((entry) => [nameOf(entry), keywordsOf(entry).join("; ")]));
  const askedAt = askedAgain.get(of.case);
  const isAccess = path[0] === "access";
  const opened = path[0] === "record" && timeline && !isBusy && of.entries.map(nameOf).find((one) => one === path[1] && !have.includes(one));
  const letters = timeline && !isBusy ? of.entries.filter((one) => !one.for_summary).map(nameOf).filter((one) => !have.includes(one)) : [];
  const asOf = Math.min(Date.now(), ...of.hospitals.map((one) => one.as_of ?? of.opened));
  const troubles = openingTroubles.get(of.case) ?? [];
  const [waiting, setWaiting] = useState<{ work: () => unknown }>();
  const hasPin = useReport("status", { offline: true }).report?.has_pin;
  const isPinRefused = !isBusy && reading?.missing.some((one) => one.why.includes("PIN"));
  // The PIN is gone after a reload.
  const isPinInDoubt = !pins.has(of.case) || isPinRefused || error.includes("PIN");
  const withPin = (work: () => unknown) => () => (hasPin && isPinInDoubt ? setWaiting({ work }) : work());
  const retrieve = (records: readonly string[]) => void withPin(() => readRecords(of.case, records))();
  const hasFailed = troubles.length > 0 || unread.length > 0 || !!reading?.missing.length || of.hospitals.some((one) => one.state !== "answered");
  const news = (
    <>
      {isBusy && <Progress text={progress || say("asking_hospitals")} />}
      <Troubles of={{ error }} />
      {isPinRefused && <Notice tone="bad">{say("pin_refused")}</Notice>}
      {!of.entries.some((entry) => entry.for_summary) && <Notice>{say(of.entries.length > 0 ? "no_summary" : "no_records_listed")}</Notice>}
      {waiting && <PinDialog id={of.case} then={waiting.work} onClose={() => setWaiting(undefined)} />}
      <div class="actions">
        {unread.length > 0 && (
          <Button kind="danger" onPress={() => retrieve(unread)}>
            {say("complete_summary", { n: unread.length })}
          </Button>
        )}
        {opened && (
          <Button kind="danger" onPress={() => retrieve([opened])}>
            {say("read_this")}
          </Button>
        )}
        {letters.length > 0 && !opened && (
          <Button onPress={() => retrieve(letters)}>{sayChart("retrieve_letters", { n: letters.length })}</Button>
        )}
        {!isBusy && (
          <Button onPress={withPin(() => askHospitalsAgain(of.case, have))}>{say("ask_hospitals_again")}</Button>
        )}
        {!isAccess && hasFailed && (
          <a class="button plain" href={scope.address("access")}>
            {say("what_failed")}
          </a>
        )}
      </div>
    </>
  );
  const access = (
    <>
      <p>
        {say("case_open", { time: formatTime(of.until) })} {askedAt && say("asked_again", { time: formatTime(askedAt) })}
      </p>
      <HandOver id={of.case} />
      <HandoverReceipts patient={of.patient} />
      <HospitalAnswers of={of.hospitals} />
      <Troubles of={{ troubles }} />
      {reading && (
        <Missing of={reading.missing} again={retrieve} about={(one) => keywords.get(nameOf(one)) ?? ""} />
      )}
      {timeline && <Records of={of} have={have} isBusy={isBusy} onRead={retrieve} />}
    </>
  );
  return <ChartPage scope={scope} path={path} basis={sayChart("as_of", { time: formatTime(asOf) })} news={news} access={access} />;
}

function PinDialog({ id, then, onClose }: { id: string; then: () => unknown; onClose: () => void }) {
  const [pin, setPin] = useState("");
  const send = async () => {
    pins.set(id, pin);
    onClose();
    then();
  };
  return (
    <Dialog title={say("emergency")} onClose={onClose}>
      <Form send={say("read")} onSend={send}>
        <TextField label={say("pin")} hint={say("pin_again")} type="password" value={pin} onValue={setPin} required />
      </Form>
    </Dialog>
  );
}

function HospitalAnswers({ of: answers }: { of: readonly CaseHospitalRow[] }) {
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
function Records({ of, have, isBusy, onRead }: { of: CaseRow; have: readonly string[]; isBusy: boolean; onRead: (records: readonly string[]) => void }) {
  const [text, setText] = useState("");
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const unread = of.entries.filter((entry) => !have.includes(nameOf(entry)));
  const shown = found(unread, text);
  const chosen = ticked.filter((name) => unread.some((entry) => nameOf(entry) === name));
  const tick = (entry: CaseEntryRow, isTicked: boolean) =>
    setTicked(isTicked ? [...ticked, nameOf(entry)] : ticked.filter((name) => name !== nameOf(entry)));
  if (unread.length === 0) return null;
  const wanted = chosen.length > 0 ? chosen : shown.map(nameOf);
  return (
    <section>
      <h2>{say(have.length > 0 ? "other_records" : "index_records", { n: unread.length })}</h2>
      {unread.length > 8 && <TextField label={say("find_record")} type="search" value={text} onValue={setText} />}
      {shown.length > 0 && !isBusy && (
        <div class="actions">
          <Button onPress={() => onRead(wanted)}>
            {say(chosen.length > 0 ? "read_chosen" : "read_all", { n: wanted.length })}
          </Button>
        </div>
      )}
      <ul class="ticks">
        {shown.map((entry) => (
          <li key={nameOf(entry)}>
            <Tick
              label={<RecordTitle text={entry.title} />}
              hint={[hospitalName(entry.hospital), ...(entry.is_newer ? [say("newer_than_index")] : []), ...(entry.date ? keywordsOf(entry) : [])].join(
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
