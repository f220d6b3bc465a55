// Gives a patient a long history from Synthea, spread over three hospitals, and lets a doctor ask for it.
import { createHash } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { eventually } from '../../../tools/devnet/patience.mjs';
import { doctor } from '../../../tools/devnet/world.mjs';

export const fixture = new URL(
  '../../../tools/node_modules/cql-exec-fhir/test/fixtures/r4/Luna60_McCullough561_6662f0ca-b617-4e02-8f55-7275e9f49aa0.json',
  import.meta.url,
);

// Returns a bundle of at least so many visits. The packaged patient has 23, so they are repeated with new ids, over twelve more years.
export function repeatedHistory(visits) {
  const { entry } = JSON.parse(readFileSync(fixture, 'utf8'));
  const shared = entry.filter(({ resource }) => ['Patient', 'Organization', 'Practitioner'].includes(resource.resourceType));
  const events = JSON.stringify(entry.filter((one) => !shared.includes(one)));
  const rounds = Math.ceil(visits / 23);
  const copies = Array.from({ length: rounds }, (_, round) => {
    const days = Math.round((round / (rounds - 1)) * 12 * 366 - 5 * 366);
    const moved = (day) => new Date(Date.parse(day) + days * 86_400_000).toISOString().slice(0, 10);
    const renamed = (id) =>
      shared.some((one) => one.resource.id === id)
        ? id
        : createHash('sha256')
            .update(id + round)
            .digest('hex')
            .slice(0, 8) + id.slice(8);
    return JSON.parse(events.replace(/[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}/g, renamed).replace(/(?<=")\d{4}-\d\d-\d\d/g, moved));
  });
  Object.assign(shared[0].resource, { birthDate: '2003-11-06', identifier: [{ system: 'urn:example:mrn', value: `V-${visits}` }] });
  const allergy = {
    resourceType: 'AllergyIntolerance',
    patient: { reference: shared[0].fullUrl },
    code: { text: 'Penicillin' },
    criticality: 'high',
    encounter: { reference: copies[0].find((one) => one.resource.resourceType === 'Encounter').fullUrl },
  };
  return { resourceType: 'Bundle', type: 'collection', entry: [...shared, ...copies.flat(), { resource: allergy }] };
}

// Writes the bundle's visits in turn at h1, h2 and h3, and returns how many there are.
export async function writeHistory(net, patient, bundle, most = Infinity) {
  const [file, folder] = ['history.json', 'history'].map((name) => net.path(`${patient}-${name}`));
  writeFileSync(file, JSON.stringify(bundle));
  const count = Math.min(most, (await net.call('emr', 'import', file, '--out', folder)).records.length);
  for (const hospital of ['h1', 'h2', 'h3', 'h4']) await net.of(patient, 'patient', 'visit', '--hospital', hospital);
  for (const [turn, author] of ['dr-lee', 'dr-chen', 'dr-garcia'].entries()) {
    const only = [...Array(count).keys()].filter((i) => i % 3 === turn);
    await net.of(author, 'doctor', 'write', '--patient', net.path(patient, 'card'), '--emr', folder, '--only', only.join());
  }
  await eventually('all records are anchored', async () => {
    const { records } = await net.of(patient, 'patient', 'records');
    return records.length === count && records.every((one) => one.state === 'anchored');
  });
  return count;
}

// The patient says yes to the doctor's request, as it is proposed. The doctor's agent must be running.
export async function sayYes(net, patient) {
  const { question } = await eventually('the request arrives', async () => (await net.of(patient, 'patient', 'requests')).requests[0]);
  await net.of(patient, 'patient', 'grant', '--question', question);
  await eventually('all grants arrive', async () =>
    (await net.of(doctor, 'doctor', 'grants')).questions.some((one) => one.question === question && one.grant && !one.gap),
  );
}
