// How long a patient with many records waits for her pages: what each call that they make takes, in time and of a
// processor. On a devnet of its own, which it takes some minutes to fill.
//   node test/e2e/first_screen.mjs [RECORDS] [READINGS] [BUILD]
import { mkdtempSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { performance } from 'node:perf_hooks';
import { share } from '../../tools/demo/consent.mjs';
import { DevnetWithPages, doctor, patient, portsOfMyOwn } from '../../tools/devnet/world.mjs';

const [records = 1000, readings = 200, build = 'build/release'] = process.argv.slice(2);
const net = new DevnetWithPages({ dir: mkdtempSync(join(tmpdir(), 'screen-')), build: resolve(build), port: portsOfMyOwn() });

// A visit a record, each with a diagnosis and a result.
function bundle(count) {
  const about = { reference: 'Patient/p' };
  const visits = Array.from({ length: count }, (_, i) => {
    const day = new Date(Date.UTC(2000, 0, 1 + 9 * i)).toISOString().slice(0, 10);
    const encounter = { reference: `Encounter/e${i}` };
    return [
      { resourceType: 'Encounter', id: `e${i}`, status: 'finished', class: { code: 'AMB' }, type: [{ text: `Visit ${i}` }], subject: about, period: { start: day } },
      { resourceType: 'Condition', id: `c${i}`, subject: about, encounter, code: { text: `Complaint ${i % 50}` }, recordedDate: day },
      { resourceType: 'Observation', id: `o${i}`, status: 'final', subject: about, encounter, code: { text: `Test ${i % 40}` }, effectiveDateTime: day,
        valueQuantity: { value: 4 + i / 1000, unit: 'mmol/L' } },
    ];
  });
  const all = [{ resourceType: 'Patient', id: 'p', name: [{ text: 'Mei Lindqvist' }], birthDate: '1953-04-18' }, ...visits.flat()];
  return JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry: all.map((resource) => ({ resource })) });
}

// Opens somebody's pages. Returns `call(operation, input)`, which says what it took.
async function open(name) {
  await net.startPages(name);
  const link = new URL(net.linkOf(name));
  const opened = await fetch(link, { redirect: 'manual' });
  const cookie = opened.headers.get('set-cookie').split(';')[0];
  const party = name === doctor ? 'doctor' : 'patient';
  const processor = () => {
    const fields = readFileSync(`/proc/${net.daemon(name).pid}/stat`, 'utf8').split(') ').at(-1).split(' ');
    return 10 * (Number(fields[11]) + Number(fields[12]));  // ms
  };
  return async (operation, input) => {
    const [began, used] = [performance.now(), processor()];
    const headers = { cookie, 'content-type': 'application/json' };
    const answer = await fetch(`${link.origin}/api/v1/${party}/${operation}`, { method: 'POST', headers, body: JSON.stringify(input) });
    const text = await answer.text();
    if (!answer.ok) throw new Error(`${operation}: ${text}`);
    return { ms: performance.now() - began, processor: processor() - used, size: text.length };
  };
}

async function fill() {
  await net.up();
  await net.of(patient, 'patient', 'visit', '--hospital', 'h1');
  const file = net.path('visits.json');
  writeFileSync(file, bundle(Number(records)));
  await net.of('dr-lee', 'doctor', 'write', '--patient', net.path(patient, 'card'), file);
  let mine = [];
  while (mine.length < records) {
    await net.of(patient, 'patient', 'sync');
    mine = (await net.of(patient, 'patient', 'records', '--offline')).records;
  }
  const grant = await share(net, { patient, hospital: 'h1', records: [mine[0].place], uses: 1000 });
  const he = await open(doctor);
  for (let i = 0; i < readings; ++i) await he('fetch', { grant, out: `reading-${i}`, new: true });
  await net.of(patient, 'patient', 'sync');
}

const firstScreen = [['accesses', { offline: true, newest: 15 }], ['requests', { offline: true }], ['status', { offline: true }]];
const others = [['records', { offline: true, newest: 40 }], ['records', { offline: true }], ['grants', { offline: true }], ['summary', { offline: true }]];

async function measure() {
  const she = await open(patient);
  const began = performance.now();
  await Promise.all(firstScreen.map((one) => she(...one)));
  console.log(`${records} records, ${readings} readings: the first screen has its answers after ${(performance.now() - began).toFixed(0)} ms`);
  const rounds = 10;
  for (const one of [...firstScreen, ...others]) {
    const all = [];
    for (let i = 0; i < rounds; ++i) all.push(await she(...one));
    const mean = (key) => (all.reduce((sum, { [key]: value }) => sum + value, 0) / rounds).toFixed(0);
    console.log(`${mean('ms').padStart(6)} ms, ${mean('processor').padStart(4)} of a processor, ${mean('size').padStart(7)} bytes: ${one[0]} ${JSON.stringify(one[1])}`);
  }
}

try {
  await fill();
  await measure();
} finally {
  await net.reset();
}
