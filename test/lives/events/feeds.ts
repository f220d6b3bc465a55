// The hospitals' systems send records, and correct, stop and withdraw them.
import { Refused } from '../actor.ts';
import type { Family } from '../family.ts';
import { type Acknowledgement, exportAndImport, type Message, send, sendMerge } from '../senders.ts';
import {
  canRecur,
  endOf,
  entryOf,
  type Fact,
  type Hospital,
  hospitals,
  isSecret,
  type MedicalRecord,
  newestVersionOf,
  type Person,
} from '../truth.ts';
import { describe } from '../violation.ts';
import { choice, type Events, hasMoved, hospitalsOf, when } from './event.ts';
import { addRecord, changeableFacts, findInList, kindWeights, labelsOf, labelWeights, newFact, noteStored } from './filing.ts';

function messageOf(family: Family, record: MedicalRecord): Message {
  const first = record.role === 'repeat' ? undefined : family.messages.get(entryOf(record.fact));
  const subject = family.subject(record.fact.person, record.hospital);
  const key = first?.key ?? (record.author === 'post' ? `${record.id}` : `${subject.number}-${record.id}`);
  const message = { record, subject, key, began: first?.began ?? family.net.now, time: family.net.now };
  family.messages.set(record, message);
  return message;
}

async function transmit(family: Family, message: Message): Promise<Acknowledgement> {
  const { author, hospital } = message.record;
  if (author === 'import') {
    const run = () => exportAndImport(family.operator(hospital), family.newFile('export'), `archive-${family.index}`, message);
    return family.net.afterOtherImports(hospital, run);
  }
  const acknowledgement = await send(family.net, message);
  family.commands.push(acknowledgement.command);
  return acknowledgement;
}

/** Sends a record of a patient whom the node knows by their number. */
async function report(family: Family, record: MedicalRecord) {
  const acknowledgement = await transmit(family, messageOf(family, record));
  if (acknowledgement.outcome !== 'stored') throw new Refused(acknowledgement);
  await noteStored(family, record);
}

/** Sends a record under a number that the node does not know. */
async function reportToStranger(family: Family, record: MedicalRecord, subject: Partial<Message['subject']>) {
  const message = messageOf(family, record);
  const acknowledgement = await transmit(family, { ...message, subject: { ...message.subject, ...subject } });
  if (acknowledgement.outcome === 'dropped') record.state = 'dropped';
  const isDone = acknowledgement.outcome === 'stored';
  family.expectRefusal({ ...acknowledgement, isDone }, `${describe(record)} was stored without the patient's number`, { record });
}

const numberedHospitals = (family: Family, person: Person) =>
  hospitalsOf(family.truth, person).filter((hospital) => person.links.get(hospital)?.hasNumber);
const temporaryNumber = (family: Family, record: MedicalRecord) => `T${family.index}-${record.id}`;

const owedAt = (family: Family, person: Person, at: Hospital) =>
  family.truth.recordsOf(person).filter((record) => record.hospital === at && record.state === 'dropped' && record.isOwed);

function noteSettled(person: Person, at: Hospital) {
  const link = person.links.get(at);
  if (link?.care) link.care = 'settled';
}

/** The hospital sends what its node has dropped again. An import settles that by itself, while live messages need the front desk's word. */
async function sendAgain(family: Family, person: Person, at: Hospital, how: 'import' | 'live') {
  for (const record of owedAt(family, person, at)) {
    Object.assign(record, { id: family.step }, how === 'import' && { author: how });
    await report(family, record);
  }
  if (how === 'live' && person.links.get(at)?.care === 'missing')
    await family.staff(at, 'clerk').do('hospital settle-care', { patient: family.identityOf(person, at) });
  else if (how === 'live') return;
  noteSettled(person, at);
}

function reports(vias: ('put' | 'post' | 'hl7' | 'import')[]) {
  const kindsOf = {
    put: ['allergy', 'medicine', 'problem', 'result', 'directive', 'order'],
    post: ['allergy', 'problem'],
    hl7: ['medicine', 'result'],
    import: ['allergy', 'medicine', 'problem'],
  } as const;
  return vias.flatMap((via) =>
    kindsOf[via].flatMap((kind) =>
      (via === 'put' ? labelsOf(kind) : ['none' as const]).map((label) => ({
        via,
        kind,
        label,
        weight: kindWeights[kind] * labelWeights[label],
      })),
    ),
  );
}

function feeds(family: Family, person: Person, vias: Parameters<typeof reports>[0]) {
  // An export has all of a patient's care, so one that lacks what is owed is no export.
  const places = numberedHospitals(family, person).filter((at) => !vias.includes('import') || owedAt(family, person, at).length === 0);
  return places.flatMap((at) =>
    reports(vias).map(({ weight, ...args }) =>
      choice(
        { at, ...args },
        async () => {
          await report(family, newFact(family, person, args.kind, args.label, { hospital: at, author: args.via }));
          if (args.via === 'import') noteSettled(person, at);
        },
        weight,
      ),
    ),
  );
}

function systemChanges(
  family: Family,
  person: Person,
  role: 'correction' | 'stop' | 'withdrawal',
  canDo: (fact: Fact, via: unknown) => boolean,
) {
  const facts = changeableFacts(family, person).filter((fact) => canDo(fact, entryOf(fact).author));
  return facts.map((fact) => choice({ fact: fact.id }, () => report(family, addRecord(family, fact, role))));
}

function mentions(family: Family, fact: Fact, at: Hospital) {
  return Object.entries({ entry: 2, letter: 1 }).map(([as, weight]) => {
    const write = () => Object.assign(addRecord(family, fact, 'repeat', { hospital: at, author: 'put' }), { isLetter: as === 'letter' });
    return choice({ fact: fact.id, at, as }, () => report(family, write()), weight * (isSecret(fact) ? 4 : 1));
  });
}

export const feedEvents: Events = {
  feed: { weight: 9, choices: (family, person) => feeds(family, person, ['put', 'post', 'hl7']) },
  import: { weight: 2.5, choices: (family, person) => feeds(family, person, ['import']) },

  // A hospital's systems report care under a number that no front desk has registered.
  feedWithoutNumber: {
    weight: 3,
    choices: (family, person) => {
      const { truth } = family;
      const isTreating = (at: Hospital) =>
        truth.emergencies.some((one) => one.person === person && one.doctor.hospital === at && truth.isOpen(one));
      const places = hospitals.filter((at) => at !== truth.down && !person.links.get(at)?.hasNumber && !truth.hasLeft(person, at));
      return places
        .filter((at) => person.links.has(at) || isTreating(at))
        .map((at) =>
          choice({ at }, async () => {
            const record = newFact(family, person, 'allergy', 'none', { hospital: at, author: 'put' });
            await reportToStranger(family, record, {});
            record.isOwed = true;
          }),
        );
    },
  },
  feedUnidentified: {
    weight: 0.6,
    choices: (family, person) =>
      numberedHospitals(family, person).map((at) =>
        choice({ at }, async () => {
          const record = newFact(family, person, 'medicine', 'none', { hospital: at, author: 'hl7' });
          record.isUnderTemporaryNumber = true;
          await reportToStranger(family, record, { number: temporaryNumber(family, record), name: 'Patient Unknown', born: '' });
        }),
      ),
  },
  merge: {
    weight: 8,
    choices: (family, person) =>
      family.truth
        .recordsOf(person)
        .filter((record) => record.isUnderTemporaryNumber && numberedHospitals(family, person).includes(record.hospital))
        .flatMap((record) => ['own', 'temporary'].map((keeps) => ({ record, keeps })))
        .map(({ record, keeps }) =>
          choice({ fact: record.id, keeps }, async () => {
            const [subject, temporary] = [family.subject(person, record.hospital), temporaryNumber(family, record)];
            const [surviving, prior] = keeps === 'own' ? [subject, temporary] : [{ ...subject, number: temporary }, subject.number];
            const answer = await sendMerge(family.net, record.hospital, family.step, surviving, prior);
            family.commands.push(answer.command);
            if (answer.outcome === 'refused') throw new Refused(answer);
            Object.assign(record, { isUnderTemporaryNumber: false, isOwed: true });
            Object.assign(person.links.get(record.hospital) ?? {}, { care: 'missing' });
            if (!answer.text.includes('send_again'))
              family.violations.push({
                rule: 'not done',
                what: `a merge is answered "${answer.text}", which does not ask to send again`,
                person,
              });
          }),
        ),
  },
  sendAgain: {
    weight: 2,
    choices: (family, person) =>
      numberedHospitals(family, person).flatMap((at) => {
        const isOwed = owedAt(family, person, at).length > 0;
        return [
          ...when(isOwed, () => [choice({ at, how: 'import' }, () => sendAgain(family, person, at, 'import'))]),
          ...when(isOwed || person.links.get(at)?.care === 'missing', () => [
            choice({ at, how: 'live' }, () => sendAgain(family, person, at, 'live')),
          ]),
        ];
      }),
  },
  // An interface engine sends a message twice, or a clerk mistypes a birth date.
  repeatMessage: {
    weight: 0.7,
    choices: (family, person) =>
      changeableFacts(family, person).flatMap((fact) => {
        const message = family.messages.get(newestVersionOf(fact));
        const isSame = message && message.subject.name === family.subject(person, message.record.hospital).name;
        return when(isSame && ['put', 'hl7'].includes(String(message.record.author)), () => [
          choice({ fact: fact.id }, async () => {
            const answer = await transmit(family, message as Message);
            if (answer.outcome !== 'repeat' && answer.outcome !== 'stored') throw new Refused(answer);
            family.expectRefusal({ ...answer, isDone: answer.outcome === 'stored' }, `${describe(entryOf(fact))} was stored again`);
          }),
        ]);
      }),
  },
  feedContradiction: {
    weight: 0.4,
    choices: (family, person) =>
      numberedHospitals(family, person).map((at) =>
        choice({ at }, () =>
          reportToStranger(family, newFact(family, person, 'result', 'none', { hospital: at, author: 'hl7' }), { born: '1999-01-01' }),
        ),
      ),
  },
  // The sender has filed an entry under the wrong patient, and sends it again for the right one, who has not joined.
  refile: {
    weight: 2,
    choices: (family, person) =>
      changeableFacts(family, person)
        .filter((fact) => fact.records.length === 1 && entryOf(fact).author === 'hl7')
        .map((fact) =>
          choice({ fact: fact.id }, async () => {
            const subject = { name: 'Siv Dahl', born: '1975-01-01', number: `9${family.index}-${family.step}` };
            const answer = await transmit(family, { ...(family.messages.get(entryOf(fact)) as Message), subject, time: family.net.now });
            if (answer.outcome === 'refused') throw new Refused(answer);
            // The node writes this withdrawal by itself, and the chart shows whether it has.
            await findInList(family, addRecord(family, fact, 'withdrawal'));
          }),
        ),
  },
  // A later record names a medicine or a diagnosis again, without a label.
  mention: {
    weight: 5,
    choices: (family, person) =>
      family.truth
        .factsOf(person)
        .filter((fact) => canRecur(fact) && !endOf(fact) && !fact.isDoubtful)
        .filter((fact) => fact.records.every((record) => record.state === 'stored' && !record.isConfidential && !record.erasure))
        .flatMap((fact) =>
          numberedHospitals(family, person)
            .filter((at) => !fact.isSensitive || person.role !== 'child' || hasMoved(person, at))
            .flatMap((at) => mentions(family, fact, at)),
        ),
  },

  feedCorrection: {
    weight: 2,
    choices: (family, person) =>
      systemChanges(family, person, 'correction', ({ kind }, via) => via === 'put' || (via === 'hl7' && kind === 'result')),
  },
  feedStop: {
    weight: 2.5,
    choices: (family, person) =>
      systemChanges(
        family,
        person,
        'stop',
        ({ kind }, via) =>
          ((via === 'put' || via === 'post') && kind === 'problem') || ((via === 'put' || via === 'hl7') && kind === 'medicine'),
      ),
  },
  feedWithdrawal: {
    weight: 1.5,
    choices: (family, person) =>
      systemChanges(
        family,
        person,
        'withdrawal',
        ({ kind }, via) => via === 'put' || via === 'post' || (via === 'hl7' && kind === 'result'),
      ),
  },
  // The sender posts a withdrawal under an id that it has never sent, and has to be told that the entry stays.
  feedStrayWithdrawal: {
    weight: 0.5,
    choices: (family, person) =>
      changeableFacts(family, person)
        .filter((fact) => entryOf(fact).author === 'post')
        .map((fact) =>
          choice({ fact: fact.id }, async () => {
            const record: MedicalRecord = { ...entryOf(fact), role: 'withdrawal' };
            const answer = await transmit(family, { ...messageOf(family, record), key: `stray-${family.step}` });
            const isDone = answer.outcome === 'stored' || answer.outcome === 'repeat';
            family.expectRefusal({ ...answer, isDone }, `a withdrawal of ${describe(entryOf(fact))} under another id was acknowledged`);
          }),
        ),
  },
};
