// After a lost phone or a re-admission: says which hospitals' records and access history have not reached this app.
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { HospitalContact } from "../parts/hospital_contact.tsx";
import { Details, Notice } from "../parts/index.ts";
import { say, tell } from "../words/staff_activity.ts";
import { useReport } from "./operations.ts";

const useEarlierKeys = () => useReport("status", { offline: true }).report?.earlier_keys;

export function useHasEarlierGaps(): boolean {
  const keys = useEarlierKeys();
  return !!keys && (keys.waiting.length > 0 || keys.unknown.length > 0 || !keys.retired);
}

export function EarlierGaps() {
  const keys = useEarlierKeys();
  if (!keys) return null;
  return (
    <>
      {!keys.retired && (
        <Notice tone="warning" title={say("old_in_force")}>
          {say("old_in_force_next")}
        </Notice>
      )}
      {keys.waiting.map((hospital) => (
        <Notice key={hospital} tone="warning" title={tell("not_moved", { hospital: hospitalName(hospital) })}>
          <p>{say("not_moved_next")}</p>
          <Details summary={say("old_id")}>{formatList(keys.identities)}</Details>
          <HospitalContact hospital={hospital} />
        </Notice>
      ))}
      {keys.unknown.length > 0 && <Notice>{tell("unconfirmed", { hospitals: formatList(keys.unknown.map(hospitalName)) })}</Notice>}
    </>
  );
}
