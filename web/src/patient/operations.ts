// What a patient's pages ask her wallet for (docs/commands.md has the same as `--json`). Times are milliseconds since
// 1970, days are "2026-11-30", a record's name is "h2:1.2".
import { client } from "../api.ts";
import type * as Api from "../api_types.ts";
import { formatDay } from "../format.ts";
import { reports } from "../live.ts";

export type Status = Api.PatientStatusOutput;
export type HeldRecord = Api.PatientRecordRow;
export type Access = Api.PatientAccessRow;
export type Dispute = Api.PatientDisputeRow;
export type Exclusion = Api.ExclusionRow;
export type ExclusionTarget = Api.PatientInputs["include"];
export type Recovery = Api.RecoveryCodeOutput;

export type { PatientRequestRow as DoctorsRequest } from "../api_types.ts";

export const call = client<Api.PatientOperations>("patient");
export const useReport = reports<Api.PatientOperations>("patient");

export function nameOfRecord(record: HeldRecord): string {
  return `${record.hospital}:${record.place}`;
}

// Returns a record's name for people: "Check-up, 30 Nov 2026".
export function datedHeading(record: HeldRecord): string {
  return `${record.heading}, ${formatDay(record.date)}`;
}

// Returns the same by a record's name, such as "h2:1.2", once the list of records is there.
export function useHeadings(): (name: string) => string | undefined {
  const records = useReport("records", { offline: true }).report?.records;
  return (name) => {
    const found = records?.find((one) => nameOfRecord(one) === name);
    return found && datedHeading(found);
  };
}

// Whether nothing of hers is lost with this device.
export function isSafe(status: Status): boolean {
  return status.recoverable || (status.last_backup !== null && status.not_in_backup.length === 0);
}

// Whether a doctor can read it: it was neither erased nor replaced.
export function isCurrent(record: HeldRecord): boolean {
  return record.state !== "erased" && record.status !== "corrected" && record.status !== "withdrawn";
}
