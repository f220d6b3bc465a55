// A hospital's software posts records to the FHIR service: each reaches the right patient's chart or none, and an update
// takes the place of its earlier version.
//   node identity_test.mjs BUILD
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { Agent, resourcesOf } from './fhir/agent.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const net = new Devnet(forTest('identity'));

/** Shows the doctor a patient's card, and returns how the hospital's software posts and reads for that patient. */
async function meet(agent, token, folder, name) {
  await net.of(folder, 'patient', 'visit', '--hospital', 'h1');
  writeFileSync(net.path(`${folder}.txt`), `first visit of ${folder}\n`);
  await net.of(agent.doctor, 'doctor', 'write', '--patient', net.path(folder, 'card'), '--patient-name', name, net.path(`${folder}.txt`));
  const { identity } = await net.of(folder, 'patient', 'status', '--offline');
  const patient = resourcesOf((await agent.must(200, 'Patient', { token })).body).find((one) => identity.includes(one.id));
  const identifier = patient.identifier.find(({ system }) => system === 'urn:ietf:rfc:3986').value;
  const read = async (path) => (await agent.must(200, path.replace('PATIENT', patient.id), { token })).text;
  const post = (input) => {
    const text = readFileSync(join(here, '../clinical', `${input}.json`), 'utf8');
    const body = JSON.parse(text.replaceAll('PATIENT', patient.id).replaceAll('IDENTIFIER', identifier));
    return agent.ask(body.resourceType === 'Bundle' ? '' : body.resourceType, { method: 'POST', token, body });
  };
  const write = async (...inputs) => {
    for (const input of inputs) {
      const { status, text } = await post(input);
      assert.ok(status === 200 || status === 201, `${input}: ${status}: ${text}`);
    }
  };
  const send = async (body) => (await agent.must(201, body.resourceType, { method: 'POST', token, body })).body;
  return { id: patient.id, send, post, write, read, summary: () => read('Patient/PATIENT/$summary') };
}

async function keepsOtherPeopleOut(jose, lihua) {
  await jose.write('link-b', 'middle-name', 'conditional-reference');
  await lihua.write('link-c');
  await lihua.post('stranger-first');
  assert.equal((await jose.post('namesake')).status, 422);
  assert.equal((await lihua.post('other-birth-date')).status, 422);
  for (const one of [jose, lihua]) {
    const everything = await one.read('Patient/PATIENT/$everything');
    assert.match(everything, /Gout|高血压/);
    assert.doesNotMatch(everything, /Opioid|HIV|抑郁症/);
  }
  for (const problem of [/Gout/, /Asthma/, /Psoriasis/]) assert.match(await jose.summary(), problem);
  assert.match(await lihua.summary(), /高血压/);
}

async function takesUpdates(patient) {
  for (const name of ['update-medicine', 'update-allergy', 'update-result', 'retry']) await patient.write(`${name}.1`, `${name}.2`);
  await patient.write('allergy-and-denial', 'decimal');
  const bundle = JSON.parse(await patient.summary());
  const all = (type) => JSON.stringify(resourcesOf(bundle, type));
  assert.doesNotMatch(all('MedicationRequest') + all('MedicationStatement'), /warfarin/i);
  assert.doesNotMatch(await patient.read('MedicationRequest?patient=PATIENT&status=active'), /warfarin/i);
  assert.doesNotMatch(all('AllergyIntolerance'), /Codeine|No known/);
  for (const allergen of [/Latex/, /Sulfonamides/, /青霉素/]) assert.match(all('AllergyIntolerance'), allergen);
  const values = resourcesOf(bundle, 'Observation').map((one) => one.valueQuantity?.value);
  assert.ok(values.includes(4.1) && !values.includes(6.9), `${values}`);
  assert.match(all('Composition'), /TSH: 0\.00005/);
  assert.equal(resourcesOf(JSON.parse(await patient.read('Observation?patient=PATIENT&code=17861-6'))).length, 1);
}

// A program that has no ids of its own changes what the service gave it, and posts that.
async function takesUpdatesByItsOwnIds(patient) {
  const subject = { reference: `Patient/${patient.id}` };
  const medicationCodeableConcept = { text: 'Spironolactone' };
  const order = await patient.send({
    resourceType: 'MedicationRequest',
    status: 'active',
    intent: 'order',
    medicationCodeableConcept,
    subject,
  });
  const active = () => patient.read('MedicationRequest?patient=PATIENT&status=active');
  const stop = await patient.send({ ...order, status: 'stopped' });
  assert.doesNotMatch(await active(), /Spironolactone/);
  await patient.send({ ...stop, meta: undefined, status: 'active' });
  assert.equal((await active()).match(/Spironolactone/g).length, 1);

  const members = Object.fromEntries(Array.from({ length: 1500 }, (_, i) => [`x${i}`, i]));
  const wide = await patient.send({ ...order, ...members });
  assert.deepEqual([wide.x1499, wide.meta.tag[0].system], [1499, 'caduceus:updates']);

  const allergy = await patient.send({ resourceType: 'AllergyIntolerance', code: { text: 'Tramadol' }, patient: subject });
  const system = 'http://terminology.hl7.org/CodeSystem/allergyintolerance-verification';
  await patient.send({ ...allergy, verificationStatus: { coding: [{ system, code: 'entered-in-error' }] } });
  assert.doesNotMatch(JSON.stringify(resourcesOf(JSON.parse(await patient.summary()), 'AllergyIntolerance')), /Tramadol/);

  await patient.send({ resourceType: 'AllergyIntolerance', code: { text: 'No known allergy' }, patient: subject });
  const found = JSON.parse(await patient.read('AllergyIntolerance?patient=PATIENT'));
  assert.doesNotMatch(JSON.stringify(resourcesOf(found, 'AllergyIntolerance')), /No known allergy/);
  assert.match(JSON.stringify(found), /is left out, since other entries/);
}

await runAndReset(net, async () => {
  await net.up();
  const agent = await Agent.start(net, 'dr-lee', net.port + 47);
  try {
    const token = await agent.token('the hospital', 'read,write');
    const jose = await meet(agent, token, 'pat-a', 'José Müller');
    await keepsOtherPeopleOut(jose, await meet(agent, token, 'pat-b', '王丽华'));
    await takesUpdates(jose);
    await takesUpdatesByItsOwnIds(jose);
    const huge = { resourceType: 'Observation', x: Array.from({ length: 60_000 }, () => ({})) };
    assert.match((await agent.must(422, 'Observation', { method: 'POST', token, body: huge })).text, /50000 values/);
  } finally {
    await agent.stop();
  }
  await net.down();
});
