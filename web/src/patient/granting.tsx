// Lets a doctor read records, whether he asked or not: which ones, until when, and how often.
import type { ComponentChildren } from "preact";
import { useEffect, useState } from "preact/hooks";
import { upload } from "../api.ts";
import { formatDay } from "../format.ts";
import {
  Button,
  Choice,
  Details,
  Dialog,
  Empty,
  Facts,
  FileField,
  Form,
  Loading,
  Notice,
  type Option,
  Page,
  Select,
  TextField,
  Tick,
  Troubles,
} from "../parts/index.ts";
import { addressOf, go } from "../route.ts";
import { say, tell } from "../words/patient.ts";
import { call, type DoctorsRequest, type Granted, type HeldRecord, isCurrent, nameOfRecord, titleOf, useReport } from "./operations.ts";
import { byYear, kindOf, kinds } from "./records.tsx";
import { GrantedPage } from "./sharing.tsx";

// Answers a doctor's request, by a grant or by no.
export function AnswerPage({ question }: { question: string }) {
  const { report, error } = useReport("requests", { offline: true });
  const [granted, setGranted] = useState<Granted>();
  const request = report?.requests.find((one) => one.question === question);
  if (granted) return <GrantedPage grants={[granted]} />;
  if (request) return <Answer to={request} onGranted={setGranted} />;
  return (
    <Page title={say("sharing")} up={["sharing"]}>
      <Troubles of={{ error }} />
      {!report && !error && <Loading />}
      {report && (
        <Empty title={say("request_gone")}>
          <a href={addressOf("sharing")}>{say("to_sharing")}</a>
        </Empty>
      )}
    </Page>
  );
}

function Answer({ to: request, onGranted }: { to: DoctorsRequest; onGranted: (granted: Granted) => void }) {
  const { doctor, hospital, hours, question, uses } = request;
  const { report, error } = useReport("records", { offline: true });
  const [chosen, setChosen] = useState<Chosen>(new Set());
  const [terms, setTerms] = useState<Terms>({ hours, uses });
  const [isDenying, setDenying] = useState(false);
  const [isSure, setSure] = useState(false);
  const isDismissed = useDismissal(question);
  const records = report?.records.filter((record) => record.hospital === hospital && isCurrent(record));

  const allow = async () => {
    if (chosen.size === 0) throw new Error(say("choose_some"));
    const input = { question, records: [...chosen].join(","), ...terms, ...(isSure && { yes: true }) };
    const { report: granted } = await call("grant", input);
    onGranted({ ...granted, purpose: request.purpose });
  };
  return (
    <Page title={say("answer_title", { doctor })} up={["sharing"]}>
      <Facts
        of={[
          [say("asked_for"), tell("asked_for_what", { hospital, n: uses, hours })],
          [say("purpose"), request.purpose],
          [say("his_words"), request.words],
        ]}
      />
      {isDismissed && (
        <Notice tone="warning">
          <p>{tell("dismissed", { doctor, hospital: request.works_at })}</p>
          <Tick label={say("dismissed_yes")} isTicked={isSure} onTick={setSure} />
        </Notice>
      )}
      <Troubles of={{ error }} />
      {!records && !error && <Loading />}
      {records && (
        <Form
          send={chosen.size > 0 ? say("allow", { doctor, n: chosen.size }) : say("allow_none")}
          onSend={allow}
          beside={<Button onPress={() => setDenying(true)}>{say("say_no")}</Button>}
        >
          <RecordPicker of={records} chosen={chosen} onChoose={setChosen} />
          <TermsFields asked={{ hours, uses }} value={terms} onChange={setTerms} />
        </Form>
      )}
      {isDenying && <DenyDialog to={request} onClose={() => setDenying(false)} />}
    </Page>
  );
}

// Asks the hospitals' chain whether the doctor was dismissed: that takes a moment.
function useDismissal(question: string): boolean {
  const [isDismissed, set] = useState(false);
  useEffect(() => {
    const look = async () => {
      const { report } = await call("requests", {});
      set(report.requests.find((one) => one.question === question)?.dismissed === true);
    };
    look().catch(() => {}); // granting looks once more
  }, [question]);
  return isDismissed;
}

function DenyDialog({ to: request, onClose }: { to: DoctorsRequest; onClose: () => void }) {
  const [words, setWords] = useState("");
  const deny = async () => {
    await call("deny", { question: request.question, words });
    go("sharing");
  };
  return (
    <Dialog title={tell("deny_title", { doctor: request.doctor })} onClose={onClose}>
      <Form send={say("send_no")} kind="danger" onSend={deny}>
        <TextField label={say("deny_words")} value={words} onValue={setWords} rows={3} mostBytes={1024} required={false} />
      </Form>
    </Dialog>
  );
}

const another = "?"; // no doctor is called so

// Lets a doctor read records that he did not ask for.
// `first` is the record from whose page she came.
export function GivePage({ first }: { first?: string }) {
  const status = useReport("status", { offline: true });
  const { report, error } = useReport("records", { offline: true });
  const doctors = status.report?.doctors;
  const [doctor, setDoctor] = useState<string>();
  const [file, setFile] = useState<File>();
  const [purpose, setPurpose] = useState(say("usual_purpose"));
  const [chosen, setChosen] = useState<Chosen>(new Set(first ? [first] : []));
  const [terms, setTerms] = useState<Terms>({ hours: 168, uses: 3 });
  const [granted, setGranted] = useState<Granted[]>([]);
  const [isDone, setDone] = useState(false);
  const to = doctor ?? doctors?.[0] ?? another;

  // A permission is about records of one hospital: for several there are several.
  const allow = async () => {
    if (chosen.size === 0) throw new Error(say("choose_some"));
    const who = to === another ? { card: await upload(file!) } : { doctor: to };
    const hospitals = new Set([...chosen].map((name) => name.split(":")[0]!));
    for (const hospital of hospitals) {
      const records = [...chosen].filter((name) => name.startsWith(`${hospital}:`));
      const { report: made } = await call("grant", { ...who, hospital, purpose, records: records.join(","), ...terms });
      setChosen((before) => new Set([...before].filter((name) => !records.includes(name)))); // another attempt goes on here
      setGranted((before) => [...before, { ...made, purpose }]);
    }
    setDone(true);
  };

  if (isDone) return <GrantedPage grants={granted} />;
  return (
    <Page title={say("give_title")} up={["sharing"]}>
      <Troubles of={{ error: error || status.error }} />
      {report && doctors ? (
        <Form send={chosen.size > 0 ? say("allow_these", { n: chosen.size }) : say("allow_none")} onSend={allow}>
          {doctors.length === 0 && <p>{say("no_doctor_yet")}</p>}
          <Select
            label={say("which_doctor")}
            value={to}
            options={[...doctors.map((name) => ({ value: name, label: name })), { value: another, label: say("doctor_other") }]}
            onValue={setDoctor}
          />
          {to === another && <FileField label={say("doctor_file")} required onFiles={([chosenFile]) => setFile(chosenFile)} />}
          <TextField label={say("purpose")} value={purpose} onValue={setPurpose} mostBytes={64} required />
          <RecordPicker of={report.records.filter(isCurrent)} chosen={chosen} onChoose={setChosen} />
          <TermsFields value={terms} onChange={setTerms} />
        </Form>
      ) : (
        !error && <Loading />
      )}
    </Page>
  );
}

export type Chosen = ReadonlySet<string>; // names of records

interface PickerInput {
  of: readonly HeldRecord[];
  chosen: Chosen;
  onChoose: (chosen: Chosen) => void;
}

const kindNames = {
  visit: "kind_visit",
  results: "kind_results",
  letter: "kind_letter",
  picture: "kind_picture",
  other: "kind_other",
} as const;

// Ticks records: all of a kind, all of a year, or one by one.
function RecordPicker({ of: records, chosen, onChoose }: PickerInput) {
  const choose = (some: readonly HeldRecord[], isChosen: boolean) => {
    const next = new Set(chosen);
    for (const record of some) next[isChosen ? "add" : "delete"](nameOfRecord(record));
    onChoose(next);
  };
  const count = (some: readonly HeldRecord[]) => some.filter((record) => chosen.has(nameOfRecord(record))).length;
  const several = (label: ComponentChildren, some: readonly HeldRecord[]) => {
    const n = count(some);
    return (
      <Tick label={label} isTicked={n === some.length} isMixed={n > 0 && n < some.length} onTick={(isTicked) => choose(some, isTicked)} />
    );
  };
  const groups = kinds.map((kind) => ({ kind, some: records.filter((record) => kindOf(record) === kind) }));
  const years = byYear(records);
  return (
    <fieldset class="picker">
      <legend>{say("which_records")}</legend>
      <div class="kinds">
        {groups.filter(({ some }) => some.length > 0).map(({ kind, some }) => several(say(kindNames[kind], { n: some.length }), some))}
      </div>
      {years.map(([year, some], i) => (
        <Details
          key={year}
          isOpen={i === 0 || records.length <= 12}
          summary={say("year_chosen", { year: formatDay(year), n: count(some), all: some.length })}
        >
          {some.length > 1 && several(<strong>{say("all_of_year", { year: formatDay(year) })}</strong>, some)}
          {some.map((record) => (
            <Tick
              key={nameOfRecord(record)}
              label={<bdi>{titleOf(record)}</bdi>}
              hint={formatDay(record.date)}
              isTicked={chosen.has(nameOfRecord(record))}
              onTick={(isTicked) => choose([record], isTicked)}
            />
          ))}
        </Details>
      ))}
    </fieldset>
  );
}

// Until when, and how often, a doctor may read.
export interface Terms {
  hours: number;
  uses: number;
}

interface TermsInput {
  asked?: Terms; // what the doctor asked for
  value: Terms;
  onChange: (terms: Terms) => void;
}

// Puts what was asked first, and leaves out the same among the others.
function options(asked: Option<string> | undefined, others: Option<string>[]): Option<string>[] {
  return asked ? [asked, ...others.filter((one) => one.value !== asked.value)] : others;
}

function TermsFields({ asked, value, onChange }: TermsInput) {
  const hours = options(asked && { value: String(asked.hours), label: say("hours_asked", { hours: asked.hours }) }, [
    { value: "24", label: say("one_day") },
    { value: "168", label: say("one_week") },
    { value: "720", label: say("one_month") },
    { value: "8760", label: say("one_year") },
  ]);
  const uses = options(asked && { value: String(asked.uses), label: say("times_asked", { n: asked.uses }) }, [
    { value: "1", label: say("once") },
    { value: "3", label: say("times", { n: 3 }) },
    { value: "10", label: say("times", { n: 10 }) },
  ]);
  return (
    <>
      <Choice
        label={say("until_when")}
        value={String(value.hours)}
        options={hours}
        onValue={(chosen) => onChange({ ...value, hours: Number(chosen) })}
      />
      <Choice
        label={say("how_often")}
        hint={say("how_often_why")}
        value={String(value.uses)}
        options={uses}
        onValue={(chosen) => onChange({ ...value, uses: Number(chosen) })}
      />
      <p>{say("seen_stays")}</p>
    </>
  );
}
