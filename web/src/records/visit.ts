// Makes a FHIR bundle into what a person reads: one visit, in sections.
import { say } from "../words/records.ts";
import { allergy, condition, encounter, immunisation, isMedicine, medicine, plan, procedure } from "./clinical.ts";
import { composition, document } from "./documents.ts";
import { bill, type Entry, type Fact, isBilling, other } from "./entry.ts";
import { at, Bundle, concept, day, humanName, type Resource, text, typeOf } from "./fhir.ts";
import { observation, report } from "./results.ts";

export const sectionNames = [
  "letters",
  "allergies",
  "diagnoses",
  "medicines",
  "results",
  "body_values",
  "procedures",
  "immunisations",
  "documents",
  "plans",
] as const;

export type SectionName = (typeof sectionNames)[number];

export interface Visit {
  facts: Fact[]; // whose it is, when, where, by whom, why
  sections: { name: SectionName; entries: Entry[] }[]; // of these none is empty
  more: Entry[]; // what has no form of its own
  billing: Entry[];
}

const sections: Record<string, SectionName> = {
  Composition: "letters",
  AllergyIntolerance: "allergies",
  Condition: "diagnoses",
  DiagnosticReport: "results",
  Observation: "results",
  Procedure: "procedures",
  Immunization: "immunisations",
  DocumentReference: "documents",
  CarePlan: "plans",
};

// What other resources refer to, and what the facts have.
const context = new Set([
  "Patient",
  "Encounter",
  "Practitioner",
  "PractitionerRole",
  "Organization",
  "Location",
  "Medication",
  "Binary",
  "Provenance",
]);

function sectionOf(resource: Resource): SectionName | undefined {
  if (isMedicine(resource)) return "medicines";
  const categories = JSON.stringify(at(resource, "category") ?? "");
  return typeOf(resource) === "Observation" && categories.includes("vital-signs") ? "body_values" : sections[typeOf(resource)];
}

function describe(resource: Resource, bundle: Bundle, used: Set<Resource>): Entry {
  switch (typeOf(resource)) {
    case "Composition":
      return composition(resource, bundle);
    case "AllergyIntolerance":
      return allergy(resource);
    case "Condition":
      return condition(resource);
    case "DiagnosticReport":
      return report(resource, bundle, used);
    case "Observation":
      return observation(resource);
    case "Procedure":
      return procedure(resource, bundle);
    case "Immunization":
      return immunisation(resource);
    case "DocumentReference":
      return document(resource, bundle);
    case "CarePlan":
      return plan(resource, bundle);
    default:
      return isMedicine(resource) ? medicine(resource, bundle) : other(resource, bundle);
  }
}

// Describes a resource behind a guard of its own: an odd one is named, and takes nothing with it.
function guarded(resource: Resource, date: string | undefined, make: () => Entry): Entry {
  try {
    const entry = make();
    const facts = entry.facts?.filter(([name, value]) => value && !(name === say("date") && value === date)); // the visit's says it
    return { ...entry, facts, title: entry.title || say("without_name") };
  } catch {
    return { title: `${typeOf(resource)}: ${say("not_readable")}` };
  }
}

function patientFacts(bundle: Bundle): Fact[] {
  const patient = bundle.of("Patient")[0];
  return [
    [say("patient"), humanName(at(patient, "name"))],
    [say("born"), day(at(patient, "birthDate"))],
    [say("sex"), concept(text(patient, "gender"))],
  ];
}

export function visitOf(json: unknown): Visit {
  const bundle = new Bundle(json);
  const used = new Set<Resource>(); // results that stand in a report
  const bySection = new Map<SectionName, Entry[]>(sectionNames.map((name) => [name, []]));
  const visit: Visit = { facts: patientFacts(bundle), sections: [], more: [], billing: [] };
  // A summary mentions visits; any other record is one.
  if (bundle.of("Composition").length === 0) for (const one of bundle.of("Encounter")) visit.facts.push(...encounter(one, bundle));
  const date = visit.facts.find(([name]) => name === say("date"))?.[1];

  // Reports come first, since they take their results.
  const order = [...bundle.of("DiagnosticReport"), ...bundle.resources.filter((one) => typeOf(one) !== "DiagnosticReport")];
  for (const resource of order) {
    if (context.has(typeOf(resource)) || used.has(resource)) continue;
    if (isBilling(resource)) {
      visit.billing.push(guarded(resource, date, () => bill(resource)));
      continue;
    }
    const section = sectionOf(resource);
    (section ? bySection.get(section)! : visit.more).push(guarded(resource, date, () => describe(resource, bundle, used)));
  }
  visit.sections = sectionNames.map((name) => ({ name, entries: bySection.get(name)! })).filter(({ entries }) => entries.length > 0);
  return visit;
}
