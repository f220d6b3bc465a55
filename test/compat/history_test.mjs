// A history of several pages that release 3e897c2 has stored. After the hospitals' upgrade, today's agent and wallet read all of it, also
// with a card that today's wallet has renewed.
//   node history_test.mjs BUILD
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, runAndReset } from '../../tools/devnet/world.mjs';
import { DoctorApp, hasOldestAllergy } from '../e2e/history/doctor_app.mjs';
import { addLaboratory, sendHistory } from '../e2e/history/laboratory.mjs';
import { unpackRelease, upgradeTogether } from './releases.mjs';

const records = 300;
const options = unpackRelease('3e897c2');
const released = new Devnet(options);
const today = new Devnet({ ...options, build: resolve(process.argv[2]) });
const [card, code] = [today.path('ida.card'), today.path('ida.code')];

function todaysAgentReads(doctor) {
  return DoctorApp.during(today, doctor, async (app) => {
    const loading = await app.unlock(card);
    await app.firstScreen(loading, records);
    await app.wholeChart(loading, records);
  });
}

async function recovers(net, wallet) {
  await net.of(wallet, 'patient', 'recover', '--code-file', code, '--at', net.network.hospitals.h1.records);
  await eventually(`${wallet} has every record`, async () => (await net.of(wallet, 'patient', 'sync')).anchored === records);
  assert(hasOldestAllergy(await net.of(wallet, 'patient', 'summary', '--offline')));
  const { accesses } = await net.of(wallet, 'patient', 'accesses');
  assert.deepEqual(accesses.map((one) => one.concern).filter(Boolean), []);
  assert.equal(new Set(accesses.flatMap((one) => one.records)).size, records);
}

await runAndReset(released, async () => {
  addLaboratory(released);
  await released.up();
  const ida = (...args) => released.of('ida', 'patient', ...args);
  const { invitation } = await eventually('h1 invites', () => released.of('h1', 'hospital', 'invite', '--role', 'patient'));
  await eventually('the patient enrols', () => ida('start', invitation));
  await ida('emergency', 'card', '--out', card);
  writeFileSync(code, (await ida('recovery')).code, { mode: 0o600 });
  await sendHistory(released, (await ida('status', '--offline')).identity, records);

  await upgradeTogether(today);
  await todaysAgentReads('dr-chen');
  await recovers(today, 'new-wallet');
  await eventually('h1 has short proofs', () => today.daemon('h1').errors.includes('have short proofs'));
  await today.of('new-wallet', 'patient', 'emergency', 'card', '--renew', '--out', card);
  await todaysAgentReads('dr-okafor');
});
