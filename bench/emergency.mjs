// Runs `caduceus-lab bench emergency`, which passes the build's folder first. It measures what a doctor waits for in the app, from the
// confirmation until the chart has the allergy's entry. The programs are the real ones, and so is the cost of Argon2id.
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { programOf, releases } from "../test/compat/releases.mjs";
import { addEmergencyPatient, confirmEmergency } from "../test/e2e/emergency_patient.mjs";
import { untilExcerptsAreHeld } from "../test/e2e/excerpts.mjs";
import { DoctorApp } from "../test/e2e/history/doctor_app.mjs";
import { RoundTrips } from "../test/e2e/round_trips.mjs";
import { networkWith } from "../test/e2e/slow_links.mjs";
import { copyNetwork } from "../tools/devnet/cache.mjs";
import { run } from "../tools/devnet/process.mjs";
import { Devnet, hospitals, portsOfMyOwn } from "../tools/devnet/world.mjs";
import { runBenchmark } from "./command_line.mjs";
import { cpuOf } from "./history/old_network.mjs";

const usage = `Usage: caduceus-lab bench emergency [OPTIONS]
  --against RELEASE  also measures an earlier program, in turns: cdfc479, 60a13e8, or a folder that has its caduceus
  --records N        the patient's, at three hospitals: 3 to 100 [100]
  --times N          for each median: 1 to 3, since a hospital may unlock a patient three times a day [3]
  --json             one JSON object a line, which is the only form
docs/reference/measurements.md says what each row means.`;

function readOptions(args) {
  const text = (value) => ({ type: "string", default: value });
  const options = {
    against: text(""),
    records: text("100"),
    times: text("3"),
    json: { type: "boolean" },
    help: { type: "boolean", short: "h" },
  };
  const { values } = parseArgs({ args, options });
  const count = (name, least, most) => {
    const number = Number(values[name]);
    if (!Number.isInteger(number) || number < least || number > most) throw new Error(`--${name} takes a number from ${least} to ${most}`);
    return number;
  };
  return { ...values, records: count("records", 3, 100), times: count("times", 1, 3) };
}

const median = (values) => values.toSorted((a, b) => a - b)[(values.length - 1) >> 1];

/** Makes the calls that the app makes before the confirmation. Those of release 0.3.0 only ask which finger to scan. */
async function whileTyping(app, shown) {
  if (shown.known) await app.call("emergency-locks", { known: shown.known });
  if (app.net.preparesUnlock) await app.call("emergency-locks", await app.present(shown));
}

async function timeOnce(app, shown) {
  const now = () => {
    const agent_ms = cpuOf(app.pid);
    return {
      agent_ms,
      cpu_ms: hospitals.reduce((sum, name) => sum + cpuOf(app.net.daemon(name).pid), agent_ms),
      wall_ms: performance.now(),
    };
  };
  const began = now();
  await whileTyping(app, shown);
  const confirmed = now();
  await confirmEmergency(app, shown);
  const spent = Object.entries(now()).map(([key, value]) => [key, value - confirmed[key]]);
  return { ...Object.fromEntries(spent), cpu_ms_before: confirmed.cpu_ms - began.cpu_ms };
}

/** Runs `work` with an agent of this doctor in each network. */
function withAgents([net, ...others], doctor, work, apps = []) {
  return net ? DoctorApp.during(net, doctor, (app) => withAgents(others, doctor, work, [...apps, app])) : work(apps);
}

/** Returns the medians for each network. */
function timeInTurns(nets, doctor, shown, times) {
  return withAgents(nets, doctor, async (apps) => {
    const runs = apps.map(() => []);
    for (let turn = 0; turn < times; ++turn) {
      for (const [i, app] of apps.entries()) runs[i].push(await timeOnce(app, shown));
    }
    return runs.map((some) => Object.fromEntries(Object.keys(some[0]).map((key) => [key, median(some.map((one) => one[key]))])));
  });
}

/** A count errs only upwards, so the lowest one is returned. */
async function countTrips(net, doctor, shown, times) {
  const counter = new RoundTrips();
  const relayed = await networkWith(net, "relayed.json", (hospital, address) => counter.relay(hospital, address));
  await net.of(doctor, "doctor", "init", ...relayed, "--licence", net.path(`${doctor}.licence`));
  return DoctorApp.during(net, doctor, async (app) => {
    const counts = [];
    for (let turn = 0; turn < times; ++turn) {
      await whileTyping(app, shown);
      counts.push((await counter.during(app.pid, () => confirmEmergency(app, shown))).trips);
    }
    return { round_trips: Math.min(...counts) };
  });
}

/** Prints one row for each figure, with the earlier program's beside it. */
function print(kind, [today, earlier], floors = {}) {
  const rounded = (_, value) => (typeof value === "number" ? Math.round(100 * value) / 100 : value);
  for (const [key, figure] of Object.entries(today)) {
    const [floor, before] = [floors[key], earlier?.[key]];
    const row = { figure, floor, ratio: floor && figure / floor, earlier: before, of_earlier: before ? figure / before : undefined };
    console.log(JSON.stringify({ name: `emergency.${kind}.${key}`, ...row }, rounded));
  }
}

async function floorsOf(build, kind) {
  const lab = join(build, "caduceus-lab");
  if (!existsSync(lab)) return undefined;
  const { status, err, json } = await run(lab, ["bench", "emergency-floor", kind]);
  if (status !== 0) throw new Error(err);
  return json;
}

/** Adds a network for each program to `nets`, today's first. The oldest program makes the data, which all of them open. */
async function startNetworks(nets, dir, builds, records) {
  for (const [i, build] of builds.entries()) {
    const net = new Devnet({ dir: join(dir, `network-${i}`), build, port: portsOfMyOwn(), hasWeakKeystores: true, minerCount: 1 });
    const { version } = await net.call("--version");
    nets.push(Object.assign(net, { lab: join(builds[0], "caduceus-demo"), preparesUnlock: version !== releases.cdfc479.version }));
  }
  const oldest = nets.at(-1);
  await oldest.up();
  const shown = await addEmergencyPatient(oldest, records);
  await oldest.down();
  for (const net of nets.slice(0, -1)) copyNetwork(oldest.dir, net.dir, net.port);
  const began = Date.now();
  for (const net of nets) await net.startHospitals();
  for (const net of nets) await net.waitForSup(began);
  for (const net of nets) for (const name of hospitals) await untilExcerptsAreHeld(net, name);
  return shown;
}

async function measure(build, { against, records, times }) {
  const dir = mkdtempSync(join(tmpdir(), "emergency-"));
  const nets = [];
  const cleanUp = () => Promise.all(nets.map((net) => net.down())).finally(() => rmSync(dir, { recursive: true, force: true }));
  for (const signal of ["SIGINT", "SIGTERM"]) process.on(signal, () => cleanUp().finally(() => process.exit(1)));
  try {
    const earlier = Object.hasOwn(releases, against) ? programOf(against, dir) : against && resolve(against);
    const shown = await startNetworks(nets, dir, [build, earlier].filter(Boolean), records);
    for (const [kind, doctor] of Object.entries({ card: "dr-okafor", finger: "dr-garcia" }))
      print(kind, await timeInTurns(nets, doctor, shown[kind], times), await floorsOf(build, kind));
    const trips = [];
    for (const net of nets) trips.push(await countTrips(net, "dr-chen", shown.card, times));
    print("card", trips);
  } finally {
    await cleanUp();
  }
}

await runBenchmark("caduceus-lab", usage, readOptions, measure);
