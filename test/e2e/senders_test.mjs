// A push service throttles, and a mail server refuses. The node waits as told, gives up what is final, and tells its operator.
//   node senders_test.mjs BUILD
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { createInterface } from 'node:readline';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { PushService } from '../../tools/push_service.mjs';

const net = new Devnet(forTest('senders'));
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const push = await PushService.start();
const commands = [];
let refusal = ['RCPT', '550-5.1.1 <Someone@HOME.example>: someone\r\n550 5.1.1 is unknown']; // a command, and the reply to it
let delivered = 0;
const mail = createServer((socket) => {
  socket.write('220 ready\r\n');
  const lines = createInterface({ input: socket }).on('error', () => {});
  let isInData = false;
  lines.on('line', (line) => {
    if (isInData && line !== '.') return;
    if (isInData) ++delivered;
    isInData = line === 'DATA';
    commands.push(line);
    const usual = isInData ? '354 go on' : '250 ok';
    socket.write(`${refusal && line.startsWith(refusal[0]) ? refusal[1] : usual}\r\n`);
  });
});
await once(mail.listen(0, '127.0.0.1').unref(), 'listening');
const [smtp, metrics] = [`smtp://127.0.0.1:${mail.address().port}`, `127.0.0.1:${net.port + 44}`];
net.serveOptions.h1 = ['--notify-from', 'records@hospital.example', '--push-services', push.origin, '--smtp', smtp, '--metrics', metrics];

const mailAttempts = () => commands.filter((line) => line.startsWith('RCPT')).length;
const warnings = async () => (await net.of('h1', 'hospital', 'status', '--lang', 'en')).warnings.join('\n');
async function failures(service) {
  const text = await (await fetch(`http://${metrics}/metrics`)).text();
  return Number.parseInt(text.split(`{service="${service}",outcome="failed"} `)[1], 10);
}

const tokens = new Set();
async function refusedBrowser(status, seconds, reason = '') {
  const browser = push.subscribe((await patient('notifications')).push_key);
  browser.answer = (response) => {
    tokens.add(response.req.headers.authorization);
    response.writeHead(status, { 'retry-after': seconds }).end(reason && JSON.stringify({ reason, path: response.req.url }));
  };
  await patient('notify', '--push', browser.endpoint, '--push-keys', Buffer.concat([browser.p256dh, browser.auth]).toString('hex'));
  return browser;
}

await runAndReset(net, async () => {
  await net.up();
  await patient('visit', '--hospital', 'h1');
  await patient('notify', '--email', 'someone@home.example');
  await eventually('the log names the refusal', () => /notification.*answered 550: 5\.1\.1 .*is unknown/.test(net.daemon('h1').errors));
  assert.doesNotMatch(await warnings(), /notifications/, "a patient's wrong address is no fault of the mail server");
  assert.match(commands[0], /^EHLO \S+\.\S+$/);

  const apple = await refusedBrowser(403, 0, 'BadJwtToken');
  await patient('notify', '--test');
  await eventually('status names the reason', async () => /answered 403.*BadJwtToken/.test(await warnings()));
  assert.doesNotMatch((await warnings()) + net.daemon('h1').errors, new RegExp(`someone|home\\.example|${apple.endpoint.slice(-12)}`, 'i'));
  apple.answer = undefined;

  const [slow, brief] = [await refusedBrowser(429, 3600), await refusedBrowser(406, 1)];
  await patient('notify', '--test');
  await eventually('406 is retried twice', () => brief.attempts >= 3);
  assert.deepEqual([slow.attempts, tokens.size, mailAttempts(), await failures(smtp)], [1, 1, 1, 0]);
  assert.ok((await failures(push.origin)) > 0);
  brief.answer = undefined;

  // The hospital's own faults keep a message waiting, whatever their code.
  refusal = ['MAIL', '550 5.1.1 no such sender'];
  await patient('notify', '--email', 'patient@home.example');
  await eventually('the sender is refused', async () => /no such sender/.test(await warnings()));
  refusal = ['RCPT', '550 5.7.54 unable to relay'];
  await eventually('relaying is refused', async () => /unable to relay/.test(await warnings()));
  refusal = undefined;
  await eventually('the message arrives after the repair', () => delivered === 1);

  refusal = ['RCPT', '530 5.7.0 sign in first'];
  const [attempts, failed] = [mailAttempts(), await failures(smtp)];
  await patient('notify', '--email', 'other@home.example');
  await eventually('the message has come due again', async () => (await failures(smtp)) >= failed + 2);
  assert.equal(mailAttempts(), attempts + 1, 'a refused sign-in pauses all mail');
  await eventually('the throttled push arrives', () => brief.messages.length === 1);

  await net.daemon('h1').stop();
  net.serveOptions.h1.push('--smtp-helo', 'node.hospital.example');
  await net.start('h1');
  await eventually('a restart ends the pause', () => commands.includes('EHLO node.hospital.example'));

  // A newly founded hospital has a gateway, and no e-mail address.
  await net.daemon('h1').stop();
  net.serveOptions.h1 = ['--push-services', push.origin, '--gateway', `127.0.0.1:${net.port + 45}`, '--gateway-url', 'https://h1.example'];
  await net.start('h1');
  await net.waitForSup(Date.now());
  await patient('notify', '--test');
  await eventually('a push names the gateway', () => push.contacts.size > 1);
  assert.deepEqual([...push.contacts], ['mailto:records@hospital.example', 'https://h1.example']);
});
