// The four hospitals that a batch of lives shares, with their interfaces, staff accounts, journals and clock.
import { existsSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, portsOfMyOwn } from '../../tools/devnet/world.mjs';
import { clockAhead } from '../e2e/clock.mjs';
import { untilExcerptsAreHeld } from '../e2e/excerpts.mjs';
import { PlainFiles } from './plain_files.ts';
import { type Hospital, hospitals } from './truth.ts';

export const numberSystem = 'urn:example:mrn';
const accounts = { clerk: 'clerk', colleague: 'clerk', officer: 'privacy-officer' };
export type Login = keyof typeof accounts;
const interfaces = ['fhir', 'mllp', 'web', 'gateway'] as const;

export interface Programs {
  /** The build whose helper libraries make Argon2id cheap and move the clock. */
  build: string;
  /** The program `caduceus` under test, which may be a released one. */
  program: string;
}

const environment = { ...process.env };
let firstPort: number | undefined;

/** REQUIRES: a process has one network at a time, because the clock is in the environment that all its commands inherit. */
export class Network extends Devnet {
  /** So many lives at once keep two cores busy. */
  static readonly mostLives = 6;
  declare program: string;
  declare readonly dir: string;
  declare readonly port: number;
  declare readonly miners: string[];
  readonly plainFiles = new PlainFiles();
  readonly tokens = new Map<Hospital, string>();
  private readonly cookies = new Map<string, string>();
  private readonly imports = new Map<Hospital, Promise<unknown>>();
  private day = 0;

  constructor(private readonly programs: Programs) {
    firstPort ??= portsOfMyOwn();
    super({ dir: mkdtempSync(join(tmpdir(), 'lives-')), build: programs.build, port: firstPort, minerCount: 1 });
    this.program = programs.program;
  }

  override get members() {
    return [...hospitals, ...this.miners];
  }
  get now() {
    return new Date(Date.now() + this.day * 86_400_000);
  }
  portOf(hospital: Hospital, service: (typeof interfaces)[number]): number {
    return this.port + 10 * hospitals.indexOf(hospital) + 14 + interfaces.indexOf(service);
  }
  /** A hospital runs one import at a time, and all lives share it. */
  afterOtherImports<T>(hospital: Hospital, run: () => Promise<T>): Promise<T> {
    const done = (this.imports.get(hospital) ?? Promise.resolve()).then(run, run);
    this.imports.set(hospital, done);
    return done;
  }
  /** A port for the programs of the life with this index. */
  sparePort(index: number) {
    return String(this.port + 2 + index);
  }
  recordsAddress(hospital: Hospital): string {
    return this.network.hospitals[hospital]?.records ?? '';
  }
  session(hospital: Hospital, login: Login) {
    return { origin: `http://127.0.0.1:${this.portOf(hospital, 'web')}`, cookie: this.cookies.get(`${hospital} ${login}`) ?? '', login };
  }

  async found() {
    this.setClock(0);
    for (const hospital of hospitals) {
      const ports = interfaces.flatMap((service) => [`--${service}`, `127.0.0.1:${this.portOf(hospital, service)}`]);
      const gateway = `http://127.0.0.1:${this.portOf(hospital, 'gateway')}`;
      Object.assign(this.serveOptions, { [hospital]: [...ports, '--gateway-url', gateway, '--journal', this.path(`${hospital}.journal`)] });
    }
    await this.enrolAll();
    await this.makeGenesis();
    await this.startHospitals();
    await this.of('m1', 'miner', 'init', ...this.where);
    await this.start('m1');
    await Promise.all(hospitals.map((hospital) => this.register(hospital)));
    await this.handOver();
    await Promise.all(hospitals.map((hospital) => this.equip(hospital)));
  }

  private async equip(hospital: Hospital) {
    await this.of(hospital, 'hospital', 'identifiers', '--system', `${numberSystem}|MRN`);
    this.tokens.set(hospital, (await this.of(hospital, 'hospital', 'token', 'make', '--name', 'ehr')).token);
    await this.makeAccounts(hospital);
    await this.signIn(hospital);
    await this.backUp(hospital);
  }

  private async makeAccounts(hospital: Hospital) {
    const words = this.path(`${hospital}-staff-passphrase`);
    writeFileSync(words, 'four words nobody guesses', { mode: 0o600 });
    for (const [login, role] of Object.entries(accounts)) {
      await this.call('hospital', 'clerk', '--dir', this.path(hospital), '--name', login, '--role', role, '--new-passphrase-file', words);
    }
  }

  private async signIn(hospital: Hospital) {
    for (const login of Object.keys(accounts) as Login[]) {
      const url = `${this.session(hospital, login).origin}/api/v1/house/sign-in?name=${login}`;
      const response = await fetch(url, { method: 'POST', headers: { connection: 'close' }, body: 'four words nobody guesses' });
      const [cookie] = response.headers.get('set-cookie')?.split(';') ?? [];
      if (!cookie) throw new Error(`${login} cannot sign in at ${hospital}: ${await response.text()}`);
      this.cookies.set(`${hospital} ${login}`, cookie);
    }
  }

  private backUp(hospital: Hospital) {
    return this.of(hospital, 'hospital', 'backup', '--out', this.path(`${hospital}.backup`));
  }

  private setClock(day: number) {
    this.day = day;
    const cheapArgon2 = join(this.programs.build, 'test', 'libcheap_argon2.so');
    if (!existsSync(cheapArgon2)) throw new Error(`${cheapArgon2} is missing: build the target cheap_argon2`);
    const clock = day === 0 ? environment : clockAhead(day * 86_400);
    this.resetEnvironment();
    Object.assign(process.env, clock, { LD_PRELOAD: [clock.LD_PRELOAD, cheapArgon2].filter(Boolean).join(':') });
  }

  private resetEnvironment() {
    for (const key of Object.keys(process.env)) if (!(key in environment)) delete process.env[key];
    Object.assign(process.env, environment);
  }

  /** Only a change of the last minute before an outage may be missing from an excerpt, so the hospital gets that minute. */
  async switchOff(hospital: Hospital) {
    await untilExcerptsAreHeld(this, hospital);
    await this.daemon(hospital).stop();
  }

  async switchOn(...names: Hospital[]) {
    await Promise.all(names.map((name) => this.start(name)));
    await this.untilAllHaveCommitted();
    await Promise.all(names.map((name) => this.signIn(name)));
  }

  /** Waits until every hospital knows all that SUP has committed so far. REQUIRES: no hospital is down. */
  async untilAllHaveCommitted() {
    const began = this.now.getTime();
    const hasCaughtUp = async (name: Hospital) => (await this.of(name, 'hospital', 'status')).sup_time > began;
    for (const name of hospitals) await eventually(`${name} commits a new block of SUP`, () => hasCaughtUp(name));
  }

  /** Every hospital makes its nightly backup, and all servers run again so many days later. */
  async passDays(count: number) {
    await Promise.all(hospitals.map((hospital) => this.backUp(hospital)));
    await this.down();
    this.setClock(this.day + count);
    await Promise.all([this.switchOn(...hospitals), this.start('m1')]);
  }

  /** The hospital loses its disk, and is restored from its last backup and its journal. */
  async restore(hospital: Hospital) {
    await this.daemon(hospital).stop({ signal: 'SIGKILL' });
    this.searchDisks();
    rmSync(this.path(hospital), { recursive: true });
    await this.of(hospital, 'hospital', 'restore', '--from', this.path(`${hospital}.backup`), '--old-machine-is-off');
    await this.makeAccounts(hospital);
    await this.switchOn(hospital);
  }

  searchDisks() {
    this.plainFiles.search(
      hospitals.flatMap((name) => ['', '.log', '.err', '.journal', '.backup'].map((ending) => this.path(name + ending))),
    );
  }

  async close(keepsFiles: boolean) {
    try {
      await (keepsFiles ? this.down() : this.reset());
    } finally {
      this.resetEnvironment();
    }
  }
}
