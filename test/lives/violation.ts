// What a check reports when the program and the truth differ.
import type { Consent, Doctor, Emergency, Hospital, MedicalRecord, Person } from './truth.ts';

/** Each rule belongs to one of the five checks. */
export const checkOf = {
  missing: 'True',
  'looks current': 'True',
  'shown twice': 'True',
  'reason missing': 'True',
  'called up to date': 'True',
  'differs in an outage': 'True',
  leak: 'Secret',
  'plain on disk': 'Secret',
  'read exported': 'Secret',
  'not in history': 'Accountable',
  'not in search': 'Accountable',
  'no title in log': 'Accountable',
  'no notice': 'Accountable',
  refused: 'Lasting',
  accepted: 'Lasting',
  'still shown': 'Lasting',
  disagreement: 'Lasting',
  changed: 'Lasting',
  'not done': 'Honest',
  'done after all': 'Honest',
} as const;
export type Rule = keyof typeof checkOf;

/** The patient's app, a device with earlier keys, a hospital's staff, a doctor, or somebody with a link or a printed summary. */
export type Reader = 'app' | 'old device' | Hospital | Doctor | 'outsider';

export interface Violation {
  rule: Rule;
  /** What is wrong, in words that stay the same for as long as it is the same thing that is wrong. */
  what: string;
  /** The command that showed it. */
  command?: string;
  person?: Person;
  reader?: Reader;
  record?: MedicalRecord;
  /** The marker word that has leaked. */
  word?: string;
  emergency?: Emergency;
  consent?: Consent;
}

export const nameOf = (reader: Reader) => (typeof reader === 'string' ? reader : `doctor ${reader.login}`);

export function describe({ id, role, fact, hospital }: MedicalRecord) {
  return `the ${role} of step ${id} at ${hospital} (the ${fact.person.role}'s ${fact.kind} ${fact.name})`;
}
