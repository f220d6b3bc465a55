// The browser's check of a receipt, on the example that the program's own tests have, too.
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { test } from "node:test";
import { load } from "./load.mjs";

const { checkReceipt } = await load("chain/check/receipt.ts");
const { parseGenesis } = await load("chain/check/genesis.ts");
const kept = (name) => readFileSync(new URL(`../../test/receipts/${name}`, import.meta.url));

const genesis = parseGenesis(new Uint8Array(kept("genesis")));
const text = kept("record.receipt").toString();
const change = (work) => {
  const file = JSON.parse(text);
  work(file);
  return checkReceipt(JSON.stringify(file), genesis);
};
// Changes the character in the middle of a value.
const flip = (value) => {
  const at = value.length >> 1;
  return value.slice(0, at) + (value[at] === "0" ? "1" : "0") + value.slice(at + 1);
};

test("the kept example holds", () => {
  const found = checkReceipt(text, genesis);
  assert.equal(found.standing, "confirmed");
  assert.ok(found.signers.length >= genesis.founders.enough);
  assert.equal(found.terms.hospital.name, "h1");
});

test("one changed character is refused at its part", () => {
  for (const part of ["record", "block", "anchor"]) assert.equal(change((file) => (file[part] = flip(file[part]))).refused, part);
  assert.equal(change((file) => (file.salt = flip(file.salt))).refused, "record");
  for (const part of ["terms", "bundle"]) assert.equal(change(({ proof }) => (proof[part] = flip(proof[part]))).refused, "proof");
  assert.equal(change((file) => (file.version = 2)).refused, "version");
  assert.equal(change((file) => (file.epoch = 1)).refused, "epoch");
  assert.equal(change((file) => (file.network = flip(file.network))).refused, "network");
  assert.equal(change((file) => (file.title = "Healthy")).refused, "file");
  assert.equal(checkReceipt("{", genesis).refused, "file");
});

// The sum of three signatures has 48 bytes with BLS, and 193 as a list.
for (const [example, sum] of [["ordered", 48], ["listed", 193]]) {
  test(`so does the ${example} example, and neither of its certificates can be changed`, () => {
    const [ordering, file] = [parseGenesis(new Uint8Array(kept(`${example}/genesis`))), JSON.parse(kept(`${example}/record.receipt`))];
    const withAnchor = (anchor) => checkReceipt(JSON.stringify({ ...file, anchor }), ordering);
    assert.equal(withAnchor(file.anchor).standing, "confirmed");
    const certificates = 2 * 2 * (8 + 32 + 3 + sum); // digits, at the anchor's end
    for (let at = file.anchor.length - certificates; at < file.anchor.length; at += 13) {
      assert.equal(withAnchor(file.anchor.slice(0, at) + flip(file.anchor[at]) + file.anchor.slice(at + 1)).refused, "anchor", `at ${at}`);
    }
  });
}

test("without the hospitals' word a block may still lose its place", () => {
  const found = change((file) => {
    delete file.anchor;
    file.above = [];
  });
  assert.equal(found.standing, "open");
});

test("another consortium's list of hospitals does not do", () => {
  const bytes = new Uint8Array(kept("genesis"));
  bytes[5] ^= 1; // in its name
  assert.equal(checkReceipt(text, parseGenesis(bytes)).refused, "network");
  assert.throws(() => parseGenesis(bytes.slice(0, -5)));
});
