// A patient's page: what he may read, what he asks of her, and what he wrote for her.
import { useState } from "preact/hooks";
import { formatTime } from "../format.ts";
import { Card, Choice, Details, Dialog, Empty, Form, Icon, List, Notice, Page, Select, TextField, Troubles } from "../parts/index.ts";
import { PatientBanner } from "../records/chart_view.tsx";
import { addressOf, go, useKept } from "../route.ts";
import { say, tell } from "../words/doctor.ts";
import { CardButtons, hasCard, whoIs } from "./card.tsx";
import { useChart } from "./chart.tsx";
import { GrantCard } from "./grant.tsx";
import { shortId } from "./identity.ts";
import { patientName, RecordTitle } from "./names.tsx";
import { call, type Question, useReport, type WrittenRecord } from "./operations.ts";

// Returns her name as the agent knows it, and whether it knows her at all.
export function usePatient(patient: string): { name: string; isKnown: boolean } {
  const { report } = useReport("patients", { offline: true });
  const found = report?.patients.find((one) => one.patient === patient);
  return { name: patientName(found?.name, patient), isKnown: !report || !!found };
}

export function PatientPage({ patient }: { patient: string }) {
  const { name, isKnown } = usePatient(patient);
  const { report, ...rest } = useReport("grants", { offline: true });
  const { withOwn: chart } = useChart(isKnown ? { known: patient } : undefined);
  const grants = report?.grants.filter((one) => one.patient === patient) ?? [];
  const questions = report?.questions.filter((one) => one.patient === patient && one.state !== "granted") ?? [];
  const current = grants.filter((one) => one.state === "in_force" || one.state === "not_yet");
  const ended = grants.filter((one) => !current.includes(one));
  if (!isKnown && !hasCard(patient)) {
    return (
      <Page title={name} up={["patients"]}>
        <Empty title={say("not_met")}>
          <p>{say("not_met_why")}</p>
          <div class="actions">
            <CardButtons />
            <a class="button danger" href={addressOf("emergency", "open", patient)}>
              <Icon name="emergency" />
              {say("emergency")}
            </a>
          </div>
        </Empty>
      </Page>
    );
  }
  return (
    <Page
      title={chart?.summary.patient.name || name}
      up={["patients"]}
      lead={say(isKnown ? "number" : "new_patient", { id: shortId(patient) })}
    >
      {chart && <PatientBanner of={chart.summary.patient} />}
      <div class="actions">
        {chart && (
          <a class="button" href={addressOf("patients", patient, "chart")}>
            <Icon name="records" />
            {say("open_chart")}
          </a>
        )}
        <a class="button main" href={addressOf("patients", patient, "ask")}>
          <Icon name="question" />
          {say("ask")}
        </a>
        <a class="button" href={addressOf("patients", patient, "write")}>
          <Icon name="write" />
          {say("write")}
        </a>
        <a class="button danger" href={addressOf("emergency", "open", patient)}>
          <Icon name="emergency" />
          {say("emergency")}
        </a>
      </div>
      <Troubles of={rest} />
      {current.length > 0 && (
        <section>
          <h2>{say("you_may_read")}</h2>
          <List name="grants" of={current} keyOf={(one) => one.grant} each={(one) => <GrantCard of={one} />} />
        </section>
      )}
      {questions.length > 0 && (
        <section>
          <h2>{say("you_asked")}</h2>
          <List name="questions" of={questions} step={5} keyOf={(one) => one.question} each={(one) => <Asked of={one} />} />
        </section>
      )}
      {isKnown && <WrittenRecords patient={patient} />}
      {ended.length > 0 && (
        <Details summary={say("ended", { n: ended.length })}>
          <List name="ended" of={ended} keyOf={(one) => one.grant} each={(one) => <GrantCard of={one} />} />
        </Details>
      )}
    </Page>
  );
}

function Asked({ of }: { of: Question }) {
  const isDenied = of.state === "denied";
  return (
    <Card tone={isDenied ? "warning" : undefined} title={say(isDenied ? "she_said_no" : "no_answer_yet")}>
      <p>{tell("asked_for", { purpose: of.purpose, hospital: of.hospital, time: formatTime(of.asked) })}</p>
      {of.words && <blockquote dir="auto">{of.words}</blockquote>}
    </Card>
  );
}

function stateOf(record: WrittenRecord): string {
  if (record.withdrawn_by) return say("withdrawn_by", { place: record.withdrawn_by });
  if (record.replaced_by) return say("replaced_by", { place: record.replaced_by });
  if (record.withdraws) return say("withdraws", { place: record.withdraws });
  if (record.replaces) return say("replaces", { place: record.replaces });
  return record.place ? "" : say("waits_for_hospital");
}

// What he wrote for a patient. A record stays as it was signed: a later one corrects it, or says that it does not hold.
function WrittenRecords({ patient }: { patient: string }) {
  const { report, again, ...rest } = useReport("written", { known: patient, offline: true });
  const [wrong, setWrong] = useState<WrittenRecord>();
  if (!report || report.records.length === 0) return <Troubles of={rest} />;
  const records = [...report.records].sort((a, b) => (b.written ?? 0) - (a.written ?? 0));
  return (
    <section>
      <h2>{say("you_wrote_these")}</h2>
      <List
        name="written"
        of={records}
        keyOf={(one) => one.htxm}
        each={(one) => <Written of={one} patient={patient} withdraw={() => setWrong(one)} />}
      />
      {wrong && (
        <Withdraw
          patient={patient}
          record={wrong}
          close={(isDone) => {
            setWrong(undefined);
            if (isDone) void again();
          }}
        />
      )}
    </section>
  );
}

function Written({ of, patient, withdraw }: { of: WrittenRecord; patient: string; withdraw: () => void }) {
  const state = stateOf(of);
  const holds = of.place !== null && !of.withdrawn_by && !of.replaced_by && !of.withdraws;
  return (
    <div class="row">
      <span>
        <RecordTitle text={of.title} />
      </span>
      <span class="quiet">
        {[of.place, of.written && say("written_at", { time: formatTime(of.written) }), state].filter(Boolean).join(" · ")}
      </span>
      {holds && (
        <span class="actions">
          <a class="button plain" href={addressOf("patients", patient, "correct", of.place!)}>
            {say("correct")}
          </a>
          <button type="button" class="plain" onClick={withdraw}>
            {say("withdraw")}
          </button>
        </span>
      )}
    </div>
  );
}

function Withdraw({ patient, record, close }: { patient: string; record: WrittenRecord; close: (isDone: boolean) => void }) {
  const [reason, setReason] = useState("");
  const withdraw = async () => {
    await call("withdraw", { ...(await whoIs(patient)), record: record.place ?? record.htxm, reason });
    close(true);
  };
  return (
    <Dialog title={say("withdraw_title")} onClose={() => close(false)}>
      <p>{tell("withdraw_why", { title: <RecordTitle text={record.title} /> })}</p>
      <Form send={say("withdraw")} kind="danger" onSend={withdraw}>
        <TextField label={say("why_wrong")} hint={say("why_wrong_hint")} value={reason} required mostBytes={200} onValue={setReason} />
      </Form>
    </Dialog>
  );
}

const day = 24;
const periods = { day, week: 7 * day, month: 30 * day, year: 365 * day } as const; // hours
type Period = keyof typeof periods;
const uses = ["1", "3", "10", "100"] as const;

// Asks a patient to let him read records of hers.
export function Ask({ patient }: { patient: string }) {
  const { name } = usePatient(patient);
  const { report: status } = useReport("status", { offline: true });
  const [hospital, setHospital] = useKept("hospital", "");
  const [purpose, setPurpose] = useKept("purpose", say("treatment"));
  const [words, setWords] = useKept("words", "");
  const [period, setPeriod] = useKept<Period>("period", "week");
  const [times, setTimes] = useKept<(typeof uses)[number]>("times", "3");
  const hospitals = status?.hospitals ?? [];

  const ask = async () => {
    const request = { hospital: hospital.trim(), purpose, words, hours: periods[period], uses: Number(times) };
    await call("ask", { ...(await whoIs(patient)), ...request });
    go("patients", patient);
  };
  return (
    <Page title={say("ask_of", { name })} up={["patients", patient]} lead={say("ask_why")}>
      <Form send={say("send_request")} onSend={ask}>
        {hospitals.length > 0 ? (
          <Select
            label={say("which_hospital")}
            value={hospital}
            required
            options={["", ...hospitals].map((one) => ({ value: one, label: one }))}
            onValue={setHospital}
          />
        ) : (
          <TextField label={say("which_hospital")} hint={say("which_hospital_why")} value={hospital} required onValue={setHospital} />
        )}
        <TextField label={say("what_for")} value={purpose} required mostBytes={64} onValue={setPurpose} />
        <TextField
          label={say("what_and_why")}
          hint={say("what_and_why_hint")}
          rows={3}
          value={words}
          required={false}
          mostBytes={1024}
          onValue={setWords}
        />
        <Choice
          label={say("how_long")}
          value={period}
          options={(Object.keys(periods) as Period[]).map((one) => ({ value: one, label: say(one) }))}
          onValue={setPeriod}
        />
        <Choice
          label={say("how_often")}
          value={times}
          options={uses.map((one) => ({ value: one, label: one === "1" ? say("once") : say("times", { n: Number(one) }) }))}
          onValue={setTimes}
        />
        <Notice>{say("answer_appears")}</Notice>
      </Form>
    </Page>
  );
}
