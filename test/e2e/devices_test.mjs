// One patient on two devices, by commands between real processes. A device is offline whenever it runs no command.
//   node devices_test.mjs BUILD
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('devices'));
const phone = (...args) => net.of('pat-a', 'patient', ...args);
const tablet = (...args) => net.of('tablet', 'patient', ...args);
const doctor = (...args) => net.of('dr-okafor', 'doctor', ...args);
const onBoth = (...args) => Promise.all([phone(...args), tablet(...args)]);
const card = ['--patient', net.path('pat-a', 'card')];

function file(name, content) {
  writeFileSync(net.path(name), content, { mode: 0o600 });
  return net.path(name);
}
const write = (author, title) => net.of(author, 'doctor', 'write', ...card, file(`${title}.txt`, title));
const open = () => doctor('emergency', 'open', '--card', net.path('card'), '--reason', '1', ...net.withPin);

// Returns a list that is the same on both devices.
async function common(list, pick) {
  for (const device of [phone, tablet, phone]) assert.equal((await device('sync')).refused, 0);
  const [first, second] = (await onBoth(list, '--offline')).map((report) => report[list].map(pick));
  assert.deepEqual(first, second);
  return first;
}
function indexIsWritten(records) {
  const isDone = (synced) => !synced.locks_pending && synced.not_in_index === 0 && synced.anchored === records;
  return eventually('the index is written', async () => (await onBoth('sync')).every(isDone));
}

async function hospitalsAndRecordsReachBoth() {
  await tablet('visit', '--hospital', 'h2');
  assert.equal((await phone('visit', '--hospital', 'h2')).first, false);
  await write('dr-lee', 'biopsy');
  await eventually('the phone has the first record', async () => (await phone('records')).records.length === 1);
  await write('dr-chen', 'x-ray');
  await eventually('the tablet has both', async () => (await tablet('records')).records.length === 2);
  assert.deepEqual(await common('records', (one) => one.hospital), ['h1', 'h2']);
}

async function oneGrantsAndTheOtherRevokes() {
  await doctor('ask', ...card, '--hospital', 'h1', '--purpose', 'treatment', '--uses', '3');
  await onBoth('sync');
  await doctor('sync');
  const [question] = await common('requests', (one) => one.question);
  const { grant } = await phone('grant', question, '--records', '1.1');
  await doctor('sync');
  await doctor('fetch', '--grant', grant, '--out', net.path('fetched'));
  const concern = (one) => one.concern;
  assert.deepEqual((await tablet('accesses')).accesses.map(concern), [''], 'before it has heard of the grant');
  assert.deepEqual(await common('accesses', concern), ['']);
  assert.deepEqual(await common('requests', (one) => one.question), []);
  await tablet('revoke', grant);
  // The consent has a grant without records at the second hospital, which ends with it.
  const revoked = [question, 'revoked'];
  assert.deepEqual(await common('grants', (one) => [one.question, one.state]), [revoked, revoked]);
}

async function bothWriteOneIndex() {
  const { code } = await phone('emergency', 'card');
  file('card', code);
  await phone('sync');
  await indexIsWritten(2);
  assert.equal((await tablet('emergency', 'card', '--offline')).code, code);
  await write('dr-lee', 'ultrasound');
  await write('dr-chen', 'psychiatry');
  await tablet('visit', '--hospital', 'h3');
  await indexIsWritten(4);
  assert.equal((await open()).entries.length, 4);
}

async function oneDisputesAndTheOtherGetsTheAnswer() {
  const htxu = (await common('accesses', (one) => one.htxu)).at(-1);
  const { dispute } = await phone('dispute', htxu, '--words', 'I was awake');
  await net.of('h4', 'hospital', 'answer', '--dispute', dispute, '--words', 'We are sorry');
  await eventually('the answer', async () => (await tablet('sync')).replies > 0);
  await phone('sync');
  for (const { disputes } of await onBoth('accesses', '--offline')) assert.equal(disputes[0].reply, 'We are sorry');
}

async function aNewRecoveryCodeReachesBoth() {
  const { code } = await tablet('recovery', '--new');
  await phone('sync');
  assert.equal((await phone('recovery')).code, code);
}

async function main() {
  await net.up();
  await phone('visit', '--hospital', 'h1');
  await phone('sync', '--device', 'Phone');
  await tablet('recover', '--code-file', file('code', (await phone('recovery')).qr));
  await tablet('sync', '--device', '平板');
  assert.deepEqual(await common('devices', (one) => one.name), ['Phone', '平板']);
  for (const step of [
    hospitalsAndRecordsReachBoth,
    oneGrantsAndTheOtherRevokes,
    bothWriteOneIndex,
    oneDisputesAndTheOtherGetsTheAnswer,
    aNewRecoveryCodeReachesBoth,
  ]) {
    await step();
    console.log(`ok ${step.name}`);
  }
  await net.down();
}

await runAndReset(net, main);
