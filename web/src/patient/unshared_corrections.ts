// Finds the corrections that doctors lack: a grant covers a record, but not its later versions.
import type { PatientGrantRow, PatientRecordRow } from "../api_types.ts";

type Grant = Pick<PatientGrantRow, "doctor" | "hospital" | "records">;
type Version = Pick<PatientRecordRow, "hospital" | "place" | "replaced_by" | "status" | "state">;

// Returns, for each doctor who lacks any, the newest versions of the corrected records in these grants.
export function unsharedCorrections(grants: readonly Grant[], records: readonly Version[]): Map<string, string[]> {
  const byName = new Map(records.map((one) => [`${one.hospital}:${one.place}`, one]));
  const newestOf = (name: string) => {
    const versions = new Set([name]); // which also ends a cycle
    for (const version of versions) versions.add(byName.get(version)?.replaced_by ?? version);
    return [...versions].at(-1) ?? name;
  };
  const all = new Map<string, string[]>();
  for (const doctor of new Set(grants.map((one) => one.doctor))) {
    const shared = new Set(grants.flatMap((one) => (one.doctor === doctor ? one.records.map((place) => `${one.hospital}:${place}`) : [])));
    const newest = new Set([...shared].filter((name) => byName.get(name)?.status === "corrected").map(newestOf));
    const lacking = [...newest].filter((name) => !shared.has(name) && byName.get(name)?.state !== "erased");
    if (lacking.length > 0) all.set(doctor, lacking);
  }
  return all;
}
