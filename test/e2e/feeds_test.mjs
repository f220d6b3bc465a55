// An import, an EHR's FHIR and a laboratory's HL7 v2 reach the patient's chart. Repeats add nothing, corrections replace
// values, and what names another person stays out.
//   node feeds_test.mjs BUILD
import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import * as fhir from './feeds/fhir.mjs';
import * as hl7 from './feeds/hl7v2.mjs';
import { askSyncedWallet, linkPatient } from './feeds/patients.mjs';
import { Agent } from './fhir/agent.mjs';
import { ndjson, writeFiles } from './import/exports.mjs';

const net = new Devnet(forTest('feeds'));
const [fhirPort, mllpPort] = [net.port + 44, net.port + 45];
const nora = { wallet: 'pat-a', name: 'Nora Vik', born: '1961-05-14', number: '7007' };
const stranger = { name: 'Siv Dahl', born: '1975-01-01', number: '9009' };
const hospital = (...args) => net.of('h2', 'hospital', ...args);
const storedCount = async () => (await hospital('records')).records.length;

async function storesNothing(work) {
  const before = await storedCount();
  await work();
  assert.equal(await storedCount(), before);
}

async function importedHistory() {
  const folder = writeFiles(net.path('export'), {
    'Patient.ndjson': ndjson([fhir.person(nora, 'nora'), fhir.person(stranger, 'siv')]),
    'AllergyIntolerance.ndjson': ndjson([fhir.allergy('Patient/nora', 'Latex', 'latex'), fhir.allergy('Patient/siv', 'Soy', 'soy')]),
  });
  const { written, skipped } = await hospital('import', folder);
  assert.deepEqual([written, skipped.not_member.count], [2, 2]);
  await storesNothing(async () => assert.equal((await hospital('import', folder)).repeated, 2));
}

async function inboundFhir() {
  const { token } = await hospital('token', 'make', '--name', 'ehr');
  const server = Object.assign(new Agent(), { base: `http://127.0.0.1:${fhirPort}/fhir/R4` });
  const put = async (body, status, outcome) => {
    const { headers } = await server.must(status, `${body.resourceType}/${body.id}`, { token, method: 'PUT', body });
    if (outcome) assert.equal(headers.get('x-outcome'), outcome);
  };
  const ferritin = (value) => fhir.result(nora, 'Ferritin', value, { id: 'ferritin' });
  await put(fhir.allergy(nora, 'Penicillin', 'penicillin'), 201, 'written');
  await put(ferritin(800), 201, 'written');
  await put(ferritin(80), 200, 'written');
  await storesNothing(async () => {
    await put(ferritin(80), 200, 'repeat');
    await put(fhir.allergy(stranger, 'Kiwi', 'kiwi'), 202, 'not_member');
    await put(fhir.person({ ...nora, born: '1999-01-01' }, 'namesake'), 422);
    await put(fhir.allergy('Patient/namesake', 'Iodine', 'iodine'), 202, 'unresolved');
  });
}

async function hl7OverMllp() {
  const send = async (message, verdict) =>
    assert.deepEqual(await hl7.exchangeOn(connect(mllpPort, '127.0.0.1'), hl7.framed(message)), [verdict]);
  const electrolytes = (...results) => hl7.oru([hl7.pid(nora.number), hl7.order('Electrolytes'), ...results]);
  const first = electrolytes(hl7.result('Potassium', 4.1), hl7.result('Sodium', 140));
  await send(first, 'AA stored');
  await send(electrolytes(hl7.result('Potassium', 6.8, 'C')), 'AA stored');
  await storesNothing(async () => {
    await send(first, 'AA already_stored');
    await send(hl7.oru([hl7.pid(nora.number, 'Vik^Nora', '19990101'), hl7.result('Urea', 9)]), 'AE patient_other');
  });
}

async function patientsChart() {
  const stored = await storedCount();
  await eventually(
    'the wallet has every record',
    async () => (await askSyncedWallet(net, 'h2', nora.wallet, 'records')).records.length === stored,
  );
  const { allergies, results } = await net.of(nora.wallet, 'patient', 'summary');
  assert.deepEqual(allergies.map((one) => one.name).sort(), ['Latex', 'Penicillin']);
  assert.deepEqual(results.map((one) => `${one.name} ${Number.parseFloat(one.value)}`).sort(), [
    'Ferritin 80',
    'Potassium 6.8',
    'Sodium 140',
  ]);
  assert.deepEqual(
    results.flatMap((one) => one.earlier),
    [],
    'a corrected or repeated value counts as another measurement',
  );
}

await runAndReset(net, async () => {
  net.serveOptions.h2 = ['--fhir', String(fhirPort), '--mllp', String(mllpPort)];
  await net.up();
  await hospital('identifiers', '--system', `${fhir.mrn}|H2`);
  await linkPatient(net, 'h2', nora);
  for (const step of [importedHistory, inboundFhir, hl7OverMllp, patientsChart]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
});
