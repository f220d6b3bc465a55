// Consent in ordinary care: letters and reports follow, imported history waits for the patient, a ward's chart names what has
// changed, children's charts have no gap, a reported death empties nothing, and a deadline's release is marked.
//   node ordinary_care_test.mjs BUILD
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, namesOf } from './consents.mjs';
import { mrn, person } from './feeds/fhir.mjs';
import { linkPatient } from './feeds/patients.mjs';
import { Agent } from './fhir/agent.mjs';
import { goToDay } from './notes.mjs';

const net = new Devnet(forTest('ordinary_care'));
const feedPort = net.port + 46;
net.serveOptions.h2 = ['--fhir', String(feedPort), '--hold-days', '1'];
const family = 'dr-garcia';
let token;

const ago = (days) => new Date(Date.now() - days * 86_400_000).toISOString().slice(0, 10);
const ines = { wallet: 'pat-a', name: 'Ines Halloran', born: '1948-02-11', number: '101' };
const app = (who, ...args) => net.of(who.wallet, 'patient', ...args, '--lang', 'en');
const doctor = (name, who, ...args) => net.of(name, 'doctor', ...args, '--patient', net.path(who.wallet, 'card'), '--lang', 'en');
const chart = async (who = ines, reader = family) => (await doctor(reader, who, 'chart')).summary;
const titles = async () => (await doctor(family, ines, 'timeline')).records.map((one) => one.title).join('\n');
const linesOf = (seen) => seen.sections.flatMap(({ key }) => seen[key]);
const stateAtH2 = ({ sources }) => sources.hospitals.find((one) => one.hospital === 'h2');

const subject = { reference: 'Patient/p' };
const at = (id) => ({ encounter: { reference: `Encounter/${id}` } });
const labelled = (code) => ({ meta: { security: [{ code }] } });
const pdf = { presentedForm: [{ contentType: 'application/pdf', data: Buffer.from('%PDF-1.4\n%%EOF\n').toString('base64') }] };
const resource = (resourceType, id, more) => ({ resourceType, id, subject, ...more });
const visit = (id, days) => resource('Encounter', id, { status: 'finished', class: { code: 'AMB' }, period: { start: ago(days) } });
const allergy = (id, text, days, more) => ({
  resourceType: 'AllergyIntolerance',
  id,
  patient: subject,
  code: { text },
  recordedDate: ago(days),
  ...more,
});
const order = (text, days, more) =>
  resource('MedicationRequest', text, {
    status: 'active',
    intent: 'order',
    authoredOn: ago(days),
    medicationCodeableConcept: { text },
    ...more,
  });
const report = (id, text, more) =>
  resource('DiagnosticReport', id, { status: 'final', code: { text }, effectiveDateTime: ago(0), ...more });
const letter = (id, text, days) =>
  resource('DocumentReference', id, {
    status: 'current',
    type: { text },
    date: `${ago(days)}T00:00:00Z`,
    content: [{ attachment: { contentType: 'text/plain', data: Buffer.from('Stop digoxin.').toString('base64') } }],
  });

// Ids are unique within a sender, so each gets the patient's number.
function resourcesFor(who, resources) {
  const text = JSON.stringify([{ ...person(who, 'p'), ...who.more }, ...resources]);
  return JSON.parse(text.replace(/"(id":"|reference":"\w+\/)/g, `"$1n${who.number}-`));
}
function feed(who, ...resources) {
  const entry = resourcesFor(who, resources).map((one) => ({
    resource: one,
    request: { method: 'PUT', url: `${one.resourceType}/${one.id}` },
  }));
  const hospital = Object.assign(new Agent(), { base: `http://127.0.0.1:${feedPort}/fhir/R4` });
  return hospital.must(200, hospital.base, {
    token,
    method: 'POST',
    body: { resourceType: 'Bundle', type: 'transaction', entry },
    connection: 'close',
  });
}
function importHistory(folder, ...resources) {
  const entry = resourcesFor(ines, resources).map((one) => ({ resource: one }));
  mkdirSync(net.path(folder));
  writeFileSync(net.path(folder, 'export.json'), JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry }));
  return net.of('h2', 'hospital', 'import', net.path(folder), '--source', 'archive');
}

function expectSilence(seen) {
  assert.deepEqual([seen.is_complete, seen.gaps, seen.footnotes, seen.sources.alert], [true, [], [], null]);
}
function expectWaitingHistory(seen) {
  assert.deepEqual([stateAtH2(seen).state, stateAtH2(seen).reason, seen.is_complete], ['partial', 'waiting_history', false]);
}
const historyOffer = () =>
  until('the wallet offers the history', async () => (await app(ines, 'offers')).offers.find((one) => one.history.length > 0));

async function lettersAndReportsFollow() {
  await linkPatient(net, 'h2', ines);
  await feed(ines, allergy('none', 'No known allergy', 200), order('Digoxin', 200));
  await feed(ines, letter('old', 'Old letter', 200));
  await consent(net, family, ines.wallet, { options: ['--follow'] });
  expectSilence(await chart());

  await feed(ines, letter('new', 'Discharge letter', 0));
  await feed(ines, report('ct', 'CT chest', pdf));
  await feed(
    ines,
    resource('ServiceRequest', 'code', { status: 'active', intent: 'order', code: { text: 'Full code' }, authoredOn: ago(0) }),
  );
  const seen = await chart();
  const arrived = await titles();
  for (const title of [/Discharge letter/, /CT chest/]) assert.match(arrived, title);
  assert.doesNotMatch(arrived, /Old letter/);
  assert(linesOf(seen).some((one) => /Full code/.test(one.text)));
  expectSilence(seen);
}

async function importedHistoryWaitsForOneAnswer() {
  await importHistory('first', visit('a', 400), allergy('pen', 'Penicillin', 400, at('a')), visit('b', 60), order('Warfarin', 60, at('b')));
  const waiting = await chart();
  assert(namesOf(waiting.allergies).includes('Penicillin'));
  assert.doesNotMatch(JSON.stringify(waiting), /Warfarin/);
  expectWaitingHistory(waiting);
  const { grant, history } = await historyOffer();
  await app(ines, 'extend', grant, '--records', history.join());
  const shared = await chart();
  assert(namesOf(shared.medicines).includes('Warfarin'));
  assert.equal(stateAtH2(shared).state, 'current');

  await importHistory('second', visit('c', 90), order('Lithium', 90, at('c')));
  expectWaitingHistory(await chart());
  await app(ines, 'decline-offer', (await historyOffer()).offer);
  const declined = await chart();
  assert.doesNotMatch(JSON.stringify(declined), /Lithium/);
  assert.equal(stateAtH2(declined).state, 'current');
  assert.deepEqual((await app(ines, 'offers')).offers, []);
}

async function theNightNurseSeesWhatHasChanged() {
  const maud = { wallet: 'pat-b', name: 'Maud Ferris', born: '1939-09-02', number: '909' };
  const nurse = ['--role', 'doctor', '--name', 'kim.h2', '--full-name', 'Robin Kim', '--profession', 'nurse'];
  await net.of('kim', 'doctor', 'start', (await net.of('h2', 'hospital', 'invite', ...nurse)).invitation);
  await app(maud, 'visit', '--hospital', 'h1');
  await linkPatient(net, 'h2', maud);
  await doctor('dr-lee', maud, 'prescribe', '--medicine', 'Apixaban', '--dosage', '5 mg twice a day');
  await until('the wallet has the order', async () => (await app(maud, 'summary')).medicines.length > 0);
  const toTeam = ['grant', '--team', 'h2', '--days', '7', '--purpose', 'treatment'];
  await app(maud, ...toTeam);
  await until('the team has the chart', async () => (await chart(maud, 'dr-chen')).medicines.length > 0);
  await doctor('dr-chen', maud, 'stop', '--entry', 'Apixaban', '--reason', 'bleeding');
  const fixed = await chart(maud, 'kim');
  assert.match(fixed.medicines[0].labels.join(), /may be outdated/);
  assert.doesNotMatch(JSON.stringify(fixed), /bleeding/);
  assert.deepEqual(
    fixed.sources.hospitals.map(({ hospital, state, reason }) => `${hospital} ${state} ${reason}`),
    ['h1 until consent_fixed', 'h2 partial nothing_shared'],
  );

  await app(maud, ...toTeam, '--follow');
  await doctor('dr-chen', maud, 'allergy', '--substance', 'Ceftriaxone', '--reaction', 'anaphylaxis');
  const following = await chart(maud, 'kim');
  assert.deepEqual([following.allergies, following.medicines, following.stopped_medicines].map(namesOf), [
    ['Ceftriaxone'],
    [],
    ['Apixaban'],
  ]);
  assert.doesNotMatch(following.stopped_medicines[0].labels.join(), /may be outdated/);
}

async function childrenHaveNoGap() {
  const toddler = { wallet: 'pia', name: 'Pia Tennant', born: ago(2 * 365), number: '106' };
  const teenager = { wallet: 'juno', name: 'Juno Tennant', born: ago(15 * 365), number: '107' };
  for (const child of [toddler, teenager]) {
    const known = ['--known-as', child.name, '--born', child.born, '--number', child.number];
    const parent = ['--representative', 'Mara Tennant', '--relationship', 'parent'];
    await app(child, 'start', (await net.of('h2', 'hospital', 'invite', '--role', 'patient', ...known, ...parent)).invitation);
    await feed(child, allergy('none', 'No known allergy', 300));
    await consent(net, family, child.wallet, { options: ['--follow'] });
  }
  await feed(teenager, visit('v', 0), order('Desogestrel', 0, { ...at('v'), ...labelled('R') }), allergy('l', 'Latex', 0, at('v')));
  const [young, older] = [await chart(toddler), await chart(teenager)];
  assert(namesOf(older.allergies).includes('Latex'));
  assert.doesNotMatch(JSON.stringify(older), /Desogestrel/);
  assert.deepEqual([young.gaps, older.gaps], [[], []]);
  assert.doesNotMatch(young.sources.line, /confidential/i);
  assert.match(older.sources.line, /confidential/i);
}

async function onlyTheFrontDeskPausesConsent() {
  await feed({ ...ines, more: { deceasedDateTime: ago(0) } });
  const reported = await chart();
  assert.match(reported.patient.warnings.join(), /died/);
  assert(namesOf(reported.allergies).includes('Penicillin'));
  const death = ['hospital', 'record-death', '--patient', (await app(ines, 'status', '--offline')).identity];
  await net.of('h2', ...death);
  assert.deepEqual((await chart()).allergies, []);
  await net.of('h2', ...death, '--undo');
}

async function heldBiopsiesReachTheDoctor() {
  await feed(ines, report('b1', 'Breast biopsy', { conclusion: 'Invasive ductal carcinoma', ...labelled('NOPAT') }));
  await feed(ines, report('b2', 'Lymph node biopsy', { ...pdf, ...labelled('NOPAT') }));
  const labelsOfBiopsy = async () => linesOf(await chart()).find((one) => /Breast biopsy/.test(one.text)).labels;
  assert.match((await labelsOfBiopsy()).join(), /not yet discussed/);
  assert.match(await titles(), /Lymph node biopsy/);
  assert.doesNotMatch(JSON.stringify(await app(ines, 'records')), /biopsy/);
  await net.waitForSup(await goToDay(net, 2));
  await until('the deadline has released the result', async () => /released by its deadline/.test((await labelsOfBiopsy()).join()));
}

await runAndReset(net, async () => {
  await net.up();
  await net.of('h2', 'hospital', 'identifiers', '--system', mrn);
  ({ token } = await net.of('h2', 'hospital', 'token', 'make', '--name', 'ehr'));
  const steps = [
    lettersAndReportsFollow,
    importedHistoryWaitsForOneAnswer,
    theNightNurseSeesWhatHasChanged,
    childrenHaveNoGap,
    onlyTheFrontDeskPausesConsent,
    heldBiopsiesReachTheDoctor,
  ];
  for (const step of steps) await step().then(() => console.log(`ok      ${step.name}`));
});
