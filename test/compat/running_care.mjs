// Keeps a laboratory feed and an emergency going for one patient of h1, and checks that an upgrade interrupts neither.
import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { setTimeout as sleep } from 'node:timers/promises';
import { eventually } from '../../tools/devnet/patience.mjs';
import { framed, verdicts } from '../e2e/feeds/hl7v2.mjs';
import { hasOldestAllergy } from '../e2e/history/doctor_app.mjs';
import { nthMessage, portOf, registerPatient } from '../e2e/history/laboratory.mjs';

/** Sends one message on a connection of its own. Returns the acknowledgement's verdict, or '' if none came. */
function sendOnce(port, bytes) {
  return new Promise((resolve) => {
    const socket = connect(port, '127.0.0.1', () => socket.write(bytes));
    socket.setTimeout(20_000, () => socket.destroy());
    socket.on('error', () => {});
    socket.on('close', () => resolve(''));
    socket.on('data', (answer) => {
      resolve(verdicts(String(answer))[0]);
      socket.destroy();
    });
  });
}

export class RunningCare {
  #net;
  #card;
  #case;
  #mustEnd = false;
  #hasEnded = false;
  #accepted = 0;
  /** @type {string[]} */
  #refusals = [];

  /**
   * Enrols the patient, starts the feed, and has a doctor of h3 open an emergency. REQUIRES: h1 was started after addLaboratory().
   * @param {import('../../tools/devnet/world.mjs').Devnet} net has the program of the patient and of that doctor
   */
  async start(net) {
    this.#net = net;
    this.#card = net.path('ida.card');
    const { invitation } = await eventually('h1 invites', () => net.of('h1', 'hospital', 'invite', '--role', 'patient'));
    const { identity } = await eventually('the patient enrols', () => net.of('ida', 'patient', 'start', invitation));
    await net.of('ida', 'patient', 'emergency', 'card', '--out', this.#card);
    void this.#feed(await registerPatient(net, identity));
    await this.#nextResult();
    this.#case = await this.#open(net, 'dr-garcia');
  }

  /** Repeats each message until it is accepted, as a laboratory's interface does. */
  async #feed(number) {
    let bytes = framed(nthMessage(number, 0));
    while (!this.#hasEnded) {
      const verdict = await sendOnce(portOf(this.#net), bytes);
      if (verdict.startsWith('AE')) this.#refusals.push(verdict);
      if (verdict.startsWith('AA')) {
        bytes = framed(nthMessage(number, ++this.#accepted));
        this.#hasEnded = this.#mustEnd;
      }
      await sleep(1000, null, { ref: false }); // A test that has failed does not wait for the feed.
    }
  }

  /** Waits until h1 has accepted a further message, and returns how many it has. */
  async #nextResult() {
    const before = this.#accepted;
    await eventually('the feed goes on', () => this.#accepted > before);
    return this.#accepted;
  }

  async #open(net, doctor) {
    const opened = await net.of(doctor, 'doctor', 'emergency', 'open', '--card', this.#card, '--reason', '1', ...net.withPin);
    return opened.case;
  }

  /** The doctor's chart shows the allergy, and every message that h1 has accepted so far. */
  async #expectChart(net, doctor, access) {
    const accepted = await this.#nextResult();
    await net.of(doctor, 'doctor', 'chart', '--case', access); // lists the new records
    const options = ['--case', access, '--all', '--out', net.path(doctor, 'read'), ...net.withPin];
    const read = await net.of(doctor, 'doctor', 'emergency', 'read', ...options);
    assert(hasOldestAllergy(read.summary), 'the chart lacks the allergy');
    assert(read.records.length >= accepted, `the chart has ${read.records.length} of ${accepted} records`);
  }

  /** The emergency that began before the upgrade still gets new results. REQUIRES: h1 and h3 run. */
  expectToGoOn() {
    return this.#expectChart(this.#net, 'dr-garcia', this.#case);
  }

  /** Another doctor begins an emergency now. REQUIRES: h1 and the doctor's hospital run. */
  async expectNewEmergency(net, doctor) {
    await this.#expectChart(net, doctor, await this.#open(net, doctor));
  }

  /** Ends the feed. The patient's wallet then has each accepted message once. */
  async finish(net) {
    this.#mustEnd = true;
    await eventually('the last message is accepted', () => this.#hasEnded);
    assert.deepEqual(this.#refusals, []);
    await eventually('every record is final', async () => (await net.of('ida', 'patient', 'sync')).anchored >= this.#accepted);
    assert.equal((await net.of('ida', 'patient', 'records')).records.length, this.#accepted);
    return this.#accepted;
  }
}
