// Gives a devnet's patient records at three hospitals, an emergency card and a finger, and shows them as the doctor's app does.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { hasOldestAllergy } from './history/doctor_app.mjs';

function nthRecord(n) {
  const subject = { reference: 'Patient/1' };
  if (n === 0) return { resourceType: 'AllergyIntolerance', patient: subject, code: { text: 'Penicillin' } };
  const measured = { effectiveDateTime: `${2000 + (n >> 2)}-0${1 + (n % 4)}-15`, valueQuantity: { value: 60 + (n % 9), unit: 'kg' } };
  return { resourceType: 'Observation', status: 'final', subject, code: { text: 'Body weight' }, ...measured };
}

/** Waits until the keyslot is final, and the index has all of this many records. */
export function untilIndexed(net, records) {
  return eventually('the index is written', async () => {
    const synced = await net.of('pat-a', 'patient', 'sync');
    return synced.anchored === records && synced.not_in_index === 0 && !synced.locks_pending;
  });
}

/** Returns what a doctor can present, by kind. The first record is an allergy at h1. */
export async function addEmergencyPatient(net, records) {
  const patient = (...args) => net.of('pat-a', 'patient', ...args);
  for (const [i, doctor] of ['dr-lee', 'dr-chen', 'dr-garcia'].entries()) {
    const folder = net.path(`records-${i}`);
    mkdirSync(folder);
    for (let n = i; n < records; n += 3) writeFileSync(`${folder}/${n}.json`, JSON.stringify(nthRecord(n)));
    await patient('visit', '--hospital', `h${i + 1}`);
    await net.of(doctor, 'doctor', 'write', '--patient', net.path('pat-a', 'card'), folder);
  }
  await patient('biometrics', 'enrol', '--scan', ...(await net.touches(1, '1-4')));
  await patient('emergency', 'card', '--out', net.path('a.card'));
  await untilIndexed(net, records);
  const { identity } = await patient('status', '--offline');
  return { card: { card: net.path('a.card') }, finger: { known: identity, scan: await net.touches(1, '5-6') } };
}

/** Makes the app's calls from the doctor's confirmation until the chart has the allergy's entry. Returns the case's id. */
export async function confirmEmergency(app, shown) {
  const loading = await app.unlockBy(shown);
  await loading.loadPage();
  assert(hasOldestAllergy(await app.summary(loading)));
  return loading.scope.case;
}
