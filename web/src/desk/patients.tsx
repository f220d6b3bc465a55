// Patients of the hospital, and what it keeps of each.
import { formatDate, formatDay } from "../format.ts";
import { Empty, Facts, List, Loading, Page, TextField, Troubles } from "../parts/index.ts";
import { plainName, shortId } from "../doctor/identity.ts";
import { addressOf, useKept } from "../route.ts";
import { say } from "../words/desk.ts";
import { type Patient, useReport } from "./operations.ts";
import { nameIn, usePeople, whoIsMeant } from "./people.ts";
import { FoundRecords } from "./records.tsx";

export function Patients() {
  const { report, ...rest } = useReport("patients", {});
  const people = usePeople();
  const [text, setText] = useKept("patient", "");
  const found = (text.trim() ? whoIsMeant(people, text) : [...people.values()]).sort((a, b) =>
    nameIn(people, a.patient).localeCompare(nameIn(people, b.patient)),
  );
  return (
    <Page
      title={say("patients")}
      actions={
        <>
          <a class="button main" href={addressOf("patients", "invite")}>
            {say("invite_patient")}
          </a>
          <a class="button" href={addressOf("patients", "finger")}>
            {say("take_finger")}
          </a>
        </>
      }
    >
      <Troubles of={rest} />
      {!report && !rest.error && <Loading />}
      {report?.patients.length === 0 && <Empty title={say("no_patients")}>{say("no_patients_why")}</Empty>}
      {report && report.patients.length > 0 && (
        <TextField label={say("find_patient")} hint={say("find_patient_hint")} type="search" value={text} onValue={setText} />
      )}
      {text && found.length === 0 && <p>{say("none_found")}</p>}
      <List of={found} keyOf={(one) => one.patient} each={(one) => <PatientRow of={one} name={nameIn(people, one.patient)} />} />
    </Page>
  );
}

function PatientRow({ of, name }: { of: Patient; name: string }) {
  const about = [
    of.born && say("born_on", { date: formatDay(of.born) }),
    of.known_as && shortId(of.patient),
    say("count", { n: of.records }),
  ];
  return (
    <a class="row" href={addressOf("patients", of.patient)}>
      <strong dir="auto">{name}</strong>
      <span class="quiet">{about.filter(Boolean).join(" · ")}</span>
    </a>
  );
}

export function PatientPage({ patient }: { patient: string }) {
  const people = usePeople();
  const known = people.get(patient);
  return (
    <Page title={nameIn(people, patient)} up={["patients"]}>
      <Facts
        of={[
          [say("born"), known?.born && formatDay(known.born)],
          [say("number"), plainName(patient)],
          [say("last_visit"), known?.last && formatDate(known.last)],
        ]}
      />
      <div class="actions">
        <a class="button" href={addressOf("patients", "readmit", patient)}>
          {say("readmit")}
        </a>
      </div>
      <FoundRecords search={{ patient }} people={people} />
    </Page>
  );
}
