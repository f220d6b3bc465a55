// A patient enrols her biometrics again: whoever opened her index before does not read on, the new one has everything, and a wallet that was restored
// from a backup of before says so.
//   node index_test.mjs BUILD
import { writeFileSync } from 'node:fs';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('index'));
const scan = net.path('scan'), backup = net.path('pat-a.backup');

let written = 0;
async function write(count) {
  for (const end = written + count; written < end;) {
    const note = net.path(`note-${++written}.txt`);
    writeFileSync(note, `note ${written}`);
    await net.call('emr', 'import', note, '--out', `${note}.emr`);
    await net.of('dr-chen', 'doctor', 'write', '--patient', net.path('pat-a', 'card'), '--emr', `${note}.emr`);
  }
}
const anchored = (count) => until(`${count} records are anchored`, async () => {
  await net.of('pat-a', 'patient', 'sync');
  const { records } = await net.of('pat-a', 'patient', 'records', '--verify');
  return records.filter(({ state }) => state === 'anchored').length === count;
});
const enrol = (...holders) => net.of('pat-a', 'patient', 'biometrics', 'enrol', '--scan', scan, ...holders.flatMap((name) => ['--holder', name]));
const publish = (member = 'pat-a') => net.attemptOf(member, 'patient', 'publish');
// The index stands on MED as it is to be, and a doctor finds all of it.
async function opens(account, slot, count) {
  await until(`${count} entries under the slot ${slot}`, async () => {
    const index = await net.of('pat-a', 'light', 'index', '--account', account);
    return index.slot === slot && index.entries === count + 1;  // and the entry of the hospital
  });
  const found = await net.of('dr-okafor', 'doctor', 'emergency', 'open', '--patient', net.path('pat-a', 'card'), '--scan', scan, '--reason', '1', ...net.withPin);
  expect(found.entries.length === count, JSON.stringify(found));
}

async function main() {
  await net.up();
  expect((await run(net.lab, ['scan', '--new', '--out', scan])).status === 0, 'no scan');
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h2');
  const known = await net.of('pat-a', 'patient', 'init', ...net.where, '--relay', 'h1');
  const account = known.account.match(/[0-9a-f]{64}/)[0];
  await write(3);
  await anchored(3);
  const first = await enrol('h1', 'h3');
  const { json } = await publish();
  expect(json?.published === 3, JSON.stringify(json));
  await opens(account, first.slot, 3);
  await net.of('pat-a', 'patient', 'backup', '--out', backup);

  await write(1);
  await anchored(4);
  const second = await enrol('h3');
  await opens(account, second.slot, 4);

  await net.call('patient', 'restore', '--from', backup, '--dir', net.path('pat-again'), ...net.words);
  const behind = await publish('pat-again');
  expect(behind.status === 1 && behind.err.includes('enrol your biometrics again'), `a wallet of before writes: ${behind.err}`);
  const { accesses, complete } = await net.of('pat-a', 'patient', 'accesses');
  expect(complete && accesses.length >= 2 && accesses.every(({ concern }) => !concern), JSON.stringify(accesses));
  await net.down();
}

await runAndReset(net, main);
