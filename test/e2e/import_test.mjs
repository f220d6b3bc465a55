// Imports a hospital's existing records beside a live feed, and kills the import and the node at random moments.
//   node import_test.mjs BUILD [KILLS]
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { scaled } from '../../tools/devnet/patience.mjs';
import { bug, run } from '../../tools/devnet/process.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { askSyncedWallet, linkPatient } from './feeds/patients.mjs';
import { Agent } from './fhir/agent.mjs';
import { cdaOf, dicomOf, ndjson, patientOf, systems, writeFiles } from './import/exports.mjs';
import { untilPublished } from './notes.mjs';

const net = new Devnet(forTest('import'));
const kills = Number(process.argv[3] ?? sized(3, 9)); // The import, the node and both take turns.
const nora = { id: 'a', number: '7007', name: 'Nora Vik', born: '1961-05-14', wallet: 'pat-a' };
const jose = { id: 'b', number: '1001', name: 'Jose Mueller', born: '1950-02-02', wallet: 'pat-b' };
const stranger = { id: 'stranger', number: '5550123', name: 'Ida Brennholt', born: '1948-01-01' };
const everyone = [nora, jose, stranger];

const h1 = (...args) => net.of('h1', 'hospital', ...args);
const storedRecords = async () => (await h1('records')).records;
const skipped = (report) => Object.fromEntries(Object.entries(report.skipped).map(([reason, { count }]) => [reason, count]));
const about = (person, resourceType, id, more) => ({ resourceType, id, subject: { reference: `Patient/${person.id}` }, ...more });
const problem = (person, text) => about(person, 'Condition', text, { code: { text } });
const potassium = (value, day) =>
  about(nora, 'Observation', 'k', {
    meta: { lastUpdated: `${day}T00:00:00Z` },
    status: 'final',
    code: { text: 'Potassium' },
    effectiveDateTime: '2026-01-01',
    valueQuantity: { value, unit: 'mmol/L' },
  });

const join = (person) => linkPatient(net, 'h1', person);

async function chartOf({ wallet }) {
  const { problems, medicines, results } = await askSyncedWallet(net, 'h1', wallet, 'summary');
  return JSON.stringify([...problems, ...medicines, ...results].map((line) => line.text));
}

async function anExportIsImportedAsPatientsJoin() {
  const order = { status: 'active', intent: 'order', medicationReference: { reference: 'Medication/w' } };
  const folder = writeFiles(net.path('export'), {
    'Patient.ndjson': ndjson(everyone.map(patientOf)),
    'Condition.ndjson.gz': gzipSync(ndjson([problem(nora, 'Migraine'), problem(jose, 'Gout'), problem(stranger, 'Psoriasis')])),
    'MedicationRequest.ndjson': ndjson([about(nora, 'MedicationRequest', 'm', order)]),
    'Medication.ndjson': ndjson([{ resourceType: 'Medication', id: 'w', code: { text: 'Warfarin' } }]),
    'Observation.ndjson': ndjson([potassium(6.9, '2026-01-01')]),
  });
  await assert.rejects(h1('import', folder), /need attention/);
  await h1('identifiers', '--system', systems.join('|'));
  await join(nora);
  const first = await h1('import', folder);
  assert.deepEqual([first.patients, first.written, skipped(first)], [1, 5, { not_member: 4 }]);
  assert.equal((await storedRecords()).length, first.records);
  const chart = await chartOf(nora);
  for (const word of [/Migraine/, /Warfarin/, /6\.9 mmol/]) assert.match(chart, word);
  assert.doesNotMatch(chart, /Gout|Psoriasis/);

  await join(jose);
  const second = await h1('import', folder);
  assert.deepEqual([second.patients, second.written, second.repeated, skipped(second)], [2, 2, 5, { not_member: 2 }]);
  assert.match(await chartOf(jose), /Gout/);
}

async function anOlderExportLeavesLiveDataAlone() {
  const { token } = await h1('token', 'make', '--name', 'ehr');
  const live = Object.assign(new Agent(), { base: (await net.start('h1')).fhir });
  await live.must(200, 'Observation/k', { token, method: 'PUT', body: { ...potassium(4.1), meta: undefined } });
  assert.ok((await live.ask('Condition/Migraine', { token, method: 'DELETE' })).status < 300);
  const old = await h1('import', net.path('export'));
  assert.deepEqual([old.records, skipped(old).outdated], [0, 2]);
  const chart = await chartOf(nora);
  for (const word of [/Warfarin/, /4\.1 mmol/]) assert.match(chart, word);
  assert.doesNotMatch(chart, /6\.9 mmol|Migraine/);

  await live.must(200, 'Observation/k', { token, method: 'PUT', body: potassium(4.2, '2026-01-03') });
  await h1('import', writeFiles(net.path('since'), { 'Observation.ndjson': ndjson([potassium(4.4, '2026-01-04')]) }));
  assert.match(await chartOf(nora), /4\.4 mmol/);
}

async function documentsAreImportedAndTheRestIsExplained() {
  const entry = [patientOf(jose), problem(jose, 'Asthma')].map((resource) => ({ resource }));
  const folder = writeFiles(net.path('documents'), {
    'a.xml': cdaOf(nora, 'Final letter', 'Draft letter'),
    'b.xml': cdaOf(nora, 'Draft letter'),
    'Brennholt.xml': cdaOf(stranger, 'Psoriasis'),
    'mistyped.xml': cdaOf({ ...stranger, number: nora.number }, 'Psoriasis'),
    'cut.xml': cdaOf(nora, 'Cut').slice(0, 300),
    'scan.pdf': '%PDF-1.4\n',
    'bundle.json': JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry }, null, 2),
    'ct/series1/image': dicomOf(nora, 1),
    'ct/series2/image': dicomOf(nora, 2),
    'ct/other': dicomOf(stranger, 1),
  });
  const attempt = () => net.attemptOf('h1', 'hospital', 'import', folder, '--report', net.path('problems'));
  const { status, json, out } = await attempt();
  assert.deepEqual([status, json.records, skipped(json)], [1, 4, { not_member: 2, conflict: 1, unreadable: 1, no_patient: 1 }], out);
  const listed = readFileSync(net.path('problems'), 'utf8').trim().split('\n');
  assert.deepEqual(
    listed.map((line) => JSON.parse(line).where),
    ['cut.xml', 'mistyped.xml', 'scan.pdf'],
  );
  assert.equal((await attempt()).json.records, 0);
  assert.match(await chartOf(jose), /Asthma/);
  const { records } = await net.of(nora.wallet, 'patient', 'records');
  const statuses = (title) => records.filter((one) => one.title.includes(title)).map((one) => one.status);
  assert.deepEqual(['Draft letter', 'Final letter', 'CT HEAD'].map(statuses), [['corrected'], ['current'], ['current']]);
}

async function eachOrderGetsTheMedicineOfItsOwnBundle() {
  const fullUrl = 'http://pharmacy.example/fhir/Medication/1';
  const exportOf = (person, text) => {
    const order = { status: 'active', intent: 'order', medicationReference: { reference: fullUrl } };
    const entry = [
      { resource: patientOf(person) },
      { fullUrl, resource: { resourceType: 'Medication', id: '1', code: { text } } },
      { resource: about(person, 'MedicationRequest', text, order) },
    ];
    return JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry });
  };
  const folder = writeFiles(net.path('orders'), { '1.json': exportOf(nora, 'Digoxin'), '2.json': exportOf(jose, 'Lithium') });
  assert.deepEqual(skipped(await h1('import', folder)), {});
  assert.deepEqual(new Set((await chartOf(nora)).match(/Digoxin|Lithium/g)), new Set(['Digoxin']));
  assert.deepEqual(new Set((await chartOf(jose)).match(/Digoxin|Lithium/g)), new Set(['Lithium']));
}

// Each bundle is a batch, and all of them bring the same new Practitioner.
async function batchesOfTwoPatientsShareAResourceAndSendOneMessageEach() {
  const files = {};
  for (let batch = 0; batch < 6; ++batch) {
    const person = everyone[batch % 2];
    const stay = { status: 'finished', class: { code: 'AMB' }, participant: [{ individual: { reference: 'Practitioner/lee' } }] };
    const stays = Array.from({ length: 5 }, (_, n) => about(person, 'Encounter', `stay-${batch}-${n}`, stay));
    const resources = [patientOf(person), { resourceType: 'Practitioner', id: 'lee', name: [{ text: 'Dr Lee' }] }, ...stays];
    const entry = resources.map((resource) => ({ resource }));
    files[`${batch}.json`] = JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry });
  }
  const sync = ({ wallet }) => net.of(wallet, 'patient', 'sync');
  for (const person of [nora, jose]) await sync(person);
  const folder = writeFiles(net.path('stays'), files);
  const { records, written, repeated } = await h1('import', folder);
  assert.deepEqual([records, written, repeated], [30, 31, 11]);
  await untilPublished(net, 'h1');
  for (const person of [nora, jose]) {
    const synced = await sync(person);
    assert.deepEqual([synced.letters, synced.records], [3, 15]);
  }
  assert.equal((await h1('import', folder)).records, 0);
}

// Writes visits in bundles, of which each is a call to the node, and in NDJSON. Returns the members' visits.
function writeVisits(round) {
  const files = {};
  const titles = [];
  for (let part = 0; part < 12; ++part) {
    const person = everyone[part % 3];
    const ids = Array.from({ length: 6 }, (_, n) => `visit-${person.id}-${round}-${part}-${n}`);
    const visits = ids.map((id) => about(person, 'Encounter', id, { status: 'finished', class: { code: 'AMB' }, type: [{ text: id }] }));
    const resources = [patientOf(person), ...visits];
    const bundle = { resourceType: 'Bundle', type: 'collection', entry: resources.map((resource) => ({ resource })) };
    files[`${part}.ndjson`] = ndjson(part < 3 ? resources : [bundle]);
    if (person.wallet) titles.push(...ids);
  }
  writeFiles(net.path(`round-${round}`), files);
  return titles;
}

// `storing` resolves when the first records are acknowledged, and `ended` with the status and the last count of them.
function startImport(round) {
  const args = ['hospital', 'import', net.path(`round-${round}`), '--dir', net.path('h1'), '--lang', 'en', ...net.words];
  const child = spawn(net.program, args, { timeout: scaled() });
  let said = '';
  const ended = once(child, 'close').then(([status]) => {
    assert.doesNotMatch(said, bug);
    return { status, said, acknowledged: Math.max(0, ...[...said.matchAll(/new records: (\d+)/g)].map((match) => Number(match[1]))) };
  });
  const storing = new Promise((resolve) => {
    const hear = (data) => {
      said += data;
      if (said.includes('Storing')) resolve();
    };
    for (const stream of [child.stdout, child.stderr]) stream.on('data', hear).on('close', resolve);
  });
  return { child, storing, ended };
}

async function nothingReadableIsLeft() {
  assert.deepEqual(
    readdirSync(net.path('h1', 'import')).filter((name) => !/^(lock|[0-9a-f]{64})$/.test(name)),
    [],
  );
  const found = await run('grep', [
    '-rlsE',
    'Brennholt|stranger|Psoriasis|Warfarin|CT HEAD|visit-a-',
    net.path('h1'),
    net.path('h1.err'),
    net.path('h1.log'),
  ]);
  assert.equal(found.out, '');
}

async function killsLoseAndDoubleNothing() {
  const storedVisits = async () => (await storedRecords()).flatMap(({ title }) => /visit-\S+/.exec(title) ?? []).sort();
  const expected = writeVisits(0);
  const undisturbed = startImport(0);
  await undisturbed.storing;
  const began = performance.now();
  await undisturbed.ended;
  let window = performance.now() - began;
  // Only kills that interrupt an import count.
  for (let round = 1, hits = 0; hits < kills; ++round) {
    assert.ok(round < 10 * kills, 'the kills come too late');
    const victim = ['import', 'node', 'both'][hits % 3];
    const before = expected.length;
    expected.push(...writeVisits(round));
    const { child, storing, ended } = startImport(round);
    await storing;
    await sleep(Math.random() * window);
    if (victim !== 'node') child.kill('SIGKILL');
    if (victim !== 'import') {
      await net.daemon('h1').stop({ signal: 'SIGKILL' });
      await net.start('h1');
    }
    const { status, said, acknowledged } = await ended;
    const stored = (await storedVisits()).length - before;
    console.log(`        killed ${victim}: ${acknowledged} acknowledged, ${stored} stored`);
    assert.ok(acknowledged > 0 && stored >= acknowledged, said);
    await nothingReadableIsLeft();
    if (victim === 'node') assert.equal(status, 0, said);
    else await h1('import', net.path(`round-${round}`));
    assert.deepEqual(await storedVisits(), expected.sort());
    if (status === null || said.includes('Waiting')) ++hits;
    else window *= 0.7;
  }
  await untilPublished(net, 'h1');
  for (const { id, wallet } of [nora, jose]) {
    await net.of(wallet, 'patient', 'sync');
    const out = net.path(`read-${id}`);
    await net.of(wallet, 'patient', 'read', '--all', '--out', out);
    const read = readdirSync(out).flatMap((name) => readFileSync(`${out}/${name}`, 'utf8').match(/(?<="text":")visit-[^"]+/g) ?? []);
    assert.deepEqual(
      read.sort(),
      expected.filter((title) => title.startsWith(`visit-${id}-`)),
    );
  }
  assert.deepEqual(readdirSync(net.path('h1', 'import')), ['lock']);
}

await runAndReset(net, async () => {
  net.serveOptions.h1 = ['--fhir', String(net.port + 46)];
  await net.up();
  for (const step of [
    anExportIsImportedAsPatientsJoin,
    anOlderExportLeavesLiveDataAlone,
    documentsAreImportedAndTheRestIsExplained,
    batchesOfTwoPatientsShareAResourceAndSendOneMessageEach,
    eachOrderGetsTheMedicineOfItsOwnBundle,
    killsLoseAndDoubleNothing,
  ]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
});
