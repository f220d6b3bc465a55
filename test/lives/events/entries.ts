// Doctors write, correct, stop, withdraw and release records, and patients add documents of their own.
import { Refused } from '../actor.ts';
import type { Family } from '../family.ts';
import { type Doctor, entryOf, type Fact, type Hospital, type MedicalRecord, newestVersionOf, type Person } from '../truth.ts';
import { describe } from '../violation.ts';
import {
  type Choice,
  canDecide,
  checkIn,
  choice,
  doctorOf,
  doctorsAtWork,
  type Events,
  hasMoved,
  hospitalsOf,
  numbersOf,
  when,
} from './event.ts';
import { addRecord, changeableFacts, kindWeights, labelsOf, labelWeights, newFact, noteStored } from './filing.ts';

type Form = 'allergy' | 'medicine' | 'note';

/** A correction repeats neither the label, the hold nor the title, because it has to keep them. */
export function fillIn(
  family: Family,
  doctor: Doctor,
  record: MedicalRecord,
  patient: { patient: string } | { known: string },
  corrects?: string,
) {
  const { fact, word } = record;
  record.isTyped = true;
  const [agent, input] = [family.agent(doctor), { ...patient, ...(corrects ? { corrects } : { sensitive: fact.isSensitive }) }];
  if (fact.kind === 'allergy') return agent.try('doctor allergy', { ...input, substance: fact.name, reaction: word });
  if (fact.kind === 'medicine') return agent.try('doctor prescribe', { ...input, medicine: fact.name, dosage: word });
  return agent.try('doctor note', { ...input, text: word, ...(!corrects && { title: fact.name, hold: fact.heldUntil !== undefined }) });
}

async function write(family: Family, doctor: Doctor, record: MedicalRecord) {
  const answer = await fillIn(family, doctor, record, checkIn(family, record.fact.person));
  if (!family.truth.isInStanding(doctor)) {
    // The program keeps what it could not deliver, for the case that the doctor gets their standing back.
    if (!family.expectRefusal(answer, `${describe(record)} was written by a doctor without standing`, { record, reader: doctor })) {
      if (/do not write (it|them) again/.test(answer.text)) record.state = 'queued';
      return;
    }
  }
  if (record.hospital === family.truth.down && /signed/.test(answer.text)) record.state = 'queued';
  else if (answer.isDone) await noteStored(family, record);
  else throw new Refused(answer);
}

/** The doctors' programs deliver what has waited, once their hospital is back or they may write again. */
export async function deliverQueued(family: Family) {
  const { truth } = family;
  for (const record of truth.facts.flatMap((fact) => fact.records)) {
    const doctor = doctorOf(record);
    if (record.state !== 'queued' || !doctor || !doctorsAtWork(truth).includes(doctor)) continue;
    await family.agent(doctor).do('doctor sync', {});
    record.fact.isDoubtful = doctor.returnedAt > record.id;
    await noteStored(family, record);
  }
}

export const hasQueued = (family: Family, doctor: Doctor) =>
  family.truth.facts.some((fact) => fact.records.some((one) => one.state === 'queued' && one.author === doctor));

function doctorsOf(family: Family, person: Person) {
  return doctorsAtWork(family.truth).filter(
    ({ hospital }) => hospitalsOf(family.truth, person).includes(hospital) && hasMoved(person, hospital),
  );
}

function ownFacts(family: Family, person: Person, choose: (fact: Fact, doctor: Doctor, place: () => Promise<string>) => Choice[]) {
  return changeableFacts(family, person).flatMap((fact) => {
    const doctor = doctorOf(entryOf(fact));
    // What another hospital stores can be corrected only in an emergency.
    if (doctor?.hospital !== entryOf(fact).hospital || !doctorsOf(family, person).includes(doctor)) return [];
    const htxm = family.filed.get(newestVersionOf(fact))?.htxm;
    const place = async () => {
      const { records } = await family.agent(doctor).do('doctor written', checkIn(family, person));
      return records.find((row) => row.htxm === htxm)?.place ?? 'unlisted';
    };
    return choose(fact, doctor, place);
  });
}

async function correctInForm(family: Family, fact: Fact, doctor: Doctor, place: string) {
  const record = addRecord(family, fact, 'correction');
  const answer = await fillIn(family, doctor, record, checkIn(family, fact.person), place);
  if (!answer.isDone) throw new Refused(answer);
  await noteStored(family, record);
}

/** A file cannot replace a typed record, because its entry would leave every chart. */
async function correctByFile(family: Family, fact: Fact, doctor: Doctor, place: string) {
  const record = addRecord(family, fact, 'correction');
  const files = [family.newFile('correction.txt', `${fact.name}: ${record.word}`)];
  const answer = await family
    .agent(doctor)
    .try('doctor correct', { ...checkIn(family, fact.person), record: place, files, title: fact.name });
  if (entryOf(fact).isTyped && !family.expectRefusal(answer, `a file has replaced ${describe(entryOf(fact))}`, { record })) return;
  if (!answer.isDone) throw new Refused(answer);
  fact.isDoubtful = entryOf(fact).isTyped === true;
  await noteStored(family, record);
}

function doctorStops(family: Family, person: Person) {
  const { truth } = family;
  return changeableFacts(family, person).flatMap((fact) =>
    doctorsOf(family, person)
      .filter((doctor) =>
        fact.kind === 'medicine' || fact.kind === 'problem'
          ? entryOf(fact).author === doctor || truth.forDoctor(doctor, newestVersionOf(fact)) === 'must'
          : false,
      )
      .map((doctor) =>
        choice({ fact: fact.id, by: doctor.login }, async () => {
          const record = addRecord(family, fact, 'stop', { hospital: doctor.hospital, author: doctor });
          const input = { ...checkIn(family, person), entry: fact.name, reason: record.word };
          await family.agent(doctor).do('doctor chart', checkIn(family, person));
          await family.agent(doctor).do(fact.kind === 'medicine' ? 'doctor stop' : 'doctor resolve', input);
          await noteStored(family, record);
        }),
      ),
  );
}

const forms = (['allergy', 'medicine', 'note'] as Form[]).flatMap((kind) => labelsOf(kind).map((label) => ({ kind, label })));

export const entryEvents: Events = {
  write: {
    weight: 8,
    choices: (family, person) => {
      const { truth } = family;
      const isStoring = (hospital: Hospital) =>
        person.links.has(hospital) && hasMoved(person, hospital) && !truth.hasLeft(person, hospital);
      const canTry = (doctor: Doctor) =>
        isStoring(doctor.hospital) && !hasQueued(family, doctor) && (truth.isInStanding(doctor) || doctor.hospital !== truth.down);
      return truth.doctors
        .filter(canTry)
        .flatMap((doctor) =>
          forms.map(({ kind, label }) =>
            choice(
              { by: doctor.login, kind, label },
              () => write(family, doctor, newFact(family, person, kind, label, { hospital: doctor.hospital, author: doctor })),
              kindWeights[kind] * labelWeights[label] * (truth.isInStanding(doctor) ? 1 : 0.1),
            ),
          ),
        );
    },
  },
  writeLetter: {
    weight: 1,
    choices: (family, person) =>
      doctorsOf(family, person).map((doctor) =>
        choice({ by: doctor.login }, async () => {
          const record = newFact(family, person, 'note', 'none', { hospital: doctor.hospital, author: doctor });
          const files = [family.newFile('letter.txt', record.word)];
          await family.agent(doctor).do('doctor write', { ...checkIn(family, person), files, title: record.fact.name });
          await noteStored(family, record);
        }),
      ),
  },

  correct: {
    weight: 2,
    choices: (family, person) =>
      ownFacts(family, person, (fact, doctor, place) => [
        ...when(entryOf(fact).isTyped, () => [
          choice({ fact: fact.id, with: 'form' }, async () => correctInForm(family, fact, doctor, await place()), 4),
        ]),
        choice({ fact: fact.id, with: 'file' }, async () => correctByFile(family, fact, doctor, await place())),
      ]),
  },
  stop: { weight: 4, choices: doctorStops },
  withdraw: {
    weight: 1.3,
    choices: (family, person) =>
      ownFacts(family, person, (fact, doctor, place) => [
        choice({ fact: fact.id }, async () => {
          const number = await place();
          const record = addRecord(family, fact, 'withdrawal');
          await family.agent(doctor).do('doctor withdraw', { ...checkIn(family, person), record: number, reason: record.word });
          await noteStored(family, record);
        }),
      ]),
  },
  release: {
    weight: 2.5,
    choices: (family, person) => {
      const { truth } = family;
      const waiting = changeableFacts(family, person).filter((fact) => truth.isHeld(fact) && hasMoved(person, entryOf(fact).hospital));
      return waiting.flatMap((fact) =>
        truth.doctors
          .filter(({ hospital }) => hospital === entryOf(fact).hospital)
          .map((doctor) =>
            choice(
              { fact: fact.id, by: doctor.login },
              async () => {
                const { records } = await family
                  .staff(doctor.hospital, 'officer')
                  .do('hospital records', { patient: family.identityOf(person) });
                const record = records.find(({ htxm }) => htxm === family.filed.get(newestVersionOf(fact))?.htxm)?.place ?? 'unlisted';
                const answer = await family.agent(doctor).try('doctor release', { ...checkIn(family, person), record });
                if (!truth.isInStanding(doctor))
                  family.expectRefusal(answer, `a doctor without standing has released ${describe(entryOf(fact))}`, { reader: doctor });
                else if (!answer.isDone) throw new Refused(answer);
                if (answer.isDone) fact.heldUntil = truth.day;
              },
              truth.isInStanding(doctor) ? 1 : 5,
            ),
          ),
      );
    },
  },

  upload: {
    weight: 1.2,
    choices: (family, person) =>
      when(canDecide(family.truth, person), () =>
        hospitalsOf(family.truth, person)
          .filter((at) => hasMoved(person, at))
          .map((at) =>
            choice({ at }, async () => {
              const record = newFact(family, person, 'upload', 'none', { hospital: at, author: 'patient' });
              const file = family.newFile('letter.pdf', `%PDF-1.4\n% ${record.word}\n%%EOF\n`);
              await family.app(person).do('patient document-add', { file, hospital: at, title: record.fact.name });
              await noteStored(family, record);
            }),
          ),
      ),
  },
  withdrawUpload: {
    weight: 1,
    choices: (family, person) =>
      changeableFacts(family, person)
        .filter((fact) => fact.kind === 'upload' && canDecide(family.truth, person) && hasMoved(person, entryOf(fact).hospital))
        .map((fact) =>
          choice({ fact: fact.id }, async () => {
            await family.app(person).do('patient document-withdraw', { record: await numbersOf(family, fact) });
            entryOf(fact).erasure = { day: -Infinity, isApproved: true, isOrder: false };
          }),
        ),
  },
};
