// The cache of test networks and the choice of ports, with a stand-in for the network. It needs no build.
//   node network_cache_test.mjs
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { copyCachedNetwork } from '../../tools/devnet/cache.mjs';
import { portsOfMyOwn } from '../../tools/devnet/ports.mjs';
import { Daemon } from '../../tools/devnet/process.mjs';

const root = mkdtempSync(join(tmpdir(), 'network-cache-'));
const cache = join(root, 'cache');
const program = join(root, 'program');
const where = (name, port = 100) => ({ cache, programs: [program], dir: join(root, name), port });
const moduleUrl = (name) => JSON.stringify(new URL(`../../tools/devnet/${name}.mjs`, import.meta.url));
const leftBehind = new Daemon('server', join(cache, 'making', 'server'));
let timesMade = 0;

/** @param {string} dir */
async function make(dir) {
  timesMade += 1;
  mkdirSync(join(dir, 'h1'), { recursive: true });
  writeFileSync(join(dir, 'genesis'), '');
  await sleep(100); // Gives a concurrent caller the chance to find half a network.
  writeFileSync(join(dir, 'network.json'), '{"pkg":"127.0.0.1:100"}');
  writeFileSync(join(dir, 'h1', 'sup.json'), '["h1=127.0.0.1:111"]');
}

/** Starts a maker that leaves a server running, and kills it while it holds the lock. Returns the server's process id. */
async function killMaker() {
  const script = `
    import { mkdirSync } from 'node:fs';
    import { copyCachedNetwork } from ${moduleUrl('cache')};
    import { Daemon } from ${moduleUrl('process')};
    await copyCachedNetwork(${JSON.stringify(where('killed'))}, async (dir) => {
      mkdirSync(dir);
      await new Daemon('server', dir + '/server').start('sh', ['-c', 'echo {} && exec sleep 120']);
      process.kill(process.pid, 'SIGKILL');
    });`;
  await once(spawn(process.execPath, ['--input-type=module', '--eval', script], { stdio: 'inherit' }), 'exit');
  return leftBehind.pid;
}

/** @param {number} pid */
function isRunning(pid) {
  try {
    return !readFileSync(`/proc/${pid}/stat`, 'utf8').includes(') Z ');
  } catch {
    return false;
  }
}

try {
  writeFileSync(program, 'first');
  const server = await killMaker();
  assert.ok(isRunning(server));
  await Promise.all([copyCachedNetwork(where('a', 200), make), copyCachedNetwork(where('b', 300), make)]);
  assert.ok(!isRunning(server), "the killed maker's server still runs");
  assert.equal(timesMade, 1);
  assert.equal(readFileSync(join(root, 'a', 'h1', 'sup.json'), 'utf8'), '["h1=127.0.0.1:211"]');
  assert.equal(readFileSync(join(root, 'b', 'network.json'), 'utf8'), '{"pkg":"127.0.0.1:300"}');

  writeFileSync(program, 'another program');
  await copyCachedNetwork(where('c'), make);
  assert.equal(timesMade, 2);
  assert.equal(readdirSync(cache).length, 1);

  const yesterday = Date.now() - 86_400_000;
  writeFileSync(join(cache, readdirSync(cache)[0], 'made-at'), String(yesterday));
  await copyCachedNetwork(where('d'), make);
  assert.equal(timesMade, 3);

  // In the middle of a long run the network is kept, and before the next run it is made again.
  writeFileSync(join(cache, readdirSync(cache)[0], 'made-at'), String(Date.now() - 4 * 3_600_000));
  await copyCachedNetwork(where('e'), make);
  assert.equal(timesMade, 3);
  await copyCachedNetwork({ ...where('f'), maxAgeMs: 3_600_000 }, make);
  assert.equal(timesMade, 4);

  assert.ok(Math.abs(portsOfMyOwn() - portsOfMyOwn()) >= 50, 'a block of ports is given out twice');
  console.log('ok');
} finally {
  await leftBehind.stop();
  rmSync(root, { recursive: true });
}
