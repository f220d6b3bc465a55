// Reporting an error in a record, and the hospital's answer. A patient's own upload is withdrawn instead.
import { useState } from "preact/hooks";
import type { OwnErrorReportRow } from "../api_types.ts";
import { formatDate } from "../format.ts";
import { hospitalName } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Button, Card, Dialog, Form, Messages, Notice, TextField } from "../parts/index.ts";
import { say, tell } from "../words/submissions.ts";
import { call, type HeldRecord, nameOfRecord, recordAddress, useReport } from "./operations.ts";

const useErrorReports = () => useReport("error-list", { offline: true }).report?.reports ?? [];

export const useUnreadErrorAnswers = () => useErrorReports().filter((one) => one.unread).length;

// The answers that have not been marked as read, for Home.
export function ErrorAnswers() {
  const unread = useErrorReports().filter((one) => one.unread);
  return (
    <>
      {unread.map((one) => (
        <Card key={one.report} title={say("report_answered")}>
          <p>{tell("you_wrote", { title: <a href={recordAddress(`${one.hospital}:${one.place}`)}>{one.title}</a> })}</p>
          <Exchange of={one} />
        </Card>
      ))}
    </>
  );
}

function Exchange({ of }: { of: OwnErrorReportRow }) {
  return (
    <>
      <blockquote dir="auto">{of.words}</blockquote>
      {of.answered === null ? (
        <Notice tone={of.state === "sent" ? "info" : "warning"}>
          <Messages of={[of.state_text]} />
        </Notice>
      ) : (
        <>
          <p>{tell("hospital_answered", { hospital: hospitalName(of.hospital), date: formatDate(of.answered) })}</p>
          <blockquote dir="auto">{of.answer}</blockquote>
          <p class="hint">{say("report_off_chart")}</p>
        </>
      )}
      {of.unread && (
        <div class="actions">
          <Button onPress={() => call("error-seen", { report: of.report })}>{say("answer_read")}</Button>
        </div>
      )}
    </>
  );
}

export function ErrorReportsOn({ record }: { record: HeldRecord }) {
  const reports = useErrorReports().filter((one) => one.htxm === record.htxm);
  return reports.map((one) => (
    <Card key={one.report} title={say("you_reported", { date: formatDate(one.time) })}>
      <Exchange of={one} />
    </Card>
  ));
}

export function ReportError({ record }: { record: HeldRecord }) {
  const [isOpen, setOpen] = useState(false);
  const [title, Body] = record.origin === "patient" ? [say("withdraw_document"), WithdrawForm] : [say("report_error"), ReportForm];
  const close = () => setOpen(false);
  return (
    <>
      {record.state !== "erased" && (
        <div class="actions no-print">
          <Button onPress={() => setOpen(true)}>{title}</Button>
        </div>
      )}
      {isOpen && (
        <Dialog title={title} onClose={close}>
          <Body record={record} close={close} />
        </Dialog>
      )}
    </>
  );
}

interface FormInput {
  record: HeldRecord;
  close: () => void;
}

function ReportForm({ record, close }: FormInput) {
  const [words, setWords] = useState("");
  return (
    <Form send={say("send_report")} onSend={() => call("error-report", { record: nameOfRecord(record), words }).then(close)}>
      <p>{tell("report_lead", { hospital: hospitalName(record.hospital) })}</p>
      <TextField
        label={say("what_is_wrong")}
        hint={say("what_is_wrong_hint")}
        rows={4}
        required
        mostBytes={2997}
        value={words}
        onValue={setWords}
      />
      <Notice>
        <p>{say("report_urgent")}</p>
        <HospitalContact hospital={record.hospital} />
      </Notice>
    </Form>
  );
}

function WithdrawForm({ record, close }: FormInput) {
  return (
    <Form
      send={say("withdraw_and_erase")}
      kind="danger"
      onSend={() => call("document-withdraw", { record: nameOfRecord(record) }).then(close)}
    >
      <p>{tell("withdraw_document_why", { hospital: hospitalName(record.hospital) })}</p>
    </Form>
  );
}
