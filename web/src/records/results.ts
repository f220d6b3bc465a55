// Measurements and laboratory results, and the reports that have them together.
import { say } from "../words/records.ts";
import { attachment } from "./documents.ts";
import type { Entry, Flag } from "./entry.ts";
import {
  all,
  at,
  type Bundle,
  concept,
  concepts,
  day,
  firstOf,
  measured,
  number,
  period,
  quantity,
  range,
  type Resource,
  text,
  typeOf,
} from "./fhir.ts";

function valueOf(result: unknown): string {
  const whole = ["valueInteger", "valueDecimal"].map((member) => number(result, member)).find((one) => one !== undefined);
  const yes = at(result, "valueBoolean");
  const [part, of] = [quantity(at(result, "valueRatio", "numerator")), quantity(at(result, "valueRatio", "denominator"))];
  return firstOf(
    quantity(at(result, "valueQuantity")),
    concept(at(result, "valueCodeableConcept")),
    text(result, "valueString"),
    whole === undefined ? "" : measured(whole),
    typeof yes === "boolean" ? say(yes ? "yes" : "no") : "",
    range(at(result, "valueRange")),
    part && of ? `${part} / ${of}` : part,
    day(at(result, "valueDateTime")),
    period(at(result, "valuePeriod")),
    text(result, "valueTime"),
    concept(at(result, "dataAbsentReason")) && say("no_value"),
  );
}

// Returns the range that is usual for this person: one for certain people says for whom.
function usualRange(result: unknown): unknown {
  const ranges = all(result, "referenceRange");
  return ranges.find((one) => all(one, "appliesTo").length === 0 && /^(normal)?$/.test(text(one, "type", "coding", "code"))) ?? ranges[0];
}

const flags: Record<string, Flag> = {
  A: "unusual",
  AA: "unusual",
  H: "high",
  HH: "high",
  HU: "high",
  ">": "high",
  L: "low",
  LL: "low",
  LU: "low",
  "<": "low",
};

// Returns what the laboratory says of a value, or else what its range does.
function flagOf(result: unknown): Flag | undefined {
  const codes = all(result, "interpretation").flatMap((one) => all(one, "coding").map((coding) => text(coding, "code")));
  if (codes.length > 0) return codes.map((code) => flags[code]).find(Boolean);
  const [value, usual] = [at(result, "valueQuantity"), usualRange(result)];
  const amount = number(value, "value");
  const isSameUnit = ["low", "high"].every((end) => !text(usual, end, "unit") || text(usual, end, "unit") === text(value, "unit"));
  if (amount === undefined || !isSameUnit || text(value, "comparator")) return undefined;
  if (amount > (number(usual, "high", "value") ?? Infinity)) return "high";
  return amount < (number(usual, "low", "value") ?? -Infinity) ? "low" : undefined;
}

function result(one: unknown): Entry {
  const usual = usualRange(one);
  return { title: concept(at(one, "code")), value: valueOf(one), usual: firstOf(range(usual), text(usual, "text")), flag: flagOf(one) };
}

// Writes a blood pressure as people say it: 124/72.
function bloodPressure(components: unknown[]): Partial<Entry> | undefined {
  const [upper, lower] = ["8480-6", "8462-4"].map((code) => components.find((one) => text(one, "code", "coding", "code") === code));
  const [most, least] = [upper, lower].map((one) => number(one, "valueQuantity", "value"));
  if (components.length !== 2 || most === undefined || least === undefined) return undefined;
  return { value: `${Math.round(most)}/${Math.round(least)} mmHg`, flag: flagOf(upper) ?? flagOf(lower), parts: [] };
}

export function observation(resource: Resource): Entry {
  const components = all(resource, "component");
  const parts = components.map(result);
  const notes = all(resource, "note").map((note) => text(note, "text"));
  const isWrong = text(resource, "status") === "entered-in-error";
  return {
    ...result(resource),
    parts,
    ...bloodPressure(components),
    notes: notes.filter(Boolean),
    isOver: isWrong,
    standing: isWrong ? concept("entered-in-error") : "",
  };
}

// Returns a report with its results. They are in `used` then, and stand nowhere else.
export function report(resource: Resource, bundle: Bundle, used: Set<Resource>): Entry {
  const found = all(resource, "result").map((reference) => bundle.find(reference, resource));
  const results = found.filter((one) => one !== undefined && typeOf(one) === "Observation") as Resource[];
  for (const one of results) used.add(one);
  const parts = results.flatMap((one) => {
    const members = all(one, "hasMember").map((reference) => bundle.find(reference, one));
    const known = members.filter((member) => member && typeOf(member) === "Observation" && !used.has(member)) as Resource[];
    for (const member of known) used.add(member);
    return [one, ...known].map(observation);
  });
  return {
    title: firstOf(concept(at(resource, "code")), concepts(all(resource, "category")), say("report")),
    facts: [
      [say("date"), firstOf(day(at(resource, "effectiveDateTime")), period(at(resource, "effectivePeriod")), day(at(resource, "issued")))],
    ],
    notes: [text(resource, "conclusion"), concepts(all(resource, "conclusionCode"))].filter(Boolean),
    attachments: all(resource, "presentedForm").map((form) => attachment(form, bundle)),
    parts,
  };
}
