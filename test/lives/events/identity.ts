// People join, add hospitals, change devices, get new keys, come of age and leave.
import assert from 'node:assert/strict';
import { cpSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../../tools/devnet/patience.mjs';
import type { Family } from '../family.ts';
import { type Doctor, days, type Hospital, hospitals, type Link, type Person } from '../truth.ts';
import { completeIndex } from './emergencies.ts';
import { canDecide, canUseApp, choice, type Events, hasMoved, hospitalsOf, isSettled, when } from './event.ts';

const reason = 'passport shown';
const representativeOf = (person: Person) =>
  person.parentActsUntil === undefined ? {} : { representative: 'The parent', relationship: 'parent' as const };

async function invite(family: Family, person: Person, at: Hospital, isRegistered: boolean) {
  const { name, born, number } = family.subject(person, at);
  // The people of different lives share given names and birth dates.
  const who = isRegistered ? { patient: family.identityOf(person, at), reason } : { 'known-as': name, born, number: [number], yes: true };
  // A hospital that was added in the app lacks the date of birth, from which it works out when a parent stops acting.
  if (isRegistered && person.parentActsUntil !== undefined && !person.links.get(at)?.hasNumber)
    await family.operator(at).do('hospital name-patient', { patient: family.identityOf(person, at), 'known-as': name, born });
  const invitation = family.newFile('invitation');
  await family.operator(at).do('hospital invite', { role: 'patient', ...who, ...representativeOf(person), out: invitation });
  return { invitation };
}

function takeKeys(family: Family, person: Person, identity: string, device?: string) {
  const own = family.of(person);
  own.identities.push(identity);
  Object.assign(own, { oldDevice: own.devices[0], devices: device ? [device] : [] }, device && { checkInCode: join(device, 'card') });
  Object.assign(person, { keys: person.keys + 1, app: device ? 'open' : 'none', hasCard: false, hasScan: false });
}

/** New keys end every consent, link, card and finger. Everything else about the person stays. */
function endRights(family: Family, person: Person, emergencies: 'ended' | 'doubtful') {
  for (const consent of family.truth.consents) if (consent.person === person) consent.isEnded = true;
  for (const emergency of family.truth.emergencies.filter((one) => one.person === person)) {
    if (emergencies === 'ended') emergency.isEnded = true;
    else emergency.isDoubtful = true;
  }
}

/** A hospital moves its records to the present keys. Once these are the patient's own, nothing is confidential any more. */
function move(family: Family, person: Person, at: Hospital) {
  family.of(person).identityAt.delete(at);
  Object.assign(person.links.get(at) ?? {}, { waitsForVisit: false });
  if (person.parentActsUntil !== undefined) return;
  for (const record of family.truth.recordsOf(person)) if (record.hospital === at) record.isConfidential = false;
}

/** The hospital that admitted the person gives them new keys on a new phone. Every other hospital waits for a visit. */
async function restoreAccess(family: Family, person: Person, robbedPhone?: string) {
  const [home, device, own] = [person.home as Hospital, family.newDevice(person), family.of(person)];
  if (family.truth.isShutOut(person)) person.parentActsUntil = undefined;
  const code = await invite(family, person, home, true);
  const attempt = robbedPhone ? await family.app(person, robbedPhone).try('patient use-code', { ...code, yes: true }) : undefined;
  assert(!attempt?.isDone, 'The code has given the records back to keys that the thief has, too.');
  const { identity } = await family.app(person, device).do('patient start', code);
  for (const [hospital, link] of person.links) {
    own.identityAt.set(hospital, family.identityOf(person, hospital));
    link.waitsForVisit = true;
  }
  takeKeys(family, person, identity, device);
  person.restoredAt = family.step;
  move(family, person, home);
  endRights(family, person, 'doubtful');
  // The old phone is shut out everywhere once all members have heard of the new keys, which takes seconds.
  const haveAllHeard = async () => (await family.app(person).do('patient accesses', {})).earlier_keys?.unknown.length === 0;
  await eventually('every hospital has heard of the new keys', haveAllHeard, { patience: 60_000 });
}

async function recoveryCode(family: Family, person: Person) {
  const { code } = await family.app(person).do('patient recovery', {});
  await family.app(person).do('patient sync', {});
  return { 'code-file': family.newFile('recovery-code', code), at: family.net.recordsAddress(person.home as Hospital) };
}

async function signOutOthers(family: Family, person: Person, from: 'phone' | 'code') {
  const [device, old] = [family.newDevice(person), family.newDevice(person)];
  if (from === 'phone') cpSync(family.app(person).folder, old, { recursive: true });
  const code = from === 'code' ? await recoveryCode(family, person) : {};
  takeKeys(family, person, (await family.app(person, device).do('patient replace-keys', { old, ...code })).identity, device);
  endRights(family, person, 'ended');
  person.replacedKeysOn = [...(person.replacedKeysOn ?? []), family.truth.day];
}

async function printCard(family: Family, person: Person, at: Hospital) {
  const { name, born, number } = family.subject(person, at);
  const [operator, own] = [family.operator(at), family.of(person)];
  const who = person.home ? { patient: family.identityOf(person) } : { 'known-as': name, born, number: [number] };
  const { order } = (await operator.do('hospital enrol-on-paper', { ...who, reason })).order;
  const { patient, card_code, code } = await operator.do('hospital paper-card', { order });
  await operator.do('hospital paper-done', { order, patient });
  takeKeys(family, person, patient);
  endRights(family, person, 'doubtful');
  Object.assign(own, {
    checkInCode: family.newFile('check-in', Buffer.from(card_code, 'hex')),
    emergencyCard: family.newFile('emergency-card', code),
  });
  person.hasCard = true;
  const { patients } = await family.staff(at, 'clerk').do('hospital paper-patients', {});
  assert(patients.some((row) => row.patient === patient && row.has_card));
  // The sheet says that the card starts working in a few minutes, which is when MED has made its keyslot final.
  const { truth } = family;
  const doctor = truth.doctors.find((one) => truth.isInStanding(one) && one.hospital !== truth.down);
  const isFinal = async () => !doctor || (await family.agent(doctor).try('doctor emergency-locks', { card: own.emergencyCard })).isDone;
  await eventually('the printed card works', isFinal, { patience: 90_000 });
}

function careBeforeLink(family: Family, person: Person, at: Hospital): Link['care'] {
  const isThere = (one: { person: Person; doctor: Doctor }) => one.person === person && one.doctor.hospital === at;
  if (family.truth.emergencies.some(isThere)) return 'missing';
  return family.attempts.some(isThere) ? 'doubtful' : undefined;
}

/** A change of keys needs every member, since one that is down would go on serving the old keys. */
const canChangeKeys = (family: Family, person: Person) => person.home && !family.truth.down && isSettled(person) && !person.mistakenCarerAt;
const hasMovedAll = (person: Person) => [...person.links.keys()].every((hospital) => hasMoved(person, hospital));
const canSignOutOthers = (family: Family, person: Person) =>
  canChangeKeys(family, person) &&
  canUseApp(family.truth, person) &&
  hasMovedAll(person) &&
  person.replacedKeysOn?.at(-3) !== family.truth.day;
const linksOf = (family: Family, person: Person) =>
  hospitalsOf(family.truth, person).map((at) => [at, person.links.get(at) as Link] as const);

export const identityEvents: Events = {
  join: {
    weight: 1,
    choices: (family, person) =>
      hospitals
        .filter((at) => !person.home && at !== family.truth.down && (person.role !== 'child' || family.truth.day < days.untilMajority))
        .map((at, index) =>
          choice(
            { at },
            async () => {
              if (person.role === 'elder') await printCard(family, person, at);
              else {
                if (person.role === 'child') person.parentActsUntil = days.untilMajority;
                const device = family.newDevice(person);
                takeKeys(
                  family,
                  person,
                  (await family.app(person, device).do('patient start', await invite(family, person, at, false))).identity,
                  device,
                );
              }
              person.home = at;
              person.links.set(at, { hasNumber: true, name: person.name });
            },
            index < 2 ? 3 : 1,
          ),
        ),
  },
  addHospital: {
    weight: 5,
    choices: (family, person) =>
      hospitals
        .filter((at) => canDecide(family.truth, person) && isSettled(person) && at !== family.truth.down && !person.links.has(at))
        .flatMap((at) =>
          (['desk', 'app'] as const).map((how) =>
            choice(
              { at, how },
              async () => {
                const app = family.app(person);
                if (how === 'app') await app.do('patient visit', { hospital: at });
                else await app.do('patient use-code', { ...(await invite(family, person, at, false)), yes: true });
                person.links.set(at, {
                  hasNumber: how === 'desk',
                  name: person.name,
                  addedAt: family.step,
                  care: how === 'app' ? 'missing' : careBeforeLink(family, person, at),
                });
                await completeIndex(family, person);
              },
              (how === 'desk' ? 2 : 1) * (family.truth.recordsOf(person).some((record) => record.hospital === at) ? 6 : 1),
            ),
          ),
        ),
  },
  // The front desk registers a patient who has added the hospital in the app.
  register: {
    weight: 1,
    choices: (family, person) =>
      linksOf(family, person)
        .filter(([at, link]) => !link.hasNumber && hasMoved(person, at))
        .map(([at, link]) =>
          choice({ at }, async () => {
            const [patient, { name, born, number }] = [family.identityOf(person), family.subject(person, at)];
            await family.operator(at).do('hospital name-patient', { patient, 'known-as': name, born });
            // The clerk mistypes the number first.
            await family.operator(at).do('hospital bind-number', { patient, number: `${number}9` });
            await family.operator(at).do('hospital unbind-number', { patient, number: `${number}9` });
            await family.operator(at).do('hospital bind-number', { patient, number });
            link.hasNumber = true;
            // The hospital cannot tell whose messages it has dropped, so another life's can keep this person on its list.
            const isDropped = family.truth.recordsOf(person).some(({ hospital, state }) => hospital === at && state === 'dropped');
            link.care = isDropped ? 'missing' : 'doubtful';
          }),
        ),
  },

  openApp: {
    weight: 3,
    choices: (_, person) => when(person.app === 'closed', () => [choice({}, async () => Object.assign(person, { app: 'open' }))]),
  },

  secondDevice: {
    weight: 0.7,
    choices: (family, person) =>
      (['code', 'backup'] as const)
        .filter(() => canDecide(family.truth, person) && isSettled(person) && family.of(person).devices.length === 1)
        .map((from) =>
          choice({ from }, async () => {
            const device = family.newDevice(person);
            if (from === 'code') await family.app(person, device).do('patient recover', await recoveryCode(family, person));
            else {
              const { backup } = await family.app(person).do('patient backup', { out: family.newFile('backup') });
              await family.app(person, device).do('patient restore', { from: backup });
            }
            await family.app(person, device).do('patient sync', {});
            family.of(person).devices.unshift(device);
          }),
        ),
  },
  switchDevice: {
    weight: 1,
    choices: (family, person) =>
      when(canDecide(family.truth, person) && family.of(person).devices.length > 1, () => [
        choice({}, async () => {
          for (const device of family.of(person).devices) await family.app(person, device).do('patient sync', {});
          family.of(person).devices.reverse();
        }),
      ]),
  },
  signOutOthers: {
    weight: 1,
    choices: (family, person) =>
      (['phone', 'code'] as const)
        .filter(() => canSignOutOthers(family, person))
        .map((from) => choice({ from }, () => signOutOthers(family, person, from))),
  },
  // The patient has lost both the phone and the recovery code, or changes from a printed card to a phone.
  restoreAccess: {
    weight: 0.8,
    choices: (family, person) =>
      when(canChangeKeys(family, person) && !family.truth.isShutOut(person) && hasMovedAll(person), () => [
        choice({}, () => restoreAccess(family, person)),
      ]),
  },
  // A thief copies the keys and replaces them. The patient first tries the front desk's code on the phone that has the stolen keys.
  thiefReplacesKeys: {
    weight: 0.3,
    choices: (family, person) =>
      when(canSignOutOthers(family, person), () => [
        choice({}, async () => {
          const phone = family.app(person).folder;
          await signOutOthers(family, person, 'phone');
          // The thief knows what the stolen keys have read, so both sets of keys count as one reader, who must learn nothing more.
          person.keys -= 1;
          await restoreAccess(family, person, phone);
        }),
      ]),
  },
  comeOfAge: {
    weight: 25,
    choices: (family, person) =>
      when(canChangeKeys(family, person) && family.truth.isShutOut(person), () => [choice({}, () => restoreAccess(family, person))]),
  },
  visitDesk: {
    weight: 7,
    choices: (family, person) =>
      linksOf(family, person)
        .filter(([, link]) => link.waitsForVisit && canDecide(family.truth, person))
        .map(([at]) =>
          choice({ at }, async () => {
            await family.app(person).do('patient use-code', { ...(await invite(family, person, at, true)), yes: true });
            move(family, person, at);
            await completeIndex(family, person);
          }),
        ),
  },
  newPrintedCard: {
    weight: 1,
    choices: (family, person) =>
      when(canChangeKeys(family, person) && person.app === 'none', () => [
        choice({}, () => printCard(family, person, person.home as Hospital)),
      ]),
  },
  endRepresentation: {
    weight: 0.5,
    choices: (family, person) =>
      when(canChangeKeys(family, person) && person.parentActsUntil !== undefined && !family.truth.isShutOut(person), () => [
        choice({}, async () => {
          await family.operator(person.home as Hospital).do('hospital represent', { patient: family.identityOf(person), end: true });
          person.parentActsUntil = family.truth.day;
        }),
      ]),
  },

  leave: {
    weight: 0.25,
    choices: (family, person) =>
      linksOf(family, person)
        .filter(([at]) => at !== person.home && canDecide(family.truth, person) && isSettled(person) && hasMovedAll(person))
        .map(([at, link]) =>
          choice({ at }, async () => {
            // A parent cannot leave for a child, so the front desk does that.
            if (person.parentActsUntil === undefined) await family.app(person).do('patient leave', { hospital: at, yes: true });
            else await family.operator(at).do('hospital remove-patient', { patient: family.identityOf(person) });
            link.leftOn = family.truth.day;
          }),
        ),
  },
  stay: {
    weight: 12,
    choices: (family, person) =>
      linksOf(family, person)
        .filter(([, link]) => link.leftOn !== undefined && canDecide(family.truth, person))
        .map(([at, link]) =>
          choice({ at }, async () => {
            await family.app(person).do('patient leave', { hospital: at, undo: true });
            link.wasAbsent ||= family.truth.hasLeft(person, at);
            link.leftOn = undefined;
          }),
        ),
  },
  // The patient closes the account, and undoes that at once.
  changeMind: {
    weight: 0.2,
    choices: (family, person) =>
      when(
        canChangeKeys(family, person) && canUseApp(family.truth, person) && person.parentActsUntil === undefined && hasMovedAll(person),
        () => [
          choice({}, async () => {
            await family.app(person).do('patient close-account', { yes: true });
            await family.app(person).do('patient close-account', { undo: true });
          }),
        ],
      ),
  },
};
