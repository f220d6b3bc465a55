// The errors that patients have reported in their records, the oldest first, and the hospital's answers.
import { useState } from "preact/hooks";
import type { ErrorWorkRow } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatAge, formatDate, formatTime } from "../format.ts";
import { Button, Dialog, Facts, Form, Loading, Notice, TextField, Troubles } from "../parts/index.ts";
import { RecordAuthor } from "../records/origin.tsx";
import { say as sayDesk } from "../words/desk.ts";
import { say } from "../words/error_reports.ts";
import { useMay } from "./account.ts";
import { PatientCell, RecordsCell } from "./cells.tsx";
import { call, useReport } from "./operations.ts";
import type { People } from "./people.ts";
import { Table } from "./table.tsx";

interface ListInput {
  of: readonly ErrorWorkRow[];
  people: People;
}

export function ErrorReports({ of, people }: ListInput) {
  return <ReportTable name={say("error_reports")} empty={say("none_open")} of={of} people={people} />;
}

export function AnsweredReports({ people }: { people: People }) {
  const [limit, setLimit] = useState(100);
  const { report, error } = useReport("error-reports", { answered: true, limit });
  if (!report) return error ? <Troubles of={{ error }} /> : <Loading />;
  return (
    <>
      <ReportTable name={say("answered_reports")} empty={say("none_answered")} of={report.reports} people={people} />
      {report.reports.length === limit && <Button onPress={() => setLimit(2 * limit)}>{say("load_older")}</Button>}
    </>
  );
}

function ReportTable({ people, ...table }: ListInput & { name: string; empty: string }) {
  const mayChange = useMay("answer-report");
  const [chosen, setChosen] = useState<ErrorWorkRow>();
  const mayAnswer = (one: ErrorWorkRow) => mayChange && one.answer === null;
  const close = () => setChosen(undefined);
  const age = ({ time }: ErrorWorkRow) => (
    <>
      {formatAge(time)} <span class="hint">{formatDate(time)}</span>
    </>
  );
  return (
    <>
      <Table
        {...table}
        keyOf={(one) => one.report}
        step={5}
        columns={[
          [sayDesk("raised"), age, "short"],
          [sayDesk("patient"), (one) => <PatientCell patient={one.patient} people={people} />],
          [say("record"), (one) => <RecordsCell of={[one]} />],
          [say("author"), (one) => <RecordAuthor of={one} />],
          [say("what_is_wrong"), (one) => <bdi class="cut">{one.words}</bdi>],
          [
            sayDesk("action"),
            (one) => <Button onPress={() => setChosen(one)}>{sayDesk(mayAnswer(one) ? "answer" : "view")}</Button>,
            "action",
          ],
        ]}
      />
      {chosen && (
        <Dialog title={say("error_report")} onClose={close}>
          <Facts
            of={[
              [sayDesk("patient"), <PatientCell patient={chosen.patient} people={people} />],
              [say("record"), <RecordsCell of={[chosen]} />],
              [say("author"), <RecordAuthor of={chosen} />],
              [say("what_is_wrong"), <blockquote>{chosen.words}</blockquote>],
              [sayDesk("answer"), chosen.answer && <blockquote>{chosen.answer}</blockquote>],
              [say("answered_at"), chosen.answered && formatTime(chosen.answered)],
              [say("answered_by"), chosen.answered_by],
            ]}
          />
          {mayAnswer(chosen) && <AnswerForm report={chosen.report} close={close} />}
        </Dialog>
      )}
    </>
  );
}

function AnswerForm({ report, close }: { report: string; close: () => void }) {
  const draft = useDraft(`answer-report ${report}`);
  const [words, setWords] = draft.field("words", "");
  return (
    <Form send={sayDesk("send_answer")} draft={draft} onSend={() => call("answer-report", { report, words }).then(close)}>
      <Notice>{say("ask_author")}</Notice>
      <TextField
        label={sayDesk("your_answer")}
        hint={say("answer_hint")}
        rows={4}
        required
        mostBytes={3000}
        value={words}
        onValue={setWords}
      />
    </Form>
  );
}
