// Today's doctor asks for all hospitals, in a network of the last release. A released wallet answers in full, and a released doctor's
// program takes a request that is passed on.
//   node ask_test.mjs BUILD
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, runAndReset } from '../../tools/devnet/world.mjs';
import { lastRelease, unpackRelease } from './releases.mjs';

const options = unpackRelease(lastRelease);
const released = new Devnet(options);
const today = new Devnet({ ...options, build: resolve(process.argv[2]) });
const doctor = (...args) => today.of('dr-okafor', 'doctor', ...args);
const ask = (...args) => doctor('ask', '--patient', today.path('pat-a', 'card'), '--purpose', 'treatment', ...args);
const rowOf = async (list, question) => (await doctor('grants'))[list].find((one) => one.question === question);
const passOn = () => eventually('SUP has a recent block', () => ask('--colleague', 'dr-chen.h2'));

function requestInReleasedWallet(question) {
  return eventually('the released wallet shows the request', async () => {
    await doctor('sync');
    await released.attemptOf('pat-a', 'patient', 'sync');
    return (await released.of('pat-a', 'patient', 'requests')).requests.find((one) => one.question === question);
  });
}

/** @param {Devnet} net decides which program the patient uses */
async function answerInFull(net, question) {
  const { grants } = await net.of('pat-a', 'patient', 'grant', question);
  assert(new Set(grants.map((one) => one.hospital)).size > 1);
  const { state, gap } = await rowOf('questions', question);
  assert.deepEqual([state, gap], ['granted', '']);
}

async function releasedProgramsAnswerInFull() {
  const { question } = await ask('--topics', 'all');
  await requestInReleasedWallet(question);
  await answerInFull(released, question);

  const passed = await passOn();
  const colleaguesRow = async () =>
    (await released.of('dr-chen', 'doctor', 'grants')).questions.find((one) => one.question === passed.question);
  await eventually('the colleague has the request', () => released.of('dr-chen', 'doctor', 'sync').then(colleaguesRow));
  await requestInReleasedWallet(passed.question);
  await released.of('pat-a', 'patient', 'grant', passed.question);
  assert.equal((await colleaguesRow()).state, 'granted');
  assert.doesNotMatch((await rowOf('passed_on', passed.question)).sentence, /has not received/);
}

await runAndReset(released, async () => {
  await released.up();
  await releasedProgramsAnswerInFull();

  // An upgraded wallet answers in full.
  const { question } = await ask('--topics', 'all');
  await today.of('pat-a', 'patient', 'requests');
  await answerInFull(today, question);
});
