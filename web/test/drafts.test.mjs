// Drafts outlast reloads and outages, return only to their author, and never replace one another.
import assert from "node:assert/strict";
import { beforeEach, test } from "node:test";
import { load } from "./load.mjs";

const { DraftStore } = await load("drafts/store.ts");
const { actionOf, agentOf, draftInRow } = await load("doctor/chart/drafts.ts");

class FakeStorage {
  getItem(name) {
    return this[name] ?? null;
  }
  setItem(name, text) {
    this[name] = text;
  }
  removeItem(name) {
    delete this[name];
  }
}

const useBrowser = (storage) => Object.defineProperty(globalThis, "localStorage", { value: storage, configurable: true });
const note = actionOf("note");
let server;

beforeEach((context) => {
  context.mock.method(globalThis, "setTimeout", () => 0); // The tests say when a page saves.
  useBrowser(new FakeStorage());
  server = { rows: new Map(), isUp: true, presentIds: {} };
  globalThis.fetch = async (path, { body }) => {
    if (!server.isUp) throw new TypeError("Failed to fetch");
    const { known, form, text } = JSON.parse(body);
    if (path.endsWith("draft-save")) server.rows.set(form, { patient: known, form, text });
    const drafts = [...server.rows.values()].filter((one) => one.text);
    const listed = drafts.map((one) => ({ ...one, patient: server.presentIds[one.patient] ?? one.patient }));
    return new Response(JSON.stringify({ report: { drafts: listed } }));
  };
});

async function openPage(who = { key: "aa" }) {
  const page = new DraftStore(async () => ({ key: who.key.repeat(32), agent: agentOf({ identity: "doctor:lee#1" }) }));
  await page.sync();
  return page;
}

async function type(page, action, patient, fields) {
  page.edit(action, patient, fields);
  await page.save();
}

const texts = (page) => page.all().map((one) => one.fields.text);
const stateOfNote = (page) => page.stateOf(page.find(note, "nora"));

test("a note typed during an outage is encrypted in the browser, and moves to the agent afterwards", async () => {
  const page = await openPage();
  await type(page, note, "nora", { text: "Dizzy" });
  assert.equal(stateOfNote(page), "saved");
  server.isUp = false;
  await type(page, note, "nora", { text: "Dizzy since Monday" });
  assert.equal(stateOfNote(page), "in_browser");
  const stored = Object.entries(localStorage).flat();
  assert.equal(stored.length, 2);
  for (const one of stored) assert.doesNotMatch(one + Buffer.from(one, "hex"), /Dizzy|nora/);
  server.isUp = true;
  assert.deepEqual(texts(await openPage()), ["Dizzy since Monday"]);
  assert.deepEqual(Object.keys(localStorage), []);
  assert.deepEqual(texts(await openPage()), ["Dizzy since Monday"]);
});

test("only the author gets a draft back, even in a page that stays open", async () => {
  const who = { key: "aa" };
  const page = await openPage(who);
  await type(page, "answer 1", undefined, { text: "Ann's" });
  who.key = "bb";
  await page.load();
  assert.deepEqual(texts(page), []);
  await type(page, "answer 1", undefined, { text: "Bob's" });
  assert.deepEqual(texts(await openPage({ key: "aa" })), ["Ann's"]);
  assert.deepEqual(texts(await openPage({ key: "bb" })), ["Bob's"]);
});

test("each action on each entry has its own draft", async () => {
  const page = await openPage();
  const forms = [
    ["resolve", { entry: "gout", ends: "wrong_patient", reason: "another patient's" }],
    ["resolve", { entry: "gout", ends: "problems", reason: "healed" }],
    ["stop", { entry: "ramipril", ends: "medicines", reason: "cough" }],
    ["stop", { entry: "aspirin", ends: "medicines", reason: "bleeding" }],
  ];
  for (const [form, fields] of forms) await type(page, actionOf(form, fields), "nora", fields);
  const later = await openPage();
  for (const [form, fields] of forms) {
    assert.deepEqual(later.find(actionOf(form, fields), "nora").fields, fields);
    assert.equal(later.find(actionOf(form, fields), "walter"), undefined);
  }
});

test("a draft that has ended returns in no tab, even if it ended during an outage", async () => {
  const page = await openPage();
  await type(page, note, "nora", { text: "Dizzy" });
  await type(page, "answer 1", undefined, { text: "Sorry" });
  const otherTab = await openPage();
  assert.equal(texts(otherTab).length, 2);
  server.isUp = false;
  await type(page, note, "nora", {});
  await type(page, "answer 1", undefined, {});
  server.isUp = true;
  assert.deepEqual(texts(await openPage()), []);
  await otherTab.sync();
  assert.deepEqual(texts(otherTab), []);
  assert.deepEqual(Object.keys(localStorage), []);
});

test("what an outage left at one computer does not replace later work at another", async (context) => {
  let now = 1000;
  context.mock.method(Date, "now", () => ++now);
  const first = localStorage;
  const page = await openPage();
  await type(page, note, "nora", { text: "begun" });
  server.isUp = false;
  await type(page, note, "nora", { text: "begun, old" });
  await type(page, note, "walter", { text: "first note" });
  server.isUp = true;
  useBrowser(new FakeStorage());
  const elsewhere = await openPage();
  await type(elsewhere, note, "nora", { text: "begun, new" });
  await type(elsewhere, note, "walter", { text: "second note" });
  useBrowser(first);
  assert.deepEqual(texts(await openPage()), ["second note", "begun, new", "first note"]);
});

test("a draft stays in its open form when the patient gets new keys", async () => {
  const page = await openPage();
  await type(page, note, "nora", { text: "Dizzy" });
  server.presentIds.nora = "nora2";
  await page.sync();
  await type(page, note, "nora", { text: "Dizzy since Monday" });
  await page.sync();
  assert.deepEqual(texts(page), ["Dizzy since Monday"]);
  for (const id of ["nora", "nora2"]) assert.equal(page.find(note, id).fields.text, "Dizzy since Monday");
});

test("a draft that nothing has stored says so", async (context) => {
  const page = await openPage();
  context.mock.method(FakeStorage.prototype, "setItem", () => assert.fail("The storage is full."));
  server.isUp = false;
  await type(page, note, "nora", { text: "Dizzy" });
  assert.equal(stateOfNote(page), "not_saved");
  server.isUp = true;
  await page.sync();
  assert.equal(stateOfNote(page), "saved");
});

test("the drafts of release 0.4.0 open, and end", async () => {
  const fields = { entry: "ramipril", name: "Ramipril", ends: "medicines", reason: "cough", time: "2026-11-30T14:05:00+08:00" };
  server.rows.set("stop", { patient: "nora", form: "stop", text: JSON.stringify(fields) });
  const page = await openPage();
  const action = actionOf("stop", { entry: "ramipril", ends: "medicines" });
  assert.deepEqual(page.find(action, "nora").fields, fields);
  await type(page, action, "nora", {});
  assert.deepEqual((await openPage()).all(), []);
  const plain = draftInRow({ patient: "nora", form: "note", text: "Dizzy" });
  assert.deepEqual([plain.action, plain.fields], [note, { text: "Dizzy" }]);
});
