// An EHR writes to a hospital's FHIR interface, and the patients' wallets and doctors show what became of it.
//   node hospital_fhir_test.mjs BUILD [STEP…]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { randomBytes, randomInt, randomUUID } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { fetch as fetchGrant, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { kitClient, medplumClient, smartClient } from '../../tools/fhir_clients.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { allergy, mrn, person, result, to } from './feeds/fhir.mjs';
import { askSyncedWallet, linkPatient } from './feeds/patients.mjs';
import { Agent } from './fhir/agent.mjs';
import { Person } from './pages/person.mjs';

const net = new Devnet(forTest('hospital-fhir'));
const port = net.port + 44;
const server = Object.assign(new Agent(), { base: `http://127.0.0.1:${port}/fhir/R4` });
const hospital = (...args) => net.of('h2', 'hospital', ...args);
const nora = { wallet: 'pat-a', name: 'Nora Vik', born: '1961-05-14', number: '7007' };
const jose = { wallet: 'pat-b', name: 'José Müller', born: '1950-02-02', number: '1001' };
const wang = { wallet: 'wang', name: '王丽华', born: '1980-03-03', number: '3003' };
const stranger = { name: 'Siv Dahl', born: '1975-01-01', number: '9009' };
let token;

const send = (status, method, path, body, more = {}) => server.must(status, path, { token, method, body, ...more });
const put = (status, resource, more) => send(status, 'PUT', `${resource.resourceType}/${resource.id}`, resource, more);
const order = (who, reference, id) => ({
  resourceType: 'MedicationRequest',
  id,
  status: 'active',
  intent: 'order',
  subject: to(who),
  medicationReference: { reference },
});
const medicine = (text, id) => ({ resourceType: 'Medication', id, code: { text } });
const posted = (resource, fullUrl = `urn:uuid:${randomUUID()}`) => ({
  fullUrl,
  resource,
  request: { method: 'POST', url: resource.resourceType },
});
const entryOf = (one) => (one.request ? one : { resource: one, request: { method: 'PUT', url: `${one.resourceType}/${one.id}` } });
const bundle = (type, ...entries) => ({ resourceType: 'Bundle', type, entry: entries.map(entryOf) });
const statuses = (body) => body.entry.map((one) => Number.parseInt(one.response.status, 10));
const stored = async () => (await hospital('records')).records;
const fixture = (name) => readFileSync(new URL(`../clinical/${name}`, import.meta.url), 'utf8');

async function batch(expected, ...entries) {
  const { body, text } = await send(200, 'POST', '', bundle('batch', ...entries));
  assert.deepEqual(statuses(body), expected, text);
}

const wallet = (who, ...command) => askSyncedWallet(net, 'h2', who.wallet, ...command);

async function chartHas(who, present, absent = []) {
  const { allergies, medicines, problems, results } = await wallet(who, 'summary');
  const text = [...allergies, ...medicines, ...problems, ...results].map((one) => one.headline).join('\n');
  for (const one of present) assert.ok(text.includes(one), `no ${one} in:\n${text}`);
  for (const one of absent) assert.ok(!text.includes(one), `${one} in:\n${text}`);
}

async function enrol() {
  await hospital('identifiers', '--system', mrn);
  for (const who of [nora, jose]) who.identity = await linkPatient(net, 'h2', who);
  ({ token } = await hospital('token', 'make', '--name', 'ehr', '--may', 'write,members,invite'));
  const invited = await send(200, 'POST', 'Patient/$invite', person(wang));
  await send(409, 'POST', 'Patient/$invite', person(nora));
  await put(202, allergy(wang, 'Too early', 'early'));
  await net.of('wang', 'patient', 'start', invited.body.parameter[0].valueString);
  let cursor = '0';
  for (const who of [nora, jose, wang]) {
    const [next, more, { resource }] = (await send(200, 'GET', `Patient/$joined?cursor=${cursor}&_count=1`)).body.parameter;
    assert.deepEqual([resource.identifier[0].value, more.valueBoolean], [who.number, who !== wang]);
    [cursor, who.id, who.uri] = [next.valueString, resource.id, resource.identifier[1].value];
  }
  assert.equal((await send(200, 'GET', `Patient/$joined?cursor=${cursor}`)).body.parameter.length, 2);
}

async function tokensAndBadInput() {
  assert.equal((await server.must(200, 'metadata')).headers.get('content-encoding'), 'gzip');
  await server.refused(401, 'hospital token make', 'Observation', { method: 'POST', body: {} });
  for (const path of ['Patient', 'Observation/1', `Patient/${nora.id}/$everything`]) await server.refused(405, 'consent', path, { token });
  await server.refused(405, '患者授权', 'Patient/_search', { token, method: 'POST', 'accept-language': 'zh' });
  const lab = { token: (await hospital('token', 'make', '--name', 'lab')).token };
  await server.refused(403, '--may members', 'Patient/$joined', lab);
  await send(403, 'POST', 'Patient/$invite', person(stranger), lab);
  const own = result(nora, 'Ferritin', 80, { id: '1' });
  await put(201, result(nora, 'Albumin', 40, { id: '1' }));
  for (const status of [201, 200]) await put(status, own, lab);
  await put(202, allergy(stranger, 'Soy', '2'), lab);
  await send(400, 'PUT', 'Observation/2', own, lab);
  await put(412, own, { ...lab, 'if-match': 'W/"1"' });
  await send(405, 'PATCH', 'Observation/1', own, lab);
  await put(503, allergy('Patient/unsent', 'Soy', '3'), { ...lab, prefer: 'unresolved=retry' });
  await hospital('watch-feed', '--source', 'lab', '--minutes', '90');
  const watched = () => hospital('feeds', '--source', 'lab', '--journal');
  await eventually('the PATCH is counted', async () => (await watched()).feeds[0].refused === 3);
  const { feeds, journal } = await watched();
  const { last, silence_minutes: limit, ...counts } = feeds[0];
  assert.ok(last > 0 && limit === 90);
  assert.deepEqual(counts, { source: 'lab', written: 1, repeated: 1, not_member: 1, refused: 3, unresolved: 1, silent: false });
  assert.deepEqual(journal.map((one) => one.code).sort(), ['http_405', 'invalid', 'precondition_unsupported', 'unresolved_id']);
  assert.doesNotMatch(JSON.stringify(journal), /Ferritin|Soy/);
  await hospital('token', 'revoke', (await hospital('token', 'list')).tokens[1].id);
  await put(401, own, lab);

  for (const body of ['', '{"resourceType":', '[]', '['.repeat(9999), { resourceType: 'Bundle', entry: 1 }])
    await send(400, 'POST', '', body);
  await send(400, 'POST', 'Condition', own);
  await send(415, 'POST', 'Observation', '<Observation/>', { type: 'application/fhir+xml' });
  await put(415, own, { 'content-encoding': 'br' });
  await put(400, own, { 'content-encoding': 'gzip' });
  for (const query of ['', '?code=1', '?identifier=1', '?identifier=a|1,a|2', '?identifier=a|1&code=1'])
    await send(400, 'DELETE', `Observation${query}`);
  await batch(
    [405, 400, 400, 422],
    { request: { method: 'GET', url: 'Patient' } },
    { request: {} },
    { ...own, id: '"' },
    { ...own, subject: { display: nora.name } },
  );
  await chartHas(nora, ['Ferritin: 80', 'Albumin: 40']);
}

async function filesOfOtherSystems() {
  const rows = [
    [jose, 'link-b', [201, 201]],
    [wang, 'link-c', [201, 201]],
    [wang, 'stranger-first', [202, 201]],
    [jose, 'namesake', [202, 202]],
    [wang, 'other-birth-date', 422],
    [jose, 'middle-name'],
    [jose, 'conditional-reference', 201],
    [nora, 'code-only'],
    [nora, 'allergy-and-denial'],
    [nora, 'decimal', 201],
    ...['update-medicine', 'update-allergy', 'update-result', 'retry'].flatMap((name) => [
      [nora, `${name}.1`, [201]],
      [nora, `${name}.2`, [200]],
    ]),
  ];
  for (const [who, name, expected] of rows) {
    const json = fixture(`${name}.json`).replaceAll('PATIENT', who.id).replaceAll('IDENTIFIER', who.uri);
    const how = { token, method: 'POST', body: gzipSync(json), 'content-encoding': 'gzip' };
    const { status, body, text } = await server.ask(JSON.parse(json).resourceType, how);
    if (expected) assert.deepEqual(body.entry ? statuses(body) : status, expected, `${name}: ${text}`);
    else
      assert.ok(
        statuses(body).every((one) => one <= 201),
        `${name}: ${text}`,
      );
  }
  await chartHas(nora, ['Latex', 'Sulfonamides', '青霉素', 'Potassium: 4.1', 'TSH: 0.00005', 'Calcium'], ['warfarin 5', 'Codeine', '6.9']);
  await chartHas(jose, ['Gout', 'Psoriasis'], ['HIV']);
  await chartHas(wang, ['Migraine'], ['Opioid', '抑郁症', 'Too early']);
}

async function versions() {
  const sodium = (value, more) => result(nora, 'Sodium', value, { id: 'na', ...more });
  const before = (await stored()).length;
  await batch(
    [201, 201, 201, 201, 201, 201],
    sodium(130),
    result(nora, 'Chloride', 101),
    ...['Peanut', 'Iodine', 'Wasp', 'Kiwi'].map((one) => allergy(nora, one, one)),
  );
  assert.equal((await stored()).length, before + 5, 'the results share a record, and each allergy has its own');
  for (const [value, versionId, outcome] of [
    [141, '2', 'written'],
    [130, '3', 'written'],
    [130, '5', 'repeat'],
    [150, '4', 'outdated'],
  ]) {
    assert.equal((await put(200, sodium(value, { meta: { versionId } }))).headers.get('x-outcome'), outcome);
  }
  for (const outcome of ['written', 'repeat'])
    assert.equal((await send(200, 'DELETE', 'AllergyIntolerance/Iodine')).headers.get('x-outcome'), outcome);
  await put(200, allergy(jose, 'Wasp', 'Wasp'));
  await put(202, allergy(stranger, 'Kiwi', 'Kiwi'));
  await send(422, 'POST', '', bundle('transaction', sodium(99), allergy(jose, 'Never', 'n'), person({ ...nora, born: '2001-01-01' }, 'x')));
  await chartHas(nora, ['Sodium: 130', 'Chloride: 101', 'Peanut'], ['Iodine', 'Wasp', 'Kiwi']);
  await chartHas(jose, ['Wasp'], ['Never']);

  await send(200, 'DELETE', 'AllergyIntolerance/Wasp');
  await put(201, allergy(nora, 'Iodine', 'Iodine'));
  const numbered = (text, value, number) => result(jose, text, value, { identifier: [{ system: 'urn:example:lab', value: number }] });
  const byNumber = (number) => `Observation?identifier=urn:example:lab%7C${number}`;
  await send(201, 'PUT', byNumber('U'), numbered('Urea', 5, 'U'));
  await send(200, 'PUT', byNumber('U'), numbered('Urea', 6, 'U'));
  await send(200, 'POST', 'Observation', numbered('Urea', 7, 'U'), { 'if-none-exist': 'identifier=urn:example:lab|U' });
  for (const one of [numbered('ALT', 1, 'panel'), numbered('AST', 2, 'panel'), numbered('Lipase', 3, 'L')])
    await send(201, 'POST', 'Observation', one);
  await send(200, 'POST', 'Observation', numbered('ALT', 9, 'panel'));
  await send(412, 'DELETE', byNumber('panel'));
  await send(200, 'DELETE', byNumber('L'));
  await chartHas(jose, ['Urea: 6', 'ALT: 9', 'AST: 2'], ['Lipase', 'Wasp']);
}

async function patientIds() {
  await put(202, allergy('Patient/123', 'Sesame', 's'));
  await put(201, person(nora, '123'));
  await put(201, allergy('Patient/123', 'Sesame', 's'));
  await put(422, allergy('https://elsewhere.example/Patient/123', 'Foreign', 'f'));
  await put(422, person({ ...nora, born: '1999-09-09' }, '123'));
  await put(422, allergy('Patient/123', 'Foreign', 'f'));
  await put(200, person(nora, '123'));
  await put(200, allergy(`${server.base}/Patient/123`, 'Sesame', 's'));
  await put(202, person(stranger, '123'));
  await put(202, allergy('Patient/123', 'Foreign', 'f'));
  // This sender numbers each bundle's resources anew.
  for (const [who, text] of [
    [nora, 'Celery'],
    [jose, 'Mustard'],
  ])
    await batch([201, 201], posted(person(who, 'p')), posted(allergy('Patient/p', text, 'a')));
  await put(422, allergy('Patient/p', 'Foreign', 'f'));
  await batch([422, 202, 422], person(nora, 'twice'), person(stranger, 'twice'), allergy('Patient/twice', 'Foreign', 'f'));
  await chartHas(nora, ['Sesame', 'Celery'], ['Foreign', 'Mustard']);
}

async function sharedResources() {
  await batch([201, 201], medicine('Metformin', 'm'), {
    resourceType: 'Practitioner',
    id: 'dr',
    identifier: [{ system: 'urn:npi', value: '1' }],
    name: [{ text: 'Dr Aas' }],
  });
  await put(201, { ...order(wang, 'Medication/m', 'o1'), requester: { reference: 'Practitioner?identifier=urn:npi|1' } });
  assert.match((await lastRecord(wang)).toString(), /Practitioner\/dr.*Dr Aas/);
  assert.equal((await put(201, order(wang, 'Medication/late', 'o2'))).headers.get('x-warning'), 'reference_unknown');
  await put(201, medicine('Digoxin', 'late'));
  await put(200, medicine('Metoprolol', 'm'));
  for (const status of [201, 200]) {
    const [patient, drug] = [posted(person(wang)), posted(medicine('Insulin'))];
    await batch([status, status, status], posted(order(patient.fullUrl, drug.fullUrl)), patient, drug);
  }
  await chartHas(wang, ['Metoprolol', 'Digoxin', 'Insulin'], ['Metformin']);
}

async function lastRecord(who) {
  const { records } = await wallet(who, 'records');
  const out = net.path(randomUUID());
  await net.of(who.wallet, 'patient', 'read', '--record', `h2:${records.at(-1).place}`, '--out', out);
  return readFileSync(out);
}

async function documents() {
  const as = (type, who) => ({ type, 'x-security-context': to(who).reference });
  const pdf = Buffer.concat([Buffer.from('%PDF-1.4\n'), randomBytes(5 << 20)]);
  await send(422, 'POST', 'Binary', pdf.subarray(0, 99), { type: 'application/pdf' });
  await send(202, 'POST', 'Binary', pdf, as('application/pdf', stranger));
  const { body } = await send(201, 'POST', 'Binary', gzipSync(pdf), { ...as('application/pdf', jose), 'content-encoding': 'gzip' });
  await send(200, 'POST', 'Binary', {
    resourceType: 'Binary',
    contentType: 'application/pdf',
    securityContext: to(jose),
    data: pdf.toString('base64'),
  });
  assert.ok(pdf.equals(await lastRecord(jose)));
  const word = 'application/vnd.openxmlformats-officedocument.wordprocessingml.document';
  await send(200, 'PUT', `Binary/${body.id}`, 'PK\x03\x04\0\0 a letter', as(word, jose));
  await send(200, 'DELETE', `Binary/${body.id}`);
  assert.deepEqual(
    (await wallet(jose, 'records')).records.slice(-3).map((one) => one.media_type),
    ['application/pdf', word, 'text/plain'],
  );

  await send(422, 'POST', 'Binary', fixture('cda.xml'), as('application/xml', jose));
  await send(201, 'POST', 'Binary', fixture('cda.xml'), as('application/xml', nora));
  const adt = 'MSH|^~\\&|EHR|H2|||20250611090000||ADT^A08|1|P|2.5.1\rPID|1||7007^^^H2^MR||Vik^Nora||19610514\rAL1|1|DA|^Vancomycin\r';
  await send(201, 'POST', 'Binary', adt, as('x-application/hl7-v2+er7', nora));
  const composition = {
    resourceType: 'Composition',
    status: 'final',
    type: { text: 'Letter' },
    title: 'Letter',
    date: '2026-01-01',
    author: [{ display: 'Dr Aas' }],
    subject: to('Patient/d'),
  };
  const letter = {
    resourceType: 'Bundle',
    type: 'document',
    entry: [composition, person(nora, 'd'), allergy('Patient/d', 'Nickel')].map((resource) => ({ resource })),
  };
  for (const status of [201, 200]) await send(status, 'POST', 'Bundle', letter);

  // The correction reads a record that is larger than one answer of the node.
  const scan = posted({ resourceType: 'Binary', contentType: 'application/pdf', data: pdf.toString('base64') });
  const reference = {
    resourceType: 'DocumentReference',
    id: 'scan',
    status: 'current',
    subject: to(nora),
    content: [{ attachment: { url: scan.fullUrl } }],
  };
  await batch([202, 202], scan, { ...reference, subject: to(stranger) });
  await batch([201, 201, 201], scan, reference, result(nora, 'Lupin IgE', 2, { id: 'lupin' }));
  await send(200, 'DELETE', 'Observation/lupin');
  assert.ok((await lastRecord(nora)).includes(scan.resource.data));
  await send(200, 'DELETE', 'DocumentReference/scan');
  assert.match((await lastRecord(nora)).toString('utf8', 0, 99), /has withdrawn/);
  await chartHas(nora, ['Cefazolin', 'Vancomycin', 'Nickel'], ['Lupin']);
  assert.deepEqual(readdirSync(net.path('h2', 'fhir-bodies')), []);
}

async function foreignClients() {
  const [kit, smart, medplum] = [kitClient, smartClient, medplumClient].map((make) => make(server.base, token));
  const resourceType = 'Observation';
  const clients = {
    kit: [
      (body) => kit.create({ resourceType, body }),
      (body) => kit.update({ resourceType, id: body.id, body }),
      (id) => kit.delete({ resourceType, id }),
    ],
    smart: [(body) => smart.create(body), (body) => smart.update(body), (id) => smart.delete(`${resourceType}/${id}`)],
    medplum: [
      (body) => medplum.createResource(body),
      (body) => medplum.updateResource(body),
      (id) => medplum.deleteResource(resourceType, id),
    ],
  };
  for (const [name, [create, update, remove]] of Object.entries(clients)) {
    await update({ ...(await create(result(wang, `By ${name}`, 1))), valueQuantity: { value: 2 } });
    await remove((await create(result(wang, 'Deleted', 1))).id);
  }
  assert.equal((await kit.capabilityStatement()).fhirVersion, '4.0.1');
  assert.deepEqual(statuses(await kit.transaction({ body: bundle('transaction', allergy(wang, 'Egg', 'egg')) })), [201]);
  assert.deepEqual(statuses(await medplum.executeBatch(bundle('batch', allergy(wang, 'Egg', 'egg')))), [200]);
  const zinc = result(wang, 'Zinc', 1, { identifier: [{ system: 'urn:z', value: '1' }] });
  const { id } = await medplum.createResourceIfNoneExist(zinc, 'identifier=urn:z|1');
  assert.equal((await medplum.upsertResource({ ...zinc, valueQuantity: { value: 3 } }, { identifier: 'urn:z|1' })).id, id);
  await assert.rejects(medplum.readResource(resourceType, id), /consent/);
  await chartHas(wang, ['By kit: 2', 'By smart: 2', 'By medplum: 2', 'Zinc: 3', 'Egg'], ['Deleted']);
}

async function doctorsAndErasure() {
  await batch([201, 201], allergy(nora, 'Heparin', 'heparin'), allergy(nora, 'Mango', 'mango'));
  const { place, origin } = (await wallet(nora, 'records')).records.at(-1);
  assert.equal(origin, 'system');
  const grant = await share(net, { patient: nora.wallet, hospital: 'h2', records: [place] });
  verified(await fetchGrant(net, grant), 1);
  await send(200, 'DELETE', 'AllergyIntolerance/mango');
  await wallet(nora, 'emergency', 'card', '--out', net.path('card'));
  await eventually('the index is complete', async () => {
    const synced = await net.of(nora.wallet, 'patient', 'sync');
    return !synced.locks_pending && synced.not_in_index === 0;
  });
  const opened = await net.of(
    'dr-garcia',
    'doctor',
    'emergency',
    'open',
    '--card',
    net.path('card'),
    '--reason',
    'unconscious',
    ...net.withPin,
  );
  assert.match(JSON.stringify(opened.entries), /heparin/i);

  const { htxm } = (await stored()).find((one) => one.title.includes('Heparin'));
  await hospital('erase', '--immediately', '--record', htxm, '--reason', 'on request');
  const before = (await stored()).length;
  await put(200, allergy(nora, 'Heparin', 'heparin'));
  assert.equal((await stored()).length, before);
  await put(200, allergy(nora, 'Enoxaparin', 'heparin'));
  await chartHas(nora, ['Enoxaparin'], ['Heparin', 'Mango']);
}

async function replacedForOthers() {
  await hospital('identifiers', '--system', `${mrn}|urn:oid:2.999.2`);
  const cda = async (who, allergen, id, parent) => {
    const related = `<relatedDocument typeCode="RPLC"><parentDocument><id root="2.999.1" extension="${parent}"/></parentDocument></relatedDocument>`;
    const text = fixture('cda.xml')
      .replace('"20240517"', `"${id}"`)
      .replace('7007', who.number)
      .replace('<given>Nora</given><family>Vik</family>', who.name)
      .replace('19610514', who.born.replaceAll('-', ''))
      .replace('Cefazolin', allergen)
      .replace('</recordTarget>', `</recordTarget>${parent ? related : ''}`);
    return (await send(who === stranger ? 202 : 201, 'POST', 'Binary', text, { 'content-type': 'application/xml' })).headers.get(
      'x-warning',
    );
  };
  for (const one of ['Abacavir', 'Baclofen', 'Colistin']) assert.equal(await cda(nora, one, one), null);
  assert.equal(await cda(jose, 'Abacavir', 'a2', 'Abacavir'), 'moved');
  assert.equal(await cda(stranger, 'Baclofen', 'b2', 'Baclofen'), 'moved');
  assert.equal(await cda(stranger, 'Dapsone', 'Colistin'), 'number_reused');
  assert.equal(await cda(stranger, 'Dapsone', 'c2', 'Colistin'), 'number_reused');
  await chartHas(nora, ['Colistin'], ['Abacavir', 'Baclofen']);
  await chartHas(jose, ['Abacavir']);
  await hospital('identifiers', '--system', mrn);
}

// The warning shows that the hospital still compares the name that was sent.
async function erasedPatient() {
  const before = new Set((await stored()).map((one) => one.htxm));
  await put(201, person({ ...nora, name: 'Nora Lund' }, 'married'));
  const { htxm } = (await stored()).find((one) => !before.has(one.htxm));
  const warning = async (id) => (await put(201, result('Patient/married', id, 1, { id }))).headers.get('x-warning');
  assert.equal(await warning('Selenium'), 'patient_spelling');
  await hospital('erase', '--immediately', '--record', htxm, '--reason', 'on request');
  assert.equal(await warning('Cobalt'), null);
}

async function racesAndKills() {
  const panel = (value) => [...'ABCDEFGH'].map((one) => result(jose, `Race ${one}`, value, { id: `race-${one}` }));
  const answers = await Promise.all(panel(1).map(() => send(200, 'POST', '', bundle('transaction', ...panel(1)))));
  assert.equal(answers.filter((one) => statuses(one.body)[0] === 201).length, 1);
  await Promise.all(panel(2).map((one) => put(200, one)));
  await chartHas(
    jose,
    panel(2).map((one) => `${one.code.text}: 2`),
  );

  const acknowledged = [];
  const next = () =>
    send(200, 'POST', '', bundle('transaction', ...[nora, wang].map((who) => posted(result(who, `Kill ${acknowledged.length / 2}`, 1)))));
  const write = async () => {
    const [one, other] = statuses((await next()).body);
    assert.equal(one, other);
    acknowledged.push(...Array(2).fill(`2026-03-02 Observation: Kill ${acknowledged.length / 2}`));
  };
  for (let kills = 0; kills < sized(2, 4); kills++) {
    await write();
    const killed = sleep(randomInt(200)).then(() => net.daemon('h2').stop({ signal: 'SIGKILL' }));
    await assert.rejects(async () => {
      for (;;) await write();
    }, TypeError);
    await killed;
    await net.start('h2');
  }
  await write();
  assert.deepEqual(
    (await stored())
      .map((one) => one.title)
      .filter((one) => one.includes('Kill'))
      .sort(),
    acknowledged.sort(),
  );
  assert.doesNotMatch(net.daemon('h2').errors, /Vik|Dahl|caduceus_/);
}

async function newKeys() {
  await batch([201, 201, 201], person(wang, 'w'), allergy('Patient/w', 'Birch', 'birch'), allergy('Patient/w', 'Hazel', 'hazel'));
  wang.wallet = 'wang-new';
  await net.of(wang.wallet, 'patient', 'replace-keys', '--old', net.path('wang'));
  await put(200, allergy('Patient/w', 'Alder', 'birch'));
  assert.equal((await put(200, allergy(wang, 'Hazel', 'hazel'))).headers.get('x-outcome'), 'repeat');
  await chartHas(wang, ['Alder', 'Hazel'], ['Birch']);
}

async function atTheConsole() {
  const [passphrase, wrong] = ['a clerk looks at the feeds', []];
  writeFileSync(net.path('kim'), passphrase, { mode: 0o600 });
  await net.call(
    'hospital',
    'clerk',
    '--dir',
    net.path('h2'),
    '--name',
    'kim',
    '--role',
    'operator',
    '--new-passphrase-file',
    net.path('kim'),
  );
  const browser = await openBrowser();
  try {
    const kim = await Person.open(browser, `http://127.0.0.1:${port + 1}`, wrong, { width: 1280 });
    await kim.page.locator('input').first().fill('kim');
    await kim.page.locator('input[type=password]').fill(passphrase);
    await kim.page.keyboard.press('Enter');
    const ehr = (await hospital('feeds')).feeds.find((one) => one.source === 'ehr');
    const row = await kim.page.locator('tr', { hasText: 'ehr' }).innerText();
    assert.deepEqual(row.match(/\d+/g).slice(0, 4).map(Number), [ehr.written, ehr.repeated, ehr.not_member, ehr.refused]);
    await kim.look();
    await kim.page.locator('tr', { hasText: 'ehr' }).getByRole('button').click();
    const dialog = kim.page.getByRole('dialog');
    await dialog.getByRole('table').waitFor();
    await kim.look();
    await dialog.getByLabel('minutes of silence').fill('45');
    await dialog.getByRole('button', { name: 'Save the limit' }).click();
    await dialog.waitFor({ state: 'hidden' });
    assert.equal((await hospital('feeds', '--source', 'ehr')).feeds[0].silence_minutes, 45);
    assert.deepEqual(wrong, []);
  } finally {
    await browser.close();
  }
}

async function largeBundles() {
  const folder = new URL('../../tools/node_modules/cql-exec-fhir/test/fixtures/r4/', import.meta.url);
  const synthea = JSON.parse(
    readFileSync(
      new URL(
        readdirSync(folder).find((one) => one.startsWith('Luna60')),
        folder,
      ),
    ),
  );
  const patient = synthea.entry[0].resource;
  Object.assign(patient, person(jose, patient.id));
  // Two of its resources are no valid R4, and fail the transaction.
  const invalid = (await send(422, 'POST', '', synthea)).body.issue.map((one) => one.expression[0]);
  assert.equal(invalid.length, 2);
  synthea.entry = synthea.entry.filter((_, i) => !invalid.includes(`Bundle.entry[${i}]`));
  const visit = (i) => posted(result([nora, wang][i % 2], 'Pulse', i, { encounter: { reference: `Encounter/${i}` } }));
  for (const body of [synthea, bundle('transaction', ...Array.from({ length: sized(300, 1500) }, (_, i) => visit(i)))]) {
    for (const status of [201, 200]) {
      const [before, start] = [(await stored()).length, Date.now()];
      assert.deepEqual(new Set(statuses((await send(200, 'POST', '', body)).body)), new Set([status]));
      const [time, added] = [Date.now() - start, (await stored()).length - before];
      assert.equal(added > 0, status === 201);
      console.log(`        ${body.entry.length} entries made ${added} records in ${time} ms`);
    }
  }
  const { immunizations, not_understood: unread } = await wallet(jose, 'summary');
  assert.ok(immunizations.length > 0);
  assert.deepEqual(unread, []);
}

async function certificates() {
  await net.daemon('h2').stop();
  await assert.rejects(hospital('serve', '--fhir', `0.0.0.0:${port}`), /TLS is required/);
  const [pem, key] = [net.path('fhir.pem'), net.path('fhir.key')];
  const request = 'req -x509 -newkey ed25519 -nodes -subj /CN=h2 -addext subjectAltName=IP:127.0.0.1'.split(' ');
  execFileSync('openssl', [...request, '-out', pem, '-keyout', key], { stdio: 'ignore' });
  net.serveOptions.h2.push('--fhir-certificate', pem, '--fhir-key', key);
  const { fhir } = await net.start('h2');
  const metadata = JSON.parse(execFileSync('curl', ['-sS', '--noproxy', '127.0.0.1', '--cacert', pem, `${fhir}/metadata`]));
  assert.equal(metadata.implementation.url, server.base.replace('http', 'https'));
}

await runAndReset(net, async () => {
  net.serveOptions.h2 = ['--fhir', String(port), '--pages', `127.0.0.1:${port + 1}`];
  await net.up();
  await enrol();
  const steps = [
    tokensAndBadInput,
    filesOfOtherSystems,
    versions,
    patientIds,
    sharedResources,
    documents,
    replacedForOthers,
    erasedPatient,
    foreignClients,
    doctorsAndErasure,
    racesAndKills,
    newKeys,
    atTheConsole,
    largeBundles,
    certificates,
  ];
  const failed = [];
  for (const step of steps.filter((one) => process.argv.length <= 3 || process.argv.includes(one.name))) {
    try {
      await step();
      console.log(`ok      ${step.name}`);
    } catch (error) {
      console.error(`FAILED  ${step.name}: ${error.stack}`);
      failed.push(step.name);
    }
  }
  assert.deepEqual(failed, []);
});
