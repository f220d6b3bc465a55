// Emergencies while the programs of the last release and today's work together, as docs/reference/older-releases.md describes them.
// The hospitals are upgraded in two steps, and their patients then have excerpts without doing anything.
//   node emergency_test.mjs BUILD
import assert from 'node:assert/strict';
import { resolve } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { namesOf } from '../e2e/consents.mjs';
import { untilExcerptsAreHeld, urgentLines } from '../e2e/excerpts.mjs';
import { mrn } from '../e2e/feeds/fhir.mjs';
import { allergy, diagnosis, Emergency, medicine, stopped, UrgentCare } from '../e2e/urgent_care.mjs';
import { lastRelease, unpackRelease, waitUntilCaughtUp } from './releases.mjs';

const options = unpackRelease(lastRelease);
const released = new UrgentCare(options);
const today = new UrgentCare({ ...options, build: resolve(process.argv[2]) });
for (const net of [released, today]) net.clockOffset = 1000 * Number(process.env.FAKETIME);
// A directory that today's program has opened stays with it.
const [oldDoctor, newDoctor, reportedDoctor] = ['dr-garcia', 'dr-okafor', 'dr-lee'];
const sourceOf = (chart, hospital) => chart.sources.hospitals.find((one) => one.hospital === hospital);
const soon = (what, check) => eventually(what, async () => (await check()) ?? true, { patience: 60_000 });
const oldApp = (...args) => released.of(ida.wallet, 'patient', ...args, '--lang', 'en');
const newApp = (...args) => today.of(eva.wallet, 'patient', ...args, '--lang', 'en');
/** Ida keeps the released wallet, and Eva has today's. */
let ida, eva;

async function upgrade(name) {
  await today.daemon(name).stop();
  await today.start(name);
  await waitUntilCaughtUp(today, name);
}

async function beforeTheUpgrade() {
  await released.up();
  await released.connectFeeds();
  ida = await released.admit('Ida', 'h1', 'h2');
  await released.send('h1', allergy(ida, 'Penicillin'));
  await released.send('h2', medicine(ida, 'Warfarin'), diagnosis(ida, 'Genital herpes'));
  await released.giveCard(ida);
  await released.send('h2', stopped(ida, 'Warfarin', 'brain bleed'), medicine(ida, 'Insulin'));
  await upgrade('h2');
}

// Only h2 is upgraded.

async function oldHoldersAreBehind() {
  await soon('h2 has made its excerpts', async () => {
    const { due, holders } = (await today.of('h2', 'hospital', 'status')).excerpts;
    assert.deepEqual(
      [due, holders.map((one) => [one.hospital, one.has_newest])],
      [
        0,
        [
          ['h3', false],
          ['h4', false],
        ],
      ],
    );
  });
  // They do not keep an exclusion from being confirmed.
  await oldApp('exclude', '--record', await released.numberOf(ida, 'herpes'), '--yes');
  await soon('the exclusion is confirmed', async () => (await oldApp('sync')).unconfirmed_exclusions === 0);
}

async function anOldHospitalHasNoExcerpt() {
  const chart = await released.whileOff('h1', () => today.emergencyChart(newDoctor, ida));
  assert.deepEqual([chart.is_complete, sourceOf(chart, 'h1').reason], [false, 'urgent_missing']);
  assert.deepEqual([namesOf(chart.allergies), namesOf(chart.medicines)], [[], ['Insulin']]);
}

async function theNextHospitalStoresAFinding() {
  assert.deepEqual(namesOf((await today.emergencyChart(newDoctor, ida)).allergies), ['Penicillin']);
  const { records } = await today.of(newDoctor, 'doctor', 'allergy', '--known', ida.identity, '--substance', 'Iohexol');
  assert.equal(records[0].hospital, 'h2');
  await soon('the released wallet has the finding', async () => {
    await oldApp('sync');
    assert.deepEqual(namesOf((await oldApp('summary')).allergies), ['Iohexol', 'Penicillin']);
  });
  assert.deepEqual(namesOf((await released.emergencyChart(oldDoctor, ida)).allergies), ['Iohexol', 'Penicillin']);
}

async function oldMembersLeaveABarUnconfirmed() {
  eva = await today.admit('Eva', 'h2');
  await today.send('h2', allergy(eva, 'Latex'));
  await today.giveCard(eva);
  const { id } = await today.unlock(reportedDoctor, eva);
  await newApp('sync');
  const { bar } = await newApp('dispute', id, '--words', 'I was awake.');
  assert.deepEqual([bar.doctor, bar.unconfirmed], ['dr-lee.h1', ['h1', 'h3', 'h4']]);
}

async function aClosureGoesOnWithAnOldSuccessor() {
  await today.join('h5', ['h2', 'h1', 'h3', 'h4']);
  await today.of('h5', 'hospital', 'identifiers', '--system', mrn);
  await today.giveCard(await today.admit('Tove', 'h5'));
  await released.of('h1', 'hospital', 'take-over', '--hospital', 'h5');
  const close = async () => {
    const outcome = await today.attemptOf('h5', 'hospital', 'close', '--successor', 'h1', '--permanently', '--lang', 'en');
    assert.equal(outcome.status, 0, outcome.err);
    return outcome;
  };
  const { out, err } = await soon('h5 closes', close);
  assert.match(out + err, /h1.*(excerpt|urgent records)|(excerpt|urgent records).*h1/);
  await today.retire('h5');
}

// All hospitals are upgraded.

async function existingPatientsGetExcerpts() {
  for (const name of ['h1', 'h3', 'h4']) await upgrade(name);
  for (const name of hospitals) await untilExcerptsAreHeld(today, name, 180_000);
  const whileUp = await today.emergencyChart(newDoctor, ida);
  assert.deepEqual([namesOf(whileUp.allergies), namesOf(whileUp.medicines)], [['Iohexol', 'Penicillin'], ['Insulin']]);
  for (const [down, doctor] of Object.entries({ h1: 'kim', h2: 'roy' })) {
    await today.hire(doctor, 'h4');
    await today.whileOff(down, async () => {
      const emergency = await today.unlock(doctor, ida);
      assert.deepEqual(urgentLines(await emergency.chart()), urgentLines(whileUp));
      // The released wallet has written that title to MED.
      assert.doesNotMatch(emergency.seen, /herpes/i);
    });
  }
  // The archive's patient has not opened the app since the release made the archive.
  await today.whileOff('h1', async () => {
    const finger = ['--patient', today.path('pat-a', 'card'), '--scan', today.path('finger-1-5-6'), '--reason', '1', ...today.withPin];
    const opened = await today.of('kim', 'doctor', 'emergency', 'open', ...finger);
    assert.equal(sourceOf(await new Emergency(today, 'kim', opened.case).chart(), 'h1').reason, 'excerpt_only');
  });
}

async function theAppRepeatsTheBar() {
  await soon('all members have the bar', async () =>
    assert.deepEqual(
      (await newApp('sync')).bars.map((one) => one.unconfirmed),
      [[]],
    ),
  );
  await assert.rejects(today.unlock(reportedDoctor, eva), /emergency_barred/);
}

async function anOldAgentReadsNoExcerpt() {
  await today.whileOff('h2', async () => {
    const emergency = await released.unlock(oldDoctor, eva);
    const chart = await emergency.chart();
    assert.deepEqual([chart.is_complete, sourceOf(chart, 'h2').state], [false, 'partial']);
    assert.doesNotMatch(emergency.seen, /Latex/);
    const { entries } = await released.of(oldDoctor, 'doctor', 'emergency', 'refresh', '--case', emergency.id);
    assert.deepEqual(
      entries.flatMap((one) => one.keywords),
      ['allergies'],
    );
  });
}

async function anOldAgentTakesAHandOver() {
  await released.hire('sam', 'h4');
  const { id } = await today.unlock(newDoctor, eva);
  const { handover } = await today.of(newDoctor, 'doctor', 'emergency', 'hand-over', '--case', id, '--to', 'sam.h4');
  const accept = () => released.of('sam', 'doctor', 'emergency', 'accept', '--handover', handover, ...released.withPin);
  const emergency = new Emergency(released, 'sam', (await soon('the colleague accepts', accept)).case);
  assert.deepEqual(namesOf((await emergency.chart()).allergies), ['Latex']);
  // The message that it does not know has not blocked its mail.
  const second = await today.unlock(newDoctor, ida);
  const next = await today.of(newDoctor, 'doctor', 'emergency', 'hand-over', '--case', second.id, '--to', 'sam.h4');
  await soon('the next hand-over arrives', async () =>
    (await released.of('sam', 'doctor', 'emergency', 'handovers')).handovers.some((one) => one.handover === next.handover),
  );
}

async function anOldWalletSeesAnUnlockAndSetsNoBar() {
  await oldApp('sync');
  const rows = (await oldApp('accesses')).accesses.filter(({ doctor }) => doctor === 'roy.h4');
  assert.deepEqual(
    rows.flatMap(({ concern }) => concern || []),
    [],
  );
  const unlock = rows.find(({ kind }) => kind === 'opened');
  await oldApp('dispute', unlock.htxu, '--words', 'I was awake.');
  assert.deepEqual(namesOf((await today.emergencyChart('roy', ida)).medicines), ['Insulin']);
}

async function oldReadersWarnOfMissingCare() {
  assert.equal(await today.sendHl7('h2', 'ADT^A40', ida, 'MRG|T0042^^^H2^MR'), 'AA send_again');
  await soon('the released agent warns', async () => {
    const chart = await released.emergencyChart('sam', ida);
    assert.equal(chart.is_complete, false);
    assert.match(sourceOf(chart, 'h2').text, /was removed from the account/);
  });
}

await runAndReset(today, async () => {
  const steps = [
    beforeTheUpgrade,
    oldHoldersAreBehind,
    anOldHospitalHasNoExcerpt,
    theNextHospitalStoresAFinding,
    oldMembersLeaveABarUnconfirmed,
    aClosureGoesOnWithAnOldSuccessor,
    existingPatientsGetExcerpts,
    theAppRepeatsTheBar,
    anOldAgentReadsNoExcerpt,
    anOldAgentTakesAHandOver,
    anOldWalletSeesAnUnlockAndSetsNoBar,
    oldReadersWarnOfMissingCare,
  ];
  for (const step of steps) {
    await step();
    console.log(`ok      ${step.name}`);
  }
});
