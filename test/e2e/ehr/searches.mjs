// A record number finds its patient over FHIR and on the command line, and no empty answer comes without a warning.
// A search has what was just written, and none of its sender's markup.
import assert from 'node:assert/strict';
import { medplumClient, smartClient } from '../../../tools/fhir_clients.mjs';
import { Agent, resourcesOf } from '../fhir/agent.mjs';
import { BareBrowser } from './client.mjs';
import { system } from './hospital.mjs';

const allergiesIn = (bundle) => resourcesOf(bundle, 'AllergyIntolerance').map((one) => one.code.text);
const warningsIn = (bundle) =>
  (bundle.entry ?? [])
    .flatMap(({ resource }) => resource.issue ?? [])
    .flatMap((one) => (one.severity === 'warning' ? [one.diagnostics] : []));

export async function searchByNumber(net) {
  const kim = await new BareBrowser(net).signIn('dr-kim');
  const tokenFor = async (known) => (await kim.call('token-make', { name: 'ehr', may: ['read'], known })).json.report.token;
  const token = await tokenFor();
  const portal = Object.assign(new Agent(), { base: `${net.portal}/fhir/R4` });
  const search = async (path, by = token) => (await portal.must(200, path, { token: by })).body;

  // The doctor has never seen these patients, and they share only now.
  await net.share('nora');
  const first = await smartClient(portal.base, token).request(`AllergyIntolerance?patient.identifier=${system}|7007`);
  assert.deepEqual([allergiesIn(first), warningsIn(first)], [['Penicillin'], []]);
  await net.share('omar');
  const second = await medplumClient(portal.base, token).search('AllergyIntolerance', { 'patient.identifier': `${system}|7008` });
  assert.deepEqual(allergiesIn(second), ['Latex']);
  for (const query of ['patient.identifier=H1|7007', 'patient:identifier=H1|7007', 'patient.identifier=7007'])
    assert.deepEqual(allergiesIn(await search(`AllergyIntolerance?${query}`)), ['Penicillin'], query);
  const [nora] = resourcesOf(await search(`Patient?identifier=${system}|7007&birthdate=1961-05-14`));
  assert.equal(nora.birthDate, '1961-05-14');

  const onlyNora = await tokenFor([net.identities.nora]);
  const warnings = new Set();
  for (const [path, by] of [
    ['AllergyIntolerance?patient.identifier=H1|7009'],
    ['AllergyIntolerance?patient.identifier=H1|7010'],
    ['AllergyIntolerance?patient.identifier=H1|7008', onlyNora],
    ['AllergyIntolerance?patient.identifier=H1|7007&patient.birthdate=1961-04-15'],
    ['AllergyIntolerance?patient=the-ehrs-own-id'],
    ['AllergyIntolerance?patient.name=nobody&_summary=count'],
    ['DocumentReference?patient.identifier=H1|7009'],
    ['Patient?identifier=H1|7009'],
    ['Patient?name=nobody'],
  ]) {
    const bundle = await search(path, by);
    assert.deepEqual([resourcesOf(bundle), warningsIn(bundle).length], [[], 1], path);
    warnings.add(warningsIn(bundle)[0]);
  }
  assert.match([...warnings].join('\n'), /^No patient was found[^\n]*$/, 'a token can tell who has joined');
  assert.equal(warningsIn(await search(`AllergyIntolerance?patient=${nora.id},unknown`)).length, 1);
  for (const path of ['AllergyIntolerance?patient.identifier=H1|7007,H1|7010', 'Patient?identifier=H1|7007,H1|7009'])
    assert.equal(warningsIn(await search(path)).length, 1, path);
  assert.deepEqual(warningsIn(await search('Patient?identifier=H1|7007,H1|7008')), []);
  assert.match(warningsIn(await search('AllergyIntolerance?patient.identifier=urn:other|7007')).join(), /system is not declared/);
  assert.equal((await search('Patient?_lastUpdated=ge2999')).entry, undefined);

  await net.of('dr-kim', 'doctor', 'meet', '--patient', net.path('ines', 'card'));
  for (const path of ['AllergyIntolerance?patient.identifier=H1|7009', 'Patient?identifier=H1|7009']) {
    const bundle = await search(path);
    assert.deepEqual([allergiesIn(bundle), warningsIn(bundle).length], [[], 1], path);
  }
  for (const path of [
    'Observation/$lastn',
    'DocumentReference/$docref',
    'Patient/$match',
    'Patient/$summary?identifier=H1|7007',
    '$export',
  ])
    await portal.refused(404, 'is not supported', path, { token });

  // The front desk has mixed two numbers up, and corrects that.
  await net.desk('bind-number', '--patient', net.identities.nora, '--number', '7500');
  assert.deepEqual(allergiesIn(await search('AllergyIntolerance?patient.identifier=H1|7500')), ['Penicillin']);
  await net.desk('unbind-number', '--patient', net.identities.nora, '--number', '7500');
  await net.desk('bind-number', '--patient', net.identities.omar, '--number', '7500');
  assert.deepEqual(allergiesIn(await search('AllergyIntolerance?patient.identifier=H1|7500')), ['Latex']);
  await kim.house('sign-out');

  const find = (...args) => net.of('dr-kim', 'doctor', 'find', '--number', ...args);
  assert.equal((await find('7007', '--born', '1961-05-14', '--name', 'Nora Vik')).patient, net.identities.nora);
  const conflict = await find('7007', '--born', '1961-04-15');
  assert.deepEqual([conflict.outcome, conflict.patient, conflict.name], ['other_birth_date', '', '']);
  await assert.rejects(find('7007', '--born', 'soon'), /YYYY-MM-DD/);
  assert.equal((await net.of('dr-chen', 'doctor', 'find', '--number', '7007')).outcome, 'unknown_system');
  const log = JSON.stringify(await net.desk('staff-log', '--action', 'find-by-number'));
  for (const words of ['dr-kim.h1', 'result=found', 'result=nobody', 'result=conflict']) assert.ok(log.includes(words), log);
  assert.doesNotMatch(log, /\b7010\b/);
}

const active = /<script|onerror|javascript:/;
const allergyWithMarkup = (name, patient) => ({
  resourceType: 'AllergyIntolerance',
  text: {
    status: 'generated',
    div: `<div xmlns="http://www.w3.org/1999/xhtml">${name} <script>a()</script><img src="x" onerror="b()"/><a href="javascript:c()">rash</a></div>`,
  },
  patient,
  code: { text: name },
});
function assertPlainNarrative(text, name, where) {
  assert.ok(text.includes(`>${name} rash</div>`), `${where} lacks ${name}: ${text}`);
  assert.doesNotMatch(text, active, where);
}

export async function readAfterWrite(net) {
  const eva = (...args) => net.of('eva', 'patient', ...args);
  const registered = ['--known-as', 'Eva Lund', '--born', '1970-01-02', '--number', '7600'];
  await eva('start', (await net.desk('invite', '--role', 'patient', ...registered)).invitation);
  const upload = net.file('export.json', JSON.stringify(allergyWithMarkup('Shellfish', { reference: 'Patient/p' })));
  await eva('document', 'add', upload, '--hospital', 'h1', '--title', 'Export');
  assertPlainNarrative((await eva('summary', '--proposed', '--inline-ips')).inline_ips, 'Shellfish', "the patient's IPS");
  await net.share('eva');

  const kim = await new BareBrowser(net).signIn('dr-kim');
  const { token } = (await kim.call('token-make', { name: 'ward', may: ['read'] })).json.report;
  const portal = Object.assign(new Agent(), { base: `${net.portal}/fhir/R4` });
  const get = (path) => portal.must(200, path, { token });
  const feed = Object.assign(new Agent(), { base: `http://127.0.0.1:${net.port + 49}/fhir/R4` });
  const sender = (await net.desk('token', 'make', '--name', 'allergy-clinic')).token;
  const send = async (name) => {
    const body = allergyWithMarkup(name, { identifier: { system, value: '7600' } });
    assert.doesNotMatch((await feed.must(201, 'AllergyIntolerance', { method: 'POST', token: sender, body })).text, active);
  };

  const [{ id }] = resourcesOf((await get(`Patient?identifier=${system}|7600`)).body);
  const search = `AllergyIntolerance?patient=${id}`;
  for (const [name, path] of Object.entries({ Kiwi: search, Iodine: `Patient/${id}/$summary`, Sesame: `Patient/${id}/$everything` })) {
    assertPlainNarrative((await get(path)).text, 'Shellfish', path);
    await send(name);
    assertPlainNarrative((await get(path)).text, name, path);
  }
  await send('Nickel');
  assert.equal(resourcesOf((await get(`DocumentReference?patient=${id}`)).body).length, 5);

  const kiwi = resourcesOf((await get(search)).body).find((one) => one.code.text === 'Kiwi');
  assertPlainNarrative((await get(`AllergyIntolerance/${kiwi.id}`)).text, 'Kiwi', 'a read by id');
  assert.match((await get(`Bundle/${kiwi.meta.source.split('/').at(-1)}`)).text, active, 'a whole record keeps its bytes');
  await kim.house('sign-out');
}
