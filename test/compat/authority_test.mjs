// The configuration of release 0.1.0, which networks keep until their operators change it: the authority holds the master secrets,
// keyslots have version 2, and hospitals ask for no PIN. The tests in test/e2e run the shipped configuration.
//   node authority_test.mjs BUILD
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { fetch as fetchRecords, share, verified } from '../../tools/demo/consent.mjs';
import { expect } from '../../tools/demo/story.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import * as badInput from '../e2e/bad_input.mjs';
import { Commands, Dice, Killer } from '../e2e/kills.mjs';
import { footprint, Load } from '../e2e/load.mjs';
import { openPhone, Tab, TownWithWallets } from '../e2e/wallet/town.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const net = new TownWithWallets({ ...forTest('authority'), isLegacy: true, leastWork: 16 });
const load = new Load(net);
const shown = JSON.stringify;
const patient = 'ann';
const card = net.path(patient, 'card');
const [scan, noisyScan] = [net.path('iris'), net.path('iris again')];

/** @param {{ status: number, out: string, err: string }} outcome @param {string} why */
const expectRefused = ({ status, out, err }, why) => expect(status === 1 && err.includes(why), `not refused for ${why}: ${err || out}`);
const invite = (...args) => net.of('h1', 'hospital', 'invite', '--role', ...args);
const open = (doctor, ...more) =>
  net.attemptOf(doctor, 'doctor', 'emergency', 'open', '--patient', card, '--scan', noisyScan, '--reason', '1', ...more);

/** @param {number} count */
function anchored(count) {
  return eventually(`${count} records are anchored`, async () => {
    await net.of(patient, 'patient', 'sync');
    const { records } = await net.of(patient, 'patient', 'records', '--verify');
    return records.filter(({ state }) => state === 'anchored').length === count;
  });
}

/** Kills `start` after each of the delays, in ms, and then lets it finish. */
async function startDespiteKills(folder, role, invitation, delays) {
  for (const timeout of delays) {
    const args = [role, 'start', invitation, '--dir', net.path(folder), ...net.words];
    await once(spawn(net.program, args, { stdio: 'ignore', timeout, killSignal: 'SIGKILL' }), 'close');
  }
  return eventually(`${folder} starts`, () => net.of(folder, role, 'start', invitation));
}

async function enrolmentByInvitation() {
  const invited = await invite('patient', '--known-as', 'Ann Lee');
  const started = await startDespiteKills(patient, 'patient', invited.invitation, [100, 500, 900, 1400, 2000, 3000]);
  expect(started.identity === invited.identity && started.hospital === 'h1', shown(started));
  expectRefused(await net.attemptOf('second use', 'patient', 'start', invited.invitation), 'token_used');
  const { invitation } = await invite('doctor', '--name', 'dr-new.h1');
  for (const text of [invited.invitation, invitation]) expect(text.length <= 400, `too long for a phone: ${text}`);
  const doctor = await startDespiteKills('dr-new', 'doctor', invitation, [300, 1200, 2500]);
  expect(doctor.identity === 'doctor:dr-new.h1#1' && doctor.device === 0, shown(doctor));
  await net.of('dr-new', 'doctor', 'write', '--patient', card, net.file('first.txt', 'first visit\n'));
  await anchored(1);
}

// The authority issues the invitation, so a hospital invites while its own node is down.
async function invitationWhileHospitalIsDown() {
  await net.daemon('h2').stop();
  const { invitation, identity } = await net.of('h2', 'hospital', 'invite', '--role', 'patient', '--known-as', 'Bea');
  expectRefused(await net.attemptOf('bea', 'patient', 'start', invitation), 'will resume from here');
  await net.start('h2');
  const started = await startDespiteKills('bea', 'patient', invitation, []);
  const { patients } = await net.of('h2', 'hospital', 'patients');
  expect(started.identity === identity && patients.length === 1 && patients[0].known_as === 'Bea', shown([started, patients]));
}

// A wallet in a browser reaches the authority through the hospital's public gateway.
async function enrolmentInBrowser() {
  const { link } = await invite('patient');
  const phone = await openPhone(net);
  const wrong = [];
  try {
    const tab = await Tab.open(net, phone, wrong, link);
    await tab.choosePassword();
    await tab.writeCodeDown();
    expect(wrong.length === 0, wrong.join('\n'));
  } finally {
    await phone.close();
  }
  const { status } = await fetch(`${net.origin}/wallet/relay?to=pkg`, { method: 'POST', body: 'junk' });
  expect(status === 400, `the gateway passes junk on to the authority: status ${status}`);
}

// Everything but enrolment goes on, and whoever tries to enrol is told why it fails.
async function authorityIsDown() {
  const token = net.path('late.token');
  const miner = ['--role', 'miner', '--name', 'late'];
  await net.call('pkg', 'token', '--dir', net.path('authority'), ...miner, '--address', net.network.pkg, '--out', token);
  await net.daemon('authority').stop({ signal: 'SIGKILL' });
  expectRefused(await net.attemptOf('late', 'enrol', '--token', token), net.network.pkg);
  await net.write(card, 'second.txt', 'second visit\n');
  await anchored(2);
  verified(await fetchRecords(net, await share(net, { patient, hospital: 'h1', records: ['1.1'] })), 1);
  await net.startAuthority();
  await net.of('late', 'enrol', '--token', token);
}

/** Enrols the patient's biometrics, and waits until MED has the whole index under the new keyslot. */
async function enrolBiometrics(holders) {
  const options = holders.flatMap((name) => ['--holder', name]);
  const enrolled = await net.of(patient, 'patient', 'biometrics', 'enrol', '--scan', scan, ...options);
  expect(enrolled.version === 2 && shown(enrolled.holders) === shown(holders), shown(enrolled));
  await net.of(patient, 'patient', 'publish');
  const [account] = (await net.of(patient, 'patient', 'init', ...net.where, '--relay', 'h1')).account.match(/[0-9a-f]{64}/);
  await eventually(`MED has the index of ${enrolled.slot}`, async () => {
    const index = await net.of(patient, 'light', 'index', '--account', account);
    return index.slot === enrolled.slot && index.entries === 5; // two records, and the hospitals h1 to h3
  });
}

/** Opens the index by a keyslot of version 2, which needs no comparison among hospitals, and reads all records. */
async function readInEmergency(doctor, ...pin) {
  const { status, err, json } = await open(doctor, ...pin);
  expect(status === 0 && json.entries.length === 2 && !json.comparison, `${err} ${shown(json)}`);
  const read = ['doctor', 'emergency', 'read', '--case', json.case, '--all', '--out', net.path(`read-${json.case}`)];
  verified(await net.attemptOf(doctor, ...read, ...pin), 2);
}

async function keyslotOfVersion2WithoutPin() {
  for (const args of [
    ['--new', '--out', scan],
    ['--noisy', scan, '--errors', '12', '--out', noisyScan],
  ]) {
    expect((await run(net.lab, ['scan', ...args])).status === 0, 'no scan');
  }
  await enrolBiometrics(['h2', 'h3']);
  await net.daemon('h2').stop();
  await readInEmergency('dr-okafor');
  await net.start('h2');
  await net.of(patient, 'patient', 'backup', '--out', net.path('before.backup'));

  await enrolBiometrics(['h3']);
  await readInEmergency('dr-chen');
  await net.of('restored', 'patient', 'restore', '--from', net.path('before.backup'));
  expectRefused(await net.attemptOf('restored', 'patient', 'publish'), 'enrol your biometrics again');
  const { accesses, complete } = await net.of(patient, 'patient', 'accesses');
  const emergencies = accesses.filter(({ kind }) => kind !== 'consented');
  // The first doctor also got the excerpt of h2, which was down.
  const kinds = emergencies.map(({ kind, excerpt_of }) => excerpt_of ?? kind).sort();
  expect(shown(kinds) === shown(['h2', 'opened', 'opened', 'read', 'read']), shown(accesses));
  expect(complete && emergencies.every((one) => one.in_log && one.on_sup && !one.concern), shown(accesses));
}

// The operator turns PINs on at a hospital that has run without them.
async function pinsAreTurnedOn() {
  await net.daemon('h3').stop();
  await net.of('h3', 'hospital', 'init', ...net.where, '--confirm-emergencies', 'yes');
  await net.start('h3');
  expectRefused(await open('dr-garcia'), 'backing_unconfirmed');
  writeFileSync(net.path('chosen-pin'), '246810\n', { mode: 0o600 });
  const pin = ['--pin-file', net.path('chosen-pin')];
  await net.of('dr-garcia', 'doctor', 'pin', ...pin);
  await readInEmergency('dr-garcia', ...pin);
}

// `devnet up` has no option for this configuration: it has to recognise the directory.
async function devnetUpChangesNothing() {
  const script = join(here, '../../tools/devnet/devnet.mjs');
  const where = ['--dir', net.dir, '--build', net.build, '--port', String(net.port)];
  const { status, err, json } = await run(process.execPath, [script, 'up', ...where, '--json']);
  // The script also starts a second miner, which is not among the servers that this test stops at its end.
  await net.daemon('m2').stop();
  expect(status === 0 && json.handed_over === false && json.pin_file === null, `${err} ${shown(json)}`);
  expect(!(await net.of('h1', 'hospital', 'shares')).handed_over, 'the authority has handed over');
  expect(!(await net.of('dr-okafor', 'doctor', 'status', '--offline')).has_pin, 'a doctor was given a PIN');
}

// The authority's memory and descriptors stay as they are while others work. Then every role is killed, the authority too.
async function loadAndKills() {
  await net.daemon('dr-okafor').stop(); // The load uses this doctor's directory.
  await load.prepare();
  const killer = new Killer(net, new Commands(net), new Dice(1), 20);
  const before = footprint(net.daemon('authority').pid);
  load.begin();
  try {
    await eventually('the load writes, shares and opens', () => load.written.length > 0 && load.reads > 0 && load.opened.length > 0);
    const after = footprint(net.daemon('authority').pid);
    expect(after.mib <= before.mib + 0.5 && after.descriptors <= before.descriptors + 2, `${shown(before)} became ${shown(after)}`);
    await killer.run(() => {});
  } finally {
    await load.end();
  }
  if (killer.failure) throw killer.failure;
  for (const [role, count] of Object.entries(killer.kills)) expect(count > 0, `no ${role} was killed`);
  await net.up();
  await load.check();
  expect(load.wrong.length === 0, load.wrong.join('\n'));
}

async function badInputToAuthority() {
  await net.up();
  const checkFiles = badInput.prepare(net);
  await badInput.tryCommands(net, /^(pkg .*|enrol|register|hospital invite|(patient|doctor) start)$/);
  await badInput.healthy(net, 'after wrong commands');
  await badInput.tryPorts(net, { pkg: net.network.pkg });
  checkFiles();
  expect(badInput.wrong.length === 0, badInput.wrong.join('\n'));
}

async function logsNameNoPatient() {
  const logs = net.servers.map((name) => net.daemon(name).errors).join('\n');
  for (const name of [patient, 'pat-a', 'pat-b']) {
    const [, handle] = (await net.of(name, 'patient', 'status', '--offline')).identity.match(/^patient:(.*)#/);
    expect(!logs.includes(handle), `a log names ${name}`);
  }
}

const steps = [
  enrolmentByInvitation,
  invitationWhileHospitalIsDown,
  enrolmentInBrowser,
  authorityIsDown,
  devnetUpChangesNothing,
  keyslotOfVersion2WithoutPin,
  pinsAreTurnedOn,
  loadAndKills,
  logsNameNoPatient,
  badInputToAuthority,
];

await runAndReset(net, async () => {
  await net.settle();
  for (const step of steps) {
    const began = Date.now();
    await step();
    console.log(`ok      ${step.name} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
  }
  await net.down();
});
