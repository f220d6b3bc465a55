// What a page shows of one resource. A resource that has no form of its own shows its members as names and values.
import { formatMoney, joined } from "../format.ts";
import { typeName } from "../words/fhir.ts";
import { say } from "../words/records.ts";
import type { Attachment } from "./documents.ts";
import {
  all,
  at,
  type Bundle,
  concept,
  day,
  firstOf,
  humanName,
  nameOf,
  narrative,
  number,
  period,
  quantity,
  range,
  reference,
  type Resource,
  text,
  typeOf,
} from "./fhir.ts";

export type Fact = readonly [name: string, value: string];

export interface Entry {
  title: string;
  value?: string; // of a result, with its unit
  usual?: string; // the range that is usual
  flag?: Flag;
  standing?: string; // "over", "stopped", "can be dangerous"
  isOver?: boolean; // it holds no longer
  facts?: Fact[];
  notes?: string[]; // longer texts, as they were written
  attachments?: Attachment[];
  parts?: Entry[]; // what belongs together: a panel's results, a blood pressure's two values
}

// How a result is, against what is usual.
export type Flag = "high" | "low" | "unusual";

// What is for programs, or is said elsewhere on the page.
const hidden = new Set([
  "resourceType",
  "id",
  "meta",
  "text",
  "identifier",
  "extension",
  "modifierExtension",
  "contained",
  "implicitRules",
]);
const known = new Set(["subject", "patient", "encounter", "language"]);

function money(value: unknown): string {
  const [amount, currency] = [number(value, "value"), text(value, "currency")];
  return amount === undefined ? "" : formatMoney(amount, currency);
}

// Returns a value as text, whatever type it seems to have. A programs' name of something is no text.
function shown(value: unknown, bundle: Bundle, resource: Resource, depth: number): string {
  if (typeof value === "boolean") return say(value ? "yes" : "no");
  if (typeof value !== "object" || value === null) {
    const written = text(value);
    if (/^(urn:|https?:|#)/.test(written)) return "";
    return /^\d{4}-\d\d(-\d\d)?(T.*)?$/.test(written) ? day(written) : concept(written);
  }
  if (Array.isArray(value))
    return value
      .map((one) => shown(one, bundle, resource, depth))
      .filter(Boolean)
      .join("; ");
  const simple = firstOf(
    text(value, "currency") && money(value),
    reference(value, bundle, resource),
    concept(value),
    quantity(value),
    period(value),
    range(value),
    humanName(value),
  );
  if (simple || depth > 2) return simple;
  const members = Object.entries(value).filter(([name]) => !hidden.has(name) && !/^(_.*|reference|sequence)$/.test(name));
  return joined(members.map(([, one]) => shown(one, bundle, resource, depth + 1)));
}

// "occurrenceDateTime" becomes "occurrence".
function nameOfMember(member: string): string {
  const words = member.replace(/(DateTime|CodeableConcept|Quantity|Period|Reference|String|Boolean)$/, "");
  return words.replace(/([a-z])([A-Z])/g, "$1 $2").toLowerCase();
}

export function other(resource: Resource, bundle: Bundle): Entry {
  const members = Object.entries(resource).filter(([name]) => !hidden.has(name) && !known.has(name) && !name.startsWith("_"));
  const title = nameOf(resource, bundle);
  const facts = members.map(([name, value]): Fact => [nameOfMember(name), shown(value, bundle, resource, 0)]);
  const said = facts.filter(([, value]) => value && value !== title);
  const words = said.length === 0 ? narrative(at(resource, "text", "div")) : "";
  return { title: [typeName(typeOf(resource)), title].filter(Boolean).join(": "), facts: said, notes: words ? [words] : [] };
}

const billingTypes =
  /^(Claim|ClaimResponse|ExplanationOfBenefit|Coverage.*|Account|ChargeItem.*|Invoice|PaymentNotice|PaymentReconciliation)$/;

export const isBilling = (resource: Resource) => billingTypes.test(typeOf(resource));

export function bill(resource: Resource): Entry {
  const totals = all(resource, "total").map((total) => money(at(total, "amount") ?? total));
  return {
    title: typeName(typeOf(resource)),
    facts: [
      [say("date"), firstOf(day(at(resource, "created")), period(at(resource, "billablePeriod")))],
      [say("total"), joined(totals)],
    ],
  };
}
