// Steps that the stories about time, restores and ended rights share.
import { rmSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { hospitals } from '../../tools/devnet/world.mjs';
import { clockAhead } from './clock.mjs';

export const untilPublished = (net, hospital) =>
  eventually(`${hospital} has published its records`, async () => (await net.of(hospital, 'hospital', 'status')).unpublished === 0);

/** Writes a note of this text, and returns its record. */
export async function writeNote(net, doctor, patient, text) {
  writeFileSync(net.path(`${text}.txt`), text);
  const { records } = await net.of(doctor, 'doctor', 'write', '--patient', net.path(patient, 'card'), net.path(`${text}.txt`));
  return records[0];
}

/** Stops the network, and starts these servers so many days from today. libfaketime moves the clock of every later command, too. */
export async function goToDay(net, days, servers = [...hospitals, ...net.miners]) {
  await net.down();
  Object.assign(process.env, clockAhead(days * 86_400));
  await Promise.all(servers.map((name) => net.start(name)));
  return Date.now() + days * 86_400_000;
}

/** Backs the hospital up, does the work, and restores that backup. */
export async function loseInRestore(net, hospital, work) {
  await net.of(hospital, 'hospital', 'backup', '--out', net.path('backup'));
  await work();
  await net.daemon(hospital).stop();
  rmSync(net.path(hospital), { recursive: true });
  await net.of(hospital, 'hospital', 'restore', '--from', net.path('backup'), '--old-machine-is-off');
  await net.start(hospital);
}
