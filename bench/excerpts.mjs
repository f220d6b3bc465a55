// Runs `./dev bench excerpts`: what excerpts cost a hospital beside a program without them, and what a holder stores for a patient.
// The earlier program makes one network, and each program runs a copy of it at the same time. No miner runs while results are measured.
import assert from "node:assert/strict";
import { mkdtempSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { lastRelease, programOf, releases } from "../test/compat/releases.mjs";
import { untilExcerptsAreHeld } from "../test/e2e/excerpts.mjs";
import { mrn } from "../test/e2e/feeds/fhir.mjs";
import { allergy, diagnosis, medicine, order, UrgentCare } from "../test/e2e/urgent_care.mjs";
import { copyNetwork } from "../tools/devnet/cache.mjs";
import { until } from "../tools/devnet/patience.mjs";
import { inParallel } from "../tools/devnet/process.mjs";
import { hospitals, portsOfMyOwn } from "../tools/devnet/world.mjs";
import { runBenchmark } from "./command_line.mjs";
import { writeExport } from "./feed/synthea.mjs";

const usage = `Usage: ./dev bench excerpts [OPTIONS]
  --against RELEASE  the earlier program: a release's commit, or a folder that has its caduceus [${lastRelease}]
  --patients N       who have an emergency card, and get the results [64]
  --rounds N         for each median [3]
docs/reference/measurements.md says what each row means.`;

// A hospital looks at a changed patient's excerpt within its interval of publishing, which is one second in a devnet.
const restMs = 5000;

function readOptions(args) {
  const text = (value) => ({ type: "string", default: value });
  const options = { against: text(lastRelease), patients: text("64"), rounds: text("3"), help: { type: "boolean", short: "h" } };
  const { values } = parseArgs({ args, options });
  const count = (name) => {
    if (!/^[1-9]\d{0,3}$/.test(values[name])) throw new Error(`--${name} takes a number from 1 to 9999`);
    return Number(values[name]);
  };
  return { ...values, patients: count("patients"), rounds: count("rounds") };
}

const median = (values) => values.toSorted((a, b) => a - b)[(values.length - 1) >> 1];
const print = (name, row) =>
  console.log(JSON.stringify({ name, ...row }, (_, one) => (typeof one === "number" && one % 1 ? Number(one.toPrecision(3)) : one)));

/** Returns the processor ms of h1. The scheduler counts in nanoseconds, while /proc/PID/stat has only hundredths of a second. */
function cpuOf(net) {
  const tasks = `/proc/${net.daemon("h1").pid}/task`;
  return readdirSync(tasks).reduce((sum, task) => sum + Number.parseInt(readFileSync(`${tasks}/${task}/schedstat`, "utf8"), 10) / 1e6, 0);
}

/** A patient with a short file, which is the kind that a hospital would not analyse at all without excerpts. */
async function addPatient(net, given) {
  const who = await net.admit(given, "h1");
  const allergies = ["Penicillin", "Latex"].map((text) => allergy(who, text));
  const medicines = ["Apixaban", "Bisoprolol", "Ramipril", "Metformin", "Atorvastatin"].map((text) => medicine(who, text));
  const problems = ["Atrial fibrillation", "Type 2 diabetes"].map((text) => diagnosis(who, text));
  await net.send("h1", ...allergies, ...medicines, ...problems, order(who, "Do not attempt resuscitation"));
  await net.giveCard(who);
  return who;
}

let resultCount = 0;

async function sendResults(nets, patients, each) {
  for (const who of patients) {
    for (let count = 0; count < each; ++count) {
      const time = new Date(Date.UTC(2024, 0, 1, 0, ++resultCount)).toISOString().replace(/\D/g, "").slice(0, 12);
      const test = "2951-2^Sodium^LN";
      const segments = [`OBR|1||R${resultCount}|${test}|||${time}`, `OBX|1|NM|${test}||${136 + (count % 9)}|mmol/L|135-145|N|||F`];
      for (const net of resultCount % 2 ? nets : nets.toReversed())
        assert.equal(await net.sendHl7("h1", "ORU^R01", who, ...segments), "AA stored");
    }
  }
}

/** Returns for each network what h1 has spent on the work and on all that follows it, and how long that took. */
async function spentOn(nets, work) {
  const [before, began] = [nets.map(cpuOf), performance.now()];
  await work();
  await sleep(restMs);
  const spent = { cpu: nets.map((net, i) => cpuOf(net) - before[i]), seconds: (performance.now() - began) / 1000 };
  assert.equal((await nets[0].of("h1", "hospital", "status")).excerpts.due, 0, "excerpts were still due when the measurement ended");
  return spent;
}

async function measureResults(nets, patients, rounds) {
  // The first result of a patient after a start also pays for what the node then keeps in memory.
  await spentOn(nets, () => sendResults(nets, patients, 1));
  const runs = { idle: [], alone: [], of_ten: [] };
  for (let round = 0; round < rounds; ++round) {
    const idle = await spentOn(nets, () => {});
    const idleRates = idle.cpu.map((ms) => ms / idle.seconds);
    runs.idle.push(idleRates);
    for (const [kind, each] of Object.entries({ alone: 1, of_ten: 10 })) {
      const { cpu, seconds } = await spentOn(nets, () => sendResults(nets, patients, each));
      runs[kind].push(cpu.map((ms, i) => (ms - idleRates[i] * seconds) / (patients.length * each)));
    }
  }
  const names = { idle: "excerpts.idle_cpu_ms_a_second", alone: "excerpts.result_alone.cpu_ms", of_ten: "excerpts.result_of_ten.cpu_ms" };
  for (const [kind, name] of Object.entries(names)) {
    const [figure, earlier] = [0, 1].map((i) => median(runs[kind].map((run) => run[i])));
    const ratios = runs[kind].map(([now, before]) => now / before);
    print(name, { figure, earlier, of_earlier: median(ratios), least: Math.min(...ratios), most: Math.max(...ratios) });
  }
}

/** h2 holds only the excerpts of h1, so its count grows by each new patient's. */
async function measureBytes(net, dir) {
  const heldWhen = async (held) => {
    await untilExcerptsAreHeld(net, "h1");
    const look = async () => (await net.of("h2", "hospital", "status")).excerpts;
    return until(`h2 holds ${held ?? "the"} excerpts`, look, { holds: (now) => held === undefined || now.held === held });
  };
  let before = await heldWhen();
  print("excerpts.holder_bytes.ten_records", { figure: before.held_bytes / before.held, patients: before.held });
  await net.start("m1");
  const importHistory = ({ name, born, number }) => {
    writeExport(join(dir, "export"), { name, born, system: mrn }, [number], 1);
    return net.of("h1", "hospital", "import", join(dir, "export"));
  };
  for (const [kind, fill] of Object.entries({ empty: () => {}, synthea: importHistory })) {
    const who = await net.admit(kind, "h1");
    const filled = await fill(who);
    await net.giveCard(who);
    const now = await heldWhen(before.held + 1);
    print(`excerpts.holder_bytes.${kind}`, { figure: now.held_bytes - before.held_bytes, records: filled?.records ?? 0 });
    before = now;
  }
}

async function measure(build, { against, patients: count, rounds }) {
  const dir = mkdtempSync(join(tmpdir(), "excerpts-"));
  const builds = [build, Object.hasOwn(releases, against) ? programOf(against, dir) : resolve(against)];
  process.env.LD_PRELOAD = join(build, "test", "libcheap_argon2.so");
  const nets = builds.map((one, i) => new UrgentCare({ dir: join(dir, `network-${i}`), build: one, port: portsOfMyOwn(), minerCount: 1 }));
  const [today, earlier] = nets;
  const cleanUp = () => Promise.all(nets.map((net) => net.down())).finally(() => rmSync(dir, { recursive: true, force: true }));
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => cleanUp().finally(() => process.exit(1)));
  try {
    await earlier.up();
    await earlier.connectFeeds();
    const names = Array.from({ length: count }, (_, n) => `P${String(n).replace(/\d/g, (digit) => "abcdefghij"[digit])}`);
    const patients = await inParallel(names, 8, (given) => addPatient(earlier, given));
    await earlier.down();
    copyNetwork(earlier.dir, today.dir, today.port);
    for (const net of nets) await net.startHospitals();
    for (const net of nets) await net.untilCommitted(hospitals);
    await untilExcerptsAreHeld(today, "h1", 600_000);
    await measureResults(nets, patients, rounds);
    await earlier.down();
    await measureBytes(today, dir);
  } finally {
    await cleanUp();
  }
}

await runBenchmark("bench excerpts", usage, readOptions, measure);
