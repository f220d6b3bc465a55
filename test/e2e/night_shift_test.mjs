// A doctor hands an emergency to a nurse, who reads, records an allergy and cannot prescribe. The patient sees both by name.
//   node night_shift_test.mjs BUILD
import assert from 'node:assert/strict';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('night_shift'));
const card = ['--patient', net.path('pat-a', 'card')];
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const lee = (...args) => net.of('dr-lee', 'doctor', ...args);
const kim = (...args) => net.of('kim', 'doctor', ...args);

async function refused(reason, who, ...args) {
  const { status, err } = await net.attemptOf(who, 'doctor', ...args);
  assert.ok(status === 1 && err.includes(reason), `${reason}: ${status} ${err}`);
}

async function prepare() {
  await net.up();
  await run(net.lab, ['scan', '--new', '--out', net.path('scan')]);
  for (const hospital of ['h1', 'h2']) await patient('visit', '--hospital', hospital);
  await net.of('dr-chen', 'doctor', 'allergy', ...card, '--substance', 'Penicillin');
  await patient('biometrics', 'enrol', '--scan', net.path('scan'), '--holder', 'h2');
  const nurse = ['--role', 'doctor', '--name', 'kim.h1', '--full-name', 'Robin Kim', '--profession', 'nurse'];
  await kim('start', (await net.of('h1', 'hospital', 'invite', ...nurse)).invitation);
  const [account] = (await patient('init', ...net.where, '--relay', 'h1')).account.match(/[0-9a-f]{64}/);
  await eventually('the index has both hospitals and the allergy', async () => {
    await patient('sync');
    return (await net.attemptOf('pat-a', 'light', 'index', '--account', account)).json?.entries >= 3;
  });
}

async function handsOver() {
  const opened = await lee('emergency', 'open', ...card, '--scan', net.path('scan'), '--reason', '1', ...net.withPin);
  await refused('handover_other', 'dr-lee', 'emergency', 'hand-over', '--case', opened.case, '--to', 'dr-chen.h2');
  const sent = await lee('emergency', 'hand-over', '--case', opened.case, '--to', 'kim.h1');
  assert.equal((await kim('emergency', 'handovers')).handovers[0].handover, sent.handover);
  const accept = ['emergency', 'accept', '--handover', sent.handover];
  await refused('backing_unconfirmed', 'kim', ...accept);
  await kim('pin', ...net.withPin);
  const receipts = async () => (await lee('emergency', 'handovers')).sent.map((one) => one.is_accepted);
  assert.deepEqual(await receipts(), [false]);
  const accepted = await kim(...accept, ...net.withPin);
  assert.deepEqual(await receipts(), [true]);
  assert.equal((await kim('emergency', 'cases')).cases[0].until, (await lee('emergency', 'cases')).cases[0].until);
  const { summary } = await kim('emergency', 'read', '--case', accepted.case, '--all', '--out', net.path('read'), ...net.withPin);
  assert.equal(summary.allergies.map((one) => one.name).join(), 'Penicillin');
  const logged = (await patient('accesses')).accesses.filter((one) => one.doctor.includes('kim.h1'));
  assert.ok(logged.length >= 2 && logged.every((one) => !one.concern), JSON.stringify(logged));
}

async function limitsTheNurse() {
  const listed = (await patient('directory')).doctors.find((one) => one.doctor.includes('kim.h1'));
  assert.deepEqual([listed.name.en, listed.profession], ['Robin Kim', 'nurse']);
  await kim('allergy', ...card, '--substance', 'Latex');
  const prescribe = ['prescribe', ...card, '--medicine', 'Paracetamol', '--dosage', '1 g at night'];
  await refused('profession_limit', 'kim', ...prescribe);
  await net.of('h1', 'hospital', 'name-doctor', '--doctor', 'kim.h1', '--profession', 'doctor');
  await kim(...prescribe);
}

try {
  await prepare();
  await handsOver();
  await limitsTheNurse();
  await net.down();
  console.log('ok');
} finally {
  await net.reset();
}
