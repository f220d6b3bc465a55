// The audit log: who was given what of whom, and by what right. The node filters the whole log.
import { useState } from "preact/hooks";
import type { AuditLogRow, LogCheck } from "../api_types.ts";
import { formatTime } from "../format.ts";
import { Button, Loading, Notice, Page, Select, Tick, Troubles } from "../parts/index.ts";
import { addressOf, useKept } from "../route.ts";
import { save } from "../save.ts";
import { say } from "../words/audit.ts";
import { say as sayDesk } from "../words/desk.ts";
import { DoctorCell, PatientCell, RecordsCell, TimeCell } from "./cells.tsx";
import { awaitsPatient, Filters, inputOf, noFilter, onceChosen } from "./filters.tsx";
import { call, useReport } from "./operations.ts";
import { PageButtons, pageRows, usePaging } from "./paging.tsx";
import { type People, usePeople } from "./people.ts";
import { Badge, Table } from "./table.tsx";
import { say as sayOrders } from "../words/orders.ts";

const kinds = ["by_others", "consented", "emergency", "looked_up", "opened", "read", "handed_over", "sent_to_patient", "listed", "authored"] as const;

export function Log({ patient = "" }: { patient?: string }) {
  const [filter, setFilter] = useKept("filter", { ...noFilter, patient });
  const [kind, setKind] = useKept<(typeof kinds)[number]>("kind", "by_others");
  const [checked, setChecked] = useState<LogCheck>();
  const [confidential, setConfidential] = useState(false);
  const input = { ...inputOf(filter), kind: kind === "by_others" ? undefined : kind };
  const paging = usePaging([filter, kind]);
  const { report, ...rest } = useReport("log", { ...input, newest: pageRows, quick: true, cursor: paging.cursors.at(-1) });
  const people = usePeople();
  const exportAll = async () => {
    const { csv = "" } = (await call("log", { ...input, csv: true, confidential })).report;
    save(new Blob([csv], { type: "text/csv" }), "audit-log.csv");
  };
  const actions = (
    <>
      <a class="button" href={addressOf("log", "staff")}>
        {sayOrders("staff_log")}
      </a>
      <Button icon="download" onPress={onceChosen(filter, exportAll)}>
        {say("export")}
      </Button>
      <Button icon="good" onPress={async () => setChecked((await call("audit", {})).report)}>
        {sayDesk("audit")}
      </Button>
    </>
  );
  return (
    <Page title={sayDesk("log")} lead={sayDesk("log_why")} actions={actions}>
      {checked && <Checked of={checked} />}
      <Filters value={filter} onValue={setFilter} people={people}>
        <Select label={say("kind")} value={kind} options={kinds.map((one) => ({ value: one, label: say(one) }))} onValue={setKind} />
      </Filters>
      {filter.patient && <Tick label={say("export_confidential")} isTicked={confidential} onTick={setConfidential} />}
      <Troubles of={rest} />
      {!report && !rest.error && <Loading />}
      {report && !awaitsPatient(filter) && (report.entries.length > 0 || !report.next) && <Entries of={report.entries} people={people} />}
      {report && <PageButtons {...paging} next={report.next} rows={report.entries.length} />}
    </Page>
  );
}

function Entries({ of, people }: { of: readonly AuditLogRow[]; people: People }) {
  const patientOf = ({ patient }: AuditLogRow) =>
    patient.startsWith("patient:") ? <PatientCell patient={patient} people={people} /> : <span class="quiet">{say("nobody_found")}</span>;
  return (
    <Table
      name={sayDesk("log")}
      of={of}
      keyOf={(one) => one.number}
      step={Infinity}
      empty={say("no_match")}
      columns={[
        [say("time"), (one) => <TimeCell of={one.time} />, "short"],
        [say("kind"), (one) => <Badge tone={one.htxu ? "warning" : undefined}>{say(one.kind)}</Badge>],
        [sayDesk("doctor"), (one) => <DoctorCell of={one} />],
        [sayDesk("patient"), patientOf],
        [sayDesk("reason"), (one) => <bdi>{one.purpose ?? one.reason}</bdi>],
        [sayDesk("records"), (one) => <RecordsCell of={one.record_details ?? []} />],
      ]}
    />
  );
}

function Checked({ of }: { of: LogCheck }) {
  const periods = of.lost.map((one) => `${formatTime(one.from)} – ${formatTime(one.until)}`).join("; ");
  return (
    <>
      <Notice tone="good">{sayDesk("log_holds", of)}</Notice>
      {!!of.staff_entries && <Notice tone="good">{sayOrders("staff_log_holds", { n: of.staff_entries })}</Notice>}
      {of.compared < of.verified_earlier && <p class="quiet">{sayDesk("log_checked_earlier", of)}</p>}
      {periods && <Notice tone="warning">{sayDesk("log_lost", { periods })}</Notice>}
    </>
  );
}
