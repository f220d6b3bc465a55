// A restore loses what the EHR has sent. Charts say so, and once the EHR has sent it again, its later changes reach them.
//   node lost_records_test.mjs BUILD
import assert from 'node:assert/strict';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { fetch as fetchGrant, share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { Agent } from './fhir/agent.mjs';
import { loseInRestore, untilPublished } from './notes.mjs';

const net = new Devnet(forTest('lost-records'));
const port = net.port + 44;
const feed = Object.assign(new Agent(), { base: `http://127.0.0.1:${port}/fhir/R4` });
const hospital = (...args) => net.of('h2', 'hospital', ...args);
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const newToken = async () => (await hospital('token', 'make', '--name', 'ehr', '--may', 'write')).token;

function prescribe(token, id, newStatus) {
  const body = {
    resourceType: 'MedicationRequest',
    id,
    status: newStatus ?? 'active',
    intent: 'order',
    subject: { reference: 'Patient?identifier=urn:example:mrn|501' },
    medicationCodeableConcept: { text: id },
  };
  return feed.must(newStatus ? 200 : 201, `MedicationRequest/${id}`, { method: 'PUT', token, body, connection: 'close' });
}

async function catchUp() {
  await untilPublished(net, 'h2');
  await eventually('the index has the current records, and no others', async () => {
    await patient('sync');
    await patient('publish');
    const { records } = await patient('records', '--verify');
    return records.every((one) => !one.kind || one.indexed === (one.status === 'current' && !one.excluded));
  });
}

async function emergencyChart(doctor) {
  const emergency = (...args) => net.attemptOf(doctor, 'doctor', 'emergency', ...args, ...net.withPin);
  const opened = await emergency('open', '--card', net.path('emergency card'), '--reason', '1');
  assert.equal(opened.status, 0, opened.err);
  return (await emergency('read', '--case', opened.json.case, '--all', '--out', net.path(`read by ${doctor}`))).json.summary;
}

// A medicine that is labelled as possibly outdated ends in a question mark.
function expectChart(chart, medicines, unconfirmed, warning = /no longer confirms some records \((\d+)\)/) {
  assert.deepEqual(chart.medicines.map((one) => one.name + (/may be outdated/.test(one.text) ? '?' : '')).sort(), medicines);
  const counts = chart.gaps.filter((text) => warning.test(text)).map((text) => Number(text.match(warning)[1]));
  assert.deepEqual(counts, unconfirmed ? [unconfirmed] : []);
}

async function fetchOverAnotherPatientsFile() {
  const grant = await share(net, { patient: 'pat-a', hospital: 'h2', records: ['1.1'] });
  const read = (name) => readFileSync(net.path('fetched', name), 'utf8');
  writeFileSync(net.path('fetched', 'h2-1.1.json'), 'Latex');
  assert.match((await fetchGrant(net, grant)).err, /one directory for each patient/);
  verified(await fetchGrant(net, grant), 1);
  assert.match(read('h2-1.1.json'), /Warfarin/);
  const setAside = readdirSync(net.path('fetched')).filter((name) => name.includes('.earlier-'));
  assert.deepEqual(setAside.map(read), ['Latex']);
}

await runAndReset(net, async () => {
  net.serveOptions.h2 = ['--fhir', `${port}`];
  await net.up();
  await patient('visit', '--hospital', 'h2');
  await hospital('identifiers', '--system', 'urn:example:mrn');
  const { identity } = await patient('status', '--offline');
  await hospital('name-patient', '--patient', identity, '--known-as', 'Greta Holm', '--born', '1955-04-03');
  await hospital('bind-number', '--patient', identity, '--number', '501');
  await patient('emergency', 'card', '--out', net.path('emergency card'));
  const token = await newToken();
  await prescribe(token, 'Warfarin');
  const heldChart = async (doctor = 'dr-okafor') =>
    (await net.of(doctor, 'doctor', 'chart', '--patient', net.path('pat-a', 'card'))).summary;
  const late = ['Digoxin', 'Insulin', 'Lithium'];
  await loseInRestore(net, 'h2', async () => {
    for (const name of late) await prescribe(token, name);
    await patient('sync');
    await patient('exclude', '--record', 'h2:4.1', '--yes');
    await catchUp();
    verified(await fetchGrant(net, await share(net, { patient: 'pat-a', hospital: 'h2', records: ['1.1', '2.1'] })), 2);
    expectChart(await heldChart(), ['Digoxin', 'Warfarin'], 0);
  });
  await eventually('h2 has caught up', async () => (await hospital('status')).votes_again === 0);
  await patient('sync');
  expectChart(await patient('summary'), ['Digoxin?', 'Insulin?', 'Lithium?', 'Warfarin'], 3);
  assert.match((await patient('summary')).completeness.join(), /was restored from a backup/);
  // The hospital has also lost its log of this fetch, and still answers by the grant.
  expectChart(await heldChart(), ['Digoxin?', 'Warfarin'], 1);
  const who = 'dr-lee';
  await fetchGrant(net, await share(net, { who, patient: 'pat-a', hospital: 'h2', records: ['1.1', '3.1'] }), { who });
  assert.match((await heldChart(who)).sources.alert.text, /no longer provides some unread records \(1\)/);
  // The index still exposes the two lost records that are not excluded, although it has only their topic.
  expectChart(await emergencyChart('dr-lee'), ['Warfarin'], 2, /unread records \((\d+)\)\. The list may be outdated/);

  for (const name of late) await prescribe(token, name);
  await feed.must(200, 'MedicationRequest/Digoxin', { method: 'DELETE', token });
  await catchUp();
  expectChart(await patient('summary'), ['Insulin', 'Lithium', 'Warfarin'], 0);
  expectChart(await emergencyChart('dr-chen'), ['Insulin', 'Warfarin'], 0);
  await fetchOverAnotherPatientsFile();
  expectChart(await heldChart(), ['Digoxin?', 'Warfarin'], 1);

  // The grant brings each later version.
  await prescribe(token, 'Warfarin', 'on-hold');
  assert.equal((await heldChart()).paused_medicines[0].name, 'Warfarin');
  await prescribe(token, 'Warfarin', 'stopped');
  await catchUp();
  const newest = (await patient('records')).records.at(-1).place;
  verified(await fetchGrant(net, await share(net, { patient: 'pat-a', hospital: 'h2', records: [newest] })), 1);
  expectChart(await heldChart(), ['Digoxin?'], 1);
  await net.down();
});
