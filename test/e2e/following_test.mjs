// A family doctor has consent for a year. Care goes on elsewhere while the patient's app is closed, and the chart stays true. A
// doctor whose grant does not follow gets corrections and a dated gap. The patient then shares with a ward, and takes records back.
//   node following_test.mjs BUILD
import assert from 'node:assert/strict';
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, fetchAll, namesOf } from './consents.mjs';
import { loseInRestore } from './notes.mjs';

const net = new Devnet(forTest('following'));
const [family, specialist, ward] = ['dr-lee', 'dr-garcia', 'dr-okafor'];
const card = ['--patient', net.path('agnes', 'card')];
const patient = (...args) => net.of('agnes', 'patient', ...args);
const doctor = (who, command, ...args) => net.of(who, 'doctor', command, ...card, ...args);
const chart = async (who) => (await doctor(who, 'chart')).summary;

const system = 'https://h2.example/mrn';
const subject = { reference: 'Patient/p' };
const ofVisit = { subject, encounter: { reference: 'Encounter/e' } };
const person = {
  resourceType: 'Patient',
  id: 'p',
  identifier: [{ system, value: '501' }],
  name: [{ given: ['Agnes'], family: 'Quennell' }],
  birthDate: '1949-07-21',
};
const visit = { resourceType: 'Encounter', id: 'e', status: 'finished', class: { code: 'AMB' }, subject, period: { start: '2025-02-03' } };
const denial = {
  resourceType: 'AllergyIntolerance',
  id: 'a',
  patient: subject,
  recordedDate: '2025-02-03',
  code: { text: 'No known allergy' },
};
const order = (text) => ({
  resourceType: 'MedicationRequest',
  id: text,
  status: 'active',
  intent: 'order',
  ...ofVisit,
  authoredOn: '2025-02-03',
  medicationCodeableConcept: { text },
});
const potassium = (versionId, status, value) => ({
  resourceType: 'Observation',
  id: 'k',
  meta: { versionId },
  status,
  ...ofVisit,
  code: { text: 'Potassium' },
  effectiveDateTime: '2025-02-03',
  valueQuantity: { value, unit: 'mmol/L' },
});

function feed(name, ...resources) {
  mkdirSync(net.path(name));
  for (const one of [person, ...resources]) appendFileSync(net.path(name, `${one.resourceType}.ndjson`), `${JSON.stringify(one)}\n`);
  return net.of('h2', 'hospital', 'import', net.path(name));
}

async function prepare() {
  await net.up();
  await net.of('h2', 'hospital', 'identifiers', '--system', system);
  const known = ['--known-as', 'Agnes Quennell', '--born', person.birthDate, '--number', '501'];
  await patient('start', (await net.of('h2', 'hospital', 'invite', '--role', 'patient', ...known)).invitation);
  await patient('visit', '--hospital', 'h4');
  await feed('first', visit, denial, order('Warfarin'), order('Ramipril'), potassium('1', 'final', 4.1));
  for (const who of [specialist, ward]) await fetchAll(net, who, await consent(net, who, 'agnes'));
  const grants = await consent(net, family, 'agnes', { options: ['--follow'] });
  assert.deepEqual(namesOf((await chart(family)).medicines), ['Ramipril', 'Warfarin']);
  return grants.find((one) => one.hospital.includes('h4')).grant;
}

function expectTrueChart(seen, value) {
  assert.deepEqual([seen.allergies, seen.medicines, seen.stopped_medicines].map(namesOf), [['Penicillin'], ['Ramipril'], ['Warfarin']]);
  assert.deepEqual([seen.results.map((one) => one.value), seen.cutoff], [[value], null]);
}

async function careGoesOnElsewhere() {
  await doctor(ward, 'allergy', '--substance', 'Penicillin', '--reaction', 'anaphylaxis');
  await doctor(ward, 'stop', '--entry', 'warfarin', '--reason', 'brain bleed');
  assert.equal((await net.of(family, 'doctor', 'patients')).patients[0].changed, true);
  const seen = await chart(family);
  expectTrueChart(seen, '4.1 mmol/L');
  assert.equal(seen.new_records.length, 2);
  assert.deepEqual(
    seen.hospitals.filter((one) => one.as_of && one.follows.includes('allergies')).map((one) => one.hospital),
    ['h2', 'h4'],
  );

  await feed('second', potassium('2', 'corrected', 6.8));
  expectTrueChart(await chart(family), '6.8 mmol/L');
  const frozen = await chart(specialist);
  assert.deepEqual(
    [namesOf(frozen.medicines), frozen.results[0].value, frozen.is_complete],
    [['Ramipril', 'Warfarin'], '6.8 mmol/L', false],
  );
  assert.match(frozen.cutoff.text, /Records after .* are not included/);
  assert.doesNotMatch(JSON.stringify(frozen), /Penicillin/);
}

// The nurse has neither the patient's card nor the version of the visit that the stop names.
async function theNightShiftReads() {
  const nurse = ['--role', 'doctor', '--name', 'kim.h4', '--full-name', 'Robin Kim', '--profession', 'nurse'];
  await net.of('kim', 'doctor', 'start', (await net.of('h4', 'hospital', 'invite', ...nurse)).invitation);
  await patient('sync');
  await patient('grant', '--team', 'h4', '--follow', '--purpose', 'ward stay', '--days', '7');
  const [{ patient: known, name, birth_date }] = (await net.of('kim', 'doctor', 'patients')).patients;
  assert.deepEqual([name, birth_date], ['Agnes Quennell', person.birthDate], 'only h2 has registered the name');
  const look = () => net.of('kim', 'doctor', 'chart', '--known', known);
  expectTrueChart((await look()).summary, '6.8 mmol/L');
  assert.deepEqual((await chart('dr-chen')).allergies, [], "another hospital's doctor");
  await net.of('h4', 'hospital', 'revoke', '--doctor', 'kim.h4');
  await assert.rejects(look(), /doctor_revoked/);
}

async function thePatientDecides(grant) {
  await doctor(ward, 'stop', '--entry', 'ramipril', '--reason', 'overdose', '--sensitive');
  const warned = await chart(family);
  assert.match(warned.medicines[0].text, /Ramipril.*may be outdated/);
  assert.doesNotMatch(JSON.stringify(warned), /overdose/);
  await patient('sync');
  const { records } = await patient('shared', grant);
  const corrected = (await patient('records')).records
    .filter((one) => one.status === 'corrected')
    .map((one) => `${one.hospital}:${one.place}`);
  assert(corrected.length > 0 && !records.some((one) => corrected.includes(one.record)), 'a record has one row');
  const held = records.filter((one) => one.state === 'held_back');
  assert.deepEqual(
    held.map((one) => one.reason),
    ['labelled'],
  );
  await patient('extend', grant, '--records', held[0].record);
  assert.deepEqual((await chart(family)).medicines, []);

  const { accesses } = await patient('accesses');
  for (const who of [family, 'kim.h4'])
    assert(
      accesses.some((one) => one.kind === 'consented' && one.doctor.includes(who)),
      who,
    );
  assert.deepEqual(
    accesses.filter((one) => one.concern),
    [],
  );

  await loseInRestore(net, 'h4', () => patient('take-back', grant, '--records', held[0].record, '--without-updates'));
  await net.waitForSup(Date.now());
  const without = await chart(family);
  assert.doesNotMatch(JSON.stringify(without), /overdose/);
  assert.match(without.gaps.join(), /no longer shared with you/);
  await patient('revoke', '--grant', grant);
  const ended = await chart(family);
  assert.doesNotMatch(JSON.stringify(ended), /Penicillin/);
  assert.deepEqual([ended.patient.name, ended.patient.birth_date], ['Agnes Quennell', person.birthDate]);
  for (const { gaps } of [ended, await doctor(family, 'timeline')]) assert.match(gaps.join(), /A consent for .* ended on or before \d{4}-/);
  await assert.rejects(fetchAll(net, family, [{ grant }]), /grant_revoked/);
  const anew = ['grant', '--doctor', `${family}.h1`, '--follow', '--purpose', 'treatment', '--days', '7'];
  await assert.rejects(patient(...anew), /outdated information/, 'the stop that was taken back stays out');
  await patient(...anew, '--without-updates');
  assert.deepEqual(namesOf((await chart(family)).allergies), ['Penicillin'], 'a new consent needs no sync');
}

async function anAllergyIsGuarded() {
  const tried = await doctor(family, 'prescribe', '--medicine', 'Amoxicillin', '--dosage', '500 mg', '--dry-run');
  assert.match(tried.before_prescribing.join(), /Penicillin/);
  const end = (entry) => doctor(family, 'resolve', '--allergy', '--entry', entry, '--reason', 'tolerated');
  await assert.rejects(end('pen'), /whole name/);
  await doctor(ward, 'allergy', '--substance', 'Penicillin', '--reaction', 'cardiac arrest');
  await doctor(family, 'refresh');
  await assert.rejects(end('penicillin'), /has changed since you last looked/);
  assert.deepEqual((await doctor(family, 'written')).records, []);
}

async function aCorrectionIsHeldBack() {
  const [{ place }] = (await doctor(ward, 'prescribe', '--medicine', 'Levothyroxine', '--dosage', '500 mcg')).records;
  assert(namesOf((await chart(family)).medicines).includes('Levothyroxine'));
  const right = ['--medicine', 'Levothyroxine', '--dosage', '50 mcg', '--sensitive'];
  const [fix] = (await doctor(ward, 'prescribe', '--corrects', place, ...right)).records;
  const seen = await chart(family);
  assert.match(seen.sources.alert.text, /the correction is missing here \(Levothyroxine/);
  assert.doesNotMatch(JSON.stringify(seen), /500? mcg/);
  await doctor(ward, 'withdraw', '--record', fix.place, '--reason', 'taken to lose weight');
  assert.match(JSON.stringify(await doctor(ward, 'timeline')), /Reason: taken to lose weight/);
  assert.doesNotMatch(JSON.stringify(await doctor(family, 'timeline')), /lose weight/, 'the withdrawal of what was held back');
}

const sign = async (...args) => (await doctor(ward, ...args)).records[0].place;

function fileWith(name, text) {
  writeFileSync(net.path(name), text);
  return net.path(name);
}

async function typedRecordsAreCorrected() {
  const latex = await sign('allergy', '--substance', 'Latex', '--criticality', 'high');
  const dose = await sign('prescribe', '--medicine', 'Bisoprolol 25 mg', '--dosage', 'daily');
  await sign('prescribe', '--medicine', 'Amiloride', '--dosage', 'daily');
  const stop = await sign('stop', '--entry', 'amiloride', '--reason', 'hyperkalaemia');
  const note = await sign('note', '--title', 'Ward round', '--text', 'Left knee.', '--time', '2025-03-01T09:00:00Z');
  await chart(family);
  const text = fileWith('fix.txt', 'Allergy: latex.');
  for (const place of [latex, dose, stop, note])
    await assert.rejects(doctor(ward, 'correct', '--record', place, text), /a file cannot replace a record that was typed/);
  await assert.rejects(sign('note', '--corrects', latex, '--text', 'Latex'), /not written with this form/);

  const shock = await sign('allergy', '--corrects', latex, '--substance', 'Latex', '--reaction', 'shock');
  await sign('prescribe', '--corrects', dose, '--medicine', 'Bisoprolol 2.5 mg', '--dosage', 'daily');
  await sign('stop', '--corrects', stop, '--reason', 'hyperkalaemia and cough');
  const knee = await sign('note', '--corrects', note, '--text', 'Right knee.');
  const seen = await chart(family);
  assert.equal(seen.allergies.find((one) => one.name === 'Latex').headline, 'Latex: shock');
  assert.deepEqual(
    namesOf(seen.medicines).filter((name) => /Bisoprolol|Amiloride/.test(name)),
    ['Bisoprolol 2.5 mg'],
  );
  assert.match(JSON.stringify(seen.stopped_medicines), /hyperkalaemia and cough/);
  assert.doesNotMatch(seen.gaps.join(), /correction is missing/);
  const letters = (await chart(ward)).documents.filter((one) => one.name === 'Ward round');
  assert.deepEqual(
    letters.map((one) => [one.record, one.date]),
    [[`h4:${knee}`, '2025-03-01T09:00:00Z']],
  );

  await doctor(ward, 'withdraw', '--record', shock, '--reason', 'Wrong patient: sorry');
  for (const who of [family, ward]) {
    const { records } = await doctor(who, 'timeline');
    for (const record of [`h4:${latex}`, `h4:${shock}`]) {
      assert.match(records.find((one) => one.record === record).status_text, /Reason: Wrong patient: sorry$/);
      assert.match((await doctor(who, 'show', '--record', record)).status_text, /Reason: Wrong patient: sorry$/);
    }
  }
}

async function filesAreCorrected() {
  const bundle = (name, resource) => {
    const entry = [person, { ...resource, encounter: undefined }].map((one) => ({ resource: one }));
    return fileWith(name, JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry }));
  };
  const digoxin = await sign('write', bundle('order.json', order('Digoxin')));
  const letter = fileWith('letter.txt', 'The sample was haemolysed.');
  await assert.rejects(doctor(ward, 'correct', '--record', digoxin, letter), /off the chart: Digoxin/);
  const result = await sign('write', bundle('result.json', { ...potassium('1', 'final', 7.2), id: 'later', effectiveDateTime: undefined }));
  assert.match(JSON.stringify(await chart(family)), /7\.2 mmol/);
  const record = `h4:${await sign('correct', '--record', result, letter)}`;
  assert.doesNotMatch((await chart(family)).gaps.join(), /correction is missing/);
  assert.equal((await doctor(family, 'timeline')).records.find((one) => one.record === record).content, 'document');
}

await runAndReset(net, async () => {
  const grant = await prepare();
  await careGoesOnElsewhere();
  await theNightShiftReads();
  await thePatientDecides(grant);
  await anAllergyIsGuarded();
  await typedRecordsAreCorrected();
  await filesAreCorrected();
  await aCorrectionIsHeldBack();
});
