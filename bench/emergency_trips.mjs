// Counts the round trips in a row that a doctor waits for in an emergency: what `emergency open` and `emergency read --all`
// take with 500 ms between doctor and hospitals, less what they take without. The patient has 100 records at three hospitals.
//   node bench/emergency_trips.mjs BUILD
import assert from "node:assert/strict";
import { mkdirSync, writeFileSync } from "node:fs";
import { delayed, networkWith } from "../test/e2e/slow_links.mjs";
import { eventually } from "../tools/devnet/patience.mjs";
import { Devnet, forTest, miners, runAndReset } from "../tools/devnet/world.mjs";

const net = new Devnet(forTest("trips"));
const card = ["--patient", net.path("pat-a", "card")];
const [records, delay] = [100, 500];
const link = { delay: 0 };

async function prepare() {
  await net.up();
  for (const [i, doctor] of ["dr-lee", "dr-chen", "dr-garcia"].entries()) {
    const notes = net.path(`notes-${i}`);
    mkdirSync(notes);
    for (let n = i; n < records; n += 3) writeFileSync(`${notes}/${n}.txt`, `invented note ${n}`);
    await net.of("pat-a", "patient", "visit", "--hospital", `h${i + 1}`);
    await net.of(doctor, "doctor", "write", ...card, notes);
  }
  await net.of("pat-a", "patient", "biometrics", "enrol", "--scan", ...(await net.touches(1, "1-4")));
  await eventually("the index is written", async () => {
    const synced = await net.of("pat-a", "patient", "sync");
    return synced.anchored === records && synced.not_in_index === 0;
  });
}

// Returns the milliseconds of both commands.
async function emergency(doctor, touches) {
  const run = (...args) => net.of(doctor, "doctor", "emergency", ...args, ...net.withPin);
  const began = performance.now();
  const opened = await run("open", ...card, "--scan", ...touches, "--reason", "1");
  const between = performance.now();
  assert.equal((await run("read", "--case", opened.case, "--all", "--out", net.path(opened.case))).records.length, records);
  return [between - began, performance.now() - between];
}

async function count(name, doctor, where) {
  const touches = await net.touches(1, "5-6");
  await net.of(doctor, "doctor", "init", ...where, "--licence", net.path(`${doctor}.licence`));
  link.delay = delay;
  const far = await emergency(doctor, touches);
  link.delay = 0;
  const near = await emergency(doctor, touches);
  const [open, read] = far.map((ms, i) => Math.round((10 * (ms - near[i])) / delay) / 10);
  console.log(JSON.stringify({ name, open, read, ms_without_delay: near.map(Math.round) }));
}

await runAndReset(net, async () => {
  await prepare();
  const where = await networkWith(net, "delayed.json", (_hospital, address) => delayed(address, link));
  await count("a block of MED every 2 s", "dr-okafor", where);
  await Promise.all(miners.map((name) => net.daemon(name).stop()));
  await count("between two blocks of MED", "dr-lee", where);
  await net.down();
});
