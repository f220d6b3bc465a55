// The first screen: what patients answered since the doctor last looked, what he should do, and his patients by name.
import { useState } from "preact/hooks";
import { formatTime } from "../format.ts";
import { Button, Card, Empty, List, Loading, Notice, Page, TextField, Troubles } from "../parts/index.ts";
import { addressOf, useKept } from "../route.ts";
import { say, tell } from "../words/doctor.ts";
import { CardButtons } from "./card.tsx";
import { OpenCases } from "./open_cases.tsx";
import { readGrant } from "./grant.tsx";
import { shortId } from "./identity.ts";
import { patientName } from "./names.tsx";
import { type Grant, type Patient, type Question, useReport } from "./operations.ts";

export type Answer =
  | { kind: "yes"; id: string; grant: Grant; asked: number | undefined } // undefined: she gave it unasked
  | { kind: "no"; id: string; question: Question; asked: number };

// Returns what she granted and he has not read, and what she denied and he has not put away; the newest first.
export function newAnswers(grants: readonly Grant[], questions: readonly Question[], seen: readonly string[], now: number): Answer[] {
  const askedAt = new Map(questions.map((one) => [one.question, one.asked]));
  const yes = grants
    .filter((one) => one.state === "in_force" && one.uses_left === one.uses)
    .map((grant): Answer => ({ kind: "yes", id: grant.grant, grant, asked: askedAt.get(grant.question) }));
  const no = questions
    .filter((one) => one.state === "denied" && one.until > now && !seen.includes(one.question))
    .map((question): Answer => ({ kind: "no", id: question.question, question, asked: question.asked }));
  return [...yes, ...no].sort((a, b) => (b.asked ?? now) - (a.asked ?? now));
}

const key = "answers put away";
const mostSeen = 200;

function remembered(): string[] {
  try {
    const kept: unknown = JSON.parse(localStorage.getItem(key) ?? "[]");
    return Array.isArray(kept) ? (kept as string[]) : [];
  } catch {
    return []; // a browser may forbid it
  }
}

// Returns the questions whose "no" he has put away, and what puts away another one.
export function useSeen(): [string[], (question: string) => void] {
  const [seen, set] = useState(remembered);
  const add = (question: string) => {
    const next = [question, ...seen].slice(0, mostSeen);
    set(next);
    try {
      localStorage.setItem(key, JSON.stringify(next));
    } catch {
      // It is put away until the page is closed.
    }
  };
  return [seen, add];
}

interface HomeInput {
  answers: readonly Answer[];
  putAway: (question: string) => void;
}

export function Home({ answers, putAway }: HomeInput) {
  const { report: status } = useReport("status", { offline: true });
  const { report, ...rest } = useReport("patients", { offline: true });
  return (
    <Page title={say("patients")} actions={<CardButtons />}>
      <OpenCases />
      {answers.map((answer) =>
        answer.kind === "yes" ? <Yes key={answer.id} of={answer} /> : <No key={answer.id} of={answer} putAway={putAway} />,
      )}
      {status?.warnings.map((warning) => (
        <Notice key={warning} tone="warning">
          {warning}
        </Notice>
      ))}
      <Troubles of={rest} />
      {report ? <Patients all={report.patients} /> : <Loading />}
    </Page>
  );
}

function Yes({ of: { grant, asked } }: { of: Answer & { kind: "yes" } }) {
  const name = patientName(grant.patient_name, grant.patient);
  const records = grant.titles.length;
  return (
    <Card
      tone="good"
      title={asked ? tell("said_yes", { name }) : tell("gave_you", { name })}
      actions={
        <Button kind="main" onPress={() => readGrant(grant)}>
          {say("read_now")}
        </Button>
      }
    >
      <p>{tell("may_read", { records, hospital: grant.hospital, time: formatTime(grant.expires) })}</p>
    </Card>
  );
}

function No({ of: { question }, putAway }: { of: Answer & { kind: "no" }; putAway: (question: string) => void }) {
  const name = patientName(question.patient_name, question.patient);
  return (
    <Card
      tone="warning"
      title={tell("said_no", { name })}
      actions={
        <>
          <a class="button" href={addressOf("patients", question.patient, "ask")}>
            {say("ask_again")}
          </a>
          <Button onPress={() => putAway(question.question)}>{say("put_away")}</Button>
        </>
      }
    >
      <p>{tell("asked_for", { purpose: question.purpose, hospital: question.hospital, time: formatTime(question.asked) })}</p>
      {question.words && <blockquote dir="auto">{question.words}</blockquote>}
    </Card>
  );
}

const manyPatients = 8;

function isFound(one: Patient, text: string): boolean {
  const wanted = text.trim().toLowerCase();
  return `${one.name ?? ""} ${one.patient}`.toLowerCase().includes(wanted);
}

function Patients({ all }: { all: readonly Patient[] }) {
  const [text, setText] = useKept("search", "");
  if (all.length === 0) return <Empty title={say("no_patients")}>{say("no_patients_why")}</Empty>;
  const found = all
    .filter((one) => isFound(one, text))
    .sort((a, b) => patientName(a.name, a.patient).localeCompare(patientName(b.name, b.patient)));
  return (
    <>
      {all.length > manyPatients && <TextField label={say("find_patient")} type="search" value={text} onValue={setText} />}
      {found.length === 0 && <p>{say("none_found")}</p>}
      <List of={found} keyOf={(one) => one.patient} each={(one) => <PatientRow of={one} />} />
    </>
  );
}

function PatientRow({ of }: { of: Patient }) {
  return (
    <a class="row" href={addressOf("patients", of.patient)}>
      <strong dir="auto">{patientName(of.name, of.patient)}</strong>
      <span class="quiet">
        {[of.name && shortId(of.patient), of.records > 0 && say("you_wrote", { n: of.records })].filter(Boolean).join(" · ")}
      </span>
    </a>
  );
}
