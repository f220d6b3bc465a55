// The patient's side of a hospital's feeds.
import { untilPublished } from '../notes.mjs';

/** Links a wallet to the hospital under a name, birth date and medical record number. Returns the patient's identity. */
export async function linkPatient(net, hospital, { wallet, name, born, number }) {
  await net.of(wallet, 'patient', 'visit', '--hospital', hospital);
  const { identity } = await net.of(wallet, 'patient', 'status', '--offline');
  await net.of(hospital, 'hospital', 'name-patient', '--patient', identity, '--known-as', name, '--born', born);
  await net.of(hospital, 'hospital', 'bind-number', '--patient', identity, '--number', number);
  return identity;
}

/** Runs a patient's command after the hospital has published its records and the wallet has synced. */
export async function askSyncedWallet(net, hospital, wallet, ...command) {
  await untilPublished(net, hospital);
  await net.of(wallet, 'patient', 'sync');
  return net.of(wallet, 'patient', ...command);
}
