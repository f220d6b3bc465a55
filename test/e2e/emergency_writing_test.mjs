// What a doctor writes in an emergency is stored once, by whichever of the patient's hospitals answers, and never after the emergency.
//   node emergency_writing_test.mjs BUILD [STEP…]
import assert from 'node:assert/strict';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, namesOf } from './consents.mjs';
import { allergy, medicine, UrgentCare } from './urgent_care.mjs';

const net = new UrgentCare(forTest('emergency-writing'));
const [lee, garcia, okafor] = ['dr-lee', 'dr-garcia', 'dr-okafor'];
const app = (who, ...args) => net.of(who.wallet, 'patient', ...args, '--lang', 'en');
const about =
  (who, doctor) =>
  (command, ...args) =>
    net.of(doctor, 'doctor', command, '--known', who.identity, ...args, '--lang', 'en');
const attempt = (doctor, ...args) => net.attemptOf(doctor, 'doctor', ...args, '--lang', 'en');
const soon = (what, check) => eventually(what, async () => (await check()) ?? true, { patience: 30_000 });

async function inEmergency(given, doctor, ...linked) {
  const who = await net.admit(given, ...linked);
  await net.send(linked[0], allergy(who, 'Penicillin'), medicine(who, 'Rivaroxaban'));
  await net.giveCard(who);
  const access = await net.unlock(doctor, who);
  await access.chart();
  return { who, access, sign: about(who, doctor) };
}

async function recordsBy(who, doctor) {
  await app(who, 'sync');
  return (await app(who, 'records')).records.filter((one) => one.doctor.startsWith(doctor));
}

async function theRecordNamesItsAuthorsHospital() {
  const { who, sign } = await inEmergency('Ida', okafor, 'h1');
  const byName = await net.of(okafor, 'doctor', 'allergy', '--known', who.name, '--substance', 'Iohexol');
  const [{ place, hospital }] = byName.records;
  assert.equal(hospital, 'h1');
  const id = who.identity.replace(/^patient:|#\d+$/g, '');
  const chartOf = (known) => net.of(okafor, 'doctor', 'chart', '--known', known, '--lang', 'en');
  assert.match(JSON.stringify(await chartOf(id.slice(0, 8))), /Iohexol/);
  await assert.rejects(chartOf(`${id.slice(0, -1)}${id.endsWith('0') ? '1' : '0'}`), /not one of your known patients/);
  await soon('the app names both hospitals', async () => {
    const [record] = await recordsBy(who, okafor);
    assert.deepEqual([record?.hospital, record?.doctor_of], ['h1', 'h4']);
  });
  await net.of(garcia, 'doctor', 'sync');
  const next = await net.unlock(garcia, who);
  await next.chart();
  const { records } = await net.of(garcia, 'doctor', 'timeline', '--case', next.id);
  assert.equal(records.find((one) => one.record === `h1:${place}`).doctor_of, 'h4');

  assert.equal((await sign('withdraw', '--record', `h1:${place}`, '--reason', 'wrong patient')).records[0].hospital, 'h1');
  assert.deepEqual(namesOf((await next.chart()).allergies), ['Penicillin']);
}

async function aFollowingConsentGetsTheFinding() {
  const who = await net.admit('Ivo', 'h1');
  await net.send('h1', allergy(who, 'Penicillin'));
  await net.giveCard(who);
  await consent(net, garcia, who.wallet, { options: ['--follow'] });
  await net.unlock(okafor, who);
  await about(who, okafor)('allergy', '--substance', 'Iohexol');
  await soon('the consent brings it', async () => {
    assert.deepEqual(namesOf((await about(who, garcia)('chart')).summary.allergies).sort(), ['Iohexol', 'Penicillin']);
  });
}

async function aWaitingRecordIsStoredOnce() {
  const { who, access, sign } = await inEmergency('Iris', okafor, 'h1');
  await net.whileOff('h1', async () => {
    const { json } = await attempt(okafor, 'allergy', '--known', who.identity, '--substance', 'Iohexol');
    assert.deepEqual([json.records[0].place, json.records[0].hospital], [null, undefined]);
    const { summary } = (await attempt(okafor, 'chart', '--case', access.id, '--offline')).json;
    assert.match(summary.allergies.find(({ name }) => name === 'Iohexol').labels.join(), /not sent yet/);

    await attempt(okafor, 'allergy', '--known', who.identity, '--substance', 'Latex');
    const { records } = await sign('written', '--offline');
    const wrong = records.find((one) => one.htxm !== json.records[0].htxm);
    await sign('withdraw', '--record', `h1:${wrong.htxm.slice(0, 8)}`, '--reason', 'wrong patient');
  });
  await soon('the record is sent', async () => assert.equal((await net.of(okafor, 'doctor', 'sync')).deliveries, 0));
  await net.of(okafor, 'doctor', 'sync');
  await soon('the patient has it once', async () => assert.equal((await recordsBy(who, okafor)).length, 1));
  assert.deepEqual(namesOf((await access.chart()).allergies).sort(), ['Iohexol', 'Penicillin']);
}

async function theNextHospitalTakesIt() {
  const { who, access, sign } = await inEmergency('Ines', okafor, 'h1', 'h2');
  await net.whileOff('h1', async () => {
    assert.equal((await sign('allergy', '--substance', 'Iohexol')).records[0].hospital, 'h2');
    const { summary } = (await attempt(okafor, 'chart', '--case', access.id, '--offline')).json;
    assert.deepEqual(namesOf(summary.allergies).sort(), ['Iohexol', 'Penicillin']);
  });
  assert.equal((await sign('written')).records.length, 1);
  await soon('MED has it', async () => {
    const stored = (await recordsBy(who, okafor)).map((one) => [one.hospital, one.height !== null]);
    assert.deepEqual(stored, [['h2', true]]);
  });
}

async function aReportEndsWritingAtTheDoctorsOwnHospital() {
  const { who, access, sign } = await inEmergency('Igor', lee, 'h1');
  await soon('the report is made', async () => {
    await app(who, 'sync');
    await app(who, 'dispute', access.id, '--words', 'I was awake.');
  });
  await soon('the hospitals have the bar', async () => {
    assert.deepEqual((await app(who, 'sync')).bars[0]?.unconfirmed, []);
  });
  const { json } = await attempt(lee, 'allergy', '--known', who.identity, '--substance', 'Iohexol');
  assert.deepEqual([json.records[0].place, json.records[0].undelivered], [null, true]);
  await assert.rejects(sign('note', '--text', 'Seen.'), /emergency access has ended/);
  const { undelivered } = (await attempt(lee, 'status', '--offline')).json;
  assert.deepEqual([undelivered.length, undelivered[0].patient], [1, who.identity]);
  assert.deepEqual(await recordsBy(who, lee), []);

  await net.of(lee, 'doctor', 'meet', '--patient', net.path(who.wallet, 'card'));
  await net.of(lee, 'doctor', 'sync');
  await soon('the check-in code brings it', async () => assert.equal((await recordsBy(who, lee)).length, 1));
}

const steps = [
  theRecordNamesItsAuthorsHospital,
  aFollowingConsentGetsTheFinding,
  aWaitingRecordIsStoredOnce,
  theNextHospitalTakesIt,
  aReportEndsWritingAtTheDoctorsOwnHospital,
];
const chosen = process.argv.slice(3);
await runAndReset(net, async () => {
  await net.up();
  await net.connectFeeds();
  for (const step of steps.filter(({ name }) => chosen.length === 0 || chosen.includes(name))) {
    await step();
    console.log(`ok      ${step.name}`);
  }
  await net.down();
});
