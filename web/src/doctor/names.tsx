// How patients and records are named on a doctor's pages.
import { formatDay } from "../format.ts";
import { say } from "../words/doctor.ts";
import { useReport } from "./operations.ts";
import { titled } from "./title.ts";

export function patientName(name: string | null | undefined): string {
  return name || say("unnamed_patient");
}

// Returns what the agent's list says of a patient. Until the list is there, the patient counts as known and named.
export function usePatient(patient: string) {
  const { report } = useReport("patients", { offline: true });
  const found = report?.patients.find((one) => one.patient === patient);
  return { name: report ? patientName(found?.name) : "…", born: found?.birth_date ?? "", isKnown: !report || !!found, lacksName: found?.name === null };
}

export function RecordTitle({ text }: { text: string }) {
  const { date, title } = titled(text);
  return (
    <>
      <bdi>{title || say("untitled")}</bdi>
      {date && <span class="quiet"> · {formatDay(date)}</span>}
    </>
  );
}
