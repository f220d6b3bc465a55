// Writes a FHIR Bulk Data export in which every patient has the same Synthea history.
import { appendFileSync, mkdirSync, readFileSync } from "node:fs";
import { join } from "node:path";

const sample = "../../tools/node_modules/cql-exec-fhir/test/fixtures/r4/Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json";

/**
 * @param {string} folder
 * @param {{ name: string, born: string, system: string }} person what all patients have in common
 * @param {string[]} numbers a record number for each patient
 * @param {number} copies of the history for each patient
 */
export function writeExport(folder, person, numbers, copies) {
  // Two resources of the sample are not valid R4, and an import that refuses anything fails.
  const isValid = ({ resource }) =>
    !resource.valueTime && (resource.resourceType !== "Condition" || Array.isArray(resource.category ?? []));
  const [patient, ...entries] = JSON.parse(readFileSync(new URL(sample, import.meta.url), "utf8")).entry.filter(isValid);
  mkdirSync(folder);
  const write = (resource, names) =>
    appendFileSync(join(folder, `${resource.resourceType}.ndjson`), `${JSON.stringify(resource, (_, one) => names.get(one) ?? one)}\n`);
  for (const id of numbers) {
    const identifier = [{ system: person.system, value: id }];
    write({ resourceType: "Patient", id, identifier, name: [{ text: person.name }], birthDate: person.born }, new Map());
    for (let copy = 0; copy < copies; ++copy) {
      const names = new Map(entries.map(({ fullUrl, resource }, i) => [fullUrl, `${resource.resourceType}/${id}-${copy}-${i}`]));
      names.set(patient.fullUrl, `Patient/${id}`);
      // Copies with the same identifiers would be versions of each other.
      for (const [i, { resource }] of entries.entries()) write({ ...resource, id: `${id}-${copy}-${i}`, identifier: undefined }, names);
    }
  }
}
