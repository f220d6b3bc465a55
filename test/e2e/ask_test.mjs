// One consent request for all hospitals: by commands and in Chromium, passed on to a colleague, and for many records.
//   node ask_test.mjs BUILD [FOLDER]    screenshots go to the folder
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { Person } from './pages/person.mjs';
import { Town } from './pages/town.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const net = new Town(forTest('ask'));
const fixtures = join(here, '../../tools/node_modules/cql-exec-fhir/test/fixtures/r4');
const synthea = join(fixtures, 'Johnnie679_Hermiston71_2cd30bd6-3a87-4191-af90-6daa70f58f55.json');
const card = ['--patient', net.card];
const asking = ['ask', ...card, '--purpose', 'treatment', '--hours', '168'];
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const doctor = (...args) => net.of('dr-okafor', 'doctor', ...args);
const colleague = (...args) => net.of('dr-chen', 'doctor', ...args);
const recordsIn = (grants) => grants.flatMap((one) => one.records.map((place) => `${one.hospital}:${place}`)).sort();
const subject = { reference: 'Patient/1' };
const medicine = (text, status, effectiveDateTime) => ({
  resourceType: 'MedicationStatement',
  subject,
  status,
  effectiveDateTime,
  medicationCodeableConcept: { text },
});
const problem = (text) => ({ resourceType: 'Condition', subject, code: { text }, onsetDateTime: '2019-05-01' });
// The results that each doctor adds, and the records that each hospital then grants. The first grant has more than 256.
const results = sized({ 'dr-lee': 260, 'dr-chen': 19, 'dr-garcia': 10 }, { 'dr-lee': 600, 'dr-chen': 255, 'dr-garcia': 142 });
const granted = [results['dr-lee'] + 2, results['dr-chen'] + 1, results['dr-garcia']];
const total = granted.reduce((sum, count) => sum + count);
const held = {};
let written = 0;

async function write(author, ...resources) {
  const files = resources.map((one) => net.file(`${++written}.json`, JSON.stringify(one)));
  const { records } = await net.of(author, 'doctor', 'write', ...card, ...files);
  return records.map((one) => `${net.hospitalOf(author)}:${one.place}`);
}
const allArrived = () => eventually('the wallet has all records', async () => (await patient('records')).records.length === written);

async function ask(options = [], reader = doctor) {
  const { question } = await doctor(...asking, ...options);
  return eventually('the patient sees the request', async () => {
    await reader('sync');
    return (await patient('requests')).requests.find((one) => one.question === question);
  });
}

async function settle() {
  await net.up();
  for (const hospital of ['h1', 'h2', 'h3']) await patient('visit', '--hospital', hospital);
  [held.start] = await write('dr-lee', medicine('Warfarin', 'active', '2016-03-01'));
  [held.stop] = await write('dr-lee', medicine('Warfarin', 'stopped', '2021-06-01'));
  [held.allergy] = await write('dr-chen', { resourceType: 'AllergyIntolerance', patient: subject, code: { text: 'Penicillin' } });
  [held.labelled] = await write('dr-garcia', { ...problem('Depression'), meta: { security: [{ code: 'PSY' }] } });
  [held.excluded] = await write('dr-garcia', problem('Hepatitis'));
  await allArrived();
  assert((await patient('records')).records.some((one) => one.heading === 'Warfarin (stopped)'));
  await patient('exclude', '--record', held.excluded, '--yes');
}

async function refusesBadInput() {
  for (const [options, why] of [
    ['--topics gossip', /must be one of: .*allergies/],
    ['--from 2020-13', /--from and --to/],
    ['--from 2021 --to 2020', /--from and --to/],
    ['--hospital h1 --topics results', /exclude/],
    ...['dr-nobody.h2', 'dr-okafor.h4', '#', 'h1', 'dr-chen.h2#x'].map((name) => [`--colleague ${name}`, /no other doctor/]),
  ]) {
    await assert.rejects(doctor(...asking, ...options.split(' ')), (error) => why.test(error.outcome.err));
  }
  assert.deepEqual((await doctor('grants')).questions, []);
}

async function answersOnce() {
  const { question } = await ask();
  assert.equal((await patient('requests')).requests.length, 1);
  const { records } = await patient('proposal', question);
  assert.equal(records.find((one) => one.record === held.allergy).contents, 'allergies: Penicillin');
  const given = await patient('grant', '--question', question);
  const seen = await doctor('grants');
  assert.deepEqual(recordsIn(seen.grants), [held.start, held.stop, held.allergy]);
  assert(seen.grants.every((one) => one.question === question));
  assert.equal(seen.questions[0].gap, '');
  assert.doesNotMatch(JSON.stringify(seen), /h3|Depression|Hepatitis/);
  await assert.rejects(patient('grant', question), /you have answered/);
  await patient('revoke', given.grant);
  for (const { grant } of seen.grants) await assert.rejects(doctor('fetch', '--grant', grant, '--out', net.path('late')), /grant_revoked/);
}

async function keepsUpdatesWithTheirRecords() {
  const period = ['--topics', 'medicines', '--to', '2017'];
  const { question } = await ask(period);
  await assert.rejects(patient('grant', question, '--without', held.stop), /outdated information/);
  await assert.rejects(patient('grant', question, '--add', 'h2:99.1'), /record_unknown/);
  const one = await patient('grant', question, '--without', held.stop, '--without-updates');
  assert.deepEqual(recordsIn(one.grants), [held.start]);
  const second = (await ask(period)).question;
  const withheld = (await patient('proposal', second)).records.find((row) => row.record === held.stop);
  assert.deepEqual([withheld.proposed, withheld.note], [false, 'You did not share it with this doctor last time.']);
  const both = await patient('grant', second, '--add', `${held.stop},${held.labelled}`);
  assert.deepEqual(recordsIn(both.grants), [held.start, held.stop, held.labelled]);
  for (const { grant } of [both, one]) await patient('revoke', grant);
  const nothing = await ask(['--topics', 'immunizations']);
  await assert.rejects(patient('grant', nothing.question), /no record is chosen/);
  await patient('deny', nothing.question);
  assert.equal((await doctor('grants')).requests[0].state, 'denied');
}

async function warnsOfAnOmittedAllergy() {
  const { question } = await ask(['--topics', 'allergies,medicines']);
  const { err, json } = await net.attemptOf('pat-a', 'patient', 'grant', question, '--without', held.allergy);
  assert.match(err, /The doctor will not see .*: Penicillin\./);
  await patient('revoke', json.grant);
  await patient('revoke', (await patient('grant', (await ask()).question, '--add', held.allergy)).grant); // no longer withheld
}

async function introducesAPatient() {
  const { question, patient: stranger } = await doctor(
    'ask',
    '--patient',
    net.path('pat-b', 'card'),
    '--purpose',
    'surgery',
    '--colleague',
    'dr-chen.h2',
  );
  const isReceived = async () => (await doctor('grants')).passed_on.find((one) => one.question === question).received;
  assert.equal(await isReceived(), false);
  await colleague('sync');
  assert.equal(await isReceived(), true);
  assert((await colleague('patients')).patients.some((one) => one.patient === stranger));

  // The proposal for a Synthea patient leaves out a visit without a reason or a finding, and gives the colleague the patient's own summary.
  const other = (...args) => net.of('pat-b', 'patient', ...args);
  await other('visit', '--hospital', 'h1');
  const writeForOther = (file) => net.of('dr-lee', 'doctor', 'write', '--patient', net.path('pat-b', 'card'), file);
  const { records } = await writeForOther(synthea);
  const visit = { resourceType: 'Encounter', status: 'finished', class: { code: 'AMB' }, subject, period: { start: '2019-01-07' } };
  await writeForOther(net.file('visit.json', JSON.stringify(visit)));
  await eventually('the request and all records are there', async () => {
    await colleague('sync');
    return (await other('requests')).requests.length === 1 && (await other('records')).records.length === records.length + 1;
  });
  const given = await other('grant', question);
  assert.deepEqual([...given.records].sort(), records.map((one) => one.place).sort());
  await colleague('sync');
  await colleague('fetch', '--grant', given.grant, '--out', net.path('synthea'));
  const linesOf = (chart) => ['allergies', 'medicines', 'problems', 'results'].flatMap((key) => chart[key].map((line) => line.text).sort());
  const own = linesOf(await other('summary'));
  assert(own.length > 5 && own.every(Boolean));
  assert.deepEqual(linesOf((await colleague('chart', '--known', stranger)).summary), own);
}

async function answersForManyRecords() {
  const result = (value) => ({
    resourceType: 'Observation',
    subject,
    status: 'final',
    category: [{ coding: [{ code: 'laboratory' }] }],
    code: { text: 'Creatinine' },
    effectiveDateTime: new Date(Date.UTC(2016, 0, 1 + value * 3.6)).toISOString(),
    valueQuantity: { value, unit: 'umol/L' },
  });
  for (const [author, length] of Object.entries(results)) {
    await write(author, ...Array.from({ length }, (_, i) => result(written + i)));
  }
  await allArrived();
  const answer = async () =>
    patient('grant', (await eventually('the request', async () => (await patient('requests')).requests[0])).question);
  const [fetched, given] = await Promise.all([
    doctor(...asking, '--uses', '1', '--wait', '--minutes', '5', '--out', net.path('all')),
    answer(),
  ]);
  assert.deepEqual(
    given.grants.map((one) => one.records.length),
    granted,
  );
  assert.equal(fetched.records.length, total);
}

// The doctor has fetched as often as was allowed, and still has the chart.
async function takesBackAUsedUpConsent(person) {
  await person.follow('Sharing');
  await person.sees('can still read the copies');
  await person.press('Stop sharing');
  await person.sees('can no longer read it.');
  await eventually('the chart is gone', async () => (await doctor('chart', ...card)).summary.read === 0);
}

async function answersAReferralOnAPage(browser) {
  const { question, passed_by: referrer } = await ask(['--colleague', 'dr-chen.h2'], colleague);
  assert.equal(referrer, 'dr-okafor.h4');
  await net.startPages('pat-a');
  const wrong = [];
  let person;
  const look = async (name) => {
    await person.look();
    if (process.argv[3]) await person.page.screenshot({ path: join(process.argv[3], `${name}.png`), fullPage: true });
  };
  for (const screen of [{ locale: 'zh-CN', width: 1280 }, { locale: 'en-GB' }]) {
    await person?.page.close();
    person = await Person.open(browser, net.linkOf('pat-a'), wrong, screen);
    if (screen.locale === 'en-GB') await takesBackAUsedUpConsent(person);
    await person.follow('Answer');
    await person.press('Choose records');
    await person.sees('For 1 week');
    await look(`request-${screen.locale}`);
  }
  await person.sees('Passed on by');
  await person.field('Select all').uncheck();
  await person.field('Select all').check();
  await person.fill('Search these records', 'warfarin');
  await person.page.keyboard.press('Enter'); // must not give consent
  await person.page.getByRole('checkbox', { name: 'stopped' }).uncheck();
  await person.sees(`${(total - 1).toLocaleString('en')} records`);
  await person.press('Share these records');
  await person.sees('confirm that you want to leave them out');
  await look('outdated');
  await person.press('Share these too');
  await person.press('Share these records');
  await person.sees(`You shared ${total.toLocaleString('en')} records`);
  assert.equal(recordsIn((await colleague('grants')).grants.filter((one) => one.question === question)).length, total);
  assert(!(await doctor('grants')).grants.some((one) => one.question === question));

  await net.of('h2', 'hospital', 'revoke', '--doctor', 'dr-chen.h2');
  await eventually('the wallet knows of the dismissal', async () =>
    (await patient('grants')).grants.some((one) => one.dismissed && !/may read/.test(one.sentence)),
  );
  await assert.rejects(doctor(...asking, '--colleague', 'dr-chen.h2'), /no other doctor/);
  await person.follow('See who may read');
  await person.sees('has left their hospital');
  assert.equal(await person.button('Stop sharing').count(), 1);
  await look('sharing');
  await person.press('Stop sharing');
  await person.sees('can no longer read it.');
  assert((await patient('grants')).grants.every((one) => one.revoked && /could read/.test(one.sentence)));
  assert.deepEqual(wrong, []);
}

await runAndReset(net, async () => {
  for (const step of [
    settle,
    refusesBadInput,
    answersOnce,
    keepsUpdatesWithTheirRecords,
    warnsOfAnOmittedAllergy,
    introducesAPatient,
    answersForManyRecords,
  ]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
  const browser = await openBrowser();
  await answersAReferralOnAPage(browser).finally(() => browser.close());
});
