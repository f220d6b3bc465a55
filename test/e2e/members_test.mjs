// Four hospitals become seven, and then five, while people share records and nodes are killed; keys are rotated, and the master
// secrets move with the members. Then a founder closes, a wallet wakes up that has slept through all of it, and a patient takes her
// records from a thief.
//   node members_test.mjs BUILD [SEED]
import { cpSync, existsSync, renameSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { expect } from '../../tools/demo/story.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { asShippedAtFullSize, forTest, hospitals } from '../../tools/devnet/world.mjs';
import { Dice } from './kills.mjs';
import { Load } from './load.mjs';
import { DevnetWithNewcomers } from './newcomers.mjs';

const net = new DevnetWithNewcomers({ ...forTest('members'), ...asShippedAtFullSize(), keepsAuthority: true });
const dice = new Dice(Number(process.argv[3] ?? 1));
const load = new Load(net, { pause: sized(1000, 0) });
const began = Date.now();
const tell = (what) => console.log(`${Math.round((Date.now() - began) / 1000)} s: ${what}`);
const refused = (outcome, why) => expect(outcome.status === 1 && why.test(outcome.err), `not refused for ${why}: ${outcome.err || outcome.out}`);
const statusAt = (name) => net.of(name, 'sup', 'status', ...nodeOf(name));
const nodeOf = (name) => ['--genesis', net.path('genesis'), '--node', `${name}=${net.portsOf(name).sup}`];
let kills = 0;

// A node can know that an epoch has ended before it has committed that epoch's last blocks, so the height counts, too.
async function catchUp(name, ahead) {
  const { epoch, height } = await statusAt(ahead);
  await eventually(`${name} catches up with ${ahead}`, async () => {
    const status = await statusAt(name);
    return status.epoch === epoch && status.height >= height;
  });
}

// Kills a node at some instant of a change, and starts it again.
async function withKill(victim, change) {
  const killing = (async () => {
    await sleep(dice.below(sized(1500, 3000)));  // A change is quicker without the cost of Argon2id.
    await net.daemon(victim).stop({ signal: 'SIGKILL' });
    ++kills;
    await sleep(dice.below(1500));
    await net.start(victim);
  })();
  const outcomes = await Promise.allSettled([change(), killing]);
  for (const one of outcomes) if (one.status === 'rejected') throw one.reason;
}

// The same command again is harmless, so it is given until the members say that it has happened.
function untilChanged(action, hospital, command) {
  return eventually(`${action} ${hospital}`, async () => {
    if ((await net.membersAt('h1')).changes.some((one) => one.action === action && one.hospital === hospital)) return true;
    await command();
    return false;
  });
}

// A patient with a record at h1, who keeps her mail there, and does nothing from then on.
async function fallAsleep() {
  await net.of('h1', 'hospital', 'invite', '--role', 'patient', '--out', net.path('sleeper.invitation'));
  await net.of('sleeper', 'patient', 'start', net.path('sleeper.invitation'));
  await write('dr-lee', 'sleeper', 'before she slept');
  await net.of('sleeper', 'patient', 'sync');
}
function write(doctor, patient, text) {
  writeFileSync(net.path(`${text}.txt`), `${text}\n`);
  return net.of(doctor, 'doctor', 'write', '--patient', net.path(patient, 'card'), net.path(`${text}.txt`));
}
function anchored(patient, hospital, count) {
  return eventually(`${patient} has ${count} records at ${hospital}`, async () => {
    await net.of(patient, 'patient', 'sync');
    const { records } = await net.of(patient, 'patient', 'records', '--verify');
    const there = records.filter((one) => one.hospital === hospital && one.state === 'anchored');
    if (there.length < count) throw new Error(JSON.stringify(records));
    return there;
  });
}

function holdShares(asked, count, needed) {
  return eventually(`any ${needed} of ${count} hospitals hold the master secrets`, async () => {
    const { holders, threshold, current } = await net.of(asked, 'hospital', 'shares');
    return current && holders.length === count && threshold === needed;
  });
}

async function grow() {
  const fingerprint = await net.apply('h5');
  const application = ['hospital', 'admit', '--application', net.path('h5.application')];
  refused(await net.attemptOf('h1', ...application, '--fingerprint', '0000 0000 0000 0000 0000 0000 0000 0000'), /does not match/);
  for (const member of ['h1', 'h2']) await net.approve(member, 'h5', fingerprint);
  await catchUp('h3', 'h2');
  const { epoch, motions } = await net.membersAt('h3');
  expect(epoch === 0 && motions.length === 1 && motions[0].approvers.join() === 'h1,h2', JSON.stringify(motions));
  await withKill('h4', async () => {
    await eventually('h3 approves', () => net.of('h3', 'hospital', 'admit', '--hospital', 'h5', '--fingerprint', fingerprint));
    await eventually('h5 votes', async () => (await net.membersAt('h5')).votes);
  });
  await eventually('h5 has an account', () => net.register('h5'));
  await net.handOver();
  tell('h5 has joined, and the authority has handed over');
  await withKill('h5', () => net.join('h6', hospitals));
  await withKill('h2', () => net.join('h7', ['h6', 'h5', ...hospitals]));
  await holdShares('h7', 7, 3);
  tell('seven hospitals');
}

async function rotate() {
  for (const day of ['soon', '2020-01-31']) refused(await net.attemptOf('h3', 'hospital', 'rotate', '--on', day), /not a future date/);
  const planned = await net.of('h3', 'hospital', 'rotate', '--on', '2099-01-31');
  expect(planned.rotates === Date.UTC(2099, 0, 31) && !planned.done, JSON.stringify(planned));
  await net.daemon('h2').stop();
  cpSync(net.path('h2'), net.path('h2 before'), { recursive: true });
  await net.start('h2');
  await withKill('h6', () => untilChanged('rotate', 'h2', () => net.of('h2', 'hospital', 'rotate')));
  tell('h2 has rotated');
}

async function shrink() {
  refused(await net.attemptOf('h6', 'hospital', 'close', '--successor', 'h7', '--for-good'), /take-over|agreed/);
  await net.of('h7', 'hospital', 'take-over', '--hospital', 'h6');
  await withKill('h3', () => untilChanged('leave', 'h6', () => net.of('h6', 'hospital', 'close', '--successor', 'h7', '--for-good')));
  await net.retire('h6');
  let turn = 0;
  const expel = () => net.of([...hospitals, 'h7'][turn++ % 5], 'hospital', 'expel', '--hospital', 'h5');
  await withKill('h7', () => untilChanged('expel', 'h5', expel));
  const { members, quorum } = await net.membersAt('h1');
  expect(members.join() === 'h1,h2,h3,h4,h7' && quorum === 4, `${members}`);
  tell('five hospitals');
}

// Returns for each change the ms from the last block of an epoch to the first one of the next.
async function pauses() {
  const { changes } = await net.membersAt('h1');
  const all = [];
  for (const { height, time } of changes) all.push((await net.of('h1', 'sup', 'block', ...nodeOf('h1'), '--height', String(height + 1))).time - time);
  return all;
}

// Who has stolen a hospital's whole folder cannot act by it after its expulsion, nor vote by it after a rotation.
async function useOldKeys() {
  expect((await net.attemptOf('h5', 'hospital', 'expel', '--hospital', 'h1')).status === 1, 'the expelled hospital has moved something');
  await net.retire('h5');
  await net.daemon('h2').stop();
  renameSync(net.path('h2'), net.path('h2 now'));
  renameSync(net.path('h2 before'), net.path('h2'));
  await net.start('h2');
  await catchUp('h2', 'h1');
  const thief = await net.membersAt('h2');
  expect(!thief.votes && /lacks its consensus key/.test(thief.warning) && thief.motions.length === 0, JSON.stringify(thief));
  refused(await net.attemptOf('h2', 'hospital', 'expel', '--hospital', 'h1'), /lacks its consensus key/);
  await net.daemon('h2').stop();
  renameSync(net.path('h2'), net.path('h2 before'));
  renameSync(net.path('h2 now'), net.path('h2'));
  await net.start('h2');
  tell('old keys count for nothing');
}

async function closeFounder() {
  await net.of('h7', 'hospital', 'take-over', '--hospital', 'h1');
  const closed = await eventually('h1 closes', () => net.of('h1', 'hospital', 'close', '--successor', 'h7', '--for-good'));
  expect(closed.patients === 2 && closed.records > load.written.filter((one) => one.patient === 'pat-a').length, JSON.stringify(closed));
  await net.retire('h1');
  const lee = await net.attemptOf('dr-lee', 'doctor', 'status');
  expect(lee.json.revoked, `the doctor of a hospital that has closed goes on: ${lee.out}`);
  const [record] = await anchored('sleeper', 'h7', 1);
  const { records } = await net.of('sleeper', 'patient', 'records');
  expect(record.title.includes('before she slept') && records.some((one) => one.title.includes('h1 has closed')), JSON.stringify(records));
  const grant = await share(net, { patient: 'sleeper', hospital: 'h7', records: [record.place] });
  verified(await fetch(net, grant), 1);
  tell('h1 has closed, and its patient shares her record at h7');

  await net.of('sleeper', 'patient', 'visit', '--hospital', 'h2');
  await write('dr-chen', 'sleeper', 'after she woke');
  const [later] = await anchored('sleeper', 'h2', 1);
  await net.of('sleeper', 'patient', 'receipt', '--record', `h2:${later.place}`, '--out', net.path('receipt'));
  const receipt = await net.call('verify', net.path('receipt'), '--genesis', net.path('genesis'));
  expect(receipt.signers.length >= 3 && !receipt.signers.includes('h1'), JSON.stringify(receipt));
  return grant;
}

// Her computer is stolen, with its passphrase. She has the code on paper.
async function replaceKeys(grant) {
  const { code } = await net.of('sleeper', 'patient', 'recovery');
  writeFileSync(net.path('code'), `${code}\n`);
  await net.of('sleeper', 'patient', 'exclude', '--hospital', 'h1', '--yes');
  await net.of('h3', 'hospital', 'invite', '--role', 'patient', '--out', net.path('new.invitation'));
  await net.of('new', 'patient', 'start', net.path('new.invitation'));
  const replace = ['patient', 'replace-keys', '--old', net.path('recovered'), '--code-file', net.path('code')];
  await net.daemon('h7').stop({ signal: 'SIGKILL' });
  const partly = await net.attemptOf('new', ...replace);
  expect(partly.status === 1 && partly.json?.waiting.join() === 'h7', `with a hospital down: ${partly.err} ${partly.out}`);
  await net.start('h7');
  const done = await eventually('the same command goes on', () => net.of('new', ...replace));
  expect(done.hospitals.includes('h7') && done.hospitals.includes('h2') && done.waiting.length === 0, JSON.stringify(done));
  refused(await fetch(net, grant), /grant_/);
  const [record] = await anchored('new', 'h7', 1);
  verified(await fetch(net, await share(net, { patient: 'new', hospital: 'h7', records: [record.place] })), 1);
  const stolen = await share(net, { patient: 'sleeper', hospital: 'h7', records: [record.place] }).catch(() => undefined);
  expect(!stolen || (await fetch(net, stolen)).status !== 0, 'the thief still grants');
  tell('her keys are replaced');
}

// The new keys were never linked to h1, whose records h7 now has.
async function includeClosedHospital() {
  const { exclusions } = await net.of('new', 'patient', 'exclusions');
  expect(exclusions.map((one) => `${one.hospital} ${one.stored_at} ${one.is_confirmed}`).join() === 'h1 h7 true', JSON.stringify(exclusions));
  const lifted = await net.attemptOf('new', 'patient', 'include', '--hospital', 'h1');
  expect(lifted.json?.exclusions.length === 0 && !lifted.err.includes('h7'), `h1 stays hidden from emergencies: ${lifted.err}`);
}

async function verifyChains() {
  const { epoch } = await net.membersAt('h7');
  const nodes = ['--sup-node', `h7=${net.portsOf('h7').sup}`, '--med-node', `h7=${net.portsOf('h7').med}`];
  await net.of('h3', 'chain', 'verify', ...nodes);
  await net.of('h2', 'hospital', 'backup', '--out', net.path('backup'));
  await net.down();
  await net.of('h7', 'chain', 'verify');
  await net.call('chain', 'export', '--dir', net.path('h7'), '--out', net.path('chains'));
  await net.call('chain', 'verify', '--dir', net.path('m1'), '--genesis', net.path('genesis'), '--snapshot', net.path('chains'));
  await net.of('h2 again', 'hospital', 'restore', '--from', net.path('backup'), '--old-machine-is-off');
  expect(existsSync(net.path('h2 again', 'epochs', String(epoch))) && existsSync(net.path('h2 again', 'consensus')), 'the backup lacks the epochs, or the rotated key');
  return epoch;
}

try {
  await load.prepare();
  await fallAsleep();
  load.begin();
  await grow();
  await rotate();
  await shrink();
  await holdShares('h7', 5, 2);
  await eventually('the load has written, shared and opened', () => load.hasDoneEverything);
  await load.end();
  const paused = await pauses();
  await useOldKeys();
  await load.check();
  tell(`nothing is lost: ${load.done}`);
  await net.up();
  await net.start('h7');
  await replaceKeys(await closeFounder());
  await includeClosedHospital();
  const epochs = await verifyChains();
  console.log(JSON.stringify({ epochs, kills, records: load.written.length, reads: load.reads, pauses_ms: paused }));
} catch (error) {
  for (const name of net.servers) console.error(`${name}: ${net.daemon(name).errors.split('\n').slice(-3).join(' | ')}`);
  load.note(error.stack);
}
if (load.wrong.length) console.error(`FAILED: ${load.wrong.length} wrong; what is left is in ${net.dir}`);
process.exitCode = load.wrong.length ? 1 : 0;
await net.down();
if (!load.wrong.length) await net.reset();
process.exit();  // whatever of the load is still under way
