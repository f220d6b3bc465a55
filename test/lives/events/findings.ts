// A doctor with an open emergency records what they find. They need no check-in code, and one of the patient's hospitals stores it.
import type { Family } from '../family.ts';
import { type Doctor, type Emergency, entryOf, type MedicalRecord, newestVersionOf, type Person } from '../truth.ts';
import { describe } from '../violation.ts';
import { fillIn, hasQueued } from './entries.ts';
import { type Choice, choice, doctorsAtWork, type Events, hasMoved, isSettled } from './event.ts';
import { addRecord, currentFacts, kindWeights, labelWeights, newFact, noteStored, noteWritten, runningStores } from './filing.ts';

const knownAs = (family: Family, person: Person) => ({ known: family.identityOf(person) });

/** Offers choices for each emergency in which a doctor can write. A record is first noted for any hospital that could store it. */
function inEmergencies(family: Family, person: Person, choose: (emergency: Emergency, source: Source) => Choice[]) {
  const { truth } = family;
  const [hospital] = truth.storingHospitals(person);
  if (!hospital || !isSettled(person) || person.mistakenCarerAt || ![...person.links.keys()].every((at) => hasMoved(person, at))) return [];
  return doctorsAtWork(truth).flatMap((author) => {
    const emergency = truth.emergenciesOf(author, person).findLast((one) => !one.isDoubtful && one.id > author.returnedAt);
    return emergency && !hasQueued(family, author) ? choose(emergency, { hospital, author }) : [];
  });
}
type Source = Pick<MedicalRecord, 'hospital'> & { author: Doctor };

const forms = (['allergy', 'medicine', 'note'] as const).flatMap((kind) =>
  (['none', 'sensitive'] as const).map((label) => ({ kind, label })),
);

export const findingEvents: Events = {
  writeInEmergency: {
    weight: 4,
    choices: (family, person) =>
      inEmergencies(family, person, ({ id, doctor }, source) =>
        forms.map(({ kind, label }) =>
          choice(
            { emergency: id, kind, label },
            async () => {
              const record = newFact(family, person, kind, label, source);
              await noteWritten(family, record, await fillIn(family, doctor, record, knownAs(family, person)));
            },
            kindWeights[kind] * labelWeights[label],
          ),
        ),
      ),
  },
  stopInEmergency: {
    weight: 3,
    choices: (family, person) =>
      inEmergencies(family, person, (emergency, source) =>
        currentFacts(family, person)
          .filter((fact) => fact.kind === 'medicine' && family.truth.inEmergency(emergency, newestVersionOf(fact)) === 'must')
          .map((fact) =>
            choice({ emergency: emergency.id, fact: fact.id }, async () => {
              const record = addRecord(family, fact, 'stop', source);
              const input = { ...knownAs(family, person), entry: fact.name, reason: record.word };
              await noteWritten(family, record, await family.agent(emergency.doctor).try('doctor stop', input));
            }),
          ),
      ),
  },
  // A withdrawal goes to the hospital that has the original.
  withdrawInEmergency: {
    weight: 1,
    choices: (family, person) =>
      inEmergencies(family, person, ({ id, doctor }) =>
        currentFacts(family, person)
          .filter((fact) => entryOf(fact).author === doctor && runningStores(family, person).includes(entryOf(fact).hospital))
          .map((fact) =>
            choice({ emergency: id, fact: fact.id }, async () => {
              const original = family.filed.get(newestVersionOf(fact))?.htxm ?? 'unlisted';
              const record = addRecord(family, fact, 'withdrawal');
              await family.agent(doctor).do('doctor withdraw', { ...knownAs(family, person), record: original, reason: record.word });
              await noteStored(family, record);
            }),
          ),
      ),
  },
  // The right to write ends with the emergency or its report. The patient has not added this doctor's hospital.
  writeAfterEmergency: {
    weight: 1,
    choices: (family, person) => {
      const { truth } = family;
      const hasEnded = (doctor: Doctor) =>
        truth.emergencies.some((one) => one.person === person && one.doctor === doctor) && truth.emergenciesOf(doctor, person).length === 0;
      return doctorsAtWork(truth)
        .filter((doctor) => hasEnded(doctor) && !person.links.has(doctor.hospital) && !truth.down && !hasQueued(family, doctor))
        .map((doctor) =>
          choice({ by: doctor.login }, async () => {
            const record = newFact(family, person, 'allergy', 'none', { hospital: person.home ?? doctor.hospital, author: doctor });
            const answer = await fillIn(family, doctor, record, knownAs(family, person));
            family.expectRefusal(answer, `${describe(record)} was taken after the emergency had ended`, { record, reader: doctor });
          }),
        );
    },
  },
};
