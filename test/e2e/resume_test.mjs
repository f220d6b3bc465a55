// Two of four hospitals are restored together: SUP stops, `hospital resume` restarts it, and sharing works again. Then three
// are restored, and the master secrets come back from a backup by its offline key.
//   node resume_test.mjs BUILD
import assert from 'node:assert/strict';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('resume'));
const card = ['--patient', net.path('pat-a', 'card')];
const scan = ['--scan', net.path('scan')];
const at = (hospital, ...args) => net.of(hospital, 'hospital', ...args);
const backUp = (hospital) => at(hospital, 'backup', '--out', net.path(`${hospital}.backup`));
const survivors = (...names) => names.flatMap((name) => ['--survivor', name]);

async function restoreTogether(lost) {
  await Promise.all(lost.map((name) => net.daemon(name).stop({ signal: 'SIGKILL' })));
  for (const name of lost) {
    rmSync(net.path(name), { recursive: true });
    await at(name, 'restore', '--from', net.path(`${name}.backup`), '--old-machine-is-off');
    assert.ok(!existsSync(net.path(name, 'shares')));
    await net.start(name);
  }
  await eventually('the status asks to resume', async () => (await at(lost[0], 'status')).needs_resume);
}

async function writeAndShare(text) {
  writeFileSync(net.path(`${text}.txt`), text);
  const { records } = await net.of('dr-chen', 'doctor', 'write', ...card, net.path(`${text}.txt`));
  await eventually('the record is final', async () => (await at('h2', 'status')).unpublished === 0);
  verified(await fetch(net, await share(net, { patient: 'pat-a', hospital: 'h2', records: [records[0].place] })), 1);
}

function dealtAfter(round) {
  return eventually('all hospitals have new shares', async () => {
    const now = await at('h4', 'shares');
    assert.ok(now.round > round && now.lacking.length === 0 && now.phase === 'over', `after round ${round}: ${JSON.stringify(now)}`);
    return true;
  });
}

async function twoAreRestored() {
  const { round } = await at('h4', 'shares');
  for (const name of ['h2', 'h3']) assert.equal((await backUp(name)).shares, false);
  await restoreTogether(['h2', 'h3']);
  assert.match((await at('h2', 'status')).warnings[0], /hospital resume/);
  await assert.rejects(at('h2', 'resume', ...survivors('h1', 'h1')), /--accept-lost-blocks/);
  await assert.rejects(at('h2', 'resume', ...survivors('h1', 'h2')), /is this hospital/);
  await assert.rejects(at('h2', 'resume', ...survivors('h1', 'h9')), /no hospital h9/);
  await net.daemon('h4').stop();
  await assert.rejects(at('h2', 'resume', ...survivors('h1', 'h4')), /h4 did not/);
  await net.start('h4');
  assert.equal((await at('h2', 'resume', ...survivors('h1', 'h3'), '--wait-seconds', '4')).resumed, false);

  for (const name of ['h2', 'h3']) assert.ok((await at(name, 'resume', ...survivors('h1', 'h4'))).resumed);
  await net.waitForSup(Date.now());
  await writeAndShare('after-two');
  await dealtAfter(round);
}

function restoreShares(hospital, key) {
  writeFileSync(net.path('offline-key'), `${key}\r\n`, { mode: 0o600 });
  return at(hospital, 'restore-shares', '--key-file', net.path('offline-key'));
}

async function threeAreRestored() {
  const lost = ['h1', 'h2', 'h3'];
  const { round } = await at('h4', 'shares');
  const replaced = await at('h2', 'backup-key');
  await assert.rejects(at('h2', 'backup-key'), /--replace/);
  const { key } = await at('h2', 'backup-key', '--replace');
  for (const name of lost) assert.equal((await backUp(name)).shares, name === 'h2');
  await restoreTogether(lost);
  // The hourly backup of a hospital that has no shares yet keeps the copy.
  assert.ok((await backUp('h2')).shares);
  for (const name of lost) await at(name, 'resume', ...survivors('h4'), '--accept-lost-blocks', '--wait-seconds', '0');
  await net.waitForSup(Date.now());

  await assert.rejects(restoreShares('h2', key), /stop the hospital's node/);
  await net.daemon('h2').stop();
  for (const wrong of [replaced.key, key.slice(5), '', '0'.repeat(64)])
    await assert.rejects(restoreShares('h2', wrong), /not the offline key/);
  assert.ok((await restoreShares('h2', key.toUpperCase())).restored);
  assert.equal((await restoreShares('h2', key)).restored, false);
  await net.start('h2');
  await dealtAfter(round);
  const { entries } = await net.of('dr-okafor', 'doctor', 'emergency', 'open', ...card, ...scan, '--reason', '1', ...net.withPin);
  assert.equal(entries.length, 2);
}

async function main() {
  await net.up();
  assert.equal((await run(net.lab, ['scan', '--new', '--out', net.path('scan')])).status, 0);
  await net.of('pat-a', 'patient', 'visit', '--hospital', 'h2');
  await writeAndShare('before');
  await net.of('pat-a', 'patient', 'biometrics', 'enrol', ...scan, '--holder', 'h2');
  await eventually('the index is complete', async () => (await net.of('pat-a', 'patient', 'sync')).not_in_index === 0);
  await twoAreRestored();
  await threeAreRestored();
  for (const name of hospitals) {
    const status = await at(name, 'status');
    assert.deepEqual([status.needs_resume, status.votes_again, status.contradictions], [false, 0, []]);
  }
  await net.down();
  await net.call('chain', 'verify', '--dir', net.path('h2'));
}

await runAndReset(net, main);
