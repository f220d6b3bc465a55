// What the patient's pages work out by themselves, and what her wallet keeps in a browser.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { wholeOf } = await load("patient/emergency_access.tsx");
const { currentPath } = await load("patient/pages.tsx");
const { matching } = await load("patient/topic_choice.tsx");
const { datedHeading } = await load("patient/operations.ts");
const { tooLong } = await load("parts/form.tsx");
const { Log } = await load("wallet/log.ts");

test("a topic or a period never selects a sensitive or unread record", () => {
  const records = [
    { record: "a", date: "2026-03-01", topics: ["results"] },
    { record: "b", date: "2025-05-31", topics: ["results", "medicines"] },
    { record: "c", date: "2025-06-01", topics: ["documents"] },
    { record: "s", date: "2026-03-01", topics: ["results"], sensitive: true },
    { record: "u", date: "2026-03-01", topics: [], unread: true },
  ];
  const chosen = (topics, years) => matching(records, topics, years, new Date("2026-06-01")).map((one) => one.record).join("");
  assert.deepEqual([chosen(["results"], 0), chosen(["results"], 1), chosen([], 1), chosen([], 0)], ["ab", "a", "ac", ""]);
});

test("an emergency counts each record that was read once, and none that was only asked for", () => {
  const step = (kind, in_log, ...records) => ({ kind, in_log, records });
  const steps = [step("looked_up", true), step("opened", true), step("read", true, "a", "b"), step("read", true, "a"), step("read", false, "c")];
  assert.deepEqual(wholeOf(steps), step("read", true, "a", "b"));
  assert.equal(wholeOf(steps.slice(0, 2)).kind, "opened");
});

test("the addresses of earlier releases lead to today's pages", () => {
  const moved = { accesses: "home", safety: "account/recovery", "records/summary": "health/summary", "records/h1:1.2": "health/records/h1:1.2" };
  for (const [before, now] of Object.entries(moved)) assert.equal(currentPath(before.split("/")).join("/"), now);
});

test("a title's date is written for people", () => {
  assert.equal(datedHeading({ heading: "Check-up", date: "2026-11-30" }), "Check-up, 30 Nov 2026");
});

test("a text is as long as the protocol counts it", () => {
  assert.equal(tooLong("a".repeat(64), 64), "");
  assert.equal(tooLong("a".repeat(65), 64), "Please shorten this by 1 character.");
  assert.equal(tooLong("病".repeat(30), 64), "Please shorten this by 9 characters.");
});

// The log of a browser's wallet is tried on files that lose their power at every step.
// `power.steps` counts down with each byte that is written, each truncation and each flush.
function fileOf(bytes = [], power = { steps: Infinity }) {
  const step = () => assert.ok(power.steps-- > 0, "no power");
  return {
    bytes: [...bytes],
    flushed: [...bytes],
    getSize() { return this.bytes.length; },
    read(into) { return into.set(this.bytes), this.bytes.length; },
    write(given, { at }) { return given.forEach((byte, i) => (step(), (this.bytes[at + i] = byte))), given.length; },
    truncate(size) { step(), (this.bytes.length = size); },
    flush() { step(), (this.flushed = [...this.bytes]); },
  };
}

function textIn(files) {
  const log = new Log(...files);
  let text = "";
  for (let entry; (entry = log.read()); ) text += Buffer.from(entry);
  return text;
}

test("after a crash at any step it has what was flushed, and of the next entry all or nothing", () => {
  const story = [["append", "a"], ["append", "bb"], ["rewrite", "C"], ["append", "d"], ["rewrite", "E"], ["rewrite", ""], ["append", "f"]];
  const texts = ["", "a", "abb", "C", "Cd", "E", "", "f"];
  for (let steps = 0, done = 0; done < story.length; ++steps) {
    const power = { steps }, files = [fileOf([], power), fileOf([], power)];
    try {
      const log = new Log(...files);
      for (done = 0; done < story.length; ++done) log[story[done][0]](Buffer.from(story[done][1]));
    } catch (error) {
      assert.equal(error.message, "no power");
    }
    for (const kept of [["bytes", "bytes"], ["bytes", "flushed"], ["flushed", "bytes"], ["flushed", "flushed"]]) {
      const after = files.map((file, i) => fileOf(file[kept[i]]));
      const text = textIn(after);
      assert.ok(texts.slice(done, done + 2).includes(text), `${steps} steps, ${kept}: "${text}"`);
      new Log(...after).append(Buffer.from("z"));
      assert.equal(textIn(after), `${text}z`);
    }
  }
});

test("a changed byte before the last entry is named, and nothing is cut off", () => {
  const file = fileOf(), log = new Log(file, fileOf());
  for (const entry of ["one", "two"]) log.append(Buffer.from(entry));
  for (let at = 0; at < file.bytes.length / 2; ++at) {
    const changed = fileOf(file.bytes);
    changed.bytes[at] ^= 1;
    assert.throws(() => new Log(changed, fileOf()), { kind: "damaged" });
    assert.equal(changed.bytes.length, file.bytes.length);
  }
});

test("format 1 opens, and a later one is left alone", () => {
  const kept = (digits) => [fileOf(Buffer.from(digits, "hex")), fileOf()];
  assert.equal(textIn(kept("4341445709ba95490000000100000001000000046b657074")), "kept");
  assert.throws(() => textIn(kept("43414457b470f9870000000200000001000000046b657074")), { kind: "newer" });
});
