// Patients of the hospital, and what it keeps of each.
import { useState } from "preact/hooks";
import type { HospitalPatientRow } from "../api_types.ts";
import { useDraft } from "../drafts/use_draft.tsx";
import { formatDate, formatDay } from "../format.ts";
import { Button, Details, Dialog, Facts, Loading, Page, TextField, Troubles } from "../parts/index.ts";
import { plainName } from "../doctor/identity.ts";
import { laterFrom } from "../parts/later.tsx";
import { SearchField, useSettled } from "../parts/search_field.tsx";
import { addressOf, go, useKept } from "../route.ts";
import { say } from "../words/desk.ts";
import { say as sayOrders } from "../words/orders.ts";
import { useMay } from "./account.ts";
import { Later } from "./later.ts";
import { call, useReport } from "./operations.ts";
import { PageButtons, pageRows, usePaging } from "./paging.tsx";
import { nameIn, usePeople } from "./people.ts";
import { NumbersCard } from "./record_numbers.tsx";
import { FoundRecords } from "./records.tsx";
import { RepresentativeCard } from "./representative.tsx";
import { Table } from "./table.tsx";
import { ChangeForm } from "./order_status.tsx";
import { PendingOrders } from "./orders.tsx";
import { LatestStaffChanges } from "./staff_log.tsx";

const LaterStanding = laterFrom(() => import("./standing.tsx"));

function standingWord({ standing }: HospitalPatientRow): string {
  if (!standing) return "";
  return sayOrders(standing.deceased ? "has_died" : [standing.leave, standing.closure].includes("done") ? "has_left" : "is_leaving");
}

export function Patients() {
  const mayChange = useMay("invite");
  const [text, setText] = useKept("patient", "");
  const sought = useSettled(text);
  const paging = usePaging(sought);
  const { report, ...rest } = useReport("patients", { name: sought || undefined, most: pageRows, cursor: paging.cursors.at(-1) });
  const found = report?.patients.filter((one) => !one.replaced_by);
  const actions = (
    <>
      <a class="button main" href={addressOf("patients", "invite")}>
        {say("invite_patient")}
      </a>
      <a class="button" href={addressOf("patients", "paper")}>
        {say("no_smartphone")}
      </a>
      <a class="button" href={addressOf("patients", "finger")}>
        {say("take_finger")}
      </a>
    </>
  );
  return (
    <Page title={say("patients")} actions={mayChange && actions}>
      <Troubles of={rest} />
      <SearchField
        label={say("find_patient")}
        hint={say("find_patient_hint")}
        value={text}
        onValue={setText}
        sought={sought}
        found={found}
        hasMore={!!report?.next}
        open={(patient) => go("patients", patient)}
      />
      {!report && !rest.error && <Loading />}
      {found && (
        <Table
          name={say("patients")}
          of={found}
          step={Infinity}
          keyOf={(one) => one.patient}
          empty={say(sought ? "none_found" : "no_patients")}
          columns={[
            [say("patient"), (one) => <a href={addressOf("patients", one.patient)}>{one.known_as || say("unnamed_patient")}</a>],
            [say("born"), (one) => [one.born && formatDay(one.born), standingWord(one)].filter(Boolean).join(" · ")],
            [say("records"), (one) => one.records],
            [say("last_visit"), (one) => one.last && formatDate(one.last)],
          ]}
        />
      )}
      {report && <PageButtons {...paging} next={report.next} rows={report.patients.length} />}
    </Page>
  );
}

export function PatientPage({ patient }: { patient: string }) {
  const people = usePeople();
  const mayChange = useMay("invite");
  const mayAudit = useMay("log");
  const known = people.get(patient);
  // A patient who has added the hospital in their app is in no list of patients until they have a name or a record here.
  const awaited = useReport("missing-care", known || !people.has(patient) ? undefined : {}).report?.patients;
  const isHere = !!known || awaited?.some((one) => one.patient === patient);
  const mayName = mayChange && isHere;
  const [isNaming, setNaming] = useState(false);
  if (known?.replaced_by && people.get(known.replaced_by)) return <PatientPage patient={known.replaced_by} />;
  return (
    <Page title={isHere === false ? say("not_registered") : nameIn(people, patient)} up={["patients"]}>
      {known?.standing && <LaterStanding draw={(later) => known.standing && <later.StandingNotices of={known.standing} />} />}
      <Facts
        of={[
          [say("born"), known?.born && formatDay(known.born)],
          [say("last_visit"), known?.last && formatDate(known.last)],
        ]}
      />
      <Details summary={say("number")}>{plainName(patient)}</Details>
      <div class="actions">
        {mayAudit && (
          <a class="button" href={addressOf("log", patient)}>
            {say("patients_log")}
          </a>
        )}
        {mayName && <Button onPress={() => setNaming(true)}>{say("edit_name")}</Button>}
        {mayName && !known?.replaced_by && (
          <a class="button" href={addressOf("patients", "invite", patient)}>
            {say("readmit")}
          </a>
        )}
      </div>
      {isNaming && <EditName of={known ?? { patient }} close={() => setNaming(false)} />}
      {known && <Later draw={({ PaperStatus }) => <PaperStatus patient={patient} />} />}
      {known && <Later draw={({ UnconfirmedNotice }) => <UnconfirmedNotice patient={patient} />} />}
      {known && !known.born && <Later draw={({ BirthDateNotice }) => <BirthDateNotice patient={patient} />} />}
      <PendingOrders patient={patient} />
      {known && !known.replaced_by && <NumbersCard patient={patient} />}
      {known && !known.replaced_by && <RepresentativeCard of={known} />}
      {known && !known.replaced_by && <LaterStanding draw={(later) => <later.StandingChanges of={known} />} />}
      <LatestStaffChanges patient={patient} />
      {known && <FoundRecords search={{ patient }} people={people} />}
    </Page>
  );
}

function EditName({ of, close }: { of: Partial<HospitalPatientRow> & { patient: string }; close: () => void }) {
  const draft = useDraft(`name-patient ${of.patient}`);
  const [name, setName] = draft.field("name", of.known_as ?? "");
  const [born, setBorn] = draft.field("born", of.born ?? "");
  const send = () => call("name-patient", { patient: of.patient, "known-as": name.trim(), born: born || undefined });
  return (
    <Dialog title={say("edit_name")} onClose={close}>
      <ChangeForm send={say("save")} draft={draft} onSend={send} onDone={close}>
        <TextField label={say("her_name")} hint={say("her_name_hint")} required mostBytes={256} value={name} onValue={setName} />
        <TextField label={say("born")} type="date" required={false} value={born} onValue={setBorn} />
      </ChangeForm>
    </Dialog>
  );
}
