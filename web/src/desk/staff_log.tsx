// The staff log: who changed or viewed what, and for whom.
import type { OrderRow, StaffLogRow } from "../api_types.ts";
import { loggedName } from "../names.ts";
import { Button, Details, Loading, Page, Select, TextField, Troubles } from "../parts/index.ts";
import { useSettled } from "../parts/search_field.tsx";
import { addressOf, useKept } from "../route.ts";
import { save } from "../save.ts";
import { say as sayAudit } from "../words/audit.ts";
import { say as sayDesk } from "../words/desk.ts";
import { actionWord } from "../words/hospital_actions.ts";
import { say, table } from "../words/orders.ts";
import { staffWord } from "../words/staff_actions.ts";
import { useMay } from "./account.ts";
import { TimeCell } from "./cells.tsx";
import { awaitsPatient, Filters, inputOf, noFilter, onceChosen } from "./filters.tsx";
import { call, useReport } from "./operations.ts";
import { PageButtons, pageRows, usePaging } from "./paging.tsx";
import { usePeople } from "./people.ts";
import { Badge, Table } from "./table.tsx";
import { Work } from "./work.tsx";

const kinds = ["change", "view", "sign_in"] as const;

export function StaffLog({ patient = "" }: { patient?: string }) {
  const [filter, setFilter] = useKept("filter", { ...noFilter, patient });
  const [kind, setKind] = useKept<(typeof kinds)[number] | "">("kind", "change");
  const [login, setLogin] = useKept("login", "");
  const input = { ...inputOf(filter), kind: kind || undefined, account: useSettled(login).toLowerCase() || undefined };
  const paging = usePaging(input);
  const page = { ...input, newest: pageRows, quick: true, cursor: paging.cursors.at(-1) };
  const { report, ...rest } = useReport("staff-log", awaitsPatient(filter) ? undefined : page);
  const people = usePeople();
  const exportAll = async () => {
    const { csv = "" } = (await call("staff-log", { ...input, csv: true })).report;
    save(new Blob([csv], { type: "text/csv" }), "staff-log.csv");
  };
  const actions = (
    <Button icon="download" onPress={onceChosen(filter, exportAll)}>
      {sayAudit("export")}
    </Button>
  );
  const options = [...kinds.map((one) => ({ value: one, label: say(one) })), { value: "" as const, label: sayAudit("all") }];
  return (
    <Page title={say("staff_log")} lead={say("staff_log_why")} up={["log"]} actions={actions}>
      <Filters value={filter} onValue={setFilter} people={people} hasDoctor={false}>
        <Select label={sayAudit("kind")} value={kind} options={options} onValue={setKind} />
        <TextField label={say("login")} type="search" mostBytes={64} value={login} onValue={setLogin} />
      </Filters>
      <Troubles of={rest} />
      {!report && !rest.error && !awaitsPatient(filter) && <Loading />}
      {report && (report.entries.length > 0 || !report.next) && <Entries of={report.entries} empty={sayAudit("no_match")} />}
      {report && <PageButtons {...paging} next={report.next} rows={report.entries.length} />}
    </Page>
  );
}

export function LatestStaffChanges({ patient }: { patient?: string }) {
  const mayRead = useMay("staff-log");
  const live = useReport("staff-log", mayRead ? { patient, kind: "change", newest: patient ? 10 : 5 } : undefined);
  if (!mayRead) return null;
  return (
    <Work title={say("staff_changes")} count={0} from={live}>
      <Entries of={live.report?.entries ?? []} empty={say("no_staff_changes")} hasPatients={!patient} />
      <div class="actions">
        <a class="button" href={addressOf("log", "staff", ...(patient ? [patient] : []))}>
          {say("staff_log")}
        </a>
      </div>
    </Work>
  );
}

// What staff have typed is quoted, so it cannot end the details like this.
function orderKindIn(details: string): string {
  const kind = /^order=.* kind=([a-z_]+)$/.exec(details)?.[1] ?? "";
  return Object.hasOwn(table, kind) ? say(kind as OrderRow["kind"]) : "";
}

function Entries({ of, empty, hasPatients = true }: { of: readonly StaffLogRow[]; empty: string; hasPatients?: boolean }) {
  const what = ({ action, kind, outcome, details }: StaffLogRow) => (
    <>
      {actionWord(action) || staffWord("kind", kind)}{" "}
      {outcome !== "done" && <Badge tone={outcome === "ordered" ? undefined : "warning"}>{staffWord("outcome", outcome)}</Badge>}
      <span class="hint">{orderKindIn(details)}</span>
    </>
  );
  return (
    <Table
      name={say("staff_log")}
      of={of}
      keyOf={(one) => one.number}
      step={Infinity}
      empty={empty}
      columns={[
        [sayAudit("time"), (one) => <TimeCell of={one.time} />, "short"],
        [say("who"), (one) => <Actor of={one} />],
        [sayDesk("action"), what],
        hasPatients && [sayDesk("patient"), (one) => <LoggedPatients of={one} />],
        [say("details"), (one) => <Details summary={say("details")}>{`${one.action} ${one.details}`}</Details>],
      ]}
    />
  );
}

function Actor({ of: { account, full_name: name, role, channel } }: { of: StaffLogRow }) {
  const person = name && account ? `${name} (${account})` : account || name;
  const parts = [role === "doctor" ? loggedName(account) : person, staffWord("role", channel === "node" && !account ? channel : role)];
  const [first, ...rest] = [...parts, channel === "command-line" && say("command_line")].filter(Boolean);
  return (
    <>
      <bdi>{first}</bdi> <span class="hint">{rest.join(" · ")}</span>
    </>
  );
}

// Uses the log's own names: looking each patient up would be logged as a view of them.
function LoggedPatients({ of: { patients } }: { of: StaffLogRow }) {
  const links = patients.map((one) => (
    <div key={one.patient}>
      <a href={addressOf("patients", one.patient)}>
        <bdi>{one.known_as || sayDesk("unnamed_patient")}</bdi>
      </a>
    </div>
  ));
  return patients.length > 2 ? <Details summary={say("patient_count", { n: patients.length })}>{links}</Details> : links;
}
