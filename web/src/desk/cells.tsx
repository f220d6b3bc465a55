// How the console's tables show a time, a doctor, a patient and records.
import type { AuditedRecordRow } from "../api_types.ts";
import { formatClock, formatDate, formatDay } from "../format.ts";
import { hospitalName, loggedName } from "../names.ts";
import { Details } from "../parts/index.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/desk.ts";
import { nameIn, type People } from "./people.ts";
import { Badge } from "./table.tsx";

export function TimeCell({ of }: { of: number }) {
  return (
    <>
      {formatDate(of)} <span class="hint">{formatClock(of)}</span>
    </>
  );
}

export function DoctorCell({ of }: { of: { doctor: string; doctor_hospital: string } }) {
  if (!of.doctor) return null;
  return (
    <>
      <bdi>{loggedName(of.doctor)}</bdi> <bdi class="hint">{hospitalName(of.doctor_hospital)}</bdi>
    </>
  );
}

export function PatientCell({ patient, people }: { patient: string; people: People }) {
  const born = people.get(patient)?.born;
  return (
    <div>
      <a href={addressOf("patients", patient)}>
        <bdi>{nameIn(people, patient)}</bdi>
      </a>
      {born && <span class="hint">{say("born_on", { date: formatDay(born) })}</span>}
    </div>
  );
}

export function RecordsCell({ of, most = 2 }: { of: readonly AuditedRecordRow[]; most?: number }) {
  if (of.length === 0) return null;
  const erased = of.filter((one) => one.erased).length;
  const titles = (
    <ul class="items">
      {of.map((one) => (
        <li key={one.place}>{one.erased ? <Badge>{say("erased")}</Badge> : <bdi>{one.title || say("untitled")}</bdi>}</li>
      ))}
    </ul>
  );
  if (of.length <= most) return titles;
  return <Details summary={erased > 0 ? say("count_erased", { n: of.length, erased }) : say("count", { n: of.length })}>{titles}</Details>;
}
