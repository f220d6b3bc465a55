// What a chart and a record's view draw of the program's reports, and how attachments are decoded.
import assert from "node:assert/strict";
import { test } from "node:test";
import { chart, entry, line, shown } from "./chart_fixture.mjs";
import { load } from "./load.mjs";

const { decodeBase64 } = await load("records/documents.ts");
const { runsOf } = await load("records/record_view.tsx");
const { drawChart, drawRecord, drawRecordList } = await load("../test/draw.tsx");

function assertInOrder(text, parts) {
  let from = 0;
  for (const part of parts) {
    from = text.indexOf(part, from);
    assert.ok(from >= 0, `"${part}" is missing or out of order in: ${text}`);
  }
}

test("a chart shows the patient, its one warning, its sources, and then the urgent sections", () => {
  const { text } = drawChart(chart);
  assertInOrder(text, [
    "Ida Brennholt, born 2 Mar 1948",
    "h3 did not answer.",
    "Try again.",
    "Sources: h1, h3.",
    "Difficult airway",
    "Implants",
    "None found.",
    "Penicillin",
  ]);
  assert.doesNotMatch(drawChart({ ...chart, sources: { ...chart.sources, alert: null } }).text, /did not answer|incomplete/);
  assert.match(drawChart({ ...chart, unread_allergies: ["Allergy: Heparin"] }).text, /(Heparin\s+record unread, may be severe.*){2}/s);
});

const glanceOf = (changes) => /At a glance(.*)h3 did not answer/.exec(drawChart({ ...chart, ...changes }).text)[1];

test("the strip has the lines that the program has chosen for it, with their dates", () => {
  assertInOrder(glanceOf({}), ["Allergies", "Penicillin", "Difficult airway", "2026", "Sodium: 112 mmol/L", "critically low", "2026"]);
  assert.doesNotMatch(glanceOf({}), /Methotrexate|Implants|Latex/);
  assert.doesNotMatch(glanceOf({ results: [line("Lactate of years ago", { tone: "danger" })] }), /Lactate/);
});

test("the strip says that no allergy was found, and gives a denial with its warning", () => {
  assert.match(glanceOf({ allergies: [] }), /Allergies None found/);
  const denial = line("No known allergy", {
    text: "No known allergy — Some records are unread.",
    tone: "warning",
    warnings: ["Some"],
    is_in_banner: true,
  });
  assert.match(glanceOf({ allergies: [denial] }), /No known allergy — Some records are unread/);
});

test("the strip has an allergy's labels, so a suspected one does not look confirmed", () => {
  const suspected = line("Latex", { labels: ["unconfirmed"], tone: "warning", is_in_banner: true });
  assert.match(glanceOf({ allergies: [suspected] }), /Allergies Latex unconfirmed/);
});

test("a printed chart counts the values that it leaves out", () => {
  assert.match(drawChart(chart).text, /Earlier values not shown: 2/);
});

test("a record has the elements that no rule has worded only in a fold", () => {
  const entries = [entry("Sodium", { value: "140 mmol/L", elements: [["category", "laboratory"]] })];
  const { text } = drawRecord({ ...shown, view: { ...shown.view, sections: [{ key: "results", title: "Results", entries }] } });
  assert.match(text, /140 mmol\/L.*Further details in this record$/);
  assert.doesNotMatch(text, /category/);
});

test("only gaps are unfolded", () => {
  assert.doesNotMatch(drawChart(chart).text, /h1 answered/);
});

test("a folded section says that it holds a risk or a warning", () => {
  assertInOrder(drawChart(chart).text, ["Past allergies (1) high risk: Latex", "Other entries (1)", "1 needs attention"]);
});

test("a section that is not a list neither breaks the chart nor reads as empty", () => {
  for (const { key } of chart.sections) {
    for (const value of [undefined, null, 3, "text", {}]) assert.match(drawChart({ ...chart, [key]: value }).text, /could not be shown/);
  }
  assert.match(glanceOf({ allergies: undefined }), /Allergies This section could not be shown/);
});

test("labels, warnings and the parts of a dose are never folded", () => {
  assertInOrder(drawChart(chart).text, [
    "can be life-threatening",
    "Amount",
    "15 mg",
    "How often",
    "every Monday",
    "h2 says that this was stopped.",
  ]);
});

test("a result shows its last three values with links, and other earlier entries are folded", () => {
  const { text, links } = drawChart(chart);
  assertInOrder(text, ["Also recorded (1)", "112 mmol/L", "121 mmol/L", "122 mmol/L", "123 mmol/L", "Also recorded (2)"]);
  assert.doesNotMatch(text, /124 mmol|Methotrexate 10 mg/);
  assert.deepEqual(links, [...Array(9).fill("h1:1.1"), "h2:1.1", "h2:1.2", "h2:1.3"]);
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
    "08:00",
    "112 mmol/L",
    "critically low",
    "135 to 145",
    "Sitting",
    "Systolic",
    "A later record changes this.",
    "青霉素过敏",
  ]);
});

test("an entry that is not a result is not in a table", () => {
  assert.match(drawRecord(shown).text, /AlertsAdvance directive: refuses transfusion/);
});

test("tables and lists keep the order of their entries", () => {
  const entries = ["1", "2", "", "3"].map((value) => entry("", { value }));
  assert.deepEqual(runsOf(entries), [entries.slice(0, 2), [entries[2]], [entries[3]]]);
});

test("an attachment that is not base64 has no bytes", () => {
  for (const data of ["", "no base64!"]) assert.equal(decodeBase64(data), undefined);
});

test("a patient's list marks the records that the hospital has lost", () => {
  const record = { hospital: "h1", place: "1.1", heading: "Digoxin", date: "2026-03-01", origin: "doctor", excerpts: [] };
  const isMarked = (status, state = "anchored") => drawRecordList([{ ...record, status, state }]).text.includes("Lost by the hospital");
  assert.deepEqual(
    [isMarked("unknown"), isMarked("current"), isMarked("corrected"), isMarked("unknown", "erased")],
    [true, false, false, false],
  );
});
