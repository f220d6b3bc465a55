// The three apps: who uses each of them, what those people know, and where the text of their forms is promised to end up.
import { readFileSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import type { PatientStatusOutput } from '../../web/src/api_types.ts';
import { consent } from '../e2e/consents.mjs';
import { Tab } from '../e2e/wallet/town.mjs';
import { filesIn } from '../lives/plain_files.ts';
import type { Stored } from './model.ts';
import { type AppName, consoleAccounts, hospitalOf, type Network } from './network.ts';
import { enrolPatient, hireDoctor, makeCard, openInEmergency, type Patient, treat } from './people.ts';
import type { Context, Page } from './window.ts';

/** The people of a few walks. They share one browser profile, as a family shares a phone and a ward its computer. */
export interface Cast {
  address: string;
  patients: Patient[];
  /** The sign-in names by short names. Nobody signs in to a wallet. */
  accounts: Record<string, string>;
  password: string;
  /** What these people enter in the fields with such a label: a text, or the path of a file. */
  answers: [label: RegExp, answer: string][];
  stored(): Promise<Stored[]>;
}

export interface App {
  viewport: { width: number; height: number };
  /** Enrolling people costs more than a walk, so they serve for so many. */
  walksPerCast: number;
  /** The buttons and forms that would put an end to the cast or the network. Such a form is filled in, and not sent. */
  neverPressed: RegExp;
  /** The forms whose text `stored` cannot show. Every other form's success is checked. */
  storesNothing: RegExp;
  /** The forms whose text must not come back, as the next emergency must not begin with the last patient's name. */
  keepsNothing?: RegExp;
  cast(net: Network, surname: string, context: Context): Promise<Cast>;
}

/** Returns each row of these reports as one item. A row that names one of the patients is about that patient. */
async function rowsOf(net: Network, member: string, commands: string[], patients: Patient[]): Promise<Stored[]> {
  const items: Stored[] = [];
  for (const command of commands) {
    const report: object = await net.of(member, ...command.split(' '));
    for (const [key, value] of Object.entries(report)) {
      for (const text of [value].flat().map((row) => JSON.stringify(row))) {
        const person = patients.find(({ identity }) => text.includes(identity))?.name;
        items.push({ list: `${key} in "${command}"`, text, person });
      }
    }
  }
  return items;
}

/** Returns the last status that this person's wallet has given the page. */
function statusIn(page: Page, person: string) {
  const look = (wanted: string) => {
    const { calls } = globalThis as unknown as { calls: { name: string; report?: PatientStatusOutput }[] };
    return calls.findLast(({ name, report }) => name === 'status' && report?.name === wanted)?.report;
  };
  return page.evaluate(look, person);
}

async function enrolFamily(net: Network, context: Context, parent: string, child: string) {
  const origin = net.originOf('wallet');
  const page = await context.newPage();
  const tab = new Tab(page, [], origin);
  const invite = async (name: string, born: string, more = {}): Promise<Omit<Patient, 'card'>> => {
    const made = await net.shell(hospitalOf.wallet).do('hospital invite', { role: 'patient', 'known-as': name, born, ...more });
    await page.goto(String(made.link));
    return { name, born, identity: made.identity };
  };
  const withCard = async (patient: Omit<Patient, 'card'>) => {
    const { card_code } = await until(`the check-in code of ${patient.name}`, () => statusIn(page, patient.name));
    return { ...patient, card: net.newFile('card', Buffer.from(card_code, 'hex')) };
  };
  const first = await invite(parent, net.birthdayIn(1981));
  await tab.choosePassword();
  await tab.writeCodeDown();
  const second = await invite(child, net.birthdayIn(new Date().getFullYear() - 6), { representative: parent, relationship: 'parent' });
  await tab.press('Someone who is not in this app yet');
  await tab.press('Get started');
  await tab.writeCodeDown(/^Make .* emergency card/);
  const emergencyCard = net.newFile('emergency-card', await page.getByText('sos:').innerText());
  return { page, password: tab.passphrase, emergencyCard, patients: [await withCard(first), await withCard(second)] };
}

const wallet: App = {
  viewport: { width: 360, height: 740 },
  walksPerCast: 8,
  neverPressed: /Yes-remove|Remove-this-hospital|Close-my-account|Sign-them-out-now|I-have-kept-it/,
  storesNothing: /--(Continue|Use-the-code|Bring-everything-back|Create-the-link|Update-the-card|Let-doctors-find-me|Say-no)/,
  async cast(net, surname, context) {
    const hospital = hospitalOf.wallet;
    const doctor = await hireDoctor(net, hospital, 'Amin', surname);
    const { page, password, emergencyCard, patients } = await enrolFamily(net, context, `Nora ${surname}`, `Leo ${surname}`);
    for (const patient of patients) {
      await treat(net, doctor, patient);
      for (const purpose of ['treatment', 'second opinion', 'follow-up'])
        await net.shell(doctor).do('doctor ask', { patient: patient.card, purpose, hospital });
    }
    await openInEmergency(net, doctor, emergencyCard);
    const haveRequests = async () => {
      await net.shell(doctor).do('doctor sync', {});
      await page.evaluate(() => dispatchEvent(new Event('online')));
      return (await Promise.all(patients.map(({ name }) => statusIn(page, name)))).every((status) => status?.questions);
    };
    await until('the requests have arrived', haveRequests, { pause: 1500 });
    await page.close();
    const listings = ['records --newest 40', 'error-reports', 'disputes'].map((command) => `hospital ${command}`);
    const stored = () => rowsOf(net, hospital, listings, patients);
    return { address: `${net.originOf('wallet')}/wallet/`, patients, accounts: {}, password, answers: [], stored };
  },
};

/** Reads each record as its patient does. The hospital's own list adds the titles of those that it holds back. */
function recordReader(net: Network, hospital: string, patients: Patient[]) {
  const contents = new Map<string, string>();
  return async () => {
    const items: Stored[] = [];
    for (const { name, identity } of patients) {
      const app = net.shell(name);
      await app.try('patient sync', {});
      const { records: own } = await app.do('patient records', { offline: true });
      for (const { htxm, place } of own.filter((one) => !contents.has(one.htxm))) {
        const out = net.newFile('record');
        if ((await app.try('patient read', { record: place, out })).isDone)
          contents.set(
            htxm,
            filesIn(out)
              .map((file) => readFileSync(file, 'utf8'))
              .join(),
          );
      }
      const { records } = await net.shell(hospital).do('hospital records', { patient: identity, newest: 200 });
      items.push(...records.map(({ htxm, title }) => ({ list: 'records', text: `${title} ${contents.get(htxm)}`, person: name })));
      const requests = await rowsOf(net, name, ['patient requests --offline'], []);
      items.push(...requests.map((item) => ({ ...item, person: name })));
    }
    return items;
  };
}

const doctor: App = {
  viewport: { width: 1280, height: 720 },
  walksPerCast: 4,
  neverPressed: /Discard-the-record/,
  keepsNothing: /^Emergency.*--Search/,
  storesNothing: /--(Search|Open-the-records|Make-its-token|Save-number|Save-the-name|Get-started|Begin)/,
  async cast(net, surname) {
    const hospital = hospitalOf.doctor;
    const [amin, berg] = [await hireDoctor(net, hospital, 'Amin', surname), await hireDoctor(net, hospital, 'Berg', surname)];
    const rosa = await enrolPatient(net, hospital, `Rosa ${surname}`);
    const walter = await enrolPatient(net, hospital, `Walter ${surname}`);
    for (const patient of [rosa, walter]) {
      await treat(net, amin, patient);
      await net.shell(berg).do('doctor meet', { patient: patient.card });
    }
    const card = await makeCard(net, hospital, walter);
    for (const reader of [amin, berg]) await consent(net, reader, rosa.name);
    const loginOf = (folder: string) => folder.slice('doctors/'.length);
    return {
      address: `${net.originOf('doctor')}/`,
      patients: [rosa, walter],
      accounts: { amin: loginOf(amin), berg: loginOf(berg) },
      password: net.passphrase,
      answers: [
        [/PIN|^Once more/, net.pin],
        [/code on the card/, card.code],
        [/photo of the card/, card.file],
      ],
      stored: recordReader(net, hospital, [rosa, walter]),
    };
  },
};

const adminConsole: App = {
  viewport: { width: 1280, height: 720 },
  walksPerCast: 4,
  neverPressed: /^Members\/.*--/,
  storesNothing: /--(Go-on|Get-started|Begin)/,
  async cast(net, surname) {
    const hospital = hospitalOf.console;
    const amin = await hireDoctor(net, hospital, 'Amin', surname);
    const rosa = await enrolPatient(net, hospital, `Rosa ${surname}`);
    const walter = await enrolPatient(net, hospital, `Walter ${surname}`);
    await treat(net, amin, rosa);
    const { htxu } = await openInEmergency(net, amin, (await makeCard(net, hospital, rosa)).file);
    const app = net.shell(rosa.name);
    await until('the patient can report the emergency', async () => {
      await app.do('patient sync', {});
      await app.do('patient accesses', {});
      return (await app.try('patient dispute', { htxu, words: 'I was awake.' })).isDone;
    });
    const { records } = await app.do('patient records', { newest: 2 });
    for (const { place } of records) await app.do('patient error-report', { record: place, words: 'That is not right.' });
    await app.do('patient sync', {});
    const listings = [
      'invitations',
      'orders --all',
      'disputes',
      'error-reports --answered',
      'emergencies --newest 40',
      'directory',
      'staff-log --kind change --newest 20',
    ].map((command) => `hospital ${command}`);
    const accounts = Object.fromEntries(Object.keys(consoleAccounts).map((name) => [name, name]));
    const stored = () => rowsOf(net, hospital, listings, [rosa, walter]);
    return { address: `${net.originOf('console')}/`, patients: [rosa, walter], accounts, password: net.passphrase, answers: [], stored };
  },
};

export const apps: Record<AppName, App> = { wallet, doctor, console: adminConsole };
