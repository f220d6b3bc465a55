// Notes through which exits a life could have leaked a secret. A run that never came to one of them shows nothing about it.
import type { Weights } from './life.ts';
import { type Consent, type Doctor, type Emergency, entryOf, isSecret, type MedicalRecord, type Person, type Truth } from './truth.ts';

/** These lives have many secrets at several hospitals, repeat and stop them, and share records in every way. */
export const secretWeights: Weights = {
  'who=adult': 4,
  'label=sensitive': 3,
  'kind=medicine': 2,
  'kind=problem': 3,
  'via=put': 2,
  'how=desk': 4,
  'follows=yes': 2,
  'add=*': 0.25,
  mention: 3,
  hide: 2,
  stop: 2,
  feedStop: 1.5,
  consent: 1.5,
  careTeam: 2,
  printSummary: 3,
  link: 2.5,
  readOverFhir: 5,
  addHospital: 6,
  identity: 0.3,
  emergencies: 0.7,
  staff: 0.15,
};

export const exits = [
  'charts',
  'FHIR',
  'summaries',
  'links',
  'emergencies',
  'excerpts',
  'a second hospital in an emergency',
  'a told hospital',
  'a hospital that shares no new records',
] as const;
type Exit = (typeof exits)[number];

export class Exits {
  readonly reached = new Set<Exit>();

  constructor(private readonly truth: Truth) {}

  /** An exit counts if it had to keep back a repeat or a stop of a secret, which has no protection of its own. */
  private note(exit: Exit, person: Person, isKeptBack: (record: MedicalRecord) => boolean) {
    const isRisk = ({ fact, role, state, isConfidential }: MedicalRecord) =>
      isSecret(fact) && (role === 'repeat' || role === 'stop') && state === 'stored' && !isConfidential;
    if (this.truth.recordsOf(person).filter(isRisk).some(isKeptBack)) this.reached.add(exit);
  }

  noteChart(doctor: Doctor, person: Person, rights: (Consent | Emergency)[]) {
    const isKeptBack = (record: MedicalRecord) => this.truth.forDoctor(doctor, record) === 'never';
    for (const right of rights) {
      if ('reader' in right) {
        const isAfter = (answer: string) => (record: MedicalRecord) => {
          const given = right.answers.get(record.hospital);
          return given?.newRecords === answer && given.id < record.id && isKeptBack(record);
        };
        this.note('charts', person, isKeptBack);
        this.note('a told hospital', person, isAfter('must'));
        this.note('a hospital that shares no new records', person, isAfter('never'));
      } else {
        const isHidden = (record: MedicalRecord) => record.fact.isHidden && isKeptBack(record);
        this.note('emergencies', person, isHidden);
        this.note(
          'a second hospital in an emergency',
          person,
          (record) => isHidden(record) && record.hospital !== entryOf(record.fact).hospital,
        );
      }
    }
  }

  noteExcerpt(doctor: Doctor, person: Person, hospital: string) {
    this.note('excerpts', person, (record) => record.hospital === hospital && this.truth.forDoctor(doctor, record) === 'never');
  }

  noteFhir(doctor: Doctor, person: Person) {
    this.note('FHIR', person, (record) => this.truth.forDoctor(doctor, record) === 'never');
  }

  noteCopy(exit: 'summaries' | 'links', copy: Consent) {
    this.note(exit, copy.person, (record) => this.truth.underConsent(copy, record) === 'never');
  }
}
