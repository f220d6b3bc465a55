// Says for whom the user acts, and warns before that ends.
import { formatList } from "../format.ts";
import { hospitalName } from "../names.ts";
import { ManagedBy } from "../parts/given_by.tsx";
import { Notice } from "../parts/index.ts";
import { say, tell } from "../words/hospitals.ts";
import { say as sayLater } from "../words/later_records.ts";
import { useReport } from "./operations.ts";

const warningTime = 90 * 86_400_000;
const ageOf = (born?: string | null) => (Date.now() - Date.parse(born ?? "")) / (365.25 * 86_400_000);

export function ConfidentialHint() {
  const status = useReport("status", { offline: true }).report;
  return !status || (ageOf(status.born) >= 18 && !status.unconfirmed_at && !status.representative?.at_majority) ? null : (
    <p class="hint">{sayLater("confidential")}</p>
  );
}

// Returns the name of the person for whom the user acts or has acted, or nothing if the records are the user's own.
export function useRepresented(): string {
  const status = useReport("status", { offline: true }).report;
  return status?.representative ? status.name || say("this_person") : "";
}

/** Returns the day from which the patient's history is no longer the user's business, if the representation has ended. */
export function useEndOfRepresentation(): string | null {
  const representative = useReport("status", { offline: true }).report?.representative;
  return representative?.ended ? representative.until : null;
}

export function RepresentativeNotice() {
  const status = useReport("status", { offline: true }).report;
  if (status?.unconfirmed_at) {
    return (
      <Notice title={sayLater("unconfirmed")}>
        <p>{sayLater("unconfirmed_how", { hospitals: formatList(status.unconfirmed_at.map((one) => hospitalName(one))) })}</p>
        <p>{sayLater("unconfirmed_shared")}</p>
      </Notice>
    );
  }
  if (!status?.representative) return null;
  const { until, ended, at_majority: isMajority, recorded_by: recorder } = status.representative;
  const names = { patient: status.name || say("this_person"), hospital: hospitalName(recorder) };
  const isSoon = !ended && until !== null && Date.parse(until) - Date.now() < warningTime;
  // Only a term can be extended: nothing can be done about a birthday.
  if (isSoon && !isMajority) {
    return (
      <Notice tone="warning" title={tell("you_act_for", names)}>
        <ManagedBy of={status.representative} />
        <p>{tell("term_soon", names)}</p>
      </Notice>
    );
  }
  return (
    <Notice title={tell(ended ? "you_acted_for" : "you_act_for", names)}>
      <ManagedBy of={status.representative} />
      {isMajority && <p>{sayLater("confidential")}</p>}
      {isSoon && <p>{say("majority_soon")}</p>}
      {ended && <p>{say("after_end")}</p>}
      {ended && <p>{say("after_term")}</p>}
    </Notice>
  );
}
