// How a patient finds a hospital in a long list.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { findHospitals } = await load("patient/hospitals.tsx");

test("a hospital is found by words of its name and address, in either language and without accents", () => {
  const listed = (id, en, zh, street) => ({ hospital: `hospital:${id}#1`, name: { en, zh }, address: { en: street, zh: "" } });
  const all = [listed("b", "Hôtel-Dieu", "", "1 Quay Road"), listed("a", "Riverside", "江滨医院", "9 Mill Road")];
  assert.deepEqual(findHospitals(all, " road HOTEL"), ["b"]);
  assert.deepEqual(findHospitals(all, "江滨"), ["a"]);
  assert.deepEqual(findHospitals(all, "hotel mill"), []);
  assert.deepEqual(findHospitals(all, ""), ["a", "b"]);
});
