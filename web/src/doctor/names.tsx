// How patients and records are named on a doctor's pages.
import { formatDay } from "../format.ts";
import { say } from "../words/doctor.ts";
import { shortId } from "./identity.ts";
import { titled } from "./title.ts";

export function patientName(name: string | null | undefined, patient: string): string {
  return name || say("unnamed_patient", { id: shortId(patient) });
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
