// The summary for a doctor outside the network. Paper, file and link all have only the chosen records.
import { useEffect, useState } from "preact/hooks";
import type { ProposedRecord } from "../api_types.ts";
import { Button, Empty, Form, Loading, Page, Troubles } from "../parts/index.ts";
import { ChartView } from "../records/chart_view.tsx";
import { useKept } from "../route.ts";
import { save } from "../save.ts";
import { say as sayCommon } from "../words/common.ts";
import { say as sayHealth } from "../words/health.ts";
import { say as sayPatient } from "../words/patient.ts";
import { say } from "../words/take_out.ts";
import { OmittedDangers } from "./disclosures.tsx";
import { NewLink } from "./health_links.tsx";
import { call, recordAddress, useChart, useReport } from "./operations.ts";
import { OwnNameField, useOwnName } from "./own_name.tsx";
import { useProposal, useSelection } from "./selection.tsx";

export function SummaryPage() {
  const { report, error } = useProposal({ all: true, topics: ["all"] });
  const owner = useReport("status", { offline: true }).report?.identity;
  return (
    <Page title={sayPatient("summary_title")} up={["health"]}>
      <Troubles of={{ error }} />
      {!report && !error && <Loading />}
      {report?.records.length === 0 && <Empty title={sayHealth("no_records")} />}
      {owner && !!report?.records.length && <ChosenSummary owner={owner} records={report.records} />}
    </Page>
  );
}

function ChosenSummary({ owner, records }: { owner: string; records: ProposedRecord[] }) {
  const selection = useSelection(`the summary of ${owner}`, records, (one) => one.proposed);
  const { chosen } = selection;
  const [isChoosing, setChoosing] = useKept("choosing", true);
  // A new record may call for another decision, such as the stop of a chosen medicine.
  const needsDecision = chosen.size === 0 || !selection.isDecided;
  useEffect(() => {
    if (needsDecision) setChoosing(true);
  }, [needsDecision]);
  const sensitive = records.filter((one) => one.sensitive);
  const included = sensitive.filter((one) => chosen.has(one.record)).length;
  const counts = (
    <p>
      {say("chosen", { n: chosen.size, all: records.length })}{" "}
      {included < sensitive.length && say("sensitive_out", { n: sensitive.length - included })}{" "}
      {included > 0 && <strong>{say("sensitive_in", { n: included })}</strong>}
    </p>
  );
  if (isChoosing || needsDecision) {
    const finish = async () => {
      selection.input(false);
      setChoosing(false);
      scrollTo(0, 0);
    };
    return (
      <div class="year no-print">
        {counts}
        <Button onPress={finish}>{say("show_summary")}</Button>
        <Form send={say("show_summary")} onSend={finish}>
          {selection.fields}
        </Form>
      </div>
    );
  }
  return (
    <>
      <div class="year no-print">
        {counts}
        <OmittedDangers of={records} chosen={chosen} />
        <Button onPress={() => setChoosing(true)}>{say("choose")}</Button>
      </div>
      <Preview choice={selection.input(false)} />
    </>
  );
}

function Preview({ choice }: { choice: { records: string; "without-updates": boolean } }) {
  const { report, error, needsNetwork } = useChart(choice);
  const name = useOwnName();
  const [isLinking, setLinking] = useState(false);
  const [troubles, setTroubles] = useState<string[]>([]);
  const saveFile = async () => {
    // A large file is stored only at its hospital.
    const made = await call("summary", { ...choice, "inline-ips": true, offline: report?.left_out.length === 0 && !needsNetwork });
    setTroubles(made.troubles);
    const text = made.report.inline_ips ?? "";
    save(new Blob([text], { type: "application/fhir+json" }), `${new Date().toLocaleDateString("sv")} ${sayPatient("summary_title")}.json`);
  };
  return (
    <>
      {isLinking && <NewLink choice={choice} onClose={() => setLinking(false)} />}
      <Troubles of={{ error }} />
      {!report && !error && <Loading />}
      {report && (
        <>
          <div class="actions">
            <Button kind="main" icon="share" onPress={() => setLinking(true)}>
              {say("share_by_link")}
            </Button>
            <Button icon="print" onPress={() => print()}>
              {sayCommon("print")}
            </Button>
            <Button icon="download" onPress={saveFile}>
              {say("ips_save")}
            </Button>
          </div>
          <div class="no-print">
            <Troubles of={{ troubles }} />
            <p class="hint">{say("ips_why")}</p>
          </div>
          {!report.patient.name && <OwnNameField />}
          <div class="chosen-summary">
            <ChartView
              of={report.patient.name || !name ? report : { ...report, patient: { ...report.patient, line: say("typed_name", { name }) } }}
              sourceAddress={recordAddress}
            />
          </div>
        </>
      )}
    </>
  );
}
