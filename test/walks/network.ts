// The network that all walks share. Each app has a hospital of its own, so that a clerk's walk cannot dismiss the doctor of another walk.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Devnet, forTest } from '../../tools/devnet/world.mjs';
import { Shell } from '../lives/actor.ts';

export const hospitalOf = { wallet: 'h1', console: 'h2', doctor: 'h3' } as const;
export type AppName = keyof typeof hospitalOf;
export const consoleAccounts = { ines: 'clerk', omar: 'operator', tove: 'privacy-officer' };

export class Network extends Devnet {
  declare program: string;
  declare readonly port: number;
  private fileCount = 0;
  private birthCount = 0;

  /** Another program than the build's cannot start from the build's cached network. */
  constructor(program?: string) {
    super({ ...forTest('walks'), isCopied: !program });
    if (program) this.program = program;
  }

  originOf(app: AppName) {
    return `http://127.0.0.1:${this.port + 10 * Number(hospitalOf[app].slice(1)) + 4}`;
  }
  get passphrase() {
    return readFileSync(this.path('passphrase'), 'utf8').trim();
  }
  /** Runs commands in the folder of a hospital, a doctor or a patient. */
  shell(member: string) {
    return new Shell(this, this.path(member), () => {});
  }
  /** A hospital would take two people with one given name and one birth date for the same patient. */
  birthdayIn(year: number) {
    return new Date(Date.UTC(year, 0, ++this.birthCount)).toISOString().slice(0, 10);
  }
  newFile(name: string, content?: string | Buffer): string {
    const folder = this.path('files', String(++this.fileCount));
    mkdirSync(folder, { recursive: true });
    if (content !== undefined) writeFileSync(join(folder, name), content, { mode: 0o600 });
    return join(folder, name);
  }

  async found() {
    const address = (app: AppName) => new URL(this.originOf(app)).host;
    mkdirSync(this.path('doctors'), { mode: 0o700 });
    Object.assign(this.serveOptions, {
      [hospitalOf.wallet]: ['--gateway', address('wallet'), '--gateway-url', this.originOf('wallet')],
      [hospitalOf.console]: ['--web', address('console')],
      [hospitalOf.doctor]: ['--web', address('doctor'), '--doctors', this.path('doctors')],
    });
    await this.up();
    await this.of(hospitalOf.console, 'hospital', 'identifiers', '--system', 'urn:example:mrn|MRN');
    for (const [name, role] of Object.entries(consoleAccounts)) {
      const account = ['--name', name, '--role', role, '--new-passphrase-file', this.path('passphrase')];
      await this.call('hospital', 'clerk', '--dir', this.path(hospitalOf.console), ...account);
    }
  }

  async restart(hospital: string) {
    const began = Date.now();
    await this.start(hospital);
    await this.waitForSup(began);
  }
}
