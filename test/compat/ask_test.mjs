// Today's doctor asks for all hospitals in a released network. A released wallet shows the request, and a released
// doctor's program survives one that is passed on. In both cases the doctor is told what did not work.
//   node ask_test.mjs BUILD RELEASE
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { Devnet, runAndReset } from '../../tools/devnet/world.mjs';
import { until } from '../e2e/newcomers.mjs';
import { unpackRelease } from './releases.mjs';

const options = unpackRelease(process.argv[3]);
const released = new Devnet(options);
const today = new Devnet({ ...options, build: resolve(process.argv[2]) });
const doctor = (...args) => today.of('dr-okafor', 'doctor', ...args);
const ask = (...args) => doctor('ask', '--patient', today.path('pat-a', 'card'), '--purpose', 'treatment', ...args);
const rowOf = async (list, question) => (await doctor('grants'))[list].find((one) => one.question === question);

await runAndReset(released, async () => {
  await released.up();
  const { question } = await ask();
  const request = await until('the released wallet shows the request', async () => {
    await doctor('sync');
    await released.attemptOf('pat-a', 'patient', 'sync');
    return (await released.of('pat-a', 'patient', 'requests')).requests.find((one) => one.question === question);
  });
  assert.match(request.words, /all your hospitals: allergies/);
  await released.of('pat-a', 'patient', 'grant', '--question', question, '--records', '1.1', '--hours', '1');
  assert.match((await rowOf('questions', question)).gap, /older version/);

  const passed = await until('SUP has a recent block', () => ask('--colleague', 'dr-chen.h2'));
  await released.of('dr-chen', 'doctor', 'sync');
  assert.match((await rowOf('passed_on', passed.question)).sentence, /has not received/);

  // An upgraded wallet answers in full, through hospitals that are not upgraded.
  const second = await ask('--topics', 'all');
  await today.of('pat-a', 'patient', 'requests');
  const { grants } = await today.of('pat-a', 'patient', 'grant', second.question);
  assert(new Set(grants.map((one) => one.hospital)).size > 1);
  const { state, gap } = await rowOf('questions', second.question);
  assert.deepEqual([state, gap], ['granted', '']);
});
