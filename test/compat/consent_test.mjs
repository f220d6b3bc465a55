// Consent between the wallets and agents of the last release and today's, at upgraded hospitals. Every pair gets a grant that follows, and
// learns of a withdrawal. An outage loses nobody's mail. Death stops released readers, and leaving takes a hospital's records out of a chart.
//   node consent_test.mjs BUILD
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, fetchAll, namesOf } from '../e2e/consents.mjs';
import { lastRelease, unpackRelease, upgradeTogether, waitUntilCaughtUp } from './releases.mjs';

const options = unpackRelease(lastRelease);
const released = new Devnet(options);
const today = new Devnet({ ...options, build: resolve(process.argv[2]) });
const card = ['--patient', today.path('ida', 'card')];
const [atH1, atH2, oldReader, newReader] = ['dr-lee', 'dr-chen', 'dr-garcia', 'dr-okafor'];
const write = (who, substance) => released.of(who, 'doctor', 'allergy', ...card, '--substance', substance);

async function expectAllergies(net, who, expected) {
  const { summary } = await net.of(who, 'doctor', 'chart', ...card);
  assert.deepEqual(namesOf(summary.allergies), expected, who);
}

async function expectOfBothReaders(expected) {
  await expectAllergies(today, newReader, expected);
  await expectAllergies(released, oldReader, expected);
}

async function outages() {
  const ask = async (net, who) => (await net.of(who, 'doctor', 'ask', ...card, '--purpose', 'treatment')).question;
  const requests = async () => (await today.of('ida', 'patient', 'requests')).requests.map((one) => one.question);
  await today.daemon('h1').stop();
  const [ofNew, ofOld] = [await ask(today, newReader), await ask(released, oldReader)];
  assert.deepEqual((await requests()).sort(), [ofNew, ofOld].sort());
  await today.start('h1');
  await waitUntilCaughtUp(today, 'h1');
  await released.of(oldReader, 'doctor', 'sync');
  await today.of(newReader, 'doctor', 'sync');
  assert.deepEqual((await requests()).sort(), [ofNew, ofOld].sort());

  await today.daemon('h3').stop();
  await today.of('ida', 'patient', 'deny', ofOld);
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

  // Each wallet gives its consent to the other release's agent.
  for (const [agent, reader, wallet] of [
    [today, newReader, released],
    [released, oldReader, today],
  ]) {
    const grants = await consent(agent, reader, 'ida', { wallet, options: ['--follow'] });
    const following = grants.filter((one) => one.follows.length > 0).map((one) => one.hospital.match(/h\d/)[0]);
    assert.deepEqual(following.sort(), ['h1', 'h2']);
  }
  await write(atH1, 'Codeine');
  await write(atH1, 'Penicillin');
  await write(atH2, 'Aspirin');
  await expectOfBothReaders(['Aspirin', 'Codeine', 'Iodine', 'Latex', 'Penicillin']);

  for (const who of [atH1, atH2]) await released.of(who, 'doctor', 'withdraw', ...card, '--record', '1.1', '--reason', 'in error');
  await expectOfBothReaders(['Aspirin', 'Codeine', 'Penicillin']);
  const { accesses } = await today.of('ida', 'patient', 'accesses');
  assert(accesses.length >= 4 && accesses.every((one) => !one.concern), JSON.stringify(accesses));
  await outages();
  await deathAndLeaving();
});
