// The hospitals' staff correct names, erase records, dismiss doctors, answer patients, and make everyday mistakes.
import { eventually } from '../../../tools/devnet/patience.mjs';
import type { Family } from '../family.ts';
import { inventedWord } from '../markers.ts';
import { type Doctor, days, type Hospital, hospitals, type Link, type MedicalRecord, type Person, storedOf } from '../truth.ts';
import { describe } from '../violation.ts';
import { deliverQueued } from './entries.ts';
import {
  canDecide,
  canUseApp,
  checkIn,
  choice,
  type Events,
  hasMoved,
  hospitalsOf,
  isSettled,
  numbersOf,
  visibleFacts,
  when,
} from './event.ts';

const desksOf = (family: Family, person: Person) =>
  hospitalsOf(family.truth, person)
    .map((at) => [at, person.links.get(at) as Link] as const)
    .filter(([at, link]) => link.hasNumber && hasMoved(person, at));

/** The erasures that can still be undone. */
const pendingErasures = (family: Family, person: Person) =>
  family.truth
    .recordsOf(person)
    .filter(({ erasure, hospital }) => erasure?.isOrder && family.truth.day < erasure.day + days.undo && hospital !== family.truth.down);

/** A clerk's order needs approval, and the operator's does not. The operator can also destroy a record at once. */
const erasers = ['clerk', 'operator', 'force'] as const;

async function erase(family: Family, record: MedicalRecord, by: (typeof erasers)[number]) {
  const desk = by === 'clerk' ? family.staff(record.hospital, 'clerk') : family.operator(record.hospital);
  const input = { record: family.filed.get(record)?.htxm, reason: 'a court order' };
  const { order } = await desk.do('hospital erase', by === 'force' ? { ...input, immediately: true } : input);
  record.erasure = { day: family.truth.day, isApproved: by !== 'clerk', isOrder: by !== 'force' };
  if (order) family.orders.set(record, order.order);
}

async function cancelInvitation(family: Family, at: Hospital) {
  const [operator, name] = [family.operator(at), `newcomer-${family.index}-${family.step}.${at}`];
  const { identity } = await operator.do('hospital invite', { role: 'doctor', name });
  await operator.do('hospital cancel-invitation', { identity });
  const patient = await operator.do('hospital invite', { role: 'patient', 'known-as': inventedWord(name), born: '1931-02-03' });
  await operator.do('hospital cancel-invitation', { identity: patient.identity });
  const lists = [
    await operator.try('hospital doctors', {}),
    await operator.try('hospital directory', {}),
    await operator.try('hospital patients', { name: '1931-02-03' }),
  ];
  for (const { text, command } of lists) {
    if (text.includes(identity) || text.includes(patient.identity))
      family.violations.push({ rule: 'not done', what: 'somebody whose invitation was cancelled is still listed', command });
  }
}

/** Until a hospital has copied the employer's directory, it keeps the doctor's messages waiting. */
async function untilLicensedEverywhere(family: Family, doctor: Doctor) {
  const isLicensed = (one: { doctor: string; licensed_until: number }) =>
    one.doctor.startsWith(`doctor:${family.accountOf(doctor)}#`) && one.licensed_until > family.net.now.getTime();
  for (const at of hospitals) {
    await eventually(`${at} lists the doctor as licensed`, () => family.operator(at).do('hospital directory', {}), {
      holds: ({ doctors }) => doctors.some(isLicensed),
      patience: 30_000,
    });
  }
}

export const staffEvents: Events = {
  // A clerk corrects the name, and a colleague approves that.
  rename: {
    weight: 1.2,
    choices: (family, person) =>
      desksOf(family, person).map(([at, link]) =>
        choice(
          { at },
          async () => {
            const name = link.name.replace(' ', 'a ');
            const input = { patient: family.identityOf(person), 'known-as': name, born: person.born };
            const { order } = await family.staff(at, 'clerk').do('hospital name-patient', input);
            if (order) await family.staff(at, 'colleague').do('hospital approve', { order: order.order });
            link.name = name;
          },
          pendingErasures(family, person).some(({ hospital }) => hospital === at) ? 3 : 1,
        ),
      ),
  },
  erase: {
    weight: 2,
    choices: (family, person) =>
      family.truth
        .factsOf(person)
        .filter((fact) => !fact.isDoubtful && fact.records.every((record) => !record.erasure && record.state === 'stored'))
        .flatMap((fact) => storedOf(fact).filter((record) => record.role === 'stop' || fact.records.length === 1))
        .filter((record) => hospitalsOf(family.truth, person).includes(record.hospital) && family.filed.has(record))
        .flatMap((record) =>
          erasers.map((by) => choice({ record: record.id, by }, () => erase(family, record, by), record.role === 'stop' ? 4 : 1)),
        ),
  },
  approveErasure: {
    weight: 1,
    choices: (family, person) =>
      pendingErasures(family, person)
        .filter(({ erasure }) => !erasure?.isApproved)
        .map((record) =>
          choice({ record: record.id }, async () => {
            const order = family.orders.get(record) ?? '';
            if (canDecide(family.truth, person) && hasMoved(person, record.hospital))
              await family.app(person).try('patient object', { hospital: record.hospital, order });
            await family.staff(record.hospital, 'colleague').do('hospital approve', { order, 'despite-objection': true });
            Object.assign(record.erasure ?? {}, { isApproved: true });
          }),
        ),
  },
  undoErasure: {
    weight: 0.8,
    choices: (family, person) =>
      pendingErasures(family, person).map((record) =>
        choice({ record: record.id }, async () => {
          const order = family.orders.get(record);
          if (!order)
            return family.violations.push({ rule: 'refused', what: `the erasure of ${describe(record)} cannot be undone`, record });
          await family.staff(record.hospital, 'clerk').do('hospital cancel-order', { order });
          record.erasure = undefined;
          for (const consent of family.truth.consents) if (!consent.ticked.has(record)) consent.undecided.add(record.fact);
          return undefined;
        }),
      ),
  },

  dismiss: {
    weight: 0.6,
    concernsAll: true,
    choices: (family) =>
      family.truth.doctors
        .filter((doctor) => family.truth.isInStanding(doctor) && !family.truth.down)
        .map((doctor) =>
          choice(
            { doctor: doctor.login },
            async () => {
              await family.operator(doctor.hospital).do('hospital revoke', { doctor: family.accountOf(doctor) });
              doctor.isDismissed = true;
              await family.net.untilAllHaveCommitted();
            },
            family.truth.people.some((person) => family.truth.rightsOf(doctor, person).length > 0) ? 4 : 1,
          ),
        ),
  },
  // A dismissed or lapsed doctor still has their keys, and tries what needs no grant.
  tryAsStaff: {
    weight: 1,
    choices: (family, person) =>
      family.truth.doctors
        .filter((doctor) => !family.truth.isInStanding(doctor) && !family.truth.down)
        .map((doctor) =>
          choice({ by: doctor.login }, async () => {
            const [agent, about] = [family.agent(doctor), { reader: doctor }];
            const held = await agent.try('doctor held', checkIn(family, person));
            family.expectRefusal(held, 'a doctor without standing has listed held results', about);
            family.expectRefusal(await agent.try('doctor sync', {}), 'a doctor without standing has collected their mail', about);
            const { doctors } = await family.operator(doctor.hospital).do('hospital doctors', {});
            if (doctors.find(({ name }) => name === family.accountOf(doctor))?.revoked !== doctor.isDismissed)
              family.violations.push({ rule: 'disagreement', what: 'the list of doctors is wrong about a dismissal', ...about });
          }),
        ),
  },
  // The hospital takes a dismissal back, or renews a licence that has run out.
  rehire: {
    weight: 0.7,
    concernsAll: true,
    choices: (family) => {
      const { truth } = family;
      const isLapsed = (licensedUntil: number) => truth.day >= licensedUntil;
      return truth.doctors
        .filter((doctor) => doctor.isDismissed !== isLapsed(doctor.licensedUntil) && !truth.down)
        .map((doctor) =>
          choice({ doctor: doctor.login }, async () => {
            const [operator, account] = [family.operator(doctor.hospital), { doctor: family.accountOf(doctor) }];
            if (doctor.isDismissed) await operator.do('hospital reinstate', account);
            else await operator.do('hospital renew', { ...account, days: days.licence });
            Object.assign(
              doctor,
              { returnedAt: family.step },
              doctor.isDismissed ? { isDismissed: false } : { licensedUntil: truth.day + days.licence },
            );
            await family.net.untilAllHaveCommitted();
            await untilLicensedEverywhere(family, doctor);
            await eventually('the doctor may work again', () => family.agent(doctor).do('doctor sync', {}), { patience: 30_000 });
            await deliverQueued(family);
          }),
        );
    },
  },
  resetPin: {
    weight: 0.2,
    choices: (family) =>
      family.truth.doctors
        .filter((doctor) => family.truth.isInStanding(doctor) && doctor.hospital !== family.truth.down)
        .map((doctor) =>
          choice({ doctor: doctor.login }, async () => {
            await family.operator(doctor.hospital).do('hospital reset-pin', { doctor: family.accountOf(doctor) });
            await family.agent(doctor).do('doctor pin', { pin: family.pin });
          }),
        ),
  },

  reportError: {
    weight: 0.5,
    choices: (family, person) =>
      visibleFacts(family.truth, person)
        .filter(
          (fact) =>
            canDecide(family.truth, person) &&
            isSettled(person) &&
            fact.records.length === 1 &&
            fact.kind !== 'upload' &&
            family.of(person).errorReports.length === 0,
        )
        .map((fact) =>
          choice({ fact: fact.id }, async () => {
            const { report } = await family
              .app(person)
              .do('patient error-report', { record: await numbersOf(family, fact), words: 'That is not right.' });
            family.of(person).errorReports.push({ hospital: fact.records[0].hospital, id: report });
          }),
        ),
  },
  answerError: {
    weight: 1,
    choices: (family, person) =>
      family
        .of(person)
        .errorReports.filter(({ answer, hospital }) => !answer && !family.truth.down && hasMoved(person, hospital))
        .map((report) =>
          choice({}, async () => {
            const words = `We have checked it (${family.step}).`;
            await family.staff(report.hospital, 'clerk').do('hospital answer-report', { report: report.id, words });
            report.answer = words;
            if (canDecide(family.truth, person)) await family.app(person).try('patient error-seen', { report: report.id });
          }),
        ),
  },

  // Mistakes at the front desk, and their remedies
  inviteTwice: {
    weight: 0.4,
    choices: (family, person) =>
      desksOf(family, person).map(([at, { name }]) =>
        choice({ at }, async () => {
          const answer = await family.operator(at).try('hospital invite', { role: 'patient', 'known-as': name, born: person.born });
          if (family.expectRefusal(answer, 'a registered patient was invited as a new one, without a confirmation', { person })) {
            await family.operator(at).do('hospital cancel-invitation', { identity: answer.report?.identity ?? '' });
          }
        }),
      ),
  },
  cancelInvitation: {
    weight: 0.25,
    choices: (family) => hospitals.filter(() => !family.truth.down).map((at) => choice({ at }, () => cancelInvitation(family, at))),
  },
  mistakeCarer: {
    weight: 0.5,
    choices: (family, person) =>
      desksOf(family, person)
        .filter(() => person.role === 'adult' && canUseApp(family.truth, person) && !family.truth.down && isSettled(person))
        .map(([at]) =>
          choice({ at }, async () => {
            const patient = family.identityOf(person);
            await family.operator(at).do('hospital represent', { patient, representative: 'Somebody else', relationship: 'carer' });
            await family.operator(at).do('hospital represent', { patient, end: true });
            person.mistakenCarerAt = at;
          }),
        ),
  },
  withdrawCarer: {
    weight: 25,
    choices: (family, person) =>
      when(person.mistakenCarerAt && !family.truth.down, () => [
        choice({}, async () => {
          await family
            .operator(person.mistakenCarerAt as Hospital)
            .do('hospital represent', { patient: family.identityOf(person), withdraw: true });
          Object.assign(person, { mistakenCarerAt: undefined, app: 'open' });
          await eventually('the app works again', () => family.app(person).do('patient sync', {}), { patience: 30_000 });
        }),
      ]),
  },
  mistakeDeath: {
    weight: 0.2,
    choices: (family, person) =>
      desksOf(family, person)
        .filter(() => isSettled(person))
        .map(([at, link]) =>
          choice({ at }, async () => {
            await family.operator(at).do('hospital record-death', { patient: family.identityOf(person) });
            link.isDeathRecorded = true;
          }),
        ),
  },
  withdrawDeath: {
    weight: 20,
    choices: (family, person) =>
      desksOf(family, person)
        .filter(([, link]) => link.isDeathRecorded)
        .map(([at, link]) =>
          choice({ at }, async () => {
            await family.staff(at, 'clerk').do('hospital record-death', { patient: family.identityOf(person), undo: true });
            link.isDeathRecorded = false;
          }),
        ),
  },
};
