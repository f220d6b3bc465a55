// Large records are encrypted wherever they wait on a disk, arrive unchanged, and are never whole in memory.
//   node waiting_files_test.mjs BUILD
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { eventually, until } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { idOf } from '../compat/requests/table.mjs';
import { mrn } from './feeds/fhir.mjs';
import { Agent } from './fhir/agent.mjs';
import { dicomOf } from './import/exports.mjs';
import { PrivateCare } from './private_care.mjs';

const net = new PrivateCare(forTest('waiting-files'));
const chen = 'dr-chen';
const marker = 'Buprenorphine';
const largeSize = 96 << 20;

const large = (beginning) => Buffer.concat([Buffer.from(beginning), Buffer.alloc(largeSize, marker)]);
const peakOf = ({ pid }) => Number(readFileSync(`/proc/${pid}/status`, 'utf8').match(/VmHWM:\s+(\d+)/)[1]) * 1024;

function filesIn(...folder) {
  const all = readdirSync(net.path(...folder), { recursive: true, withFileTypes: true });
  return all.filter((one) => one.isFile()).map((one) => join(one.parentPath ?? one.path, one.name));
}

function expectEncrypted(count, ...folder) {
  const files = filesIn(...folder);
  assert.equal(files.length, count);
  for (const file of files) assert(!readFileSync(file).includes(marker), `${file} is plain`);
}

/** Fails if a process needs as much more memory for this work as one large file has. */
async function streamed(daemon, work) {
  writeFileSync(`/proc/${daemon.pid}/clear_refs`, '5'); // This resets the peak.
  const before = peakOf(daemon);
  await work();
  const more = peakOf(daemon) - before;
  console.log(`        the peak of memory rose by ${more >> 20} MiB`);
  assert(more < largeSize);
}

/** Returns the bytes of each record that the patient has, once there are so many. */
async function recordsOf(who, count) {
  const all = [];
  for (const record of await net.untilAppHas(who, count)) {
    const out = net.path(`${who.wallet}-${all.length}.bin`);
    await net.app(who, 'read', '--record', record, '--out', out);
    all.push(readFileSync(out));
  }
  return all;
}

/** Opens the doctor's web app, and returns a function that posts to its API. */
async function openApp() {
  const link = readFileSync(net.path(chen, 'page-link'), 'utf8').trim();
  const cookie = (await fetch(link, { redirect: 'manual' })).headers.get('set-cookie').split(';')[0];
  return async (path, type, body) => {
    const answer = await fetch(new URL(`/api/v1/${path}`, link), { method: 'POST', headers: { cookie, 'content-type': type }, body });
    return answer.json();
  };
}

async function aStudyAndAPostedFileWaitEncrypted() {
  const who = await net.admit('Uma', 'h2');
  await net.about(who, chen, 'meet');
  const agent = await Agent.start(net, chen, net.port + 3, '--port', String(net.port + 4));
  [, agent.base] = await until('the agent serves FHIR', () => /"fhir":"(.*?)"/.exec(agent.daemon.log));
  const [post, token] = [await openApp(), await agent.token('scanner', 'write')];
  const images = [1, 2].map((image) => large(dicomOf(who, image)));
  const letter = large('%PDF-1.7\n');
  const whileHospitalIsOff = async () => {
    const files = [];
    for (const image of images) files.push((await post('files?name=image.dcm&record=true', 'application/octet-stream', image)).file);
    expectEncrypted(2, chen, 'sent-files');
    const written = await post('doctor/write', 'application/json', JSON.stringify({ known: who.identity, files }));
    assert.match(JSON.stringify(written), /signed and queued/);
    const headers = { type: 'application/pdf', 'content-encoding': 'gzip', 'x-security-context': `Patient/${idOf(who.identity)}` };
    await agent.must(202, 'Binary', { token, method: 'POST', body: gzipSync(letter, { level: 1 }), ...headers });
    expectEncrypted(2, chen, 'unsent');
  };
  await net.whileOff('h2', async () => {
    await streamed(agent.daemon, whileHospitalIsOff);
    await agent.stop();
  });
  await eventually('the records are sent', async () => (await net.of(chen, 'doctor', 'sync')).deliveries === 0);
  expectEncrypted(0, chen, 'unsent');
  const [posted, study] = (await recordsOf(who, 2)).sort((one, other) => one.length - other.length);
  assert(posted.equals(letter));
  const second = 1024 + Math.ceil(images[0].length / 512) * 512;
  assert(study.subarray(512, 512 + images[0].length).equals(images[0]));
  assert(study.subarray(second, second + images[1].length).equals(images[1]));
}

async function aHospitalStreamsACompressedBody() {
  const who = await net.admit('Ulf', 'h1');
  const feed = Object.assign(new Agent(), { base: `http://127.0.0.1:${net.fhirPort('h1')}/fhir/R4` });
  const letter = large('%PDF-1.7\n');
  const headers = { type: 'application/pdf', 'content-encoding': 'gzip', 'x-security-context': `Patient?identifier=${mrn}|${who.number}` };
  const token = readFileSync(net.path('h1.bearer'), 'utf8');
  const body = gzipSync(letter, { level: 1 });
  await streamed(net.daemon('h1'), () => feed.must(201, 'Binary', { token, method: 'POST', body, ...headers }));
  expectEncrypted(0, 'h1', 'fhir-bodies');
  assert((await recordsOf(who, 1))[0].equals(letter));
}

async function aDamagedWaitingRecordCanBeWrittenAgain() {
  const who = await net.admit('Ida', 'h2');
  await net.about(who, chen, 'meet');
  const note = net.path('note.txt');
  writeFileSync(note, marker);
  await net.whileOff('h2', () => assert.rejects(net.about(who, chen, 'write', note), /signed and queued/));
  const [file] = filesIn(chen, 'unsent');
  const bytes = readFileSync(file);
  bytes[bytes.length - 1] ^= 1;
  writeFileSync(file, bytes);
  const { out, err } = await net.attemptOf(chen, 'doctor', 'sync');
  assert.match(out + err, /is missing or has changed: write it again/);
  await net.about(who, chen, 'write', note);
  assert.equal((await recordsOf(who, 1))[0].toString(), marker);
}

await runAndReset(net, async () => {
  await net.up();
  await net.connectFeeds();
  for (const step of [aStudyAndAPostedFileWaitEncrypted, aHospitalStreamsACompressedBody, aDamagedWaitingRecordCanBeWrittenAgain]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
  await net.down();
});
