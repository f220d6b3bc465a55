// Diagnoses, allergies, medicines, procedures, immunisations and plans, a function each.
import { joined } from "../format.ts";
import { meaningOf } from "../words/codes.ts";
import { say } from "../words/records.ts";
import type { Entry, Fact } from "./entry.ts";
import {
  all,
  at,
  type Bundle,
  concept,
  concepts,
  day,
  firstOf,
  number,
  period,
  quantity,
  range,
  reference,
  references,
  type Resource,
  text,
  typeOf,
} from "./fhir.ts";

// Returns when something began, happened or ended, whichever way it was written.
function when(resource: Resource, member: string): string {
  const age = quantity(at(resource, `${member}Age`));
  return firstOf(
    day(at(resource, `${member}DateTime`)),
    period(at(resource, `${member}Period`)),
    age && say("at_age", { age }),
    range(at(resource, `${member}Range`)),
    text(resource, `${member}String`),
  );
}

function notes(resource: Resource): string[] {
  return all(resource, "note")
    .map((note) => text(note, "text"))
    .filter(Boolean);
}

const over = new Set([
  "inactive",
  "remission",
  "resolved",
  "refuted",
  "entered-in-error",
  "stopped",
  "cancelled",
  "revoked",
  "not-done",
  "not-taken",
]);

// Returns how something stands, out of its codes. What is usual goes without saying.
function standing(codes: string[], usual: string[]): Pick<Entry, "standing" | "isOver"> {
  const said = codes.filter((code) => code && !usual.includes(code));
  return { standing: joined(said.map(concept)), isOver: said.some((code) => over.has(code)) };
}

const codeOf = (resource: Resource, member: string) => firstOf(text(resource, member, "coding", "code"), text(resource, member));

export function condition(resource: Resource): Entry {
  const codes = [codeOf(resource, "clinicalStatus"), codeOf(resource, "verificationStatus")];
  return {
    title: concept(at(resource, "code")),
    ...standing(codes, ["active", "confirmed"]),
    facts: [
      [say("since"), firstOf(when(resource, "onset"), day(at(resource, "recordedDate")))],
      [say("until_when"), when(resource, "abatement")],
      [say("severity"), concept(at(resource, "severity"))],
      [say("body_part"), concepts(all(resource, "bodySite"))],
    ],
    notes: notes(resource),
  };
}

export function allergy(resource: Resource): Entry {
  const reactions = all(resource, "reaction");
  const substances = concepts(reactions.map((reaction) => at(reaction, "substance")));
  const codes = ["clinicalStatus", "verificationStatus", "criticality"].map((member) => codeOf(resource, member));
  const shown = reactions.map((reaction) => {
    const severity = concept(at(reaction, "severity"));
    return concepts(all(reaction, "manifestation")) + (severity && ` (${severity})`);
  });
  return {
    title: firstOf(concept(at(resource, "code")), substances),
    ...standing(codes, ["active", "confirmed", "low", "unable-to-assess"]),
    facts: [
      [say("reaction"), joined(shown)],
      [say("since"), firstOf(when(resource, "onset"), day(at(resource, "recordedDate")))],
    ],
    notes: notes(resource),
  };
}

// Takes a prescription, what a person says she takes, what was given, and what was handed out.
export function medicine(resource: Resource, bundle: Bundle): Entry {
  const named = reference(at(resource, "medicationReference"), bundle, resource);
  const reasons = [concepts(all(resource, "reasonCode")), references(all(resource, "reasonReference"), bundle, resource)];
  const effective = firstOf(when(resource, "effective"), day(at(resource, "authoredOn")), day(at(resource, "whenHandedOver")));
  return {
    title: firstOf(concept(at(resource, "medicationCodeableConcept")), named),
    ...standing([text(resource, "status")], ["active", "completed", "unknown"]),
    facts: [
      [say("dose"), dosages(resource)],
      [say("date"), effective],
      [say("reason"), joined(reasons)],
    ],
    notes: notes(resource),
  };
}

export function procedure(resource: Resource, bundle: Bundle): Entry {
  const reasons = [concepts(all(resource, "reasonCode")), references(all(resource, "reasonReference"), bundle, resource)];
  return {
    title: concept(at(resource, "code")),
    ...standing([text(resource, "status")], ["completed"]),
    facts: [
      [say("date"), when(resource, "performed")],
      [say("reason"), joined(reasons)],
      [say("body_part"), concepts(all(resource, "bodySite"))],
      [say("outcome"), concept(at(resource, "outcome"))],
    ],
    notes: notes(resource),
  };
}

export function immunisation(resource: Resource): Entry {
  const dose = firstOf(text(resource, "protocolApplied", "doseNumberPositiveInt"), text(resource, "protocolApplied", "doseNumberString"));
  return {
    title: concept(at(resource, "vaccineCode")),
    ...standing([text(resource, "status")], ["completed"]),
    facts: [
      [say("date"), when(resource, "occurrence")],
      [say("which_dose"), dose],
      [say("lot"), text(resource, "lotNumber")],
    ],
    notes: notes(resource),
  };
}

export function plan(resource: Resource, bundle: Bundle): Entry {
  const steps = all(resource, "activity").map((activity) => {
    const detail = at(activity, "detail");
    return firstOf(concept(at(detail, "code")), text(detail, "description"), reference(at(activity, "reference"), bundle, resource));
  });
  return {
    title: firstOf(text(resource, "title"), concepts(all(resource, "category")), text(resource, "description"), say("plan")),
    ...standing([text(resource, "status")], ["active", "completed"]),
    facts: [
      [say("date"), period(at(resource, "period"))],
      [say("reason"), references(all(resource, "addresses"), bundle, resource)],
      [say("steps"), joined([...new Set(steps)])],
    ],
    notes: notes(resource),
  };
}

// Returns a visit's facts.
export function encounter(resource: Resource, bundle: Bundle): Fact[] {
  const people = all(resource, "participant").map((one) => at(one, "individual"));
  const reasons = [concepts(all(resource, "reasonCode")), references(all(resource, "reasonReference"), bundle, resource)];
  const places = all(resource, "location").map((one) => at(one, "location"));
  return [
    [say("kind"), firstOf(concepts(all(resource, "type")), concept(at(resource, "class")))],
    [say("date"), period(at(resource, "period"))],
    [say("hospital"), firstOf(reference(at(resource, "serviceProvider"), bundle, resource), references(places, bundle, resource))],
    [say("doctor"), references(people, bundle, resource)],
    [say("reason"), joined(reasons)],
  ];
}

export const isMedicine = (resource: Resource) => typeOf(resource).startsWith("Medication") && typeOf(resource) !== "Medication";

const units = {
  s: "unit_s",
  min: "unit_min",
  h: "unit_h",
  d: "unit_d",
  wk: "unit_wk",
  mo: "unit_mo",
  a: "unit_a",
} as const;

// Returns "3 times a day", "every 8 hours".
function rhythm(repeat: unknown): string {
  const unit = units[text(repeat, "periodUnit") as keyof typeof units];
  const length = number(repeat, "period") ?? 1;
  const often = number(repeat, "frequency") ?? 1;
  if (!unit) return "";
  const time = say(unit, { n: length });
  const one = say(`${unit}_one`);
  if (length === 1) return often === 1 ? say("once_a", { time: one }) : say("times_a", { n: often, time: one });
  return often === 1 ? say("every", { time }) : say("times_in", { n: often, time });
}

function bounds(repeat: unknown): string {
  const length = number(repeat, "boundsDuration", "value");
  const code = firstOf(text(repeat, "boundsDuration", "code"), text(repeat, "boundsDuration", "unit"));
  const unit = units[code as keyof typeof units];
  return length === undefined || !unit ? "" : say("for_time", { time: say(unit, { n: length }) });
}

// Says how a medicine is to be taken, in a sentence.
function dosage(value: unknown): string {
  const written = firstOf(text(value, "text"), text(value, "patientInstruction"));
  if (written) return written;
  const dose = at(value, "doseAndRate");
  const amount = firstOf(quantity(at(dose, "doseQuantity")), range(at(dose, "doseRange")), quantity(at(value, "doseQuantity")));
  const repeat = at(value, "timing", "repeat");
  const code = text(value, "timing", "code", "coding", "code");
  const moments = all(repeat, "when").map((one) => meaningOf(text(one)));
  const needed = at(value, "asNeededBoolean") === true || at(value, "asNeededCodeableConcept");
  return joined([
    amount,
    firstOf(rhythm(repeat), meaningOf(code), concept(at(value, "timing", "code"))),
    ...moments,
    bounds(repeat),
    needed ? say("as_needed") : "",
    concept(at(value, "route")),
  ]);
}

// Returns the dosage of a prescription, a statement or an administration.
function dosages(resource: Resource): string {
  const written = [...all(resource, "dosageInstruction"), ...all(resource, "dosage")].map(dosage).filter(Boolean);
  return written.join("; ");
}
