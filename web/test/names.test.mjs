// What pages call hospitals and doctors, and how they reword the program's messages.
import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";
import { load } from "./load.mjs";

const { doctorName, hospitalName, plainWords, setDirectory, setLanguage, useColleagues } = await load("../test/names.ts");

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

test("a message keeps what happened", () => {
  for (const [message, plain = message] of [
    ["h1: hospital:h1#1: no node answered:\n  127.0.0.1:7013: nobody is there", "Riverside $&: no node answered:\n  nobody is there"],
    ["dr-lee.h1 could not read h1:1.2.", "Grace could not read 1.2 at Riverside $&."],
    ["/home/ann/my.backup is old: run caduceus patient backup --dir /home/ann", "“my.backup” is old"],
    ["没有备份。请运行 caduceus patient backup", "没有备份。"],
    ["central line, H1 blocker 5 mg/dL, 20 /min at 12:30: SNOMED 91936005 (grant_unknown)"],
    ["12:30: it ended"],
  ]) {
    assert.equal(plainWords(message), plain);
  }
});

test("none of the program's texts brings a command or a chain's name to a page", () => {
  const folder = new URL("../../src/client/words/", import.meta.url);
  const sources = readdirSync(folder).filter((name) => /phrases\.h$|_words\.cpp$/.test(name));
  const texts = sources.flatMap((name) => [...readFileSync(new URL(name, folder), "utf8").matchAll(/"((?:\\.|[^"\\\n])*)"/g)]);
  assert.ok(texts.length > 1000);
  const plain = texts.map(([, text]) => plainWords(text.replaceAll("\\n", "\n")));
  assert.deepEqual(
    plain.filter((text) => /\bcaduceus [a-z]|--[a-z]|\b(SUP|MED|[SM]blocks?)\b/.test(text)),
    [],
  );
});
