// Remembers which marker words each reader has ever been allowed to learn. What somebody has read cannot be taken back.
import type { Output } from './family.ts';
import { hospitals, type MedicalRecord, type Person, type Truth } from './truth.ts';
import { describe, nameOf, type Reader, type Violation } from './violation.ts';

export class Secrets {
  private readonly known = new Map<string, Set<string>>();

  constructor(private readonly truth: Truth) {}

  /** Each set of a person's keys is a reader of its own. */
  private wordsOf(reader: Reader, person?: Person) {
    const key =
      reader === 'app' || reader === 'old device' ? `${person?.role} ${(person?.keys ?? 0) - (reader === 'app' ? 0 : 1)}` : nameOf(reader);
    const words = this.known.get(key) ?? new Set();
    this.known.set(key, words);
    return words;
  }

  knows(reader: Reader, word: string, person?: Person) {
    return this.wordsOf(reader, person).has(word);
  }

  /** Adds what the truth allows now. */
  update() {
    const { truth } = this;
    for (const record of truth.facts.flatMap((fact) => fact.records)) {
      const { person, name } = record.fact;
      const allow = (reader: Reader) => this.wordsOf(reader, person).add(name).add(record.word);
      if (typeof record.author === 'object') allow(record.author);
      if (record.author === 'patient') allow('app');
      if (record.author === 'import') allow(record.hospital);
      if (record.state !== 'stored') continue;
      // A record that ends or corrects a medicine repeats its dose.
      const allowAll = (reader: Reader) => {
        for (const earlier of record.fact.records)
          if (record.role === 'stop' && earlier.role !== 'repeat') this.wordsOf(reader, person).add(earlier.word);
        allow(reader);
      };
      if (truth.forPatient(record) !== 'never') allowAll('app');
      for (const hospital of hospitals) if (truth.forStaff(hospital, record) !== 'never') allowAll(hospital);
      for (const doctor of truth.doctors) if (truth.forDoctor(doctor, record) !== 'never') allowAll(doctor);
      for (const doctor of truth.doctors) if (truth.mayLearnNameOf(doctor, record)) this.wordsOf(doctor, person).add(name);
    }
  }

  /** The record that a word gives away. Words of other families are unknown here. */
  recordOf(word: string): MedicalRecord | undefined {
    const records = this.truth.facts.flatMap((fact) => fact.records);
    return records.find((record) => record.word === word) ?? records.find((record) => record.fact.name === word);
  }

  check({ reader, person, command, words }: Output): Violation[] {
    return [...words]
      .filter((word) => !this.knows(reader, word, person))
      .flatMap((word): Violation[] => {
        const record = this.recordOf(word);
        // A hospital's lists have the titles of all its patients.
        if (!record)
          return hospitals.some((one) => one === reader)
            ? []
            : [{ rule: 'leak', reader, command, what: `${nameOf(reader)} was shown ${word}, which is another family's` }];
        const rule = record.fact.records.every(({ state }) => state !== 'stored') ? 'done after all' : 'leak';
        return [
          {
            rule,
            reader,
            person: record.fact.person,
            record,
            word,
            command,
            what: `${nameOf(reader)} was shown ${word} of ${describe(record)}`,
          },
        ];
      });
  }
}
