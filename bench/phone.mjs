// Runs `./dev bench phone`: a pairing in Chromium, and a new phone until it shows the allergies, for release 0.3.0 and for this build.
// The patient is the one in that release's archived network. Each figure is the best of its rounds, and each line is one JSON object.
//   node phone.mjs BUILD [--rounds N] [--delay MS]     --delay is added to each request, as a mobile network's round trip
import assert from "node:assert/strict";
import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { setTimeout as sleep } from "node:timers/promises";
import { parseArgs } from "node:util";
import { jobOf, runNatively, runnerOf } from "../test/browser/curve.mjs";
import { unpackRelease, upgradeTogether } from "../test/compat/releases.mjs";
import { runWithPhones } from "../test/e2e/wallet/phones.mjs";
import { Tab, TownWithWallets } from "../test/e2e/wallet/town.mjs";
import { doctor } from "../tools/devnet/world.mjs";

const release = "cdfc479";
const options = { rounds: { type: "string", default: "3" }, delay: { type: "string", default: "0" } };
const { values, positionals } = parseArgs({ options, allowPositionals: true });
const [rounds, delay] = [Number(values.rounds), Number(values.delay)];
assert(positionals.length === 1 && rounds >= 1 && delay >= 0, "usage: node phone.mjs BUILD [--rounds N] [--delay MS]");
const build = resolve(positionals[0]);
const net = new TownWithWallets(unpackRelease(release));

/** Prints a row for each program, with its ratio to its floor. The new program's row also has its ratio to the release. */
function print(name, released, now) {
  const rounded = (_, value) => (typeof value === "number" ? Math.round(100 * value) / 100 : value);
  const row = (program, figures) => ({ name: `phone.${name}`, program, ...figures, ratio: figures.ms / figures.floor_ms });
  console.log(JSON.stringify(row(release, released), rounded));
  console.log(JSON.stringify({ ...row("new", now), vs_release: now.ms / released.ms }, rounded));
}

// Runs in the page. The modules take turns, so that other load slows them alike.
function timeInTurns([runnerText, modules, job, turns]) {
  const pairingsInTurn = 10;
  const runners = modules.map((bytes) => new Function(`return ${runnerText}`)()(Uint8Array.from(bytes)));
  const best = runners.map(() => Infinity);
  for (let turn = 0; turn < turns; ++turn) {
    for (const [i, run] of runners.entries()) {
      const began = performance.now();
      for (let done = 0; done < pairingsInTurn; ++done) run(job);
      best[i] = Math.min(best[i], (performance.now() - began) / pairingsInTurn);
    }
  }
  return best;
}

/** The release has blst's own arithmetic, with the same compiler options. The floor is blst's native pairing. */
async function measurePairing(phone) {
  const job = jobOf("pairing", [5n, 7n]);
  const modules = ["portable_curve", "curve"].map((name) => [...readFileSync(join(build, "browser/test", `${name}.wasm`))]);
  const page = await phone.newPage();
  const [released, now] = await page.evaluate(timeInTurns, [String(runnerOf), modules, [...job], 5 * rounds]);
  await page.close();
  const nativeCount = 200;
  const nativeTimes = Array.from({ length: rounds }, () => {
    const began = performance.now();
    runNatively(join(build, "native_curve"), Array(nativeCount).fill(job));
    return (performance.now() - began) / nativeCount;
  });
  const floor_ms = Math.min(...nativeTimes);
  print("pairing", { ms: released, floor_ms }, { ms: now, floor_ms });
}

/** The floor is one run of Argon2id in the same browser, which is all that a wrong password costs, and one round trip. */
async function recoverOnce(phone, wrong, code) {
  const tab = await Tab.open(net, phone, wrong);
  await tab.page.evaluate(() => navigator.serviceWorker.ready); // The downloads end while the patient types.
  await tab.press("I have a recovery code");
  const [began, seenBefore] = [performance.now(), net.seen.length];
  await tab.enterCode(code);
  await tab.keepOtherDevices();
  await tab.to("Health");
  await tab.link(/^Allergies.*Penicillin/i).waitFor();
  const ms = performance.now() - began;
  const requests = net.seen.slice(seenBefore).filter(({ url }) => url.startsWith("/wallet/relay")).length;

  await tab.page.reload();
  await tab.unlock("another password");
  const floor_ms = (await tab.firstCall("open")).ms + delay;
  await tab.page.close();
  return { ms, requests, floor_ms };
}

async function measureRecovery(newPhone, wrong, code) {
  const all = [];
  for (let round = 0; round < rounds; ++round) all.push(await recoverOnce(await newPhone(), wrong, code));
  return Object.fromEntries(Object.keys(all[0]).map((key) => [key, Math.min(...all.map((one) => one[key]))]));
}

await runWithPhones(net, async (newPhone, wrong) => {
  for (const name of [doctor, ...net.miners]) await net.daemon(name).stop();
  await measurePairing(await newPhone());
  const { code } = await net.of("pat-a", "patient", "recovery");
  const { records, hospitals } = await net.of("pat-a", "patient", "status", "--offline");
  const patient = { records, hospitals: hospitals.length, delay_ms: delay };
  net.meddle = (request, pass) => sleep(delay).then(() => pass(request));
  const released = await measureRecovery(newPhone, wrong, code);
  net.program = join(build, "caduceus");
  await upgradeTogether(net);
  print("recovery", { ...patient, ...released }, { ...patient, ...(await measureRecovery(newPhone, wrong, code)) });
});
