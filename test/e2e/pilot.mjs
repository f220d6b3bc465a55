// Founds a hospital of one in the current directory, with its backup in nas/h1, a FHIR feed and metrics.
import assert from 'node:assert/strict';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Daemon, run } from '../../tools/devnet/process.mjs';
import { mrn, result } from './feeds/fhir.mjs';

export const nora = { name: 'Nora Vik', born: '1961-05-14', number: '7007' };

export class Pilot {
  sent = 0;
  commandTimeout; // ms, in place of run()'s default

  constructor(build, port) {
    this.program = join(build, 'caduceus');
    this.port = port;
    this.node = new Daemon('h1', join(process.cwd(), 'h1'));
  }

  words(who, line, ...more) {
    return [...line.split(' '), ...more, '--dir', who, '--passphrase-file', 'passphrase', '--json', '--lang', 'en'];
  }
  attempt(...command) {
    return run(this.program, this.words(...command), { timeout: this.commandTimeout });
  }
  async as(...command) {
    const { status, err, json } = await this.attempt(...command);
    assert.equal(status, 0, `${command}: ${err}`);
    return json;
  }
  hospital(line, ...more) {
    return this.as('h1', `hospital ${line}`, ...more);
  }
  start() {
    return this.node.start(this.program, this.words('h1', `hospital serve --config h1.conf --fhir ${this.port + 20}`));
  }
  async monitored(path) {
    return (await fetch(`http://127.0.0.1:${this.port + 9}${path}`)).text();
  }

  async found() {
    process.umask(0o077);
    writeFileSync('passphrase', 'a long passphrase');
    mkdirSync('nas', { recursive: true });
    const { key } = await this.hospital(`found --devnet --name h1 --host 127.0.0.1 --port ${this.port + 1} --backup nas/h1`);
    writeFileSync('paper', key);
    await this.start();
    await this.hospital('identifiers --system', mrn);
    this.token = (await this.hospital('token make --name lab')).token;
    await this.enrol('nora', nora);
    await this.untilTaken();
    // No restore is complete before the node's first statement of progress, which a new network takes only after its first blocks.
    await eventually('a backup is on SUP', async () => (await this.hospital('backup --out nas/h1')).on_sup);
  }

  async enrol(folder, { name, born, number }) {
    await this.hospital(`invite --yes --role patient --born ${born} --number ${number} --out ${folder}.invitation --known-as`, name);
    await this.as(folder, `patient start ${folder}.invitation`);
  }

  /** Returns the HTTP status with which the hospital answers a resource, by default a new result of Nora's. */
  async send(resource = result(nora, `Test ${++this.sent}`, this.sent)) {
    const response = await fetch(`http://127.0.0.1:${this.port + 20}/fhir/R4/${resource.resourceType}`, {
      method: 'POST',
      headers: { authorization: `Bearer ${this.token}`, 'content-type': 'application/fhir+json' },
      body: JSON.stringify(resource),
    });
    await response.arrayBuffer();
    return response.status;
  }
  untilTaken(resource) {
    return eventually('a result is taken', async () => (await this.send(resource)) === 201);
  }

  /** Runs the parts in their order, and ends the node. A second argument of the test selects parts by their names. */
  async play(parts) {
    try {
      await this.found();
      for (const part of parts.filter((one) => new RegExp(process.argv[3] ?? '').test(one.name))) {
        await part();
        console.log(`ok      ${part.name}`);
      }
    } catch (error) {
      console.error(this.node.errors.slice(-2500));
      throw error;
    } finally {
      await this.node.stop({ signal: 'SIGKILL' });
    }
  }
}
