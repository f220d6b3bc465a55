// The pages of a patient's chart under consent, and of the record that a line of any chart comes from.
import { Empty, Loading, Page, Troubles } from "../parts/index.ts";
import { ChartView, PatientBanner } from "../records/chart_view.tsx";
import { addressOf, type Path } from "../route.ts";
import { say } from "../words/doctor.ts";
import { patientName } from "./names.tsx";
import { type ChartScope, type HeldChart, useReport } from "./operations.ts";
import { nameOf, RecordPane, SideBySide } from "./reading.tsx";

// Follows the chart of all that the agent holds in this scope. Without records there is no `chart`: its empty sections
// could be taken to mean that the patient has no allergies. `withOwn` is there for the doctor's own records alone, too.
export function useChart(scope: ChartScope | undefined) {
  const { report, error } = useReport("chart", scope && { ...scope, offline: true });
  const chart = report?.records.length ? report : undefined;
  return { chart, withOwn: report?.summary.read ? report : chart, isLoading: !report && !error, error };
}

export function ConsentedChart({ of: chart, patient }: { of: HeldChart; patient: string }) {
  return <ChartView of={chart.summary} sourceAddress={(record) => addressOf("patients", patient, "chart", record)} />;
}

export function ChartPage({ patient }: { patient: string }) {
  const { withOwn: chart, isLoading, error } = useChart({ known: patient });
  return (
    <Page title={patientName(chart?.summary.patient.name, patient)} up={["patients", patient]}>
      <Troubles of={{ error }} />
      {chart ? <ConsentedChart of={chart} patient={patient} /> : isLoading ? <Loading /> : <Empty title={say("no_chart")} />}
      {chart && <SideBySide of={chart.records} patient={patient} />}
    </Page>
  );
}

interface SourceInput {
  scope: ChartScope;
  patient: string;
  record: string; // "h1:1.2"
  up: Path;
}

export function SourcePage({ scope, patient, record, up }: SourceInput) {
  const { chart, isLoading, error } = useChart(scope);
  const source = chart?.records.find((one) => nameOf(one) === record);
  return (
    <Page title={patientName(chart?.summary.patient.name, patient)} up={up}>
      <Troubles of={{ error }} />
      {chart && <PatientBanner of={chart.summary.patient} />}
      {source ? <RecordPane of={source} patient={patient} /> : isLoading ? <Loading /> : <Empty title={say("no_such_record")} />}
    </Page>
  );
}
