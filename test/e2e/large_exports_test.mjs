// A patient adds exports that are long or too long, while a laboratory sends results and a doctor opens another patient's chart.
// That part is also a benchmark: it prints a result's time while the hospital is idle and while it reads, and their ratio.
//   node large_exports_test.mjs BUILD [PARTS]      CADUCEUS_ENTRIES: how long the export of that part is; 49,997 is the most
import assert from 'node:assert/strict';
import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { Pilot } from './pilot.mjs';

const { dir, build, port } = forTest('large-exports');
process.chdir(dir);
const pilot = new Pilot(build, port);
pilot.commandTimeout = 900_000;
const patient = { reference: 'Patient/eva' };
const allergy = (text) => ({ resourceType: 'AllergyIntolerance', id: 'a', patient, code: { text } });
const result = (i) => ({
  resourceType: 'Observation',
  id: String(i),
  status: 'final',
  subject: patient,
  code: { text: `Test ${i % 50}` },
  effectiveDateTime: `${1990 + (Math.floor(i / 600) % 35)}-${String(1 + (Math.floor(i / 50) % 12)).padStart(2, '0')}-10`,
  valueQuantity: { value: i, unit: 'g/L' },
});
const results = (count) => Array.from({ length: count }, (_, i) => result(i));
const bundleOf = (resources) =>
  JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry: resources.map((resource) => ({ resource })) });
const adding = (who, file) => [who, `patient document add ${file} --hospital h1 --title Export`];
const allergies = async (who) => (await pilot.as(who, 'patient summary --offline')).allergies.map((one) => one.name).join();
const enrol = (who, number) => pilot.enrol(who, { name: 'Eva Lund', born: '1970-01-02', number });
const zip = (name, folder) => execFileSync('python3', ['-m', 'zipfile', '-c', name, folder]);

// At the small size, the results are too short to be read, which saves the hospital's time.
async function anAppleExportWithTooManyFilesAddsItsAllergy() {
  const records = 'apple_health_export/clinical-records';
  mkdirSync(records, { recursive: true });
  for (const one of results(21_000)) writeFileSync(`${records}/Observation-${one.id}.json`, sized('{}', JSON.stringify(one)));
  writeFileSync(`${records}/AllergyIntolerance-a.json`, JSON.stringify(allergy('Wasp venom')));
  zip('apple.zip', 'apple_health_export');
  await enrol('apple', '1');
  const { warnings } = await pilot.as(...adding('apple', 'apple.zip'));
  assert.match(warnings.join('\n'), /too large to add whole.*Left out: [\w ]*[Rr]esults \(1001\)/);
  assert.equal(await allergies('apple'), 'Wasp venom');
}

async function aBundleWithTooManyEntriesAddsItsAllergy() {
  writeFileSync('long.json', bundleOf([...results(90_000), allergy('Latex')]));
  await enrol('long', '2');
  const { warnings } = await pilot.as(...adding('long', 'long.json'));
  assert.match(warnings.join('\n'), /Left out: [\w ]*[Rr]esults \(85001\)/);
  assert.equal(await allergies('long'), 'Latex');
}

async function aRefusedPartIsNamedWithItsCause() {
  mkdirSync('portal');
  writeFileSync('portal/allergy.json', JSON.stringify(allergy('Iodine')));
  writeFileSync('portal/scan.pdf', '%PDF-'.padEnd(26 * 2 ** 20));
  zip('portal.zip', 'portal');
  const warnings = (await pilot.as(...adding('nora', 'portal.zip'))).warnings.join('\n');
  assert.match(warnings, /Not added: scan\.pdf, because the file is larger than 25 MB/);
  assert.doesNotMatch(warnings, /as a PDF/);
}

// A thread's state and niceness are the fields 3 and 19 of its stat file.
function isReadingAtLowPriority() {
  const tasks = `/proc/${pilot.node.pid}/task`;
  return readdirSync(tasks).some((task) => {
    try {
      const fields = readFileSync(`${tasks}/${task}/stat`, 'utf8').split(') ').at(-1).split(' ');
      return fields[0] === 'R' && Number(fields[16]) >= 10;
    } catch {
      return false; // The thread has ended.
    }
  });
}

async function timeResults(goesOn) {
  const times = [];
  while (goesOn(times.length)) {
    const began = performance.now();
    assert.equal(await pilot.send(), 201);
    times.push(performance.now() - began);
    await sleep(200);
  }
  times.sort((one, other) => one - other);
  return { count: times.length, p50_ms: Math.round(times[times.length >> 1]), most_ms: Math.round(times.at(-1)) };
}

async function careGoesOnWhileAnExportIsRead() {
  const entries = Number(process.env.CADUCEUS_ENTRIES ?? sized(20_000, 49_997));
  writeFileSync('bundle.json', bundleOf([...results(entries), allergy('Kiwi')]));
  await enrol('eva', '3');
  await pilot.hospital('invite --role doctor --name dr-lee.h1 --out lee.invitation');
  await pilot.as('lee', 'doctor start lee.invitation');
  await pilot.as('lee', 'doctor allergy --patient nora/card --substance Penicillin');
  const idle = await timeResults((count) => count < 30);

  const before = (await pilot.hospital('status')).records;
  const upload = pilot.attempt(...adding('eva', 'bundle.json'));
  let isAdded = false;
  upload.then(() => {
    isAdded = true;
  });
  await eventually('the hospital reads', () => isReadingAtLowPriority() && sleep(500).then(isReadingAtLowPriority));
  assert.equal(await pilot.send(), 201);
  assert.match(JSON.stringify(await pilot.as('lee', 'doctor chart --patient nora/card')), /Penicillin/);
  assert.equal((await pilot.hospital('status')).records, before + 1, 'the result and the chart have not waited for the export');
  const reading = await timeResults((count) => count < 30 && !isAdded);
  assert.equal((await pilot.monitored('/readyz')).trim(), 'ok');
  console.log(JSON.stringify({ name: 'upload.result', entries, idle, reading, ratio: Number((reading.p50_ms / idle.p50_ms).toFixed(2)) }));

  const { status, err, json } = await upload;
  assert.ok(status === 0 && json.is_new, err);
  // The hospital reads a stored export once more before the first grant or erasure.
  const withdrawal = pilot.attempt('eva', `patient document withdraw h1:${json.place}`);
  await eventually('the hospital analyses', isReadingAtLowPriority);
  const analysing = await timeResults((count) => count < 30);
  console.log(
    JSON.stringify({ name: 'upload.result_after', entries, analysing, ratio: Number((analysing.p50_ms / idle.p50_ms).toFixed(2)) }),
  );
  await withdrawal;
  assert.doesNotMatch(pilot.node.errors, /ALARM: the database/);
}

async function anExportIsStoredAlthoughTheAppWasClosed() {
  writeFileSync('closed.json', bundleOf(results(20_000)));
  await enrol('closed', '4');
  await pilot.as('closed', 'patient sync');
  await eventually('the hospital has read all earlier exports', () => !isReadingAtLowPriority(), { patience: 300_000 });
  const before = (await pilot.hospital('status')).records;
  const app = spawn(pilot.program, pilot.words(...adding('closed', 'closed.json'), '--exclude'), { stdio: 'ignore' });
  const ended = once(app, 'exit');
  await eventually('the hospital reads', () => isReadingAtLowPriority() && sleep(500).then(isReadingAtLowPriority));
  app.kill('SIGKILL');
  await ended;
  await eventually('the export is stored', async () => (await pilot.hospital('status')).records === before + 1, { patience: 300_000 });
  const record = await eventually('the wallet has it', async () => (await pilot.as('closed', 'patient records')).records[0]);
  assert.equal(record.excluded, true, 'the wallet has learnt that it is hidden in emergencies');
  const again = await pilot.as(...adding('closed', 'closed.json'));
  assert.deepEqual([again.place, (await pilot.hospital('status')).records], [record.place, before + 1]);
}

try {
  await pilot.play([
    aRefusedPartIsNamedWithItsCause,
    anAppleExportWithTooManyFilesAddsItsAllergy,
    aBundleWithTooManyEntriesAddsItsAllergy,
    careGoesOnWhileAnExportIsRead,
    anExportIsStoredAlthoughTheAppWasClosed,
  ]);
} finally {
  rmSync(dir, { recursive: true, force: true });
}
