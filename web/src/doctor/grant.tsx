// What a patient lets him read, and what came of it.
import { formatTime } from "../format.ts";
import { Button, Card, Empty, Notice, Page, Progress, Troubles } from "../parts/index.ts";
import { go } from "../route.ts";
import { say, tell } from "../words/doctor.ts";
import { ConsentedChart, useChart } from "./chart.tsx";
import { patientName, RecordTitle } from "./names.tsx";
import { call, type Grant, type Received, useReport } from "./operations.ts";
import { Missing, read, SideBySide, useReading } from "./reading.tsx";

// Asks the hospital, which uses the grant once. What lies in the folder already costs nothing.
async function fetchRecords(grant: Grant, records?: string[]): Promise<Received> {
  return (await call("fetch", { grant: grant.grant, out: `grant-${grant.grant.slice(0, 16)}`, records })).report;
}

export function readGrant(grant: Grant): void {
  void read(grant.grant, () => fetchRecords(grant));
  go("patients", grant.patient, "read", grant.grant);
}

// Records by title. Many are folded.
export function Titles({ of }: { of: Pick<Grant, "titles"> }) {
  const few = 4;
  const items = of.titles.map((title, i) => (
    <li key={i}>
      <RecordTitle text={title} />
    </li>
  ));
  return (
    <>
      <ul class="items">{items.slice(0, few)}</ul>
      {items.length > few && (
        <details>
          <summary>{say("more_records", { n: items.length - few })}</summary>
          <ul class="items">{items.slice(few)}</ul>
        </details>
      )}
    </>
  );
}

export function GrantCard({ of }: { of: Grant }) {
  const isOpen = of.state === "in_force";
  return (
    <Card
      tone={isOpen ? "good" : undefined}
      title={tell("records_at", { n: of.titles.length, hospital: of.hospital })}
      actions={
        isOpen && (
          <Button kind="main" onPress={() => readGrant(of)}>
            {say("read")}
          </Button>
        )
      }
    >
      <p>{stateOf(of)}</p>
      <Titles of={of} />
    </Card>
  );
}

function stateOf(grant: Grant): string {
  const time = formatTime(grant.expires);
  if (grant.state === "in_force") return say("in_force", { time, left: grant.uses_left });
  if (grant.state === "expired") return say("expired", { time });
  return say(grant.state);
}

// The page of what was read by a grant.
export function GrantPage({ patient, id }: { patient: string; id: string }) {
  const { report } = useReport("grants", { offline: true });
  const { reading, isBusy, error, progress } = useReading(id);
  const grant = report?.grants.find((one) => one.grant === id);
  // The chart includes what other grants brought, so two hospitals can be compared.
  const { chart, error: chartError } = useChart({ known: patient });
  const records = chart?.records ?? reading?.records ?? [];
  const granted = records.filter((one) => one.hospital === grant?.hospital && grant.records.includes(one.place));
  const name = grant && patientName(chart?.summary.patient.name || grant.patient_name, patient);
  const readAgain = (missing?: string[]) => void (grant && read(id, () => fetchRecords(grant, missing)));
  return (
    <Page
      title={name ?? say("records")}
      up={["patients", patient]}
      lead={grant && say("records_at", { n: grant.titles.length, hospital: grant.hospital })}
    >
      {isBusy && <Progress text={progress || say("fetching")} />}
      {error && <Notice tone="bad">{error}</Notice>}
      {report && !grant && <Empty title={say("no_grant")} />}
      <Troubles of={{ error: chartError }} />
      {reading && <Missing of={reading.missing} again={grant?.state === "in_force" ? readAgain : undefined} />}
      {grant && !reading && !isBusy && granted.length < grant.records.length && <GrantCard of={grant} />}
      {chart && <ConsentedChart of={chart} patient={patient} />}
      <SideBySide key={granted.length > 0} of={records} patient={patient} first={granted} />
    </Page>
  );
}
