// A devnet whose hospitals take FHIR and HL7 v2 feeds, and the steps of a patient's care before, in and after an emergency.
import assert from 'node:assert/strict';
import { mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { hospitals } from '../../tools/devnet/world.mjs';
import { mrn, person, to } from './feeds/fhir.mjs';
import { exchangeOn, framed, message, pid } from './feeds/hl7v2.mjs';
import { DevnetWithNewcomers } from './newcomers.mjs';

/** @typedef {{ wallet: string, name: string, born: string, number: string, identity: string }} Patient */

const terminology = 'http://terminology.hl7.org/CodeSystem';
const lastMonth = new Date(Date.now() - 30 * 86_400_000).toISOString();
const idOf = (who, text) => `${who.number}-${text.replace(/\W/g, '')}`;
const active = (system) => ({ coding: [{ system: `${terminology}/${system}`, code: 'active' }] });

// A resource's id follows from its text, so a later one with the same text is its next version.
export const allergy = (who, text, more) => ({
  resourceType: 'AllergyIntolerance',
  id: idOf(who, text),
  patient: to(who),
  clinicalStatus: active('allergyintolerance-clinical'),
  code: { text },
  ...more,
});
export const medicine = (who, text, more) => ({
  resourceType: 'MedicationRequest',
  id: idOf(who, text),
  subject: to(who),
  status: 'active',
  intent: 'order',
  authoredOn: lastMonth,
  medicationCodeableConcept: { text },
  dosageInstruction: [{ text: 'once a day' }],
  ...more,
});
export const stopped = (who, text, reason) => medicine(who, text, { status: 'stopped', statusReason: { text: reason } });
export const diagnosis = (who, text, more) => ({
  resourceType: 'Condition',
  id: idOf(who, text),
  subject: to(who),
  clinicalStatus: active('condition-clinical'),
  code: { text },
  ...more,
});
export const order = (who, text) => ({
  resourceType: 'ServiceRequest',
  id: idOf(who, text),
  subject: to(who),
  status: 'active',
  intent: 'order',
  authoredOn: lastMonth,
  code: { text },
});
export const restricted = { meta: { security: [{ system: `${terminology}/v3-Confidentiality`, code: 'R' }] } };

/** One doctor's access to one patient's records. */
export class Emergency {
  /** All that the doctor was shown, and all that was saved for them. */
  seen = '';

  /** @param {UrgentCare} net */
  constructor(net, doctor, id) {
    Object.assign(this, { net, doctor, id, out: net.path(`read-${doctor}-${id.slice(0, 16)}`) });
  }

  /** Lists and reads all records, as far as the hospitals give them, and returns the chart. */
  async chart() {
    const attempt = async (...args) => {
      const outcome = await this.net.attemptOf(this.doctor, 'doctor', ...args, '--case', this.id, '--lang', 'en');
      this.seen += `${outcome.out}\n${outcome.err}\n`;
      return outcome;
    };
    mkdirSync(this.out, { recursive: true });
    await attempt('emergency', 'refresh');
    await attempt('emergency', 'read', '--all', '--out', this.out, ...this.net.withPin);
    for (const file of readdirSync(this.out, { recursive: true, withFileTypes: true }).filter((one) => one.isFile()))
      this.seen += `${file.name}\n${readFileSync(join(file.parentPath ?? file.path, file.name), 'utf8')}\n`;
    const { json, err } = await attempt('chart');
    assert(json?.summary, `${this.doctor} gets no chart: ${err}`);
    return json.summary;
  }
}

export class UrgentCare extends DevnetWithNewcomers {
  /** How far the clock of the programs is ahead of the test's, in milliseconds. */
  clockOffset = 0;

  constructor(options) {
    super(options);
    for (const name of hospitals) this.serveOptions[name] = ['--fhir', String(this.fhirPort(name)), '--mllp', String(this.mllpPort(name))];
  }

  fhirPort(hospital) {
    return this.port + 10 * hospitals.indexOf(hospital) + 18;
  }
  mllpPort(hospital) {
    return this.fhirPort(hospital) + 1;
  }

  async connectFeeds() {
    for (const name of hospitals) {
      await this.of(name, 'hospital', 'identifiers', '--system', `${mrn}|H2`);
      writeFileSync(this.path(`${name}.bearer`), (await this.of(name, 'hospital', 'token', 'make', '--name', 'ehr')).token);
    }
  }

  /** Waits until these hospitals have committed a new block of SUP, and so know all that has happened there. */
  async untilCommitted(names) {
    const began = Date.now() + this.clockOffset;
    for (const name of names)
      await eventually(`${name} commits a new block of SUP`, async () => (await this.of(name, 'hospital', 'status')).sup_time > began);
  }

  async whileOff(hospital, work) {
    await this.daemon(hospital).stop();
    try {
      return await work();
    } finally {
      await this.start(hospital);
      await this.untilCommitted([hospital]);
    }
  }

  // Patients

  /**
   * Admits a new patient at the first hospital, and registers them at the others.
   * @returns {Promise<Patient>}
   */
  async admit(given, first, ...others) {
    const who = { wallet: given.toLowerCase(), name: `${given} Vik`, born: '1961-05-14', number: `N${given.toUpperCase()}` };
    const { identity } = await this.of(who.wallet, 'patient', 'start', await this.#invitation(who, first));
    for (const hospital of others) await this.addHospital(who, hospital);
    return { ...who, identity };
  }

  async addHospital(who, hospital) {
    await this.of(who.wallet, 'patient', 'use-code', await this.#invitation(who, hospital), '--yes');
  }

  async #invitation({ name, born, number }, hospital) {
    const entry = ['--known-as', name, '--born', born, '--number', number];
    const invite = () => this.of(hospital, 'hospital', 'invite', '--role', 'patient', ...entry);
    return (await eventually(`${hospital} invites ${name}`, invite, { patience: 30_000 })).invitation;
  }

  /** The patient makes an emergency card, and keeps the app open until nothing waits. */
  async giveCard(who) {
    await this.of(who.wallet, 'patient', 'emergency', 'card', '--out', this.path(`${who.wallet}.card`));
    await this.untilIndexIsWritten(who);
  }

  untilIndexIsWritten({ wallet }) {
    return eventually('the emergency index is written', async () => {
      await this.of(wallet, 'patient', 'publish');
      const synced = await this.of(wallet, 'patient', 'sync');
      return (
        synced.anchored === (await this.of(wallet, 'patient', 'records')).records.length && !synced.not_in_index && !synced.locks_pending
      );
    });
  }

  /** Returns the number, such as h1:2.1, of the record with this title. */
  async numberOf({ wallet }, title) {
    const find = async () => (await this.of(wallet, 'patient', 'records')).records.find((one) => one.title.includes(title));
    const { hospital, place } = await eventually(`the app lists ${title}`, find);
    return `${hospital}:${place}`;
  }

  // The hospitals' systems

  async #request(hospital, method, { resourceType, id }, body) {
    const headers = {
      authorization: `Bearer ${readFileSync(this.path(`${hospital}.bearer`), 'utf8')}`,
      'content-type': 'application/fhir+json',
      connection: 'close',
    };
    const response = await fetch(`http://127.0.0.1:${this.fhirPort(hospital)}/fhir/R4/${resourceType}/${id}`, { method, headers, body });
    assert.equal(response.headers.get('x-outcome'), 'written', `${response.status} ${await response.text()}`);
  }

  /** Stores each resource as a record of its own. */
  async send(hospital, ...resources) {
    for (const resource of resources) await this.#request(hospital, 'PUT', resource, JSON.stringify(resource));
  }

  withdraw(hospital, resource) {
    return this.#request(hospital, 'DELETE', resource);
  }

  /** Sends an HL7 v2 message about this person, and returns its verdict, such as "AA stored". */
  async sendHl7(hospital, type, { name, born, number }, ...segments) {
    const patient = pid(number, name.split(' ').reverse().join('^'), born.replaceAll('-', ''));
    const [verdict] = await exchangeOn(connect(this.mllpPort(hospital), '127.0.0.1'), framed(message(type, [patient, ...segments])));
    return verdict;
  }

  /** Imports an export that has this patient and these resources. */
  importFor(hospital, who, ...resources) {
    const [folder, id] = [this.path(`export-${hospital}-${who.wallet}`), `p${who.number}`];
    const text = JSON.stringify({
      resourceType: 'Bundle',
      type: 'collection',
      entry: [person(who, id), ...resources].map((resource) => ({ resource })),
    });
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, 'bundle.json'), text.replaceAll(to(who).reference, `Patient/${id}`));
    return this.of(hospital, 'hospital', 'import', folder);
  }

  // Doctors

  async hire(doctor, hospital) {
    const { invitation } = await this.of(hospital, 'hospital', 'invite', '--role', 'doctor', '--name', `${doctor}.${hospital}`);
    await this.of(doctor, 'doctor', 'start', invitation);
    await this.of(doctor, 'doctor', 'pin', ...this.withPin);
  }

  async unlock(doctor, { wallet }) {
    const card = ['--card', this.path(`${wallet}.card`), '--reason', 'unconscious', '--lang', 'en', ...this.withPin];
    const opened = await this.of(doctor, 'doctor', 'emergency', 'open', ...card);
    return Object.assign(new Emergency(this, doctor, opened.case), { seen: `${JSON.stringify(opened)}\n` });
  }

  async emergencyChart(doctor, who) {
    return (await this.unlock(doctor, who)).chart();
  }
}
