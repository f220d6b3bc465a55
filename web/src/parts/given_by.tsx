// Names the person who acts for a patient, in the same words for patients, doctors and clerks.
import type { RepresentativeName, RepresentativeOutput } from "../api_types.ts";
import { formatDay } from "../format.ts";
import { say, tell } from "../words/representative.ts";

const named = (who: RepresentativeName) => ({ name: who.name, relationship: say(who.relationship) });

// Draws nothing for a grant that the patient gave.
export function GivenBy({ of }: { of: RepresentativeName | null }) {
  return of && <p>{tell("given_by", named(of))}</p>;
}

export function ManagedBy({ of }: { of?: RepresentativeOutput | null }) {
  if (!of) return null;
  if (!of.until) return <p>{tell("managed_by", named(of))}</p>;
  return <p>{tell(of.ended ? "was_managed" : "managed_until", { ...named(of), day: formatDay(of.until) })}</p>;
}
