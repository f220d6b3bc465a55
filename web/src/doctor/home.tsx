// The first screen: what patients answered since the doctor last looked, what he should do, and his patients by name.
import { useState } from "preact/hooks";
import type { DoctorGrantRow, DoctorRequestRow, MetPatient } from "../api_types.ts";
import { isFor } from "../drafts/store.ts";
import { useAllDrafts } from "../drafts/use_draft.tsx";
import { formatDay, formatList, formatTime } from "../format.ts";
import { hospitalName } from "../names.ts";
import { Button, Card, Empty, List, Loading, Page, Troubles } from "../parts/index.ts";
import { SearchField, useSettled } from "../parts/search_field.tsx";
import { addressOf, go, useKept } from "../route.ts";
import { say as sayChart } from "../words/chart.ts";
import { say, tell } from "../words/doctor.ts";
import { RequestLine } from "./requests.tsx";
import { CardButtons } from "./card.tsx";
import { OpenCases } from "./open_cases.tsx";
import { countChosen, isUnread, readGrants } from "./grant.tsx";
import { Later } from "./later.tsx";
import { patientName, usePatient } from "./names.tsx";
import { useReport } from "./operations.ts";
import { onlyReads } from "./reader.ts";

export type Answer =
  | { kind: "yes"; id: string; grant: DoctorGrantRow; grants: DoctorGrantRow[]; asked: number | undefined } // undefined: she gave it unasked
  | { kind: "no"; id: string; question: DoctorRequestRow; asked: number };

// Returns what she granted and he has not read, and what she denied and he has not put away; the newest first.
export function newAnswers(grants: readonly DoctorGrantRow[], questions: readonly DoctorRequestRow[], seen: readonly string[], now: number): Answer[] {
  const askedAt = new Map(questions.map((one) => [one.question, one.asked]));
  const unread = grants.filter((one) => isUnread(one) && !one.team);
  const yes = [...new Map(unread.map((one) => [one.patient, one])).values()].map((grant): Answer => {
    const grants = unread.filter((one) => one.patient === grant.patient);
    return { kind: "yes", id: grant.grant, grant, grants, asked: askedAt.get(grant.question) };
  });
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
      {!onlyReads && <OpenCases />}
      {!onlyReads && <Later quietly draw={({ HeldRecords }) => <HeldRecords />} />}
      {!onlyReads && !!status?.undelivered.length && <Later quietly draw={({ Undelivered }) => <Undelivered of={status.undelivered} />} />}
      {answers.map((answer) =>
        answer.kind === "yes" ? <Yes key={answer.id} of={answer} /> : <No key={answer.id} of={answer} putAway={putAway} />,
      )}
      <Troubles of={{ ...rest, troubles: [...(status?.warnings ?? []), ...rest.troubles] }} />
      {report ? <Patients all={report.patients} /> : <Loading />}
    </Page>
  );
}

function Yes({ of: { grant, grants, asked } }: { of: Answer & { kind: "yes" } }) {
  const { name } = usePatient(grant.patient);
  const records = countChosen(grants);
  const hospital = formatList([...new Set(grants.map((one) => hospitalName(one.hospital)))]);
  const open = () => {
    readGrants(grant.patient, grants);
    go("patients", grant.patient);
  };
  return (
    <Card
      tone="good"
      title={asked ? tell("said_yes", { name }) : tell("gave_you", { name })}
      actions={
        <Button kind="main" onPress={open}>
          {say("read_now")}
        </Button>
      }
    >
      <p>{tell("may_read", { records, hospital, time: formatTime(grant.expires) })}</p>
      {grants.some((one) => one.follows.length > 0) && <p>{say("keeps_up_to_date")}</p>}
    </Card>
  );
}

function No({ of: { question }, putAway }: { of: Answer & { kind: "no" }; putAway: (question: string) => void }) {
  const { name } = usePatient(question.patient);
  return (
    <Card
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
      <RequestLine of={question} />
      {question.words && <blockquote dir="auto">{question.words}</blockquote>}
    </Card>
  );
}

function Patients({ all }: { all: readonly MetPatient[] }) {
  const [text, setText] = useKept("search", "");
  const name = useSettled(text);
  const stored = useReport("patients", name ? { name, offline: true } : undefined);
  const number = stored.report?.number;
  // The hospital knows the numbers of the care team's patients, and whether a number has changed.
  const asked = useReport("patients", number ? { name } : undefined);
  const isAsking = !!number && !asked.report && !asked.error;
  const found = (name ? (asked.report ?? stored.report)?.patients : all)
    ?.slice()
    .sort((a, b) => Number(b.changed) - Number(a.changed) || patientName(a.name).localeCompare(patientName(b.name)));
  const lookUp = () => number && go("number", number);
  return (
    <>
      <SearchField
        label={say("find_patient")}
        hint={say("find_patient_hint")}
        value={text}
        onValue={setText}
        sought={name}
        found={isAsking ? undefined : found}
        open={(patient) => go("patients", patient)}
        onNobody={lookUp}
      >
        {number && name === text.trim() && (
          <div class="actions">
            <Button onPress={lookUp}>{say("look_up")}</Button>
          </div>
        )}
      </SearchField>
      <Troubles of={stored} />
      {all.length === 0 && <Empty title={say("no_patients")}>{say("no_patients_why")}</Empty>}
      {all.length > 0 && found?.length === 0 && !number && <p>{say("none_found")}</p>}
      {found && <List of={found} keyOf={(one) => one.patient} each={(one) => <PatientRow of={one} />} />}
      {(isAsking || (!found && !stored.error)) && <Loading />}
    </>
  );
}

function PatientRow({ of }: { of: MetPatient }) {
  const hasDraft = useAllDrafts()?.some((one) => isFor(one, of.patient));
  return (
    <a class="row" href={addressOf("patients", of.patient)}>
      <strong dir="auto">{patientName(of.name)}</strong>
      {of.deceased && <span class="label warning">{say("death_recorded")}</span>}
      {of.changed && <span class="label">{sayChart("has_changed")}</span>}
      {of.team_until && <span class="label">{say("care_team_until", { time: formatTime(of.team_until) })}</span>}
      {hasDraft && <span class="label warning">{sayChart("has_draft")}</span>}
      <span class="quiet">
        {[of.birth_date && sayChart("born", { day: formatDay(of.birth_date) }), of.records > 0 && say("you_wrote", { n: of.records })].filter(Boolean).join(" · ")}
      </span>
    </a>
  );
}
