// A page is about the person whom its address names, says so, and shows nothing that is known to be old.
import assert from "node:assert/strict";
import { readdir } from "node:fs/promises";
import { test } from "node:test";
import { load } from "./load.mjs";

const { addressOf, addressTo, hear, isAddressed, parse, setLanguage, speakOf, visit, wordsOf } = await load("../test/person.ts");

const [nora, leo] = ["wallet-11111111-aaaa", "wallet-22222222-bbbb.1"];

function open(address) {
  globalThis.location = new URL(address, "https://h1.example/wallet/");
}
globalThis.history = { replaceState: (_state, _title, address) => open(address) };

test("an address keeps its page only for the person whom it names", () => {
  const after = (address, isAlone = false) => {
    open(address);
    addressTo(nora, isAlone);
    return location.search + location.hash;
  };
  assert.equal(after("#/@11111111/health/add"), "#/@11111111/health/add");
  for (const address of ["#/@22222222/health/add", "#/health/add", "", `?person=${nora}`]) assert.equal(after(address), "#/@11111111/");
  assert.equal(after("#/@22222222/health/add", true), "#/@11111111/");
  assert.equal(after("#/health/add", true), "#/@11111111/health/add");
  assert.equal(after("#a-front-desks-code"), "#a-front-desks-code");
  assert.deepEqual(parse(addressOf("records", "h1:2.1")), ["records", "h1:2.1"]);
});

test("a link and a notification name one person", () => {
  const named = (address) => {
    open(address);
    return [nora, leo].filter(isAddressed);
  };
  assert.deepEqual(["#/@22222222/health", `?person=${leo}`, "#/health"].map(named), [[leo], [leo], []]);
});

test("no text calls a child's records the reader's", async () => {
  const files = await readdir(new URL("../src/words/", import.meta.url));
  const tables = await Promise.all(files.map(async (file) => (await load(`words/${file}`)).table ?? {}));
  const texts = tables.flatMap((table) => Object.values(table));
  const said = (text) => wordsOf({ text }).say("text");
  const [add, password] = [
    ["Add to my records", "添加到我的病历"],
    ["Your password", "您的密码"],
  ];
  speakOf({ name: "Leo {$&}", representative: {} });
  for (const [language, expected] of [
    ["zh", ["添加到Leo {$&}的病历", "您的密码"]],
    ["en", ["Add to Leo {$&}'s records", "Your password"]],
  ]) {
    setLanguage(language);
    assert.deepEqual([add, password].map(said), expected);
    for (const text of texts) assert.doesNotMatch(said(text), /\b(your|my) (\w+ )?records|[您我]的(全部)?病历/i);
  }
  speakOf({ name: "Nora", representative: null });
  assert.equal(said(add), "Add to my records");
});

test("a page that was visited before is loading if there was news since", async () => {
  globalThis.document = {};
  assert.deepEqual(await visit(4), ["loading", 4]);
  assert.deepEqual(await visit(4), [4]);
  hear({ news: 1 });
  assert.deepEqual(await visit(3), ["loading", 3]);
});
