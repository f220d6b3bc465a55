// Counts how many allergies, medicines, results and vaccinations of some files reach the chart (docs/reference/measurements.md).
//   node bench/chart_coverage.mjs PROGRAM FOLDER…
// Runs `emr chart FILE --json` on each file. Prints each entry that did not arrive, and fails if the chart was silent about one.
import { spawnSync } from "node:child_process";
import { readdirSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { statedEntries } from "./stated_entries.mjs";

const [program, ...folders] = process.argv.slice(2);
if (folders.length === 0) throw new Error("usage: node bench/chart_coverage.mjs PROGRAM FOLDER…");

const sections = {
  allergies: ["allergies", "past_allergies"],
  medicines: ["medicines", "paused_medicines", "stopped_medicines", "planned_medicines", "past_medicines", "alerts"],
  // A device's settings and a problem's details are notes on their lines.
  results: ["results", "vital_signs", "implants", "problems", "pregnancy", "past_problems", "other_entries"],
  vaccinations: ["immunizations", "other_entries"],
};
const plain = (text) => text.toLowerCase().replace(/\s+/g, " ").trim();
const isUnread = (line) => line.name.startsWith("Unread part");
// Some systems fill an empty section with an entry such as "No medication data is applicable".
const isPlaceholder = ({ codes, names }) => codes.length === 0 && names.length > 0 && names.every((name) => /^(no |#no)/i.test(name));

function described(line) {
  const texts = [line.text, ...line.warnings, ...line.notes, ...line.earlier.map((one) => one.text)];
  const text = plain(texts.join(" "));
  return { text, codes: line.codes.map((one) => one.code), numbers: new Set(text.match(/\d+(\.\d+)?(e[-+]?\d+)?/g)?.map(Number)) };
}

// The chart rounds what has more digits than any instrument gives.
const isNumberOf = (shown, value) =>
  shown === Math.abs(value) || (/\.\d{6}/.test(value) && shown === Number(Math.abs(value).toPrecision(4)));

// A line shows an entry if it has its code or its name, and the number of a result.
const shows = (line, entry) =>
  (entry.codes.some((code) => line.codes.includes(code)) || entry.names.some((name) => line.text.includes(plain(name)))) &&
  (entry.value === undefined || [...line.numbers].some((one) => isNumberOf(one, entry.value)));

function measure(file, counts) {
  const stated = statedEntries(readFileSync(file, "utf8"));
  const { summary, failed } = JSON.parse(
    spawnSync(program, ["emr", "chart", file, "--json"], { encoding: "utf8", maxBuffer: 1 << 30 }).stdout,
  );
  for (const [kind, keys] of Object.entries(sections)) {
    const lines = keys.flatMap((key) => summary[key]);
    const read = lines.filter((line) => !isUnread(line)).map(described);
    const isWarned =
      failed.length > 0 || summary.gaps.some((gap) => gap.includes("refused entry")) || [...lines, ...summary.other_entries].some(isUnread);
    counts[kind] ??= { stated: 0, arrived: 0, unread: 0, placeholder: 0, silent: 0 };
    for (const entry of stated.filter((one) => one.kind === kind)) {
      const otherwise = isPlaceholder(entry) ? "placeholder" : isWarned ? "unread" : "silent";
      const outcome = read.some((line) => shows(line, entry)) ? "arrived" : otherwise;
      counts[kind].stated += 1;
      counts[kind][outcome] += 1;
      if (outcome !== "arrived") console.error(`${file}: ${outcome}: ${JSON.stringify(entry)}`);
      if (outcome === "silent") process.exitCode = 1;
    }
  }
}

for (const folder of folders) {
  const counts = {};
  const files = readdirSync(folder);
  for (const file of files) measure(join(folder, file), counts);
  console.log(`${basename(folder)}: ${files.length} files`);
  console.table(counts);
}
