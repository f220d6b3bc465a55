// `caduceus try` as a user runs it. It waits for hospitals that are too slow to answer, its web apps work while its story runs, the story
// leaves a request and a fingerprint that a visitor can use, and Ctrl-C ends all of it.
//   node try_test.mjs BUILD
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { until } from '../../tools/devnet/patience.mjs';
import { portsOfMyOwn } from '../../tools/devnet/world.mjs';
import { checkOwnIdentifiers } from '../compat/requests/example_network.mjs';

const dir = mkdtempSync(join(tmpdir(), 'try-'));
const path = (...names) => join(dir, ...names);

// In a session of its own and without a terminal, so a prompt for a PIN would fail.
const args = ['try', '--dir', dir, '--port', String(portsOfMyOwn()), '--lang', 'en', '--json'];
const caduceus = resolve(process.argv[2], 'caduceus');
const output = { stdout: '', stderr: '' };
function startDemo() {
  const started = spawn(caduceus, args, { stdio: ['ignore', 'pipe', 'pipe'], detached: true });
  for (const stream of Object.keys(output)) {
    output[stream] = '';
    started[stream].setEncoding('utf8').on('data', (text) => {
      output[stream] += text;
    });
  }
  return started;
}
let program = startDemo();
const hasEnded = () => program.exitCode !== null || program.signalCode !== null;
// A Ctrl-C that ends this test does not reach the other session.
for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => program.kill('SIGINT'));

/** Waits until what `look` returns holds, and returns that. Fails at once if the program or its story has stopped. */
function whileRunning(what, look, holds = Boolean) {
  const lookOrFail = async () => {
    const seen = await look();
    if (holds(seen)) return seen;
    assert(!hasEnded(), `the program ended before ${what}`);
    assert(!output.stderr.includes('the story stopped'), `the story stopped before ${what}`);
    return false;
  };
  return until(what, lookOrFail, { patience: 300_000, pause: 50 }); // One wait covers the program's whole story.
}

/** @returns {{ pid: number, parent: number, words: string[] }[]} the processes whose command line names something in the test's folder */
function processesInFolder() {
  const pids = readdirSync('/proc').filter((name) => /^\d+$/.test(name));
  return pids.flatMap((pid) => {
    try {
      const words = readFileSync(`/proc/${pid}/cmdline`, 'utf8').split('\0');
      if (!words.some((word) => word.startsWith(`${dir}/`))) return [];
      const [, parent] = /^PPid:\s*(\d+)/m.exec(readFileSync(`/proc/${pid}/status`, 'utf8'));
      return [{ pid: Number(pid), parent: Number(parent), words }];
    } catch {
      return []; // it has just ended
    }
  });
}

function nodeOf(hospital) {
  const isNode = ({ parent, words }) => parent === program.pid && words.includes('serve') && words.includes(path(hospital));
  const node = processesInFolder().find(isNode);
  assert(node, `${hospital} is not running`);
  return node.pid;
}

/** A dozen steps come before the links, and each has a deadline of its own. */
async function untilLinks() {
  const hasLinks = () => output.stdout.includes('\n');
  const steps = () => readdirSync(path('done')).filter((name) => !name.includes('.')); // without temporary files
  while (!hasLinks()) {
    const done = steps();
    await whileRunning(`the step after ${done.join(', ')}`, () => hasLinks() || steps().length > done.length);
    const added = steps().filter((step) => !done.includes(step));
    console.log(`${Math.round(process.uptime())} s: ${added.join(', ') || 'links'}`);
  }
}

/** Stands in for a very busy computer: three of the four hospitals get no processor time while people enrol. */
async function survivesFrozenHospitals() {
  await whileRunning('the first person is invited', () => readdirSync(dir).some((name) => name.endsWith('.invitation')));
  const frozen = ['h2', 'h3', 'h4'].map(nodeOf);
  const reported = output.stderr.length;
  try {
    for (const pid of frozen) process.kill(pid, 'SIGSTOP');
    assert.equal(output.stdout, '', 'the enrolment was over before the hospitals were frozen');
    await whileRunning('it reports a retry', () => output.stderr.slice(reported).includes('this is tried again'));
  } finally {
    for (const { pid } of processesInFolder()) if (frozen.includes(pid)) process.kill(pid, 'SIGCONT');
  }
  await untilLinks();
  return JSON.parse(output.stdout);
}

/**
 * Opens a printed link as a browser does.
 * @returns {Promise<(operation: string, input?: object) => Promise<object>>} a function that runs an operation and returns its report.
 *   Its `upload` takes a file's bytes, and returns the id by which an input names that file.
 */
async function signIn(link, party) {
  const opened = await fetch(link, { redirect: 'manual' });
  assert.equal(opened.status, 303, `the ${party}'s link does not work`);
  const cookie = opened.headers.get('set-cookie').split(';')[0];
  const post = async (address, type, body) => {
    const response = await fetch(new URL(`/api/v1/${address}`, link), { method: 'POST', headers: { cookie, 'content-type': type }, body });
    const text = await response.text();
    assert(response.ok, `${address}: ${text}`);
    return JSON.parse(text);
  };
  const call = async (operation, input = {}) => (await post(`${party}/${operation}`, 'application/json', JSON.stringify(input))).report;
  const upload = async (bytes) => (await post('files?name=file', 'application/octet-stream', bytes)).file;
  return Object.assign(call, { upload });
}

/** Calls operations as a page does, first from its stored data and then from the network, until the story ends. Returns how many. */
async function useDuringStory(call, operations) {
  let calls = 0;
  await whileRunning('the story ends', async () => {
    if (existsSync(path('done', 'emergency'))) return true;
    const operation = operations[Math.floor(calls / 2) % operations.length];
    await call(operation, { offline: calls++ % 2 === 0 });
    await sleep(150);
    return false;
  });
  assert(calls > 0, 'the story was over before the first call');
  return calls;
}

async function sharesOneRecord(patient, doctor) {
  const waiting = async () => (await patient('requests')).requests;
  const requests = await whileRunning('the request arrives', waiting, (all) => all.length > 0);
  assert.equal(requests.length, 1);
  assert.deepEqual((await patient('accesses')).accesses, [], 'the story leaves every access to the visitor');
  const { grant } = await patient('grant', { question: requests[0].question });
  await whileRunning('the doctor has the grant', async () => (await doctor('grants')).grants.some((one) => one.grant === grant));
  const { records } = await doctor('fetch', { grant, out: 'consented' });
  assert.equal(records.length, 1);
  assert.match(records[0].title, /Fall on the stairs/);
}

/** The second patient's year is in the doctor's chart without any step of the visitor, and its dates have moved up to today. */
async function showsYearOfCare(doctor) {
  const { patients } = await doctor('patients');
  const { patient } = patients.find(({ name }) => name === 'Ines Vartan');
  const { summary } = await doctor('chart', { known: patient });
  assert.deepEqual(summary.gaps, []);
  assert(summary.medicines.length >= 7 && summary.stopped_medicines.length > 0 && summary.stays.length > 0);
  const newest = Math.max(...summary.results.map(({ date }) => Date.parse(date)));
  assert(newest < Date.now() && newest > Date.now() - 120 * 86_400_000, 'the newest result is recent');
}

/** Uses what the start page offers: the pictures of the finger, and then the card's code. */
async function opensEmergencies(start, doctor) {
  const status = () => start('status');
  const { facts, emergency_card: code } = await whileRunning('the start page is ready', status, ({ story }) => story === 'ended');
  const { touches } = await start('fingerprint');
  assert.equal(new Set(touches).size, 2);
  const scan = await Promise.all(touches.map((png) => doctor.upload(Buffer.from(png, 'hex'))));
  for (const key of [{ known: facts.patient_name, scan }, { card: await doctor.upload(code) }]) {
    const opened = await doctor('emergency-open', { ...key, reason: '1' });
    await doctor('emergency-read', { case: opened.case, all: true, out: `emergency-${opened.case}` });
    const { summary } = await doctor('chart', { case: opened.case });
    assert.match(JSON.stringify(summary.allergies), /Penicillin/);
  }
}

async function checkStory(patient) {
  await whileRunning('the patient sees the consented read and the emergency access', async () => {
    const { accesses } = await patient('accesses');
    const kinds = accesses.filter((access) => access.doctor.startsWith('dr-okafor')).map((access) => access.kind);
    return ['consented', 'opened', 'read'].every((kind) => kinds.includes(kind));
  });
  await whileRunning('the patient knows all hospitals and doctors by name', async () => {
    const { hospitals, doctors } = await patient('directory');
    return [...hospitals, ...doctors].filter(({ name }) => name.en && name.zh).length === 7;
  });
  assert.deepEqual((await patient('summary')).footnotes, [], 'no feed is idle');
  for (const name of ['h1', 'h2', 'h3', 'h4', 'rosa', 'dr-lee', 'dr-okafor'])
    assert(existsSync(path(name, 'member')), `${name} is missing`);
  assert(existsSync(path('authority', 'handed-over')), 'the authority has not handed over');
  assert.doesNotMatch(output.stdout + output.stderr, /\bPIN\b/);
}

async function restoreAccess(patient) {
  const run = (folder, ...words) =>
    execFileSync(caduceus, [...words, '--dir', path(folder), '--passphrase-file', path('passphrase'), '--json'], { stdio: 'pipe' });
  const invitation = path('new-phone.invitation');
  const { identity } = await patient('status', { offline: true });
  run('h1', 'hospital', 'invite', '--role', 'patient', '--patient', identity, '--reason', 'passport shown', '--out', invitation);
  run('new-phone', 'patient', 'start', invitation);
}

async function endsAtCtrlC() {
  assert.notDeepEqual(processesInFolder(), []);
  process.kill(-program.pid, 'SIGINT'); // a terminal signals the whole process group
  await whileRunning('it ends', hasEnded);
  assert.equal(program.exitCode, 0);
  assert.deepEqual(processesInFolder(), []);
  assert(existsSync(path('rosa', 'card')), 'the folder that --dir names is kept');
}

try {
  const links = await survivesFrozenHospitals();
  console.log(`ok      it waits for frozen hospitals: ${output.stderr.split('\n')[0]}`);
  assert.deepEqual(Object.keys(links).sort(), ['chains', 'desk', 'dir', 'doctor', 'patient', 'start']);
  const [patient, doctor] = await Promise.all(['patient', 'doctor'].map((party) => signIn(links[party], party)));
  const calls = await Promise.all([
    useDuringStory(patient, ['status', 'records', 'requests', 'accesses']),
    useDuringStory(doctor, ['status', 'patients', 'grants']),
  ]);
  console.log(`ok      the web apps answer during the story: ${calls[0]} calls of the patient, ${calls[1]} of the doctor`);
  await showsYearOfCare(doctor);
  console.log("ok      the doctor's chart has the second patient's year of care");
  await sharesOneRecord(patient, doctor);
  console.log('ok      the waiting request shares one record');
  await opensEmergencies(await signIn(links.start, 'hospital'), doctor);
  assert.match(await (await fetch(links.start)).text(), /page-link/);
  await signIn(readFileSync(path('page-link'), 'utf8').trim(), 'hospital');
  console.log("ok      the start page's fingerprint and card each open the records");
  await checkStory(patient);
  assert.match((await doctor('status')).identity, /^doctor:dr-okafor\b/);
  console.log('ok      the patient sees the consented read and the emergency access');
  const desk = await signIn(links.desk, 'hospital');
  assert((await desk('status')).last_backup, 'the hospital with the admin console has no backup');
  await whileRunning('the admin console has no warning', async () => (await desk('status')).warnings.length === 0);
  console.log('ok      the admin console has a backup to show, and no warning');
  await checkOwnIdentifiers({ dir, build: resolve(process.argv[2]) }, portsOfMyOwn());
  console.log("ok      an EHR names a patient by its own identifier at a doctor's agent");
  await restoreAccess(patient);
  await endsAtCtrlC();
  console.log('ok      Ctrl-C ends it and leaves no process');
  program = startDemo();
  await untilLinks();
  console.log('ok      the kept demo starts after its patient has got new keys');
} catch (error) {
  console.error(`${output.stderr}FAILED: ${error.stack}`);
  process.exitCode = 1;
} finally {
  program.kill('SIGINT');
  await until('the program ends', hasEnded).catch(() => program.kill('SIGKILL'));
  rmSync(dir, { recursive: true, force: true });
}
