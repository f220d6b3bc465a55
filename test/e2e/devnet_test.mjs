// ./dev devnet as a user has it: it comes up, goes down without leaving a process, and goes on where it was.
//   node devnet_test.mjs BUILD
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, doctors, hospitals, portsOfMyOwn } from '../../tools/devnet/world.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));

function expect(condition, what) {
  if (!condition) throw new Error(what);
}

const net = new Devnet({ dir: mkdtempSync(join(tmpdir(), 'devnet-')), build: process.argv[2], port: portsOfMyOwn() });
const heights = (rows) => rows.filter((row) => hospitals.includes(row.name)).map((row) => row.sup);
try {
  await net.up();
  const first = await net.status();
  expect(first.every((row) => row.state === 'up'), JSON.stringify(first));
  expect(net.hasHandedOver && !first.some((row) => row.name === 'authority'), 'the authority has not handed over');
  for (const name of Object.keys(doctors)) expect((await net.of(name, 'doctor', 'status', '--offline')).has_pin, `${name} has no PIN`);
  const pids = first.map((row) => row.pid);
  await net.down();
  for (const pid of pids) {
    // One that has ended is there until its parent, this process, has heard of it.
    await until(`process ${pid} is gone`, () => {
      try { process.kill(pid, 0); } catch { return true; }
      return false;
    }, { pause: 20 });
  }
  const command = [join(here, '../../tools/devnet/devnet.mjs'), 'up', '--dir', net.dir, '--build', net.build, '--port', String(net.port)];
  const { status, out, err } = await run(process.execPath, command);
  expect(status === 0 && out.includes(net.path('pin')), `devnet up does not say where the PIN is: ${out} ${err}`);
  const second = await net.status();
  expect(second.every((row) => row.state === 'up'), JSON.stringify(second));
  expect(heights(second).every((height, i) => height >= heights(first)[i]), 'a chain went back');
} catch (error) {
  for (const name of net.servers) console.error(`${name}: ${net.daemon(name).errors.split('\n').at(-1)}`);
  console.error(`FAILED: ${error.message}`);
  process.exitCode = 1;
}
await net.reset();
