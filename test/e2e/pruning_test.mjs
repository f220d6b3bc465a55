// All nodes of a running network begin to prune. A restored hospital and a new miner start from a certified state, and
// old records are still proven: in a receipt, in an emergency, at the gateway, at a successor, and by an imported snapshot.
//   node pruning_test.mjs BUILD
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { DevnetWithNewcomers } from './newcomers.mjs';

const net = new DevnetWithNewcomers({ ...forTest('pruning'), minerCount: 2 });
const gateway = `127.0.0.1:${net.port + 48}`;
const card = net.path('pat-a', 'card'),
  scan = net.path('scan');
const count = 40,
  longNote = 70_000,
  pruning = ['--keep-med-blocks', '3'];

const status = (name) => net.of(name, 'hospital', 'status');
const hasJoined = (name) => readFileSync(`${net.daemon(name).path}.err`, 'utf8').includes('starts from the certified state');
const ask = (name, ...args) => net.attemptOf('h3', 'med', ...args, '--node', `${name}=${net.network.hospitals[name].med}`);

async function writeAndIndex() {
  await run(net.lab, ['scan', '--new', '--out', scan]);
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h2');
  mkdirSync(net.path('notes'));
  const notes = Array.from({ length: count }, (_, i) => net.path('notes', `${i}.txt`));
  for (const note of notes) writeFileSync(note, note === notes[0] ? note.padEnd(longNote) : note);
  const { records } = await net.of('dr-chen', 'doctor', 'write', '--patient', card, ...notes);
  await eventually('the records and the extension are final', async () => {
    const { unpublished, med_final } = await status('h2');
    return unpublished === 0 && med_final > 25;
  });
  await net.of('pat-a', 'patient', 'sync');
  const before = (await status('h2')).med_final;
  await net.of('pat-a', 'patient', 'biometrics', 'enrol', '--scan', scan);
  await net.of('pat-a', 'patient', 'publish');
  const account = (await net.of('pat-a', 'patient', 'init', ...net.where, '--relay', 'h1')).account.match(/[0-9a-f]{64}/)[0];
  await eventually('the index is final', async () => (await net.of('pat-a', 'light', 'index', '--account', account)).entries > count);
  let calls = 0;
  for (let height = (await status('h2')).med_final; height > before; --height)
    calls += (await ask('h2', 'block', '--height', `${height}`)).json.calls;
  assert.ok(calls > 1 && calls < 8, `${calls} calls for ${count} entries`);
  return records[0];
}

async function restoreAmongPruningPeers() {
  await net.of('h2', 'hospital', 'backup', '--out', net.path('backup'));
  const height = (await status('h2')).med_final;
  await net.down();
  for (const name of ['h1', 'h3', 'h4']) {
    net.serveOptions[name] = [...pruning, '--keep-blocks', '10'];
    if (name === 'h1') net.serveOptions.h1.push('--door', gateway, '--door-url', `http://${gateway}`);
    await net.start(name);
  }
  rmSync(net.path('m2', 'med'), { recursive: true });
  for (const name of net.miners) {
    const options = ['--dir', net.path(name), '--cpu-share', await net.minersShare(), ...pruning, '--json', ...net.words];
    await net.daemon(name).start(net.program, ['miner', 'serve', ...options]);
  }
  await eventually('h1 has pruned', async () => (await ask('h1', 'block', '--height', `${height}`)).status !== 0);
  rmSync(net.path('h2'), { recursive: true });
  await net.call('hospital', 'restore', '--from', net.path('backup'), '--dir', net.path('h2'), '--old-machine-is-off', ...net.words);
  await net.start('h2');
  await eventually('h2 and m2 start from a state', () => hasJoined('h2') && hasJoined('m2'));
  const { med_final } = await status('h1');
  await eventually('h2 follows the chain', async () => (await status('h2')).med_final > med_final);
}

function blobOfLongNote() {
  const below = (path) => (statSync(path).isDirectory() ? readdirSync(path).flatMap((name) => below(`${path}/${name}`)) : [path]);
  return below(net.path('h2', 'blobs')).find((path) => Math.abs(statSync(path).size - longNote) < 200);
}

// The verifier prunes its own copy, and says what it has not read again. A silent or lagging node costs it no progress.
async function verifyAgain() {
  const verify = (name) => {
    const nodes = ['sup', 'med'].flatMap((chain) => [`--${chain}-node`, `${name}=${net.network.hospitals[name][chain]}`]);
    return net.attemptOf('dr-chen', 'chain', 'verify', ...nodes);
  };
  // With two miners, h4 could stop on a block that then loses its race. It would show another chain, which is verified from the start.
  await net.daemon('m2').stop();
  const { med_final: raced } = await status('h4');
  await eventually('the last race is decided', async () => (await status('h4')).med_final > raced + 3);
  await net.daemon('h4').stop();
  const { med_final } = await status('h1');
  // The verifier takes records for settled after 100 blocks. A busy machine mines slowly, so only a lack of progress fails.
  for (let blocks = 15; blocks <= 105; blocks += 15) {
    await eventually(`${blocks} more blocks are final`, async () => (await status('h1')).med_final > med_final + blocks, {
      patience: 300_000,
    });
  }
  const first = (await verify('h1')).json;
  assert.equal(first.records, count);
  assert.equal((await verify('h4')).status, 1);
  await net.down();
  await net.start('h4');
  const lagging = await verify('h4');
  assert.equal(lagging.status, 0, lagging.err);
  assert.doesNotMatch(lagging.err, /starts over/);
  assert.ok(lagging.json.sup_height < first.sup_height);
  await net.daemon('h4').stop();
  await net.up();
  const { err, json } = await verify('h1');
  const skipped = [...err.matchAll(/verified earlier.* 1 to (\d+)/g)].map((found) => Number(found[1]));
  assert.deepEqual(skipped, [first.sup_height, first.height - 100], err);
  assert.equal(json.records, count);
}

async function closeHospital() {
  await net.join('h5', ['h1', 'h3', 'h4']);
  await net.of('h1', 'hospital', 'take-over', '--hospital', 'h2');
  const close = ['h2', 'hospital', 'close', '--successor', 'h1', '--for-good'];
  const body = blobOfLongNote();
  renameSync(net.path('backup'), net.path('unmounted')); // the node would repair the record from it
  renameSync(body, net.path('lost'));
  const partly = await eventually('h2 closes without a lost body', async () => {
    const outcome = await net.attemptOf(...close);
    return outcome.err.includes('are lost') && outcome;
  });
  assert.deepEqual([partly.status, partly.json.records], [1, count - 1]);
  renameSync(net.path('lost'), body);
  assert.equal((await net.of(...close)).records, count);
  await net.retire('h2');
  return eventually('the records are proven at h1', async () => {
    await net.of('pat-a', 'patient', 'sync');
    const { records } = await net.of('pat-a', 'patient', 'records', '--verify');
    const moved = records.filter((one) => one.hospital === 'h1' && one.state === 'anchored' && !one.title.includes('has closed'));
    return moved.length === count && moved[0];
  });
}

// SUP is pruned 256 blocks at a time.
async function proveWithoutSupBlocks(record, { height }) {
  const page = async (path) => (await fetch(`http://${gateway}/chain/${path}.json`)).json();
  await eventually('h1 has pruned SUP', async () => (await page(`med/${height}`)).confirmed_by === null, { patience: 300_000 });
  const receipt = await net.of('pat-a', 'patient', 'receipt', '--record', `h1:${record.place}`, '--out', net.path('late receipt'));
  assert.equal(receipt.standing, 'confirmed');
  const short = await net.of('pat-a', 'patient', 'receipt', '--record', `h1:${record.place}`, '--out', net.path('short'), '--short');
  assert.equal(short.standing, 'confirmed');
  assert.equal((await page(`record/${receipt.record}`)).blocks[0].height, receipt.height);
  // The gateway uses the last certificate of the block's stretch, which can be from any epoch since.
  const { above, anchor, epochs } = await page(`med/${receipt.height}/receipt`);
  const saved = JSON.parse(readFileSync(net.path('late receipt'), 'utf8'));
  const completed = { ...saved, above, anchor, epoch: epochs.length, epochs: epochs.length > 0 ? epochs : undefined };
  writeFileSync(net.path('gateway receipt'), JSON.stringify(completed));
  const verified = await net.call('verify', net.path('gateway receipt'), '--genesis', net.path('genesis'));
  assert.equal(verified.standing, 'confirmed');
}

await runAndReset(net, async () => {
  await net.up();
  const record = await writeAndIndex();
  await verifyAgain();
  await restoreAmongPruningPeers();
  const receipt = await net.of('pat-a', 'patient', 'receipt', '--record', record.place, '--out', net.path('receipt'));
  assert.equal(receipt.standing, 'confirmed');
  for (const name of hospitals) assert.equal((await ask(name, 'proof', '--record', receipt.record)).status, 0, name);
  const opened = await net.of(
    'dr-okafor',
    'doctor',
    'emergency',
    'open',
    '--patient',
    card,
    '--scan',
    scan,
    '--reason',
    '1',
    ...net.withPin,
  );
  assert.equal(opened.entries.length, count);
  const read = await net.of(
    'dr-okafor',
    'doctor',
    'emergency',
    'read',
    '--case',
    opened.case,
    '--all',
    '--out',
    net.path('read'),
    ...net.withPin,
  );
  assert.equal(read.records.length, count);
  await net.of('h2', 'hospital', 'audit');
  await proveWithoutSupBlocks(await closeHospital(), receipt);
  for (const chain of ['sup', 'med']) {
    const { err } = await net.attemptOf('pat-a', 'chain', 'verify', `--${chain}-node`, `h1=${net.network.hospitals.h1[chain]}`);
    assert.match(err, /If all hospitals prune/);
  }
  for (const name of net.miners) await net.daemon(name).stop();
  await sleep(3000);
  await net.down();

  await net.call('chain', 'export', '--dir', net.path('h1'), '--out', net.path('chains'));
  for (const chain of ['sup', 'med']) rmSync(net.path('h4', chain), { recursive: true });
  await net.call('chain', 'import', '--from', net.path('chains'), '--dir', net.path('h4'));
  for (const name of ['h1', 'h2', 'h4', 'm2']) {
    const checked = await net.call('chain', 'verify', '--dir', net.path(name));
    assert.ok([count, count + 1].includes(checked.records), name); // the notice of the closing may be there
    assert.deepEqual(await net.call('chain', 'verify', '--dir', net.path(name)), checked);
  }
});
