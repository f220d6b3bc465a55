// A hospital that asks for PINs backs its doctor's emergencies only with his; the operator lets him choose another one, lists her doctors, and revokes
// one for as long as his last licence lasts (docs/protocol.md R23, R24). No log names a patient.
//   node confirmation_test.mjs BUILD
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { expect } from '../../tools/demo/story.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, patients } from '../../tools/devnet/world.mjs';
import { Agent, resourcesOf } from './fhir/agent.mjs';

const net = new Devnet(forTest('confirmation'));
const [hospital, doctor, name] = ['h4', 'dr-okafor', 'dr-okafor.h4'];
// A doctor who has just started, and has no PIN yet.
const newcomer = { hospital: 'h1', folder: 'dr-new', name: 'dr-new.h1' };

const fileOf = (pin) => {
  const path = net.path(`pin-${pin}`);
  writeFileSync(path, `${pin}\n`, { mode: 0o600 });
  return ['--pin-file', path];
};
const open = (...pin) => net.attemptOf(newcomer.folder, 'doctor', 'emergency', 'open', '--patient', net.path('pat-a', 'card'), '--scan', net.path('scan'), '--reason', '1', ...pin);
const choose = (pin) => net.attemptOf(newcomer.folder, 'doctor', 'pin', ...fileOf(pin));
const succeeds = async (what) => { const { status, err, json } = await what; expect(status === 0, err); return json; };
const fails = async (what, ...why) => {
  const { status, err } = await what;
  expect(status === 1 && why.every((one) => err.includes(one)), `${why}: ${status} ${err}`);
};

async function confirms() {
  await fails(open(), 'backing_unconfirmed', 'caduceus doctor pin');
  await fails(choose('12345'), 'at least 6');
  await succeeds(choose('246810'));
  await succeeds(open(...fileOf('246810')));
  await fails(open(...fileOf('246811')), 'not the PIN');
  await fails(choose('135791'), 'pin_taken', `reset-pin --doctor ${newcomer.name}`);
  await succeeds(net.attemptOf(newcomer.hospital, 'hospital', 'reset-pin', '--doctor', newcomer.name));
  await fails(open(...fileOf('246810')), 'backing_unconfirmed');
  await succeeds(choose('135791'));
  await succeeds(open(...fileOf('135791')));
}

async function revokes() {
  const doctors = async () => (await net.of(hospital, 'hospital', 'doctors')).doctors;
  const short = net.path('short.licence');
  await net.of(hospital, 'hospital', 'hire', '--doctor', net.path(doctor, 'member'), '--device', '1', '--days', '1', '--out', short);
  const [before, ...others] = await doctors();
  expect(others.length === 0 && before.doctor === `doctor:${name}#1` && !before.revoked, JSON.stringify(before));
  await fails(net.attemptOf(hospital, 'hospital', 'revoke', '--doctor', name, '--licence', short), 'leave --licence out');
  for (const which of [['--doctor', name], ['--licence', short]]) {
    const revoked = await net.of(hospital, 'hospital', 'revoke', ...which);
    expect(revoked.revoked && revoked.expires === before.expires, `${which}: ${JSON.stringify(revoked)}`);
    const [now] = await doctors();
    expect(now.revoked && now.revoked_until === before.expires, JSON.stringify(now));
    await net.of(hospital, 'hospital', 'reinstate', ...which);
  }
  expect(!(await doctors())[0].revoked, 'he is not reinstated');
}

function restore(who, backup) {
  rmSync(net.path(who), { recursive: true });
  return net.of(who, 'doctor', 'restore', '--from', net.path(backup));
}

async function restoresWithoutPin() {
  const warnings = async () => (await net.of(newcomer.folder, 'doctor', 'status', '--offline')).warnings.join();
  assert.match((await restore(newcomer.folder, 'no-pin.backup')).warnings.join(), /reset-pin --doctor dr-new\.h1/);
  assert.match(await warnings(), /reset-pin --doctor dr-new\.h1/);
  await net.of(newcomer.hospital, 'hospital', 'reset-pin', '--doctor', newcomer.name);
  await succeeds(choose('975310'));
  assert.doesNotMatch(await warnings(), /PIN/);
}

async function allergiesByFhir(who) {
  const agent = await Agent.start(net, who, net.port + 44);
  try {
    const token = await agent.token('ward', 'read');
    const get = async (path) => (await agent.must(200, path, { token, connection: 'close' })).body;
    const [patient] = resourcesOf(await get('Patient'));
    return resourcesOf(await get(`AllergyIntolerance?patient=${patient.id}`), 'AllergyIntolerance').map((one) => one.code.text);
  } finally {
    await agent.stop();
  }
}

async function restoresPinAndOwnRecords() {
  const author = (...args) => net.of('dr-chen', 'doctor', ...args);
  const card = ['--patient', net.path('pat-a', 'card')];
  const chart = async () => (await author('chart', ...card, '--offline')).summary;
  for (const substance of ['Penicillin', 'Latex']) await author('allergy', ...card, '--substance', substance);
  await author('backup', '--out', net.path('doctor.backup'));
  const latex = (await author('written', ...card)).records.at(-1);
  await author('withdraw', ...card, '--record', latex.place, '--reason', 'of another patient');
  await author('allergy', ...card, '--substance', 'Iodine');

  const [lostSinceBackup, ...otherWarnings] = (await restore('dr-chen', 'doctor.backup')).warnings;
  assert.match(lostSinceBackup, /Records that you wrote between the backup and then may be missing/);
  assert.deepEqual(otherWarnings, []);
  assert.match(JSON.stringify(await chart()), /not confirmed as current: 2/);
  assert((await chart()).gaps.includes(lostSinceBackup));
  assert((await author('written', ...card)).records.find((one) => one.htxm === latex.htxm).withdrawn_by);
  assert.deepEqual((await allergiesByFhir('dr-chen')).sort(), ['Iodine', 'Penicillin']);
  const checked = await chart();
  assert.match(checked.gaps.join('|'), /^Without consent you see only what you wrote[^|]*$/);
  assert.deepEqual(checked.allergies.map((one) => one.name).sort(), ['Iodine', 'Penicillin']);
  assert.doesNotMatch(JSON.stringify(checked), /not confirmed as current/);
  await author('emergency', 'open', ...card, '--scan', net.path('scan'), '--reason', '1', ...net.withPin);
}

async function main() {
  await net.up();
  expect((await run(net.lab, ['scan', '--new', '--out', net.path('scan')])).status === 0, 'no scan');
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h2');
  const { slot } = await net.of('pat-a', 'patient', 'biometrics', 'enrol', '--scan', net.path('scan'), '--holder', 'h2');
  const { invitation } = await net.of(newcomer.hospital, 'hospital', 'invite', '--role', 'doctor', '--name', newcomer.name);
  await net.of(newcomer.folder, 'doctor', 'start', invitation);
  const [account] = (await net.of('pat-a', 'patient', 'init', ...net.where, '--relay', 'h1')).account.match(/[0-9a-f]{64}/);
  await eventually('MED names the keyslot', async () => (await net.of('pat-a', 'light', 'index', '--account', account)).slot === slot);
  await net.of(newcomer.folder, 'doctor', 'backup', '--out', net.path('no-pin.backup'));
  await confirms();
  await revokes();
  await restoresWithoutPin();
  await restoresPinAndOwnRecords();
  const logs = ['authority', ...net.servers].map((server) => net.daemon(server).errors).join('\n');
  for (const patient of patients) {
    const { identity } = await net.of(patient, 'patient', 'init', ...net.where, '--relay', 'h1');
    const [, handle] = identity.match(/^patient:(.*)#/);
    expect(!logs.includes(handle), `a log names ${patient}`);
  }
  await net.down();
}

try {
  await main();
  console.log('ok');
} catch (error) {
  for (const server of net.servers) console.error(`${server}: ${net.daemon(server).errors.split('\n').slice(-2).join(' | ')}`);
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
}
await net.reset();
