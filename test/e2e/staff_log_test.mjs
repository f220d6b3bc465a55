// The staff log on real processes: the portal, commands with the node stopped, the patient's view, following, and a restore.
//   node staff_log_test.mjs BUILD
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('staff_log'));
const portal = `127.0.0.1:${net.port + 48}`;
const words = 'four words nobody guesses';
const hospital = (...args) => net.of('h1', 'hospital', ...args, '--lang', 'en');
const account = (name, ...more) => net.call('hospital', 'clerk', '--dir', net.path('h1'), '--name', name, ...more);
const entries = async (...filter) => (await hospital('staff-log', ...filter)).entries;
const outcomes = async (...filter) => (await entries(...filter)).map((one) => `${one.action} ${one.outcome}`);
const activity = async (wallet, ...more) => (await net.of(wallet, 'patient', 'staff-activity', '--hospital', 'h1', ...more)).entries;
const following = (log) => ['hospital', 'follow', '--dir', net.path('h1'), '--log', log, '--lang', 'en', ...net.words];
const queue = (...file) => net.path('h1', 'staff-log-queue', ...file);
let ann, clerk;

function follow(log, ...more) {
  const lines = execFileSync(net.program, [...following(log), '--once', ...more], { encoding: 'utf8', stdio: 'pipe' }).split('\n');
  return lines.slice(0, -1).map((line) => JSON.parse(line));
}

async function signIn(name, role, fullName) {
  await account(name, '--role', role, '--full-name', fullName, '--new-passphrase-file', net.path('staff-words'));
  const { headers } = await fetch(`http://${portal}/api/v1/house/sign-in?name=${name}`, { method: 'POST', body: words });
  const request = { method: 'POST', headers: { cookie: headers.get('set-cookie').split(';')[0], 'content-type': 'application/json' } };
  return async (operation, input = {}) => {
    const answer = await fetch(`http://${portal}/api/v1/hospital/${operation}`, { ...request, body: JSON.stringify(input) });
    return { status: answer.status, ...(await answer.json()).report };
  };
}

async function atTheDesk() {
  clerk = await signIn('colin', 'clerk', '=Colin Wells');
  const person = { role: 'patient', 'known-as': 'Ann Marsh', born: '1971-04-09' };
  const invited = await clerk('invite', person);
  ann = invited.identity;
  await net.of('ann', 'patient', 'start', invited.invitation);
  await net.of('dr-lee', 'doctor', 'write', '--patient', net.path('ann', 'card'), '--title', 'Serology', net.path('note.txt'));
  await clerk('invite', { ...person, yes: true }); // a namesake's invitation is not about Ann
  for (let i = 0; i < 5; ++i) {
    assert.equal((await clerk('records', { title: 'Serology' })).records.length, 1);
    assert.equal((await clerk('staff-log')).status, 403);
    const [, names] = await Promise.all([clerk('status'), clerk('directory', { offline: true, known: 'an earlier version' })]);
    assert.equal(names.status, 200);
  }
  assert.deepEqual(await outcomes('--account', 'colin'), [
    'staff-log refused',
    'records done',
    'invite done',
    'invite done',
    'sign-in done',
  ]);
  assert.deepEqual(
    (await activity('ann')).map((one) => [one.who, one.kind, one.action]),
    [
      ['=Colin Wells', 'view', 'records'],
      ['=Colin Wells', 'change', 'invite'],
    ],
  );
  const { token } = await hospital('token', 'make', '--name', 'lab');
  const all = JSON.stringify(follow('staff'));
  assert.match(all, /token make/);
  for (const secret of [token, invited.invitation, words, 'Serology']) assert.ok(!all.includes(secret), secret);
}

async function exporting() {
  const officer = await signIn('mei', 'privacy-officer', 'Mei Lin');
  const { csv } = await officer('staff-log', { patient: ann, kind: 'change', csv: true });
  assert.match(csv, /"colin","'=Colin Wells","clerk","portal","change","invite","done",.*"Ann Marsh"/);
  await net.of('ann', 'patient', 'sync');
  await net.of('ann', 'patient', 'read', '--all', '--out', net.path('read'));
  await officer('log', { kind: 'sent_to_patient', csv: true });
  assert.deepEqual(await outcomes('--account', 'mei', '--patient', ann), ['log done', 'staff-log done']);
  const sent = follow('sent').at(-1);
  assert.equal(sent.patient, ann);
  assert.deepEqual(follow('sent', '--cursor', sent.cursor), []);
  assert.throws(() => follow('audit', '--cursor', sent.cursor), /cursor_invalid/);
  assert.throws(() => follow('audit', '--cursor', '12'), /--cursor takes/);
}

async function acrossNewKeys() {
  const { invitation, order } = await clerk('invite', { role: 'patient', patient: ann, reason: 'passport' });
  const [pending] = await activity('ann');
  assert.deepEqual([pending.action, pending.outcome, pending.order], ['readmission', 'pending', order.order]);
  await hospital('approve', '--order', order.order);
  await net.of('new-phone', 'patient', 'start', invitation);
  const { identity } = await net.of('new-phone', 'patient', 'status', '--offline');
  for (const id of [ann, identity]) assert.deepEqual(await outcomes('--patient', id, '--action', 'invite-again'), ['invite-again ordered']);
  assert.equal((await entries('--action', 'invite-again'))[0].patients.length, 1);
  assert.equal((await activity('new-phone', '--changes')).filter((one) => one.action.startsWith('invite')).length, 2);
}

async function asTheyCome() {
  const follower = spawn(net.program, [...following('staff'), '--cursor', follow('staff').at(-1).cursor]);
  let printed = '';
  follower.stdout.on('data', (data) => {
    printed += data;
  });
  try {
    await hospital('token', 'make', '--name', 'radiology');
    await eventually('the follower prints it', () => /radiology.*"started".*radiology.*"done"/s.test(printed));
    assert.doesNotMatch(printed, /sign-in/);
  } finally {
    follower.kill();
  }
}

async function withTheNodeStopped() {
  await net.daemon('h1').stop();
  await account('colin', '--remove');
  await hospital('token', 'make', '--name', 'pharmacy');
  await assert.rejects(hospital('name-patient', '--patient', ann, '--known-as', 'Ann Moss'));
  for (const file of readdirSync(queue())) assert.doesNotMatch(readFileSync(queue(file), 'latin1'), /colin|pharmacy|Ann Moss/);
  writeFileSync(queue('0.event'), 'damaged');
  await net.start('h1');
  await eventually('the node empties the queue', () => readdirSync(queue()).join() === '0.damaged');
  const newest = await outcomes('--kind', 'change', '--newest', '5');
  assert.deepEqual(newest, ['damaged-entry failed', 'serve done', 'name-patient failed', 'token make done', 'clerk done']);
  assert.equal((await entries('--action', 'clerk'))[0].details, 'name="colin" remove');
  assert.equal(follow('staff').length, (await hospital('audit')).staff_entries);
}

// Without a quorum, each of the two running nodes keeps the command waiting for a minute.
async function aLateDismissal() {
  const absent = ['h3', 'h4'];
  for (const name of absent) await net.daemon(name).stop();
  await assert.rejects(hospital('revoke', '--doctor', 'dr-lee.h1'), /may still take effect/);
  assert.deepEqual(await outcomes('--action', 'revoke'), ['revoke started']);
  for (const name of absent) await net.start(name);
  await eventually('the log has the outcome', async () => (await outcomes('--action', 'revoke')).join() === 'revoke done');
}

async function afterARestore() {
  const kept = follow('staff').at(-1).cursor;
  await hospital('backup', '--out', net.path('backup'));
  const lost = follow('staff').at(-1).cursor;
  await net.daemon('h1').stop();
  rmSync(net.path('h1'), { recursive: true });
  await net.call('hospital', 'restore', '--from', net.path('backup'), '--dir', net.path('h1'), '--old-machine-is-off', ...net.words);
  await net.start('h1');
  assert.ok(follow('staff', '--cursor', kept).some((one) => one.action === 'restore'));
  assert.throws(() => follow('staff', '--cursor', lost), /cursor_invalid/);
}

await runAndReset(net, async () => {
  net.serveOptions.h1 = ['--pages', portal];
  await net.up();
  writeFileSync(net.path('staff-words'), words, { mode: 0o600 });
  writeFileSync(net.path('note.txt'), 'an invented finding');
  for (const step of [atTheDesk, exporting, acrossNewKeys, asTheyCome, withTheNodeStopped, aLateDismissal, afterARestore]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
});
