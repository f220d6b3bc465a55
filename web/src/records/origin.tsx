// Marks a record that no doctor wrote. The program derives the origin from the record's signer.
import type { PatientRecordRow } from "../api_types.ts";
import { doctorName } from "../names.ts";
import { Notice } from "../parts/index.ts";
import { say } from "../words/origin.ts";

type Origin = PatientRecordRow["origin"];

export function OriginMark({ origin }: { origin: Origin }) {
  if (origin === "patient") return <span class="label warning">{say("patient")}</span>;
  return origin === "system" ? <span class="label">{say("system")}</span> : null;
}

export function RecordAuthor({ of }: { of: { origin: Origin; doctor: string } }) {
  return of.origin === "doctor" ? <bdi>{doctorName(of.doctor)}</bdi> : <OriginMark origin={of.origin} />;
}

// Appears above the record that a patient reads.
export function OriginHint({ origin }: { origin: Origin }) {
  return origin === "system" ? <p class="hint">{say("system_caution")}</p> : null;
}

// Appears above the record that a doctor reads.
export function OriginNotice({ origin }: { origin: Origin }) {
  if (origin === "doctor") return null;
  if (origin === "system") return <Notice title={say("system")}>{say("system_caution")}</Notice>;
  return (
    <Notice tone="warning" title={say("patient")}>
      {say("patient_caution")}
    </Notice>
  );
}
