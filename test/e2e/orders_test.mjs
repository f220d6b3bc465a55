// One clerk cannot re-admit a patient, move a number, make a doctor or record an adult's representative. Two can.
//   node orders_test.mjs BUILD
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { startMailServer } from './notifications/mail_server.mjs';

const net = new Devnet(forTest('orders'));
const mail = await startMailServer();
const address = `127.0.0.1:${net.port + 48}`;
const passphrase = 'four words nobody guesses';
const operator = (...args) => net.of('h1', 'hospital', ...args, '--lang', 'en');
const app = (folder, ...args) => net.of(folder, 'patient', ...args, '--lang', 'en');
const account = (name, ...more) => net.call('hospital', 'clerk', '--dir', net.path('h1'), '--name', name, ...more);
const openOrders = async (folder) =>
  (await app(folder, 'staff-activity', '--hospital', 'h1')).entries.filter((one) => one.kind === 'order');
const isMailed = (folder) =>
  until('a notification', () => mail.messages.some((one) => one.to[0] === `${folder}@home.example` && /object/.test(one.body)));
const hasRecord = (folder, title) =>
  until(`the record "${title}"`, async () => {
    await app(folder, 'sync');
    return (await app(folder, 'records')).records.some((one) => one.title.includes(title));
  });
net.serveOptions.h1 = ['--pages', address, '--notify-from', 'records@hospital.example', '--smtp', mail.url];

function file(name, text) {
  writeFileSync(net.path(name), text, { mode: 0o600 });
  return net.path(name);
}

async function clerk(name) {
  await account(name, '--role', 'clerk', '--new-passphrase-file', file('staff-passphrase', passphrase));
  const signedIn = await fetch(`http://${address}/api/v1/house/sign-in?name=${name}`, { method: 'POST', body: passphrase });
  const headers = { cookie: signedIn.headers.get('set-cookie').split(';')[0], 'content-type': 'application/json', 'accept-language': 'en' };
  return async (operation, input = {}) => {
    const response = await fetch(`http://${address}/api/v1/hospital/${operation}`, {
      method: 'POST',
      headers,
      body: JSON.stringify(input),
    });
    const answer = await response.json();
    if (!response.ok) throw new Error(answer.detail);
    return answer.report;
  };
}

async function newPatient(desk, folder, input) {
  const made = await desk('invite', { role: 'patient', ...input });
  assert.equal(made.order, undefined);
  const { identity } = await app(folder, 'start', made.invitation);
  await app(folder, 'notify', '--email', `${folder}@home.example`);
  await app(folder, 'notify', '--code', await mail.codeFor(`${folder}@home.example`));
  return identity;
}

async function readmission(colin, mei) {
  const patient = await newPatient(colin, 'ann', { 'known-as': 'Ann Marsh', born: '1971-04-09' });
  await net.of(
    'dr-lee',
    'doctor',
    'write',
    '--patient',
    net.path('ann', 'card'),
    '--title',
    'Clinic letter',
    file('letter.txt', 'Invented.'),
  );
  const {
    invitation,
    order: { order, due },
  } = await colin('invite', { role: 'patient', patient, reason: 'passport' });
  assert.equal(due, null);
  await isMailed('ann');
  await hasRecord('ann', 'has requested a change');
  await assert.rejects(app('new-phone', 'start', invitation), /does not work yet/);
  await assert.rejects(app('pat-b', 'use-code', invitation, '--yes'), /does not work yet/);
  await assert.rejects(colin('approve', { order }), /you made this order/);

  await app('ann', 'object', '--hospital', 'h1', '--order', order);
  assert.equal((await openOrders('ann'))[0].outcome, 'objected');
  await assert.rejects(mei('approve', { order }), /has objected/);
  await mei('approve', { order, 'despite-objection': true });
  const { identity } = await app('new-phone', 'start', invitation);
  await hasRecord('new-phone', 'Clinic letter');
  const [logged] = (await operator('staff-log', '--action', 'readmission')).entries;
  assert.equal(logged.account, 'colin');
  assert.match(logged.details, /approved-by=mei/);
  return identity;
}

async function movedNumber(colin, mei, other) {
  await operator('identifiers', '--system', 'urn:example:mrn');
  const number = '4711';
  const ben = await newPatient(colin, 'ben', { 'known-as': 'Ben Ortiz', born: '1964-02-11', number: [number] });
  const holder = async () => (await operator('numbers', '--number', number)).patients[0]?.patient;
  const removal = await colin('unbind-number', { patient: ben, number });
  await assert.rejects(colin('bind-number', { patient: other, number }), /belongs to Ben Ortiz/);
  const misspelt = await colin('invite', { role: 'patient', 'known-as': 'Ben Ortis', born: '1964-02-11', number: ['4712'], yes: true });
  assert.match(misspelt.order.sentence, /^Check first: the registered patient Ben Ortiz /);
  await colin('cancel-invitation', { identity: misspelt.identity });
  await isMailed('ben');
  assert.equal(await holder(), ben);
  await operator('approve', '--order', removal.order.order);
  const { order } = (await colin('bind-number', { patient: other, number })).order;
  await mei('cancel-order', { order });
  await assert.rejects(mei('approve', { order }), /has ended/);
  assert.equal(await holder(), undefined);
  assert.equal((await colin('name-patient', { patient: other, 'known-as': 'Ben Ortiz', born: '1964-02-11' })).order.state, 'pending');
  return ben;
}

async function representative(colin, mei, patient) {
  const { order } = await colin('represent', { patient, representative: 'No Body', relationship: 'other' });
  await assert.rejects(colin('represent', { patient, end: true }), /nothing to end/);
  assert.match((await openOrders('ben'))[0].sentence, /No Body/);
  await mei('approve', { order: order.order });
  assert.equal((await colin('represent', { patient, end: true })).order.state, 'pending');
  await hasRecord('ben', 'has requested a change');
}

async function doctors(colin, mei) {
  const approved = async (name) => {
    const made = await colin('invite', { role: 'doctor', name });
    assert.equal(made.invitation, undefined);
    assert.ok(!(await colin('doctors')).doctors.some((one) => one.name === name));
    return (await mei('approve', { order: made.order.order })).invitation.invitation;
  };
  await net.of('locum', 'doctor', 'start', await approved('locum.h1'));
  assert.equal((await colin('reset-pin', { doctor: 'locum.h1' })).reset, false);
  const unused = await approved('nobody.h1');
  const code = await colin('invite', { role: 'patient' });
  assert.deepEqual(
    (await mei('invitations')).invitations.map((one) => one.by),
    ['colin', 'colin'],
  );

  await account('colin', '--remove');
  await assert.rejects(net.of('nobody', 'doctor', 'start', unused, '--lang', 'en'), /cancelled/);
  await assert.rejects(app('late', 'start', code.invitation), /expired/);
  assert.deepEqual((await mei('orders')).orders, []);
  await net.of('locum', 'doctor', 'sync');

  const invite = () => operator('invite', '--role', 'doctor', '--name', 'nobody.h1');
  const cancelled = await invite();
  await mei('cancel-invitation', { identity: cancelled.identity });
  const renewed = await invite();
  await assert.rejects(net.of('thief', 'doctor', 'start', cancelled.invitation, '--lang', 'en'), /cancelled/);
  await net.of('somebody', 'doctor', 'start', renewed.invitation);

  const { identity } = await operator('invite', '--role', 'doctor', '--name', 'brief.h1', '--days', '20');
  const endsSoon = async () => (await operator('status')).ending_licences.some((one) => one.doctor === identity);
  assert(await endsSoon());
  await mei('cancel-invitation', { identity });
  assert(!(await endsSoon()), 'the licence of a cancelled invitation needs no renewal');
}

await runAndReset(net, async () => {
  await net.up();
  const [colin, mei] = [await clerk('colin'), await clerk('mei')];
  const ann = await readmission(colin, mei);
  const ben = await movedNumber(colin, mei, ann);
  await representative(colin, mei, ben);
  await doctors(colin, mei);
  await assert.rejects(operator('readmit', '--patient', ben, '--before', ann, '--reason', 'passport'), /unknown option --before/);
  await net.down();
}).finally(mail.stop);
