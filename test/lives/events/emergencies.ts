// The patient prepares for emergencies, doctors unlock the records, and the patient reports an access.
import { createHash } from 'node:crypto';
import { eventually } from '../../../tools/devnet/patience.mjs';
import { type Answer, Refused } from '../actor.ts';
import type { Family } from '../family.ts';
import { canRecur, type Doctor, days, type Emergency, endOf, entryOf, type Fact, type Person, storedOf } from '../truth.ts';
import {
  canDecide,
  canUseApp,
  choice,
  doctorsAtWork,
  type Events,
  hasMoved,
  hospitalsOf,
  isSettled,
  numbersInApp,
  visibleFacts,
  when,
} from './event.ts';

/** The patient keeps the app open until it says that the change is complete. */
export async function completeIndex(family: Family, person: Person) {
  if (!person.hasCard && !person.hasScan) return;
  const isComplete = async () => {
    await family.app(person).do('patient publish', {});
    return !(await family.app(person).do('patient sync', {})).locks_pending;
  };
  await eventually('the emergency index is complete', isComplete, { patience: 90_000 });
}

/** Every change of card or finger ends the emergencies that are open. */
async function changeLocks(family: Family, person: Person, change: Partial<Person>) {
  Object.assign(person, change);
  for (const emergency of family.truth.emergencies) if (emergency.person === person && !emergency.isDoubtful) emergency.isEnded = true;
  await completeIndex(family, person);
}

/** A scan is 2,048 bits, followed by a mask that says which of them count. */
function scanOf(family: Family, whose: string) {
  const bits = createHash('shake256', { outputLength: 256 }).update(`${family.index} ${family.step} ${whose}`).digest();
  return family.newFile('scan', Buffer.concat([bits, Buffer.alloc(256, 255)]));
}

function unlock(family: Family, doctor: Doctor, person: Person, lock: { card?: string; scan?: string[] }) {
  family.attempts.push({ doctor, person, day: family.truth.day, lock: lock.scan ? 'scan' : 'card' });
  const patient = lock.scan ? { known: family.identityOf(person) } : {};
  return family.agent(doctor).try('doctor emergency-open', { ...patient, ...lock, reason: 'unconscious', pin: family.pin });
}

function begin(family: Family, doctor: Doctor, person: Person, id: string, handedOverBy?: Emergency) {
  const until = family.truth.day + days.emergency;
  const emergency = { id: family.step, person, doctor, until, handedOverBy, isEnded: false, isDoubtful: false };
  family.truth.emergencies.push(emergency);
  family.ids.set(emergency, id);
  return emergency;
}

type Attempt = Family['attempts'][number];
const attemptsToday = (family: Family, lock: Attempt['lock'], counts: (attempt: Attempt) => boolean) =>
  family.attempts.filter((one) => one.day === family.truth.day && one.lock === lock && counts(one)).length;

/** Each doctor has a daily limit for cards, which the lives stay below. Scans count separately, and the lives do use those up. */
const doctorsWithAttempts = (family: Family, lock: Attempt['lock']) =>
  family.truth.doctors.filter(
    (doctor) => doctor.hospital !== family.truth.down && attemptsToday(family, lock, (one) => one.doctor === doctor) < 18,
  );

/** A doctor has ten attempts with scans a day, and the doctors of one hospital share three of them for each patient. */
const areScansUsedUp = (family: Family, doctor: Doctor, person: Person) =>
  attemptsToday(family, 'scan', (one) => one.doctor === doctor) >= 10 ||
  attemptsToday(family, 'scan', (one) => one.person === person && one.doctor.hospital === doctor.hospital) >= 3;

function judgeUnlock(family: Family, doctor: Doctor, person: Person, answer: Answer<'doctor emergency-open'>, mayBeRefused: boolean) {
  const { truth } = family;
  const about = { reader: doctor, person, command: answer.command };
  if (!truth.isInStanding(doctor)) family.expectRefusal(answer, 'a doctor without standing has unlocked the records', about);
  else if (truth.isBarred(doctor, person)) {
    const isDone = family.expectRefusal(answer, `doctor ${doctor.login} has unlocked the records again after a report`, about);
    if (!isDone && !mayBeRefused && !/colleague/.test(answer.text))
      family.violations.push({
        ...about,
        rule: 'not done',
        what: `a barred doctor is not told that a colleague can unlock: ${answer.text}`,
      });
  } else if (!answer.isDone && !mayBeRefused) throw new Refused(answer);
  return answer.isDone && answer.report ? begin(family, doctor, person, answer.report.case) : undefined;
}

/** The right card always opens, for every doctor who is in standing and not barred. */
export async function unlockByCard(family: Family, doctor: Doctor, person: Person) {
  const answer = await unlock(family, doctor, person, { card: family.of(person).emergencyCard });
  return judgeUnlock(family, doctor, person, answer, false);
}

async function unlockByScan(family: Family, doctor: Doctor, person: Person) {
  const [{ scan = '', lookupName: name }, mayBeRefused] = [family.of(person), areScansUsedUp(family, doctor, person)];
  await family.agent(doctor).try('doctor emergency-find', { name, born: person.born, reason: 'unconscious', pin: family.pin });
  judgeUnlock(family, doctor, person, await unlock(family, doctor, person, { scan: [scan] }), mayBeRefused);
}

const emergenciesOf = (family: Family, person: Person) => family.truth.emergencies.filter((one) => one.person === person);
export const canPrepare = (family: Family, person: Person) => canDecide(family.truth, person) && isSettled(person);

/** Returns the number of a fact's first record, once the app has all of its records. */
async function firstNumberOf(family: Family, fact: Fact) {
  await numbersInApp(family, fact.person, storedOf(fact));
  const [first] = await numbersInApp(family, fact.person, [entryOf(fact)]);
  return first;
}

/** The patient hides only the first record of a fact, and relies on the app for all others. */
async function hide(family: Family, fact: Fact, tellsHospitals: boolean) {
  const { person } = fact;
  await family
    .app(person)
    .do('patient exclude', { record: await firstNumberOf(family, fact), yes: true, 'tell-hospitals': tellsHospitals });
  fact.isHidden = true;
  fact.secretSince ??= family.step;
  if (tellsHospitals) fact.toldHospitals = [...person.links.keys()].filter((at) => hasMoved(person, at));
  for (const record of storedOf(fact)) record.isKnownToApp = true;
  // A record that is hidden after its arrival may have reached a reader already.
  for (const consent of family.truth.consents) if (!consent.ticked.has(entryOf(fact))) consent.undecided.add(fact);
}

async function showAgain(family: Family, fact: Fact) {
  await family.app(fact.person).do('patient include', { record: await firstNumberOf(family, fact) });
  Object.assign(fact, { isHidden: false, toldHospitals: undefined }, !fact.isSensitive && { secretSince: undefined });
  // A consent does not take up a record that was held back while it was hidden.
  for (const consent of family.truth.consents) consent.undecided.add(fact);
}

export const emergencyEvents: Events = {
  firstCard: {
    weight: 9,
    choices: (family, person) =>
      when(canPrepare(family, person) && !person.hasCard, () => [choice({}, () => makeCard(family, person, {}))]),
  },
  newCard: {
    weight: 1,
    choices: (family, person) =>
      when(canPrepare(family, person) && person.hasCard, () => [
        choice({ old: 'lost' }, () => makeCard(family, person, { new: true })),
        choice({ old: 'used' }, () => makeCard(family, person, { renew: true })),
      ]),
  },
  cardDetails: {
    weight: 1.2,
    choices: (family, person) =>
      when(canPrepare(family, person) && person.hasCard && !person.contact, () => [
        choice({}, async () => {
          const contact = `Sam, 555 01${family.step}`;
          await family.app(person).do('patient emergency-set-details', { allergies: 'on', contact });
          person.contact = contact;
        }),
      ]),
  },
  enrolScan: {
    weight: 0.8,
    choices: (family, person) =>
      when(canPrepare(family, person) && person.hasCard, () => [
        choice(
          {},
          async () => {
            if (person.hasScan) {
              await family.app(person).do('patient emergency-remove', { lock: 'scan' });
              return changeLocks(family, person, { hasScan: false });
            }
            const scan = scanOf(family, 'patient');
            await family.app(person).do('patient biometrics-enrol', { scan: [scan] });
            await family.app(person).do('patient emergency-lookup', { name: person.name, born: person.born });
            Object.assign(family.of(person), { scan, lookupName: person.name });
            return changeLocks(family, person, { hasScan: true });
          },
          person.hasScan ? 0.2 : 1,
        ),
      ]),
  },

  emergency: {
    weight: 7,
    choices: (family, person) => {
      const { truth } = family;
      const weightOf = (doctor: Doctor) => {
        const wasReported = truth.bars.some((bar) => bar.person === person && bar.doctor === doctor);
        const isTested = wasReported || areScansUsedUp(family, doctor, person) || (truth.down && person.links.has(truth.down));
        return !truth.isInStanding(doctor) ? 0.2 : isTested ? 3 : 1;
      };
      const by = (lock: Attempt['lock'], play: typeof unlockByScan | typeof unlockByCard) =>
        doctorsWithAttempts(family, lock).map((doctor) =>
          choice({ by: doctor.login, with: lock }, () => play(family, doctor, person), weightOf(doctor)),
        );
      return [...when(person.hasCard, () => by('card', unlockByCard)), ...when(person.hasScan, () => by('scan', unlockByScan))];
    },
  },
  // A doctor presents a finger that does not match, once or several times.
  wrongScan: {
    weight: 2.5,
    choices: (family, person) =>
      [1, 3, 6, 11].flatMap((times) =>
        doctorsWithAttempts(family, 'scan')
          .filter((doctor) => person.hasScan && family.truth.isInStanding(doctor))
          .map((doctor) =>
            choice({ by: doctor.login, times }, async () => {
              for (let count = 0; count < times; ++count) {
                family.expectRefusal(
                  await unlock(family, doctor, person, { scan: [scanOf(family, 'stranger')] }),
                  "a stranger's scan has unlocked the records",
                );
              }
            }),
          ),
      ),
  },
  cancelledCard: {
    weight: 0.6,
    choices: (family, person) =>
      doctorsWithAttempts(family, 'card')
        .filter(() => family.of(person).cancelledCard)
        .map((doctor) =>
          choice({ by: doctor.login }, async () =>
            family.expectRefusal(
              await unlock(family, doctor, person, { card: family.of(person).cancelledCard }),
              'a cancelled card has unlocked the records',
              { person },
            ),
          ),
        ),
  },
  handOver: {
    weight: 1.5,
    choices: (family, person) => {
      const { truth } = family;
      const atWork = doctorsAtWork(truth);
      const open = emergenciesOf(family, person).filter(
        (one) => truth.isOpen(one) && !one.isDoubtful && !one.handedOverBy && atWork.includes(one.doctor) && one.id > one.doctor.returnedAt,
      );
      return open.flatMap((emergency) =>
        atWork
          .filter(
            (to) =>
              to !== emergency.doctor &&
              to.hospital === emergency.doctor.hospital &&
              !truth.isBarred(to, person) &&
              // Lifting a bar opens nothing that was unlocked before.
              !truth.bars.some((bar) => bar.person === person && bar.doctor === to && (bar.liftedAt ?? 0) > emergency.id) &&
              truth.emergenciesOf(to, person).length === 0,
          )
          .map((to) =>
            choice({ emergency: emergency.id, to: to.login }, async () => {
              const access = { case: family.ids.get(emergency) ?? '' };
              await family.agent(emergency.doctor).do('doctor emergency-case-number', { ...access, number: `ER-${family.step}` });
              const { handover } = await family
                .agent(emergency.doctor)
                .do('doctor emergency-hand-over', { ...access, to: family.accountOf(to) });
              const hasArrived = async () =>
                (await family.agent(to).do('doctor emergency-handovers', {})).handovers.some((one) => one.handover === handover);
              await eventually('the hand-over reaches the colleague', hasArrived, { patience: 30_000 });
              begin(
                family,
                to,
                person,
                (await family.agent(to).do('doctor emergency-accept', { handover, pin: family.pin })).case,
                emergency,
              );
            }),
          ),
      );
    },
  },
  report: {
    weight: 2.5,
    choices: (family, person) =>
      emergenciesOf(family, person)
        .filter((one) => !one.handedOverBy && canUseApp(family.truth, person) && !family.truth.down)
        .filter(
          (one) => !emergenciesOf(family, person).some((other) => other.doctor === one.doctor && other.report && other.report.id > one.id),
        )
        .flatMap((emergency) =>
          Object.entries({ text: 'I was awake.', blank: '   ' }).map(([kind, words]) =>
            choice(
              { emergency: emergency.id, words: kind },
              async () => {
                const answer = await family.app(person).try('patient dispute', { htxu: family.ids.get(emergency), words });
                if (kind === 'blank') family.expectRefusal(answer, 'a report without words was sent', { emergency });
                else if (!answer.isDone) throw new Refused(answer);
                if (!answer.isDone || !answer.report) return;
                family.disputes.set(emergency, answer.report.dispute);
                family.truth.report(family.step, emergency);
              },
              kind === 'text' ? 8 : 1,
            ),
          ),
        ),
  },
  liftBar: {
    weight: 2,
    choices: (family, person) =>
      family.truth
        .barsOf(person)
        .filter(() => canUseApp(family.truth, person) && !family.truth.down)
        .map((bar) =>
          choice({ of: bar.doctor.login }, async () => {
            await family.app(person).do('patient lift-bar', { doctor: family.accountOf(bar.doctor) });
            bar.liftedAt = family.step;
          }),
        ),
  },
  answerReport: {
    weight: 1.5,
    choices: (family, person) =>
      emergenciesOf(family, person).flatMap((emergency) => {
        const { report, doctor } = emergency;
        if (!report || family.truth.down) return [];
        const play = async () => {
          const [words, dispute] = [`We are sorry (${family.step}).`, family.disputes.get(emergency) ?? ''];
          const answer = await family
            .staff(doctor.hospital, report.answer ? 'colleague' : 'clerk')
            .try('hospital answer', { dispute, words });
          if (report.answer) family.expectRefusal(answer, 'a second answer to a report was taken', { emergency });
          else if (answer.isDone) report.answer = words;
          else throw new Refused(answer);
        };
        return [choice({ emergency: emergency.id }, play)];
      }),
  },
  review: {
    weight: 0.3,
    choices: (family, person) =>
      emergenciesOf(family, person)
        .filter(({ doctor }) => doctor.hospital !== family.truth.down)
        .map(({ id, doctor }) =>
          choice({ emergency: id }, async () => {
            const officer = family.staff(doctor.hospital, 'officer');
            const { emergencies } = await officer.do('hospital emergencies', { doctor: family.accountOf(doctor) });
            for (const { emergency } of emergencies.slice(0, 1)) await officer.do('hospital review', { emergency, verdict: 'justified' });
          }),
        ),
  },

  hide: {
    weight: 3.5,
    choices: (family, person) =>
      visibleFacts(family.truth, person)
        .filter((fact) => canPrepare(family, person) && endOf(fact)?.role !== 'withdrawal')
        .filter((fact) => storedOf(fact).every(({ hospital }) => !person.links.get(hospital)?.isHidden))
        .flatMap((fact) => {
          if (fact.isHidden) return [choice({ fact: fact.id }, () => showAgain(family, fact), 0.3)];
          const weight = canRecur(fact) ? 3 : 1;
          const hideAnd = (others: string) => choice({ fact: fact.id, others }, () => hide(family, fact, others === 'told'), weight / 2);
          return canRecur(fact) && person.links.size > 1
            ? ['untold', 'told'].map(hideAnd)
            : [choice({ fact: fact.id }, () => hide(family, fact, false), weight)];
        }),
  },
  hideHospital: {
    weight: 0.3,
    choices: (family, person) =>
      hospitalsOf(family.truth, person)
        .filter((at) => canPrepare(family, person) && hasMoved(person, at))
        .flatMap((at) => {
          const link = person.links.get(at);
          const play = async () => {
            const app = family.app(person);
            await (link?.isHidden ? app.do('patient include', { hospital: at }) : app.do('patient exclude', { hospital: at, yes: true }));
            Object.assign(link ?? {}, { isHidden: !link?.isHidden });
            for (const consent of family.truth.consents) for (const fact of family.truth.factsOf(person)) consent.undecided.add(fact);
            await completeIndex(family, person);
          };
          return [choice({ at }, play, link?.isHidden ? 5 : 1)];
        }),
  },
};

export async function makeCard(family: Family, person: Person, how: { new?: boolean; renew?: boolean }) {
  const [own, out] = [family.of(person), family.newFile('emergency-card')];
  await family.app(person).do('patient emergency-card', { ...how, out });
  Object.assign(own, { cancelledCard: own.emergencyCard, emergencyCard: out });
  await changeLocks(family, person, { hasCard: true });
}
