// Messages that a mailbox host has taken reach their recipients although it goes down, or loses them in a restore.
//   node restored_mailbox_test.mjs BUILD
import assert from 'node:assert/strict';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent } from './consents.mjs';
import { loseInRestore } from './notes.mjs';

const net = new Devnet(forTest('restored-mailbox'));
const card = ['--patient', net.path('pat-a', 'card')];
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const doctor = (...args) => net.of('dr-lee', 'doctor', ...args); // Both mailboxes are at h1.
const ask = async () => (await doctor('ask', ...card, '--purpose', 'treatment')).question;
const requests = async () => (await patient('requests')).requests.map((one) => one.question);

await runAndReset(net, async () => {
  await net.up();
  await patient('visit', '--hospital', 'h2');
  await net.of('dr-chen', 'doctor', 'allergy', ...card, '--substance', 'Latex');
  const [{ grant: revoked }] = await consent(net, 'dr-lee', 'pat-a');
  await patient('revoke', '--grant', revoked);

  const unread = await ask();
  await net.daemon('h1').stop();
  await doctor('sync');
  assert.deepEqual(await requests(), [unread]);
  assert.equal((await patient('sync')).letters, 0, 'copies stay for other devices, and are read once');
  await net.start('h1');
  await net.waitForSup(Date.now());

  const lost = {};
  await loseInRestore(net, 'h1', async () => {
    lost.grant = (await patient('grant', unread)).grants[0].grant;
    lost.request = await ask();
  });
  // Until then the senders would leave copies with a fallback.
  await eventually('h1 serves', () => patient('notifications'));
  await eventually('both senders have repeated their messages', async () => {
    const { grants } = await doctor('grants');
    assert.deepEqual(await requests(), [lost.request]);
    assert.deepEqual(Object.fromEntries(grants.map((one) => [one.grant, one.state])), { [revoked]: 'revoked', [lost.grant]: 'in_force' });
    return true;
  });
  await eventually('the repeats end', async () => (await doctor('sync')) && (await patient('sync')).letters === 0);
});
