// What the Summary and the timeline make of medicines, stays, open orders and reports.
import assert from "node:assert/strict";
import { test } from "node:test";
import { chart, entry, line, shown } from "./chart_fixture.mjs";
import { load } from "./load.mjs";

const { drawChart, drawRecord, drawRecordList, drawRow, drawSummary } = await load("../test/draw.tsx");
const { timelineRows } = await load("doctor/chart/timeline_rows.ts");

const listed = (headline, more) => line(headline, { detail: "", status: "current", is_on_summary: true, ...more });
const past = { date: "2020-09-22", when: "2020-09-22" };
const visit = (id, more) => ({
  id,
  record: `h2:${id}`,
  hospital: "h2",
  title: "Oncology visit",
  start: "2020-09-07",
  end: "2020-09-07",
  is_admission: false,
  diagnoses: [],
  letters: [],
  ...more,
});
const summaryOf = (changes) => drawSummary({ ...chart, left_out: [], ...changes });
const countIn = (text, part) => text.split(part).length - 1;

test("a medicine's row has its dose and warnings, and opens to its history", () => {
  const earlier = [{ text: "apixaban (ELIQUIS) 2.5 mg", when: "2020-09-14", record: "h2:1.1" }];
  const medicine = listed("Apixaban 2.5 mg", { detail: "twice a day", warnings: ["another dose at Northgate"], earlier });
  const closed = summaryOf({ medicines: [medicine] }).text;
  assert.match(closed, /Apixaban 2\.5 mg twice a day another dose at Northgate/);
  assert.doesNotMatch(closed, /ELIQUIS/);
  const { text, links } = drawRow(medicine, "medicines");
  assert.match(text, /14 Sept? 2020 apixaban \(ELIQUIS\)/);
  assert.ok(links.some((link) => link.endsWith("h2%3A1.1")));
});

test("the date of a stopped medicine says that it is the stop's", () => {
  const stop = listed("Warfarin", { ...past, status: "stopped", labels: ["stopped", "reason: bleed"] });
  assert.match(drawRow(stop, "stopped_medicines").text, /^Warfarin reason: bleed\s+stopped 22 Sept? 2020/);
  assert.match(drawRow({ ...stop, date: "", when: "undated" }, "stopped_medicines").text, /^Warfarin stopped reason: bleed\s+undated/);
});

test("neighbours in running text share their remarks, and others keep their own", () => {
  const ended = (name, label) => listed(name, { ...past, status: "past", is_running_text: true, labels: [label] });
  const medicines = [ended("Heparin", "on the ward"), ended("Oxycodone", "on the ward"), ended("Amoxicillin", "finished")];
  assert.match(summaryOf({ medicines }).text, /Heparin, Oxycodone 2020, on the ward · Amoxicillin 2020, finished/);
});

test("a result's range is not on the Summary until its row is opened", () => {
  const sodium = listed("Sodium: 112 mmol/L", { value: "112 mmol/L", range: "135 to 145" });
  assert.doesNotMatch(summaryOf({ results: [sodium] }).text, /135 to 145/);
  assert.match(drawRow(sodium, "results").text, /Reference range135 to 145/);
});

test("a stay's row has its dates, its diagnoses and a link to its letter, for the doctor and the patient", () => {
  const letters = [{ record: "letter", title: "Discharge summary" }];
  const stay = visit("s", { title: "Hospital stay", end: "2020-09-14", is_admission: true, diagnoses: ["Ulcer", "Anaemia"], letters });
  for (const { text, links } of [summaryOf({ visits: [stay] }), drawChart({ ...chart, visits: [stay], stays: [stay] })]) {
    assert.match(text, /Stays and visitsHospital stay 7 Sept? 2020 – 14 Sept? 2020 · .*H2.*Ulcer · Anaemia · Discharge summary/);
    assert.ok(links.some((link) => link.endsWith("letter")));
    assert.doesNotMatch(text, /Older hospital stays|earlier stay/);
  }
  assert.match(drawChart({ ...chart, stays: [stay] }).text, /Older hospital stays \(1\)/);
});

test("ten times as many visits take no more rows, and no diagnosis or stay vanishes", () => {
  for (const count of [39, 390]) {
    const visits = Array.from({ length: count }, (_, i) => visit(`v${i}`, { diagnoses: ["Myeloma", `Finding ${i % 20}.`] }));
    visits.push(visit("s", { title: "Hospital stay", is_admission: true }));
    const { text } = summaryOf({ visits });
    assert.deepEqual([countIn(text, "Oncology visit"), countIn(text, "Myeloma"), countIn(text, "Hospital stay")], [3, 3, 1]);
    for (let i = 0; i < 20; ++i) assert.equal(countIn(text, `Finding ${i}.`), 1);
    assert.ok(text.includes(`${count - 3} earlier stays and visits`));
  }
});

test("open orders have a heading of their own, apart from care that was withheld", () => {
  const others = [listed("Nil by mouth", { is_running_text: true }), listed("Flu vaccine", { status: "not-done" })];
  const { text } = summaryOf({ other_entries: [...others, listed("Old diet", { is_on_summary: false })] });
  assert.match(text, /Open orders, plans and goalsNil by mouth.*Other entriesFlu vaccine/);
  assert.doesNotMatch(text, /Old diet|Nil by mouth.*Nil by mouth/);
});

test("a report is a text with its lines below its title, and not a cell of a table", () => {
  const value = "FINDINGS:\nSkull: intact.\n\nIMPRESSION:\nSubdural haematoma.";
  const report = { name: "CT head", value, detail: "" };
  const headline = `CT head: ${value.replace(/\s+/g, " ")}`;
  const sections = [{ key: "results", title: "Results", is_folded: false, entries: [entry(headline, report)] }];
  const drawn = [
    drawRecord({ ...shown, view: { ...shown.view, sections } }),
    drawChart({ ...chart, results: [line(headline, report)] }),
    drawRow(line(headline, report), "documents"),
  ];
  for (const { text } of drawn) assert.deepEqual([countIn(text, value), countIn(text, "Skull"), countIn(text, "CT head")], [1, 1, 1]);
  assert.doesNotMatch(drawn[0].text, /TestResult/);
});

test("the timeline has a stay once with its records under it, and a search has every record by itself", () => {
  const record = (name, date, stay) => ({ record: name, date, stay });
  const records = [record("after", "2020-10-01", ""), record("letter", "2020-09-20", "s"), record("dose", "2020-09-08", "s")];
  const namesOf = (rows) => rows.map((row) => (row.stay ? row.records.map((one) => one.record) : row.record.record));
  assert.deepEqual(namesOf(timelineRows([visit("s", { end: "2020-09-14" })], records)), ["after", ["letter", "dose"]]);
  assert.deepEqual(namesOf(timelineRows([], records)), ["after", "letter", "dose"]);
});

test("a list marks a record of the patient's own, and not one from a hospital's system", () => {
  const record = { hospital: "h1", place: "1.1", heading: "Sodium", date: "2026-03-01", status: "current", excerpts: [] };
  assert.match(drawRecordList([{ ...record, origin: "patient" }]).text, /Provided by the patient/);
  assert.doesNotMatch(drawRecordList([{ ...record, origin: "system" }]).text, /system/);
});
