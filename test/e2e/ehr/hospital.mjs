// A devnet whose hospital h1 has a staff portal, two doctors there, a clerk, and an EHR with invented patients in every state.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { writeFile } from 'node:fs/promises';
import { until } from '../../../tools/devnet/patience.mjs';
import { Devnet } from '../../../tools/devnet/world.mjs';
import { TestEhr } from '../../../tools/test_ehr.mjs';

export const system = 'https://h1.example/mrn';

function patientOf(id, number, name, birthDate, of = system) {
  const [given, family] = name.split(' ');
  const identifier = [
    { system: 'urn:example:insurance', value: 'X1' },
    { system: of, value: number },
  ];
  return { resourceType: 'Patient', id, identifier, name: [{ given: [given], family }], birthDate };
}

// These have joined. They share nothing until share() is called.
const members = [
  { folder: 'nora', number: '7007', name: 'Nora Vik', born: '1961-05-14', allergy: 'Penicillin' },
  { folder: 'omar', number: '7008', name: 'Omar Said', born: '1975-11-02', allergy: 'Latex' },
  { folder: 'ines', number: '7009', name: 'Ines Roth', born: '1988-01-30', allergy: 'Peanut' },
];
const patients = [
  ...members.map(({ folder, number, name, born }) => patientOf(folder, number, name, born)),
  patientOf('not-joined', '7010', 'Paul Dorn', '1950-07-07'),
  patientOf('other-birth-date', '7007', 'Nora Vik', '1961-04-15'),
  patientOf('twin', '7007', 'Edith Vik', '1961-05-14'),
  patientOf('married', '7007', 'Nora Berg', '1961-05-14'),
  { ...patientOf('no-name', '7007', 'Nora Vik', '1961-05-14'), name: undefined },
  patientOf('no-birth-date', '7007', 'Nora Vik', undefined),
  patientOf('other-system', '7007', 'Nora Vik', '1961-05-14', 'https://elsewhere.example/mrn'),
];

export class HospitalWithEhr extends Devnet {
  // The portal is on localhost and the EHR on 127.0.0.1, which are two sites for a browser.
  portal = `http://localhost:${this.port + 48}`;
  ehr = new TestEhr({ port: this.port + 47, portal: this.portal, patients });
  identities = {}; // of the members, by folder

  get passphrase() {
    return readFileSync(this.path('passphrase'), 'utf8').trim();
  }
  desk(...args) {
    return this.of('h1', 'hospital', ...args);
  }
  file(name, text) {
    writeFileSync(this.path(name), text, { mode: 0o600 });
    return this.path(name);
  }

  // Writes h1's configuration file. An undefined value leaves that setting out.
  configure(changes = {}) {
    const settings = {
      web: `127.0.0.1:${this.port + 48}`,
      doctors: this.path('doctors'),
      fhir: this.port + 49,
      'oidc-issuer': this.ehr.issuer,
      'oidc-client-id': TestEhr.client.client_id,
      'oidc-secret-file': this.file('client-secret', `${TestEhr.client.client_secret}\n`),
      'oidc-redirect-uri': `${this.portal}/launch/back`,
      'ehr-fhir': this.ehr.fhir,
      'ehr-origins': this.ehr.issuer,
      ...changes,
    };
    const lines = Object.entries(settings).flatMap(([name, value]) => (value === undefined ? [] : [`${name} = ${value}\n`]));
    this.serveOptions.h1 = ['--config', this.file('h1.conf', lines.join(''))];
  }

  async restartWith(changes) {
    await this.daemon('h1').stop();
    this.configure(changes);
    await this.start('h1');
    await this.waitForSup(Date.now());
  }

  // The client secret comes through a pipe, which the hospital can read only once.
  async restartWithPipe(changes) {
    const pipe = this.path('secret-pipe');
    execFileSync('mkfifo', ['-m', '600', pipe]);
    await Promise.all([writeFile(pipe, `${TestEhr.client.client_secret}\n`), this.restartWith({ ...changes, 'oidc-secret-file': pipe })]);
  }

  async settle(changes) {
    await this.ehr.start();
    this.configure(changes);
    await this.up();
    await this.of('dr-kim', 'doctor', 'start', (await this.desk('invite', '--role', 'doctor', '--name', 'dr-kim.h1')).invitation);
    mkdirSync(this.path('doctors'), { recursive: true });
    for (const doctor of ['dr-lee', 'dr-kim']) symlinkSync(this.path(doctor), this.path('doctors', doctor));
    await this.call('hospital', 'clerk', '--dir', this.path('h1'), '--name', 'ann', '--new-passphrase-file', this.path('passphrase'));
    await this.desk('identifiers', '--system', `${system}|H1`);
    const { token } = await this.desk('token', 'make', '--name', 'ehr');
    await Promise.all(members.map((member) => this.#join(member, token)));
  }

  async #join({ folder, number, name, born, allergy }, token) {
    const { invitation } = await this.desk('invite', '--role', 'patient', '--known-as', name, '--born', born, '--number', number);
    this.identities[folder] = (await this.of(folder, 'patient', 'start', invitation)).identity;
    const resource = { resourceType: 'AllergyIntolerance', code: { text: allergy }, patient: { identifier: { system, value: number } } };
    const sent = await fetch(`http://127.0.0.1:${this.port + 49}/fhir/R4/AllergyIntolerance`, {
      method: 'POST',
      headers: { authorization: `Bearer ${token}`, 'content-type': 'application/fhir+json' },
      body: JSON.stringify(resource),
    });
    assert.equal(sent.status, 201, await sent.text());
    await until(`${name} has the allergy`, async () => {
      await this.of(folder, 'patient', 'sync');
      return (await this.of(folder, 'patient', 'records', '--offline')).records.length > 0;
    });
  }

  share(folder) {
    return this.of(folder, 'patient', 'grant', '--team', 'h1', '--follow', '--purpose', 'stay', '--days', '7');
  }

  async reset() {
    this.ehr.stop();
    await super.reset();
  }
}
