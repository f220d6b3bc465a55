// A patient's new keyslot becomes final between a doctor's unlock and the read. The doctor gets the records, or is told that the access
// has ended and what to do, and never sees an empty chart without that warning.
//   node keyslot_change_test.mjs BUILD
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { connect, createServer } from 'node:net';
import { text } from 'node:stream/consumers';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { networkWith } from './slow_links.mjs';

const net = new Devnet(forTest('keyslot-change'));
const card = ['--patient', net.path('pat-a', 'card')];
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const hasEnded = /no longer works at .* An access ends when the patient changes their emergency card or fingerprints/;
const advice = /Open the records again with the patient's current card or a fingerprint/;
let scanned;

const byFinger = () => ['emergency', 'open', ...card, '--scan', ...scanned, '--reason', '1', ...net.withPin];
const readAll = (doctor, id) =>
  net.attemptOf(doctor, 'doctor', 'emergency', 'read', '--case', id, '--all', '--out', net.path(`read-${id}`), ...net.withPin);

function isActive() {
  return eventually('the keyslot is final and the index is written', async () => {
    const synced = await patient('sync');
    return !synced.locks_pending && synced.not_in_index === 0;
  });
}

// Also waits until the wallet has deleted the earlier index.
async function renewCard() {
  await patient('emergency', 'card', '--renew');
  await patient('publish');
  await isActive();
}

async function assertReadsAllergy(doctor, id) {
  const { status, json, err } = await readAll(doctor, id);
  assert.equal(status, 0, err);
  assert.equal(json.summary.allergies.map((one) => one.name).join(), 'Penicillin');
}

function assertSaysEnded({ is_complete, sources, gaps }) {
  assert.equal(is_complete, false);
  assert.match(sources.alert?.text ?? '', hasEnded, JSON.stringify(sources));
  assert.deepEqual([sources.alert.action, gaps.length], ['unlock_again', 1], gaps.join('\n'));
  assert.match(sources.alert.advice, advice);
  assert.deepEqual(
    sources.hospitals.map((one) => `${one.hospital} ${one.state} ${one.reason}`),
    ['h1 partial emergency_ended', 'h2 partial emergency_ended'],
  );
}

async function prepare() {
  await net.up();
  scanned = await net.touches(3, '5-6');
  for (const hospital of ['h1', 'h2']) await patient('visit', '--hospital', hospital);
  await net.of('dr-lee', 'doctor', 'allergy', ...card, '--substance', 'Penicillin');
  await patient('biometrics', 'enrol', '--scan', ...(await net.touches(3, '1-4')), '--finger', 'left-thumb');
  await patient('publish');
  await isActive();
  await net.of('kim', 'doctor', 'start', (await net.of('h3', 'hospital', 'invite', '--role', 'doctor', '--name', 'kim.h3')).invitation);
  await net.of('kim', 'doctor', 'pin', ...net.withPin);
}

async function changeAfterTheList() {
  const garcia = (...args) => net.of('dr-garcia', 'doctor', ...args);
  const opened = await garcia(...byFinger());
  assert.equal(opened.entries.length, 1);
  const { handover } = await garcia('emergency', 'hand-over', '--case', opened.case, '--to', 'kim.h3');
  await renewCard();

  const first = await readAll('dr-garcia', opened.case);
  assert.deepEqual([first.status, first.json.records.length], [1, 0], first.err);
  assertSaysEnded(first.json.summary);
  const second = await readAll('dr-garcia', opened.case);
  assert.equal(second.status, 1);
  for (const sentence of [hasEnded, advice]) assert.match(second.err, sentence);
  assertSaysEnded((await garcia('chart', '--case', opened.case)).summary);
  assert.match((await garcia('chart', '--case', opened.case, '--lang', 'zh')).summary.sources.alert.advice, /重新打开病历/);
  assert.equal((await garcia('chart', ...card)).summary.sources.alert.action, 'unlock_again');

  // No hospital has ever accepted the colleague's access.
  const accepted = await net.of('kim', 'doctor', 'emergency', 'accept', '--handover', handover, ...net.withPin);
  assertSaysEnded((await net.of('kim', 'doctor', 'chart', '--case', accepted.case)).summary);

  const again = await garcia(...byFinger());
  await assertReadsAllergy('dr-garcia', again.case);
  assert.equal((await garcia('chart', '--case', again.case)).summary.sources.alert, null);
}

// Passes connections on to an address. What the doctor sends waits for `gate.before()`.
async function gated(address, gate) {
  const server = createServer((near) => {
    const far = connect(Number(address.split(':')[1]), '127.0.0.1');
    let queue = Promise.resolve();
    near.on('data', (data) => {
      queue = queue.then(gate.before).then(() => far.write(data));
    });
    far.pipe(near);
    for (const socket of [near, far]) socket.on('error', () => socket.destroy());
    near.on('close', () => far.destroy());
  }).unref();
  await once(server.listen(0, '127.0.0.1'), 'listening');
  return `127.0.0.1:${server.address().port}`;
}

// The holders have released the vault key, and the doctor's computer stalls before its next request to MED, which is for the index.
async function changeBeforeTheIndex() {
  const gate = { before: () => undefined };
  const isMed = (hospital, address) => net.network.hospitals[hospital].med === address;
  const where = await networkWith(net, 'gated.json', (hospital, address) => (isMed(hospital, address) ? gated(address, gate) : address));
  await net.of('dr-okafor', 'doctor', 'init', ...where, '--licence', net.path('dr-okafor.licence'));
  const doctor = spawn(net.program, ['doctor', ...byFinger(), '--dir', net.path('dr-okafor'), ...net.words, '--json']);
  let told = '';
  let change;
  doctor.stderr.on('data', (data) => {
    told += data;
  });
  gate.before = () => {
    if (!change && told.includes("opening the patient's index") && doctor.kill('SIGSTOP'))
      change = renewCard().finally(() => doctor.kill('SIGCONT'));
    return change?.catch(() => undefined);
  };
  const [out, [status]] = await Promise.all([text(doctor.stdout), once(doctor, 'close')]);
  assert.ok(change, `the unlock was not held up: ${told}`);
  await change;
  assert.equal(status, 0, told);
  const opened = JSON.parse(out);
  assert.equal(opened.entries.length, 1, out);
  await assertReadsAllergy('dr-okafor', opened.case);
  assert.equal((await net.of('dr-okafor', 'doctor', 'emergency', 'cases')).cases.length, 1, 'the empty index left no case');
  const unlocks = (await patient('accesses')).accesses.filter((one) => one.kind === 'opened' && one.doctor.includes('okafor'));
  assert.equal(unlocks.length, 2, 'the agent started over, and the patient sees both unlocks');
}

await runAndReset(net, async () => {
  await prepare();
  for (const step of [changeAfterTheList, changeBeforeTheIndex]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
  await net.down();
});
