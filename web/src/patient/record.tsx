// One record: what is in it, and how it is protected.
import { useEffect, useState } from "preact/hooks";
import { content, inBrowser } from "../api.ts";
import { formatDay } from "../format.ts";
import { localDay } from "../local_time.ts";
import { doctorName, hospitalName } from "../names.ts";
import { Download } from "../parts/content_link.tsx";
import { Button, Details, Empty, Icon, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { checkerAddress, offerReceipt } from "../receipt_channel.ts";
import { OriginLabel } from "../records/origin.tsx";
import { RecordContent } from "../records/record_content.tsx";
import { addressOf } from "../route.ts";
import { save } from "../save.ts";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/patient.ts";
import { say as sayReceipt } from "../words/receipt.ts";
import { RecordExclusion } from "./exclusions.tsx";
import { call, type HeldRecord, isCurrent, isHidden, nameOfRecord, recordAddress, useRecord } from "./operations.ts";
import { ErrorReportsOn, ReportError } from "./report_error.tsx";

// The notice of a re-admission has no doctor, and is never registered against tampering.
const isDeskNotice = (record: HeldRecord) => record.doctor === "desk";

export function RecordPage({ name }: { name: string }) {
  const { record, report, error } = useRecord(name);
  useEffect(() => {
    if (record?.is_new) call("seen", { records: [name] }).catch(() => {}); // it stays new
  }, [record?.is_new]);
  if (record) return <Known of={record} />;
  return (
    <Page title={say("record")} up={["health", "records"]}>
      <Troubles of={{ error }} />
      {report ? <Empty title={say("no_such_record")} /> : !error && <Loading />}
    </Page>
  );
}

function Known({ of: record }: { of: HeldRecord }) {
  const hospital = hospitalName(record.hospital);
  const doctor = doctorName(record.doctor);
  const signer = record.doctor_of
    ? tell("by_outside_doctor", { doctor, employer: hospitalName(record.doctor_of), hospital })
    : tell("by_doctor", { doctor, hospital });
  const author = record.origin === "doctor" && !isDeskNotice(record) ? signer : hospital;
  return (
    <Page
      title={record.heading}
      up={["health", "records"]}
      lead={
        <>
          {formatDay(localDay(record))} · {author} <OriginLabel origin={record.origin} />
        </>
      }
    >
      {record.state === "erased" ? <Notice tone="warning">{say("erased")}</Notice> : <Content of={record} />}
      {isHidden(record) && <RecordExclusion of={record} />}
      <ErrorReportsOn record={record} />
      {isCurrent(record) && !isDeskNotice(record) && (
        <div class="actions">
          <a class="button main" href={addressOf("sharing", "give", nameOfRecord(record))}>
            <Icon name="share" />
            {say("give_this")}
          </a>
        </div>
      )}
      <div class="no-print more-actions">
        <Details summary={say("more_actions")}>
          <MoreActions of={record} />
        </Details>
      </div>
    </Page>
  );
}

// The page shows all of such a record, so few people need its file.
const isStructured = (record: HeldRecord) => record.media_type === "application/fhir+json";

function MoreActions({ of: record }: { of: HeldRecord }) {
  return (
    <>
      <ReportError record={record} />
      {isCurrent(record) && !isHidden(record) && <RecordExclusion of={record} />}
      <div class="actions">
        {record.media_type !== "application/pdf" && ( // its viewer prints it
          <Button icon="print" onPress={() => print()}>
            {sayCommon("print")}
          </Button>
        )}
        {isStructured(record) && record.state !== "erased" && <Download what={nameOfRecord(record)}>{sayCommon("download")}</Download>}
      </div>
      {(record.state === "in a block" || record.state === "anchored") && <Receipt of={record} />}
      <Proof of={record} />
    </>
  );
}

const largestKept = 768 * 1024; // bytes; a larger record is not in the wallet, and comes from its hospital

export function Content({ of: record }: { of: HeldRecord }) {
  const name = nameOfRecord(record);
  return (
    <RecordContent
      what={name}
      title={record.heading}
      mediaType={record.origin === "patient" && record.media_type === "application/zip" ? "application/fhir+json" : record.media_type}
      offersDownload={!isStructured(record)}
      status={record.status}
      correctionAddress={record.replaced_by ? recordAddress(record.replaced_by) : undefined}
      interpret={() => call("show", record.size > largestKept ? { record: name } : { record: name, offline: true })}
    />
  );
}

const steps = ["step_hospital", "step_block", "step_anchored"] as const;

// Says how far the record is on its way to where nobody can change it unseen.
function Proof({ of: record }: { of: HeldRecord }) {
  if (record.state === "erased" || isDeskNotice(record)) return null;
  const done = { "not on chain": 1, "in a block": 2, anchored: 3 }[record.state];
  const sentence =
    done === 3 ? say("proof_done") : done === 2 ? say("proof_soon") : tell("proof_waits", { hospital: hospitalName(record.hospital) });
  return (
    <div class="no-print">
      <Details summary={say("proof")}>
        <ol class="ladder">
          {steps.map((step, i) => (
            <li key={step} class={i < done ? "done" : ""}>
              <Icon name={i < done ? "good" : "info"} />
              {say(step)}
            </li>
          ))}
        </ol>
        <p>{sentence}</p>
      </Details>
    </div>
  );
}

// Gives her a file by which anybody can check that the record is unchanged.
function Receipt({ of: record }: { of: HeldRecord }) {
  const [saved, setSaved] = useState<{ id: string; receipt: Blob; isOpen: boolean }>();
  useEffect(() => saved && offerReceipt(saved.id, saved.receipt), [saved]);
  const make = async () => {
    const name = nameOfRecord(record);
    const file = `record-${record.hospital}-${Date.now()}.receipt`;
    const { report } = await call("receipt", { record: name, out: file });
    const receipt = await (await content(file)).blob();
    if (!(await save(receipt, file))) return;
    setSaved({ id: crypto.randomUUID(), receipt, isOpen: report.standing === "open" });
  };
  return (
    <section class="year no-print">
      <Button icon="safety" onPress={make}>
        {sayReceipt("save")}
      </Button>
      <p class="hint">{sayReceipt("save_why")}</p>
      {saved && <Notice tone="good">{sayReceipt(saved.isOpen ? "saved_open" : "saved")}</Notice>}
      {inBrowser && (
        <a class="button plain" href={saved ? checkerAddress(saved.id) : "/chain"} target="_blank" rel="noopener">
          {sayReceipt(saved ? "check_this" : "check")}
        </a>
      )}
    </section>
  );
}
