// One hospital, h3, still runs a release before 0.3.0. Today's node, wallet and agent name it and say that it must be upgraded, and no chart
// takes it for a hospital without records. After its upgrade, the same programs work with it, and it gets what has waited.
//   node outdated_test.mjs BUILD RELEASE     RELEASE: one whose hospitals hold the master secrets
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { fetch as fetchRecords, shareAll, verified } from '../../tools/demo/consent.mjs';
import { eventually, until } from '../../tools/devnet/patience.mjs';
import { Devnet, profiles, runAndReset } from '../../tools/devnet/world.mjs';
import { refusalOf, unpackRelease, waitUntilCaughtUp } from './releases.mjs';

const options = unpackRelease(process.argv[3]);
const released = new Devnet(options);
const today = new Devnet({ ...options, build: resolve(process.argv[2]) });
const card = ['--patient', today.path('pat-a', 'card')];
const wallet = (...args) => today.attemptOf('pat-a', 'patient', ...args, '--lang', 'en');
const doctor = (...args) => today.attemptOf('dr-okafor', 'doctor', ...args, '--lang', 'en');

const expectRefusal = ({ out, err }) => assert((out + err).includes(refusalOf('h3')), `h3 is not refused by name: ${err || out}`);
const h3Name = released.isLegacy ? 'h3' : profiles.h3.name; // Release 0.1.0 publishes no names.
const gapsAtH3 = ({ gaps }) => gaps.filter((one) => one.includes(h3Name));

async function upgrade(names) {
  for (const name of names) await today.daemon(name).stop();
  for (const name of names) await today.start(name);
  for (const name of names) await waitUntilCaughtUp(today, name);
}

async function openEmergency() {
  const scan = today.path(today.isLegacy ? 'scan.noisy' : 'finger-1-5-6');
  const opened = await doctor('emergency', 'open', ...card, '--scan', scan, '--reason', '1', ...today.withPin);
  assert(opened.json?.hospitals, opened.err);
  return { ...opened, stateOf: (name) => opened.json.hospitals.find((one) => one.hospital === name).state };
}

async function walletNamesTheGap() {
  expectRefusal(await wallet('sync'));
  const { json } = await wallet('summary');
  assert(!json.is_complete && gapsAtH3(json).length > 0, JSON.stringify(json.gaps));
  expectRefusal(await wallet('staff-activity', '--hospital', 'h3'));
}

async function agentNamesTheGap(atH2, atH3) {
  verified(await fetchRecords(today, atH2), 1);
  const fetched = await fetchRecords(today, atH3);
  assert.notEqual(fetched.status, 0);
  expectRefusal(fetched);
  const chart = await doctor('chart', ...card);
  expectRefusal(chart);
  assert(!chart.json.summary.is_complete && gapsAtH3(chart.json.summary).length > 0, JSON.stringify(chart.json.summary.gaps));
}

await runAndReset(today, async () => {
  await released.up();
  const wishes = ['h2', 'h3'].map((hospital) => ({ patient: 'pat-a', hospital, records: ['1.2'] }));
  const [atH2, atH3] = await shareAll(released, wishes);
  await upgrade(['h1', 'h2', 'h4']);
  await until("h1's log names h3", () => today.daemon('h1').errors.includes(refusalOf('h3')));

  await walletNamesTheGap();
  await agentNamesTheGap(atH2, atH3);
  const emergency = await openEmergency();
  assert.notEqual(emergency.stateOf('h3'), 'answered');
  expectRefusal(emergency);
  expectRefusal(await wallet('revoke', '--grant', atH3));
  assert.doesNotMatch(today.daemon('h3').errors, /banned/, 'h3 was sent a request that it does not know');

  await upgrade(['h3']);
  await eventually("the wallet's summary has no gap at h3", async () => {
    const { err } = await wallet('sync');
    assert(!err.includes(refusalOf('h3')), err);
    assert.deepEqual(gapsAtH3((await wallet('summary')).json), []);
    return true;
  });
  assert.match((await fetchRecords(today, atH3)).err, /revoked/);
});
