// What a doctor is shown by the commands: the right patient, each record's status, an emergency while the wallet is closed,
// and what the patient has excluded.
//   node chart_test.mjs BUILD
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { share } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { Agent } from './fhir/agent.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const net = new Devnet(forTest('chart'));
const input = (name) => join(here, '../clinical', name);
const card = ['--patient', net.path('pat-a', 'card')],
  scan = net.path('scan');
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const reader = (...args) => net.of('dr-okafor', 'doctor', ...args);
const write = async (doctor, name) => (await net.of(doctor, 'doctor', 'write', ...card, input(name))).records[0].place;
const published = (hospital) =>
  eventually(`${hospital} has published`, async () => (await net.of(hospital, 'hospital', 'status')).unpublished === 0);
const indexed = () =>
  eventually('the index is complete', async () => {
    await patient('sync');
    return (await patient('records', '--verify')).records.every((one) => one.indexed);
  });
const names = (lines) => lines.map((line) => line.name);

async function emergency() {
  const opened = await reader('emergency', 'open', ...card, '--scan', scan, '--reason', '1', ...net.withPin);
  return { opened, ...(await reader('emergency', 'read', '--case', opened.case, '--all', '--out', net.path('emergency'), ...net.withPin)) };
}

async function refusesOtherPeople() {
  for (const name of ['a16-namesake.json', 'cda.xml']) {
    const { status, err } = await net.attemptOf('dr-lee', 'doctor', 'write', ...card, input(name));
    assert.equal(status, 1, `${name} was written`);
    assert.match(err, /--yes/);
  }
}

async function tellsAnEarlierReader(wrong) {
  const grant = await share(net, { patient: 'pat-a', hospital: 'h1', records: [wrong], who: 'dr-garcia' });
  const fetch = () => net.of('dr-garcia', 'doctor', 'fetch', '--grant', grant, '--out', net.path('granted'));
  const chart = () => net.of('dr-garcia', 'doctor', 'chart', ...card, '--offline');
  assert.equal((await fetch()).records[0].status, 'current');
  assert.deepEqual(names((await chart()).summary.medicines), ['Insulin glargine 60 units']);

  await net.of('dr-lee', 'doctor', 'withdraw', ...card, '--record', wrong, '--reason', "another patient's");
  const told = await eventually('the reader has a message', async () => {
    await net.of('dr-garcia', 'doctor', 'sync');
    const now = await chart();
    return now.records[0].status === 'withdrawn' && now;
  });
  assert.deepEqual(told.summary.medicines, []);
  assert.equal(told.summary.patient.birth_date, '', 'the heading comes from a withdrawn record');
  assert.equal((await net.of('dr-garcia', 'doctor', 'show', ...card, '--record', `h1:${wrong}`)).status, 'withdrawn');
  assert.equal((await fetch()).records[0].status, 'withdrawn');
}

// The doctor knows the patient only by the emergency, and h2 has not answered.
async function showsTheGapByFhir() {
  const agent = await Agent.start(net, 'dr-okafor', net.port + 47);
  try {
    const token = await agent.token('the ward', 'read');
    const { id } = (await agent.must(200, 'Patient', { token })).body.entry[0].resource;
    for (const path of [`Patient/${id}/$summary`, `Patient/${id}/$everything`, `AllergyIntolerance?patient=${id}`])
      assert.match((await agent.must(200, path, { token })).text, /its urgent records are missing|Only the urgent records of/, path);
  } finally {
    await agent.stop();
  }
}

async function isCompleteWhileTheWalletIsClosed(wrong) {
  const newest = await write('dr-chen', 'a18-written-last.json');
  await published('h2');
  const { opened, summary, records, hospitals } = await emergency();
  assert.deepEqual(
    opened.entries.filter((one) => one.is_newer).map((one) => `${one.hospital}:${one.place}`),
    [`h2:${newest}`],
  );
  assert.deepEqual(opened.ended, [{ hospital: 'h1', place: wrong, status: 'withdrawn' }]);
  assert.deepEqual(
    hospitals.map((one) => [one.hospital, one.state]),
    [
      ['h1', 'answered'],
      ['h2', 'answered'],
    ],
  );
  assert.ok(names(summary.allergies).includes('Vancomycin') && summary.is_complete, JSON.stringify(summary));
  assert.doesNotMatch(JSON.stringify([opened, summary, records]), /insulin/i);
  assert.match(summary.patient.line, /Ida Brennholt.*1948-01-01.*female/);

  await net.daemon('h2').stop();
  const without = await reader('emergency', 'open', ...card, '--scan', scan, '--reason', '1', ...net.withPin);
  assert.notEqual(without.hospitals.find((one) => one.hospital === 'h2').state, 'answered');
  assert.equal((await reader('chart', '--case', without.case, '--offline')).summary.is_complete, false);
  await showsTheGapByFhir();
  await net.start('h2');
  await eventually('h2 lists the record', async () =>
    (await reader('emergency', 'refresh', '--case', without.case)).entries.some((one) => one.is_newer),
  );

  await patient('sync');
  const { accesses, complete } = await patient('accesses');
  assert.ok(complete && accesses.every((one) => !one.concern), JSON.stringify(accesses));
  assert.ok(
    accesses.some((one) => one.kind === 'read' && one.hospital === 'h2' && one.in_log && one.on_sup),
    JSON.stringify(accesses),
  );
}

// Each case is another doctor's, who has fetched nothing before.
async function leavesOutWhatIsExcluded(secret) {
  const entries = async (doctor) => {
    const opened = await net.of(doctor, 'doctor', 'emergency', 'open', ...card, '--scan', scan, '--reason', '1', ...net.withPin);
    assert.ok(opened.hospitals.every((one) => one.state === 'answered') && !/exclu/i.test(JSON.stringify(opened)), JSON.stringify(opened));
    return [...opened.entries, ...opened.ended].map((one) => `${one.hospital}:${one.place}`);
  };
  const unwarned = await net.attemptOf('pat-a', 'patient', 'exclude', '--record', `h1:${secret}`);
  assert.equal(unwarned.status, 1);
  assert.match(unwarned.err, /--yes/);
  assert.match((await patient('exclusions', '--hospital', 'h2')).effects.join(), /would lack: .*Vancomycin/);
  await patient('exclude', '--record', `h1:${secret}`, '--yes');
  await patient('exclude', '--hospital', 'h2', '--yes');
  assert.equal((await patient('exclusions')).exclusions.length, 2);
  const account = (await patient('init', ...net.where, '--relay', 'h1')).account.match(/[0-9a-f]{64}/)[0];
  await eventually('the index has one record, and h1', async () => {
    await patient('sync');
    assert.equal((await net.of('pat-a', 'light', 'index', '--account', account)).entries, 2);
    return true;
  });
  assert.deepEqual(await entries('dr-garcia'), ['h1:1.1']);

  await patient('include', '--record', `h1:${secret}`);
  assert.ok((await entries('dr-chen')).includes(`h1:${secret}`));
}

async function main() {
  await net.up();
  assert.equal((await run(net.lab, ['scan', '--new', '--out', scan])).status, 0);
  for (const hospital of ['h1', 'h2']) await patient('visit', '--hospital', hospital);
  await write('dr-lee', 'a02-allergy-critical.json');
  const secret = await write('dr-lee', 'a07-suspected.json');
  const wrong = await write('dr-lee', 'a17-later-withdrawn.json');
  await refusesOtherPeople();
  assert.equal((await net.of('dr-lee', 'doctor', 'chart', ...card, '--offline')).summary.read, 3, "the author's own records");
  await published('h1');
  await patient('biometrics', 'enrol', '--scan', scan, '--holder', 'h1', '--holder', 'h3');
  await indexed();

  await tellsAnEarlierReader(wrong);
  await isCompleteWhileTheWalletIsClosed(wrong);
  await leavesOutWhatIsExcluded(secret);
  await net.down();
}

await runAndReset(net, main);
