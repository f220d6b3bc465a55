// Kills a hospital under load, deletes its data directory, and restores it from its base backup and journal, again and again. Each
// acknowledged record, correction, exclusion, use of a grant and log entry must be there exactly once, and no chart may name a loss.
//   node journal_test.mjs BUILD      CADUCEUS_LOSSES: how often. Under tools/ceph/cluster.sh, the journal goes to that cluster.
import assert from 'node:assert/strict';
import { randomInt } from 'node:crypto';
import { cpSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fetch, share } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { untilPublished } from './notes.mjs';

const net = new Devnet(forTest('journal'));
const losses = Number(process.env.CADUCEUS_LOSSES ?? sized(4, 50)); // One of four losses follows a backup, and one interrupts one.
const perRound = 3; // reads, and exclusions
const uses = perRound * losses + 1;
const hospital = (...args) => net.of('h2', 'hospital', ...args);
const wallet = (...args) => net.of('pat-a', 'patient', ...args);
const author = (...args) => net.attemptOf('dr-chen', 'doctor', ...args, '--patient', net.path('pat-a', 'card'));
const backUp = () => hospital('backup', '--out', net.path('base'));
const readsIn = (log) => log.filter((one) => one.kind === 'consented').length;

// The acknowledged records. A record's `fate` is 'open' from when it is to be corrected or excluded until that is acknowledged.
const records = [];
let notes = 0;
let unanswered = 0; // 1 if a read was logged and not answered: the agent repeats it, which adds no entry

const spent = {};
async function timed(phase, work) {
  const began = Date.now();
  const result = await work;
  spent[phase] = (spent[phase] ?? 0) + Date.now() - began;
  return result;
}

function journalOptions() {
  const ceph = process.env.CADUCEUS_CEPH;
  if (!ceph) return ['--journal', net.path('journal')];
  const service = {
    endpoint: readFileSync(join(ceph, 'endpoint'), 'utf8').trim(),
    credentials: join(ceph, 'credentials'),
    ca: join(ceph, 'ca.pem'),
  };
  return ['--journal', 's3://caduceus/h2', ...Object.entries(service).flatMap(([option, value]) => [`--journal-${option}`, value])];
}

// Returns those of the new notes that the hospital has acknowledged.
async function write(count, ...command) {
  const texts = Array.from({ length: count }, () => `Note ${++notes}`);
  for (const text of texts) writeFileSync(net.path(`${text}.txt`), text);
  const { json } = await author(...command, ...texts.map((text) => net.path(`${text}.txt`)));
  const stored = (json?.records ?? []).map((one, i) => ({ ...one, text: texts[i], fate: 'current' })).filter((one) => one.place);
  records.push(...stored);
  return stored;
}

async function writeOrCorrect(turn) {
  const last = records.at(-1);
  if (turn % 2 === 0 || last.fate !== 'current' || last.isSpare) return (await write(1, 'write')).length > 0;
  last.fate = 'open';
  if ((await write(1, 'correct', '--record', last.place)).length > 0) last.fate = 'corrected';
  return last.fate === 'corrected';
}

async function exclude() {
  const record = records.find((one) => one.isSpare && one.fate === 'current');
  const name = `h2:${record.place}`;
  record.fate = 'open';
  const { json } = await net.attemptOf('pat-a', 'patient', 'exclude', '--record', name, '--yes');
  if (json?.exclusions?.some((one) => one.record === name && one.is_confirmed)) record.fate = 'excluded';
  return record.fate === 'excluded';
}

// The node dies right after a random acknowledgement, or a little later. Returns how many reads were tried and acknowledged.
async function killUnderLoad(grant, hasBackup) {
  let [left, isDead, killed] = [randomInt(2, 8), false];
  const kill = async () => {
    if (randomInt(2) === 0) await sleep(randomInt(300));
    isDead = true;
    await net.daemon('h2').stop({ signal: 'SIGKILL' });
  };
  const repeat = async (most, work) => {
    const count = { tried: 0, acknowledged: 0 };
    while (!isDead && count.tried < most) {
      if (!(await work(count.tried++))) continue;
      ++count.acknowledged;
      if (--left === 0) killed = kill();
    }
    return count;
  };
  const [reads] = await Promise.all([
    repeat(perRound, async () => (await fetch(net, grant)).json?.records?.length === 1),
    repeat(perRound, exclude),
    repeat(30, writeOrCorrect),
    hasBackup && backUp().catch((error) => assert.ok(isDead, error)),
  ]);
  assert.ok(killed, 'the hospital acknowledges too little');
  await killed;
  return reads;
}

async function start() {
  const began = Date.now();
  await net.start('h2');
  await eventually('h2 has caught up', async () => {
    const status = await hospital('status');
    return status.sup_time > began && status.journal.state === 'up';
  });
}

async function restore() {
  rmSync(net.path('h2'), { recursive: true });
  await timed('restore', hospital('restore', '--from', net.path('base'), '--old-machine-is-off'));
  await timed('start', start());
}

async function checkRecords() {
  const held = (await hospital('records')).records;
  assert.equal(new Set(held.map((one) => one.title)).size, held.length, 'a record is there twice');
  const places = new Map(held.map((one) => [one.htxm, one.place]));
  for (const one of records) assert.equal(places.get(one.htxm), one.place, `${one.text} is lost`);
}

async function checkLog(before, reads) {
  const log = (await hospital('log')).entries.map(({ number, time, kind, doctor }) => ({ number, time, kind, doctor }));
  assert.deepEqual(log.slice(0, before.length), before);
  const added = readsIn(log) - readsIn(before);
  assert.ok(added + unanswered >= reads.acknowledged && added <= reads.tried, `${added} log entries for ${JSON.stringify(reads)}`);
  unanswered = Math.min(1, added + unanswered - reads.acknowledged);
  return log;
}

// The agent's copy knows of no use, so only the hospital counts.
async function checkUses(grant, log) {
  const read = () => fetch(net, grant, { who: 'earlier-agent' });
  for (let used = readsIn(log); used < uses; ++used) {
    const { status, err } = await read();
    assert.equal(status, 0, `use ${used + 1} of ${uses}: ${err}`);
  }
  assert.match(JSON.stringify(await read()), /grant_used_up/);
}

async function checkEmergency() {
  const doctor = (...args) => net.of('dr-garcia', 'doctor', ...args, '--lang', 'en');
  // An unacknowledged exclusion takes the hospital out of the index. A sync would end that, but also repair a lost exclusion.
  const last = records.findLast((one) => one.isSpare && one.fate !== 'current');
  const opened = await eventually('the index has the hospital', async () => {
    await wallet('exclude', '--record', `h2:${last.place}`, '--yes');
    await sleep(10_000); // for MED, since unlocks are costly
    const found = await doctor('emergency', 'open', '--card', net.path('card'), '--reason', '1', ...net.withPin);
    return found.hospitals[0].state === 'answered' && found;
  });
  const read = await doctor('emergency', 'read', '--case', opened.case, '--all', '--out', net.path('seen'), ...net.withPin);
  const texts = new Map(read.records.filter((one) => one.status === 'current').map((one) => [one.htxm, readFileSync(one.file, 'utf8')]));
  for (const { htxm, text, fate } of records.filter((one) => one.fate !== 'open'))
    assert.equal(texts.get(htxm), fate === 'current' ? text : undefined, `${text} is ${fate}`);
  assert.doesNotMatch((await doctor('chart', '--case', opened.case)).summary.gaps.join('\n'), /lost|restored/);
}

async function prepare() {
  await net.up();
  await wallet('visit', '--hospital', 'h2');
  await wallet('emergency', 'card', '--new', '--out', net.path('card'));
  await net.daemon('h2').stop();
  net.serveOptions.h2 = journalOptions();
  await start();
  await backUp();
  const [shared, ...spare] = await write(1 + perRound * losses, 'write');
  for (const one of spare) one.isSpare = true;
  await untilPublished(net, 'h2');
  const grant = await share(net, { patient: 'pat-a', hospital: 'h2', records: [shared.place], uses });
  cpSync(net.path('dr-okafor'), net.path('earlier-agent'), { recursive: true });
  return grant;
}

await runAndReset(net, async () => {
  const grant = await prepare();
  let log = [];
  for (let loss = 1; loss <= losses; ++loss) {
    const reads = await timed('load', killUnderLoad(grant, loss % 4 === 0));
    await restore();
    // No wallet or agent has run since the loss, so none can have repaired it.
    [log] = await timed('checks', Promise.all([checkLog(log, reads), checkRecords(), loss % 4 === 2 && backUp()]));
    const [corrected, excluded] = ['corrected', 'excluded'].map((fate) => records.filter((one) => one.fate === fate).length);
    console.log(`ok      loss ${loss}: ${records.length} records, ${corrected} corrections, ${excluded} exclusions, ${readsIn(log)} reads`);
  }
  await timed('end', Promise.all([checkUses(grant, log), checkEmergency()]));
  console.log('milliseconds:', spent);
  await net.of('dr-chen', 'doctor', 'sync');
  await checkRecords();
});
