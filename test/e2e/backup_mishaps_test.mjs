// A hospital of one meets a full backup disk, a file server that goes back, a second backup, a new volume and an old copy.
// The disks are small file systems in a mount namespace of the test's own, so it needs root.
//   node backup_mishaps_test.mjs BUILD [PARTS]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, rmSync, statfsSync, statSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { clockAhead } from './clock.mjs';
import { allergy } from './feeds/fhir.mjs';
import { isolate } from './machines/machines.mjs';
import { Pilot } from './pilot.mjs';

const folder = isolate();
process.argv[2] = resolve(process.argv[2]);
const system = (line) => execFileSync('sh', ['-c', line], { stdio: ['ignore', 'pipe', 'pipe'] });
const mountDisk = (path, size) => system(`mkdir -p ${path} && mount -t tmpfs -o size=${size} disk ${path}`);
system('ip link set lo up');
mountDisk(folder, '4g');
process.chdir(folder);
mountDisk('nas', '200m');
mkdirSync('usb');

const pilot = new Pilot(process.argv[2], 7000);
const mebibyte = 2 ** 20;
const status = () => pilot.hospital('status');
const warnings = async () => (await status()).warnings.join('\n');
const backUp = (to = 'nas/h1', ...more) => pilot.hospital(`backup --out ${to}`, ...more);
const restore = (...more) => pilot.hospital('restore --from nas/h1 --old-machine-is-off', ...more);
const kill = () => pilot.node.stop({ signal: 'SIGKILL' });
const journalIs = (state) => eventually(`the journal is ${state}`, async () => (await status()).journal.state === state);
const entries = () =>
  readdirSync('nas/h1/journal/00')
    .filter((name) => name.startsWith('0'.repeat(32)))
    .sort();

function freeBytes() {
  const { bavail, bsize } = statfsSync('nas');
  return bavail * bsize;
}
const writeFiller = (size) => writeFileSync(`nas/filler-${randomBytes(4).toString('hex')}`, Buffer.alloc(size));
// The node writes to this disk meanwhile, so only a write that fails is sure to fill it.
const fillBackupDisk = () => assert.throws(() => writeFiller(freeBytes() + 4 * mebibyte), /ENOSPC/);

async function sendResults(count) {
  for (let i = 0; i < count; ++i) await pilot.untilTaken();
}

async function startRestored() {
  await pilot.hospital('restore-shares --key-file paper');
  await pilot.start();
}

async function aLostDiskLosesNothing(emptyIt = () => rmSync('h1', { recursive: true })) {
  const { records } = await status();
  await kill();
  emptyIt();
  const restored = await restore();
  assert.ok(restored.complete, JSON.stringify(restored));
  await startRestored();
  assert.equal((await status()).records, records);
  await sendResults(1);
}

async function theDestinationHoldsEachRecordOnce() {
  for (const name of ['a.pdf', 'b.pdf']) {
    writeFileSync(name, Buffer.concat([Buffer.from('%PDF-'), randomBytes(10 * mebibyte)]));
    await pilot.as('nora', `patient document add ${name} --hospital h1 --title Scan`);
  }
  await backUp();
  const sizes = readdirSync('nas/h1', { recursive: true })
    .filter((path) => /^(blobs|journal)\/\w\w\//.test(path))
    .map((path) => statSync(join('nas/h1', path), { throwIfNoEntry: false })?.size ?? 0);
  assert.equal(Math.round(sizes.reduce((sum, one) => sum + one) / (10 * mebibyte)), 2);
}

async function aCopyLeavesTheJournalAlone() {
  const { time } = await backUp();
  await sendResults(3);
  const copy = await backUp('usb/h1');
  assert.deepEqual([copy.is_copy, copy.pruned, copy.main_backup], [true, 0, resolve('nas/h1')]);
  assert.equal((await status()).last_backup, time);
  assert.match(await pilot.monitored('/metrics'), new RegExp(`^caduceus_last_backup_timestamp_seconds ${Math.floor(time / 1000)}$`, 'm'));
  await aLostDiskLosesNothing();
  assert.equal((await backUp('usb/h1')).is_copy, true, 'a restore keeps the main backup');
}

async function aFillingDiskIsNamedWhileTheJournalIsUp() {
  writeFiller(freeBytes() - 2 * mebibyte);
  const { journal, backup_free_bytes: free, warnings: all } = await status();
  assert.ok(journal.state === 'up' && free < 3 * mebibyte);
  assert.match(all.join('\n'), /Only [012] MiB are free for the backup and journal at .*nas\/h1.*delete other files and old copies/);
  assert.ok(Number(/^caduceus_backup_free_bytes (.*)/m.exec(await pilot.monitored('/metrics'))[1]) < 3 * mebibyte);
  system('rm nas/filler-*');
}

async function aBackupPrunesAFullDisk() {
  await backUp();
  await sendResults(30);
  fillBackupDisk();
  await journalIs('down');
  assert.equal(await pilot.send(), 503);
  await eventually('the node names the full disk', async () => (await pilot.monitored('/readyz')) === 'disk_full\n');
  writeFileSync('c.pdf', '%PDF-1.4 A letter');
  assert.match((await pilot.attempt('nora', 'patient document add c.pdf --hospital h1 --title Letter')).err, /the hospital's disk is full/);
  assert.equal((await backUp('usb/h1')).pruned, 0);
  assert.ok((await backUp()).pruned >= 30);
  await sendResults(1);
  assert.ok(statSync('nas/h1/reserve').size > 0);

  // A backup of an earlier release has no reserve.
  rmSync('nas/h1/reserve');
  fillBackupDisk();
  await journalIs('down');
  assert.match((await pilot.attempt('h1', 'hospital backup --out nas/h1')).err, /too full for a backup.*--make-main/);
  assert.ok((await backUp('usb/h1', '--make-main')).pruned > 0);
  assert.match(
    String(system('cat usb/h1/state-*/main-backup')),
    /usb\/h1$/,
    'a restore would take the former main backup for the main one',
  );
  system('rm nas/filler-*');
  assert.equal((await backUp()).is_copy, false);
  await sendResults(1);
}

// Earlier releases left each blob in the journal, too.
async function pruningComesFirstOnAFullDisk() {
  await theDestinationHoldsEachRecordOnce();
  system('cp -a nas/h1/blobs/?? nas/h1/journal/ && rm nas/h1/reserve');
  fillBackupDisk();
  await journalIs('down');
  await backUp();
  await sendResults(1);
  system('rm nas/filler-*');
}

async function aBackupEndsTheOutageAfterLostEntries() {
  const settings = readFileSync('h1.conf', 'utf8');
  await sendResults(9);
  await kill();
  for (const name of entries().slice(-8)) rmSync(join('nas/h1/journal/00', name));
  const [oldest] = entries();
  await pilot.start();
  assert.equal(await pilot.send(), 503);
  assert.match(await warnings(), /the next backup begins a new journal/);
  assert.equal((await backUp()).new_journal, true);
  assert.ok(!entries().includes(oldest));
  await sendResults(3);
  assert.equal(readFileSync('h1.conf', 'utf8'), settings);
  assert.doesNotMatch(await warnings(), /began after the last backup/);
  // The node states on its own chain that the outage is over, and a restore before that would name it.
  await eventually('a restore is complete', async () => {
    rmSync('rehearsal', { recursive: true, force: true });
    return (await pilot.as('rehearsal', 'hospital restore --from nas/h1 --old-machine-is-off')).complete;
  });
  await aLostDiskLosesNothing();
}

async function anEmptiedDestinationIsFilledAgainButNotAnUnmountedOne() {
  system('mkdir away && mount --move nas away');
  await journalIs('down');
  assert.match((await pilot.attempt('h1', 'hospital backup --out nas/h1')).err, /not mounted now/);
  assert.deepEqual(readdirSync('nas'), []);
  system('mount --move away nas && rm -r nas/h1');
  assert.equal((await backUp()).new_journal, true);
  await sendResults(1);
}

async function aRestoreFillsAVolumeInPlace() {
  await backUp();
  for (const hasLostAndFound of [true, false]) {
    let parent;
    await aLostDiskLosesNothing(() => {
      system('umount -l h1 || rm -r h1');
      mountDisk('h1', '2g');
      if (hasLostAndFound) mkdirSync('h1/lost+found');
      // An interrupted restore has left these.
      if (!hasLostAndFound) system('mkdir h1/.unfinished-restore h1/records && touch h1/member');
      parent = readdirSync('.').sort();
    });
    assert.deepEqual(readdirSync('.').sort(), [...parent, 'h1.pid'].sort());
    assert.deepEqual([existsSync('h1/lost+found'), statSync('h1').mode & 0o777], [hasLostAndFound, 0o700]);
  }
  assert.match((await pilot.attempt('h1', 'hospital restore --from nas/h1 --old-machine-is-off')).err, /not empty/);
  await kill();
  system('umount -l h1');
  await restore();
  await startRestored();
}

async function anOldCopyNamesThePeriodSince() {
  await backUp();
  await kill();
  system('cp -a nas/h1 offline');
  await pilot.start();
  const ann = { name: 'Ann Lee', born: '1950-03-02', number: '8008' };
  await pilot.enrol('ann', ann);
  await pilot.untilTaken(allergy(ann, 'Penicillin'));
  await kill();
  system('rm -r h1 nas/h1 && cp -a offline nas/h1');
  Object.assign(process.env, clockAhead(3 * 86_400));

  const rehearse = (name, time) =>
    pilot.as(name, 'hospital restore --from nas/h1 --old-machine-is-off --stopped-at', new Date(time).toISOString());
  const restored = await restore();
  assert.equal(restored.complete, false);
  assert.match(restored.warnings.join('\n'), /may be an old copy.*--stopped-at.*may be lost/s);
  assert.equal((await rehearse('confirmed', restored.restored_to)).complete, true);
  const contradicted = await rehearse('contradicted', restored.restored_to + 86_400_000);
  assert.equal(contradicted.complete, false);
  assert.match(contradicted.warnings.join('\n'), /does not fit --stopped-at/);
  await startRestored();
  const [lost] = (await pilot.hospital('audit')).lost;
  assert.ok(lost.until - lost.from > 2 * 86_400_000, JSON.stringify(lost));
  await eventually('the wallet names the period', async () => {
    await pilot.attempt('nora', 'patient sync');
    return /restored from a backup/.test((await pilot.as('nora', 'patient summary')).gaps.join());
  });
}

await pilot.play([
  aCopyLeavesTheJournalAlone,
  aFillingDiskIsNamedWhileTheJournalIsUp,
  aBackupEndsTheOutageAfterLostEntries,
  aRestoreFillsAVolumeInPlace,
  aBackupPrunesAFullDisk,
  pruningComesFirstOnAFullDisk,
  anEmptiedDestinationIsFilledAgainButNotAnUnmountedOne,
  anOldCopyNamesThePeriodSince,
]);
