// Every text that people read is there in both languages, with the same values in it.
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { test } from "node:test";
import { load } from "./load.mjs";

const folder = new URL("../src/words/", import.meta.url);
// English has forms for one and many, {n|record|records}, which Chinese does not need.
const places = (text) => [...new Set(text.match(/\{[^}|]*\}/g))].sort();

for (const file of await readdir(folder)) {
  const { table } = await load(`words/${file}`);
  if (!table) continue;
  test(`${file} is complete`, () => {
    for (const [key, [english, chinese]] of Object.entries(table)) {
      assert.ok(english && chinese, `${key} is empty in a language`);
      assert.match(chinese, /[\u4e00-\u9fff]|English/, `${key} has no Chinese`);
      assert.doesNotMatch(english, /\b(s?he|hers?|hi[ms])\b/i, `${key} assumes a gender`);
      assert.deepEqual(places(chinese), places(english), `${key} does not have the same values in both languages`);
    }
  });
}
