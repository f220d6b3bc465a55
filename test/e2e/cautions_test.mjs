// Whichever way an entry is read, it says that a feed sent it, or that it may be out of date: by FHIR id, in JSON,
// and on a device that has been closed for a day. After a late undo of leaving, Home says what has ended.
//   node cautions_test.mjs BUILD      SCREENSHOTS=DIRECTORY saves each screen
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { until } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { consent, namesOf } from './consents.mjs';
import { linkPatient } from './feeds/patients.mjs';
import { Agent, resourcesOf } from './fhir/agent.mjs';
import { goToDay } from './notes.mjs';
import { runWithPhones } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('cautions'));
const app = (...args) => net.of('pat-a', 'patient', ...args, '--lang', 'en');
const doctor = (who, ...args) => net.of(who, 'doctor', ...args, '--patient', net.card, '--lang', 'en');
const cautionsOn = ({ meta }) => (meta.tag ?? []).filter((one) => one.system === 'caduceus:caution').map((one) => one.code);

async function prepare() {
  await net.of('h1', 'hospital', 'identifiers', '--system', 'urn:example:mrn|H1');
  await linkPatient(net, 'h1', { wallet: 'pat-a', name: 'Rosa Lindqvist', born: '1953-04-18', number: '7007' });
  const { token } = await net.of('h1', 'hospital', 'token', 'make', '--name', 'ehr');
  const hospital = Object.assign(new Agent(), { base: `http://127.0.0.1:${net.pagesPort('pat-a')}/fhir/R4` });
  const patient = { identifier: { system: 'urn:example:mrn', value: '7007' } };
  const body = { resourceType: 'AllergyIntolerance', id: '1', patient, code: { text: 'Latex' } };
  await hospital.must(201, 'AllergyIntolerance/1', { token, method: 'PUT', body });
  await doctor('dr-lee', 'prescribe', '--medicine', 'Warfarin', '--dosage', '1 tablet daily');
  await until('the patient has both', async () => (await app('records')).records.length >= 2);
  await app('visit', '--hospital', 'h3');
  await consent(net, 'dr-garcia', 'pat-a', { options: ['--follow'] });
  await until('the doctor has the allergy', async () => namesOf((await doctor('dr-garcia', 'chart')).summary.allergies).join() === 'Latex');
}

async function inJson() {
  const { records, footnotes, gaps } = await doctor('dr-garcia', 'timeline');
  assert.deepEqual([footnotes, gaps], [[], []], 'that a feed can misfile an entry is no fact about this patient');
  assert.deepEqual(records.map((one) => one.origin).sort(), ['doctor', 'system']);
}

async function byFhirId() {
  await net.daemon('dr-okafor').stop();
  const agent = await Agent.start(net, 'dr-garcia', net.pagesPort('dr-okafor'));
  try {
    const token = await agent.token('ward', 'read,write');
    const get = (path, more) => agent.must(200, path, { token, connection: 'close', ...more });
    const search = async (query) => resourcesOf((await get(query)).body);
    const [{ id: patient }] = await search('Patient');
    const [allergy] = await search(`AllergyIntolerance?patient=${patient}`);
    const address = `AllergyIntolerance/${allergy.id}`;
    const record = allergy.meta.source.split('/').at(-1);
    const whole = ['DocumentReference', 'Bundle', 'Binary'].map((type) => `${type}/${record}`);
    for (const path of [address, `${address}/_history/${allergy.meta.versionId}`, ...whole])
      assert.deepEqual(cautionsOn((await get(path)).body), ['from-system'], path);
    assert.deepEqual((await search(`${address}/_history`)).map(cautionsOn), [['from-system']]);
    assert.equal((await get(`Binary/${record}`, { accept: '*/*' })).headers.get('x-record-caution'), 'from-system');

    const [order] = await search(`MedicationRequest?patient=${patient}`);
    const { body, headers } = await get(`MedicationRequest/${order.id}`);
    assert.deepEqual(cautionsOn(body), []);
    await doctor('dr-lee', 'stop', '--entry', 'warfarin', '--reason', 'bleeding');
    const stopped = await until('a client with a copy of the order learns of the stop', async () => {
      const answer = await agent.ask(`MedicationRequest/${order.id}`, { token, 'if-none-match': headers.get('etag') });
      return answer.status === 200 && answer.body;
    });
    assert.deepEqual([stopped.status, cautionsOn(stopped)], ['active', ['may-not-be-current']]);

    const post = async (resource) => {
      const answer = await agent.must(201, resource.resourceType, { token, method: 'POST', body: resource });
      return async () => (await get(answer.headers.get('location'))).body;
    };
    const [stop] = await search(`MedicationStatement?patient=${patient}&status=stopped`);
    await post({ ...stop, meta: undefined, statusReason: [{ text: 'bleeding and falls' }] });
    assert.deepEqual(cautionsOn((await get(`MedicationRequest/${order.id}`)).body), ['may-not-be-current'], "a stop's update still stops");
    const renewal = await post({ ...stopped, id: undefined, identifier: undefined, medicationCodeableConcept: { text: 'Apixaban' } });
    assert.deepEqual(cautionsOn(await renewal()), [], 'a copy takes no caution over');
    const update = await post({ ...allergy, patient: { reference: `Patient/${patient}` }, criticality: 'low' });
    assert.deepEqual(cautionsOn(await update()), [], "a doctor's update takes no caution over");
    const newest = await post({ ...(await update()), criticality: 'high' });
    assert.deepEqual([await update(), await newest()].map(cautionsOn), [['may-not-be-current'], []]);

    const about = { status: 'final', subject: { reference: `Patient/${patient}` }, effectiveDateTime: '2026-12-01' };
    const result = { resourceType: 'Observation', id: 'k', ...about, code: { text: 'Potassium' }, valueInteger: 7 };
    const panel = { resourceType: 'DiagnosticReport', ...about, code: { text: 'Panel' }, result: [{ reference: 'Observation/k' }] };
    const entry = [result, panel].map((resource) => ({ resource, request: { method: 'POST', url: resource.resourceType } }));
    await agent.must(200, '', { token, method: 'POST', body: { resourceType: 'Bundle', type: 'transaction', entry } });
    await post({ ...(await search(`Observation?patient=${patient}`))[0], status: 'corrected', valueInteger: 4 });
    const [report] = await search(`DiagnosticReport?patient=${patient}`);
    assert.deepEqual((await get(`DiagnosticReport/${report.id}`)).body, report);
    assert.equal((await get(report.result[0].reference)).body.valueInteger, 4);
  } finally {
    await agent.stop();
  }
}

async function look(phone, name) {
  await phone.look();
  if (process.env.SCREENSHOTS)
    await phone.page.screenshot({ path: join(process.env.SCREENSHOTS, `${name}-${phone.words ? 'zh' : 'en'}.png`) });
}

const notice = /Until the app has updated, newer records may be missing|更新完成前，可能缺少较新的病历/;
const gap = /These records were last updated at|这些病历最后更新于/;

async function openOnDay(phone, day) {
  await phone.page.goto(`${net.origin}/wallet/`);
  await phone.field('Your password').waitFor();
  for (const realm of [phone.page, ...phone.page.workers()]) {
    await realm.evaluate((ahead) => {
      const { now } = Date;
      Date.now = () => now() + ahead;
    }, day * 86_400_000);
  }
}

async function theCardDoesNotWaitForASync(phone) {
  await openOnDay(phone, 1);
  const held = [];
  const slow = (request, pass) => (request.method === 'GET' ? pass(request) : new Promise((_, fail) => held.push(fail)));
  await net.whileMeddling(slow, async () => {
    await phone.unlock();
    await phone.sees('Checking for new records');
    assert.equal(await phone.page.locator('.notice.warning').count(), 0, 'nothing is known to be wrong yet');
    await phone.sees(notice);
    await until('the wallet waits for its hospital', () => held.length > 0);
    const answered = await phone.page.evaluate(() => calls.length);
    await phone.to('Emergency');
    await phone.page.locator('.paper-card .qr').waitFor();
    assert.equal(await phone.page.evaluate(() => calls.length), answered, 'the wallet has answered meanwhile');
    await phone.page.goto('about:blank');
  });
  for (const fail of held) fail(new Error('no network'));
}

async function unlockADayLater(phone) {
  await openOnDay(phone, 1);
  const withoutHospitals = (request, pass) => (request.method === 'GET' ? pass(request) : Promise.reject(new Error('no network')));
  await net.whileMeddling(withoutHospitals, async () => {
    await phone.unlock();
    await phone.sees(notice);
    await look(phone, 'home');
    await phone.to('Emergency');
    await phone.seesNoMore(notice);
    const synced = new Date((await phone.lastCall('status')).report.last_sync);
    await phone.sees(new RegExp(`Latex.*(as of ${synced.getDate()} |月${synced.getDate()}日)`));
    await phone.to('Health');
    await phone.sees(notice);
    await phone.sees('Latex');
    await look(phone, 'health');
    assert.match((await phone.lastCall('summary')).report.gaps.join(), gap);
    assert.equal(await phone.page.getByText('Penicillin').count(), 0);
  });
  await phone.seesNoMore(notice);
  await phone.sees('Penicillin');
  await until('the summary has no such gap', async () => !gap.test((await phone.lastCall('summary')).report.gaps.join()));
}

async function afterADay(newPhone, wrong) {
  await app('emergency', 'card', '--new', '--out', net.path('emergency.card'));
  await app('emergency', 'set-details', '--allergies', 'on');
  const { code } = await app('recovery');
  const phones = [];
  for (const locale of sized(['en-GB'], ['en-GB', 'zh-CN'])) {
    const phone = await Tab.open(net, await newPhone({ locale }), wrong);
    await phone.recover(code);
    await until('the phone has synced', async () => (await phone.lastCall('status')).report.last_sync);
    assert.equal(await phone.page.getByText(notice).count(), 0);
    await phone.page.goto('about:blank');
    phones.push(phone);
  }
  assert.doesNotMatch((await app('summary')).gaps.join(), gap);
  await net.waitForSup(await goToDay(net, 1));
  await doctor('dr-lee', 'allergy', '--substance', 'Penicillin');

  const offline = await app('summary', '--offline');
  assert.deepEqual([namesOf(offline.allergies), offline.is_complete], [['Latex'], false]);
  assert.match(offline.gaps.join(), gap);
  assert.match((await app('summary', '--offline', '--proposed', '--inline-ips')).inline_ips, gap);
  assert.match((await app('results', '--offline')).gaps.join(), gap);
  assert.match((await app('show', '--record', offline.allergies[0].record, '--offline')).footnotes.join(), gap);
  assert.doesNotMatch((await app('summary')).gaps.join(), gap);
  for (const phone of phones) {
    await theCardDoesNotWaitForASync(phone);
    await unlockADayLater(phone);
    await phone.page.goto('about:blank');
  }
  return phones;
}

async function afterALateUndo(phones) {
  const before = await app('shared', (await app('grants')).grants[0].grant);
  assert.deepEqual([...new Set(before.records.map((one) => one.record.split(':')[0]))], ['h1']);
  await app('leave', '--hospital', 'h1', '--yes');
  await net.waitForSup(await goToDay(net, 9));
  await until('the hospital is removed', async () => (await app('sync')).standings[0].leave === 'done');
  assert.deepEqual((await app('status')).returns, []);
  await app('leave', '--hospital', 'h1', '--undo');
  for (const phone of phones) {
    await openOnDay(phone, 9);
    await phone.unlock();
    await phone.sees(/Your earlier sharing there has ended|您此前在该院的共享已终止/);
    await look(phone, 'returned');
    await phone.to('Sharing');
    await phone.sees(/Nothing more comes from Riverside|河畔综合医院已关闭、曾从您的账户中移除/);
    assert.doesNotMatch(await phone.page.locator('.grant').innerText(), /Riverside|河畔/);
    await look(phone, 'sharing');
    await phone.page.close();
  }
  assert.equal((await app('status', '--offline')).returns.length, 1);
  const { records } = await app('shared', (await app('grants')).grants[0].grant);
  assert.deepEqual(records, [], 'nothing of h1 is shared any more, and a consent does not cover what its doctor wrote at h3');
  for (const { grant, hospital, records } of (await app('offers')).offers)
    await app('extend', grant, ...(records.length > 0 ? ['--records', records.join()] : ['--hospitals', hospital]));
  await until('the offers have brought the allergies back', async () => {
    await net.of('dr-garcia', 'doctor', 'sync');
    return namesOf((await doctor('dr-garcia', 'chart')).summary.allergies).includes('Penicillin');
  });
  await goToDay(net, 24, []);
  assert.deepEqual((await app('status', '--offline')).returns, []);
}

net.serveOptions.h1 = ['--fhir', net.pagesPort('pat-a')]; // which is free, since the patient has phones
await runWithPhones(net, async (newPhone, wrong) => {
  await prepare();
  await inJson();
  await byFhirId();
  console.log('ok      JSON and FHIR reads by id have the cautions');
  const phones = await afterADay(newPhone, wrong);
  console.log('ok      a device that was closed says so, until it has updated');
  await afterALateUndo(phones);
});
