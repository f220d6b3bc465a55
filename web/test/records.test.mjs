// What a chart and a record's view draw of the program's reports, and how attachments are decoded.
import assert from "node:assert/strict";
import { test } from "node:test";
import { chart, entry, shown } from "./chart_fixture.mjs";
import { load } from "./load.mjs";

const { decodeBase64, textOf } = await load("records/documents.ts");
const { runsOf } = await load("records/record_view.tsx");
const { drawChart, drawRecord } = await load("../test/draw.tsx");

function assertInOrder(text, parts) {
  let from = 0;
  for (const part of parts) {
    from = text.indexOf(part, from);
    assert.ok(from >= 0, `"${part}" is missing or out of order in: ${text}`);
  }
}

test("a chart shows the patient, its completeness, and then the urgent sections", () => {
  const { text } = drawChart(chart);
  assertInOrder(text, [
    chart.patient.line,
    "may be incomplete",
    "h3 did not answer.",
    "Difficult airway",
    "Implants",
    "None found.",
    "Penicillin",
  ]);
  assert.doesNotMatch(drawChart({ ...chart, is_complete: true }).text, /may be incomplete/);
});

test("labels, warnings and the parts of a dose are never folded", () => {
  assertInOrder(drawChart(chart).text, [
    "can be life-threatening",
    "h2 says that this was stopped.",
    "Amount",
    "15 mg",
    "How often",
    "every Monday",
  ]);
});

test("a result shows its last three values with links, and other earlier entries are folded", () => {
  const { text, links } = drawChart(chart);
  assertInOrder(text, ["Earlier entries (1)", "112 mmol/L", "121 mmol/L", "122 mmol/L", "123 mmol/L", "Earlier entries (2)"]);
  assert.doesNotMatch(text, /124 mmol|Methotrexate 10 mg/);
  assert.deepEqual(links, [...Array(5).fill("h1:1.1"), "h2:1.1", "h2:1.2", "h2:1.3"]);
});

test("the program decides which sections there are", () => {
  const { text } = drawChart(chart);
  assertInOrder(text, ["Family history (1)", "Records that are not in this summary (2)"]);
  assert.doesNotMatch(text, /Pregnancy|Procedures/);
});

test("a record says first that it is not current", () => {
  assert.match(drawRecord(shown).text, /^This record was withdrawn.*another patient/);
  assert.match(drawRecord({ ...shown, status: "corrected" }).text, /^This record was corrected/);
  assert.match(drawRecord({ ...shown, status: "unknown" }).text, /^It is not known/);
  assert.match(drawRecord({ ...shown, status: "current", status_text: "" }).text, /^Patient/);
});

test("a result in a table keeps its time, labels, notes and parts", () => {
  assertInOrder(drawRecord(shown).text, [
    "Sodium",
    "08:00 UTC",
    "112 mmol/L",
    "critically low",
    "135 to 145",
    "Sitting",
    "Systolic",
    "青霉素过敏",
  ]);
});

test("tables and lists keep the order of their entries", () => {
  const entries = ["1", "2", "", "3"].map((value) => entry("", { value }));
  assert.deepEqual(runsOf(entries), [entries.slice(0, 2), [entries[2]], [entries[3]]]);
});

test("an attachment's text is read in any usual encoding, and markup becomes text", () => {
  assert.equal(textOf(Buffer.from("c7e0c3b9cbd8", "hex"), "text/plain"), "青霉素");
  assert.equal(textOf(Buffer.from("\ufeff青霉素", "utf16le"), "text/plain"), "青霉素");
  const page = "<div><p>Takes &lt;5 mg&gt; of<br/>iron</p><script>alert(1)</script><ul><li>daily</li></ul></div>";
  assert.equal(textOf(Buffer.from(page), "text/html"), "Takes <5 mg> of\niron\ndaily");
  assert.equal(textOf(Buffer.from("%PDF"), "application/pdf"), "");
  for (const data of ["", "no base64!"]) assert.equal(decodeBase64(data), undefined);
});
