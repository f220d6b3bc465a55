// A laboratory and an EHR send HL7 v2 to a real hospital: by Debian's mllp_send, over TLS, and while the node is killed.
//   node mllp_test.mjs BUILD [KILLS]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes, randomInt } from 'node:crypto';
import { copyFileSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { connect as connectTls } from 'node:tls';
import { doctor, share } from '../../tools/demo/consent.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { exchangeOn, framed, message, messageCount, order, oru, pid, result, verdicts } from './feeds/hl7v2.mjs';
import { askSyncedWallet, linkPatient } from './feeds/patients.mjs';
import { untilPublished } from './notes.mjs';

const net = new Devnet(forTest('mllp'));
const at = { host: '127.0.0.1', port: net.port + 44 };
const hospital = (...args) => net.of('h2', 'hospital', ...args);
const [nora, ola, stranger] = [pid(7007), pid(8008, 'Berg^Ola', '19700101'), pid(9009, 'Dahl^Siv')];
const transfer = (...segments) => message('ADT^A02', [nora, `PV1|1|I|Ward ${messageCount()}`, ...segments]);

// Sends the messages over one connection of the foreign client, and checks each one's acknowledgement.
async function expectAnswers(...pairs) {
  writeFileSync(net.path('messages.hl7'), pairs.map(([text]) => text).join(''));
  const { status, out, err } = await run('mllp_send', ['--loose', '-p', String(at.port), '-f', net.path('messages.hl7'), at.host]);
  assert.equal(status, 0, err);
  assert.deepEqual(
    verdicts(out),
    pairs.map(([, verdict]) => verdict),
    out.replaceAll('\r', '\n'),
  );
}

const exchange = (bytes, socket = connect(at)) => exchangeOn(socket, bytes);

async function restart(options = [], signal = 'SIGTERM') {
  await net.daemon('h2').stop({ signal });
  net.serveOptions.h2 = ['--mllp', String(at.port), ...options];
  assert.equal((await net.start('h2')).mllp, `${at.host}:${at.port}`);
}

const wallet = (who, command) => askSyncedWallet(net, 'h2', who, command);

async function resultsAndCorrections() {
  const first = [nora, order('Electrolytes'), result('Potassium', '7.0', 'P'), result('Sodium', 140), result('Chloride', 80)];
  await expectAnswers(
    [oru(first, { id: 'A' }), 'AA stored'],
    [oru([nora, order('Electrolytes'), result('Potassium', '4.10', 'C')], { id: 'A' }), 'AA stored'],
    [oru(first, { id: 'A' }), 'AA already_stored'],
    [oru([nora, order('Electrolytes'), result('Chloride', 80, 'W')], { mode: 'P|2.5.1|||AL|NE' }), 'CA stored'],
    [oru([stranger, order('Urea'), result('Urea', 9)]), 'AA not_member'],
    [oru([stranger, order('Urea'), result('Urea', 9), ola, order('Calcium'), result('Calcium', 2)]), 'AA not_member, stored'],
    [oru([pid(7007, 'Vik^Nora', '19990101'), result('Urea', 9)]), 'AE patient_other'],
    [oru([nora.replace('H2', 'ELSEWHERE'), result('Urea', 9)]), 'AE patient_unclear'],
    [oru([nora, result('Urea', 9)], { mode: 'T|2.5.1' }), 'AR not_production'],
    [oru([nora, 'broken']), 'AE invalid'],
    [message('DFT^P03', [nora]), 'AR unsupported_type'],
  );
  const { results } = await wallet('pat-a', 'summary');
  assert.deepEqual(results.map((one) => one.headline).sort(), ['Potassium: 4.10 mmol/L', 'Sodium: 140 mmol/L']);
  assert.equal(results[0].date, '2025-06-11T08:00:00+02:00');
  assert.deepEqual(
    (await wallet('pat-a', 'records')).records.map((one) => one.origin),
    Array(5).fill('system'),
  );
  assert.deepEqual(
    (await wallet('pat-b', 'summary')).results.map((one) => one.name),
    ['Calcium'],
  );
  assert.doesNotMatch(net.daemon('h2').errors, /Vik|Dahl|Urea/);
}

async function admissionsAndMerges() {
  const allergy = 'AL1|1|DA|^Vancomycin|SV|Anaphylaxis';
  const [listed, removed] = [transfer(allergy), message('ADT^A60', [nora, 'IAM|1|DA|^Vancomycin|||D'])];
  await expectAnswers(
    [transfer(), 'AA nothing_clinical'],
    [listed, 'AA stored'],
    [transfer(allergy), 'AA already_stored'],
    [removed, 'AA stored'],
    [listed, 'AA already_stored'],
    [transfer(allergy), 'AA stored'],
    [message('ADT^A01', [stranger]), 'AA not_member'],
    [message('ADT^A47', [pid(7100), 'MRG|7007^^^H2^MR']), 'AA merged'],
    [removed, 'AA already_stored'],
    [transfer(allergy), 'AA already_stored'],
    [message('ADT^A08', [`${pid(7100)}|F`, 'AL1|1||Latex']), 'AA stored'],
    [message('ADT^A08', [`${pid(7100, 'Vik^Jon')}|M`, 'AL1|1||Iodine']), 'AE patient_other'],
    [message('ADT^A40', [pid(7100), 'MRG|8008^^^H2^MR']), 'AE patient_other'],
    [message('ADT^A44', [stranger, 'MRG|8008^^^H2^MR']), 'AE move_not_followed'],
  );
  assert.deepEqual(
    (await wallet('pat-a', 'summary')).allergies.map((one) => one.name),
    ['Vancomycin', 'Latex'],
  );
}

async function documents() {
  const mdm = (event, title, numbers, ...body) => message(`MDM^${event}`, [nora, `TXA|1|^${title}||||||||||${numbers}`, ...body]);
  await expectAnswers(
    [mdm('T02', 'Letter one', 'A', 'OBX|1|TX|||Left knee'), 'AA stored'],
    [mdm('T03', 'Letter one', 'A'), 'AA nothing_clinical'],
    [mdm('T10', 'Letter two', 'B|A', 'OBX|1|TX|||Right knee'), 'AA stored'],
    [mdm('T02', 'Letter', 'B', 'OBX|1|TX|||Eye').replace(nora, stranger), 'AA not_member number_reused'],
    [mdm('T02', 'Letter three', 'C', 'OBX|1|TX|||Hip'), 'AA stored'],
    [mdm('T11', 'Letter three', 'C'), 'AA stored'],
  );
  const scan = (size) => framed(mdm('T02', 'Scan', 'D', `OBX|1|ED|||^AP^PDF^Base64^${randomBytes(size).toString('base64')}`));
  assert.deepEqual(await exchange(scan(19 << 20) + scan(3 << 20)), ['AE too_large', 'AA stored']);
  const letters = (await wallet('pat-a', 'records')).records.filter((one) => one.title.includes('Letter'));
  assert.deepEqual(
    letters.filter((one) => one.status === 'current').map((one) => one.title.slice(11)),
    ['Letter two', '[WITHDRAWN] Letter three'],
  );
}

async function wrongPatients() {
  const test = (name, value, status) => [order(name), result(name, value, status)];
  const letter = (who) => message('MDM^T02', [who, 'TXA|1|^Oncology||||||||||D1', 'OBX|1|TX|||Metastatic cancer']);
  const [stale, misfiled] = [oru([stranger, ...test('Digoxin', 4)]), oru([nora, ...test('Digoxin', 3, 'P')])];
  await expectAnswers(
    [misfiled, 'AA stored'],
    [oru([nora, ...test('Digoxin', 4)]), 'AA stored'],
    [oru([ola, ...test('Digoxin', 4, 'C')]), 'AA stored moved'],
    [misfiled, 'AA already_stored'],
    [stale, 'AE move_not_followed'],
    [oru([nora, ...test('Digoxin', 4, 'W')]), 'AA stored'],
    [oru([nora, ...test('Lithium', 2)]), 'AA stored'],
    [oru([stranger, ...test('Lithium', 2)]), 'AA not_member moved'],
    [oru([nora, ...test('Glucose', 5)]), 'AA stored'],
    [oru([pid(7999), ...test('Glucose', 5)]), 'AA unresolved'],
    [oru([stranger, ...test('Glucose', 5)]).replace('202506110800', '202506110700'), 'AA not_member number_reused'],
    [oru([ola, ...test('Glucose', 6)]).replace('202506110800', '202506100800'), 'AA stored'],
    [oru([nora, ...test('Zinc', 1), ...test('Iron', 2)]), 'AA stored'],
    [oru([stranger, ...test('Zinc', 1)]), 'AE move_not_followed'],
    [oru([nora, ...test('Lead', 1), ...test('Copper', 2)]), 'AA stored'],
    [oru([stranger, ...test('Copper', 2), ...test('Lead', 1)]), 'AA not_member moved'],
    [letter(nora), 'AA stored'],
    [letter(ola), 'AA stored moved'],
  );
  for (const [who, names, status] of [
    ['pat-a', ['Glucose', 'Iron', 'Potassium', 'Sodium', 'Zinc'], 'withdrawn'],
    ['pat-b', ['Calcium', 'Digoxin', 'Glucose'], 'current'],
  ]) {
    assert.deepEqual((await wallet(who, 'summary')).results.map((one) => one.name).sort(), names);
    assert.equal((await wallet(who, 'records')).records.find((one) => one.title.slice(11) === 'Oncology').status, status);
  }
}

async function twinsAndCounts() {
  const refused = async () => (await hospital('feeds', '--source', 'hl7v2:LAB@H2')).feeds[0].refused;
  const before = await refused();
  await expectAnswers(
    [oru([`${pid(7007, 'Vik^Ida')}|F`, result('Urea', 9)]), 'AE patient_other'],
    [oru([pid(7007, 'Lund^Norah'), result('Urea', 5)]), 'AA stored'],
    [message('ADT^A40', [nora, 'MRG|8008^^^H2^MR']), 'AE patient_other'],
  );
  assert.equal(await refused(), before + 2);
}

async function changedResults() {
  const panel = (name, ...results) => oru([ola, order(name), ...results]);
  const stored = (...all) => expectAnswers(...all.map((one) => [one, 'AA stored']));
  const records = async (title) => (await wallet('pat-b', 'records')).records.filter((one) => one.title.includes(title));
  const values = ({ results }) =>
    results
      .map((one) => one.headline)
      .filter((one) => /^Ion.*\d/.test(one))
      .sort();
  const chart = async () => (await net.of(doctor, 'doctor', 'chart', '--patient', net.path('pat-b', 'card'))).summary;
  const grant = async ({ place }) => {
    const id = await share(net, { patient: 'pat-b', hospital: 'h2', records: [place] });
    return (await net.of(doctor, 'doctor', 'fetch', '--grant', id, '--out', net.path(id))).records[0];
  };
  const first = panel('Renal', result('IonK', 6.8, 'P'), result('IonNa', 139), result('IonCl', 80), order('Bone'), result('IonCa', 3));
  await stored(first, panel('Renal', result('IonK', 6.8)), panel('Renal', result('IonMg', 1)));
  const before = await records('Renal');
  assert.deepEqual(
    before.map((one) => one.status),
    ['current', 'current', 'current'],
  );
  const original = readFileSync((await grant(before[0])).file);
  assert.match(values(await chart()).join(), /IonK: 6.8/);

  const late = panel('Renal', result('IonK', 5.5));
  const change = panel('Renal', result('IonK', 4.6, 'C'), result('IonCl', 80, 'D'), `${order('Bone')}${'|'.repeat(18)}X`);
  await stored(change, late);
  await expectAnswers([first, 'AA already_stored'], [change, 'AA already_stored']);
  const after = await records('Renal');
  assert.deepEqual(
    after.map((one) => one.status),
    ['corrected', 'corrected', ...Array(5).fill('current')],
  );
  assert.deepEqual(values(await wallet('pat-b', 'summary')), ['IonK: 4.6 mmol/L', 'IonMg: 1 mmol/L', 'IonNa: 139 mmol/L']);
  const told = await chart();
  assert.deepEqual(values(told), ['IonK: 4.6 mmol/L', 'IonNa: 139 mmol/L']);
  assert.match(JSON.stringify(told), /corrected/);
  await grant(after[6]);
  assert.deepEqual(values(await chart()), values(told), 'the late message');
  assert.deepEqual(readFileSync((await grant(after[4])).file), original);
  assert.deepEqual(values(await chart()), ['IonK: 4.6 mmol/L', 'IonNa: 139 mmol/L']);

  await stored(panel('Trace', result('IonSe', 1), result('IonCo', 2)));
  const held = async () => (await hospital('records')).records.filter((one) => one.title.includes('Trace'));
  const [{ htxm }] = await held();
  await untilPublished(net, 'h2');
  await hospital('erase', '--immediately', '--record', htxm, '--reason', 'on request');
  await stored(panel('Trace', result('IonSe', 3, 'C')));
  assert.equal((await held()).filter((one) => one.htxm !== htxm).length, 1);
}

async function connections() {
  assert.deepEqual(await exchange(`POST / HTTP/1.1\r\n\r\n${framed(transfer())}`), []);
  assert.deepEqual(await exchange(framed('') + framed('hello') + framed(transfer())), ['AR invalid', 'AA nothing_clinical']);
  const idle = Array.from({ length: 65 }, () => connect(at).resume());
  const displaced = new Promise((done) => idle[0].on('close', done));
  assert.deepEqual(await exchange(framed(transfer())), ['AA nothing_clinical']);
  await displaced;
  assert.deepEqual(await exchange(framed(transfer()), idle.at(-1)), ['AA nothing_clinical']);
  for (const socket of idle) socket.destroy();
  const atOnce = await Promise.all(Array.from({ length: 100 }, () => exchange(framed(transfer()))));
  assert.deepEqual(atOnce, Array(100).fill(['AA nothing_clinical']));
}

async function certificates() {
  const [pem, key] = [(name) => net.path(`${name}.pem`), (name) => net.path(`${name}.key`)];
  for (const name of ['ca', 'server', 'lab', 'printer', 'outsider']) {
    const issuer = ['ca', 'outsider'].includes(name) ? [] : ['-CA', pem('ca'), '-CAkey', key('ca')];
    const request = `req -x509 -newkey ed25519 -nodes -subj /CN=${name} -addext subjectAltName=IP:127.0.0.1`.split(' ');
    execFileSync('openssl', [...request, ...issuer, '-out', pem(name), '-keyout', key(name)], { stdio: 'ignore' });
  }
  const tls = ['--mllp-certificate', pem('server'), '--mllp-key', key('server')];
  await assert.rejects(hospital('serve', '--mllp', `0.0.0.0:${at.port}`), /--mllp-certificate/);
  await assert.rejects(hospital('serve', '--mllp', String(at.port), ...tls), /--mllp-client-ca/);
  await assert.rejects(hospital('serve', '--mllp', String(at.port), ...tls, '--mllp-client-ca', key('ca')), /PEM/);
  copyFileSync(pem('ca'), pem('trusted'));
  await restart([...tls, '--mllp-client-ca', pem('trusted')]);
  const answers = (name, maxVersion) => {
    const own = name ? { cert: readFileSync(pem(name)), key: readFileSync(key(name)) } : {};
    return exchange(framed(transfer()), connectTls({ ...at, ...own, maxVersion, ca: readFileSync(pem('ca')) }));
  };
  const all = (version) => Promise.all(['lab', 'printer', 'outsider', ''].map(async (name) => (await answers(name, version)).length));
  for (const version of ['TLSv1.2', 'TLSv1.3']) assert.deepEqual(await all(version), [1, 1, 0, 0]);
  assert.deepEqual(await exchange(framed(transfer())), []);
  copyFileSync(pem('lab'), pem('trusted'));
  assert.deepEqual(await all('TLSv1.3'), [1, 0, 0, 0]);
  await restart([...tls, '--mllp-client-ca', pem('ca'), '--mllp-sender', `lab=${transfer().split('|').slice(2, 4).join('@')}`]);
  assert.deepEqual([await answers('lab'), await answers('printer')], [['AA nothing_clinical'], ['AE sender_other']]);
}

// Each sender repeats a message until it is acknowledged, and never afterwards, so a lost one stays lost.
async function kills() {
  await restart();
  const acknowledged = [];
  let isOver = false;
  let repeats = 0;
  async function send() {
    while (!isOver) {
      const name = `Test-${messageCount()}`;
      const block = framed(oru([ola, order(name), result(name, 1)]));
      const verdict = await until(`${name} is answered`, async () => (await exchange(block))[0], { pause: 100 });
      assert.match(verdict, /^AA (already_)?stored$/);
      repeats += Number(verdict.includes('already'));
      acknowledged.push(name);
    }
  }
  async function kill() {
    for (let left = Number(process.argv[3] ?? sized(3, 10)); left > 0 && !isOver; left--) {
      for (const before = acknowledged.length; acknowledged.length < before + 4 && !isOver; ) await sleep(5);
      await sleep(randomInt(100));
      await restart([], 'SIGKILL');
    }
  }
  const ends = await Promise.allSettled(
    [kill, send, send, send].map((work) =>
      work().finally(() => {
        isOver = true;
      }),
    ),
  );
  for (const { reason } of ends) assert.ifError(reason);
  const titles = (await wallet('pat-b', 'records')).records.map((one) => one.title.slice(11));
  assert.deepEqual(titles.filter((one) => one.startsWith('Test-')).sort(), acknowledged.sort());
  console.log(`        ${acknowledged.length} acknowledged; ${repeats} were stored before a kill and sent again`);
}

async function heldResults() {
  const marker = (value, status, ...label) => [oru([nora, ...label, order('Marker'), result('Marker', value, status)]), 'AA stored'];
  const open = [oru([nora, order('Selenium'), result('Selenium', 12)]), 'AA stored'];
  await expectAnswers(marker(90, 'P', 'ARV|1|A|NOPAT'), marker(90, 'F'), marker(95, 'C'), open);
  const seen = JSON.stringify([await wallet('pat-a', 'records'), await wallet('pat-a', 'summary')]);
  assert.match(seen, /Selenium/);
  assert.doesNotMatch(seen, /Marker/);
}

await runAndReset(net, async () => {
  process.env.TZ = 'CET-1CEST,M3.5.0,M10.5.0/3';
  net.serveOptions.h2 = ['--mllp', String(at.port)];
  await net.up();
  await hospital('identifiers', '--system', 'http://h2.example/mrn|H2');
  for (const [who, name, born, number] of [
    ['pat-a', 'Nora Vik', '1961-05-14', '7007'],
    ['pat-b', 'Ola Berg', '1970-01-01', '8008'],
  ]) {
    await linkPatient(net, 'h2', { wallet: who, name, born, number });
  }
  for (const step of [
    resultsAndCorrections,
    admissionsAndMerges,
    documents,
    wrongPatients,
    twinsAndCounts,
    changedResults,
    connections,
    certificates,
    kills,
    heldResults,
  ]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
});
