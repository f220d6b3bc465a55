// Hospitals cannot read their blobs, and answer hospital_busy: in an emergency, a recovery, and the replacement of a recovery code.
//   node blob_outage_test.mjs BUILD
import { existsSync, readdirSync, readFileSync, renameSync, statSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('blob-outage'));

const takeAway = (name) => renameSync(net.path(name, 'blobs'), net.path(name, 'away'));
const bringBack = (name) => renameSync(net.path(name, 'away'), net.path(name, 'blobs'));
const failedReads = (name) => net.daemon(name).errors.split('nor are others').length;
const hasBlobOf = (name, bytes) =>
  readdirSync(net.path(name, 'blobs'), { recursive: true }).some(
    (path) => /\/[0-9a-f]{64}$/.test(path) && statSync(net.path(name, 'blobs', path)).size >= bytes,
  );
async function waitForBlobs(names, bytes) {
  await until('the values have moved to blobs', () => names.every((name) => hasBlobOf(name, bytes)));
  await sleep(2000); // A row gives up its value just after the blob is stored.
}

function recover(folder, code, at) {
  writeFileSync(net.path('code'), `${code}\n`);
  return net.attemptOf(folder, 'patient', 'recover', '--code-file', net.path('code'), '--at', net.network.hospitals[at].records);
}

async function recovery() {
  const { code, places } = await net.of('pat-a', 'patient', 'recovery');
  const [one, other] = places;
  await waitForBlobs(places, 1);
  places.forEach(takeAway);
  const early = await recover('second', code, one);
  expect(early.status === 1 && early.err.includes('hospital_busy') && !existsSync(net.path('second', 'member.keystore')), early.err);
  bringBack(other);
  const back = await recover('second', code, one);
  expect(back.status === 0, `a busy hospital does not lead to the other one: ${back.err}`);

  // The recovered wallet does not know that the busy hospital has a backup.
  const fresh = await net.of('second', 'patient', 'recovery', '--new');
  expect(fresh.has_all && fresh.code !== code, 'the code was not replaced');
  bringBack(one);
  await net.daemon(other).stop();
  const ended = await recover('third', code, one);
  expect(ended.status === 1 && /replaced/.test(ended.err), `the old code works at the hospital that was busy: ${ended.err}`);
  const third = await recover('third', fresh.code, one);
  expect(third.status === 0, third.err);
  await net.start(other);
}

// Nothing listens at the bucket's address.
async function restartWithDeadBucket(name) {
  await net.daemon(name).stop();
  const credentials = net.path('credentials'),
    config = net.path(name, 'hospital.json');
  writeFileSync(credentials, 'aws_access_key_id = a\naws_secret_access_key = b\n', { mode: 0o600 });
  const blobs = { endpoint: `https://127.0.0.1:${net.port + 48}`, bucket: 'records', region: 'us-east-1', credentials, ca: '' };
  writeFileSync(config, JSON.stringify({ ...JSON.parse(readFileSync(config, 'utf8')), blobs }));
  await net.start(name);
  expect(net.daemon(name).errors.includes('starts without its blobs'), 'the outage is not logged');
}

async function emergency() {
  const scan = net.path('eye');
  expect((await run(net.lab, ['scan', '--new', '--out', scan])).status === 0, 'no scan');
  const { account } = await net.of('pat-b', 'patient', 'init', ...net.where, '--relay', 'h1');
  const { slot } = await net.of('pat-b', 'patient', 'biometrics', 'enrol', '--scan', scan, '--holder', 'h1');
  await until('MED names the keyslot', async () => {
    await net.of('pat-b', 'patient', 'sync');
    return (await net.attemptOf('pat-b', 'light', 'index', '--account', account.match(/[0-9a-f]{64}/)[0])).json?.slot === slot;
  });
  await waitForBlobs(hospitals, 150_000);
  const open = () =>
    net.attemptOf(
      'dr-lee',
      'doctor',
      'emergency',
      'open',
      '--patient',
      net.path('pat-b', 'card'),
      '--scan',
      scan,
      '--reason',
      '1',
      ...net.withPin,
    );

  // Without h4, SUP needs the vote of h2.
  await restartWithDeadBucket('h2');
  await net.daemon('h4').stop();
  ['h1', 'h3'].forEach(takeAway);
  const failed = await open();
  expect(failed.status === 1 && /try again in a moment/.test(failed.err) && failed.err.includes('hospital_busy'), failed.err);

  // One store returns after its hospital has refused. The doctor asks again, and brings the keyslot to the others.
  const before = failedReads('h3');
  const opening = open();
  await until('h3 has refused', () => failedReads('h3') > before, { pause: 10 });
  bringBack('h3');
  const opened = await opening;
  expect(opened.status === 0 && opened.json.comparison.holders.length === 2, opened.err);
}

await runAndReset(net, async () => {
  await net.up();
  await recovery();
  await emergency();
  await net.down();
});
