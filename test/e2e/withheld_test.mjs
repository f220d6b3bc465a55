// What a patient withholds stays hidden when later records repeat, stop or move it, and nobody relies on a medicine whose stop is hidden.
//   node withheld_test.mjs BUILD [STEP…]      Each step has a patient of its own, so it can run alone.
import assert from 'node:assert/strict';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { request } from 'node:http';
import { join } from 'node:path';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, fetchAll, namesOf } from './consents.mjs';
import { untilExcerptsAreHeld } from './excerpts.mjs';
import { isMarked, PrivateCare, renewal, soon } from './private_care.mjs';
import { allergy, diagnosis, medicine, restricted, stopped } from './urgent_care.mjs';

const net = new PrivateCare(forTest('withheld'));
const [lee, chen, garcia, okafor] = ['dr-lee', 'dr-chen', 'dr-garcia', 'dr-okafor'];
const follow = (doctor, who, ...more) => consent(net, doctor, who.wallet, { options: ['--follow', ...more] });
const followedAt = (grants) => grants.flatMap(({ follows, hospital }) => (follows.length > 0 ? hospital.match(/h\d/) : [])).sort();
const today = () => ({ authoredOn: new Date().toISOString() });
const again = (who, text) => diagnosis(who, text, { id: `${who.number}-again` });

/** Gives a consent for existing records, which the doctor fetches. */
const shareExisting = async (doctor, who) => fetchAll(net, doctor, await consent(net, doctor, who.wallet));

/** A doctor writes one record that has all of these resources. */
async function writeVisit(doctor, who, ...resources) {
  const file = net.path(`visit-${who.wallet}.json`);
  const entry = resources.map((resource) => ({ resource: { ...resource, id: undefined } }));
  writeFileSync(
    file,
    JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry }).replace(/Patient\?identifier=[^"]*/g, 'Patient/1'),
  );
  await net.about(who, doctor, 'write', file);
}

function filesIn(folder) {
  const files = readdirSync(folder, { recursive: true, withFileTypes: true }).filter((one) => one.isFile());
  return files.map((file) => readFileSync(join(file.parentPath ?? file.path, file.name), 'latin1'));
}

// The app's proposal

const hiv = /\bHIV\b|dolutegravir/i;

async function withHiv(given) {
  const who = await net.admit(given, 'h1');
  await net.send('h1', allergy(who, 'Latex'), diagnosis(who, 'HIV infection', restricted), medicine(who, 'Dolutegravir', restricted));
  await net.untilAppHas(who, 3);
  return who;
}

async function aRenewalIsUntickedWithItsReason() {
  const who = await withHiv('Finn');
  await net.send('h1', renewal(who, 'Dolutegravir'));
  const number = (await net.untilAppHas(who, 4)).at(-1);
  const row = (await net.app(who, 'proposal', '--all', '--topics', 'summary')).records.find(({ record }) => record === number);
  assert.equal(row.proposed, false);
  assert.match(row.note, /dolutegravir/i);
  await follow(garcia, who);
  await net.untilChartHas(who, garcia, { allergies: ['Latex'], medicines: [] }, hiv);

  // The patient's tick opens the medicine, and not the diagnosis.
  await follow(okafor, who, '--add', number);
  await net.untilChartHas(who, okafor, { medicines: ['Dolutegravir'] }, /HIV/);
}

async function theAppAndTheHospitalAgree() {
  const who = await withHiv('Frida');
  await follow(garcia, who);
  await writeVisit(lee, who, diagnosis(who, 'Knee sprain'), diagnosis(who, 'HIV infection'));
  await net.send('h1', medicine(who, 'Naproxen', { reasonCode: [{ text: 'Knee sprain' }], ...today() }));
  await net.untilAppHas(who, 5);
  await follow(okafor, who);
  for (const doctor of [garcia, okafor]) await net.untilChartHas(who, doctor, { medicines: ['Naproxen'], problems: [] }, hiv);
  await net.app(who, 'summary', '--proposed', '--ips', net.path('frida.ips'));
  const summary = readFileSync(net.path('frida.ips'), 'utf8');
  assert.match(summary, /Naproxen/);
  assert.doesNotMatch(summary, hiv);
}

async function onlyANewAllergyPasses() {
  const who = await withHiv('Fred');
  await follow(garcia, who);
  const note = [{ text: 'noticed after starting dolutegravir' }];
  await net.send('h1', allergy(who, 'Latex', { id: `${who.number}-again`, note }), allergy(who, 'Peanut'));
  await net.untilChartHas(who, garcia, { allergies: ['Latex', 'Peanut'] }, hiv);
  await net.send('h1', allergy(who, 'Abacavir', { note }));
  await net.untilChartHas(who, garcia, { allergies: ['Abacavir', 'Latex', 'Peanut'] });
  await net.send('h1', renewal(who, 'Dolutegravir'), allergy(who, 'Soy'));
  await net.untilChartHas(who, garcia, { allergies: ['Abacavir', 'Latex', 'Peanut', 'Soy'], medicines: [] });
}

// Other hospitals

const opioids = /opioid|methadone/i;

async function withTwoHospitals(given) {
  const who = await net.admit(given, 'h1', 'h2');
  await net.send('h1', allergy(who, 'Latex'));
  await net.send('h2', allergy(who, 'Peanut'));
  await net.untilAppHas(who, 2);
  return who;
}

async function addSecretAtH2(who) {
  await net.send('h2', diagnosis(who, 'Opioid dependence', restricted), medicine(who, 'Methadone', restricted));
  await net.untilAppHas(who, 4);
}

/** The hospital h1 repeats the secret without a label, and then records something unrelated. */
async function fractureAtH1(who) {
  await writeVisit(lee, who, diagnosis(who, 'Wrist fracture'), diagnosis(who, 'Opioid dependence'), medicine(who, 'Methadone', today()));
  await net.send('h1', renewal(who, 'Methadone'), again(who, 'Opioid dependence'), medicine(who, 'Ramipril', today()));
}

async function aToldHospitalHoldsARepeatBack() {
  const who = await withTwoHospitals('Gus');
  await addSecretAtH2(who);
  assert.deepEqual(followedAt(await follow(garcia, who, '--tell-hospitals')), ['h1', 'h2']);
  await fractureAtH1(who);
  await net.untilChartHas(who, garcia, { medicines: ['Ramipril'], problems: [] }, opioids);
  await soon('the app asks about the three repeats', async () => {
    await net.app(who, 'sync');
    assert.equal((await net.offers(who, 'held_back')).find(({ hospital }) => hospital === 'h1')?.records.length, 3);
  });
}

async function aCommandTellsNothingByDefault() {
  const who = await withTwoHospitals('Greta');
  await addSecretAtH2(who);
  const grants = await follow(garcia, who);
  assert.deepEqual(followedAt(grants), ['h2']);
  await fetchAll(net, garcia, grants);
  await fractureAtH1(who);
  await net.send('h2', medicine(who, 'Insulin', today()));
  const chart = await net.untilChartHas(who, garcia, { allergies: ['Latex', 'Peanut'], medicines: ['Insulin'] }, opioids);
  assert.notEqual(chart.sources.hospitals.find(({ hospital }) => hospital === 'h1').state, 'current');
}

async function aLaterSecretPausesAndAsksOnce() {
  const who = await withTwoHospitals('Gro');
  assert.deepEqual(followedAt(await follow(garcia, who)), ['h1', 'h2']);
  assert.deepEqual(await net.offers(who, 'other_hospitals'), []);
  await addSecretAtH2(who);
  const offers = await net.offers(who, 'other_hospitals');
  assert.deepEqual(
    offers.map(({ hospitals }) => hospitals),
    [['h1']],
  );
  await fractureAtH1(who);
  await net.send('h1', allergy(who, 'Soy'));
  await net.untilChartHas(who, garcia, { allergies: ['Latex', 'Peanut', 'Soy'], medicines: [] }, opioids);

  await net.app(who, 'extend', offers[0].grant, '--tell-hospitals');
  await net.untilChartHas(who, garcia, { medicines: ['Ramipril'], problems: [] }, opioids);
  assert.deepEqual(await net.offers(who, 'other_hospitals'), []);
}

// Stops

async function aStopElsewhereMarksTheEntry() {
  const who = await net.admit('Hana', 'h1', 'h2');
  await net.send('h1', medicine(who, 'Warfarin'), medicine(who, 'Digoxin'), medicine(who, 'Insulin'));
  await net.untilAppHas(who, 3);
  for (const doctor of [garcia, chen]) await shareExisting(doctor, who);
  const medicines = ['Digoxin', 'Insulin', 'Warfarin'];
  const marked = async () => {
    const chart = await net.untilChartHas(who, garcia, { medicines }, /bleed|nausea/);
    return medicines.filter((name) => isMarked(chart, name));
  };
  assert.deepEqual(await marked(), []);
  // The app stays closed. A doctor's stop names the entry that it ends, while a system's names only the medicine.
  await net.about(who, chen, 'stop', '--entry', 'Warfarin', '--reason', 'brain bleed');
  await until('the warfarin is marked', marked, { holds: (names) => names.join() === 'Warfarin', patience: 30_000 });
  await net.send('h2', { ...stopped(who, 'Digoxin', 'nausea'), ...today() });
  await until('the digoxin is marked', marked, { holds: (names) => names.join() === 'Digoxin,Warfarin', patience: 30_000 });
}

/** Checks a new doctor's emergency while all hospitals run, and another's while this one is down. */
async function inEmergencies(who, hospital, check) {
  const [first, second] = [`${who.wallet}-day`, `${who.wallet}-night`];
  for (const doctor of [first, second]) await net.hire(doctor, 'h4');
  const look = async (doctor) => {
    const emergency = await net.unlock(doctor, who);
    check(await emergency.chart(), emergency.seen);
  };
  await look(first);
  await untilExcerptsAreHeld(net, hospital);
  await net.whileOff(hospital, () => look(second));
}

async function aHiddenMedicineStaysHiddenWhenItIsStopped() {
  const who = await net.admit('Pia', 'h1');
  await net.about(who, lee, 'prescribe', '--medicine', 'Sertraline 50 mg', '--dosage', 'once a day');
  await net.send('h1', medicine(who, 'Insulin', restricted));
  const [record] = await net.untilAppHas(who, 2);
  assert.match((await net.app(who, 'exclusions', '--record', record)).effects.join(), /Later orders of Sertraline/i);
  await net.app(who, 'exclude', '--record', record, '--yes');
  await net.giveCard(who);
  await net.about(who, lee, 'stop', '--entry', 'Sertraline', '--reason', 'depression in remission');
  await inEmergencies(who, 'h1', (chart, seen) => {
    assert.deepEqual(namesOf(chart.medicines), ['Insulin'], 'a label alone hides nothing');
    assert.doesNotMatch(seen, /sertraline|depression/i);
  });
}

async function aHiddenStopMarksAnotherHospitalsEntry() {
  const who = await net.admit('Per', 'h1', 'h2');
  await net.send('h1', medicine(who, 'Warfarin'), medicine(who, 'Insulin'));
  await net.send('h2', medicine(who, 'Warfarin', today()));
  await net.app(who, 'exclude', '--record', (await net.untilAppHas(who, 3)).at(-1), '--yes');
  await net.giveCard(who);
  await net.send('h2', { ...stopped(who, 'Warfarin', 'brain bleed'), ...today() });
  await inEmergencies(who, 'h2', (chart, seen) => {
    assert.deepEqual([isMarked(chart, 'Warfarin'), isMarked(chart, 'Insulin')], [true, false]);
    assert.doesNotMatch(seen, /bleed/);
  });
}

async function aGrantWithoutRecordsOnlyMarks() {
  const who = await net.admit('Hugo', 'h1', 'h2');
  await net.send('h1', medicine(who, 'Warfarin'));
  await net.untilAppHas(who, 1);
  const grants = await consent(net, okafor, who.wallet);
  await fetchAll(net, okafor, grants);
  const chart = await net.untilChartHas(who, okafor, { medicines: ['Warfarin'] });
  assert.equal(chart.sources.hospitals.find(({ hospital }) => hospital === 'h2').reason, 'nothing_shared');
  assert.equal(chart.sources.alert, null);
  const listed = (await net.of(okafor, 'doctor', 'grants')).grants.filter(({ patient }) => patient === who.identity);
  assert.deepEqual(
    listed.map(({ hospital }) => hospital),
    ['h1'],
  );
  const untilMarkIs = (wanted) =>
    soon(`the mark is ${wanted}`, async () => {
      assert.equal(isMarked((await net.about(who, okafor, 'chart')).summary, 'Warfarin'), wanted);
    });
  await net.send('h2', { ...stopped(who, 'Warfarin', 'dose increased'), ...today() });
  await untilMarkIs(true);

  // The mark goes once the patient has shared the stop and the next order.
  await net.send('h2', renewal(who, 'Warfarin'));
  const later = (await net.untilAppHas(who, 3)).slice(1);
  const added = await net.app(who, 'extend', grants[0].grant, '--records', later.join());
  await soon('the extension arrives', async () => {
    await net.of(okafor, 'doctor', 'sync');
    await fetchAll(net, okafor, added.grants);
  });
  await untilMarkIs(false);
}

async function aMixedRepeatIsAGapInAnEmergency() {
  const who = await net.admit('Pim', 'h1');
  await net.send('h1', diagnosis(who, 'HIV infection'), allergy(who, 'Latex'));
  await net.untilAppHas(who, 2);
  await net.app(who, 'exclude', '--record', await net.numberOf(who, 'HIV'), '--yes');
  await net.giveCard(who);
  await writeVisit(lee, who, diagnosis(who, 'HIV infection'), medicine(who, 'Warfarin', today()));
  const reasons = [];
  await inEmergencies(who, 'h1', (chart, seen) => {
    reasons.push(chart.sources.hospitals.find(({ hospital }) => hospital === 'h1').reason);
    assert.deepEqual(namesOf(chart.allergies), ['Latex']);
    assert.equal(chart.sources.alert.action, reasons.length === 1 ? 'ask_hospital' : 'retry');
    assert.doesNotMatch(seen, /\bHIV\b/);
  });
  assert.deepEqual(reasons, ['not_given', 'excerpt_partial']);
}

// Moved records

async function aMovedAlertWaits() {
  const old = await net.admit('Ada', 'h1', 'h2');
  await writeVisit(chen, old, {
    resourceType: 'Flag',
    status: 'active',
    code: { text: 'Hepatitis C carrier' },
    subject: { reference: 'Patient/1' },
  });
  await net.about(old, chen, 'allergy', '--substance', 'Latex');
  const [alert] = await net.untilAppHas(old, 2);
  await follow(garcia, old, '--without', alert);
  await net.untilChartHas(old, garcia, { allergies: ['Latex'], alerts: [] }, /Hepatitis/);

  const inviteAgain = async (hospital) =>
    (await net.of(hospital, 'hospital', 'invite', '--role', 'patient', '--patient', old.identity, '--reason', 'lost phone')).invitation;
  const who = { ...old, wallet: 'ada-again' };
  await net.app(who, 'start', await inviteAgain('h1'));
  await net.app(who, 'visit', '--hospital', 'h2');
  assert.deepEqual(followedAt(await follow(garcia, who)), ['h1', 'h2']);
  await net.app(who, 'use-code', await inviteAgain('h2'), '--yes');
  await net.send('h2', allergy(who, 'Peanut'));
  await net.untilChartHas(who, garcia, { allergies: ['Peanut'], alerts: [] }, /Hepatitis/);

  // Each front desk has also filed a notice about the new keys.
  await net.untilAppHas(who, 5);
  const [offer] = await net.offers(who, 'held_back');
  const moved = (await net.app(who, 'summary')).allergies.find(({ name }) => name === 'Latex').record;
  assert(offer.history.includes(moved), JSON.stringify(offer));
  await net.app(who, 'extend', offer.grant, '--records', moved);
  await net.untilChartHas(who, garcia, { allergies: ['Latex', 'Peanut'], alerts: [] }, /Hepatitis/);
}

// Disks

async function anUnsentRecordIsEncrypted() {
  const who = await net.admit('Uma', 'h2');
  await net.about(who, chen, 'meet');
  await net.whileOff('h2', async () => {
    const order = ['--patient', net.path(who.wallet, 'card'), '--medicine', 'Buprenorphine', '--dosage', 'once a day', '--sensitive'];
    const { json } = await net.attemptOf(chen, 'doctor', 'prescribe', ...order);
    assert.equal(json.records[0].place, null);
    assert.notEqual(filesIn(net.path(chen, 'unsent')).length, 0);
    assert.doesNotMatch(filesIn(net.path(chen)).join(), /Buprenorphine/i);
  });
  await soon('the record is sent', async () => assert.equal((await net.of(chen, 'doctor', 'sync')).deliveries, 0));
  await net.untilAppHas(who, 1);
  assert.deepEqual(namesOf((await net.app(who, 'summary')).medicines), ['Buprenorphine']);
}

async function aFhirBodyIsEncryptedWhileItArrives() {
  const who = await net.admit('Ulf', 'h1');
  const resource = medicine(who, 'Naltrexone');
  const body = JSON.stringify(resource).replace(/}$/, `${' '.repeat(1 << 20)}}`);
  const headers = {
    authorization: `Bearer ${readFileSync(net.path('h1.bearer'), 'utf8')}`,
    'content-type': 'application/fhir+json',
    'content-length': body.length,
  };
  const url = `http://127.0.0.1:${net.fhirPort('h1')}/fhir/R4/MedicationRequest/${resource.id}`;
  const sending = request(url, { method: 'PUT', headers, agent: false });
  const answered = once(sending, 'response');
  sending.write(body.slice(0, -1));
  const waiting = await soon('the body is on the disk', () => {
    const text = filesIn(net.path('h1', 'fhir-bodies')).join();
    assert(text.length > 1 << 19);
    return text;
  });
  sending.end('}');
  const [response] = await answered;
  response.resume();
  assert.equal(response.statusCode, 201);
  assert(!waiting.includes('Naltrexone'), 'the body is in plain text');
}

const steps = [
  aRenewalIsUntickedWithItsReason,
  theAppAndTheHospitalAgree,
  onlyANewAllergyPasses,
  aToldHospitalHoldsARepeatBack,
  aCommandTellsNothingByDefault,
  aLaterSecretPausesAndAsksOnce,
  aStopElsewhereMarksTheEntry,
  aHiddenMedicineStaysHiddenWhenItIsStopped,
  aHiddenStopMarksAnotherHospitalsEntry,
  aGrantWithoutRecordsOnlyMarks,
  aMixedRepeatIsAGapInAnEmergency,
  aMovedAlertWaits,
  anUnsentRecordIsEncrypted,
  aFhirBodyIsEncryptedWhileItArrives,
];
const chosen = process.argv.slice(3);
await runAndReset(net, async () => {
  const names = steps.map(({ name }) => name);
  for (const name of chosen) assert(names.includes(name), `STEP must be one of: ${names.join(', ')}`);
  await net.up();
  await net.connectFeeds();
  const failed = [];
  for (const step of steps.filter(({ name }) => chosen.length === 0 || chosen.includes(name))) {
    try {
      await step();
      console.log(`ok      ${step.name}`);
    } catch (error) {
      failed.push(step.name);
      console.error(`FAILED  ${step.name}: ${error.stack.slice(0, 3000)}`);
    }
  }
  assert.deepEqual(failed, []);
  await net.down();
});
