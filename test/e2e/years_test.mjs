// A wallet stays closed for two years, in which its mail expires. An emergency is complete, one sync brings every record, and
// the recovery code works. libfaketime moves every clock.
//   node years_test.mjs BUILD
import assert from 'node:assert/strict';
import { rmSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { goToDay, untilPublished, writeNote } from './notes.mjs';

const net = new Devnet(forTest('years'));
const card = ['--patient', net.path('pat-a', 'card')],
  scan = net.path('scan');
const patient = (...args) => net.of('pat-a', 'patient', ...args);

async function write(doctor, text) {
  const { place } = await writeNote(net, doctor, 'pat-a', text);
  await untilPublished(net, net.hospitalOf(doctor));
  return place;
}

async function renewLicence(doctor) {
  const licence = net.path(`${doctor}.renewed`);
  await net.of(net.hospitalOf(doctor), 'hospital', 'hire', '--doctor', net.path(doctor, 'member'), '--device', '0', '--out', licence);
  await net.of(doctor, 'doctor', 'init', ...net.where, '--licence', licence);
}

async function main() {
  await net.up();
  assert.equal((await run(net.lab, ['scan', '--new', '--out', scan])).status, 0);
  for (const hospital of ['h1', 'h2']) await patient('visit', '--hospital', hospital);
  const first = await write('dr-lee', 'first');
  await patient('biometrics', 'enrol', '--scan', scan, '--holder', 'h1');
  await eventually('the index is complete', async () => (await patient('sync')).not_in_index === 0);
  writeFileSync(net.path('code'), (await patient('recovery')).code, { mode: 0o600 });

  await write('dr-lee', 'second');
  await write('dr-chen', 'third');
  await net.of('dr-lee', 'doctor', 'withdraw', ...card, '--record', first, '--reason', "another patient's");
  await write('dr-lee', 'fourth');
  await net.waitForSup(await goToDay(net, 731));

  await renewLicence('dr-okafor');
  const { entries } = await net.of('dr-okafor', 'doctor', 'emergency', 'open', ...card, '--scan', scan, '--reason', '1', ...net.withPin);
  assert.deepEqual(entries.map((one) => /second|third|fourth|first/.exec(one.title)[0]).sort(), ['fourth', 'second', 'third']);

  const everything = ['h1:1.1', 'h1:2.1', 'h1:3.1', 'h1:4.1', 'h2:1.1'];
  const held = async (folder) =>
    (await net.of(folder, 'patient', 'records', '--offline')).records.map((one) => `${one.hospital}:${one.place}`).sort();
  await net.call(
    'patient',
    'recover',
    '--dir',
    net.path('again'),
    '--code-file',
    net.path('code'),
    '--at',
    net.network.hospitals.h1.records,
    ...net.words,
  );
  await net.of('again', 'patient', 'sync');
  assert.deepEqual(await held('again'), everything);
  rmSync(net.path('again'), { recursive: true });

  await patient('sync');
  assert.deepEqual(await held('pat-a'), everything);
  const { accesses, complete } = await patient('accesses');
  assert.ok(complete && accesses.some((one) => one.kind === 'opened'), JSON.stringify(accesses));
  await net.down();
}

await runAndReset(net, main);
