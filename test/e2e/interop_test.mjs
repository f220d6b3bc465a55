// A hospital's systems write to a doctor's agent and search it, and read at the staff portal. Inputs are in test/clinical.
//   node interop_test.mjs BUILD
import assert from 'node:assert/strict';
import { readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import { gzipSync } from 'node:zlib';
import { share } from '../../tools/demo/consent.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { Agent, resourcesOf } from './fhir/agent.mjs';

class WithPortal extends Devnet {
  start(name, more) {
    if (name !== 'h2') return super.start(name, more);
    const options = ['--dir', this.path(name), '--pages', `127.0.0.1:${this.port + 48}`, '--doctors', this.path('doctors')];
    return this.daemon(name).start(this.program, ['hospital', 'serve', ...options, '--json', ...this.words], more);
  }
}

const net = new WithPortal(forTest('interop'));
const input = (name) => fileURLToPath(new URL(`../clinical/${name}`, import.meta.url));
const gzip = { 'content-encoding': 'gzip' };
let agent;
let token;
let A;
let B;
let C;

const get = async (path) => (await agent.must(200, path, { token })).body;
const find = async (path) => resourcesOf(await get(path));
const ids = (resources) => resources.map(({ id }) => id);
const post = (status, path, body, more) => agent.must(status, path, { method: 'POST', token, body, ...more });
const send = async (type, entry, status = 200) => (await post(status, '', { resourceType: 'Bundle', type, entry })).body;
const statuses = (answer) => answer.entry.map(({ response }) => Number.parseInt(response.status, 10));
const create = (resource, ifNoneExist, fullUrl) => ({
  fullUrl,
  resource,
  request: { method: 'POST', url: resource.resourceType, ifNoneExist },
});
const numbered = (value) => ({ identifier: [{ system: 'urn:example:lab', value }] });

class Patient {
  static async meet(folder, name) {
    await net.of(folder, 'patient', 'visit', '--hospital', 'h1');
    const { identity } = await net.of(folder, 'patient', 'status', '--offline');
    const patient = Object.assign(new Patient(), { folder, identity });
    writeFileSync(net.path('note.txt'), `first visit of ${name}\n`);
    await patient.write(net.path('note.txt'), '--patient-name', name);
    const { id, identifier } = (await find('Patient')).find((one) => identity.includes(one.id));
    return Object.assign(patient, { id, identifier: identifier[0].value, subject: { reference: `Patient/${id}` } });
  }
  write(...args) {
    return net.of('dr-lee', 'doctor', 'write', '--patient', net.path(this.folder, 'card'), ...args);
  }
  text(name) {
    return readFileSync(input(`${name}.json`), 'utf8')
      .replaceAll('PATIENT', this.id)
      .replaceAll('IDENTIFIER', this.identifier);
  }
  async post(...names) {
    for (const name of names) {
      const { resourceType } = JSON.parse(this.text(name));
      await (resourceType === 'Bundle' ? post(200, '', this.text(name)) : post(201, resourceType, this.text(name)));
    }
  }
  find(type, query = '') {
    return find(`${type}?patient=${this.id}&${query}`);
  }
  async chart() {
    return JSON.stringify(await get(`Patient/${this.id}/$everything`));
  }
  /** Returns what people read of one section of the summary. */
  async summary(code) {
    const [{ section }] = await find(`Patient/${this.id}/$summary`);
    return section.find((one) => one.code?.coding?.[0].code === code).text.div;
  }
  result(text, more) {
    return { resourceType: 'Observation', status: 'final', code: { text }, subject: this.subject, valueString: 'normal', ...more };
  }
  /** Posts a file, checks that it comes back, and returns its media type. */
  async roundTrip(bytes, type, coding) {
    const { body } = await post(201, 'Binary', coding ? gzipSync(bytes) : bytes, {
      type,
      'x-security-context': this.subject.reference,
      ...coding,
    });
    const { attachment } = (await get(`DocumentReference/${body.id}`)).content[0];
    const back = await fetch(attachment.url, { headers: { authorization: `Bearer ${token}`, accept: type } });
    assert.deepEqual(Buffer.from(await back.arrayBuffer()), bytes);
    return attachment.contentType;
  }
}
const [allergies, medicines, results] = ['48765-2', '10160-0', '30954-2'];

async function heading(file, words, day, name) {
  const [{ title, date, patient }] = (await net.call('emr', 'import', input(file))).records;
  assert.ok(title.includes(words), title);
  assert.deepEqual([date.slice(0, 10), patient], [day, name]);
}
async function writesAllergy(patient, file, allergen) {
  const { warnings } = await patient.write(input(file));
  assert.match(await patient.summary(allergies), allergen);
  return warnings.join();
}

const table = {
  async 'stranger-first'() {
    assert.deepEqual(statuses((await post(200, '', C.text('stranger-first'))).body), [422, 201]);
    assert.doesNotMatch(await C.chart(), /Opioid dependence/);
  },
  async namesake() {
    await post(422, '', B.text('namesake'));
    assert.doesNotMatch(await B.chart(), /HIV infection/);
  },
  async 'other-birth-date'() {
    await post(422, '', C.text('other-birth-date'));
    assert.doesNotMatch(await C.chart(), /抑郁症/);
  },
  async 'middle-name'() {
    await B.post('middle-name');
    assert.match(await B.chart(), /Asthma/);
  },
  async 'conditional-reference'() {
    await B.post('conditional-reference');
    assert.match(await B.chart(), /Psoriasis/);
  },
  async 'code-only'() {
    await A.post('code-only');
    assert.match(await A.summary(allergies), /91936005|penicillin/i);
    const medicine = resourcesOf(JSON.parse(A.text('code-only'))).find((one) => one.medicationCodeableConcept);
    assert.ok((await A.summary(medicines)).includes(medicine.medicationCodeableConcept.coding[0].code));
  },
  async 'allergy-and-denial'() {
    await A.post('allergy-and-denial');
    for (const allergen of [/Latex/, /Sulfonamides/, /青霉素/]) assert.match(await A.summary(allergies), allergen);
  },
  async 'update-medicine'() {
    await A.post('update-medicine.1', 'update-medicine.2');
    assert.doesNotMatch((await A.summary(medicines)) + JSON.stringify(await A.find('MedicationRequest', 'status=active')), /warfarin/i);
  },
  async 'update-allergy'() {
    await A.post('update-allergy.1', 'update-allergy.2');
    assert.doesNotMatch(await A.summary(allergies), /Codeine/);
  },
  async 'update-result'() {
    await A.post('update-result.1', 'update-result.2');
    assert.match(await A.summary(results), /Potassium: 4\.1/);
    assert.doesNotMatch(await A.summary(results), /6\.9/);
  },
  async retry() {
    await A.post('retry.1');
    assert.deepEqual(statuses((await post(200, '', A.text('retry.2'))).body), [200]);
    assert.equal((await A.find('Observation', 'code=17861-6')).length, 1);
  },
  async 'local-day'() {
    await A.post('local-day');
    assert.equal((await A.find('Observation', 'date=2026-03-04')).length, 1);
  },
  'plus-in-offset': async () => assert.equal((await A.find('Observation', 'date=ge2026-03-04T06:00:00+08:00')).length, 1),
  async stay() {
    await A.post('stay');
    assert.equal((await A.find('Encounter', 'date=ge2026-03-01')).length, 1);
  },
  'gzip-json': () => post(201, 'Observation', gzipSync(A.text('decimal')), gzip),
  async decimal() {
    await post(200, 'Observation', A.text('decimal'));
    assert.match(await A.summary(results), /TSH: 0\.00005/);
  },
  'search-accents': async () => assert.deepEqual(ids(await find('Patient?family=muller')), [B.id]),
  'search-chinese-name': async () => assert.deepEqual(ids(await find('Patient?name=王丽华')), [C.id]),
  async 'search-chained-identifier'() {
    assert.deepEqual(ids(await find('DocumentReference?patient.identifier=urn:example:mrn|1001')), ids(await B.find('DocumentReference')));
    assert.deepEqual(await find('DocumentReference?patient.identifier=urn:example:mrn|4711'), []);
  },
  'gzip-file': () => A.roundTrip(Buffer.from('%PDF-1.4\n%%EOF\n'), 'application/pdf', gzip),
  'binary-xml': () => A.roundTrip(readFileSync(input('cda.xml')), 'application/xml'),
  'cda-heading': () => heading('cda.xml', 'Discharge summary', '2024-05-17', 'Nora Vik'),
  'wst500-heading': () => heading('wst500.xml', '入院记录', '2023-09-08', '王丽华'),
  'oru-heading': () => heading('oru.hl7', 'Creatinine', '2025-06-11', 'Nora Vik'),
  'dicom-heading': () => heading('image.dcm', 'CT HEAD', '2022-03-01', 'Nora Vik'),
  'cda-of-another-patient': () => assert.rejects(B.write(input('cda.xml')), /Nora Vik/),
  'cda-allergy': () => writesAllergy(A, 'cda.xml', /Cefazolin/),
  'wst500-allergy': async () => {
    // The document has the same patient number as cda.xml.
    writeFileSync(net.path('unsure.xml'), readFileSync(input('wst500.xml'), 'utf8').replace(/<birthTime.*?>/, ''));
    await assert.rejects(C.write(net.path('unsure.xml')), /another patient number/);
    assert.match(await writesAllergy(C, 'wst500.xml', /头孢曲松/), /on file for another patient/);
  },
  'adt-allergy': () => writesAllergy(A, 'adt.hl7', /Vancomycin/),
  async 'bulk-export'() {
    const { records } = await net.call('emr', 'import', input('bulk'), '--out', net.path('bulk'));
    const whose = (word) => records.filter(({ file }) => readFileSync(net.path('bulk', file)).includes(word)).map(({ patient }) => patient);
    assert.deepEqual([whose('Migraine'), whose('Gout')], [['Nora Vik'], ['José Müller']]);
  },
};

async function searches() {
  const all = ids(await B.find('Condition'));
  assert.deepEqual(ids(await find(`Patient/${B.id}/Condition`)), all);
  assert.deepEqual(ids(await find('Condition?subject:Patient.identifier=1001')), all);
  assert.deepEqual(await find(`Patient/${A.id}/Condition?patient=${B.id}`), []);
  assert.deepEqual(ids(await find(`Condition?_id=${all[0]}&_include=Condition:subject`)), [all[0], B.id]);
  assert.equal((await find(`Patient?_id=${B.id}&_revinclude=Condition:subject`)).length, 4);
  const { total, entry } = await get(`Condition?patient=${B.id}&_summary=count`);
  assert.deepEqual([total, entry.map((one) => one.search.mode)], [3, ['outcome']]);
  assert.match(JSON.stringify(entry), /Without consent you see only what you wrote/);
  await agent.refused(400, 'patient.shoe', 'DocumentReference?patient.shoe=42', { token, prefer: 'handling=lenient' });
  await agent.refused(400, 'several patients', 'Condition?patient.identifier=urn:example:mrn|', { token });
  const limited = { token: await agent.token('one bed', 'read', '--known', 'Nora Vik') };
  for (const query of [`patient=${B.id}`, `_id=${all[0]}`, 'patient.identifier=urn:example:mrn|1001'])
    assert.deepEqual(resourcesOf((await agent.must(200, `Condition?${query}`, limited)).body), []);
  await agent.must(404, `Patient/${B.id}/Condition`, limited);

  const [potassium] = await A.find('Observation', 'code=2823-3');
  const history = `Observation/${potassium.id}/_history`;
  assert.deepEqual(
    (await find(history)).map((one) => one.valueQuantity.value),
    [4.1, 6.9],
  );
  assert.deepEqual(await get(`${history}/${potassium.meta.versionId}`), potassium);
  const [document] = await A.find('DocumentReference');
  for (const path of [history, `Binary/${document.id}/_history`]) await agent.must(404, `${path}/77`, { token });
}

async function conditions() {
  const uuid = (n) => `urn:uuid:00000000-0000-4000-8000-00000000000${n}`;
  const visit = { resourceType: 'Encounter', status: 'finished', class: { code: 'AMB' }, subject: B.subject, ...numbered('V1') };
  const drug = { resourceType: 'Medication', code: { text: 'Allopurinol' }, ...numbered('M1') };
  const order = (reference, intent) => ({
    resourceType: 'MedicationRequest',
    status: 'active',
    intent,
    subject: B.subject,
    medicationReference: { reference },
  });
  const first = await send('transaction', [
    create(visit, 'identifier=V1', 'https://ehr.example/Encounter/1'),
    create(visit, 'identifier=V1', uuid(1)),
    create(drug, 'identifier=M1', uuid(2)),
    create(order(uuid(2), 'order')),
  ]);
  assert.deepEqual(statuses(first), [201, 200, 201, 201]);
  const second = await send('batch', [
    { request: { method: 'DELETE', url: 'Observation/1' } },
    create(visit, 'Encounter?identifier=urn:example:lab%7CV1', uuid(3)),
    create({ ...visit, subject: { reference: 'Patient/stranger' } }, 'identifier=V1'),
    create(B.result('Urate', { encounter: { reference: uuid(3) }, ...numbered('U1') })),
    create(
      B.result('Urea', { encounter: { reference: 'Encounter?identifier=V1' }, performer: [{ reference: 'Practitioner?identifier=7' }] }),
    ),
    create(B.result('Sodium'), 'shoe=42'),
  ]);
  assert.deepEqual(statuses(second), [405, 200, 422, 201, 201, 400]);
  assert.match(second.entry[4].response.outcome.issue[0].diagnostics, /Practitioner.*kept as it is/);
  assert.equal((await B.find('Observation', `encounter=${first.entry[0].resource.id}`)).length, 2);
  await post(201, 'MedicationRequest', order('Medication?identifier=M1', 'plan'));
  for (const intent of ['order', 'plan']) {
    const found = await B.find('MedicationRequest', `intent=${intent}&_include=MedicationRequest:medication`);
    assert.deepEqual(
      found.map((one) => one.intent ?? one.code.text),
      [intent, 'Allopurinol'],
    );
  }
  await post(412, 'Observation', B.result('Iron'), { 'if-none-exist': 'status=final' });
  await send('transaction', [create(B.result('Iron')), create(B.result('Zinc'), 'status=final')], 412);
  const writer = await agent.token('laboratory', 'write');
  assert.equal((await post(200, 'Observation', B.result('Iron'), { token: writer, 'if-none-exist': 'identifier=U1' })).text, '');
  await post(403, 'Observation', B.result('Iron'), { token: writer, 'if-none-exist': 'code:text=urate' });
  await post(412, 'Observation', B.result('Iron'), { 'if-match': 'W/"1"' });
  const stale = { resource: B.result('Iron'), request: { method: 'PUT', url: 'Observation/1', ifMatch: 'W/"1"' } };
  await send('transaction', [create(B.result('Zinc')), stale], 412);
}

async function wrappers() {
  const { subject } = B.result('Iron');
  const letter = (attachment) => ({ resourceType: 'DocumentReference', status: 'current', subject, content: [{ attachment }] });
  const linked = await post(201, 'DocumentReference', letter({ url: 'https://ehr.example/Binary/77' }));
  assert.equal(linked.headers.get('x-warning'), 'link_only');
  const flawed = await post(201, 'Observation', { ...B.result('Copper'), valueQuantiy: {} }, { prefer: 'return=OperationOutcome' });
  assert.equal(flawed.headers.get('x-warning'), 'invalid');
  assert.match(flawed.text, /R4 has no 'valueQuantiy'/);
  const withdrawal = { resourceType: 'Observation', id: 'never-written', status: 'entered-in-error', code: { text: 'Tin' }, subject };
  assert.match((await post(422, 'Observation', withdrawal)).text, /nothing_withdrawn/);
  await post(201, 'Observation', { ...withdrawal, status: 'final' });
  await post(201, 'Observation', withdrawal);
  const anothers = await post(422, 'DocumentReference', letter({ data: readFileSync(input('cda.xml'), 'base64') }));
  assert.match(anothers.text, /patient_other/);
  const meta = { security: [{ system: 'http://terminology.hl7.org/CodeSystem/v3-Confidentiality', code: 'R' }] };
  const file = { resourceType: 'Binary', meta, contentType: 'application/pdf', securityContext: subject, data: btoa('%PDF-1.4') };
  const { entry } = await get(`Bundle/${(await post(201, 'Binary', file)).body.id}`);
  assert.deepEqual(entry[0].resource.meta.security, meta.security);
  assert.doesNotMatch(await B.chart(), /Iron|Zinc|Sodium/);
}

async function damagedInput() {
  const entry = ['Cobalt', 'Selenium'].map((text) => create(B.result(text)));
  const bundle = (more) => JSON.stringify({ resourceType: 'Bundle', type: 'transaction', entry, ...more });
  const file = { resourceType: 'Binary', securityContext: B.subject, data: btoa('%PDF-1.5') };
  const proposal = { resourceType: 'Consent', status: 'proposed', patient: B.subject, organization: [{ display: 'h1' }] };
  const exporter = { token: await agent.token('an exporter', 'write,ask') };
  for (const [path, body, cause] of [
    ['', bundle().replace(/\]\}$/, ',]}'), /line 1/],
    ['', bundle().replace('"Observation"}', '"Observation",}'), /line 1/],
    ['', bundle({ entry: entry[0] }), /Bundle.entry: .* is of a type/],
    ['', bundle({ entry: Array(50_001).fill({}) }), /fhir_resources/],
    ['', bundle().replace('"entry"', '"entries"'), /no 'entries'/],
    ['', bundle().replace('"entry"', '"entry":[],"entry"'), /two members 'entry'/],
    ['', bundle().replace('"resource"', '"resourse"'), /no 'resourse'/],
    ['', bundle({ entry: [entry[0], { request: entry[1].request }] }), /'resource' is missing/],
    ['Binary', { ...file, meta: { securty: [{ code: 'R' }] } }, /no 'securty'/],
    ['Consent', JSON.stringify(proposal).replace('"patient"', '"patient":{},"patient"'), /two members 'patient'/],
  ])
    assert.match((await post(400, path, body, exporter)).text, cause);
  const undated = { ...proposal, provision: { period: { end: 'next week' } } };
  assert.match((await post(422, 'Consent', undated, exporter)).text, /period\.end/);
  assert.doesNotMatch(await B.chart(), /Cobalt|Selenium/);
}

async function savedVariants() {
  const text = JSON.stringify(JSON.parse(B.text('link-b')), null, 2);
  const wide = () => Buffer.from(`\ufeff${text}`, 'utf16le');
  for (const body of [
    `\ufeff${text}`,
    text.replaceAll('\n', '\r\n'),
    text.replaceAll('\n', '\r'),
    wide(),
    wide().swap16(),
    wide().subarray(2),
  ]) {
    const answer = (await post(200, '', body)).body;
    assert.deepEqual(statuses(answer), [200, 200]);
    for (const { response } of answer.entry) await get(response.location);
  }
  assert.match((await post(400, '', Buffer.from(text, 'latin1'))).text, /not UTF-8/);
  assert.match((await post(400, '', text.replace(/\]\n\}$/, '],\n}'))).text, /line \d+/);
  assert.match((await post(400, '', gzipSync(text).subarray(0, 50), gzip)).text, /gzip/);
  assert.match((await post(415, '', text, { 'content-encoding': 'br' })).text, /gzip/);
  assert.equal(
    (await agent.must(200, `Patient/${B.id}/$everything`, { token, 'accept-encoding': 'gzip' })).headers.get('content-encoding'),
    'gzip',
  );
  const word = {
    'application/msword': 'd0cf11e0a1b11ae1',
    'application/vnd.openxmlformats-officedocument.wordprocessingml.document': '504b0304',
  };
  for (const [type, magic] of Object.entries(word)) assert.equal(await B.roundTrip(Buffer.from(magic.padEnd(200, '0'), 'hex'), type), type);
  await A.roundTrip(Buffer.from(`\ufeff${readFileSync(input('cda.xml'))}`, 'utf16le'), 'text/xml');
}

async function staffPortal() {
  const doctor = 'dr-chen';
  const address = `http://127.0.0.1:${net.port + 48}`;
  const portal = Object.assign(new Agent(), { net, doctor, base: `${address}/fhir/R4` });
  const api = (path, body, cookie = '') => fetch(`${address}/api/v1/${path}`, { method: 'POST', body, headers: { cookie } });
  const signIn = async () =>
    (await api(`house/sign-in?name=${doctor}`, readFileSync(net.path('passphrase'), 'utf8').trim())).headers
      .get('set-cookie')
      ?.split(';')[0];
  const soon = (holds) => until(String(holds), holds);
  const desk = (...args) => net.of('h2', 'hospital', ...args);
  symlinkSync(net.path(doctor), net.path('doctors', doctor));
  await net.of(B.folder, 'patient', 'visit', '--hospital', 'h2');
  await desk('identifiers', '--system', 'urn:example:h2|H2');
  await desk('name-patient', '--patient', B.identity, '--known-as', 'José Müller', '--born', '1950-02-02');
  await desk('bind-number', '--patient', B.identity, '--number', '4711');
  const grant = await share(net, { patient: B.folder, hospital: 'h1', records: ['2.1'], who: doctor });
  const own = { token: await portal.token('ward', 'read,write') };
  const problems = async (query) => resourcesOf((await portal.must(200, `Condition?${query}`, own)).body).map(({ code }) => code.text);
  assert.doesNotMatch((await portal.must(200, 'metadata')).text, /"create"/);

  let cookie = await signIn();
  assert.deepEqual(await problems('patient.identifier=H2|4711'), ['Gout']);
  assert.deepEqual(await problems('patient.identifier=urn:example:mrn|1001'), ['Gout']);
  assert.deepEqual(await problems(`patient=${C.id}`), []);
  await desk('unbind-number', '--patient', B.identity, '--all');
  assert.deepEqual(await problems('patient.identifier=H2|4711'), []);
  await portal.refused(403, 'only reads', 'Observation', { ...own, method: 'POST', body: B.result('Iron') });
  for (const other of [{ cookie }, { token }]) await portal.refused(401, 'no token', 'Patient', other);
  const underWay = Array.from({ length: 20 }, () => portal.ask('Patient?identifier=H2|4711', own));
  await api('house/sign-out', '', cookie);
  for (const { status } of await Promise.all(underWay)) assert.ok(status === 200 || status === 401, `${status}`);
  await portal.refused(401, 'not signed in', 'Patient', own);
  await portal.refused(401, '未登录', 'Patient', { ...own, 'accept-language': 'zh' });

  cookie = await signIn();
  assert.deepEqual(await problems(`patient=${B.id}`), ['Gout']);
  const second = { token: await portal.token('viewer', 'read') };
  await portal.must(200, 'Patient', second);
  await net.of(doctor, 'doctor', 'token', 'revoke', (await net.of(doctor, 'doctor', 'token', 'list')).tokens.at(-1).id);
  await portal.refused(401, 'revoked', 'Patient', second);
  await net.of(B.folder, 'patient', 'revoke', '--grant', grant);
  await soon(async () => (await problems(`patient=${B.id}`)).length === 0);

  await api('house/sign-out', '', cookie);
  await desk('revoke', '--doctor', `${doctor}.h2`);
  await soon(async () => (await portal.ask('Patient', own)).text.includes('left the hospital'));
  await desk('reinstate', '--doctor', `${doctor}.h2`);
  await soon(signIn);
  await portal.refused(401, 'left the hospital', 'Patient', own);
}

await runAndReset(net, async () => {
  await net.up();
  const { invitation } = await net.of('h1', 'hospital', 'invite', '--role', 'patient');
  await net.of('pat-c', 'patient', 'start', invitation);
  agent = await Agent.start(net, 'dr-lee', net.port + 47);
  const failed = [];
  try {
    token = await agent.token('the hospital', 'read,write');
    A = await Patient.meet('pat-a', 'Nora Vik');
    B = await Patient.meet('pat-b', 'José Müller');
    C = await Patient.meet('pat-c', '王丽华');
    await B.post('link-b');
    await C.post('link-c');
    for (const [name, test] of Object.entries({ ...table, searches, conditions, wrappers, damagedInput, savedVariants, staffPortal })) {
      try {
        await test();
        console.log(`ok      ${name}`);
      } catch (error) {
        failed.push(name);
        console.error(`FAILED  ${name}: ${error.stack}`);
      }
    }
  } finally {
    await agent.stop();
  }
  assert.deepEqual(failed, []);
  await net.down();
});
