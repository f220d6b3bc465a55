// One record as it was written, or two side by side. Its author can correct or withdraw it here.
import { useState } from "preact/hooks";
import type { TimelineRecord } from "../../api_types.ts";
import { useDraft } from "../../drafts/use_draft.tsx";
import { formatTime } from "../../format.ts";
import { Button, Details, Dialog, Empty, Form, Loading, Notice, Select, TextField, Troubles } from "../../parts/index.ts";
import { OriginLabel, OriginNotice } from "../../records/origin.tsx";
import { RecordContent } from "../../records/record_content.tsx";
import { say } from "../../words/chart.ts";
import { say as sayDoctor, tell } from "../../words/doctor.ts";
import { call, useReport } from "../operations.ts";
import { DiscardWaiting } from "./discard_waiting.tsx";
import { openForm } from "./drafts.ts";
import type { Scope } from "./scope.ts";
import { dayOf, originOf, titleOf } from "./timeline.tsx";

export function Sources({ scope, records: names }: { scope: Scope; records: readonly string[] }) {
  const { report, error } = useReport("timeline", { ...scope.input, most: 500, also: [...names] });
  const [other, setOther] = useState("");
  if (!report || error) return error ? <Troubles of={{ error }} /> : <Loading />;
  const others = report.records.filter((one) => one.file && !names.includes(one.record));
  const options = [{ value: "", label: "" }, ...others.map((one) => ({ value: one.record, label: `${dayOf(one)} ${titleOf(one)}` }))];
  return (
    <>
      {others.length > 0 && (
        <div class="no-print">
          <Details summary={say("compare")}>
            <Select label={say("other_record")} value={other} options={options} onValue={setOther} />
          </Details>
        </div>
      )}
      <div class="panes">
        {[...names, other].filter(Boolean).map((name) => {
          const record = report.records.find((one) => one.record === name);
          return record ? (
            <Source key={name} of={record} scope={scope} />
          ) : (
            <Empty key={name} title={say("record_gone")}>
              {say("record_gone_why")}
            </Empty>
          );
        })}
      </div>
    </>
  );
}

// Opens the form that has made a record, filled in with what the record says. `entry` gives each record a draft of its own.
async function correctInForm(patient: string, record: string): Promise<void> {
  const { typed } = (await call("show", { known: patient, record, offline: true })).report;
  if (!typed) throw new Error(say("record_gone"));
  const fields = Object.fromEntries(typed.fields);
  openForm(patient, typed.form, { ...fields, sensitive: fields.sensitive && "kept", entry: record, corrects: record });
}

function Source({ of: record, scope }: { of: TimelineRecord; scope: Scope }) {
  const [isWithdrawing, setWithdrawing] = useState(false);
  const isChangeable = record.is_own && record.is_delivered && record.status === "current" && record.content !== "notice";
  const checked = record.file && !record.is_own && sayDoctor(record.verified ? "verified" : "not_verified");
  return (
    <section class="pane card">
      <div class="heading">
        <h2>
          <bdi>{titleOf(record)}</bdi> <span class="quiet">· {dayOf(record)}</span>
        </h2>
        {isChangeable && (
          <div class="actions">
            {record.is_typed ? (
              <Button onPress={() => correctInForm(scope.patient, record.record)}>{say("do_correct")}</Button>
            ) : (
              <a class="button" href={scope.address("correct", record.record)}>
                {sayDoctor("correct")}
              </a>
            )}
            <Button onPress={() => setWithdrawing(true)}>{sayDoctor("withdraw")}</Button>
          </div>
        )}
        {record.is_own && !record.is_delivered && "case" in scope.input && (
          <DiscardWaiting patient={scope.patient} record={record.record} title={titleOf(record)} />
        )}
      </div>
      <p class="quiet">
        {[originOf(record), record.written && sayDoctor("written_at", { time: formatTime(record.written) }), checked]
          .filter(Boolean)
          .join(" · ")}{" "}
        {record.origin === "system" && <OriginLabel origin="system" />}
        {record.is_sensitive && <span class="label">{say("sensitive")}</span>}
      </p>
      <OriginNotice origin={record.origin} />
      {record.error_reports.map((text) => (
        <Notice key={text} tone="warning">
          {text}
        </Notice>
      ))}
      {record.file ? (
        <RecordContent
          what={record.file.replace(/^\/+/, "")}
          title={titleOf(record)}
          mediaType={record.content === "fhir" ? "application/fhir+json" : undefined}
          status={record.status}
          statusText={record.status_text}
          correctionAddress={record.corrected_by ? scope.source(record.corrected_by) : undefined}
          interpret={() => call("show", { known: scope.patient, record: record.record, offline: true })}
        />
      ) : (
        <Notice tone="warning">
          <p>{say(record.is_own ? "no_own_copy" : "not_fetched_why")}</p>
          {"known" in scope.input && (
            <a class="button" href={scope.address("access")}>
              {say("access")}
            </a>
          )}
        </Notice>
      )}
      {isWithdrawing && <Withdraw patient={scope.patient} record={record} close={() => setWithdrawing(false)} />}
    </section>
  );
}

function Withdraw({ patient, record, close }: { patient: string; record: TimelineRecord; close: () => void }) {
  const draft = useDraft(`withdraw ${patient} ${record.record}`);
  const [reason, setReason] = draft.field("reason", "");
  return (
    <Dialog title={sayDoctor("withdraw_title")} onClose={close}>
      <p>{tell("withdraw_why", { title: titleOf(record) })}</p>
      <Form
        send={sayDoctor("withdraw")}
        kind="danger"
        draft={draft}
        onSend={() => call("withdraw", { known: patient, record: record.record, reason }).then(close)}
      >
        <TextField
          label={sayDoctor("why_wrong")}
          hint={sayDoctor("why_wrong_hint")}
          value={reason}
          required
          mostBytes={200}
          onValue={setReason}
        />
      </Form>
    </Dialog>
  );
}
