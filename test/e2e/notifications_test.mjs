// Notifications from real hospitals reach a push service and a mail server on loopback.
//   node notifications_test.mjs BUILD
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { writeFileSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { PushService } from '../../tools/push_service.mjs';
import { startMailServer } from './notifications/mail_server.mjs';

const net = new Devnet(forTest('notifications'));
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const card = net.path('pat-a', 'card');
const from = ['--notify-from', 'records@hospital.example'];
const address = 'someone@home.example';

function file(name, content) {
  writeFileSync(net.path(name), content, { mode: 0o600 });
  return net.path(name);
}

const [certificate, key, password] = [net.path('mail.pem'), net.path('mail.key'), file('mail-password', 'seven herons\n')];
const selfSigned = 'req -x509 -newkey ed25519 -nodes -subj /CN=mail -addext subjectAltName=IP:127.0.0.1'.split(' ');
execFileSync('openssl', [...selfSigned, '-out', certificate, '-keyout', key], { stdio: 'ignore' });
const [push, unlisted] = [await PushService.start(), await PushService.start()];
const [mail, mailWithoutTls] = [await startMailServer(certificate, key, password), await startMailServer()];
const kindsAt = (subscription) => subscription.messages.map((one) => one.kind);
let phone;

async function restartHost({ server = mail, signal } = {}) {
  const smtp = [
    '--smtp',
    server.url,
    '--smtp-user',
    'records@hospital.example',
    '--smtp-password-file',
    password,
    '--smtp-ca',
    certificate,
  ];
  net.serveOptions.h1 = [...from, '--push-services', push.origin, ...smtp];
  await net.daemon('h1').stop({ signal });
  await net.start('h1');
}

async function subscribe(who, service = push) {
  const subscription = service.subscribe((await net.of(who, 'patient', 'notifications')).push_key);
  const keys = Buffer.concat([subscription.p256dh, subscription.auth]).toString('hex');
  await net.of(who, 'patient', 'notify', '--push', subscription.endpoint, '--push-keys', keys, '--lang', 'en');
  return subscription;
}

// Returns a function that waits until the doctor's list has the request's notification in a state.
async function request(who) {
  const { question } = await net.of('dr-okafor', 'doctor', 'ask', '--patient', net.path(who, 'card'), '--purpose', 'diabetes');
  const row = async () => (await net.of('dr-okafor', 'doctor', 'grants')).requests.find((one) => one.question === question);
  return (state) => until(`the doctor sees "${state}"`, async () => (await row()).notification === state);
}

async function offUntilConfigured() {
  const { push_key, offers_email } = await patient('notifications');
  assert.deepEqual([push_key, offers_email], [null, false]);
  await assert.rejects(patient('notify', '--email', address), /email_not_offered/);
  const serve = (...args) => net.of('h1', 'hospital', 'serve', '--lang', 'en', ...args);
  await assert.rejects(serve(...from, '--push-services', `${push.origin}/send`), /is not a push service/);
  await assert.rejects(serve(...from, '--smtp', push.origin), /give --smtp as/);
  await assert.rejects(serve('--smtp', mail.url), /--notify-from/);
  const sees = await request('pat-b');
  await sees('off');
}

async function chooseChannels() {
  await restartHost({ server: mailWithoutTls });
  await assert.rejects(subscribe('pat-a', unlisted), /push_service/);
  await assert.rejects(patient('notify', '--email', `${address}\r\nBcc: other@home.example`), /email_address/);
  assert.equal((await patient('notify', '--email', address, '--lang', 'zh')).email, null);
  await until('the operator is told that TLS is missing', () => /notification was not sent: smtp.*SSL/.test(net.daemon('h1').errors));
  await restartHost();
  await assert.rejects(patient('notify', '--code', '000000', '--lang', 'en'), /not the code/);
  assert.equal((await patient('notify', '--code', await mail.codeFor(address))).email, address);
  phone = await subscribe('pat-a');
}

async function fourEvents() {
  const expected = [];
  async function isNotifiedOf(kind) {
    expected.push(kind);
    await until(kind, () => phone.messages.length >= expected.length && mail.messages.length > expected.length);
    assert.deepEqual(kindsAt(phone), expected);
  }
  await patient('visit', '--hospital', 'h2');
  const notes = Array.from({ length: 40 }, (_, i) => file(`diabetes-${i}.txt`, `HbA1c ${i}`));
  await net.of('dr-chen', 'doctor', 'write', '--patient', card, ...notes);
  await isNotifiedOf('record');
  const sees = await request('pat-a');
  await sees('sent');
  await isNotifiedOf('request');

  // The key agreement and a consented read are no news.
  await patient('emergency', 'card', '--out', net.path('emergency-card'));
  await patient('sync');
  await net.of('dr-okafor', 'doctor', 'sync');
  const [{ question }] = (await patient('requests')).requests;
  const { grant } = await patient('grant', '--question', question, '--records', 'h2:1.1');
  await net.of('dr-okafor', 'doctor', 'sync');
  await net.of('dr-okafor', 'doctor', 'fetch', '--grant', grant, '--out', net.path('fetched'));
  await until('the emergency card works', () => patient('sync').then((synced) => !synced.locks_pending && synced.not_in_index === 0));
  assert.deepEqual(kindsAt(phone), expected);

  await net.of('dr-okafor', 'doctor', 'emergency', 'open', '--card', net.path('emergency-card'), '--reason', '1', ...net.withPin);
  await isNotifiedOf('emergency');
  const { htxu } = await until('the access is listed', async () => (await patient('accesses')).accesses.find((one) => one.htxu));
  const { dispute } = await patient('dispute', '--htxu', htxu, '--words', 'I was awake.');
  await net.of('h4', 'hospital', 'answer', '--dispute', dispute, '--words', 'You were unconscious.');
  await isNotifiedOf('answer');

  const subjects = mail.messages.slice(1).map((one) => one.headers.Subject);
  assert.deepEqual(subjects, ['您有新的病历', '您有一条待处理的请求', '您的病历有一次紧急访问', '您反映的问题已有答复']);
  const name = (await patient('notifications')).patient.match(/\w{16,}/)[0];
  assert.doesNotMatch(JSON.stringify([phone.messages, mail.messages]), new RegExp(`${name}|okafor|chen|diabetes|HbA1c|unconscious`, 'i'));
  assert.equal(push.sizes.size, 1, "a push's length tells its kind");
}

async function serviceTroubles() {
  const tablet = await subscribe('pat-b');
  tablet.answer = () => {}; // it hangs
  const sees = await request('pat-b');
  await until('an attempt', () => tablet.attempts > 0);
  await sees('waiting');
  tablet.answer = (response) => {
    tablet.answer = undefined;
    response.writeHead(503).end();
  };
  await restartHost({ signal: 'SIGKILL' });
  await sees('sent');
  assert.deepEqual([kindsAt(tablet), tablet.attempts], [['request'], 3]);

  for (const [status, left] of [
    [307, 1],
    [410, 0],
  ]) {
    tablet.answer = (response) => response.writeHead(status, { location: unlisted.origin }).end();
    const seesNext = await request('pat-b');
    await seesNext('failed');
    assert.equal((await net.of('pat-b', 'patient', 'notifications')).browsers.length, left);
  }
}

async function lostPhone() {
  const lost = await subscribe('pat-b');
  const { invitation } = await net.of('h1', 'hospital', 'invite', '--role', 'patient');
  await net.of('new', 'patient', 'start', invitation);
  const current = await subscribe('new');
  await net.of('dr-lee', 'doctor', 'write', '--patient', net.path('pat-b', 'card'), file('note.txt', 'A note'));
  await until('a record from the mailbox host itself', () => lost.messages.length > 0);
  lost.answer = (response) => response.writeHead(503).end();
  const seesOld = await request('pat-b');
  await seesOld('waiting');
  await net.of('new', 'patient', 'replace-keys', '--old', net.path('pat-b'));
  await until('the records have moved', async () => (await net.of('new', 'patient', 'records')).records.length > 1);
  lost.answer = undefined;
  const seesNew = await request('new');
  await seesOld('off');
  await seesNew('sent');
  assert.deepEqual([kindsAt(lost), kindsAt(current)], [['record'], ['request']]);
}

async function mailboxMoves() {
  net.serveOptions.h2 = net.serveOptions.h1;
  await net.daemon('h2').stop();
  await net.start('h2');
  await patient('init', ...net.where, '--relay', 'h2');
  await patient('sync');
  const { hospital, email } = await patient('notifications');
  assert.deepEqual([hospital, email], ['h2', address]);
  const before = mail.messages.length;
  await request('pat-a');
  await until('an e-mail from the new host', () => mail.messages.length > before);
}

await runAndReset(net, async () => {
  await net.up();
  for (const step of [offUntilConfigured, chooseChannels, fourEvents, serviceTroubles, lostPhone, mailboxMoves]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
  assert.deepEqual([push.faults, unlisted.connections, mailWithoutTls.messages], [[], 0, []]);
  assert.doesNotMatch(net.daemon('h1').errors, /home\.example|\/send\/|herons/);
});
for (const server of [mail, mailWithoutTls]) server.stop();
