// Hospitals move to other ports, and nobody else changes a file or restarts.
//   node moved_ports_test.mjs BUILD
import assert from 'node:assert/strict';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('moved-ports'));
const patient = (...args) => net.of('pat-a', 'patient', ...args);

// Its network file has the founding addresses of all others.
function setUpAtNewPorts(name, directory) {
  const { network } = net;
  const at = (offset) => `127.0.0.1:${net.port + 10 * hospitals.indexOf(name) + offset}`;
  network.hospitals[name] = { sup: at(15), med: at(16), records: at(17) };
  writeFileSync(net.path('moved.json'), JSON.stringify(network));
  const where = ['--genesis', net.path('genesis'), '--network', net.path('moved.json')];
  return net.of(directory, 'hospital', 'init', ...where, ...net.hospitalSettings);
}

async function move(name, { losesAddresses = false } = {}) {
  await net.daemon(name).stop();
  if (losesAddresses) rmSync(net.path(name, 'endpoints')); // as after a restore
  await setUpAtNewPorts(name, name);
  await net.start(name);
  await net.waitForSup(Date.now());
}

async function copyDrawsNobodyAway() {
  await net.daemon('h4').stop();
  cpSync(net.path('h4'), net.path('copy'), { recursive: true });
  await net.start('h4');
  await setUpAtNewPorts('h4', 'copy');
  const copy = net.daemon('copy');
  await copy.start(net.program, ['hospital', 'serve', '--dir', net.path('copy'), '--json', ...net.words]);
  await eventually('the copy finds the real node', () => copy.errors.includes('also runs at')).finally(() => copy.stop());
  assert.ok(!readFileSync(net.path('h1', 'endpoints')).includes(`:${net.port + 47}`));
}

// A record at h4 takes all three of its ports to be confirmed, and h1's to be announced.
async function recordArrives(count) {
  writeFileSync(net.path('note.txt'), `Visit ${count}.\n`);
  await net.of('dr-okafor', 'doctor', 'write', '--patient', net.path('pat-a', 'card'), net.path('note.txt'));
  await eventually(`record ${count} is confirmed`, async () => (await net.attemptOf('pat-a', 'patient', 'sync')).json?.anchored === count);
}

await runAndReset(net, async () => {
  await net.up();
  await patient('visit', '--hospital', 'h4');
  await recordArrives(1);
  await copyDrawsNobodyAway();
  await move('h4', { losesAddresses: true }); // it dials no other hospital
  await move('h1'); // it dials all
  await recordArrives(2);
  await move('h2');
  await move('h3');
  await recordArrives(3);
  await net.of('dr-okafor', 'doctor', 'ask', '--patient', net.path('pat-a', 'card'), '--hospital', 'h4', '--purpose', 'after the move');
  await patient('sync');
  await net.of('dr-okafor', 'doctor', 'sync'); // completes their key agreement
  assert.equal((await patient('sync')).questions, 1);
});
