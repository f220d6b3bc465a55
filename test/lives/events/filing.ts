import { type Answer, Refused } from '../actor.ts';
import type { Family } from '../family.ts';
import { days, endOf, entryOf, type Fact, type Kind, type MedicalRecord, type Person, type Truth } from '../truth.ts';
import { describe } from '../violation.ts';
import { doctorOf, hasMoved, hospitalsOf } from './event.ts';

type Label = 'none' | 'sensitive' | 'held';
type Source = Pick<MedicalRecord, 'hospital' | 'author'>;
export const kindWeights: Record<Kind, number> = {
  medicine: 4,
  allergy: 2,
  problem: 2,
  result: 1.5,
  note: 1.5,
  directive: 1,
  order: 0.7,
  upload: 1,
};
export const labelWeights: Record<Label, number> = { none: 3, sensitive: 1.3, held: 2 };
export const labelsOf = (kind: Kind): Label[] => ['none', 'sensitive', ...(kind === 'result' || kind === 'note' ? ['held' as const] : [])];

/** A record counts as refused until the program reports something else. */
function newRecord(family: Family, fact: Fact, role: MedicalRecord['role'], source: Source): MedicalRecord {
  const { person } = fact;
  const isParentsApp = person.parentActsUntil !== undefined || (person.role === 'child' && !hasMoved(person, source.hospital));
  const isConfidential = fact.isSensitive && isParentsApp && family.truth.day < days.untilMajority;
  return { id: family.step, fact, role, word: family.marker('record'), state: 'refused', isConfidential, ...source };
}

export function newFact(family: Family, person: Person, kind: Kind, label: Label, source: Source) {
  const heldUntil = label === 'held' ? family.truth.day + days.hold : undefined;
  const state = { isSensitive: label === 'sensitive', isHidden: false, heldUntil, isDoubtful: false };
  const fact = { id: family.step, person, kind, name: family.marker('fact'), ...state } as Fact;
  fact.records = [newRecord(family, fact, 'entry', source)];
  family.truth.facts.push(fact);
  return entryOf(fact);
}

export function addRecord(family: Family, fact: Fact, role: MedicalRecord['role'], source: Source = entryOf(fact)) {
  const record = newRecord(family, fact, role, { hospital: source.hospital, author: source.author });
  fact.records.push(record);
  return record;
}

function noteHold(truth: Truth, { fact, role, author }: MedicalRecord) {
  if (fact.heldUntil === undefined) return;
  // A system's correction of a released result waits for a doctor again.
  if (role === 'correction' && typeof author === 'string' && !truth.isHeld(fact)) fact.heldUntil = truth.day + days.hold;
  // A result that is withdrawn while its first version waits may be another patient's, so no deadline releases it.
  if (role === 'withdrawal' && truth.isHeld(fact))
    Object.assign(fact, fact.records.length === 2 ? { heldUntil: Infinity } : { isDoubtful: true });
}

/** Marks a record as stored. Returns whether its hospital lists it. */
export async function findInList(family: Family, record: MedicalRecord) {
  record.state = 'stored';
  noteHold(family.truth, record);
  const identity = family.identityOf(record.fact.person, record.hospital);
  const { records } = await family.staff(record.hospital, 'officer').do('hospital records', { patient: identity, newest: 8 });
  const origin = doctorOf(record) ? 'doctor' : record.author === 'patient' ? 'patient' : 'system';
  const isOfAuthor = (row: (typeof records)[number]) =>
    row.origin === origin && (origin !== 'system' || row.doctor.includes('hospital-system'));
  const rows = records.filter((row) => isOfAuthor(row) && !family.listed.has(row.htxm));
  for (const { htxm } of rows) family.listed.add(htxm);
  // An import also files the Patient resource.
  const row = rows.find(({ title }) => title.includes(record.fact.name)) ?? rows[0];
  if (row) family.filed.set(record, { htxm: row.htxm, place: row.place, identity, title: row.title });
  return row !== undefined;
}

/** A record that was reported as stored has to be in its hospital's list. */
export async function noteStored(family: Family, record: MedicalRecord) {
  if (await findInList(family, record)) return;
  family.violations.push({ rule: 'not done', what: `the hospital does not list ${describe(record)}`, record });
}

export const runningStores = ({ truth }: Family, person: Person) => truth.storingHospitals(person).filter((at) => at !== truth.down);

/** In an emergency, the record is stored at once at a hospital that the output names. If none of them runs, it waits, and its author is told. */
export async function noteWritten(
  family: Family,
  record: MedicalRecord,
  answer: Answer<`doctor ${'allergy' | 'prescribe' | 'note' | 'stop'}`>,
) {
  const [stores, named] = [runningStores(family, record.fact.person), answer.report?.records[0]?.hospital];
  const say = (what: string) => family.violations.push({ rule: 'not done', what, record, command: answer.command });
  if (!answer.isDone && stores.length > 0) throw new Refused(answer);
  // A doctor may always write at their own hospital for a patient who has added it, even if it is hidden from emergencies.
  const own = typeof record.author === 'object' && record.fact.person.links.has(record.author.hospital) ? [record.author.hospital] : [];
  const hospital = [...stores, ...own].find((one) => one === named);
  if (hospital) {
    record.hospital = hospital;
    await noteStored(family, record);
  } else if (stores.length > 0 || named)
    say(`${describe(record)} went to ${named ?? 'no hospital'}, and not to one of ${stores.join(', ')}`);
  else if (/signed/.test(answer.text)) record.state = 'queued';
  else say(`the author is not told that ${describe(record)} waits`);
}

/** The facts that are current, and have one line of versions. */
export function currentFacts(family: Family, person: Person) {
  const isPlain = (record: MedicalRecord) => record.state === 'stored' && record.role !== 'repeat' && !record.erasure;
  return family.truth.factsOf(person).filter((fact) => fact.records.every(isPlain) && !endOf(fact) && !fact.isDoubtful);
}

/** The current facts whose hospital can take a further record about them. */
export const changeableFacts = (family: Family, person: Person) =>
  currentFacts(family, person).filter((fact) => hospitalsOf(family.truth, person).includes(entryOf(fact).hospital));
