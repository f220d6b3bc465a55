// Runs `caduceus-lab bench history`, which passes the build's folder first. It drives the real programs, without Argon2id.
import assert from 'node:assert/strict';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { copyNetwork } from '../../tools/devnet/cache.mjs';
import { portsOfMyOwn } from '../../tools/devnet/world.mjs';
import { OldNetwork, walletOf } from './old_network.mjs';
import { idleDoctor, PatientRows } from './rows.mjs';

const patientRows = ['emergency', 'sync', 'consent', 'card', 'recovery'];
const allRows = ['proof', 'idle_doctor', ...patientRows];
const defaults = { records: '200,2000,20000', grants: '2000', days: '365', rows: allRows.join(), keep: '' };
const usage = `Usage: caduceus-lab bench history [OPTIONS]
  --records N,N,…  each patient's number of records [${defaults.records}]
  --grants N       of the old doctor [${defaults.grants}]
  --days N         the chain's age, at 1,440 blocks a day [${defaults.days}]
  --rows NAME,…    [${defaults.rows}]; card only up to 2,000 records
  --keep PATH      keeps the network as it is before the rows, or starts from the one that is kept there
  --json           one JSON object a line, which is the only form
docs/reference/measurements.md says what each row means.`;

function count(text, least, most) {
  if (!/^\d+$/.test(text) || Number(text) < least || Number(text) > most) throw new Error(`not a number from ${least} to ${most}: ${text}`);
  return Number(text);
}

function readOptions(args) {
  const texts = Object.entries(defaults).map(([name, value]) => [name, { type: 'string', default: value }]);
  const options = { ...Object.fromEntries(texts), json: { type: 'boolean' }, help: { type: 'boolean', short: 'h' } };
  const { values } = parseArgs({ args, options });
  const rows = values.rows.split(',');
  if (!rows.every((row) => allRows.includes(row))) throw new Error(`the rows are ${defaults.rows}`);
  // A patient with one record warms the hospitals up, and is the next patient of each emergency.
  const sizes = [...new Set([1, ...values.records.split(',').map((text) => count(text, 10, 100_000))])].sort((a, b) => a - b);
  return { ...values, rows, past: { sizes, grants: count(values.grants, 0, 100_000), days: count(values.days, 1, 3650) } };
}

/** Starts the network, and returns its past. */
async function prepare(net, { past, keep }) {
  if (keep && existsSync(keep) && readdirSync(keep).length > 0) {
    const kept = JSON.parse(readFileSync(join(keep, 'past.json'), 'utf8'));
    if (!past.sizes.every((size) => kept.sizes.includes(size))) throw new Error(`${keep} has patients of ${kept.sizes.slice(1)} records`);
    copyNetwork(keep, net.dir, net.port);
    await net.resume();
    return { ...kept, sizes: past.sizes };
  }
  await net.grow(past);
  await net.down();
  if (keep) {
    copyNetwork(net.dir, keep, net.port);
    writeFileSync(join(keep, 'past.json'), JSON.stringify(past));
  }
  await net.resume();
  return past;
}

function print(name, figures) {
  const rounded = (_, value) => (typeof value === 'number' ? Math.round(100 * value) / 100 : value);
  console.log(JSON.stringify({ name: `history.${name}`, ...figures }, rounded));
}

async function measure(net, rows, { sizes, grants, days }) {
  if (rows.includes('proof')) {
    const proof = await net.step('proof');
    print('proof', { days, ...proof });
    assert.equal(proof.requests, 1, 'the client had to load headers');
  }
  if (rows.includes('idle_doctor')) print('idle_doctor', await idleDoctor(net, grants));

  const smaller = new Map(); // each row's figures at the size before
  const report = async (records, name, figures) => {
    if (records === 1) return;
    const floor_ms = await net.step('floor', net.path('past', walletOf(records)));
    const pairings = (figures.client_ms + figures.hospitals_ms) / figures.pairing_ms;
    const each = (ms) => ms / figures.pairing_ms / records;
    const before = smaller.get(name);
    smaller.set(name, { pairings, ...figures });
    print(name, {
      records,
      ...figures,
      floor_ms,
      pairings_each: pairings / records,
      client_pairings_each: each(figures.client_ms),
      floor_pairings_each: each(floor_ms),
      cpu_growth: before && pairings / before.pairings,
      wall_growth: before?.wall_ms && figures.wall_ms / before.wall_ms,
    });
  };
  for (const row of patientRows.filter((one) => rows.includes(one))) {
    // Filling an index takes a block for about a hundred records.
    for (const records of sizes.filter((size) => row !== 'card' || (size > 1 && size <= 2000)))
      await new PatientRows(net, records, (name, figures) => report(records, name, figures))[row]();
  }
}

const [build, ...args] = process.argv.slice(2);
let net;
try {
  const options = readOptions(args);
  if (options.help) {
    console.log(usage);
  } else {
    process.env.LD_PRELOAD = [join(build, 'test', 'libcheap_argon2.so'), process.env.LD_PRELOAD].filter(Boolean).join(':');
    net = new OldNetwork({ dir: mkdtempSync(join(tmpdir(), 'history-')), build, port: portsOfMyOwn() });
    for (const signal of ['SIGINT', 'SIGTERM']) process.on(signal, () => net.reset().finally(() => process.exit(1)));
    const past = await prepare(net, options);
    await net.timingPairings(() => measure(net, options.rows, past));
  }
} catch (error) {
  console.error(net ? error : `caduceus-lab: ${error.message}\n${usage}`);
  process.exitCode = net ? 1 : 2;
}
await net?.reset();
