// A carer's access is ended at the front desk, and a parent's by the child's eighteenth birthday.
//   node representative_test.mjs BUILD
import assert from 'node:assert/strict';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { goToDay, untilPublished, writeNote } from './notes.mjs';

const net = new Devnet(forTest('representative'));
const app = (folder, ...args) => net.of(folder, 'patient', ...args);
const desk = (...args) => net.of('h1', 'hospital', ...args);
const doctor = (...args) => net.of('dr-okafor', 'doctor', ...args);
const start = async (folder, ...args) =>
  (await app(folder, 'start', (await desk('invite', '--role', 'patient', ...args)).invitation)).identity;
const representativeIn = async (folder) => (await app(folder, 'status')).representative;
const recordIn = async (folder, { htxm }) => (await app(folder, 'records')).records.find((one) => one.htxm === htxm);
const has = (folder, record) => eventually(`${folder} has the record`, () => recordIn(folder, record));
const grantOf = async (patient, hospital, record) =>
  share(net, { patient, hospital, records: [(await has(patient, record)).place], time: ['--hours', '240'] });
const replaceKeys = (old, folder) => app(folder, 'replace-keys', '--old', net.path(old));
const toSee = async (hospital) => (await net.of(hospital, 'hospital', 'patients', '--unconfirmed')).patients.map((one) => one.patient);
const parent = ['--representative', 'Mary Lee', '--relationship', 'parent'];

async function expectGiver(folder, grant, expected) {
  for (const { grants } of [await app(folder, 'grants'), await doctor('grants')])
    assert.deepEqual(grants.find((one) => one.grant === grant).given_by, expected);
}

async function badInput(patient) {
  await assert.rejects(desk('invite', '--role', 'patient', '--known-as', 'Tom', ...parent), /date of birth first/);
  await assert.rejects(desk('represent', '--patient', patient, '--end'), /representation_none/);
  await assert.rejects(desk('represent', '--patient', patient, '--representative', 'Sam'), /--relationship/);
  await assert.rejects(desk('represent', '--patient', patient, ...parent, '--until', '2001-01-01'), /future day/);
  await desk('represent', '--patient', patient, ...parent);
  assert.equal((await desk('represent', '--patient', patient, '--withdraw')).representative, null);
}

async function aCarer() {
  const patient = await start('carer', '--known-as', 'Ida Roe', '--born', '1938-01-01');
  await badInput(patient);
  await app('carer', 'visit', '--hospital', 'h2');
  const record = await writeNote(net, 'dr-chen', 'carer', 'hip');
  const own = await grantOf('carer', 'h2', record);
  await desk('represent', '--patient', patient, '--representative', 'Sam Roe', '--relationship', 'carer');
  const carers = await grantOf('carer', 'h2', record);
  await expectGiver('carer', own, null);
  await expectGiver('carer', carers, { name: 'Sam Roe', relationship: 'carer' });

  assert.deepEqual(await toSee('h1'), []);
  assert.equal((await representativeIn('carer')).ended, false);
  await desk('represent', '--patient', patient, '--end');
  // The carer's wallet has not synced since the end.
  await assert.rejects(app('carer', 'exclude', '--hospital', 'h2', '--yes'), /representation_ended/);
  assert.deepEqual(await toSee('h1'), [patient]);
  const later = await writeNote(net, 'dr-lee', 'carer', 'later');
  assert.equal((await representativeIn('carer')).ended, true);
  assert.match((await fetch(net, carers)).err, /representation_ended/);
  await assert.rejects(replaceKeys('carer', 'carer-again'), /representation_ended/);
  assert.equal(await recordIn('carer', later), undefined);
  await start('ida', '--patient', patient, '--reason', 'passport shown');
  await has('ida', later);
  assert.equal(await representativeIn('ida'), null);
  assert.deepEqual([await toSee('h1'), await toSee('h2')], [[], [patient]]);
}

async function aChild() {
  const birth = new Date(Date.now() + 2 * 86_400_000);
  birth.setUTCFullYear(birth.getUTCFullYear() - 18);
  await start('lost', '--known-as', 'Tom Lee', '--born', birth.toISOString().slice(0, 10), ...parent);
  await app('lost', 'visit', '--hospital', 'h2');
  const record = await writeNote(net, 'dr-chen', 'lost', 'asthma');
  const acting = await representativeIn('lost');
  assert.ok(acting.at_majority && !acting.ended);
  await replaceKeys('lost', 'mary');
  assert.deepEqual(await representativeIn('mary'), acting);
  await app('mary', 'emergency', 'card', '--out', net.path('card'));
  await untilPublished(net, 'h2');
  const grant = await grantOf('mary', 'h2', record);
  await expectGiver('mary', grant, { name: 'Mary Lee', relationship: 'parent' });
  verified(await fetch(net, grant), 1);
  await eventually('the index is written', () => app('mary', 'sync').then((synced) => !synced.locks_pending && synced.not_in_index === 0));

  // The parent's app is not opened, and h2 was only shown the statement.
  await net.waitForSup(await goToDay(net, 3));
  assert.match((await fetch(net, grant)).err, /representation_ended|grant_revoked/);
  assert.equal((await toSee('h1')).length, 1);
  const later = await writeNote(net, 'dr-chen', 'mary', 'private');
  await assert.rejects(app('mary', 'sync'), /no longer acts for this patient/);
  await assert.rejects(app('mary', 'grant', '--doctor', 'dr-okafor'), /representation_ended/);
  await assert.rejects(app('mary', 'emergency', 'card', '--new'), /representation_ended/);
  await assert.rejects(app('mary', 'exclude', '--hospital', 'h2', '--yes'), /representation_ended/);
  await assert.rejects(app('mary', 'visit', '--hospital', 'h3'), /representation_ended/);
  await assert.rejects(replaceKeys('mary', 'mary-again'), /representation_ended/);
  assert.equal(await recordIn('mary', later), undefined);
  assert.equal((await app('mary', 'grants')).grants[0].state, 'ended');
  await untilPublished(net, 'h2');
  const open = () => doctor('emergency', 'open', '--card', net.path('card'), '--reason', '1', ...net.withPin);
  const opened = await open();
  const read = await doctor('emergency', 'read', '--case', opened.case, '--all', '--out', net.path('urgent'), ...net.withPin);
  assert.ok(read.records.some((one) => one.htxm === later.htxm));

  assert.deepEqual((await app('mary', 'emergency', 'remove', 'card')).unconfirmed_choices, []);
  await assert.rejects(open(), /the patient has cancelled this card.*card_cancelled/);

  // Each front desk moves its own records.
  const { identity: before } = await app('mary', 'status', '--offline');
  await start('tom', '--patient', before, '--reason', 'passport shown');
  const { name, representative } = await app('tom', 'status');
  assert.deepEqual([name, representative], ['Tom Lee', null]);
  assert.deepEqual(await toSee('h1'), []);
  const again = await net.of('h2', 'hospital', 'invite', '--role', 'patient', '--patient', before, '--reason', 'passport shown');
  await app('tom', 'use-code', again.invitation, '--yes');
  const toms = await grantOf('tom', 'h2', later);
  await expectGiver('tom', toms, null);
  verified(await fetch(net, toms), 1);
}

async function anEndStaysEnded() {
  const carer = ['--representative', 'Sam Roe', '--relationship', 'carer'];
  const before = await start('sam', '--known-as', 'Eva Roe', '--born', '1940-01-01', ...carer);
  await app('sam', 'visit', '--hospital', 'h2');
  // The carer's app stays closed, so h2 does not hear of the end.
  await desk('represent', '--patient', before, '--end');
  const patient = await start('eva', '--patient', before, '--reason', 'passport shown');
  const again = await net.of('h2', 'hospital', 'invite', '--role', 'patient', '--patient', before, '--reason', 'passport shown');
  await app('eva', 'use-code', again.invitation, '--yes');
  await app('eva', 'sync');
  assert.equal(await representativeIn('eva'), null);
  for (const hospital of ['h1', 'h2'])
    await assert.rejects(net.of(hospital, 'hospital', 'represent', '--patient', patient, '--end'), /representation_none/);
  await app('eva', 'leave', '--hospital', 'h2', '--yes');
}

async function anotherHospitalsMistake() {
  const patient = await start('ana', '--known-as', 'Ana Paz', '--born', '1980-01-01');
  await app('ana', 'visit', '--hospital', 'h2');
  const grant = await grantOf('ana', 'h2', await writeNote(net, 'dr-chen', 'ana', 'knee'));
  const represent = (...args) => net.of('h2', 'hospital', 'represent', '--patient', patient, ...args);
  const areInForce = async () => {
    await net.attemptOf('ana', 'patient', 'sync');
    await doctor('sync');
    const lists = [await app('ana', 'grants'), await doctor('grants')];
    return lists.map(({ grants }) => grants.find((one) => one.grant === grant).state === 'in_force');
  };
  await net.of('h2', 'hospital', 'name-patient', '--patient', patient, '--known-as', 'Ana Paz', '--born', '1980-01-01');
  await represent('--representative', 'No Body', '--relationship', 'other');
  await represent('--end');
  await eventually('both see the end', async () => !(await areInForce()).includes(true));
  assert.equal(await representativeIn('ana'), null);
  await has('ana', await writeNote(net, 'dr-lee', 'ana', 'elbow'));
  await represent('--withdraw');
  await eventually('the consent resumes', async () => !(await areInForce()).includes(false));
  verified(await fetch(net, grant), 1);
}

await runAndReset(net, async () => {
  await net.up();
  await aCarer();
  await anEndStaysEnded();
  await anotherHospitalsMistake();
  await aChild();
  await net.down();
});
