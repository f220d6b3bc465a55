// Imports each file of some folders by itself, and counts what was read of it (docs/reference/measurements.md).
//   node bench/documents.mjs BUILD FOLDER…
// Names each file that lacks something. Fails if an allergy section left no trace, or an original did not come back.
import { spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { basename, join } from "node:path";

const [build, ...folders] = process.argv.slice(2);
if (folders.length === 0) throw new Error("usage: node bench/documents.mjs BUILD FOLDER…");
const allergies = "48765-2";

const filesIn = (folder) =>
  readdirSync(folder, { withFileTypes: true }).flatMap((one) =>
    one.isDirectory() ? filesIn(join(folder, one.name)) : [join(folder, one.name)],
  );

// Finds allergy sections and segments without the product's readers.
function hasAllergySection(bytes) {
  const text = bytes
    .toString("latin1")
    .replaceAll("\0", "")
    .replace(/<!--.*?-->/gs, "");
  return new RegExp(`code\\s*=\\s*["']${allergies}|^(AL1|IAM)\\|`, "m").test(text);
}

function measure(file, out) {
  const { stderr } = spawnSync(join(build, "caduceus"), ["emr", "import", file, "--out", out], { encoding: "utf8" });
  if (!existsSync(join(out, "index.json"))) {
    console.error(stderr.trim());
    return { refused: true };
  }
  const bytes = readFileSync(file);
  const { records } = JSON.parse(readFileSync(join(out, "index.json"), "utf8"));
  const resources = records
    .filter((one) => one.media_type === "application/fhir+json")
    .flatMap((one) => JSON.parse(readFileSync(join(out, one.file), "utf8")).entry.map((entry) => entry.resource));
  const has = {
    title: records.every((one) => one.title !== basename(file) && !/^[\d -]*(Document|DICOM)$/.test(one.title)),
    date: records.every((one) => one.date),
    patient: records.every((one) => one.patient),
  };
  const sections = hasAllergySection(bytes);
  const coded = resources.some((one) => one.resourceType === "AllergyIntolerance");
  const unread = resources.some((one) => one.section?.some((section) => section.code?.coding[0].code === allergies));
  const original = resources.length > 0 ? Buffer.from(resources.at(-1).data ?? "", "base64") : readFileSync(join(out, records[0].file));
  const faults = { lost: sections && !coded && !unread, changed: records.length === 1 && !original.equals(bytes) };
  const notes = [
    ...Object.keys(has)
      .filter((key) => !has[key])
      .map((key) => `no ${key}`),
    ...Object.keys(faults).filter((key) => faults[key]),
  ];
  if (notes.length > 0) console.error(`${file}: ${notes.join(", ")}`);
  if (faults.lost || faults.changed) process.exitCode = 1;
  return {
    ...has,
    all: has.title && has.date && has.patient,
    sections,
    read: sections && coded && !unread,
    unread: sections && unread,
    ...faults,
  };
}

const table = {};
for (const folder of folders) {
  const row = { files: 0, refused: 0 };
  for (const file of filesIn(folder)) {
    const scratch = mkdtempSync(join(tmpdir(), "caduceus-documents-"));
    try {
      for (const [key, value] of Object.entries({ files: true, ...measure(file, join(scratch, "out")) }))
        row[key] = (row[key] ?? 0) + Number(value);
    } finally {
      rmSync(scratch, { recursive: true });
    }
  }
  table[basename(folder)] = row;
}
console.table(table);
