// One record: what is in it, and how it is protected.
import { useState } from "preact/hooks";
import { content } from "../api.ts";
import { formatDay } from "../format.ts";
import { doctorName, hospitalName } from "../names.ts";
import { Button, Details, Empty, Icon, Loading, Notice, Page, Troubles } from "../parts/index.ts";
import { RecordContent } from "../records/record_content.tsx";
import { addressOf } from "../route.ts";
import { save } from "../save.ts";
import { say as sayCommon } from "../words/common.ts";
import { say, tell } from "../words/patient.ts";
import { say as sayReceipt } from "../words/receipt.ts";
import { RecordExclusion } from "./exclusions.tsx";
import { call, type HeldRecord, isCurrent, nameOfRecord, useReport } from "./operations.ts";
import { recent } from "./records.tsx";

export function RecordPage({ name }: { name: string }) {
  const first = useReport("records", recent);
  const known = first.report?.records.find((one) => nameOfRecord(one) === name);
  const whole = useReport("records", first.report && !known ? { offline: true } : undefined);
  const record = known ?? whole.report?.records.find((one) => nameOfRecord(one) === name);
  if (record) return <Known of={record} />;
  return (
    <Page title={say("records")} up={["records"]}>
      <Troubles of={{ error: first.error || whole.error }} />
      {whole.report ? <Empty title={say("no_such_record")} /> : <Loading />}
    </Page>
  );
}

function Known({ of: record }: { of: HeldRecord }) {
  const name = nameOfRecord(record);
  return (
    <Page
      title={record.heading}
      up={["records"]}
      lead={
        <>
          {formatDay(record.date)} · {tell("by_doctor", { doctor: doctorName(record.doctor), hospital: hospitalName(record.hospital) })}
        </>
      }
      actions={
        <>
          {isCurrent(record) && (
            <a class="button" href={addressOf("sharing", "give", name)}>
              <Icon name="share" />
              {say("give_this")}
            </a>
          )}
          {record.media_type !== "application/pdf" && ( // its viewer prints it
            <Button icon="print" onPress={() => print()}>
              {sayCommon("print")}
            </Button>
          )}
        </>
      }
    >
      {record.state === "erased" ? <Notice tone="warning">{say("erased")}</Notice> : <Content of={record} />}
      {(isCurrent(record) || record.excluded) && <RecordExclusion of={record} />}
      <Proof of={record} />
      {(record.state === "in a block" || record.state === "anchored") && <Receipt of={record} />}
    </Page>
  );
}

const largestKept = 768 * 1024; // bytes; a larger record is not in the wallet, and comes from its hospital

function Content({ of: record }: { of: HeldRecord }) {
  const name = nameOfRecord(record);
  return (
    <RecordContent
      what={name}
      title={record.heading}
      mediaType={record.media_type}
      status={record.status}
      correctionAddress={record.replaced_by ? addressOf("records", record.replaced_by) : undefined}
      interpret={() => call("show", record.size > largestKept ? { record: name } : { record: name, offline: true })}
    />
  );
}

const steps = ["step_hospital", "step_block", "step_anchored"] as const;

// Says how far the record is on its way to where nobody can change it unseen.
function Proof({ of: record }: { of: HeldRecord }) {
  if (record.state === "erased") return null;
  const done = { "not on chain": 1, "in a block": 2, anchored: 3 }[record.state];
  const sentence = done === 3 ? say("proof_done") : done === 2 ? say("proof_soon") : tell("proof_waits", { hospital: hospitalName(record.hospital) });
  return (
    <div class="no-print">
      <Details summary={say("proof")} isOpen={done < 3}>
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
  const [saved, setSaved] = useState("");
  const make = async () => {
    const name = nameOfRecord(record);
    const file = `record-${name.replace(":", "-")}-${Date.now()}.receipt`;
    const { report } = await call("receipt", { record: name, out: file });
    save(await (await content(file)).blob(), file);
    setSaved(sayReceipt(report.standing === "open" ? "saved_open" : "saved"));
  };
  return (
    <section class="no-print">
      <Button icon="safety" onPress={make}>
        {sayReceipt("save")}
      </Button>
      <p class="hint">{sayReceipt("save_why")}</p>
      {saved && <Notice tone="good">{saved}</Notice>}
    </section>
  );
}
