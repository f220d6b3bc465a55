// What pages call hospitals and doctors.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { doctorName, hospitalName, setDirectory, setLanguage, useColleagues, withDoctorName } = await load("../test/names.ts");

const doctor = (id, at, en, licensed_until = Infinity) => ({
  doctor: `doctor:${id}`,
  hospital: `hospital:${at}#1`,
  name: { en, zh: "" },
  licensed_until,
});
setDirectory({
  identity: "doctor:dr-lee.h1#1",
  hospitals: [
    { hospital: "hospital:h1#1", name: { en: "Riverside $&", zh: "河畔" } },
    { hospital: "hospital:central#1", name: { en: "", zh: "" } },
  ],
  doctors: [
    doctor("dr-lee.h1#1", "h1", "Grace"),
    doctor("z#1", "h1", "Gone", 0),
    doctor("z#2", "h1", "Zoe"),
    { ...doctor("kim#1", "h1", "", 0), profession: "nurse" },
    doctor("a#1", "central", "Al"),
  ],
});

test("a record that was signed with an account shows the doctor's name", () => {
  assert.deepEqual(["dr-lee.h1", "life-threatening"].map(withDoctorName), ["Grace", "life-threatening"]);
});

test("a name is in the page's language, or in the other one, or made of the identity", () => {
  const all = () => [hospitalName("h1"), hospitalName("hospital:st-mary#1"), ...["dr-lee.h1", "dr-new.h1", "z", "z#2"].map(doctorName)];
  setLanguage("zh");
  assert.deepEqual(all(), ["河畔", "St Mary 医院", "Grace", "New 医生", "Gone", "Zoe"]);
  setLanguage("en");
  assert.deepEqual(all(), ["Riverside $&", "Hospital St Mary", "Grace", "Dr New", "Gone", "Zoe"]);
});

test("a nurse is never called a doctor", () => assert.equal(doctorName("kim"), "Kim (nurse)"));

test("colleagues hold a licence, and those of one's own hospital come first", () => {
  assert.deepEqual(
    useColleagues().map((one) => one.doctor),
    ["doctor:z#2", "doctor:a#1"],
  );
});
