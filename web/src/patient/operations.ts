// What a patient's pages ask her wallet for (docs/reference/commands.md has the same as `--json`). Times are milliseconds since
// 1970, days are "2026-11-30", a record's name is "h2:1.2".
import { client } from "../api.ts";
import type * as Api from "../api_types.ts";
import { formatDay } from "../format.ts";
import { reports } from "../live.ts";
import { localDay } from "../local_time.ts";
import { doctorName, hospitalName } from "../names.ts";
import { addressOf } from "../route.ts";
import { say } from "../words/patient.ts";

export type Status = Api.PatientStatusOutput;
export type HeldRecord = Api.PatientRecordRow;
export type Access = Api.PatientAccessRow;
export type Dispute = Api.PatientDisputeRow;
export type Exclusion = Api.ExclusionRow;
export type ExclusionTarget = Pick<Api.PatientInputs["include"], "record" | "hospital">;
export type Recovery = Api.RecoveryCodeOutput;

export type { PatientRequestRow as DoctorsRequest } from "../api_types.ts";

export const call = client<Api.PatientOperations>("patient");
// The status says whether a warning has to come before the records.
export const useReport = reports<Api.PatientOperations>("patient", ["status", { offline: true }]);

export function nameOfRecord(record: HeldRecord): string {
  return `${record.hospital}:${record.place}`;
}

// Returns a record's name for people: "Check-up, 30 Nov 2026".
export function datedHeading(record: HeldRecord): string {
  return `${record.heading}, ${formatDay(localDay(record))}`;
}

// The title is order_notice_title in src/core/roles/hospital/lifecycle/order_texts.h.
export const isOrderNotice = (record: HeldRecord) => record.doctor === "desk" && record.title.startsWith("The front desk has requested");

export const recordAddress = (record: string) => addressOf("health", "records", record);

// The input of `records` for rows that say what they contain.
export const described = { offline: true, describe: true };

export function useRecord(name: string) {
  const live = useReport("records", name ? { ...described, only: [name] } : undefined);
  return { ...live, record: live.report?.records[0] };
}

// Returns the chart at once, and again when the records that are too long to be kept here have been fetched.
export function useChart(input: Api.PatientInputs["summary"] = {}) {
  const held = useReport("summary", { ...input, offline: true });
  const needsNetwork = !!held.report?.left_out.some((one) => one.reason === "not_fetched");
  const whole = useReport("summary", needsNetwork ? input : undefined);
  return { ...(whole.report ? whole : held), needsNetwork };
}

export const readerName = ({ doctor, team }: { doctor: string; team: string | null }) =>
  team ? say("care_team", { hospital: hospitalName(team) }) : doctorName(doctor);

// A doctor keeps the copies of a used-up grant until it expires.
export const isRevocable = (grant: Api.PatientGrantRow) => grant.state === "in_force" || grant.state === "used_up";

// Whether nothing of hers is lost with this device.
export function isSafe(status: Status): boolean {
  return status.recoverable || (status.last_backup !== null && status.not_in_backup.length === 0);
}

// Whether a doctor can read it: it was neither erased nor replaced.
export function isCurrent(record: HeldRecord): boolean {
  return record.state !== "erased" && record.status !== "corrected" && record.status !== "withdrawn";
}

// Whether an emergency leaves it out.
export const isHidden = (record: HeldRecord) => record.excluded || record.hidden_as_repeat;
