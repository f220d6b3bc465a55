// A patient's index is opened by two of four hospitals together, once they hold the vault's key and she has enrolled again.
// Prints what an opening takes; no time is asserted. Only the full size has the real cost of Argon2id.
//   node vault_test.mjs BUILD
import { readFileSync, writeFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { asShippedAtFullSize, Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';

const build = resolve(process.argv[2]);
const net = new Devnet({ ...forTest('vault'), ...asShippedAtFullSize(), keepsAuthority: true });
const shown = JSON.stringify;

async function scan(name, ...how) {
  expect((await run(net.lab, ['scan', ...how, '--out', net.path(name)])).status === 0, 'no scan');
  return net.path(name);
}
const newScan = (name) => scan(name, '--new');
const near = (file) => scan(`near-${file.split('/').at(-1)}`, '--noisy', file, '--errors', '20');
const scanOptions = (scans) => scans.flatMap((file) => ['--scan', file]);

const enrol = (patient, scans) => net.of(patient, 'patient', 'biometrics', 'enrol', ...scanOptions(scans), '--holder', 'h2');
async function isOnMed(patient, { slot }, entries) {
  const known = await net.of(patient, 'patient', 'init', ...net.where, '--relay', 'h1');
  await until(`MED names ${slot}`, async () => {
    await net.of(patient, 'patient', 'sync');
    const index = await net.attemptOf(patient, 'light', 'index', '--account', known.account.match(/[0-9a-f]{64}/)[0]);
    return index.json?.slot === slot && index.json.entries === entries;
  });
}

async function attempt(doctor, patient, scans) {
  const began = performance.now();
  const outcome = await net.attemptOf(doctor, 'doctor', 'emergency', 'open', '--patient', net.path(patient, 'card'), ...scanOptions(scans), '--reason', '1',
    ...net.withPin);
  return { ...outcome, ms: Math.round(performance.now() - began) };
}
// `holders` says how many hospitals compare: none do for a slot of version 2.
async function opens(doctor, patient, scans, holders = 2) {
  const { status, json, err, ms } = await attempt(doctor, patient, scans);
  expect(status === 0 && (json.comparison?.holders.length ?? 0) === holders, `${doctor} does not open by ${holders} holders: ${err} ${shown(json)}`);
  return { ...json, ms };
}
async function isRefused(doctor, patient, scans, words) {
  const { status, err } = await attempt(doctor, patient, scans);
  expect(status === 1 && words.test(err), `not refused as ${words}: ${err}`);
}

// Adds up the steps that follow each other when each party has a core of its own, in processor time.
async function computingFloor() {
  const { out } = await run(join(build, 'src/core/threshold', 'threshold_test'), ['--gtest_filter=threshold_costs.opening*']);
  const steps = ['doctor: load the slot', 'doctor: guess', 'doctor: prove', 'holder: first round', 'doctor: verify a blinding', 'holder: second round',
    'doctor: verify a part', 'doctor: open'];
  return Math.round(steps.reduce((sum, step) => sum + Number(out.match(new RegExp(`^${step} +([0-9.]+) ms`, 'm'))?.[1]), 0));
}

async function measure(eye, older) {
  const all = [];
  for (let i = 0; i < 3; ++i) all.push(await opens('dr-lee', 'pat-a', [await near(eye)]));
  const { sent, received } = all[0].comparison;
  console.log(`an opening by 2 of 4, one iris with a fifth wrong, on ${availableParallelism()} cores for all parties and the miners, three times:`);
  console.log(`  the whole command, from its start to its end:              ${all.map(({ ms }) => ms).join(', ')} ms`);
  console.log(`  of that, from reading the custody to the vault key:        ${all.map(({ comparison }) => comparison.ms).join(', ')} ms`);
  console.log(`  the whole command with a slot of version 2:                ${older.ms} ms`);
  console.log(`  floor of the computing, with one core for each party:      ${await computingFloor()} ms`);
  console.log(`  the doctor sends ${sent} bytes to holders, and receives ${received}`);
  return all;
}

// Two hospitals that are down altogether stop SUP, so the second one is only out of this doctor's reach.
async function cutOff(doctor, names) {
  const { network } = net;
  names.forEach((name, i) => { network.hospitals[name].records = `127.0.0.1:${net.port + 48 + i}`; });
  writeFileSync(net.path('cut.json'), shown(network));
  await net.of(doctor, 'doctor', 'init', '--genesis', net.path('genesis'), '--network', net.path('cut.json'), '--licence', net.path(`${doctor}.licence`));
}

async function main() {
  await net.up();
  const [first, eye, stranger, thumb, finger] = await Promise.all(['first', 'eye', 'stranger', 'thumb', 'finger'].map(newScan));
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h2');
  writeFileSync(net.path('note.txt'), 'allergic to penicillin');
  await net.call('emr', 'import', net.path('note.txt'), '--out', net.path('note.emr'));
  await net.of('dr-chen', 'doctor', 'write', '--patient', net.path('pat-a', 'card'), '--emr', net.path('note.emr'));
  const before = await enrol('pat-a', [first]);
  expect(before.version === 2, shown(before));
  await isOnMed('pat-a', before, 2);  // the record, and its hospital
  const cases = [await opens('dr-chen', 'pat-a', [first], 0)];
  expect(!(await net.of('pat-a', 'patient', 'status')).enrol_again, 'she is asked before the hand-over');

  await net.handOver();
  cases.push(await opens('dr-chen', 'pat-a', [first], 0));
  const asked = await net.of('pat-a', 'patient', 'status');
  expect(asked.enrol_again && asked.warnings.some((one) => one.includes('another finger')), shown(asked));

  const [again, fingers] = await Promise.all([enrol('pat-a', [eye]), enrol('pat-b', [thumb, finger])]);
  expect(again.version === 3 && shown(again.holders) === shown(hospitals), shown(again));
  await Promise.all([isOnMed('pat-a', again, 2), isOnMed('pat-b', fingers, 0)]);
  const after = await net.of('pat-a', 'patient', 'status');
  expect(after.guarded_together && !after.enrol_again && shown(after.hospitals) === '["h2"]', shown(after));

  cases.push(...await measure(eye, cases[1]));
  const read = await net.of('dr-lee', 'doctor', 'emergency', 'read', '--case', cases.at(-1).case, '--all', '--out', net.path('fetched'), ...net.withPin);
  expect(readFileSync(read.records[0].file, 'utf8').includes('penicillin'), shown(read));
  await isRefused('dr-chen', 'pat-a', [stranger], /does not match this patient.*new emergency request/s);
  await isRefused('dr-chen', 'pat-b', [thumb], /enrolled 2 fingers/);

  // Each time the holder goes that has just compared beside the doctor's own hospital.
  const partnerIn = ({ comparison }) => comparison.holders.find((name) => name !== 'h3');
  const down = partnerIn(await opens('dr-garcia', 'pat-b', [await near(thumb), await near(finger)]));
  await net.daemon(down).stop();
  cases.push(await opens('dr-garcia', 'pat-a', [await near(eye)]));
  const second = partnerIn(cases.at(-1));
  await cutOff('dr-garcia', [second]);
  cases.push(await opens('dr-garcia', 'pat-a', [await near(eye)]));
  const third = partnerIn(cases.at(-1));
  expect(new Set([down, second, third]).size === 3, `${down}, ${second}, ${third} compared`);
  await cutOff('dr-garcia', [second, third]);
  await isRefused('dr-garcia', 'pat-b', [thumb, finger], new RegExp(`2 hospitals have to compare the scan together.*${down}`, 's'));
  await net.start(down);

  const { accesses, complete } = await net.of('pat-a', 'patient', 'accesses');
  const opened = accesses.filter(({ kind }) => kind === 'opened').map(({ htxu }) => htxu);
  expect(complete && accesses.every(({ concern }) => !concern), shown(accesses));
  expect(opened.length === cases.length + 1 && cases.every(({ htxu }) => opened.includes(htxu)), `not each opening and the stranger's attempt once: ${shown(accesses)}`);
  await net.of('pat-b', 'patient', 'sync');
  const told = await net.of('pat-b', 'patient', 'accesses', '--offline');
  expect(told.accesses.length > 0, 'hospitals that she never visited do not write to her');
  await net.down();
}

await runAndReset(net, main);
