// A devnet in which a patient, a doctor and his hospital's desk have their pages open.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { run } from '../../../tools/devnet/process.mjs';
import { desk, DevnetWithPages, doctor, patient } from '../../../tools/devnet/world.mjs';
import { long, markup } from './person.mjs';

export { desk, doctor, patient };

export const examples = JSON.parse(readFileSync(new URL('../../../src/app/try/records.en.json', import.meta.url), 'utf8'));

export class Town extends DevnetWithPages {
  file(name, text) {
    mkdirSync(this.path('files'), { recursive: true });
    writeFileSync(this.path('files', name), text);
    return this.path('files', name);
  }
  get card() { return this.path(patient, 'card'); }

  // Everybody is there, and she has records of a hospital that is not the doctor's.
  async settle() {
    await this.up();
    for (const hospital of ['h1', desk]) await this.of(patient, 'patient', 'visit', '--hospital', hospital);
    await this.writeRecords(`${markup}.txt`);
  }

  // Visits with an allergy, illnesses, medicines and results, all invented, and a note by its file's name alone.
  async writeRecords(note) {
    const visits = examples.records.filter((one) => one.patient === 'rosa' && one.doctor === 'dr-lee');
    const files = visits.map((one) => this.file(one.file, JSON.stringify(one.bundle)));
    await this.of('dr-lee', 'doctor', 'write', '--patient', this.card, ...files, this.file(note, `She sleeps badly.\n${long}\n`));
  }

  // What a scanner reads of her eye, and of the same eye another time.
  async scan() {
    const [first, second] = ['eye', 'eye again'].map((name) => this.file(name, ''));
    for (const args of [['--new', '--out', first], ['--noisy', first, '--errors', '12', '--out', second]]) {
      const drawn = await run(this.lab, ['scan', ...args]);
      if (drawn.status !== 0) throw new Error(`no scan: ${drawn.err}`);
    }
    return [first, second];
  }
}
