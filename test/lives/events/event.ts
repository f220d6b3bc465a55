// What an event is, and the conditions that many events share.
import { eventually } from '../../../tools/devnet/patience.mjs';
import type { Family } from '../family.ts';
import type { Arguments } from '../steps.ts';
import { type Doctor, type Fact, type Hospital, type MedicalRecord, type Person, storedOf, type Truth } from '../truth.ts';

/** One way in which an event can happen now. Playing it acts through the program, and then tells the truth what was reported as done. */
export interface Choice {
  args: Arguments;
  /** How likely this choice is among those of its event; 1 by default. */
  weight?: number;
  play(): Promise<unknown>;
}

export interface Event {
  /** How likely the event is among those that can happen. */
  weight: number;
  /** The event can change what is true of the whole family. */
  concernsAll?: boolean;
  choices(family: Family, person: Person): Choice[];
}

export type Events = Record<string, Event>;

export const choice = (args: Arguments, play: Choice['play'], weight = 1): Choice => ({ args, play, weight });
export const when = (condition: unknown, choices: () => Choice[]) => (condition ? choices() : []);

/** The hospitals that store new records of a person, and are running. */
export const hospitalsOf = (truth: Truth, person: Person) =>
  [...person.links.keys()].filter((hospital) => hospital !== truth.down && !truth.hasLeft(person, hospital));

export const hasMoved = (person: Person, hospital: Hospital) => !person.links.get(hospital)?.waitsForVisit;

export const canUseApp = (truth: Truth, person: Person) => person.app === 'open' && !truth.isShutOut(person) && !person.mistakenCarerAt;

/** A choice of the patient is in force once their hospitals have confirmed it, which the lives do not leave pending. */
export const canDecide = (truth: Truth, person: Person) => canUseApp(truth, person) && !(truth.down && person.links.has(truth.down));

/** Nobody has left a hospital or recorded a death. */
export const isSettled = (person: Person) => [...person.links.values()].every((link) => link.leftOn === undefined && !link.isDeathRecorded);

export const doctorsAtWork = (truth: Truth) =>
  truth.doctors.filter((doctor) => truth.isInStanding(doctor) && doctor.hospital !== truth.down);

/** The facts of which the patient's app has every record. */
export const visibleFacts = (truth: Truth, person: Person) =>
  truth
    .factsOf(person)
    .filter((fact) => storedOf(fact).length > 0 && storedOf(fact).every((record) => truth.forPatient(record) === 'must'));

/** The numbers, such as h1:2.1, under which the app lists these records now. */
export async function numbersInApp(family: Family, person: Person, records: MedicalRecord[]) {
  const wanted = records.flatMap((record) => family.filed.get(record)?.htxm ?? []);
  const rows = await eventually(
    'the app lists the records',
    async () => (await family.app(person).do('patient records', {})).records.filter(({ htxm }) => wanted.includes(htxm)),
    { holds: (found) => found.length >= wanted.length, patience: 30_000 },
  );
  return rows.map(({ hospital, place }) => `${hospital}:${place}`);
}

export async function numbersOf(family: Family, fact: Fact) {
  return (await numbersInApp(family, fact.person, storedOf(fact))).join(',');
}

/** The patient shows the doctor their check-in code. */
export const checkIn = (family: Family, person: Person) => ({ patient: family.of(person).checkInCode });

export const doctorOf = (record: MedicalRecord): Doctor | undefined => (typeof record.author === 'object' ? record.author : undefined);
