// A patient whose records were read gets new keys under an earlier release. After the upgrade, the privacy officer's search for the new
// identity finds those reads. Release 799fa5b could not replace keys, so its patient does that after the upgrade.
//   node new_keys_test.mjs BUILD RELEASE     RELEASE: a key of `releases`
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, runAndReset } from '../../tools/devnet/world.mjs';
import { unpackRelease, upgradeTogether } from './releases.mjs';

const release = process.argv[3];
const options = unpackRelease(release);
const released = new Devnet(options);
const today = new Devnet({ ...options, build: resolve(process.argv[2]) });

const replaceKeys = (net) =>
  eventually('the keys are replaced', () => net.of('new-phone', 'patient', 'replace-keys', '--old', net.path('pat-a')));
const identityOf = async (wallet) => (await today.of(wallet, 'patient', 'status', '--offline')).identity;
const log = async (...filter) => (await today.of('h1', 'hospital', 'log', ...filter)).entries;

await runAndReset(today, async () => {
  await released.up();
  // That release moves the records into a wallet that has already enrolled.
  if (release === '4e68490') {
    const { invitation } = await eventually('h1 invites', () => released.of('h1', 'hospital', 'invite', '--role', 'patient'));
    await released.of('new-phone', 'patient', 'start', invitation);
  }
  if (release !== '799fa5b') await replaceKeys(released);
  await upgradeTogether(today);
  if (release === '799fa5b') await replaceKeys(today);

  const [before, after] = [await identityOf('pat-a'), await identityOf('new-phone')];
  assert.notEqual(before, after);
  const reads = (await log()).filter((entry) => entry.patient === before);
  const records = reads.flatMap((entry) => entry.record_details);
  assert(records.length > 0, 'the archive has no read');
  for (const patient of [before, after]) assert.deepEqual(await log('--patient', patient), reads);
  // Release 4e68490 kept no note of the numbers that a record had before it was moved.
  const untitled = records.filter(({ title, erased }) => !title && !erased);
  if (release !== '4e68490') assert.deepEqual(untitled, []);
  await today.down();
});
