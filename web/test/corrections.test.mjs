// Which corrections the patient is asked to share.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { unsharedCorrections } = await load("patient/unshared_corrections.ts");

test("a doctor lacks the newest version of a corrected record, until it is shared", () => {
  const record = (place, status, by) => ({ hospital: "h1", place, status, state: "anchored", replaced_by: by ? `h1:${by}` : null });
  const records = [
    record("1.1", "corrected", "2.1"),
    record("2.1", "corrected", "3.1"),
    record("3.1", "current"),
    record("4.1", "withdrawn", "5.1"),
    record("5.1", "current"),
  ];
  const grant = (doctor, ...places) => ({ doctor, hospital: "h1", records: places });
  const grants = [grant("lee", "1.1", "2.1", "4.1"), grant("wu", "1.1"), grant("wu", "3.1")];
  assert.deepEqual([...unsharedCorrections(grants, records)], [["lee", ["h1:3.1"]]]);
});
