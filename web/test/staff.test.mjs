// What the pages of a hospital's staff work out by themselves. A doctor's: whose a card is, which answers are new, what
// is read first. A desk's: who is meant, which day it was, and how a doctor is called.
import assert from "node:assert/strict";
import { File } from "node:buffer";
import { readFile } from "node:fs/promises";
import { test } from "node:test";
import { load } from "./load.mjs";

delete globalThis.BroadcastChannel; // the one between tabs would keep the test from ending
globalThis.File ??= File; // of Node 18

const { cardInText, ownerOf, plainName, shortId } = await load("doctor/identity.ts");
const { titled } = await load("doctor/title.ts");
const { newAnswers } = await load("doctor/home.tsx");
const { join, loadPages } = await load("doctor/reading.tsx");
const { found, keywordsOf } = await load("doctor/emergency_case.tsx");
const { usable } = await load("doctor/write.tsx");
const { actionWord } = await load("words/hospital_actions.ts");
const { nameIn } = await load("desk/people.ts");
const { instantsOf, monthOf } = await load("desk/period.ts");
const { doctorsName, signInName } = await load("desk/admission.tsx");

test("a card begins with its owner, as the protocol writes him", async () => {
  const { identities } = JSON.parse(await readFile(new URL("../../test/vectors/encodings.json", import.meta.url), "utf8"));
  const patient = identities.valid.find((one) => one.role === "patient");
  const card = new Uint8Array([...Buffer.from(patient.bytes, "hex"), 1, 2, 3]); // keys follow
  assert.equal(ownerOf(card), `patient:${patient.name}#${patient.key_version}`);
  for (const other of identities.valid.filter((one) => one.role !== "patient")) {
    assert.equal(ownerOf(new Uint8Array(Buffer.from(other.bytes, "hex"))), undefined, other.name);
  }
});

test("what is no card has no owner", () => {
  const bytes = (...all) => new Uint8Array(all);
  assert.equal(ownerOf(bytes()), undefined);
  assert.equal(ownerOf(bytes(3, 0, 0, 0)), undefined, "shorter than any card");
  assert.equal(ownerOf(bytes(3, 255, 255, 255, 255, 97, 0, 0, 0, 1)), undefined, "a length that is not there");
  assert.equal(ownerOf(bytes(3, 0, 0, 0, 1, 60, 0, 0, 0, 1)), undefined, "a name with a character that none has");
  assert.equal(ownerOf(new TextEncoder().encode("Dear colleague, I send you this letter.")), undefined);
});

test("identities are shown without role and version", () => {
  assert.equal(plainName("doctor:dr-lee.h1#2"), "dr-lee.h1");
  assert.equal(shortId("patient:d077e5ce11a4b0c95f3e#1"), "d077e5ce");
});

test("a title begins with a date, or has none", () => {
  assert.deepEqual(titled("2026-11-30 Discharge letter"), { date: "2026-11-30", title: "Discharge letter" });
  assert.deepEqual(titled("wound photo.png"), { date: "", title: "wound photo.png" });
  assert.deepEqual(titled(""), { date: "", title: "" });
  assert.deepEqual(titled("2026-11-30"), { date: "2026-11-30", title: "" });
});

const now = 1_000_000;
const grant = (more) => ({ grant: "g", question: "q", state: "in_force", uses: 3, uses_left: 3, ...more });
const question = (more) => ({ question: "q", asked: 10, until: now + 1, state: "denied", words: "", ...more });
const idsOf = (answers) => answers.map((one) => `${one.kind} ${one.id}`);

test("a yes is new until it is read, and a no until it is put away", () => {
  assert.deepEqual(idsOf(newAnswers([grant()], [question({ state: "granted" })], [], now)), ["yes g"]);
  for (const old of [{ uses_left: 2 }, { state: "expired" }, { state: "revoked" }, { state: "not_yet" }, { spends_uses: false, seen: true }, { team: "h1" }]) {
    assert.deepEqual(newAnswers([grant(old)], [], [], now), [], JSON.stringify(old));
  }
  assert.deepEqual(idsOf(newAnswers([], [question()], [], now)), ["no q"]);
  assert.deepEqual(newAnswers([], [question()], ["q"], now), [], "put away");
  assert.deepEqual(newAnswers([], [question({ until: now })], [], now), [], "he may not read by it any more");
  assert.deepEqual(newAnswers([], [question({ state: "waits" })], [], now), []);
});

test("the newest answer comes first, and what she gave unasked before all", () => {
  const grants = [grant({ grant: "old", question: "1" }), grant({ grant: "unasked", patient: "another", question: "0" })];
  const questions = [question({ question: "1", asked: 10, state: "granted" }), question({ question: "2", asked: 20 })];
  assert.deepEqual(idsOf(newAnswers(grants, questions, [], now)), ["yes unasked", "no 2", "yes old"]);
});

const record = (place, more) => ({ hospital: "h1", place, title: place, ...more });

test("a later reading adds what it brought, and takes what came from the missing", () => {
  const first = { records: [record("1.1")], missing: [record("1.2", { why: "h1 does not answer" }), record("1.3", { why: "erased" })] };
  const joined = join(first, { records: [record("1.2")], missing: [] });
  assert.deepEqual(
    joined.records.map((one) => one.place),
    ["1.1", "1.2"],
  );
  assert.deepEqual(
    joined.missing.map((one) => one.place),
    ["1.3"],
  );
  assert.equal(join(undefined, first), first);
});

const entry = (place, title, ...keywords) => {
  const date = /^\d{4}-\d\d-\d\d/.exec(title)?.[0] ?? "";
  return { hospital: "h1", place, title, date, keywords: date ? [title, ...keywords] : keywords };
};

test("every hospital's first page comes before any second one", async () => {
  const asked = [];
  const source = (name, pages) => async () => {
    asked.push(name);
    return { has_more: asked.filter((one) => one === name).length < pages, loaded: 1, waiting: 1 };
  };
  await loadPages("ann", [source("h1", 3), source("h2", 1), source("h3", 2)]);
  assert.deepEqual(asked, ["h1", "h2", "h3", "h1", "h3", "h1"]);
});

test("an emergency's records are found by their keywords", () => {
  const entries = [
    entry("1.1", "2026-03-14 Check-up", "Penicillin G", "Asthma"),
    entry("1.2", "2026-03-05 Discharge letter"),
    entry("1.3", "A record without a title (problems)", "problems"), // Only the index names it.
  ];
  assert.deepEqual(keywordsOf(entries[0]), ["Penicillin G", "Asthma"]);
  assert.deepEqual(keywordsOf(entries[2]), []);
  assert.deepEqual(
    found(entries, " PENI ").map((one) => one.place),
    ["1.1"],
  );
  assert.deepEqual(
    found(entries.reverse(), "").map((one) => one.place),
    ["1.1", "1.2", "1.3"],
    "the newest first",
  );
});

test("a file of which no record can be made keeps the others from nothing", () => {
  const files = ["a.json", "b c.json"].map((name) => ({ file: { name }, id: name }));
  const check = { failed: [{ source: "/var/sent-files/12/b c.json", why: "" }] };
  assert.deepEqual(
    usable(files, check).map((one) => one.id),
    ["a.json"],
  );
  assert.equal(usable(files, { failed: [] }).length, 2);
});

test("a card's code is the card, or says whose it is", async () => {
  const digits = "03 0000000a 61623132 2e2d 61623132 00000001 0102".replaceAll(" ", "");
  const shown = cardInText(` ${digits.toUpperCase()}\n`);
  assert.equal(shown.owner, "patient:ab12.-ab12#1");
  assert.deepEqual(new Uint8Array(await shown.card.arrayBuffer()), new Uint8Array(Buffer.from(digits, "hex")));
  assert.deepEqual(cardInText("patient:d077e5ce11a4b0c95f3e#1"), { owner: "patient:d077e5ce11a4b0c95f3e#1" });
  for (const other of ["", "0301", "doctor:dr-lee.h1#1", "https://h1.example/", "patient:<b>#1"]) assert.equal(cardInText(other), undefined, other);
});

const ann = { patient: "patient:d077e5ce11a4b0c95f3e#1", known_as: "Ann Lee", born: "1980-03-02" };
const other = { patient: "patient:aa00e5ce11a4b0c95f3e#1", known_as: "Anna $& Nowak" };
const nameless = { patient: "patient:0123456789abcdef0123#2", known_as: null };
const people = new Map([ann, other, nameless].map((one) => [one.patient, one]));

test("a patient without a name is not shown by number", () => {
  assert.equal(nameIn(people, ann.patient), "Ann Lee");
  assert.equal(nameIn(people, nameless.patient), "Name not on file");
  assert.equal(nameIn(people, "patient:ffffffffffffffffffff#1"), "…", "the node has not answered yet");
});

test("a period has whole local days, also when the clocks change", (context) => {
  const zone = Intl.DateTimeFormat().resolvedOptions().timeZone;
  context.after(() => Object.assign(process.env, { TZ: zone }));
  process.env.TZ = "Europe/Berlin";
  assert.deepEqual(monthOf(new Date("2026-12-31T23:30Z")), { from: "2027-01-01", to: "2027-01-31" });
  assert.deepEqual(monthOf(new Date("2028-03-31T12:00Z"), 1), { from: "2028-02-01", to: "2028-02-29" });
  const instants = Object.values(instantsOf({ from: "2026-10-25", to: "2026-10-25" })).map((one) => new Date(Number(one)).toISOString());
  assert.deepEqual(instants, ["2026-10-24T22:00:00.000Z", "2026-10-25T22:59:59.999Z"]);
});

test("a doctor's name has the characters that an identity can have", () => {
  assert.equal(doctorsName("dr-lee"), "dr-lee");
  assert.equal(doctorsName(" Dr. José  García "), "dr.-jose-garcia");
  assert.equal(doctorsName("王"), "", "it takes Latin letters");
  assert.equal(doctorsName("<img src=x>"), "img-src-x");
  assert.equal(doctorsName("x".repeat(99)).length, 64);
});

test("a doctor can be invited under a name that another hospital uses", () => {
  const doctors = [
    { doctor: "doctor:dr-chen#1", hospital: "hospital:h2#1" },
    { doctor: "doctor:dr-lee#1", hospital: "hospital:h1#1" },
  ];
  const names = ["dr-chen", "dr-lee", "dr-che"].map((one) => signInName(one, { identity: "hospital:h1#1", doctors }));
  assert.deepEqual(names, ["dr-chen.h1", "dr-lee", "dr-che"]);
});

test("the staff log has words for every change that the console or the demo makes", async () => {
  const types = await readFile(new URL("../src/api_types.ts", import.meta.url), "utf8");
  const changes = [...types.matchAll(/input: HospitalInputs\["(.+?)"\].*writes: true/g)].map(([, name]) => name);
  assert.ok(changes.includes("name-doctor"));
  assert.deepEqual(
    [...changes, "token make", "init"].filter((one) => !actionWord(one)),
    [],
  );
});
