// Runs `./dev bench feed --against OLD_BUILD`: two programs import the same export in turns, each into a copy of one network.
//   node bench/feed/against.mjs NEW_BUILD OLD_BUILD [--patients N] [--copies N] [--rounds N]
// The old program makes the network, and its wallet has to find all of a patient's records after each import. Nothing runs Argon2id.
import assert from "node:assert/strict";
import { createCipheriv, createHash, randomBytes } from "node:crypto";
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { availableParallelism, tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { copyNetwork } from "../../tools/devnet/cache.mjs";
import { Devnet, hospitals, portsOfMyOwn } from "../../tools/devnet/world.mjs";
import { writeExport } from "./synthea.mjs";

const count = (fallback) => ({ type: "string", default: fallback });
const { values, positionals } = parseArgs({
  options: { patients: count("16"), copies: count("6"), rounds: count("3") },
  allowPositionals: true,
});
const [patients, copies, rounds] = [values.patients, values.copies, values.rounds].map(Number);
const isProgram = (build) => existsSync(join(build, "caduceus"));
if (positionals.length !== 2 || !positionals.every(isProgram) || ![patients, copies, rounds].every((n) => Number.isInteger(n) && n > 0)) {
  console.error("usage: ./dev bench feed --against OLD_BUILD [--patients N] [--copies N] [--rounds N]; OLD_BUILD has the program caduceus");
  process.exit(2);
}
const builds = { new: resolve(positionals[0]), old: resolve(positionals[1]) };
process.env.LD_PRELOAD = join(builds.new, "test", "libcheap_argon2.so");

const root = mkdtempSync(join(tmpdir(), "feed-"));
const exported = join(root, "export");
const port = portsOfMyOwn();
const networkOf = (name, build) => new Devnet({ dir: join(root, name), build, port, minerCount: 1 });
const person = { name: "Nora Vik", born: "1961-05-14", system: "urn:example:mrn" };

async function makeNetwork() {
  const net = networkOf("made", builds.old);
  const desk = (...args) => net.of("h1", "hospital", ...args);
  try {
    await net.up();
    await desk("identifiers", "--system", person.system);
    for (let p = 0; p < patients; ++p) {
      await net.of(`p${p}`, "patient", "start", (await desk("invite", "--role", "patient")).invitation);
      const { identity } = await net.of(`p${p}`, "patient", "status", "--offline");
      await desk("name-patient", "--patient", identity, "--known-as", person.name, "--born", person.born);
      await desk("bind-number", "--patient", identity, "--number", `MRN${p}`);
    }
  } finally {
    await net.down();
  }
}

/** Returns the processor ms of a process, or of its children that have ended. */
function cpuOf(pid, ofChildren = false) {
  const fields = readFileSync(`/proc/${pid}/stat`, "utf8").split(") ").at(-1).split(" ");
  const [user, system] = fields.slice(ofChildren ? 13 : 11).map(Number);
  return 10 * (user + system);
}

/** Returns the processor ms of a node in three seconds, which is longer than it lets a changed file wait. */
async function loadOf(pid) {
  const before = cpuOf(pid);
  await sleep(3000);
  return cpuOf(pid) - before;
}

/** The node's time includes the messages and analyses that follow the command, and leaves out what an idle node takes. */
async function measure(side) {
  const net = networkOf("copy", builds[side]);
  copyNetwork(join(root, "made"), net.dir, port);
  net.commandTimeout = 3_600_000;
  try {
    const started = Date.now();
    await Promise.all(hospitals.map((name) => net.start(name)));
    await net.waitForSup(started);
    const { pid } = net.daemon("h1");
    const idle = Math.min(await loadOf(pid), await loadOf(pid));
    const before = { command: cpuOf("self", true), node: cpuOf(pid), time: performance.now() };
    const { records, written } = await net.of("h1", "hospital", "import", exported);
    const seconds = (performance.now() - before.time) / 1000;
    const command = cpuOf("self", true) - before.command;
    for (let waits = 0; (await loadOf(pid)) > 2 * idle + 30; ++waits) assert.ok(waits < 200, "the node does not come to rest");
    const node = cpuOf(pid) - before.node - (idle * (performance.now() - before.time)) / 3000;
    const synced = await networkOf("copy", builds.old).of("p0", "patient", "sync");
    assert.equal(synced.records, records / patients, "the old wallet has not got every record");
    return { records, resources: written, seconds, command, node, cpu: command + node, messages: synced.letters };
  } finally {
    await net.reset();
  }
}

/** Returns the processor ms for parsing each resource once, and for hashing, encrypting and syncing the bytes as so many files. */
function floorOf(records) {
  const text = readdirSync(exported)
    .map((name) => readFileSync(join(exported, name), "utf8"))
    .join("");
  const bytes = Buffer.from(text);
  const size = Math.ceil(bytes.length / records);
  const folder = mkdtempSync(join(root, "floor-"));
  const before = process.cpuUsage();
  for (const line of text.trimEnd().split("\n")) JSON.parse(line);
  for (let at = 0; at < bytes.length; at += size) {
    const record = bytes.subarray(at, at + size);
    const sealed = createCipheriv("aes-256-gcm", randomBytes(32), randomBytes(12)).update(record);
    writeFileSync(join(folder, `${at}-${createHash("sha256").update(record).digest("hex")}`), sealed, { flush: true });
  }
  const { user, system } = process.cpuUsage(before);
  return (user + system) / 1000;
}

function report(runs) {
  const { records, resources } = runs.new[0];
  for (const run of [...runs.old, ...runs.new]) assert.deepEqual([run.records, run.resources], [records, resources]);
  // Other load only makes a figure worse, so the best round counts.
  const best = (side, key) => Math.min(...runs[side].map((run) => run[key]));
  const both = (key, figure) => {
    const [before, now] = [figure(best("old", key)), figure(best("new", key))];
    return { old: before, new: now, vs_old: now / before };
  };
  const print = (name, row) =>
    console.log(JSON.stringify({ name, ...row }, (_, one) => (typeof one === "number" && one % 1 ? Number(one.toPrecision(3)) : one)));
  const cores = availableParallelism();
  const floor = floorOf(records) / records;
  const cpu = both("cpu", (ms) => ms / records);
  const rate = both("seconds", (seconds) => records / seconds);
  print("import.size", { patients, records, resources, cores, rounds });
  print("import.cpu_ms_a_record", { ...cpu, floor, ratio: cpu.new / floor });
  for (const key of ["command", "node"])
    print(
      `import.${key}_cpu_ms_a_record`,
      both(key, (ms) => ms / records),
    );
  // The floor is the rate that the command and the node would reach with all cores busy.
  print("import.records_per_s", { ...rate, floor: (1000 * cores) / cpu.new, ratio: (rate.new * cpu.new) / (1000 * cores) });
  print(
    "import.resources_per_s",
    both("seconds", (seconds) => resources / seconds),
  );
  print(
    "import.resources_per_cpu_s",
    both("cpu", (ms) => (1000 * resources) / ms),
  );
  print(
    "import.messages_a_patient",
    both("messages", (messages) => messages),
  );
}

try {
  const numbers = Array.from({ length: patients }, (_, p) => `MRN${p}`);
  writeExport(exported, person, numbers, copies);
  await makeNetwork();
  const runs = { old: [], new: [] };
  for (let round = 0; round < rounds; ++round) {
    for (const side of round % 2 === 0 ? ["old", "new"] : ["new", "old"]) runs[side].push(await measure(side));
  }
  report(runs);
} finally {
  rmSync(root, { recursive: true, force: true });
}
