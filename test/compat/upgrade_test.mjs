// The upgrades of docs/operate/upgrading.md, in a network that a release made. Hospitals of the last release are upgraded one at a time,
// while a laboratory feed and an emergency go on. Older ones are upgraded all together, and programs before 0.3.0 are then told to upgrade.
// At each step `hospital members` shows who runs what, and the hospitals revoke and reinstate a doctor together. Where they hold the master
// secrets, emergency access and enrolment work. At the end each hospital rotates its key.
//   node upgrade_test.mjs BUILD RELEASE     RELEASE: a key of `releases`
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { share, verified } from '../../tools/demo/consent.mjs';
import { eventually, until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, doctors, hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { addLaboratory } from '../e2e/history/laboratory.mjs';
import { lastRelease, releases, unpackRelease, upgradeTogether, waitUntilCaughtUp } from './releases.mjs';
import { RunningCare } from './running_care.mjs';

const build = resolve(process.argv[2]);
const release = process.argv[3];
const isLast = release === lastRelease;
const newestLevel = 4; // newest_level in src/core/sup/state/levels.h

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
const isTooOld = old.level < releases.cdfc479.level; // Later programs name their protocol in the TLS handshake.
const versionOf = (name) => `${releases[name].version}+${releases[name].commit}`;
const newVersion = `${version}+${commit}`;

/** @type {Record<string, string | null>} What each hospital runs now; null while it is stopped. */
const running = Object.fromEntries(hospitals.map((name) => [name, versionOf(release)]));
const doctorOf = (hospital) => Object.keys(doctors).find((name) => doctors[name] === hospital);
const otherThan = (name) => hospitals.find((other) => other !== name);

/** Asks again until the answer is right, because a busy node can miss the command's deadline and is then shown as unknown. */
function expectVersionsAt(net, hospital) {
  return eventually(`${hospital} shows the members' versions`, async () => {
    const { versions } = await net.of(hospital, 'hospital', 'members');
    assert.deepEqual(versions, running);
    return true;
  });
}

/** The same for the output that people read. */
function expectVersionLinesAt(net, hospital) {
  return eventually(`${hospital} prints a line for each member`, async () => {
    const { out } = await run(net.program, ['hospital', 'members', '--dir', net.path(hospital), '--lang', 'en', ...net.words]);
    const lines = Object.fromEntries([...out.matchAll(/^version of (\w+): +([^\s:]+)/gm)].map(([, name, shown]) => [name, shown]));
    assert.deepEqual(lines, Object.fromEntries(hospitals.map((name) => [name, running[name] ?? 'unknown'])));
    return true;
  });
}

/** Revokes and reinstates a doctor. Each command returns only when a quorum has committed its transaction on SUP. */
async function commitAt(net, hospital) {
  const nodes = hospitals.flatMap((name) => ['--node', `${name}=${after.network.hospitals[name].sup}`]);
  const licence = after.path(`${doctorOf(hospital)}.licence`);
  for (const what of ['revoke', 'reinstate']) await net.of(hospital, 'hospital', what, '--licence', licence, ...nodes);
}

/**
 * Upgrades one hospital while the others run.
 * @param {RunningCare} care
 */
async function upgrade(name, care) {
  await after.daemon(name).stop();
  running[name] = null;
  await expectVersionsAt(after, otherThan(name));
  if (name === 'h2') await expectVersionLinesAt(after, 'h1'); // a new, a stopped and two old ones
  await commitAt(after, otherThan(name));
  // Only h1 has the patient's records, and the feed repeats its message until h1 is back. The running emergency also needs its doctor's h3.
  if (name === 'h2' || name === 'h4') await care.expectToGoOn();
  if (name === 'h2') await care.expectNewEmergency(after, 'dr-okafor');
  if (name === 'h3') await care.expectNewEmergency(before, 'dr-chen');

  await after.start(name);
  running[name] = newVersion;
  await waitUntilCaughtUp(after, name);
  await expectVersionsAt(after, name);
  await commitAt(after, name);
  await commitAt(after, hospitals.at(-1));
  await care.expectToGoOn();
  console.log(`ok      ${name} is upgraded: ${JSON.stringify(running)}`);
}

/** Today's commands say in both languages that a hospital is too old. */
async function outdatedHospitalIsNamed() {
  const attempt = (language) => run(after.program, ['hospital', 'patients', '--dir', after.path('h1'), '--lang', language, ...after.words]);
  assert.match((await attempt('en')).err, /h1.*too old, and must be upgraded to 0\.4\.0/s);
  assert.match((await attempt('zh')).err, /h1.*须升级到 0\.4\.0/s);
}

/** An upgraded hospital tells a program that is too old to upgrade, and logs why it refuses such a miner. */
async function outdatedProgramsAreTold() {
  const expectTold = ({ out, err }) => assert.match(out + err, /this program is too old for this hospital: upgrade it/);
  expectTold(await before.attemptOf('pat-b', 'patient', 'sync', '--lang', 'en'));
  expectTold(await before.attemptOf('dr-garcia', 'doctor', 'sync', '--lang', 'en'));
  await after.daemon('m2').stop();
  await before.start('m2');
  await until("h1's log names the miner", () => /m2.*too old, and must be upgraded/.test(after.daemon('h1').errors));
  await before.daemon('m2').stop();
  await after.start('m2');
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
      opened.hospitals.map((one) => one.state),
      ['answered', 'answered', 'answered'],
    );
  // The demo that made the archive tampered with one record, to see it refused.
  const intact = opened.entries.filter((entry) => entry.hospital !== 'h3' || entry.place !== '1.1');
  const wanted = new Map(intact.map((entry) => [entry.hospital, `${entry.hospital}:${entry.place}`]));
  assert.deepEqual([...wanted.keys()].sort(), ['h1', 'h2', 'h3']);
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
  const started = await eventually(`${patient} enrols`, () => net.of(patient, 'patient', 'start', invitation));
  assert.equal(started.identity, identity);
  writeFileSync(net.path('note.txt'), 'First visit.\n');
  await net.of(doctorOf(hospital), 'doctor', 'write', '--patient', net.path(patient, 'card'), net.path('note.txt'));
  await eventually(`${patient} has the record`, async () => (await net.of(patient, 'patient', 'records')).records.length === 1);
}

/** The upgraded wallet adds the hospitals' own entries to an index that the release made. Doctors of both programs open it afterwards. */
async function walletAddsHospitalEntries() {
  const { account } = await after.of('pat-a', 'patient', 'init', ...after.where, '--relay', 'h1');
  const entries = async () => (await after.of('pat-a', 'light', 'index', '--account', account.match(/[0-9a-f]{64}/)[0])).entries;
  const ofRecords = await eventually('MED answers', entries);
  await eventually('the index has an entry for each of three hospitals', async () => {
    await after.of('pat-a', 'patient', 'sync');
    return (await entries()) === ofRecords + 3;
  });
  return ofRecords;
}

/** The upgraded wallet syncs an index that already has the hospitals' entries. Returns how many of its records an emergency lists. */
async function walletKeepsIndex() {
  await eventually('the upgraded wallet syncs', () => after.of('pat-a', 'patient', 'sync'));
  const { records } = JSON.parse(readFileSync(after.path('backups', 'pat-a.records.json'), 'utf8'));
  // The archive's patient has excluded a visit, whose medicine a later visit repeats.
  const repeats = (await after.of('pat-a', 'patient', 'exclusions')).repeats.map(({ record }) => record);
  if (isLast) assert.deepEqual(repeats, ['h1:1.8']);
  return records.filter(({ indexed, hospital, place }) => indexed && !repeats.includes(`${hospital}:${place}`)).length;
}

/** The people of h1 use today's program. Those of h3 use the last release, if that is what they had. */
async function sharedSecretsWork() {
  const ofRecords = await (before.isLegacy ? walletAddsHospitalEntries() : walletKeepsIndex());
  for (const [hospital, net] of Object.entries({ h1: after, h3: isLast ? before : after })) {
    await emergencyAccess(net, hospital, ofRecords);
    await enrolment(net, hospital);
    console.log(`ok      emergency access and enrolment at ${hospital}, with ${net === after ? newVersion : versionOf(release)}`);
  }
}

/** A released agent writes a record at an upgraded hospital. A released wallet gets it, and shares an anchored record with that agent. */
async function releasedProgramsAreAnswered() {
  const [who, patient] = ['dr-garcia', 'pat-b'];
  await before.of(patient, 'patient', 'visit', '--hospital', 'h3');
  const [note, imported] = [before.path('upgraded.txt'), before.path('upgraded.emr')];
  writeFileSync(note, 'Written after the upgrade.\n');
  await before.call('emr', 'import', note, '--out', imported);
  await before.of(who, 'doctor', 'write', '--patient', before.path(patient, 'card'), '--emr', imported);
  const records = await eventually('the released wallet has the record', async () => {
    await before.of(patient, 'patient', 'sync');
    const all = (await before.of(patient, 'patient', 'records')).records;
    return all.some((one) => one.title === 'upgraded.txt') && all;
  });
  const { hospital, place } = records.findLast((one) => one.state === 'anchored');
  const grant = await share(before, { who, patient, hospital, records: [place] });
  verified(await before.attemptOf(who, 'doctor', 'fetch', '--grant', grant, '--out', before.path('fetched-after-upgrade')), 1);
  console.log('ok      the released wallet and agent write, share and read');
}

/** Names pass between upgraded hospitals, and reach a doctor of another one. */
async function namesSpread() {
  await after.publishNames('h2');
  const name = 'Dr Wei Chen-Berg'; // no archive has it
  await after.of('h2', 'hospital', 'name-doctor', '--doctor', 'dr-chen.h2', '--full-name', name);
  for (const [member, party] of Object.entries({ h2: 'hospital', h1: 'hospital', 'dr-okafor': 'doctor' })) {
    await eventually(`${member} has the name of h2's doctor`, async () => {
      const { json, err } = await after.attemptOf(member, party, 'directory');
      const names = json?.doctors?.map((one) => one.name.en);
      assert(names?.includes(name), `it has ${names}. ${err}`);
      return true;
    });
  }
}

/** The release anchored this record, so its proof rests on the members' vote. */
async function oldRecordHasShortProof() {
  for (const name of hospitals) await eventually(`${name} has short proofs`, () => after.daemon(name).errors.includes('have short proofs'));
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
  await eventually('each rotation has begun an epoch', async () => (await epoch()) === first + hospitals.length);
}

async function checkLogsAndChains() {
  for (const name of hospitals) {
    assert.doesNotMatch(after.daemon(name).errors, /banned/, `${name}: hospitals of two releases banned each other`);
    // The demo that made the archive changed a block of h4's, to see it refused.
    if (name !== 'h4') await after.call('chain', 'verify', '--dir', after.path(name));
  }
}

async function peopleCanWork() {
  await namesSpread();
  if (before.hasHandedOver) await sharedSecretsWork();
}

async function upgradeOneAtATime() {
  await expectVersionsAt(after, 'h1');
  const care = new RunningCare();
  await care.start(before);
  for (const name of ['h1', 'h2']) await upgrade(name, care);
  await peopleCanWork();
  for (const name of ['h3', 'h4']) await upgrade(name, care);
  console.log(`ok      the feed and the emergency went on, with ${await care.finish(after)} records`);
  await releasedProgramsAreAnswered();
}

async function upgradeAllTogether() {
  if (isTooOld) await outdatedHospitalIsNamed();
  await upgradeTogether(after);
  for (const name of hospitals) running[name] = newVersion;
  await expectVersionsAt(after, 'h1');
  await commitAt(after, 'h1');
  console.log('ok      all hospitals are upgraded together');
  if (isTooOld) await outdatedProgramsAreTold();
  await peopleCanWork();
}

await runAndReset(after, async () => {
  const printed = `caduceus ${old.version}${before.isLegacy ? '' : ` (commit ${old.commit})`}`;
  assert.equal((await run(before.program, ['--version'])).out.trim(), printed);
  assert.equal(before.hasHandedOver, release !== '799fa5b');
  if (isLast) for (const net of [before, after]) addLaboratory(net);
  await before.up();
  await (isLast ? upgradeOneAtATime() : upgradeAllTogether());
  const level = async () => (await after.of('h1', 'hospital', 'members')).level;
  await eventually(`the network reaches level ${newestLevel}`, async () => (await level()) === newestLevel);
  await oldRecordHasShortProof();
  await rotateAllKeys();
  // Whoever has a quorum now has it by the new program alone.
  await after.daemon('h1').stop();
  await commitAt(after, 'h2');
  await after.down();
  await checkLogsAndChains();
});
