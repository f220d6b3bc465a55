// Reads FHIR R4 as it comes, and writes its values as a person does. Every part may be missing, or be something else
// than it should. Nothing here fails, and what cannot be read is nothing.
import { formatDay, formatNumber, joined } from "../format.ts";
import { meaningOf } from "../words/codes.ts";
import { say } from "../words/records.ts";

// Returns what lies at a path of members, if it is there. Of a list on the way the first entry counts.
export function at(value: unknown, ...path: string[]): unknown {
  let found = value;
  for (const name of path) {
    const object = Array.isArray(found) ? found[0] : found;
    if (typeof object !== "object" || object === null) return undefined;
    found = (object as Record<string, unknown>)[name];
  }
  return found;
}

// Returns a list: of one value where there is one, and of none where there is nothing.
export function all(value: unknown, ...path: string[]): unknown[] {
  const found = at(value, ...path);
  if (Array.isArray(found)) return found.filter((one) => one !== null && one !== undefined);
  return found === undefined || found === null ? [] : [found];
}

// Returns a text or a number as text; empty: there is none.
export function text(value: unknown, ...path: string[]): string {
  const found = at(value, ...path);
  return typeof found === "string" || typeof found === "number" ? String(found).trim() : "";
}

export function number(value: unknown, ...path: string[]): number | undefined {
  const found = text(value, ...path);
  return found !== "" && Number.isFinite(Number(found)) ? Number(found) : undefined;
}

// Returns the first text that is not empty.
export function firstOf(...texts: string[]): string {
  return texts.find(Boolean) ?? "";
}

export type Resource = Readonly<Record<string, unknown>>;

export function typeOf(resource: unknown): string {
  return text(resource, "resourceType");
}

// A record's resources, which refer to each other.
export class Bundle {
  readonly resources: Resource[];
  private readonly byAddress = new Map<string, Resource>();

  constructor(json: unknown) {
    const entries = typeOf(json) === "Bundle" ? all(json, "entry") : [{ resource: json }];
    this.resources = entries.map((entry) => at(entry, "resource") as Resource).filter((resource) => typeOf(resource));
    for (const entry of entries) {
      const resource = at(entry, "resource") as Resource;
      const id = text(resource, "id");
      if (id) this.byAddress.set(`${typeOf(resource)}/${id}`, resource);
      if (text(entry, "fullUrl")) this.byAddress.set(text(entry, "fullUrl"), resource);
    }
  }

  // Returns all resources of these types.
  of(...types: string[]): Resource[] {
    return this.resources.filter((resource) => types.includes(typeOf(resource)));
  }

  // Finds what a reference in a resource names, if the record has it.
  find(reference: unknown, from?: Resource): Resource | undefined {
    const address = text(reference, "reference");
    if (address.startsWith("#")) return all(from, "contained").find((one) => text(one, "id") === address.slice(1)) as Resource | undefined;
    return this.byAddress.get(address) ?? this.byAddress.get(address.split("/").slice(-2).join("/"));
  }
}

const systems: Record<string, string> = {
  "http://snomed.info/sct": "SNOMED CT",
  "http://loinc.org": "LOINC",
  "http://www.nlm.nih.gov/research/umls/rxnorm": "RxNorm",
  "http://hl7.org/fhir/sid/cvx": "CVX",
  "http://hl7.org/fhir/sid/icd-10": "ICD-10",
  "http://hl7.org/fhir/sid/icd-10-cm": "ICD-10",
  "http://hl7.org/fhir/sid/icd-9-cm": "ICD-9",
  "http://www.whocc.no/atc": "ATC",
};

// Takes off what SNOMED adds for programs: "Sinusitis (disorder)" is sinusitis.
function withoutTag(name: string): string {
  return name.replace(/ \((disorder|procedure|finding|situation|event|substance|product|regime\/therapy|qualifier value)\)$/, "");
}

// Returns the name of a coded thing. Of one that has a code only, it is the code with the list that explains it.
export function concept(value: unknown): string {
  const codings = typeof at(value, "code") === "string" ? [value] : all(value, "coding");
  const displays = codings.map((coding) => text(coding, "display"));
  const own = codings.filter((coding) => /^$|hl7\.org/.test(text(coding, "system")));
  const meanings = own.map((coding) => meaningOf(text(coding, "code")));
  const name = firstOf(text(value, "text"), ...meanings, ...displays);
  if (name) return withoutTag(name);
  if (typeof value === "string") return meaningOf(value) || value;
  const coding = codings.find((one) => text(one, "code"));
  const system = systems[text(coding, "system")];
  return coding ? say("unnamed", { code: [system, text(coding, "code")].filter(Boolean).join(" ") }) : "";
}

export function concepts(values: unknown[]): string {
  return joined([...new Set(values.map(concept))]);
}

const units: Record<string, string> = {
  "mm[Hg]": "mmHg",
  "10*3/uL": "10³/µL",
  "10*6/uL": "10⁶/µL",
  "10*9/L": "10⁹/L",
  "10*12/L": "10¹²/L",
  "kg/m2": "kg/m²",
  Cel: "°C",
  "[degF]": "°F",
  "[in_i]": "in",
  "[lb_av]": "lb",
  "[IU]": "IU",
  "[iU]": "IU",
  "{score}": "",
  "{nominal}": "",
  "{ratio}": "",
  "1": "",
};

function unit(quantity: unknown): string {
  const written = firstOf(text(quantity, "unit"), text(quantity, "code"));
  return units[written] ?? written.replace(/\{[^}]*\}/g, "").replace(/^\//, say("per"));
}

// Returns a number as it was measured. One with a machine's many digits is rounded to three.
export function measured(value: number): string {
  const digits = String(value).split(".")[1]?.length ?? 0;
  if (digits <= 4) return formatNumber(value, 4);
  return Math.abs(value) >= 1000 ? formatNumber(value, 0) : formatNumber(Number(value.toPrecision(3)), 12);
}

// Returns "57.8 cm", "< 5 mg/L".
export function quantity(value: unknown): string {
  const amount = number(value, "value");
  if (amount === undefined) return "";
  return [text(value, "comparator"), measured(amount), unit(value)].filter(Boolean).join(" ").replace(" %", "%");
}

export function range(value: unknown): string {
  const [low, high] = [at(value, "low"), at(value, "high")];
  const [least, most] = [number(low, "value"), number(high, "value")];
  if (least !== undefined && most !== undefined) return [`${measured(least)}–${measured(most)}`, unit(high) || unit(low)].join(" ").trim();
  if (least !== undefined) return `≥ ${quantity(low)}`;
  return most === undefined ? text(value, "text") : `≤ ${quantity(high)}`;
}

// Returns a day, a month or a year as it was written; the time of day is left out.
export function day(value: unknown): string {
  const written = text(value);
  return /^\d{4}(-\d\d){0,2}/.test(written) ? formatDay(written.slice(0, 10)) : written;
}

export function period(value: unknown): string {
  const [start, end] = [day(at(value, "start")), day(at(value, "end"))];
  if (!start || !end || start === end) return start || (end && say("until", { day: end }));
  return `${start} – ${end}`;
}

// Returns a person's name: 王小明, and not 小明 王.
export function humanName(value: unknown): string {
  const names = all(value);
  const name = ["official", "usual"].map((use) => names.find((one) => text(one, "use") === use)).find(Boolean) ?? names[0];
  const given = all(name, "given")
    .map((one) => text(one))
    .filter(Boolean);
  const family = text(name, "family");
  if (text(name, "text")) return text(name, "text");
  if (/^\p{Script=Han}+$/u.test(family + given.join(""))) return family + given.join("");
  const [before, after] = [all(name, "prefix"), all(name, "suffix")].map((some) => some.map((one) => text(one)));
  return [...before!, ...given, family, ...after!].filter(Boolean).join(" ");
}

// Returns what a resource is called, without saying more of it.
export function nameOf(resource: Resource | undefined, bundle: Bundle): string {
  if (!resource) return "";
  const person = firstOf(humanName(at(resource, "name")), text(resource, "name"));
  const role = at(resource, "practitioner"); // of a PractitionerRole, which has no name of its own
  if (role) return firstOf(text(role, "display"), humanName(at(bundle.find(role), "name")));
  const things = ["code", "vaccineCode", "medicationCodeableConcept", "type"].map((member) => concept(at(resource, member)));
  return firstOf(person, ...things, text(resource, "title"), text(resource, "description"));
}

// Returns the name of what a reference names; empty: nobody says what it is.
export function reference(value: unknown, bundle: Bundle, from?: Resource): string {
  return withoutTag(firstOf(text(value, "display"), nameOf(bundle.find(value, from), bundle)));
}

export function references(values: unknown[], bundle: Bundle, from?: Resource): string {
  return joined([...new Set(values.map((value) => reference(value, bundle, from)))]);
}

// Returns XHTML's words, a block a line.
export function narrative(html: unknown): string {
  const entities: Record<string, string> = { lt: "<", gt: ">", amp: "&", quot: '"', apos: "'", nbsp: " " };
  return text(html)
    .replace(/\s+/g, " ")
    .replace(/<(style|script|title)\b.*?<\/\1>/gi, "")
    .replace(/<br[^>]*>|<\/(p|div|li|tr|h\d|table|caption)>/gi, "\n")
    .replace(/<\/t[dh]>/gi, "  ")
    .replace(/<[^>]*>/g, "")
    .replace(/&#x([0-9a-f]{1,6});/gi, (_, code: string) => String.fromCodePoint(Math.min(parseInt(code, 16), 0x10ffff)))
    .replace(/&#(\d{1,7});/g, (_, code: string) => String.fromCodePoint(Math.min(Number(code), 0x10ffff)))
    .replace(/&(\w+);/g, (whole, name: string) => entities[name] ?? whole)
    .replace(/ *\n\s*/g, "\n")
    .trim();
}
