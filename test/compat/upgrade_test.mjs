// A rolling upgrade, as docs/operations.md describes it: the hospitals of a network that an earlier release made are upgraded one at a time
// while SUP runs. At each step `hospital members` shows who runs what, and hospitals of both programs revoke and reinstate a doctor
// together. Where the hospitals hold the master secrets, emergency access and enrolment work halfway through. Then each rotates its key.
//   node upgrade_test.mjs BUILD RELEASE     RELEASE: a key of `releases`
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, doctors, hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { until } from '../e2e/newcomers.mjs';
import { releases, unpackRelease, waitUntilCaughtUp } from './releases.mjs';

const build = resolve(process.argv[2]);
const release = process.argv[3];
const newestLevel = 4; // newest_level in src/core/sup/levels.h

// These checks need no old program, so they come before the test can be skipped.
const { version, commit } = JSON.parse(execFileSync(join(build, 'caduceus'), ['--version', '--json'], { encoding: 'utf8' }));
for (const [name, { version: archived }] of Object.entries(releases)) {
  assert.notEqual(version, archived, `this program has the version of release ${name}: raise it in CMakeLists.txt`);
  const { status } = spawnSync('dpkg', ['--compare-versions', version, 'gt', archived]);
  assert.equal(status, 0, `version ${version} does not sort above ${archived}, that of release ${name}`);
}

const options = unpackRelease(release);
const before = new Devnet(options);
const after = new Devnet({ ...options, build });
const old = releases[release];
const oldVersion = `${old.version}+${old.commit}`;
const newVersion = `${version}+${commit}`;

/** @type {Record<string, string | null>} What each hospital runs now; null while it is stopped. */
const running = Object.fromEntries(hospitals.map((name) => [name, oldVersion]));
const doctorOf = (hospital) => Object.keys(doctors).find((name) => doctors[name] === hospital);
const otherThan = (name) => hospitals.find((other) => other !== name);

/** Asks again until the answer is right, because a busy node can miss the command's deadline and is then shown as unknown. */
function expectVersionsAt(hospital) {
  return until(`${hospital} shows the members' versions`, async () => {
    const { versions } = await after.of(hospital, 'hospital', 'members');
    assert.deepEqual(versions, running);
    return true;
  });
}

/** The same for the output that people read. */
function expectVersionLinesAt(hospital) {
  return until(`${hospital} prints a line for each member`, async () => {
    const { out } = await run(after.program, ['hospital', 'members', '--dir', after.path(hospital), '--lang', 'en', ...after.words]);
    const lines = Object.fromEntries([...out.matchAll(/^version of (\w+): +([^\s:]+)/gm)].map(([, name, shown]) => [name, shown]));
    assert.deepEqual(lines, Object.fromEntries(hospitals.map((name) => [name, running[name] ?? 'unknown'])));
    return true;
  });
}

/** Revokes and reinstates a doctor. Each command returns only when a quorum has committed its transaction on SUP. */
async function commitAt(hospital) {
  const nodes = hospitals.flatMap((name) => ['--node', `${name}=${after.network.hospitals[name].sup}`]);
  const licence = after.path(`${doctorOf(hospital)}.licence`);
  for (const what of ['revoke', 'reinstate']) await after.of(hospital, 'hospital', what, '--licence', licence, ...nodes);
}

async function upgrade(name) {
  await after.daemon(name).stop();
  running[name] = null;
  await expectVersionsAt(otherThan(name));
  if (name === 'h2') await expectVersionLinesAt('h1'); // a new, a stopped and two old ones
  await commitAt(otherThan(name));

  await after.start(name);
  running[name] = newVersion;
  await waitUntilCaughtUp(after, name);
  await expectVersionsAt(name);
  await commitAt(name);
  await commitAt(hospitals.at(-1));
  console.log(`ok      ${name} is upgraded: ${JSON.stringify(running)}`);
}

/** A hospital of release 799fa5b could not follow a change of the members. */
function membershipChangeIsRefused() {
  return until('a change of members is refused', async () => {
    const { err } = await after.attemptOf('h1', 'hospital', 'expel', '--hospital', 'h4');
    assert.match(err, /older-release|release 0\.1\.0/);
    return true;
  });
}

/**
 * The hospital's doctor opens the emergency index, and reads a record at every hospital that it names.
 * @param {Devnet} net decides which program the doctor uses
 * @param {string} hospital
 * @param {number} count of the patient's records
 */
async function emergencyAccess(net, hospital, count) {
  const emergency = (...args) => net.of(doctorOf(hospital), 'doctor', 'emergency', ...args, ...net.withPin);
  const scan = net.path(net.isLegacy ? 'scan.noisy' : 'finger-1-5-6');
  const opened = await emergency('open', '--patient', net.path('pat-a', 'card'), '--scan', scan, '--reason', '1');
  assert.equal(opened.entries.length, count);
  if (net === after)
    assert.deepEqual(
      opened.hospitals.map((one) => one.state === 'answered'),
      [true, true, !net.isLegacy],
      'h3 is not upgraded, and lists its records unless it runs 0.1.0',
    );
  // The demo that made the archive tampered with one record, to see it refused.
  const intact = opened.entries.filter((entry) => entry.hospital !== 'h3' || entry.place !== '1.1');
  const wanted = new Map(intact.map((entry) => [entry.hospital, `${entry.hospital}:${entry.place}`]));
  assert.equal(new Set([...wanted.keys()].map((name) => running[name])).size, 2, 'the records are at old and at new hospitals');
  const out = net.path(`emergency-${hospital}`);
  await emergency('read', '--case', opened.case, '--records', [...wanted.values()].join(), '--out', out);
  const files = readdirSync(out);
  const missing = [...wanted.keys()].filter((name) => !files.some((file) => file.startsWith(`${name}-`)));
  assert.deepEqual(missing, [], `no record came from ${missing}`);
}

/**
 * The hospital invites a patient, who gets keys from the members and then a first record.
 * @param {Devnet} net decides which program the hospital's clerk, its doctor and the patient use
 * @param {string} hospital
 */
async function enrolment(net, hospital) {
  const patient = `patient-of-${hospital}`;
  const { invitation, identity } = await net.of(hospital, 'hospital', 'invite', '--role', 'patient');
  // On a busy machine the command can run out of time. The same command then continues.
  const started = await until(`${patient} enrols`, () => net.of(patient, 'patient', 'start', invitation));
  assert.equal(started.identity, identity);
  writeFileSync(net.path('note.txt'), 'First visit.\n');
  await net.of(doctorOf(hospital), 'doctor', 'write', '--patient', net.path(patient, 'card'), net.path('note.txt'));
  await until(`${patient} has the record`, async () => (await net.of(patient, 'patient', 'records')).records.length === 1);
}

/** The upgraded wallet adds the hospitals' own entries to an index that the release made. Doctors of both programs open it afterwards. */
async function walletAddsHospitalEntries() {
  const { account } = await after.of('pat-a', 'patient', 'init', ...after.where, '--relay', 'h1');
  const entries = async () => (await after.of('pat-a', 'light', 'index', '--account', account.match(/[0-9a-f]{64}/)[0])).entries;
  const ofRecords = await until('MED answers', entries);
  await until('the index has an entry for each of three hospitals', async () => {
    await after.of('pat-a', 'patient', 'sync');
    return (await entries()) === ofRecords + 3;
  });
  return ofRecords;
}

/** The upgraded wallet syncs an index that already has the hospitals' entries. Returns how many records the release had put in it. */
async function walletKeepsIndex() {
  await until('the upgraded wallet syncs', () => after.of('pat-a', 'patient', 'sync'));
  const { records } = JSON.parse(readFileSync(after.path('backups', 'pat-a.records.json'), 'utf8'));
  return records.filter((one) => one.indexed).length;
}

async function sharedSecretsWorkInMixedNetwork() {
  const ofRecords = await (before.isLegacy ? walletAddsHospitalEntries() : walletKeepsIndex());
  for (const hospital of ['h1', 'h3']) {
    const net = running[hospital] === newVersion ? after : before;
    await emergencyAccess(net, hospital, ofRecords);
    await enrolment(net, hospital);
    console.log(`ok      emergency access and enrolment at ${hospital}, with ${running[hospital]}`);
  }
}

/** Names pass between upgraded hospitals, and reach a doctor whose own hospital is not upgraded. */
async function namesWorkInMixedNetwork() {
  await after.publishNames('h2');
  const name = 'Dr Wei Chen-Berg'; // no archive has it
  await after.of('h2', 'hospital', 'name-doctor', '--doctor', 'dr-chen.h2', '--full-name', name);
  for (const [member, party] of Object.entries({ h2: 'hospital', h1: 'hospital', 'dr-okafor': 'doctor' })) {
    await until(`${member} has the name of h2's doctor`, async () => {
      const { json, err } = await after.attemptOf(member, party, 'directory');
      const names = json?.doctors?.map((one) => one.name.en);
      assert(names?.includes(name), `it has ${names}. ${err}`);
      return true;
    });
  }
}

/** The release anchored this record, so its proof rests on the members' vote. */
async function oldRecordHasShortProof() {
  for (const name of hospitals) await until(`${name} has short proofs`, () => after.daemon(name).errors.includes('have short proofs'));
  const { records } = await after.of('pat-a', 'patient', 'records');
  const { place } = records.find((one) => one.hospital === 'h1');
  const out = after.path('short.receipt');
  await after.of('pat-a', 'patient', 'receipt', '--record', `h1:${place}`, '--out', out, '--short');
  assert.equal(JSON.parse(readFileSync(out, 'utf8')).version, 2);
  assert.equal((await after.call('verify', out, '--genesis', after.path('genesis'))).standing, 'confirmed');
}

/** A network of release 799fa5b has keys for lists of signatures only after this. */
async function rotateAllKeys() {
  const epoch = async () => (await after.of('h2', 'hospital', 'members')).epoch;
  const first = await epoch();
  for (const name of hospitals) await after.of(name, 'hospital', 'rotate');
  await until('each rotation has begun an epoch', async () => (await epoch()) === first + hospitals.length);
}

async function checkLogsAndChains() {
  for (const name of hospitals) {
    assert.doesNotMatch(after.daemon(name).errors, /banned/, `${name}: hospitals of two releases banned each other`);
    // The demo that made the archive changed a block of h4's, to see it refused.
    if (name !== 'h4') await after.call('chain', 'verify', '--dir', after.path(name));
  }
}

await runAndReset(after, async () => {
  const printed = `caduceus ${old.version}${before.isLegacy ? '' : ` (commit ${old.commit})`}`;
  assert.equal((await run(before.program, ['--version'])).out.trim(), printed);
  assert.equal(before.hasHandedOver, release !== '799fa5b');
  await before.up();
  await expectVersionsAt('h1');
  await upgrade('h1');
  if (release === '799fa5b') await membershipChangeIsRefused();
  await upgrade('h2');
  await namesWorkInMixedNetwork();
  if (before.hasHandedOver) await sharedSecretsWorkInMixedNetwork();
  await upgrade('h3');
  const level = async () => (await after.of('h1', 'hospital', 'members')).level;
  assert.equal(await level(), old.level);
  await upgrade('h4');
  await until(`the network reaches level ${newestLevel}`, async () => (await level()) === newestLevel);
  await oldRecordHasShortProof();
  await rotateAllKeys();
  // Whoever has a quorum now has it by the new program alone.
  await after.daemon('h1').stop();
  await commitAt('h2');
  await after.down();
  await checkLogsAndChains();
});
