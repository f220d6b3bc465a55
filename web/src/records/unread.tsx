// Shows what the keywords of records say while those records have not been fetched.
import { say, tell } from "../words/records.ts";
import type { Chart } from "./chart.ts";

export const unreadAllergies = (chart: Chart) => chart.unread_allergies.map((name) => name.replace(/^(Allergy: |过敏：)/, ""));

// Its severity is unknown, so it is shown as the worst.
export function UnreadAllergy({ name }: { name: string }) {
  return (
    <span>
      <b dir="auto">{name}</b> <span class="label danger">{say("unread_allergy")}</span>
    </span>
  );
}

// Draws what one section lacks. A keyword does not say whether it is a medicine or a problem.
export function Unread({ of: chart, section }: { of: Chart; section: string }) {
  const others = chart.unread_keywords ?? [];
  if (section === "medicines" && others.length > 0)
    return (
      <p>
        <span>{tell("may_lack", { names: others.join(" · ") })}</span>
      </p>
    );
  if (section !== "allergies" || unreadAllergies(chart).length === 0) return null;
  return (
    <ul class="entries">
      {unreadAllergies(chart).map((name) => (
        <li key={name} class="danger">
          <div class="line">
            <UnreadAllergy name={name} />
          </div>
        </li>
      ))}
    </ul>
  );
}
