// Whose codes a wallet carries, and a change of password that stops at each step.
import assert from "node:assert/strict";
import { test } from "node:test";
import { load } from "./load.mjs";

const { carries, tiedTo } = await load("wallet/family_plan.ts");
const { decidePassword, settlePassword, stagePassword } = await load("wallet/password_change.ts");

const person = (name, by, ended = false) => ({ identity: `id ${name}`, name, members: [], representative: by && { name: by, ended } });

test("only the present representative carries a code, and is signed out with all whom they represent", () => {
  const all = [
    person("Rosa Marín"),
    person("Teo", "MARIN, Rosa"),
    person("Ana", "Rosa Marin"),
    person("Ida"),
    person("Kim", "Rosa Marin", true),
    person(""),
  ];
  const pairs = all.flatMap((holder) => all.filter((one) => carries(holder, one, all)).map((one) => [holder.name, one.name]));
  assert.deepEqual(pairs, [
    ["Rosa Marín", "Teo"],
    ["Rosa Marín", "Ana"],
  ]);
  assert.deepEqual(new Set(tiedTo(all[1], all)), new Set(all.slice(0, 3)));
  assert.deepEqual(tiedTo(all[3], all), [all[3]]);
});

test("a code that was included by hand follows new keys, but passes to no namesake", () => {
  const [holder, child] = [person("王芳"), person("王乐", "Fang Wang")];
  assert.equal(carries(holder, child, [holder, child]), false);
  holder.members.push({ identity: "earlier", name: child.name, code: "code" });
  assert.equal(carries(holder, child, [holder, child]), false);
  child.hasNewKeys = true;
  assert.equal(carries(holder, child, [holder, child]), true);
  assert.equal(carries(holder, child, [holder, child, { ...child, identity: "earlier" }]), false);
});

test("whenever a change of password stops, one secret opens all folders", async () => {
  const outcomes = [];
  for (let calls = 0; calls <= 12; ++calls) {
    let left = calls;
    const folders = [0, 1, 2].map(() => ({
      secret: "old",
      passkey: "",
      async ask(name, input, passphrase) {
        if (left-- <= 0) throw new Error("the tab is closed");
        if (name === "password-commit") this.secret = this.staged.passphrase;
        if (name.startsWith("password-")) this.staged = passphrase && { label: input, passphrase };
        else this[name] = input;
      },
    }));
    const start = async () => {
      const notes = folders.map((one) => one.password);
      for (const one of folders) if (one.staged) await settlePassword(one, one.staged.label, notes);
    };
    await stagePassword(folders, "new", "key")
      .then((label) => decidePassword(folders, label))
      .then(start)
      .catch(() => {});
    left = Infinity;
    await start();
    outcomes.push([...new Set(folders.map((one) => `${one.secret} ${one.passkey} ${!one.staged}`))].join());
  }
  assert.deepEqual(outcomes, [...Array(4).fill("old  true"), ...Array(9).fill("new key true")]);
});
