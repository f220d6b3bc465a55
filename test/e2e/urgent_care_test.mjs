// An emergency works while a hospital is down or closed, gives away nothing that is hidden, and what it finds comes home. Each step has
// a patient of its own, so any of them can run alone.
//   node urgent_care_test.mjs BUILD [--keep] [STEP…]     --keep leaves the stopped network's directory, with its logs
import assert from 'node:assert/strict';
import { readdirSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest, hospitals } from '../../tools/devnet/world.mjs';
import { consent, namesOf } from './consents.mjs';
import { untilExcerptsAreHeld, urgentLines } from './excerpts.mjs';
import { goToDay, untilPublished } from './notes.mjs';
import { allergy, diagnosis, Emergency, medicine, order, restricted, stopped, UrgentCare } from './urgent_care.mjs';

const net = new UrgentCare(forTest('urgent-care'));
const [lee, chen, garcia, okafor] = ['dr-lee', 'dr-chen', 'dr-garcia', 'dr-okafor'];
const app = (who, ...args) => net.of(who.wallet, 'patient', ...args, '--lang', 'en');
const sourceOf = (chart, hospital) => chart.sources.hospitals.find((one) => one.hospital === hospital);
const soon = (what, check) => eventually(what, async () => (await check()) ?? true, { patience: 30_000 });

// Writing in an emergency

async function findingComesHome(given, doctor) {
  const who = await net.admit(given, 'h1');
  const denial = { coding: [{ system: 'http://snomed.info/sct', code: '716186003' }], text: 'No known allergy' };
  await net.send('h1', allergy(who, 'none', { code: denial }), medicine(who, 'Rivaroxaban'));
  await net.giveCard(who);
  await (await net.unlock(doctor, who)).chart();
  const known = ['--known', who.identity];
  await net.of(doctor, 'doctor', 'allergy', ...known, '--substance', 'Iohexol', '--reaction', 'anaphylaxis');
  await net.of(doctor, 'doctor', 'stop', ...known, '--entry', 'Rivaroxaban', '--reason', 'brain bleed');

  const expectFindings = (chart) => {
    assert.match(chart.allergies.find(({ name }) => name === 'Iohexol')?.text ?? 'no line for Iohexol', /anaphylaxis/i);
    assert.deepEqual(namesOf(chart.allergies.filter((line) => line.is_in_banner)), ['Iohexol']);
    assert.deepEqual([namesOf(chart.medicines), namesOf(chart.stopped_medicines)], [[], ['Rivaroxaban']]);
  };
  // The app has stayed closed.
  expectFindings(await net.emergencyChart(garcia, who));
  await soon('the patient has the findings', async () => {
    await app(who, 'sync');
    expectFindings(await app(who, 'summary'));
  });
  const written = (await app(who, 'records')).records.filter(({ origin }) => origin === 'doctor');
  assert.equal(written.length, 2);
  for (const row of written) {
    assert.deepEqual([row.hospital, row.doctor_of ?? row.hospital], ['h1', net.hospitalOf(doctor)]);
    assert.match(row.doctor, new RegExp(doctor));
  }
}

const anOutsideDoctorsFindingComesHome = () => findingComesHome('Ana', okafor);
const anOwnDoctorNeedsNoCheckInCode = () => findingComesHome('Ada', lee);

// What the patient hides

/** MED gets no block from the patient's last sync until `afterHiding` starts the miner again. */
async function hideWhileMedWaits(who, title, afterHiding) {
  await net.daemon('m1').stop();
  try {
    await app(who, 'sync');
    await app(who, 'exclude', '--record', await net.numberOf(who, title), '--yes');
    await soon('the exclusion is confirmed', async () => (await app(who, 'sync')).unconfirmed_exclusions === 0);
    await afterHiding();
  } finally {
    await net.start('m1');
  }
}

async function expectNoTrace(doctor, who, hidden) {
  const emergency = await net.unlock(doctor, who);
  assert.deepEqual(namesOf((await emergency.chart()).allergies), ['Penicillin']);
  assert.equal(new RegExp(`.{0,200}${hidden}.{0,200}`, 'i').exec(emergency.seen)?.[0], undefined);
}

async function aRecordThatIsHiddenAtOnceIsNeverNamed() {
  const vera = await net.admit('Vera', 'h1');
  await net.send('h1', allergy(vera, 'Penicillin'));
  await net.giveCard(vera);
  await net.send('h1', diagnosis(vera, 'Genital herpes'));
  await untilPublished(net, 'h1');
  await hideWhileMedWaits(vera, 'herpes', () => {});
  // The entry that the app has sent becomes final, and the app is not there to delete it.
  const { med } = await net.of('h1', 'hospital', 'status');
  await eventually('further blocks are final', async () => (await net.of('h1', 'hospital', 'status')).med_final > med + 2);
  await expectNoTrace(lee, vera, 'herpes');
}

async function aRecordThatIsStillInTheIndexIsNotNamed() {
  const cora = await net.admit('Cora', 'h1');
  await net.send('h1', allergy(cora, 'Penicillin'), diagnosis(cora, 'Termination of pregnancy'), medicine(cora, 'Mifepristone'));
  await net.giveCard(cora);
  await untilExcerptsAreHeld(net, 'h1');
  await hideWhileMedWaits(cora, 'Termination', () => expectNoTrace(lee, cora, 'Termination'));
  // A confirmed exclusion holds even if the hospital stops a moment later.
  await hideWhileMedWaits(cora, 'Mifepristone', () => net.whileOff('h1', () => expectNoTrace(okafor, cora, '(Mifepristone|Termination)')));
}

// Outages

/** The patient gets a card and closes the app. Their hospital then changes all but one of the urgent facts. */
async function patientWhoseCareHasChanged(given, hospital, ...others) {
  const who = await net.admit(given, ...others, hospital);
  await net.send(hospital, medicine(who, 'Warfarin'), allergy(who, 'Latex'), order(who, 'Do not attempt resuscitation'));
  await net.giveCard(who);
  const anaphylaxis = { criticality: 'high', reaction: [{ manifestation: [{ text: 'Anaphylaxis' }] }] };
  await net.withdraw(hospital, allergy(who, 'Latex'));
  await net.send(hospital, stopped(who, 'Warfarin', 'brain bleed'), allergy(who, 'Ceftriaxone', anaphylaxis), medicine(who, 'Insulin'));
  return who;
}

function expectChangedCare(chart) {
  const { allergies, medicines, stopped_medicines, directives } = chart;
  assert.deepEqual(
    [allergies, medicines, stopped_medicines].map(namesOf),
    [['Ceftriaxone'], ['Insulin'], ['Warfarin']],
    chart.gaps.join('\n'),
  );
  assert.match(directives.map(({ text }) => text).join(), /Do not attempt resuscitation/);
  assert.match(stopped_medicines[0].text, /brain bleed/);
}

async function aSilentHospitalGivesTheSameUrgentLines() {
  const ben = await patientWhoseCareHasChanged('Ben', 'h2');
  const changedAt = Date.now() + net.clockOffset;
  const whileUp = await net.emergencyChart(garcia, ben);
  expectChangedCare(whileUp);
  await untilExcerptsAreHeld(net, 'h2');
  await net.whileOff('h2', async () => {
    const stoppedAt = Date.now() + net.clockOffset;
    const chart = await net.emergencyChart(okafor, ben);
    expectChangedCare(chart);
    assert.deepEqual(urgentLines(chart), urgentLines(whileUp));
    const source = sourceOf(chart, 'h2');
    assert(!chart.is_complete && source.state !== 'current', JSON.stringify(source));
    assert(source.time >= changedAt - 1000 && source.time <= stoppedAt, `the chart lacks the time of the copy: ${JSON.stringify(source)}`);
  });
  await soon('the patient sees that read', async () => {
    const rows = (await app(ben, 'accesses')).accesses.filter(({ doctor }) => doctor === 'dr-okafor.h4');
    assert.match(rows.map(({ sentence }) => sentence).join('\n'), /urgent records/);
  });
}

const emergencyStep = (doctor, step, ...args) => net.of(doctor, 'doctor', 'emergency', step, ...args, '--lang', 'en');
const storedChart = async (doctor, id) => (await net.of(doctor, 'doctor', 'chart', '--case', id, '--offline', '--lang', 'en')).summary;

async function handOver(access, colleague) {
  const to = `${colleague}.${net.hospitalOf(access.doctor)}`;
  const { handover } = await emergencyStep(access.doctor, 'hand-over', '--case', access.id, '--to', to);
  const accepted = await soon('the colleague accepts', () => emergencyStep(colleague, 'accept', '--handover', handover, ...net.withPin));
  return new Emergency(net, colleague, accepted.case);
}

async function aColleagueOpensTheExcerpt() {
  const una = await patientWhoseCareHasChanged('Una', 'h2');
  await net.hire('sam', 'h4');
  await untilExcerptsAreHeld(net, 'h2');
  await net.whileOff('h2', async () => {
    const chart = await (await handOver(await net.unlock(okafor, una), 'sam')).chart();
    expectChangedCare(chart);
    assert.equal(sourceOf(chart, 'h2').reason, 'excerpt_only');
  });
}

async function theFirstPageDoesNotWaitForAHospitalThatHangs() {
  const pia = await patientWhoseCareHasChanged('Pia', 'h2');
  await untilExcerptsAreHeld(net, 'h2');
  const { pid } = net.daemon('h2');
  const card = ['--card', net.path(`${pia.wallet}.card`), '--reason', 'unconscious', ...net.withPin];
  process.kill(pid, 'SIGSTOP');
  let id;
  try {
    await net.untilCommitted(['h1', 'h3', 'h4']);
    id = (await emergencyStep(okafor, 'open', ...card, '--page')).case;
    const page = await emergencyStep(okafor, 'read', '--case', id, '--page', '--out', net.path('first-page'), ...net.withPin);
    // It has needed no read request, and has asked h2 for nothing.
    assert.deepEqual([page.htxu, page.missing], [[], []]);
    expectChangedCare(await storedChart(okafor, id));
  } finally {
    process.kill(pid, 'SIGCONT');
  }
  await net.untilCommitted(['h2']);
  await soon("h2's own list replaces the excerpt", async () => {
    const chart = await new Emergency(net, okafor, id).chart();
    expectChangedCare(chart);
    assert.equal(sourceOf(chart, 'h2').state, 'current');
  });
}

async function aHospitalThatStopsAfterItsListStillGivesItsUrgentRecords() {
  const kai = await patientWhoseCareHasChanged('Kai', 'h2');
  await untilExcerptsAreHeld(net, 'h2');
  const { id } = await net.unlock(okafor, kai);
  await net.whileOff('h2', async () => {
    await net.attemptOf(okafor, 'doctor', 'emergency', 'read', '--case', id, '--all', '--out', net.path('after-list'), ...net.withPin);
    const chart = await storedChart(okafor, id);
    expectChangedCare(chart);
    assert(!chart.is_complete);
  });
}

async function anOpenEmergencyReadsAnAddedHospital() {
  const noa = await net.admit('Noa', 'h1');
  await net.send('h1', medicine(noa, 'Rivaroxaban'));
  await net.giveCard(noa);
  await net.hire('ali', 'h4');
  const access = await net.unlock(okafor, noa);
  const handedOver = await handOver(access, 'ali');
  await net.addHospital(noa, 'h2');
  await net.send('h2', allergy(noa, 'Iohexol'));
  await net.untilIndexIsWritten(noa);
  await soon('the chart has the added hospital', async () => {
    const chart = await access.chart();
    assert.deepEqual([namesOf(chart.allergies), sourceOf(chart, 'h2')?.state], [['Iohexol'], 'current']);
  });
  const chart = await handedOver.chart();
  assert.deepEqual([namesOf(chart.medicines), sourceOf(chart, 'h2')?.reason], [['Rivaroxaban'], 'added_later']);
}

async function aMonthOfSilenceDropsNoExcerpt() {
  const ivo = await patientWhoseCareHasChanged('Ivo', 'h2');
  await untilExcerptsAreHeld(net, 'h2');
  await net.whileOff('h2', async () => {
    const running = net.servers.filter((name) => name !== 'h2');
    net.clockOffset = (await goToDay(net, 32, running)) - Date.now();
    await net.untilCommitted(running.filter((name) => name !== 'm1'));
    // A holder that has just started serves only after it has asked h2 for changes in vain, which takes some seconds.
    const emergency = await net.unlock(okafor, ivo);
    await soon('the holders serve again', async () => expectChangedCare(await emergency.chart()));
  });
}

async function aClosedHospitalGivesThemToo() {
  await net.join('h5', hospitals);
  const tove = await patientWhoseCareHasChanged('Tove', 'h4', 'h2');
  await net.of('h1', 'hospital', 'take-over', '--hospital', 'h4');
  await eventually('h4 closes', () => net.of('h4', 'hospital', 'close', '--successor', 'h1', '--permanently'));
  await net.retire('h4');
  await net.untilCommitted(['h1', 'h2', 'h3', 'h5']);
  expectChangedCare(await net.emergencyChart(lee, tove));
}

// Quotas and reports

async function failedFingersNeverLockOutTheCard() {
  const dov = await net.admit('Dov', 'h1');
  await net.send('h1', allergy(dov, 'Penicillin'));
  await app(dov, 'biometrics', 'enrol', '--scan', ...(await net.touches(1, '1-4')));
  await net.giveCard(dov);
  await net.hire('kim', 'h3');
  const byFinger = ['--patient', net.path(dov.wallet, 'card'), '--scan', ...(await net.touches(2, '5-6')), '--reason', 'unconscious'];
  for (let count = 0; count < 6; ++count) await assert.rejects(net.of('kim', 'doctor', 'emergency', 'open', ...byFinger, ...net.withPin));
  for (const doctor of [garcia, 'kim']) assert.deepEqual(namesOf((await net.emergencyChart(doctor, dov)).allergies), ['Penicillin']);
  // Successful unlocks do not lock it out either.
  for (let count = 0; count < 6; ++count) await net.unlock(okafor, dov);
  assert.deepEqual(namesOf((await net.emergencyChart(okafor, dov)).allergies), ['Penicillin']);
}

async function aReportEndsTheAccess() {
  const eva = await net.admit('Eva', 'h1');
  await net.send('h1', allergy(eva, 'Penicillin'));
  await net.giveCard(eva);
  await net.hire('roy', 'h2');
  const reported = await net.unlock(chen, eva);
  const { handover } = await net.of(chen, 'doctor', 'emergency', 'hand-over', '--case', reported.id, '--to', 'roy.h2');
  const accept = () => net.of('roy', 'doctor', 'emergency', 'accept', '--handover', handover, ...net.withPin);
  const handedOver = new Emergency(net, 'roy', (await soon('the colleague accepts', accept)).case);
  for (const access of [reported, handedOver]) assert.deepEqual(namesOf((await access.chart()).allergies), ['Penicillin']);

  await app(eva, 'sync');
  await app(eva, 'dispute', reported.id, '--words', 'I was awake.');
  await net.send('h1', diagnosis(eva, 'Chlamydia infection', restricted), medicine(eva, 'Doxycycline'));
  const expectNothingMore = async () => {
    for (const access of [reported, handedOver]) {
      await access.chart().catch(() => {}); // An access that has ended may have no chart.
      assert.doesNotMatch(access.seen, /Chlamydia|Doxycycline/);
    }
    await assert.rejects(net.unlock(chen, eva), /emergency_barred/);
  };
  await expectNothingMore();
  await untilExcerptsAreHeld(net, 'h1');
  await net.whileOff('h1', expectNothingMore);
  // Only the reported doctor is barred.
  assert.deepEqual(namesOf((await net.emergencyChart('roy', eva)).medicines), ['Doxycycline']);
}

async function aReportDeletesTheDoctorsCopies() {
  await net.hire('max', 'h3');
  for (const [given, isOff] of [
    ['Mia', false],
    ['Mae', true],
  ]) {
    const who = await net.admit(given, 'h1');
    await net.send('h1', allergy(who, 'Penicillin'));
    await net.giveCard(who);
    const { id } = await net.unlock('max', who);
    const copies = net.path('max', 'received', `emergency-${given}`);
    await emergencyStep('max', 'read', '--case', id, '--all', '--out', copies, ...net.withPin);
    assert.equal(readdirSync(copies).length, 1);
    const stateOfAccess = async () => (await emergencyStep('max', 'cases', '--case', id, '--offline')).cases[0].state;
    assert.equal(await stateOfAccess(), 'open');
    await untilExcerptsAreHeld(net, 'h1');
    await app(who, 'sync');
    await app(who, 'dispute', id, '--words', 'I was awake.');
    const expectTheEnd = async () => {
      const { entries, hospitals: asked } = await emergencyStep('max', 'refresh', '--case', id);
      assert.deepEqual([entries, readdirSync(copies)], [[], []]);
      assert.match(asked[0].text, /A colleague can open/);
      assert.equal(sourceOf(await storedChart('max', id), 'h1').reason, 'emergency_barred');
      assert.equal(await stateOfAccess(), 'reported');
      // This is the step before the PIN.
      await assert.rejects(emergencyStep('max', 'locks', '--card', net.path(`${who.wallet}.card`)), /a colleague can unlock/);
    };
    await (isOff ? net.whileOff('h1', expectTheEnd) : expectTheEnd());
  }
}

// Care that a hospital has not stored

const familyChart = async (who) =>
  (await net.of(garcia, 'doctor', 'chart', '--patient', net.path(who.wallet, 'card'), '--lang', 'en')).summary;
const isListed = async (who, hospital) => JSON.stringify(await net.of(hospital, 'hospital', 'missing-care')).includes(who.identity);

/** The family doctor's chart names the hospital as partial, and its front desk lists the patient. */
async function expectGap(who, hospital) {
  await soon(`the chart names ${hospital} as partial`, async () => {
    const { is_complete, medicines, ...rest } = await familyChart(who);
    assert.deepEqual([is_complete, sourceOf(rest, hospital).state, namesOf(medicines)], [false, 'partial', ['Rivaroxaban']]);
    assert.doesNotMatch(sourceOf(rest, hospital).text, /up to date/);
    assert.match(rest.sources.alert.text, /Records of care at .+ may be missing/);
  });
  assert(await isListed(who, hospital), 'the front desk does not list the patient');
}

async function expectGapUntilImport(who, hospital) {
  await expectGap(who, hospital);
  await net.importFor(hospital, who, allergy(who, 'Iohexol'));
  assert(!(await isListed(who, hospital)), 'the front desk still lists the patient');
  // An emergency finds a hospital that was just added once its entry is final on MED, and a wallet does not report that.
  await soon('an emergency has the imported care', async () => {
    const later = await net.emergencyChart(chen, who);
    assert.deepEqual([namesOf(later.allergies), sourceOf(later, hospital)?.state], [['Iohexol'], 'current']);
  });
  await soon('the family doctor is no longer warned', async () =>
    assert.notEqual(sourceOf(await familyChart(who), hospital).reason, 'removed'),
  );
}

const anaphylaxis = ['PV1|1|E|Emergency', 'AL1|1|DA|^Iohexol|SV|Anaphylaxis'];

async function careBeforeALinkIsAGap() {
  const tobias = await net.admit('Tobias', 'h2');
  await net.send('h2', medicine(tobias, 'Rivaroxaban'));
  await net.giveCard(tobias);
  await net.emergencyChart(okafor, tobias);
  assert.equal(await net.sendHl7('h4', 'ADT^A08', tobias, ...anaphylaxis), 'AA not_member');
  await net.addHospital(tobias, 'h4');
  await net.untilIndexIsWritten(tobias);
  assert.equal(
    await net.sendHl7('h4', 'ORU^R01', tobias, 'OBR|1||Z1|^Sodium|||202506110800', 'OBX|1|NM|^Sodium||138|mmol/L|||||F'),
    'AA stored',
  );
  await consent(net, garcia, tobias.wallet, { options: ['--follow'] });
  await expectGapUntilImport(tobias, 'h4');
}

async function aLinkWithoutANumberIsAGap() {
  const selma = await net.admit('Selma', 'h2');
  await net.send('h2', medicine(selma, 'Rivaroxaban'));
  await net.giveCard(selma);
  await app(selma, 'link', '--hospital', 'h4');
  const ownSource = async (...options) => sourceOf(await app(selma, 'summary', ...options), 'h4');
  assert.equal((await ownSource('--offline')).state, 'partial');
  const withoutNumber = async () => (await app(selma, 'status', '--offline')).without_number;
  assert.deepEqual(await withoutNumber(), ['h4']);
  await net.untilIndexIsWritten(selma);
  assert.equal(await net.sendHl7('h4', 'ADT^A08', selma, ...anaphylaxis), 'AA not_member');
  await consent(net, garcia, selma.wallet, { options: ['--follow'] });
  await expectGap(selma, 'h4');
  const listed = async () => (await net.of('h4', 'hospital', 'missing-care')).patients.find(({ patient }) => patient === selma.identity);
  assert.equal((await listed()).needs_number, true);
  await assert.rejects(net.of('h4', 'hospital', 'settle-care', '--patient', selma.identity), /enter the number first/);

  // The front desk's code connects the systems, but does not bring back what was discarded.
  await net.addHospital(selma, 'h4');
  assert.deepEqual([(await listed()).needs_number, (await ownSource()).reason], [false, 'removed']);
  assert.deepEqual(await withoutNumber(), []);
  await expectGapUntilImport(selma, 'h4');
  await soon("the patient's chart is up to date", async () => {
    await app(selma, 'sync');
    assert.equal((await ownSource()).state, 'current');
  });
}

async function careBeforeAMergeIsAGap() {
  const omar = await net.admit('Omar', 'h2');
  await net.send('h2', medicine(omar, 'Rivaroxaban'));
  await net.giveCard(omar);
  await consent(net, garcia, omar.wallet, { options: ['--follow'] });
  const unknown = { name: 'Delta Trauma', born: '1900-01-01', number: 'T0042' };
  assert.equal(await net.sendHl7('h2', 'ADT^A04', unknown, ...anaphylaxis), 'AA not_member');
  assert.equal(await net.sendHl7('h2', 'ADT^A40', omar, 'MRG|T0042^^^H2^MR'), 'AA send_again');
  await expectGapUntilImport(omar, 'h2');
}

// The last two steps change the members and the clock for good.
const steps = {
  anOutsideDoctorsFindingComesHome,
  anOwnDoctorNeedsNoCheckInCode,
  aRecordThatIsHiddenAtOnceIsNeverNamed,
  aRecordThatIsStillInTheIndexIsNotNamed,
  aSilentHospitalGivesTheSameUrgentLines,
  aColleagueOpensTheExcerpt,
  theFirstPageDoesNotWaitForAHospitalThatHangs,
  aHospitalThatStopsAfterItsListStillGivesItsUrgentRecords,
  anOpenEmergencyReadsAnAddedHospital,
  failedFingersNeverLockOutTheCard,
  aReportEndsTheAccess,
  aReportDeletesTheDoctorsCopies,
  careBeforeALinkIsAGap,
  aLinkWithoutANumberIsAGap,
  careBeforeAMergeIsAGap,
  aMonthOfSilenceDropsNoExcerpt,
  aClosedHospitalGivesThemToo,
};

const chosen = process.argv.slice(3).filter((word) => word !== '--keep');
try {
  const unknown = chosen.find((name) => !Object.hasOwn(steps, name));
  assert(!unknown, `There is no step ${unknown}. The steps are: ${Object.keys(steps).join(' ')}`);
  await net.up();
  await net.connectFeeds();
  for (const [name, step] of Object.entries(steps).filter(([one]) => chosen.length === 0 || chosen.includes(one))) {
    const began = performance.now();
    try {
      await step();
      console.log(`ok      ${name} (${Math.round((performance.now() - began) / 1000)} s)`);
    } catch (error) {
      console.error(`FAILED  ${name}: ${error.stack}`);
      process.exitCode = 1;
    }
  }
} finally {
  const keeps = process.argv.includes('--keep');
  if (keeps) console.log(`The network's files are in ${net.dir}.`);
  await (keeps ? net.down() : net.reset());
}
