// Consent between the wallets and agents of release 3e897c2 and today's, at upgraded hospitals. A grant follows only where wallet and
// doctor are both new. Every other pair shares the chosen records, and learns of a withdrawal. An outage loses nobody's mail. Death stops
// released readers, and leaving takes a hospital's records out of a chart.
//   node consent_test.mjs BUILD
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, fetchAll, namesOf } from '../e2e/consents.mjs';
import { unpackRelease, upgradeTogether, waitUntilCaughtUp } from './releases.mjs';

const options = unpackRelease('3e897c2');
const released = new Devnet(options);
const today = new Devnet({ ...options, build: resolve(process.argv[2]) });
const card = ['--patient', today.path('ida', 'card')];
const [atH1, atH2, oldReader, newReader] = ['dr-lee', 'dr-chen', 'dr-garcia', 'dr-okafor'];
const write = (who, substance) => released.of(who, 'doctor', 'allergy', ...card, '--substance', substance);

async function expectAllergies(net, who, expected) {
  const { summary } = await net.of(who, 'doctor', 'chart', ...card);
  assert.deepEqual(namesOf(summary.allergies), expected, who);
  return summary;
}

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

  await today.daemon('h3').stop();
  assert.equal((await today.of('ida', 'patient', 'deny', ofOld)).sent, false, 'a released agent polls no fallback');
  await today.start('h3');
  await eventually('the old reader has the answer', async () => {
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
  const [standing] = (await app('leave', '--hospital', 'h2', '--yes')).standings;
  assert.deepEqual([standing.unsupported, standing.leave], [false, 'pending']);
  await expectAllergies(today, newReader, ['Codeine', 'Penicillin']);
}

await runAndReset(released, async () => {
  await released.up();
  await upgradeTogether(today);
  const { invitation } = await eventually('h1 invites', () => today.of('h1', 'hospital', 'invite', '--role', 'patient'));
  await eventually('the patient enrols', () => released.of('ida', 'patient', 'start', invitation));
  await released.of('ida', 'patient', 'visit', '--hospital', 'h2');
  await write(atH1, 'Latex');
  await write(atH2, 'Iodine');

  await fetchAll(today, newReader, await consent(today, newReader, 'ida', { wallet: released }));
  await fetchAll(released, oldReader, await consent(released, oldReader, 'ida', { wallet: today, options: ['--follow'] }));
  await write(atH1, 'Codeine');
  const { cutoff } = await expectAllergies(today, newReader, ['Iodine', 'Latex']);
  assert.match(cutoff.text, /Records after/);

  const grants = await consent(today, newReader, 'ida', { options: ['--follow'] });
  assert.deepEqual(grants.map((one) => [one.hospital.match(/h\d/)[0], one.follows.length > 0]).sort(), [
    ['h1', true],
    ['h2', true],
  ]);
  await write(atH1, 'Penicillin');
  await write(atH2, 'Aspirin');
  await expectAllergies(today, newReader, ['Aspirin', 'Codeine', 'Iodine', 'Latex', 'Penicillin']);
  await expectAllergies(released, oldReader, ['Iodine', 'Latex']);

  for (const who of [atH1, atH2]) await released.of(who, 'doctor', 'withdraw', ...card, '--record', '1.1', '--reason', 'in error');
  await expectAllergies(today, newReader, ['Aspirin', 'Codeine', 'Penicillin']);
  await expectAllergies(released, oldReader, []);
  const { accesses } = await today.of('ida', 'patient', 'accesses');
  assert(accesses.length >= 5 && accesses.every((one) => !one.concern), JSON.stringify(accesses));
  await outages();
  await deathAndLeaving();
});
