// Consent between release 3e897c2 and today's program, with h1 upgraded and h2 not. A grant follows only where wallet, doctor and
// hospital are all new. Every other pair shares the chosen records, and learns of a withdrawal. An outage loses nobody's mail.
// Death and leaving stop released readers, and a released hospital takes a leave after its upgrade.
//   node consent_test.mjs BUILD
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { Devnet, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, fetchAll, namesOf } from '../e2e/consents.mjs';
import { until } from '../e2e/newcomers.mjs';
import { unpackRelease, waitUntilCaughtUp } from './releases.mjs';

const options = unpackRelease('3e897c2');
const released = new Devnet(options);
const today = new Devnet({ ...options, build: resolve(process.argv[2]) });
const card = ['--patient', today.path('ida', 'card')];
const [atNewHospital, atOldHospital, oldReader, newReader] = ['dr-lee', 'dr-chen', 'dr-garcia', 'dr-okafor'];
const write = (who, substance) => released.of(who, 'doctor', 'allergy', ...card, '--substance', substance);

async function expectAllergies(net, who, expected) {
  const { summary } = await net.of(who, 'doctor', 'chart', ...card);
  assert.deepEqual(namesOf(summary.allergies), expected, who);
  return summary;
}

// The patient's fallbacks are released hospitals, and so is the first of the old reader's.
async function outages() {
  const ask = async (net, who) => (await net.of(who, 'doctor', 'ask', ...card, '--purpose', 'treatment')).question;
  const requests = async () => (await today.of('ida', 'patient', 'requests')).requests.map((one) => one.question);
  await today.daemon('h1').stop();
  const [ofNew, ofOld] = [await ask(today, newReader), await ask(released, oldReader)];
  assert.deepEqual(await requests(), [ofNew]);
  await today.start('h1');
  await waitUntilCaughtUp(today, 'h1');
  await released.of(oldReader, 'doctor', 'sync');
  await today.of(newReader, 'doctor', 'sync');
  assert.deepEqual((await requests()).sort(), [ofNew, ofOld].sort());

  await released.daemon('h3').stop();
  assert.equal((await today.of('ida', 'patient', 'deny', ofOld)).sent, false, 'a released agent polls no fallback');
  await released.start('h3');
  await until('the old reader has the answer', async () => {
    await today.of('ida', 'patient', 'sync');
    return (await released.of(oldReader, 'doctor', 'grants')).requests.find((one) => one.question === ofOld).state === 'denied';
  });
}

async function deathAndLeaving() {
  const app = (...args) => today.of('ida', 'patient', ...args);
  const unread = (await consent(released, oldReader, 'ida', { wallet: today })).filter((one) => one.hospital.includes('h1'));
  const { patient } = await today.of(newReader, 'doctor', 'meet', ...card);
  await today.of('h1', 'hospital', 'record-death', '--patient', patient);
  await assert.rejects(fetchAll(released, oldReader, unread), /patient_deceased/);
  await today.of('h1', 'hospital', 'record-death', '--patient', patient, '--undo');
  await fetchAll(released, oldReader, unread);

  await fetchAll(today, newReader, await consent(today, newReader, 'ida'));
  await expectAllergies(today, newReader, ['Aspirin', 'Codeine', 'Penicillin']);
  const [waiting] = (await app('leave', '--hospital', 'h2', '--yes')).standings;
  assert.deepEqual([waiting.unsupported, waiting.wants_leave, waiting.leave], [true, true, 'none']);
  await expectAllergies(today, newReader, ['Codeine', 'Penicillin']);
  await today.daemon('h2').stop();
  await today.start('h2');
  await waitUntilCaughtUp(today, 'h2');
  await until('the upgraded hospital has the leave', async () => (await app('sync')).standings[0].leave === 'pending');
}

await runAndReset(released, async () => {
  await released.up();
  await today.daemon('h1').stop();
  await today.start('h1');
  await waitUntilCaughtUp(today, 'h1');
  const { invitation } = await until('h1 invites', () => today.of('h1', 'hospital', 'invite', '--role', 'patient'));
  await until('the patient enrols', () => released.of('ida', 'patient', 'start', invitation));
  await released.of('ida', 'patient', 'visit', '--hospital', 'h2');
  await write(atNewHospital, 'Latex');
  await write(atOldHospital, 'Iodine');

  await fetchAll(today, newReader, await consent(today, newReader, 'ida', { wallet: released }));
  await fetchAll(released, oldReader, await consent(released, oldReader, 'ida', { wallet: today, options: ['--follow'] }));
  await write(atNewHospital, 'Codeine');
  await expectAllergies(today, newReader, ['Iodine', 'Latex']);

  const grants = await consent(today, newReader, 'ida', { options: ['--follow'] });
  assert.deepEqual(grants.map((one) => [one.hospital.match(/h\d/)[0], one.follows.length > 0]).sort(), [
    ['h1', true],
    ['h2', false],
  ]);
  await write(atNewHospital, 'Penicillin');
  await write(atOldHospital, 'Aspirin');
  const { cutoff } = await expectAllergies(today, newReader, ['Codeine', 'Iodine', 'Latex', 'Penicillin']);
  assert.match(cutoff.text, /Records after/);
  await expectAllergies(released, oldReader, ['Iodine', 'Latex']);

  for (const who of [atNewHospital, atOldHospital])
    await released.of(who, 'doctor', 'withdraw', ...card, '--record', '1.1', '--reason', 'in error');
  await expectAllergies(today, newReader, ['Codeine', 'Penicillin']);
  await expectAllergies(released, oldReader, []);
  const { accesses } = await today.of('ida', 'patient', 'accesses');
  assert(accesses.length >= 5 && accesses.every((one) => !one.concern), JSON.stringify(accesses));
  await outages();
  await deathAndLeaving();
});
