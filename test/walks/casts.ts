// The three apps: who uses each of them, what those people know, and where the text of their forms is promised to end up.
import { readFileSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import { consent } from '../e2e/consents.mjs';
import { Tab } from '../e2e/wallet/town.mjs';
import type { Operation } from '../lives/actor.ts';
import { filesIn } from '../lives/plain_files.ts';
import type { Stored } from './model.ts';
import { type AppName, consoleAccounts, hospitalOf, type Network } from './network.ts';
import { enrolPatient, hireDoctor, makeCard, openInEmergency, type Patient, treat } from './people.ts';
import type { Context } from './window.ts';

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

type Listing = [operation: Operation, input: object];

/** Returns each row of these reports as one item. A row that names one of the patients is about that patient. */
async function rowsOf(net: Network, member: string, listings: Listing[], patients: Patient[]): Promise<Stored[]> {
  const items: Stored[] = [];
  for (const [operation, input] of listings) {
    const report: object = await net.shell(member).do(operation, input);
    for (const [key, value] of Object.entries(report)) {
      for (const text of [value].flat().map((row) => JSON.stringify(row))) {
        const person = patients.find(({ identity }) => text.includes(identity))?.name;
        items.push({ list: `${key} in "${operation}"`, text, person });
      }
    }
  }
  return items;
}

async function enrolFamily(net: Network, context: Context, parent: string, child: string) {
  const origin = net.originOf('wallet');
  const page = await context.newPage();
  const tab = new Tab(page, [], origin);
  const invite = async (name: string, born: string, more = {}): Promise<Omit<Patient, 'card'>> => {
    const made = await net.shell(hospitalOf.wallet).do('hospital invite', { role: 'patient', 'known-as': name, born, yes: true, ...more });
    await page.goto(String(made.link));
    return { name, born, identity: made.identity };
  };
  const withCard = async (patient: Omit<Patient, 'card'>) => {
    const look = (name: string) => {
      const { calls } = globalThis as unknown as { calls: { report?: { name?: string; card_code?: string } }[] };
      return calls.findLast(({ report }) => report?.name === name && report.card_code)?.report?.card_code;
    };
    const code: string = await until(`the check-in code of ${patient.name}`, () => page.evaluate(look, patient.name));
    return { ...patient, card: net.newFile('card', Buffer.from(code, 'hex')) };
  };
  const first = await invite(parent, '1981-05-14');
  await tab.choosePassword();
  await tab.writeCodeDown();
  const second = await invite(child, `${new Date().getFullYear() - 6}-03-02`, { representative: parent, relationship: 'parent' });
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
    await page.close();
    const listings: Listing[] = [
      ['hospital records', { newest: 40 }],
      ['hospital error-reports', {}],
      ['hospital disputes', {}],
    ];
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
      const requests = await rowsOf(net, name, [['patient requests', { offline: true }]], []);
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
    const rosa = await enrolPatient(net, hospital, `Rosa ${surname}`, '1961-05-14');
    const walter = await enrolPatient(net, hospital, `Walter ${surname}`, '1944-09-30');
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
    const rosa = await enrolPatient(net, hospital, `Rosa ${surname}`, '1961-05-14');
    const walter = await enrolPatient(net, hospital, `Walter ${surname}`, '1944-09-30');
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
    const listings: Listing[] = [
      ['hospital invitations', {}],
      ['hospital orders', { all: true }],
      ['hospital disputes', {}],
      ['hospital error-reports', { answered: true }],
      ['hospital emergencies', { newest: 40 }],
      ['hospital directory', {}],
      ['hospital privacy-notice', {}],
      ['hospital staff-log', { kind: 'change', newest: 20 }],
    ];
    const accounts = Object.fromEntries(Object.keys(consoleAccounts).map((name) => [name, name]));
    const stored = () => rowsOf(net, hospital, listings, [rosa, walter]);
    return { address: `${net.originOf('console')}/`, patients: [rosa, walter], accounts, password: net.passphrase, answers: [], stored };
  },
};

export const apps: Record<AppName, App> = { wallet, doctor, console: adminConsole };
