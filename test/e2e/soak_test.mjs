// People share records on a devnet for so long; the servers' memory and descriptors stay as they were.
//   node soak_test.mjs BUILD [MINUTES]
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { Devnet, hospitals, portsOfMyOwn } from '../../tools/devnet/world.mjs';
import { footprint, Load } from './load.mjs';

// What a server's memory may grow by from the second quarter to the last, MiB. docs/reference/measurements.md has what was measured: 0.5 and 2.1, a hospital's
// by the write buffers of its stores. In between some 900 records are written or read: a leak of 4 KiB each shows.
const mostGrowth = { miner: 1, hospital: 3 };
const mostNewDescriptors = 2;  // measured: none

const minutes = Number(process.argv[3] ?? 30);
const samples = 40;
if (!(minutes > 0)) throw new Error('node soak_test.mjs BUILD [MINUTES]');
const net = new Devnet({ dir: mkdtempSync(join(tmpdir(), 'soak-')), build: resolve(process.argv[2]), port: portsOfMyOwn() });
const load = new Load(net);

const median = (values) => [...values].sort((a, b) => a - b)[Math.floor(values.length / 2)];
// Of the second quarter, when all caches are warm, and of the last one.
function compare(seen, what) {
  const quarter = (n) => median(seen.slice((n * samples) / 4, ((n + 1) * samples) / 4).map((one) => one[what]));
  return { early: Math.round(quarter(1) * 10) / 10, late: Math.round(quarter(3) * 10) / 10 };
}

try {
  await load.prepare();
  load.begin();
  const seen = Object.fromEntries(net.servers.map((name) => [name, []]));
  for (let i = 0; i < samples; ++i) {
    await sleep((minutes * 60_000) / samples);
    for (const name of net.servers) seen[name].push(footprint(net.daemon(name).pid));
    if (i % 4 === 3) console.log(`${Math.round(((i + 1) * minutes * 10) / samples) / 10} min: ${load.done}`);
  }
  await load.end();
  for (const name of net.servers) {
    const memory = compare(seen[name], 'mib'), descriptors = compare(seen[name], 'descriptors');
    console.log(JSON.stringify({ server: name, mib: memory, descriptors, tables: compare(seen[name], 'tables') }));
    const kind = hospitals.includes(name) ? 'hospital' : 'miner';
    if (memory.late > memory.early + mostGrowth[kind]) load.note(`${name}: ${memory.early} MiB became ${memory.late}`);
    if (descriptors.late > descriptors.early + mostNewDescriptors) load.note(`${name}: ${descriptors.early} descriptors became ${descriptors.late}`);
  }
  await load.check();
  console.log(JSON.stringify({ minutes, records: load.written.length, grants: load.grants.length, reads: load.reads, emergencies: load.opened.length, failed_commands: load.failures,
    wrong: load.wrong.length }));
} catch (error) {
  load.note(error.stack);
}
if (load.wrong.length) console.error(`FAILED: ${load.wrong.length} wrong; what is left is in ${net.dir}`);
process.exitCode = load.wrong.length ? 1 : 0;
await net.down();
if (!load.wrong.length) await net.reset();
process.exit();  // whatever of the load is still under way
