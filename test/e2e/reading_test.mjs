// A doctor gets what can be had: one record was erased, one hospital is down, and the rest arrives all the same, in an emergency and by a grant.
//   node reading_test.mjs BUILD
import { existsSync, writeFileSync } from 'node:fs';
import { share } from '../../tools/demo/consent.mjs';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { untilExcerptsAreHeld } from './excerpts.mjs';

const net = new Devnet(forTest('reading'));
const doctor = 'dr-okafor', card = net.path('pat-a', 'card'), scan = net.path('scan');

const bundle = { resourceType: 'Bundle', type: 'collection', entry: [
  { resource: { resourceType: 'Patient', id: 'p', name: [{ family: 'Li' }] } },
  { resource: { resourceType: 'AllergyIntolerance', id: 'a', patient: { reference: 'Patient/p' }, recordedDate: '2024-05-06', code: { text: 'Penicillin' } } },
] };

// What the doctor of a hospital writes of pat-a, one record a file.
async function write(writer, name, text) {
  const file = net.path(name);
  writeFileSync(file, text);
  await net.call('emr', 'import', file, '--out', `${file}.emr`);
  const { records } = await net.of(writer, 'doctor', 'write', '--patient', card, '--emr', `${file}.emr`);
  return records[0];
}
const anchored = (count) => until(`${count} records are anchored`, async () => {
  await net.of('pat-a', 'patient', 'sync');
  const { records } = await net.of('pat-a', 'patient', 'records', '--verify');
  return records.filter(({ state }) => state === 'anchored').length === count;
});
const names = (rows) => rows.map(({ hospital, place }) => `${hospital}:${place}`).sort().join(' ');
const readAll = async (opened, out) => {
  const end = await net.attemptOf(doctor, 'doctor', 'emergency', 'read', '--case', ` ${opened.case.slice(0, 10).toUpperCase()}\n`, '--all', '--out', net.path(out),
    ...net.withPin);
  expect(end.json, end.err);
  expect(end.json.records.every(({ file }) => existsSync(file)), 'a file is not there');
  return end;
};

async function inAnEmergency(erased) {
  const opened = await net.of(doctor, 'doctor', 'emergency', 'open', '--patient', card, '--scan', scan, '--reason', 'unconscious', ...net.withPin);
  expect(opened.entries.length === 5, JSON.stringify(opened));
  await net.of('h2', 'hospital', 'erase', '--immediately', '--record', erased.htxm, '--reason', 'a test');
  const first = await readAll(opened, 'first');
  expect(first.status === 1 && first.err.includes('(record_erased)'), first.err);
  expect(names(first.json.missing) === `h2:${erased.place}` && first.json.missing[0].reason === 'record_erased', JSON.stringify(first.json.missing));
  expect(first.json.records.length === 4, JSON.stringify(first.json.records));
  expect(first.json.summary.allergies.map(({ text, hospital }) => `${text} ${hospital}`).join() === 'Penicillin h1', JSON.stringify(first.json.summary));
  expect(first.json.records.some(({ file }) => file.endsWith('.csv')), 'the table has lost its ending');

  await untilExcerptsAreHeld(net, 'h1');
  await net.daemon('h1').stop();
  const second = await readAll(opened, 'second');
  // The allergy comes from the excerpt of h1, and its letter cannot be had.
  expect(second.status === 1 && second.json.records.length === 3, JSON.stringify(second.json));
  expect(second.json.records.some(({ hospital, file }) => hospital === 'h1' && file.endsWith('.json')), JSON.stringify(second.json.records));
  expect(second.json.missing.find(({ hospital }) => hospital === 'h1')?.reason === 'no_answer', JSON.stringify(second.json.missing));
  await net.start('h1');
}

async function byAGrant(grant, erased) {
  const fetch = (...more) => net.attemptOf(doctor, 'doctor', 'fetch', '--grant', grant.slice(0, 8), '--out', net.path('fetched'), ...more);
  const left = async () => (await net.of(doctor, 'doctor', 'grants')).grants.find((one) => one.grant === grant);
  const first = await fetch();
  expect(first.status === 1 && names(first.json.missing) === `h2:${erased.place}` && first.json.records.length === 2, JSON.stringify(first));
  expect((await left()).uses_left === 1, 'one use for what could be had');
  const whole = first.json.records.map(({ place }) => place).join(', ');
  const again = await fetch('--records', whole);
  expect(again.status === 0 && again.json.kept && (await left()).uses_left === 1, JSON.stringify(again));
  const anew = await fetch('--records', whole, '--new');
  expect(anew.status === 0 && !anew.json.kept && (await left()).state === 'used_up', JSON.stringify(anew));
}

async function main() {
  await net.up();
  expect((await run(net.lab, ['scan', '--new', '--out', scan])).status === 0, 'no scan');
  for (const hospital of ['h1', 'h2']) await net.of('pat-a', 'patient', 'visit', '--hospital', hospital);
  await write('dr-lee', 'allergy.json', JSON.stringify(bundle));
  await write('dr-lee', 'referral.txt', 'Please see this patient');
  const there = [await write('dr-chen', 'values.csv', 'sodium,140\n'), await write('dr-chen', 'letter.txt', 'Dear colleague'), await write('dr-chen', 'doomed.txt', 'x')];
  await anchored(5);
  await net.of('pat-a', 'patient', 'biometrics', 'enrol', '--scan', scan, '--holder', 'h3', '--holder', 'h4');
  await net.of('pat-a', 'patient', 'publish');
  await until('the index has every record', async () => (await net.of('pat-a', 'patient', 'records', '--verify')).records.every(({ indexed }) => indexed));
  // The patient gives no grant for a record that she knows to be erased.
  const grant = await share(net, { patient: 'pat-a', hospital: 'h2', records: there.map(({ place }) => place), who: doctor, uses: 2 });
  await inAnEmergency(there[2]);
  await byAGrant(grant, there[2]);
  await net.down();
}

await runAndReset(net, main);
