// A page is about the person whom its address names, says so, and shows nothing that is known to be old.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { addressOf, addressTo, hear, isAddressed, parse, say, setLanguage, subject, visit } = await load("../test/person.ts");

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

test("a text names the person for whom the reader acts", () => {
  const inBoth = (name) =>
    ["zh", "en"].map((language) => {
      subject.name = name;
      setLanguage(language);
      return say("document_send");
    });
  assert.deepEqual(inBoth("Leo"), ["添加到Leo的病历", "Add to Leo's records"]);
  assert.deepEqual(inBoth(""), ["添加到我的病历", "Add to my records"]);
});

test("a page that was visited before is loading if there was news since", async () => {
  globalThis.document = {};
  assert.deepEqual(await visit(4), ["loading", 4]);
  assert.deepEqual(await visit(4), [4]);
  hear({ news: 1 });
  assert.deepEqual(await visit(3), ["loading", 3]);
});
