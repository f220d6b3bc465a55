// A grant, a record, a patient's keys and a recovery code end after the backups. Two hospitals are restored, and none of them
// works again.
//   node endings_test.mjs BUILD
import assert from 'node:assert/strict';
import { readdirSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { untilPublished, writeNote } from './notes.mjs';

const net = new Devnet(forTest('endings'));
const restored = ['h1', 'h2'];
const grantOf = (patient, { place }) => share(net, { patient, hospital: 'h1', records: [place] });
// Counts the short blobs, which are the notes. Recovery backups become blobs at any time.
const isNote = (path) => /\/[0-9a-f]{64}$/.test(path) && statSync(net.path('h1', 'blobs', path), { throwIfNoEntry: false })?.size < 16_384;
const blobs = () => readdirSync(net.path('h1', 'blobs'), { recursive: true }).filter(isNote).length;
const recover = (folder, code) => {
  writeFileSync(net.path('code'), code, { mode: 0o600 });
  return net.of(folder, 'patient', 'recover', '--code-file', net.path('code'), '--at', net.network.hospitals.h1.records);
};

async function restore() {
  for (const name of restored) await net.daemon(name).stop({ signal: 'SIGKILL' });
  for (const name of restored) {
    rmSync(net.path(name), { recursive: true });
    await net.of(name, 'hospital', 'restore', '--from', net.path(`${name}.backup`), '--old-machine-is-off');
    await net.start(name);
  }
  // While SUP stands still, the hospital cannot know what has ended.
  await assert.rejects(net.of('pat-b', 'patient', 'visit', '--hospital', 'h1'), /sup_behind|name_replaced/);
  for (const name of restored) await net.of(name, 'hospital', 'resume', '--survivor', 'h3', '--survivor', 'h4');
  await net.waitForSup(Date.now());
}

await runAndReset(net, async () => {
  await net.up();
  await eventually('the network has level 3', async () => (await net.of('h1', 'hospital', 'members')).level >= 3);
  for (const patient of ['pat-a', 'pat-b']) await net.of(patient, 'patient', 'visit', '--hospital', 'h1');
  const kept = await writeNote(net, 'dr-lee', 'pat-a', 'kept');
  const erased = await writeNote(net, 'dr-lee', 'pat-a', 'erased');
  const moved = await writeNote(net, 'dr-lee', 'pat-b', 'moved');
  await untilPublished(net, 'h1');
  const [good, revoked, ofErased] = [await grantOf('pat-a', kept), await grantOf('pat-a', kept), await grantOf('pat-a', erased)];
  const stolen = await grantOf('pat-b', moved);
  const cancelled = await net.of('pat-a', 'patient', 'recovery');
  const blobsInBackup = blobs();
  for (const name of restored) await net.of(name, 'hospital', 'backup', '--out', net.path(`${name}.backup`));

  await net.of('pat-a', 'patient', 'revoke', '--grant', revoked);
  await net.of('h1', 'hospital', 'erase', '--immediately', '--record', erased.htxm, '--reason', 'on request');
  await net.of('pat-a', 'patient', 'recovery', '--new');
  const { invitation } = await net.of('h3', 'hospital', 'invite', '--role', 'patient');
  await eventually('the new identity is enrolled', () => net.of('new', 'patient', 'start', invitation));
  await net.of('new', 'patient', 'replace-keys', '--old', net.path('pat-b'));
  const renewed = await net.of('h2', 'hospital', 'renew', '--doctor', 'dr-chen.h2', '--days', '3000');
  const hired = await net.of('h2', 'hospital', 'invite', '--role', 'doctor', '--name', 'dr-new.h2');
  await net.of('dr-new', 'doctor', 'start', hired.invitation);

  await restore();
  verified(await fetch(net, good), 1);
  assert.match((await fetch(net, revoked)).err, /grant_revoked/);
  assert.match((await fetch(net, ofErased)).err, /record_erased/);
  await eventually("the erased record's bytes are gone again", () => blobs() === blobsInBackup - 1);
  assert.match((await fetch(net, stolen)).err, /grant_forged/);
  for (const hospital of hospitals) await assert.rejects(net.of('pat-b', 'patient', 'visit', '--hospital', hospital), /name_replaced/);
  await assert.rejects(writeNote(net, 'dr-lee', 'pat-b', 'for the thief'), /patient_moved/);

  // The new wallet links again by itself, and its record can be shared.
  const again = await eventually('the new wallet has the record under a new number', async () => {
    await net.of('new', 'patient', 'sync');
    const { records } = await net.of('new', 'patient', 'records', '--offline');
    return records.find((one) => one.htxm === moved.htxm && Number.parseInt(one.place, 10) > 65_536);
  });
  verified(await fetch(net, await grantOf('new', again)), 1);

  // The restore has lost two licences, and a part of the log.
  for (const doctor of ['dr-chen.h2', 'dr-new.h2'])
    assert.ok((await net.of('h2', 'hospital', 'revoke', '--doctor', doctor)).expires >= renewed.expires);
  assert.equal((await net.of('h1', 'hospital', 'audit')).lost.length, 1);
  await net.of('h1', 'hospital', 'backup', '--out', net.path('h1.backup'));
  await net.of('spare', 'hospital', 'restore', '--from', net.path('h1.backup'), '--old-machine-is-off');
  assert.equal(readdirSync(net.path('spare', 'restores')).length, 2);

  // No other hospital is there to say that the code was replaced.
  for (const name of hospitals.slice(1)) await net.daemon(name).stop();
  await assert.rejects(recover('finder', cancelled.code), /none of the hospitals/);
  await assert.rejects(
    net.of('h1', 'hospital', 'erase', '--immediately', '--record', kept.htxm, '--reason', 'alone'),
    /saved at this hospital.*not_confirmed/,
  );
});
