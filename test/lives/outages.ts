// With any one hospital down and the apps closed, an emergency shows the same allergies, medicines and directives as with all running.
import { urgentLines } from '../e2e/excerpts.mjs';
import { canPrepare, makeCard, unlockByCard } from './events/emergencies.ts';
import type { Family } from './family.ts';
import type { Weights } from './life.ts';
import type { Network } from './network.ts';
import { type Doctor, days, type Emergency, type Fact, type Hospital, hospitals, isUrgent, type Person, storedOf } from './truth.ts';

export type InEachLife = (work: (family: Family) => Promise<unknown>) => Promise<unknown>;

/** These lives have many urgent facts at several hospitals, and much that changes what an emergency may see. */
export const outageWeights: Weights = {
  feed: 3,
  write: 1.5,
  feedStop: 2,
  emergencies: 1.3,
  consents: 0.15,
  staff: 0.7,
  erase: 2,
  addHospital: 2,
};

/** Leaves out the events that open an app. */
export const weightsWhileClosed: Weights = { identity: 0, withdrawCarer: 0 };

/** Whoever has no emergency card makes one, and everybody closes their app. */
export async function closeApps(family: Family) {
  const people = family.truth.people.filter(({ app }) => app !== 'none');
  for (const person of people) person.app = 'open';
  await Promise.all(people.filter((one) => !one.hasCard && canPrepare(family, one)).map((one) => makeCard(family, one, {})));
  for (const person of people) person.app = 'closed';
}

/** A doctor who has read the records before could show their own copies, so each comparison has a new one. */
async function hireNewDoctor(family: Family, turn: number, down?: Hospital) {
  const { truth, index, step } = family;
  const employers = hospitals.filter((one) => one !== down);
  const hospital = employers[(index + turn) % employers.length] as Hospital;
  const doctor = { login: `night${step}x${turn}-${hospital}`, hospital, licensedUntil: days.licence, isDismissed: false, returnedAt: 0 };
  await family.hire(doctor);
  truth.doctors.push(doctor);
  return doctor;
}

/**
 * The chart also has what the patient shares with the doctor's care team, which differs from one employer to the next. So the comparison
 * leaves out the facts that no emergency may show. The check of the marker words decides whether this doctor may have them.
 */
function namesHiddenFrom(emergency: Emergency, { truth }: Family) {
  const isHidden = (fact: Fact) => fact.records.every((record) => truth.inEmergency(emergency, record) === 'never');
  return truth
    .factsOf(emergency.person)
    .filter(isHidden)
    .map(({ name }) => name);
}

/** The doctor presents the card, reads all records and opens the chart. Nothing is tried twice. */
async function linesInEmergency(family: Family, doctor: Doctor, person: Person) {
  const [agent, emergency] = [family.agent(doctor), await unlockByCard(family, doctor, person)];
  const access = { case: (emergency && family.ids.get(emergency)) ?? '' };
  const out = family.newFile('emergency');
  const { report } = await agent.try('doctor emergency-read', { ...access, all: true, out, pin: family.pin });
  if (report?.records.length) family.open(out, doctor);
  const { summary } = await agent.do('doctor chart', access);
  family.noteExcerptReads(doctor, person, summary);
  const hidden = emergency ? namesHiddenFrom(emergency, family) : [];
  const lines = urgentLines(summary).filter((line) => !hidden.some((name) => line.includes(name)));
  return { emergency, lines, gaps: summary.gaps };
}

const cardHolders = ({ truth }: Family) => truth.people.filter(({ hasCard }) => hasCard);

async function compareWith(expected: string[], family: Family, doctor: Doctor, person: Person, down: Hospital) {
  const { truth } = family;
  const { emergency, lines, gaps } = await linesInEmergency(family, doctor, person);
  const [lost, added] = [expected.filter((one) => !lines.includes(one)), lines.filter((one) => !expected.includes(one))];
  if (lines.join() !== expected.join()) {
    const what = `with ${down} down, the ${person.role}'s chart lacks ${JSON.stringify(lost)} and adds ${JSON.stringify(added)}. ${gaps.join(' ')}`;
    family.violations.push({ rule: 'differs in an outage', what, person, reader: doctor, emergency, command: family.commands.at(-1) });
  }
  const storedThere = truth.factsOf(person).filter((fact) => isUrgent(fact) && storedOf(fact).some(({ hospital }) => hospital === down));
  family.compared.emergencies += 1;
  family.compared.facts += storedThere.filter(({ name }) => expected.some((line) => line.includes(name))).length;
}

/** The emergencies stay open, so the looks after this step also compare each of them with the truth. */
export async function compareOutages(net: Network, inEachLife: InEachLife) {
  const expected = new Map<Person, string[]>();
  const doctors = new Map<Family, Doctor[]>();
  await inEachLife(async (family) => {
    const hired = [];
    for (const [turn, down] of [...hospitals, undefined].entries()) hired.push(await hireNewDoctor(family, turn, down));
    doctors.set(family, hired);
    const doctor = hired.at(-1) as Doctor;
    for (const person of cardHolders(family)) expected.set(person, (await linesInEmergency(family, doctor, person)).lines);
  });
  for (const [turn, down] of hospitals.entries()) {
    await net.switchOff(down);
    await inEachLife(async (family) => {
      const doctor = doctors.get(family)?.[turn];
      for (const person of cardHolders(family)) {
        const lines = expected.get(person);
        if (doctor && lines) await compareWith(lines, family, doctor, person, down);
      }
    });
    await net.switchOn(down);
  }
}
