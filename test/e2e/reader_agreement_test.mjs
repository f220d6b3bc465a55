// A doctor's chart and FHIR API agree with the hospital: about a record that was hidden between two emergencies, and about one that
// was withdrawn after a restore had lost the log entry of its read.
//   node reader_agreement_test.mjs BUILD
import assert from 'node:assert/strict';
import { share } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { namesOf } from './consents.mjs';
import { Agent, resourcesOf } from './fhir/agent.mjs';
import { loseInRestore, untilPublished } from './notes.mjs';

const net = new Devnet(forTest('reader_agreement'));
const card = ['--patient', net.path('pat-a', 'card')];
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const doctor = (who, ...args) => net.of(who, 'doctor', ...args);

async function withMedicinesByFhir(who, work) {
  const agent = await Agent.start(net, who, net.port + 44);
  try {
    const token = await agent.token('ward', 'read');
    const get = async (path) => (await agent.must(200, path, { token, connection: 'close' })).body;
    const [{ id }] = resourcesOf(await get('Patient'));
    await work(async () =>
      resourcesOf(await get(`MedicationRequest?patient=${id}`), 'MedicationRequest').map((one) => one.medicationCodeableConcept.text),
    );
  } finally {
    await agent.stop();
  }
}

async function openEmergency() {
  await eventually('the index is current', async () => {
    await patient('sync');
    await patient('publish');
    const { records } = await patient('records', '--verify');
    return records.length === 2 && records.every((one) => one.indexed === !one.excluded);
  });
  return (await doctor('dr-lee', 'emergency', 'open', '--card', net.path('code'), '--reason', '1', ...net.withPin)).case;
}

async function hiddenBetweenEmergencies() {
  const read = await doctor(
    'dr-lee',
    'emergency',
    'read',
    '--case',
    await openEmergency(),
    '--all',
    '--out',
    net.path('read'),
    ...net.withPin,
  );
  assert.deepEqual(namesOf(read.summary.medicines), ['Lithium', 'Warfarin']);
  await patient('exclude', '--record', 'h2:2.1', '--yes');
  const { summary } = await doctor('dr-lee', 'chart', '--case', await openEmergency());
  assert.deepEqual(namesOf(summary.medicines), ['Warfarin']);
  await withMedicinesByFhir('dr-lee', async (medicines) => assert.deepEqual(await medicines(), ['Warfarin']));
}

async function withdrawnAfterRestore() {
  await share(net, { patient: 'pat-a', hospital: 'h2', records: ['1.1'] });
  await withMedicinesByFhir('dr-okafor', async (medicines) => {
    await loseInRestore(net, 'h2', async () => assert.deepEqual(await medicines(), ['Warfarin']));
    await net.waitForSup(Date.now());
    await doctor('dr-chen', 'withdraw', ...card, '--record', '1.1', '--reason', 'of another patient');
    await doctor('dr-okafor', 'sync');
    assert.deepEqual(await medicines(), [], 'before the chart is opened');
    assert.deepEqual((await doctor('dr-okafor', 'chart', ...card)).summary.medicines, []);
    assert.deepEqual(await medicines(), []);
  });
}

await runAndReset(net, async () => {
  await net.up();
  await patient('visit', '--hospital', 'h2');
  await patient('emergency', 'card', '--out', net.path('code'));
  for (const name of ['Warfarin', 'Lithium'])
    await doctor('dr-chen', 'prescribe', ...card, '--medicine', name, '--dosage', '1 tablet daily');
  await untilPublished(net, 'h2');
  await hiddenBetweenEmergencies();
  await withdrawnAfterRestore();
});
