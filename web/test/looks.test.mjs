import assert from "node:assert/strict";
import test from "node:test";
import { load } from "./load.mjs";

const { joinPages, withoutRepeated } = await load("patient/looks.ts");

const read = (time, records, more) => ({
  kind: "consented",
  doctor: "dr-lee",
  hospital: "h1",
  grant: "g",
  concern: "",
  time,
  records,
  ...more,
});
const sizes = (accesses) => joinPages(accesses).map((one) => one.records.length);

test("the pages of one look are one entry", () => {
  assert.deepEqual(sizes(Array.from({ length: 80 }, (_, i) => read(100_000 - 1000 * i, [`h1:${i}.1`]))), [80]);
});

test("another reader, a concern, a later look and a second read stay apart", () => {
  for (const more of [{ doctor: "dr-kim" }, { concern: "other_records" }, { time: 700_000 }, { records: ["h1:1.1"] }])
    assert.deepEqual(sizes([read(2, ["h1:2.1"], more), read(1, ["h1:1.1"])]), [1, 1]);
});

test("an unanswered request is a concern until all its records were read", () => {
  const asked = read(1, ["h1:1.1", "h1:2.1"], { concern: "not_answered" });
  assert(withoutRepeated([asked, read(2, ["h1:1.1"], { in_log: true })]).includes(asked));
  assert(!withoutRepeated([asked, read(2, asked.records, { in_log: true })]).includes(asked));
});
