// With the miner stopped, the patient and the operator are told that a new card does not work. A hospital that mines with
// 5 % of a core ends that.
//   node stalled_med_test.mjs BUILD
import assert from 'node:assert/strict';
import { writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('stalled-med'));
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const told = async (...args) =>
  (await run(net.program, ['patient', ...args, '--dir', net.path('pat-a'), '--lang', 'en', ...net.words])).out;
const isWarned = async () => (await net.of('h1', 'hospital', 'status', '--lang', 'en')).warnings.some((one) => /MED has had no/.test(one));
const isActive = () => patient('sync').then((synced) => !synced.locks_pending && synced.not_in_index === 0);

await runAndReset(net, async () => {
  await net.up();
  await patient('visit', '--hospital', 'h1');
  writeFileSync(net.path('note.txt'), 'Allergic to penicillin.\n');
  await net.of('dr-lee', 'doctor', 'write', '--patient', net.path('pat-a', 'card'), net.path('note.txt'));
  await patient('emergency', 'card');
  await eventually('the first card works', isActive);
  assert.equal(await isWarned(), false);

  for (const name of net.miners) await net.daemon(name).stop();
  assert.match(await told('emergency', 'card', '--new', '--patience', '0', '--out', net.path('new')), /No card works until/);
  await sleep(55_000); // no warning is due before a minute has passed
  await eventually('the operator is warned', isWarned);
  assert.ok((await patient('sync')).chain_stalled_since > 0);
  const status = await told('status', '--offline');
  assert.match(status, /confirmed no changes since/);
  assert.doesNotMatch(status, /few minutes/);

  await net.daemon('h2').stop();
  net.serveOptions.h2 = ['--mine', 'yes', '--cpu-share', '5'];
  await net.start('h2');
  await eventually('the new card works', isActive);
  assert.equal((await patient('sync')).chain_stalled_since, undefined);
  assert.equal(await isWarned(), false);
  const opened = await net.of('dr-lee', 'doctor', 'emergency', 'open', '--card', net.path('new'), '--reason', '1', ...net.withPin);
  assert.equal(opened.entries.length, 1);
});
