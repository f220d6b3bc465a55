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
let refusal = '504 5.5.2 refused';
const mail = createServer((socket) => {
  socket.write('220 ready\r\n');
  const lines = createInterface({ input: socket }).on('error', () => {});
  lines.on('line', (line) => {
    commands.push(line);
    socket.write(`${line.startsWith('RCPT') ? refusal : '250 ok'}\r\n`);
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
async function throttledBrowser(status, seconds) {
  const browser = push.subscribe((await patient('notifications')).push_key);
  browser.answer = (response) => {
    tokens.add(response.req.headers.authorization);
    response.writeHead(status, { 'retry-after': seconds }).end();
  };
  await patient('notify', '--push', browser.endpoint, '--push-keys', Buffer.concat([browser.p256dh, browser.auth]).toString('hex'));
  return browser;
}

await runAndReset(net, async () => {
  await net.up();
  await patient('visit', '--hospital', 'h1');
  await patient('notify', '--email', 'someone@home.example');
  await eventually('status names the refusal', async () => /notifications.*answered 504/.test(await warnings()));
  assert.match(commands[0], /^EHLO \S+\.\S+$/);

  const [slow, brief] = [await throttledBrowser(429, 3600), await throttledBrowser(406, 1)];
  await patient('notify', '--test');
  await eventually('406 is retried twice', () => brief.attempts >= 3);
  assert.deepEqual([slow.attempts, tokens.size, mailAttempts(), await failures(smtp)], [1, 1, 1, 1]);
  assert.ok((await failures(push.origin)) > 0);
  brief.answer = undefined;

  refusal = '530 5.7.0 sign in first';
  await patient('notify', '--email', 'other@home.example');
  await eventually('the message has come due again', async () => (await failures(smtp)) >= 3);
  assert.equal(mailAttempts(), 2, 'a refused sign-in pauses all mail');
  await eventually('the throttled push arrives', () => brief.messages.length === 1);

  await net.daemon('h1').stop();
  net.serveOptions.h1.push('--smtp-helo', 'node.hospital.example');
  await net.start('h1');
  await eventually('a restart ends the pause', () => commands.includes('EHLO node.hospital.example'));
});
