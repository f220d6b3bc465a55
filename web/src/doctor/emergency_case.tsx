// An open emergency of a patient who cannot speak: what can kill her first, then her records.
import { useEffect, useRef, useState } from "preact/hooks";
import type { CaseEntryRow, CaseHospitalRow, CaseRow, DoctorSummary } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { withPlainDates } from "../local_time.ts";
import { hospitalName } from "../names.ts";
import { Button, Dialog, Empty, Form, Loading, Notice, Page, TextField, Tick, Troubles } from "../parts/index.ts";
import type { Path } from "../route.ts";
import { say as sayChart } from "../words/chart.ts";
import { say as sayCommon } from "../words/common.ts";
import { say } from "../words/doctor.ts";
import { ChartPage } from "./chart/page.tsx";
import { scopeOf } from "./chart/scope.ts";
import { CaseNumber } from "./case_number.tsx";
import { HandOver, HandoverReceipts } from "./hand_over.tsx";
import { RecordTitle } from "./names.tsx";
import { call, useReport } from "./operations.ts";
import { Missing, nameOf, ReadingProgress, read, useReading } from "./reading.tsx";

// Returns the hospital's keywords of a record, after its title. A record that only the index names has no date, and its
// title has its topics.
export function keywordsOf(entry: CaseEntryRow): string[] {
  return entry.date ? entry.keywords.slice(1) : [];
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

// Fetches these records, or else the summary's next page.
async function fetchRecords(id: string, records?: readonly string[]) {
  const input = { case: id, out: `emergency-${id.slice(0, 16)}`, pin: pins.get(id) };
  return (await call("emergency-read", { ...input, ...(records ? { records: [...records] } : { page: true }) })).report;
}

function readRecords(id: string, records?: readonly string[]): Promise<void> {
  return read(id, () => fetchRecords(id, records));
}

// Begins to read what the summary is made of.
export function readMostUrgent(id: string, pin: string): void {
  if (pin) pins.set(id, pin);
  void readRecords(id);
}

// Asks the hospitals for their lists again, and reads what they add to the summary.
function askHospitalsAgain(id: string): Promise<void> {
  let isListed = false;
  return read(id, async () => {
    if (!isListed) openingTroubles.set(id, (await call("emergency-refresh", { case: id, page: true })).troubles);
    isListed = true;
    askedAgain.set(id, Date.now());
    return fetchRecords(id);
  });
}

export function EmergencyCase({ id, path }: { id: string; path: Path }) {
  const { report, troubles } = useReport("emergency-cases", { offline: true, case: id, unread: true });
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
  const { reading, isBusy, error } = useReading(of.case);
  const scope = scopeOf(of.patient, of.case);
  const chart = useReport("chart", { ...scope.input, brief: true }).report?.summary;
  const hasSome = !!chart && chart.read + chart.other > 0;
  // The list of unread records follows a reading a moment later.
  const have = new Set(reading?.records.map(nameOf));
  const entries = of.entries.filter((one) => !have.has(nameOf(one)));
  const forSummary = entries.filter((one) => one.for_summary).map(nameOf);
  const unread = isBusy ? 0 : forSummary.length + of.unlisted;
  // What the index says of a record that a hospital does not give may save a life, too.
  const keywords = new Map(of.entries.map((entry) => [nameOf(entry), entry.date ? keywordsOf(entry).join("; ") : entry.title]));
  const askedAt = askedAgain.get(of.case);
  const isAccess = path[0] === "access";
  const opened = path[0] === "record" && !isBusy && entries.map(nameOf).find((one) => one === path[1]);
  const letters = isBusy ? [] : entries.filter((one) => !one.for_summary).map(nameOf);
  const troubles = openingTroubles.get(of.case) ?? [];
  const [waiting, setWaiting] = useState<{ work: () => unknown }>();
  const hasPin = useReport("status", { offline: true }).report?.has_pin;
  const isPinRefused = !isBusy && reading?.missing.some((one) => one.why.includes("PIN"));
  // The PIN is gone after a reload.
  const isPinInDoubt = !pins.has(of.case) || isPinRefused || error.includes("PIN");
  const withPin = (work: () => unknown) => () => (hasPin && isPinInDoubt ? setWaiting({ work }) : work());
  const retrieve = (records?: readonly string[]) => void withPin(() => readRecords(of.case, records))();
  // Loading goes on by itself when a silent hospital has listed its records, unless that takes the PIN again.
  const answered = of.hospitals.filter((one) => one.state === "answered").length;
  const loadedFrom = useRef(answered);
  useEffect(() => {
    if (isBusy) return;
    if (answered > loadedFrom.current && unread > 0 && !(hasPin && isPinInDoubt)) void readRecords(of.case);
    if (answered > loadedFrom.current && answered === of.hospitals.length) openingTroubles.delete(of.case);
    loadedFrom.current = answered;
  });
  // Only what the chart still lacks counts as a failure. A letter that did not come is no gap in the chart.
  const lacksLetter = reading?.missing.some((one) => letters.includes(nameOf(one)));
  const hasFailed = (loaded?: DoctorSummary) => !!loaded && (!!loaded.sources.alert || !!lacksLetter);
  const lacksLists = answered < of.hospitals.length;
  const whyEmpty = lacksLists ? "none_listed_yet" : "no_records_listed";
  // The alert then says why the chart is empty.
  const hasEnded = chart?.sources.hospitals.some(({ reason }) => reason === "emergency_ended" || reason === "emergency_barred");
  const news = (loaded?: DoctorSummary) => (
    <>
      <ReadingProgress of={of.case} text={say("asking_hospitals")} />
      <Troubles of={{ error }} />
      {isPinRefused && <Notice tone="bad">{say("pin_refused")}</Notice>}
      {loaded?.read === 0 && loaded.waiting + unread === 0 && !hasEnded && (
        <Notice>{say(hasSome || of.entries.length > 0 ? "no_summary" : whyEmpty)}</Notice>
      )}
      {waiting && <PinDialog id={of.case} then={waiting.work} onClose={() => setWaiting(undefined)} />}
      <div class="actions">
        {loaded && unread > 0 && (
          <Button kind="danger" onPress={() => retrieve(chart?.waiting ? undefined : forSummary)}>
            {say("complete_summary", { n: unread })}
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
        {!isBusy && (isAccess || lacksLists || hasFailed(loaded)) && (
          <Button onPress={withPin(() => askHospitalsAgain(of.case))}>{say("ask_hospitals_again")}</Button>
        )}
        {!isAccess && hasFailed(loaded) && (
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
        {!hasEnded && say("case_open", { time: formatTime(of.until) })} {askedAt && say("asked_again", { time: formatTime(askedAt) })}
      </p>
      {of.state === "open" && <HandOver id={of.case} />}
      <CaseNumber id={of.case} />
      <HandoverReceipts patient={of.patient} />
      <HospitalAnswers of={of.hospitals} />
      <Troubles of={{ troubles }} />
      {reading && (
        <Missing of={reading.missing} again={retrieve} about={(one) => keywords.get(nameOf(one)) ?? ""} />
      )}
      {chart && <Records of={entries} hasSome={hasSome} isBusy={isBusy} onRead={retrieve} />}
    </>
  );
  return <ChartPage scope={scope} path={path} news={news} access={access} />;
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
    <Notice>
      {answers.map((one) => (
        <p key={one.hospital} dir="auto">
          {withPlainDates(one.text)}
        </p>
      ))}
    </Notice>
  );
}

interface RecordsInput {
  of: readonly CaseEntryRow[];
  hasSome: boolean;
  isBusy: boolean;
  onRead: (records: readonly string[]) => void;
}

// The records that were not read yet: some of them, or all.
function Records({ of: unread, hasSome, isBusy, onRead }: RecordsInput) {
  const [most, setMost] = useState(200);
  const [text, setText] = useState("");
  const [ticked, setTicked] = useState<readonly string[]>([]);
  const shown = found(unread, text);
  const chosen = ticked.filter((name) => unread.some((entry) => nameOf(entry) === name));
  const tick = (entry: CaseEntryRow, isTicked: boolean) =>
    setTicked(isTicked ? [...ticked, nameOf(entry)] : ticked.filter((name) => name !== nameOf(entry)));
  if (unread.length === 0) return null;
  const wanted = chosen.length > 0 ? chosen : shown.map(nameOf);
  return (
    <section>
      <h2>{say(hasSome ? "other_records" : "index_records", { n: unread.length })}</h2>
      {unread.length > 8 && <TextField label={say("find_record")} type="search" value={text} onValue={setText} />}
      {text.trim() && <p class="quiet">{say("only_titles_searched")}</p>}
      {shown.length > 0 && !isBusy && (
        <div class="actions">
          <Button onPress={() => onRead(wanted)}>
            {say(chosen.length > 0 ? "read_chosen" : "read_all", { n: wanted.length })}
          </Button>
        </div>
      )}
      <ul class="ticks">
        {shown.slice(0, most).map((entry) => (
          <li key={nameOf(entry)}>
            <Tick
              label={<RecordTitle text={entry.title} />}
              hint={[hospitalName(entry.hospital), ...(entry.is_newer ? [say("newer_than_index")] : []), ...keywordsOf(entry)].join(
                " · ",
              )}
              isTicked={chosen.includes(nameOf(entry))}
              onTick={(isTicked) => tick(entry, isTicked)}
            />
          </li>
        ))}
      </ul>
      {shown.length > most && <Button onPress={() => setMost(2 * most)}>{sayCommon("show_more", { n: shown.length - most })}</Button>}
    </section>
  );
}
