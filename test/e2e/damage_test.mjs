// What doctors, the patient and the operator see when a bit of a record flips, a hospital is off, or its volume hangs.
//   node damage_test.mjs BUILD
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, rmSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fetch as fetchGrant, share } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { untilExcerptsAreHeld } from './excerpts.mjs';
import { Agent } from './fhir/agent.mjs';
import { untilPublished } from './notes.mjs';

const net = new Devnet(forTest('damage'));
const english = ['--lang', 'en'];
const patient = ['--patient', net.path('pat-a', 'card')];
const hospital = (...args) => net.of('h2', 'hospital', ...args, ...english);
const wallet = (...args) => net.of('pat-a', 'patient', ...args, ...english);
const author = (...args) => net.of('dr-chen', 'doctor', ...args, ...patient);
const warnings = async () => (await hospital('status')).warnings.join('\n');
const get = async (path) => (await (await fetch(`http://127.0.0.1:${net.port + 48}${path}`)).text()).trim();
const untilReadiness = (state) => eventually(`h2 says ${state}`, async () => (await get('/readyz')) === state);
const urgentNames = ({ allergies, medicines }) => [allergies, medicines].map((section) => section.map((one) => one.name));
const reasons = (reading) => reading.missing.map((one) => one.reason);
const notes = {};
let grant;
let singleUse;

async function restart(...options) {
  await net.daemon('h2').stop();
  net.serveOptions.h2 = ['--metrics', String(net.port + 48), '--fhir', String(net.port + 47), ...options];
  const LD_PRELOAD = [process.env.LD_PRELOAD, join(net.build, 'test', 'libhanging_volume.so')].filter(Boolean).join(':');
  await net.start('h2', { env: { LD_PRELOAD, CADUCEUS_HANGING: net.path('hanging') } });
  await untilReadiness('ok');
}

const blobFiles = () => readdirSync(net.path('h2', 'blobs'), { recursive: true }).map((one) => net.path('h2', 'blobs', one));
const sizeOf = (file) => statSync(file, { throwIfNoEntry: false })?.size;

// A note's blob is recognised by its size.
async function writeNote(name, size) {
  writeFileSync(net.path(`${name}.txt`), name.padEnd(size, ' note'));
  const { records } = await author('write', net.path(`${name}.txt`));
  const blob = blobFiles().find((one) => sizeOf(one) === size + 7 + 16 * Math.ceil(size / 65_536));
  notes[name] = { ...records[0], blob, sound: readFileSync(blob) };
}
function flipLastBit({ blob, sound }) {
  const bytes = Buffer.from(sound);
  bytes[bytes.length - 1] ^= 1;
  writeFileSync(blob, bytes);
}
const isSound = ({ blob, sound }) => readFileSync(blob).equals(sound);

async function emergency(doctor) {
  const opened = await net.of(doctor, 'doctor', 'emergency', 'open', '--card', net.path('card'), '--reason', '1', ...net.withPin);
  const all = ['--case', opened.case, '--all', '--out', net.path(opened.case), ...net.withPin, ...english];
  const { json, err } = await net.attemptOf(doctor, 'doctor', 'emergency', 'read', ...all);
  assert.ok(json?.summary, err);
  return { ...json, case: opened.case };
}

async function untilIndexed() {
  await untilPublished(net, 'h2');
  await eventually('the index has every record', async () => {
    await wallet('sync');
    const status = await wallet('status');
    return status.not_in_index === 0 && !status.locks_pending;
  });
}

async function prepare() {
  await net.up();
  await wallet('visit', '--hospital', 'h2');
  await writeNote('short', 3001);
  await writeNote('long', 9_000_001);
  await author('allergy', '--substance', 'Penicillin', '--criticality', 'high');
  for (const medicine of ['Digoxin', 'Warfarin']) await author('prescribe', '--medicine', medicine, '--dosage', 'daily');
  await wallet('emergency', 'card', '--new', '--out', net.path('card'));
  await untilIndexed();
  await author('stop', '--entry', 'Warfarin', '--reason', 'bleeding');
  await untilIndexed();
  const records = (await wallet('records')).records.map((one) => one.place).filter((place) => place !== notes.long.place);
  grant = await share(net, { patient: 'pat-a', hospital: 'h2', records, uses: 9 });
  singleUse = await share(net, { who: 'dr-garcia', patient: 'pat-a', hospital: 'h2', records, uses: 1 });
}

async function hospitalIsOff() {
  await untilExcerptsAreHeld(net, 'h2');
  await net.daemon('h2').stop();
  const seen = await emergency('dr-garcia');
  assert.deepEqual(urgentNames(seen.summary), [['Penicillin'], ['Digoxin']]);
  const { out } = await run(net.program, [
    'doctor',
    'chart',
    '--case',
    seen.case,
    '--dir',
    net.path('dr-garcia'),
    ...net.words,
    ...english,
  ]);
  assert.match(out, /^Allergies\n.*Penicillin.*\nMedicines\n.*Digoxin/m);
  assert.match(out, /Only the urgent records of .* are here/);
  const open = ['emergency', 'open', '--card', net.path('card'), '--reason', '1', ...net.withPin, ...english];
  assert.match((await net.attemptOf('dr-chen', 'doctor', ...open)).err, /call a doctor at another member hospital/);
}

async function damageWithoutBackup() {
  await restart();
  [notes.short, notes.long].forEach(flipLastBit);
  const fetched = (await fetchGrant(net, singleUse, { who: 'dr-garcia' })).json;
  assert.deepEqual([fetched.records.length, reasons(fetched)], [4, ['record_damaged']]);
  const seen = await emergency('dr-lee');
  assert.deepEqual(urgentNames(seen.summary), [['Penicillin'], ['Digoxin']]);
  assert.deepEqual(reasons(seen), ['record_damaged', 'record_damaged']);
  assert.match(seen.summary.sources.alert.text, /records are damaged at .* \(2: .*short/);
  assert.match(await warnings(), new RegExp(`damaged.*${notes.short.htxm}`));
  assert.match(net.daemon('h2').errors, new RegExp(`ALARM: record ${notes.long.htxm}`));
  await wallet('sync');
  assert.match((await wallet('summary')).gaps.join('\n'), /records are damaged.*short/);
  assert.match((await wallet('status')).damage.join(), /short/);
  const listed = (await hospital('records', '--damaged')).records.map((one) => one.damaged && one.place);
  assert.deepEqual(listed, [notes.short.place, notes.long.place]);
  await eventually('the metric counts both', async () => /^caduceus_records_damaged 2$/m.test(await get('/metrics')));
}

async function blobsPutBack() {
  for (const { blob, sound } of Object.values(notes)) writeFileSync(blob, sound);
  await eventually('the node notices', async () => !/damaged/.test(await warnings()));
  await wallet('sync');
  assert.doesNotMatch((await wallet('summary')).gaps.join('\n'), /damaged/);
  const { status, err } = await fetchGrant(net, singleUse, { who: 'dr-garcia', records: [notes.short.place] });
  assert.equal(status, 0, `the damage has cost the only use: ${err}`);
}

async function aFeedStopsADamagedOrder() {
  await hospital('identifiers', '--system', 'urn:example:mrn');
  const { identity } = await wallet('status', '--offline');
  await hospital('name-patient', '--patient', identity, '--known-as', 'Greta Holm', '--born', '1955-04-03');
  await hospital('bind-number', '--patient', identity, '--number', '501');
  const { token } = await hospital('token', 'make', '--name', 'ehr');
  const feed = Object.assign(new Agent(), { base: `http://127.0.0.1:${net.port + 47}/fhir/R4` });
  const order = {
    resourceType: 'MedicationRequest',
    intent: 'order',
    subject: { reference: 'Patient?identifier=urn:example:mrn|501' },
    medicationCodeableConcept: { text: 'Lithium' },
    note: [{ text: ''.padEnd(50_000, 'Long. ') }],
  };
  const put = (status, answer) =>
    feed.must(answer, 'MedicationRequest/m', { method: 'PUT', token, body: { ...order, id: 'm', status }, connection: 'close' });
  const before = new Set(blobFiles());
  await put('active', 201);
  const blob = blobFiles().find((one) => !before.has(one) && sizeOf(one) > 50_000);
  const sound = readFileSync(blob);
  await wallet('sync');
  flipLastBit({ blob, sound });
  await put('stopped', 422).finally(() => writeFileSync(blob, sound));
  await eventually('the node notices', async () => !/damaged/.test(await warnings()));
  const own = () => wallet('sync').then(() => wallet('summary'));
  const shown = (chart) => [...chart.alerts, ...chart.medicines].map((one) => one.name).join('\n');
  for (const chart of [await own(), (await emergency('dr-lee')).summary]) assert.match(shown(chart), /updates missing.*Lithium/s);
  await put('stopped', 200);
  assert.equal(shown(await own()), 'Digoxin');
}

// Nobody reads the long note, which only the base has, or the new one, which only the journal has.
async function repairFromBackup() {
  await restart('--journal', net.path('journal'));
  await hospital('backup', '--out', net.path('base'));
  await writeNote('new', 900_001);
  await net.daemon('h2').stop();
  [notes.short, notes.new].forEach(flipLastBit);
  rmSync(notes.long.blob);
  await restart();
  assert.equal((await fetchGrant(net, grant)).json.records.length, 5);
  await eventually('the scrub has repaired them', async () => /repaired.*\(3\)/.test(await warnings()));
  assert.ok(Object.values(notes).every(isSound));
}

async function whileHanging(volume, work) {
  symlinkSync(volume, net.path('hanging'));
  await work().finally(() => rmSync(net.path('hanging')));
  await untilReadiness('ok');
}

async function blobsHang() {
  await whileHanging('/h2/blobs', async () => {
    const writing = net.attemptOf('dr-chen', 'doctor', 'note', '--title', 'Latex', '--text', 'A rash.', ...patient);
    await untilReadiness('blobs_unavailable');
    assert.match(await warnings(), /storage is unavailable/);
    assert.match(net.daemon('h2').errors, /ALARM: the blobs are unavailable/);
    assert.equal(await get('/healthz'), 'ok');
    assert.equal((await fetchGrant(net, grant)).json.records.length, 5);
    await writing;
  });
  await net.of('dr-chen', 'doctor', 'sync');
  assert.equal((await hospital('records')).records.filter((one) => one.title.includes('Latex')).length, 1);
}

async function databaseHangs() {
  await whileHanging('/h2/records', () => eventually('h2 asks for a restart', async () => /_stalled/.test(await get('/healthz'))));
  assert.match(net.daemon('h2').errors, /ALARM: the database is unavailable/);
}

async function damageInBackupToo() {
  for (const blob of [notes.short.blob, notes.short.blob.replace('/h2/', '/base/')]) flipLastBit({ ...notes.short, blob });
  assert.deepEqual(reasons((await fetchGrant(net, grant)).json), ['record_damaged']);
  const { status, json } = await net.attemptOf('h2', 'hospital', 'backup', '--out', net.path('base'));
  assert.deepEqual([status, json.left_out.length], [1, 1]);
}

async function anExclusionWaits() {
  await net.daemon('h2').stop();
  const { err } = await net.attemptOf('pat-a', 'patient', 'exclude', '--record', `h2:${notes.long.place}`, '--yes', ...english);
  assert.match(err, /an emergency may miss your records there/);
  const stillHiddenAt = async () => (await net.of('pat-a', 'patient', 'exclusions', '--offline')).still_hidden_at;
  assert.deepEqual(await stillHiddenAt(), []);
  await net.attemptOf('pat-a', 'patient', 'include', '--record', `h2:${notes.long.place}`);
  assert.deepEqual(await stillHiddenAt(), ['h2']);
  await net.start('h2');
  await eventually('h2 has confirmed', async () => {
    await net.attemptOf('pat-a', 'patient', 'sync');
    return (await stillHiddenAt()).length === 0;
  });
}

await runAndReset(net, async () => {
  await prepare();
  const failures = [];
  const withoutBackup = [hospitalIsOff, damageWithoutBackup, blobsPutBack, aFeedStopsADamagedOrder];
  for (const part of [...withoutBackup, repairFromBackup, blobsHang, databaseHangs, damageInBackupToo, anExclusionWaits])
    await part().catch((error) => failures.push(`${part.name}: ${error.stack}`));
  assert.ok(failures.length === 0, failures.join('\n'));
});
