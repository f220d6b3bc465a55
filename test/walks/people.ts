// Gives a cast its doctors, patients and past care, by the command line.
import { readFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { untilPublished } from '../e2e/notes.mjs';
import { Refused } from '../lives/actor.ts';
import type { Network } from './network.ts';

export interface Patient {
  name: string;
  born: string;
  identity: string;
  /** The file with the check-in code. */
  card: string;
}

/** Returns the doctor's folder. Its name is the one with which the doctor signs in at the portal. */
export async function hireDoctor(net: Network, hospital: string, given: string, surname: string) {
  const name = `${given}-${surname}`.toLowerCase();
  const [folder, out] = [`doctors/${name}.${hospital}`, net.newFile('invitation')];
  await net.shell(hospital).do('hospital invite', { role: 'doctor', name, 'full-name': `Dr ${given} ${surname}`, out });
  await net.of(folder, 'doctor', 'start', '--invitation', out);
  await net.shell(folder).do('doctor pin', { pin: net.path('pin') });
  return folder;
}

/** The patient's folder has the patient's name. */
export async function enrolPatient(net: Network, hospital: string, name: string): Promise<Patient> {
  const [out, born] = [net.newFile('invitation'), net.birthdayIn(1961)];
  await net.shell(hospital).do('hospital invite', { role: 'patient', 'known-as': name, born, out });
  const { identity } = await net.of(name, 'patient', 'start', '--invitation', out);
  return { name, born, identity, card: net.path(name, 'card') };
}

function visitOf({ name, born }: Patient) {
  const [given, family] = name.split(' ');
  const fullUrl = 'urn:uuid:00000000-0000-4000-8000-000000000001';
  const [subject, day] = [{ reference: fullUrl }, new Date().toISOString().slice(0, 10)];
  const clinicalStatus = { coding: [{ system: 'http://terminology.hl7.org/CodeSystem/condition-clinical', code: 'active' }] };
  const resources = [
    ...['Asthma', 'Migraine'].map((text) => ({ resourceType: 'Condition', subject, code: { text }, clinicalStatus, recordedDate: day })),
    {
      resourceType: 'Observation',
      subject,
      status: 'final',
      code: { text: 'Potassium' },
      effectiveDateTime: day,
      valueQuantity: { value: 4.1, unit: 'mmol/L' },
    },
  ];
  const patient = { fullUrl, resource: { resourceType: 'Patient', name: [{ given: [given], family }], birthDate: born } };
  return JSON.stringify({ resourceType: 'Bundle', type: 'collection', entry: [patient, ...resources.map((resource) => ({ resource }))] });
}

/** Everybody gets the same entries, so that nothing but the name tells two people's pages apart. */
export async function treat(net: Network, doctor: string, patient: Patient) {
  const [agent, who] = [net.shell(doctor), { patient: patient.card }];
  await agent.do('doctor write', { ...who, files: [net.newFile('visit.json', visitOf(patient))] });
  await agent.do('doctor allergy', { ...who, substance: 'Latex', reaction: 'rash' });
  for (const medicine of ['Ramipril', 'Metformin']) await agent.do('doctor prescribe', { ...who, medicine, dosage: 'one a day' });
}

/** Returns the file and the code of a new emergency card. */
export async function makeCard(net: Network, hospital: string, patient: Patient) {
  const out = net.newFile('emergency-card');
  await untilPublished(net, hospital);
  await net.shell(patient.name).do('patient sync', {});
  await net.shell(patient.name).do('patient emergency-card', { out });
  return { file: out, code: readFileSync(out, 'utf8').trim() };
}

export async function openInEmergency(net: Network, doctor: string, card: string) {
  const agent = net.shell(doctor);
  await eventually('the emergency card works', () => agent.do('doctor emergency-locks', { card }), { pause: 2000 });
  // An index that is not complete yet makes the command fail in part.
  const answer = await agent.try('doctor emergency-open', { card, reason: 'unconscious', pin: net.path('pin') });
  if (!answer.report) throw new Refused(answer);
  return answer.report;
}
