// A patient loses phone and recovery code, and is re-admitted hospital by hospital. Another finds that a thief was first.
//   node new_keys_test.mjs BUILD
import assert from 'node:assert/strict';
import { randomBytes } from 'node:crypto';
import { writeFileSync } from 'node:fs';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { Agent, resourcesOf } from './fhir/agent.mjs';
import { loseInRestore, untilPublished, writeNote } from './notes.mjs';

const net = new Devnet(forTest('new_keys'));
const byName = ['--name', 'Dan Reyes', '--born', '1949-12-01'];
const app = (folder, ...args) => net.of(folder, 'patient', ...args);
const invite = async (hospital, ...args) => (await net.of(hospital, 'hospital', 'invite', '--role', 'patient', ...args)).invitation;
const inviteAgain = (hospital, patient) => invite(hospital, '--patient', patient, '--reason', 'passport shown');
const emergency = (doctor, ...args) => net.of(doctor, 'doctor', 'emergency', ...args, ...net.withPin);
const open = (doctor, card) => emergency(doctor, 'open', '--card', card, '--reason', '1');
const has = (folder, { htxm }) =>
  eventually(`${folder} has the record`, async () => (await app(folder, 'records')).records.find((one) => one.htxm === htxm));
const patientsOf = async (doctor) => (await net.of(doctor, 'doctor', 'patients')).patients.map((one) => [one.patient, one.name]);

async function expectRefused(folder, hospital) {
  await eventually(`${hospital} refuses ${folder}`, async () =>
    /name_replaced/.test((await net.attemptOf(folder, 'patient', 'visit', '--hospital', hospital)).err),
  );
}

const confirmed = (folder) =>
  eventually('every member has the notice', async () => {
    const history = await app(folder, 'accesses');
    return history.earlier_keys.unknown.length === 0 && history;
  });

async function setUpEmergency(folder) {
  await app(folder, 'biometrics', 'enrol', '--scan', net.path('finger'));
  await app(folder, 'emergency', 'card', '--new', '--out', net.path(`${folder}.card`));
  await app(folder, 'emergency', 'lookup', ...byName);
  return net.path(`${folder}.card`);
}

async function prepare() {
  const { identity } = await app('dan', 'start', await invite('h1', '--known-as', 'Dan Reyes', '--born', '1949-12-01'));
  await app('dan', 'visit', '--hospital', 'h2');
  const [letter, hidden] = [await writeNote(net, 'dr-lee', 'dan', 'Letter'), await writeNote(net, 'dr-lee', 'dan', 'Addiction')];
  const knee = await writeNote(net, 'dr-chen', 'dan', 'Knee');
  const grants = {};
  for (const [hospital, record] of Object.entries({ h1: letter, h2: knee })) {
    await untilPublished(net, hospital);
    grants[hospital] = await share(net, { patient: 'dan', hospital, records: [record.place] });
    verified(await fetch(net, grants[hospital]), 1);
  }
  await app('dan', 'exclude', '--record', `h1:${hidden.place}`, '--yes');
  writeFileSync(net.path('finger'), Buffer.concat([randomBytes(256), Buffer.alloc(256, 255)]));
  const card = await setUpEmergency('dan');
  await emergency('dr-okafor', 'read', '--case', (await open('dr-okafor', card)).case, '--all', '--out', net.path('seen'));
  const { accesses } = await app('dan', 'accesses');
  const { htxu } = accesses.find((one) => one.kind === 'opened');
  const { dispute } = await app('dan', 'dispute', '--htxu', htxu, '--words', 'I was awake.');
  return { identity, letter, knee, grants, card, accesses, htxu, dispute };
}

// The doctor's hospital has no file of the patient, so it has only retired the old name.
async function checkEarlierDispute({ htxu, dispute }) {
  const disputes = async () => (await app('new', 'accesses')).disputes;
  await eventually('the new app has the dispute', async () => (await disputes())[0]?.words === 'I was awake.');
  assert.equal((await app('new', 'dispute', '--htxu', htxu, '--words', 'Once more.')).dispute, dispute);
  await net.of('h4', 'hospital', 'answer', '--dispute', dispute, '--words', 'We are sorry.');
  await eventually('the new app has the answer', async () => {
    await app('new', 'sync');
    return (await disputes()).some((one) => one.reply === 'We are sorry.' && one.answered);
  });
}

async function checkOldCardUntilNewOne(before, renewed) {
  const early = await open('dr-garcia', before.card);
  assert.match(JSON.stringify(early.entries), /Knee/);
  // The records at h1 have moved, so only the index names the letter, and it has no titles.
  assert.deepEqual(
    early.entries.filter(({ hospital }) => hospital === 'h1').map(({ htxm, title }) => [htxm, title]),
    [[before.letter.htxm, 'A record without a title (documents)']],
  );
  assert.match(JSON.stringify(early.hospitals), /has new keys at/);
  assert.ok(
    (await app('new', 'accesses')).accesses.some((one) => one.doctor.startsWith('dr-garcia') && one.kind === 'opened' && one.on_sup),
  );

  const card = await setUpEmergency('new');
  const opened = await open('dr-garcia', card);
  assert.match(JSON.stringify(opened.entries), /Letter/);
  assert.doesNotMatch(JSON.stringify(opened), /Addiction|Knee/);
  assert.match(JSON.stringify(opened.hospitals.find((one) => one.hospital === 'h2')), /earlier keys/);
  assert.match(
    JSON.stringify((await net.of('dr-garcia', 'doctor', 'chart', '--case', opened.case)).summary.patient),
    /Dan Reyes.*1949-12-01/,
  );
  await assert.rejects(open('dr-garcia', before.card), /card_cancelled/);
  const found = JSON.stringify(await emergency('dr-garcia', 'find', ...byName, '--reason', '1'));
  assert.deepEqual([found.includes(renewed), found.includes(before.identity)], [true, false]);
}

async function checkDoctors(renewed) {
  await has('new', await writeNote(net, 'dr-lee', 'dan', 'Follow-up'));
  assert.deepEqual(await patientsOf('dr-lee'), [[renewed, 'Dan Reyes']]);
  assert.equal((await writeNote(net, 'dr-lee', 'dan', 'Letter')).before, true);
  const { patients } = await net.of('h1', 'hospital', 'patients');
  assert.equal(patients.filter((one) => one.known_as === 'Dan Reyes').length, 1);
  const agent = await Agent.start(net, 'dr-lee', net.port + 47);
  const { body } = await agent.must(200, 'Patient?name=Dan', { token: await agent.token('viewer', 'read') });
  assert.equal(resourcesOf(body, 'Patient').length, 1);
  await agent.stop();
}

async function lostPhone() {
  const before = await prepare();
  await net.daemon('h3').stop();
  const renewed = (await app('new', 'start', await inviteAgain('h1', before.identity))).identity;
  await net.start('h3');
  await has('new', before.letter);
  const partial = await confirmed('new');
  assert.equal(partial.complete, false);
  assert.deepEqual(partial.earlier_keys, { waiting: ['h2'], unknown: [], retired: true, identities: [before.identity] });
  assert.doesNotMatch(JSON.stringify(partial.accesses.filter((one) => one.kind !== 'opened')), /"hospital":"h2"/);
  for (const hospital of hospitals) await expectRefused('dan', hospital);
  assert.notEqual((await fetch(net, before.grants.h2)).status, 0);
  await checkEarlierDispute(before);
  await checkOldCardUntilNewOne(before, renewed);
  await checkDoctors(renewed);

  const later = await writeNote(net, 'dr-chen', 'dan', 'Later');
  const repeated = await net.of('dr-chen', 'doctor', 'write', '--patient', net.path('dan', 'card'), net.path('Later.txt'));
  assert.match(JSON.stringify(repeated), /send them there/);
  assert.match(JSON.stringify(await app('new', 'summary')), /under the patient's earlier keys/);
  await app('new', 'use-code', await inviteAgain('h2', before.identity), '--yes');
  for (const record of [before.knee, later]) await has('new', record);
  const whole = await app('new', 'accesses');
  // Two hospitals can log one emergency read in the same millisecond, and such rows have no fixed order.
  const ordered = (rows) => [...rows].sort((a, b) => a.time - b.time || a.hospital.localeCompare(b.hospital));
  const brief = (rows) => ordered(rows).map((one) => [one.kind, one.doctor, one.titles, one.signed, one.on_sup, one.reason, one.concern]);
  assert.deepEqual(brief(whole.accesses.slice(0, before.accesses.length)), brief(before.accesses));
  assert.equal(whole.complete, true);
  const { htxu } = whole.accesses.find((one) => one.kind === 'opened' && one.doctor.startsWith('dr-garcia'));
  await app('new', 'dispute', '--htxu', htxu, '--words', 'I was at home.');
  console.log('ok      the old keys, card and lookup have ended, and nothing is lost');
}

async function thiefWasFirst() {
  await app('eve', 'start', await invite('h1', '--known-as', 'Eve Novak', '--born', '1980-03-03'));
  for (const hospital of ['h2', 'h4']) await app('eve', 'visit', '--hospital', hospital);
  const { identity } = await app('thief', 'start', await invite('h3'));
  await app('thief', 'replace-keys', '--old', net.path('eve'));
  const code = await inviteAgain('h2', identity);
  await assert.rejects(app('eve', 'use-code', code, '--yes'), /somebody else may have them\. The code still works/);
  await app('eve-new', 'start', code);
  const unretired = await app('eve-new', 'accesses');
  assert.deepEqual([unretired.complete, unretired.earlier_keys.retired], [false, false]);
  await loseInRestore(net, 'h4', async () => {
    await app('eve-new', 'use-code', await inviteAgain('h1', identity), '--yes');
    await confirmed('eve-new');
  });
  for (const hospital of hospitals) await expectRefused('thief', hospital);
  console.log("ok      only the admitting hospital retires a thief's name, and a restore does not revive it");
}

await runAndReset(net, async () => {
  await net.up();
  await lostPhone();
  await thiefWasFirst();
  await net.down();
});
