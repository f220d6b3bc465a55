// What patients say was not right in an emergency, how long they have waited, and the hospital's answer.
import { useState } from "preact/hooks";
import type { HospitalDisputeRow } from "../api_types.ts";
import { plainName } from "../doctor/identity.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatAge, formatDate, formatTime } from "../format.ts";
import { doctorName } from "../names.ts";
import { Button, Details, Dialog, Facts, Form, Notice, TextField } from "../parts/index.ts";
import { say } from "../words/desk.ts";
import { useAccount, useMay } from "./account.ts";
import { PatientCell, RecordsCell } from "./cells.tsx";
import { call, useReport } from "./operations.ts";
import { nameIn, type People } from "./people.ts";
import { type Column, Table } from "./table.tsx";

interface ListInput {
  of: readonly HospitalDisputeRow[];
  people: People;
}

export function OpenDisputes({ of, people }: ListInput) {
  const open = of.filter((one) => !one.answered).sort((a, b) => (a.raised ?? 0) - (b.raised ?? 0));
  return <DisputeTable name={say("disputes")} of={open} people={people} />;
}

export function AnsweredDisputes({ of, people }: ListInput) {
  const answered = of.filter((one) => one.answered);
  const name = say("answered_disputes", { n: answered.length });
  return answered.length > 0 ? (
    <Details summary={name}>
      <DisputeTable name={name} of={answered} people={people} />
    </Details>
  ) : null;
}

function DisputeTable({ name, of, people }: ListInput & { name: string }) {
  const mayChange = useMay("answer");
  const [chosen, setChosen] = useState<HospitalDisputeRow>();
  const mayAnswer = (one: HospitalDisputeRow) => mayChange && !one.answered;
  const age = ({ raised }: HospitalDisputeRow) =>
    raised && (
      <>
        {formatAge(raised)} <span class="hint">{formatDate(raised)}</span>
      </>
    );
  const columns: Column<HospitalDisputeRow>[] = [
    [say("raised"), age, "short"],
    [say("patient"), (one) => one.patient && <PatientCell patient={one.patient} people={people} />],
    [say("doctor"), (one) => one.doctor && <bdi>{doctorName(one.doctor)}</bdi>],
    [say("patient_says"), (one) => <bdi class="cut">{one.words}</bdi>],
    [say("action"), (one) => <Button onPress={() => setChosen(one)}>{say(mayAnswer(one) ? "answer" : "view")}</Button>, "action"],
  ];
  const close = () => setChosen(undefined);
  return (
    <>
      <Table name={name} of={of} keyOf={(one) => one.dispute} step={5} empty={say("no_disputes")} columns={columns} />
      {chosen && (
        <Dialog title={say("dispute")} onClose={close}>
          <Disputed of={chosen} people={people} />
          {mayAnswer(chosen) && <AnswerForm of={chosen} close={close} />}
        </Dialog>
      )}
    </>
  );
}

function Disputed({ of, people }: { of: HospitalDisputeRow; people: People }) {
  const hospital = plainName(useAccount()?.identity ?? "");
  const here = useReport("records", of.patient ? { patient: of.patient } : undefined).report?.records ?? [];
  const erased = new Set(here.filter((one) => one.erased).map((one) => `${hospital}:${one.place}`));
  const records = (of.records ?? []).map((one) => ({ place: one.record, title: one.title, erased: erased.has(one.record) }));
  return (
    <Facts
      of={[
        [say("patient"), of.patient && nameIn(people, of.patient)],
        [say("doctor"), of.doctor && doctorName(of.doctor)],
        [say(of.kind === "opened" ? "index_opened_at" : "records_read_at"), of.time && formatTime(of.time)],
        [say("records"), records.length > 0 && <RecordsCell of={records} most={8} />],
        [say("patient_says"), <blockquote>{of.words}</blockquote>],
        [say("answer"), of.answer && <blockquote>{of.answer}</blockquote>],
      ]}
    />
  );
}

function AnswerForm({ of, close }: { of: HospitalDisputeRow; close: () => void }) {
  const draft = useDraft(`answer ${of.dispute}`);
  const [words, setWords] = draft.field("words", "");
  const [isWaiting, setWaiting] = useState(false);
  const answer = async () => {
    const { report } = await call("answer", { dispute: of.dispute, words });
    if (report.answered) close();
    else setWaiting(true);
  };
  if (isWaiting) return <Notice>{say("answer_waits")}</Notice>;
  return (
    <Form send={say("send_answer")} draft={draft} onSend={answer}>
      <TextField
        label={say("your_answer")}
        hint={say("your_answer_hint")}
        rows={4}
        required
        mostBytes={4096}
        value={words}
        onValue={setWords}
      />
      <Notice>{say("answer_once")}</Notice>
    </Form>
  );
}
