// Steps that the stories about consented charts share.
import { eventually } from '../../tools/devnet/patience.mjs';

/** @param {{ name: string }[]} lines of a chart */
export const namesOf = (lines) => lines.map((one) => one.name).sort();

/**
 * A doctor asks for a year's consent, and the patient agrees to the wallet's proposal. Returns the patient's grants.
 * @param {import('../../tools/devnet/world.mjs').Devnet} net runs the doctor's program, and the patient's unless `wallet` does
 */
export async function consent(net, doctor, patient, { topics = '', options = [], wallet = net } = {}) {
  const terms = ['--purpose', 'treatment', '--hours', '8760', '--uses', '100', ...(topics ? ['--topics', topics] : [])];
  const { question } = await net.of(doctor, 'doctor', 'ask', '--patient', net.path(patient, 'card'), ...terms);
  await eventually('the patient has the request', async () => {
    await wallet.of(patient, 'patient', 'sync');
    await net.of(doctor, 'doctor', 'sync');
    return (await wallet.of(patient, 'patient', 'requests')).requests.some((one) => one.question === question);
  });
  const { grants } = await wallet.of(patient, 'patient', 'grant', question, ...options);
  await net.of(doctor, 'doctor', 'sync');
  return grants;
}

/** Fetches all records of these grants, as the doctor's web app does. */
export async function fetchAll(net, doctor, grants) {
  for (const { grant, records, follows } of grants) {
    if (records?.length === 0 && follows?.length === 0) continue;
    await net.of(doctor, 'doctor', 'fetch', '--grant', grant, '--out', net.path(doctor, 'received', grant));
  }
}
