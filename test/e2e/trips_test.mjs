// A write, a fetch and a wallet's first page wait for at most six round trips in a row, handshakes included, and ask only
// the hospitals that they concern. A refresh without news waits for three. Prints the counts.
//   node trips_test.mjs BUILD
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent } from './consents.mjs';
import { RoundTrips } from './round_trips.mjs';
import { networkWith } from './slow_links.mjs';

const net = new Devnet(forTest('trips'));
const counter = new RoundTrips();
const card = ['--patient', net.path('pat-a', 'card')];
const patient = (...args) => net.of('pat-a', 'patient', ...args);
let folders = 0;
const newFolder = () => net.path(`folder-${++folders}`);

function notes(count) {
  const folder = newFolder();
  mkdirSync(folder);
  for (let i = 0; i < count; ++i) writeFileSync(`${folder}/${i}.txt`, `invented note ${i} of set ${folders}`);
  return folder;
}

// A count errs only upwards, so one that is too high is taken again.
async function inSixTrips(what, member, concerned, argsOf) {
  for (let attempt = 0; attempt < 3; ++attempt) {
    const args = [...(await argsOf()), '--dir', net.path(member), ...net.words, '--json'];
    const { output, trips, hospitals } = await counter.count(net.program, args);
    console.log(`${what}: ${trips} round trips`);
    assert.deepEqual(hospitals, concerned, what);
    assert.ok(trips >= 3, 'two handshakes and a request');
    if (trips <= 6) return output;
  }
  assert.fail(`${what} takes more than six round trips`);
}

// The records are at h2, the reader works at h3, and the patient's mailbox is at h1.
async function fetches(places) {
  const reader = (...args) => net.of('dr-garcia', 'doctor', ...args);
  await reader('ask', ...card, '--hospital', 'h2', '--purpose', 'treatment', '--uses', '10');
  await patient('sync');
  await reader('sync');
  await eventually('the records are final', async () => {
    await patient('sync');
    const { records } = await patient('records', '--verify');
    return records.length >= places.length && records.every((one) => one.state === 'anchored');
  });
  await patient('requests');
  await patient('grant', '1', '--records', places.join());
  const [{ grant }] = (await reader('grants')).grants;
  for (const count of [2, 20]) {
    const args = () => ['doctor', 'fetch', '--grant', grant, '--records', places.slice(-count).join(), '--new', '--out', newFolder()];
    const { records } = await inSixTrips(`fetch of ${count}`, 'dr-garcia', ['h1', 'h2', 'h3'], args);
    assert.deepEqual(
      records.map((one) => [one.verified, one.status]),
      new Array(count).fill([true, 'current']),
    );
  }
}

// Two handshakes and one request, to all hospitals at once, whatever the chart's size.
async function refreshes() {
  const reader = (...args) => net.of('dr-garcia', 'doctor', ...args);
  await consent(net, 'dr-garcia', 'pat-a', { topics: 'all', options: ['--follow'] });
  const args = ['doctor', 'refresh', ...card, '--dir', net.path('dr-garcia'), ...net.words, '--json'];
  for (const count of [1, 200]) {
    await net.of('dr-chen', 'doctor', 'write', ...card, notes(count));
    await reader('refresh', ...card);
    const counted = [];
    while (counted.length < 3 && counted.at(-1)?.trips !== 3) counted.push(await counter.count(net.program, args));
    const { trips, hospitals } = counted.at(-1);
    assert.deepEqual({ trips, hospitals }, { trips: 3, hospitals: ['h1', 'h2', 'h3'] }, `a refresh after ${count} more records`);
  }
}

await runAndReset(net, async () => {
  await net.up();
  const where = await networkWith(net, 'relayed.json', (hospital, address) => counter.relay(hospital, address));
  for (const doctor of ['dr-chen', 'dr-garcia'])
    await net.of(doctor, 'doctor', 'init', ...where, '--licence', net.path(`${doctor}.licence`));
  await patient('init', ...where, '--relay', 'h1');
  for (const hospital of ['h1', 'h2']) await patient('visit', '--hospital', hospital);

  const places = [];
  for (const count of [2, 20]) {
    const { records } = await inSixTrips(`write of ${count}`, 'dr-chen', ['h2'], () => ['doctor', 'write', ...card, notes(count)]);
    assert.equal(records.length, count);
    places.push(...records.map((one) => one.place));
  }
  await fetches(places);
  const { accesses } = await inSixTrips('accesses', 'pat-a', ['h1', 'h2'], () => ['patient', 'accesses']);
  assert.ok(accesses.length >= 2);
  await refreshes();
  await net.down();
});
