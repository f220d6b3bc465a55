// One family and its doctors in a running network: their directories, the ids that the program has given, and all that they were shown.
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import type { ChartSummary } from '../../web/src/api_types.ts';
import { type Answer, Browser, type Listener, type Operation, Shell } from './actor.ts';
import { Exits } from './exits.ts';
import { inventedWord, marker, markersIn } from './markers.ts';
import type { Login, Network } from './network.ts';
import { filesIn } from './plain_files.ts';
import type { Message, Subject } from './senders.ts';
import {
  type Consent,
  type Doctor,
  days,
  type Emergency,
  type Hospital,
  hospitals,
  type MedicalRecord,
  type Person,
  Truth,
} from './truth.ts';
import type { Reader, Violation } from './violation.ts';

/** What a person owns, and under which ids the hospitals know them. */
export interface Belongings {
  /** The directories of the devices with the present keys. The first one is in use. */
  devices: string[];
  oldDevice?: string;
  identities: string[];
  /** A hospital whose records wait for a visit knows an earlier identity. */
  identityAt: Map<Hospital, string>;
  /** The file with the check-in code. */
  checkInCode: string;
  emergencyCard?: string;
  cancelledCard?: string;
  scan?: string;
  lookupName?: string;
  errorReports: { hospital: Hospital; id: string; answer?: string }[];
}

/** A record as its hospital first listed it. */
export interface Filed {
  htxm: string;
  place: string;
  identity: string;
  title: string;
}

export interface Output {
  reader: Reader;
  person?: Person;
  command: string;
  words: Set<string>;
}

function newTruth(index: number, now: Date) {
  const surname = inventedWord(`surname ${index}`).replace(/^./, (letter) => letter.toUpperCase());
  const birthday = new Date(now.getTime() + days.untilMajority * 86_400_000);
  birthday.setUTCFullYear(birthday.getUTCFullYear() - 18);
  const person = (role: Person['role'], given: string, born: string): Person => ({
    role,
    name: `${given} ${surname}`,
    born,
    links: new Map(),
    app: 'none',
    keys: 0,
    hasCard: false,
    hasScan: false,
  });
  const doctor = (login: string, hospital: Hospital, licensedUntil: number): Doctor => ({
    login,
    hospital,
    licensedUntil,
    isDismissed: false,
    returnedAt: 0,
  });
  return new Truth(
    [
      person('adult', 'Nora', '1981-05-14'),
      person('child', 'Leo', birthday.toISOString().slice(0, 10)),
      person('elder', 'Walter', '1944-09-30'),
    ],
    [
      ...hospitals.map((hospital) => doctor(`staff-${hospital}`, hospital, days.licence)),
      ...hospitals.slice(0, 2).map((hospital) => doctor(`locum-${hospital}`, hospital, days.locumLicence)),
    ],
  );
}

export class Family {
  readonly truth: Truth;
  readonly exits: Exits;
  /** The id of the step that is being played. */
  step = 0;
  /** The commands of that step, and the outputs and violations that nobody has judged yet. */
  commands: string[] = [];
  outputs: Output[] = [];
  violations: Violation[] = [];

  readonly filed = new Map<MedicalRecord, Filed>();
  /** The ids of all records that the hospitals have listed. */
  readonly listed = new Set<string>();
  readonly messages = new Map<MedicalRecord, Message>();
  readonly orders = new Map<MedicalRecord, string>();
  /** A consent's first grant, a link's id, and the id of an emergency access. */
  readonly ids = new Map<Consent | Emergency, string>();
  readonly disputes = new Map<Emergency, string>();
  readonly links = new Map<Consent, { url: string; passcode: string }>();
  /** Each time that a doctor has presented a card or a scan. */
  readonly attempts: { doctor: Doctor; person: Person; day: number; lock: 'card' | 'scan' }[] = [];
  /** The hospitals of whose records a doctor has got the excerpt. */
  readonly excerptReads: { doctor: Doctor; person: Person; hospital: string }[] = [];
  /** How many emergencies with a hospital down were compared, and how many of their facts that hospital stores. */
  readonly compared = { emergencies: 0, facts: 0 };
  /** The records that each doctor's program has loaded, other than their own. */
  readonly reads = new Map<Doctor, Set<MedicalRecord>>();
  private readonly belongings = new Map<Person, Belongings>();
  private fileCount = 0;

  constructor(
    readonly net: Network,
    readonly index: number,
  ) {
    this.truth = newTruth(index, net.now);
    this.exits = new Exits(this.truth);
    for (const part of ['directories', 'files']) mkdirSync(this.path(part), { recursive: true });
  }

  async hireDoctors() {
    for (const doctor of this.truth.doctors) await this.hire(doctor);
  }

  async hire(doctor: Doctor) {
    const [out, name] = [this.newFile('invitation'), this.accountOf(doctor)];
    await this.operator(doctor.hospital).do('hospital invite', { role: 'doctor', name, days: doctor.licensedUntil, out });
    await this.agent(doctor).do('doctor start', { invitation: out });
    await this.agent(doctor).do('doctor pin', { pin: this.pin });
  }

  // Names and files

  path(...names: string[]): string {
    return this.net.path(`family-${this.index}`, ...names);
  }
  get pin(): string {
    return this.net.path('pin');
  }
  /** A place for what a user saves or types, which may be plain. */
  newFile(name: string, content?: string | Buffer) {
    const file = this.path('files', `${++this.fileCount}-${name}`);
    if (content !== undefined) writeFileSync(file, content, { mode: 0o600 });
    return file;
  }
  newDevice(person: Person) {
    return this.path('directories', `${person.role}-${++this.fileCount}`);
  }
  accountOf({ login, hospital }: Doctor) {
    return `${login.split('-')[0]}-${this.index}.${hospital}`;
  }
  marker(use: string) {
    return marker(`${this.index} ${this.step} ${use}`);
  }
  of(person: Person): Belongings {
    const own = this.belongings.get(person) ?? { devices: [], identities: [], identityAt: new Map(), checkInCode: '', errorReports: [] };
    this.belongings.set(person, own);
    return own;
  }
  identityOf(person: Person, hospital?: Hospital) {
    return (hospital && this.of(person).identityAt.get(hospital)) ?? this.of(person).identities.at(-1) ?? '';
  }
  subject(person: Person, hospital: Hospital): Subject {
    const number = `${1000 + this.index}${this.truth.people.indexOf(person)}`;
    return { name: person.links.get(hospital)?.name ?? person.name, born: person.born, number };
  }

  // Who acts

  listener(reader: Reader, person?: Person): Listener {
    return (command, text) => {
      this.commands.push(command);
      this.outputs.push({ reader, person, command, words: markersIn(text) });
    };
  }
  app(person: Person, device = this.of(person).devices[0] ?? '', reader: Reader = 'app') {
    return new Shell(this.net, device, this.listener(reader, person));
  }
  agent(doctor: Doctor) {
    return new Shell(this.net, this.path('directories', doctor.login), this.listener(doctor));
  }
  operator(hospital: Hospital) {
    return new Shell(this.net, this.net.path(hospital), this.listener(hospital));
  }
  staff(hospital: Hospital, login: Login) {
    return new Browser(() => this.net.session(hospital, login), this.listener(hospital));
  }
  /** Counts the files that a command has saved as its output. */
  open(folder: string, reader: Reader, person?: Person) {
    const files = filesIn(folder);
    const text = files.map((file) => `${file}\n${readFileSync(file, 'latin1')}`).join('\n');
    this.listener(reader, person)(`grep -r Qz ${folder}`, text);
  }

  // Excerpts

  hasReadExcerpt(doctor: Doctor, person: Person, hospital: string) {
    return this.excerptReads.some((one) => one.doctor === doctor && one.person === person && one.hospital === hospital);
  }
  noteExcerptReads(doctor: Doctor, person: Person, { sources }: ChartSummary) {
    for (const { hospital } of sources.hospitals.filter(({ reason }) => reason.startsWith('excerpt_'))) {
      this.exits.noteExcerpt(doctor, person, hospital);
      if (!this.hasReadExcerpt(doctor, person, hospital)) this.excerptReads.push({ doctor, person, hospital });
    }
  }

  // Expectations

  /** Reports an act that was done although it has to be refused. Returns whether it was done, since the truth follows what was reported. */
  expectRefusal({ isDone, command }: Pick<Answer<Operation>, 'isDone' | 'command'>, what: string, about: Partial<Violation> = {}) {
    if (isDone) this.violations.push({ rule: 'accepted', what, command, ...about });
    return isDone;
  }
}
