// The clocks of all running hospitals jump a day ahead. SUP keeps the right time, also across restarts, and records are shared
// as soon as the clocks are corrected. A jump that the operators accept is followed, and so is a false time with which hospitals
// and miners start. The operators take it back, and an emergency opens. libfaketime moves the clocks.
//   node clock_jump_test.mjs BUILD
import assert from 'node:assert/strict';
import { renameSync, writeFileSync } from 'node:fs';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { clockAhead } from './clock.mjs';

const net = new Devnet(forTest('clock-jump'));
const status = (hospital) => net.of(hospital, 'hospital', 'status');
const day = 86_400_000;
const env = {
  ...clockAhead(0),
  FAKETIME: undefined, // it would override the file
  FAKETIME_TIMESTAMP_FILE: net.path('clock'),
  FAKETIME_CACHE_DURATION: '1',
};
writeFileSync(net.path('clock'), `${clockAhead(0).FAKETIME}\n`);

async function setClocksAhead(days) {
  writeFileSync(net.path('clock.next'), `${clockAhead(days * 86_400).FAKETIME}\n`);
  renameSync(net.path('clock.next'), net.path('clock'));
  for (const name of hospitals) await eventually(`${name} notices`, async () => Math.round((await status(name)).clock_jump / day) === days);
}

async function restart(names, environment = env) {
  await Promise.all(names.map((name) => net.daemon(name).stop()));
  await Promise.all(names.map((name) => net.start(name, { env: environment })));
}

async function expectBlocksOnTime() {
  await net.waitForSup(Date.now());
  assert.ok((await status('h1')).sup_time < Date.now() + 2000);
}

// The command needs its node's clock: with the right one, it would already allow SUP's time to go back.
async function acceptFalseTime(name) {
  const clock = Object.entries(clockAhead(86_400)).map((pair) => pair.join('='));
  const command = [net.program, 'hospital', 'accept-clock', '--dir', net.path(name), '--json', ...net.words];
  const { json, err } = await run('env', [...clock, ...command]);
  assert.ok(json?.accepted, err);
}

async function takeTimeBack(scan, place) {
  await restart([...hospitals, ...net.miners]);
  const { med_final: before } = await status('h1');
  await eventually('a block of MED from the future is final', async () => (await status('h1')).med_final > before + 1);
  await restart([...hospitals, ...net.miners], {});
  assert.match((await status('h1')).warnings.join(), /accept-clock/);
  for (const name of ['h1', 'h2', 'h3']) await net.of(name, 'hospital', 'accept-clock');
  for (const name of hospitals) await eventually(`${name} is back`, async () => (await status(name)).sup_time < Date.now() + 2000);
  verified(await fetch(net, await share(net, { patient: 'pat-a', hospital: 'h1', records: [place] })), 1);
  const open = ['doctor', 'emergency', 'open', '--patient', net.path('pat-a', 'card'), '--scan', scan, '--reason', '1'];
  assert.equal((await net.of('dr-chen', ...open, ...net.withPin)).entries.length, 1);
}

async function main() {
  await net.up();
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h1');
  await setClocksAhead(0);
  await restart(hospitals);

  await setClocksAhead(1);
  assert.match((await status('h1')).warnings[0], /accept-clock/);
  await expectBlocksOnTime();
  await restart(hospitals);
  await expectBlocksOnTime();

  await setClocksAhead(0);
  await expectBlocksOnTime();
  writeFileSync(net.path('note.txt'), 'after the jump');
  const { records } = await net.of('dr-lee', 'doctor', 'write', '--patient', net.path('pat-a', 'card'), net.path('note.txt'));
  await eventually('the record is final', async () => (await status('h1')).unpublished === 0);
  verified(await fetch(net, await share(net, { patient: 'pat-a', hospital: 'h1', records: [records[0].place] })), 1);
  const scan = net.path('scan');
  await run(net.lab, ['scan', '--new', '--out', scan]);
  await net.of('pat-a', 'patient', 'biometrics', 'enrol', '--scan', scan, '--holder', 'h1');
  await eventually('the index is written', async () => (await net.of('pat-a', 'patient', 'sync')).not_in_index === 0);

  await setClocksAhead(1);
  for (const name of ['h1', 'h2', 'h3']) await acceptFalseTime(name);
  await net.waitForSup(Date.now() + day);
  await eventually('h4 follows the quorum', async () => (await status('h4')).clock_jump === 0);
  await takeTimeBack(scan, records[0].place);
  await net.down();
}

await runAndReset(net, main);
