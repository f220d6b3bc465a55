// Measures the rows of `bench history`. Each checks that the work was done. docs/reference/measurements.md explains the figures.
import assert from 'node:assert/strict';
import { namesOf } from '../../test/e2e/consents.mjs';
import { DoctorApp, hasOldestAllergy } from '../../test/e2e/history/doctor_app.mjs';
import { RoundTrips } from '../../test/e2e/round_trips.mjs';
import { networkWith } from '../../test/e2e/slow_links.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { cpuOf, oldDoctor, patience, walletOf } from './old_network.mjs';

const [emergencyDoctor, consentedDoctor] = ['dr-chen', 'dr-garcia'];

/** Returns a function that gives the cost since now. The client is a running agent, or else the commands that end meanwhile. */
function stopwatch(net, agent) {
  const now = () => ({
    client_ms: agent ? cpuOf(agent.pid) : cpuOf('self', { children: true }),
    hospitals_ms: net.hospitalsCpu,
    wall_ms: performance.now(),
  });
  const start = now();
  const first = Math.max(0, net.pairings.length - 1);
  return () => ({
    ...Object.fromEntries(Object.entries(now()).map(([key, value]) => [key, value - start[key]])),
    pairing_ms: net.pairings.slice(first).reduce((sum, ms) => sum + ms, 0) / (net.pairings.length - first),
  });
}

/** The rows of one patient, in the order in which they have to run: the wallet is closed until `sync`. */
export class PatientRows {
  /** @param {(name: string, figures: object) => Promise<void>} report */
  constructor(net, records, report) {
    Object.assign(this, { net, records, report, wallet: walletOf(records) });
  }
  #patient(...args) {
    return this.net.of(this.wallet, 'patient', ...args);
  }

  async #read(name, app, open) {
    const spent = stopwatch(this.net, app);
    const loading = await open();
    const { read, medicines } = await app.firstScreen(loading, this.records);
    const first = spent();
    assert.deepEqual(namesOf(medicines), this.records > 1 ? ['Ramipril'] : []);
    await app.wholeChart(loading, this.records);
    const whole = { ...spent(), agent_peak_mb: await app.openTabs(loading) };
    await this.report(`${name}.first_screen`, { ...first, shown: read });
    await this.report(`${name}.fetch_and_chart`, whole);
  }

  emergency() {
    const unlock = (app, wallet) => app.unlock(this.net.path(`${wallet}.card`));
    return DoctorApp.during(this.net, emergencyDoctor, async (app) => {
      await this.net.untilQuiet();
      await this.#read('emergency', app, () => unlock(app, this.wallet));
      await app.firstScreen(await unlock(app, walletOf(1)), 1);
    });
  }

  async sync() {
    const { net } = this;
    const counter = new RoundTrips();
    const relayed = await networkWith(net, 'relayed.json', (hospital, address) => counter.relay(hospital, address));
    await this.#patient('init', ...relayed, '--relay', 'h1');
    const spent = stopwatch(net);
    const { output, trips } = await counter.count(
      net.program,
      ['patient', 'sync', '--dir', net.path(this.wallet), ...net.words, '--json'],
      patience,
    );
    assert.equal(output.anchored, this.records);
    // Counting holds the answers back, so the time by the wall says nothing.
    await this.report('sync', { ...spent(), wall_ms: undefined, round_trips: trips });
    await this.#patient('init', ...net.where, '--relay', 'h1');
  }

  async consent() {
    const { net } = this;
    const doctor = (...args) => net.of(consentedDoctor, 'doctor', ...args);
    const { identity } = await this.#patient('status', '--offline');
    const { question } = await doctor('ask', '--patient', net.path(this.wallet, 'card'), '--purpose', 'treatment', '--topics', 'all');
    await this.#patient('sync');
    await doctor('sync');
    await this.#patient('requests');
    await DoctorApp.during(net, consentedDoctor, async (app) => {
      await net.untilQuiet();
      const spent = stopwatch(net);
      const { grant } = await this.#patient('grant', question);
      const cost = spent();
      await this.#read('consent', app, () => app.receive(identity, grant));
      await this.report('grant', cost);
    });
  }

  // Replaces the card of a full index, closes the wallet, and tries the new card after each block.
  async card() {
    const { net } = this;
    const status = () => net.of('h1', 'hospital', 'status');
    const finalHeight = () => eventually('the block is final', () => status().then(({ med, med_final }) => med === med_final && med));
    const open = ['doctor', 'emergency', 'open', '--page', '--card', net.path('new.card'), '--reason', '1', ...net.withPin];
    await net.mining(30, () => this.#patient('publish', '--patience', '1800'));
    await net.untilQuiet();
    const shownAt = await finalHeight();
    const spent = stopwatch(net);
    await this.#patient('emergency', 'card', '--renew', '--patience', '0', '--out', net.path('new.card'));
    const cost = spent();
    let height = shownAt;
    for (let opened; opened?.status !== 0; opened = await net.attemptOf(emergencyDoctor, ...open)) {
      assert(height < shownAt + 25, `the new card does not work: ${opened?.err}`);
      // The miner may find a block before it has the calls, so the count can be too high.
      await net.mining(2, () => eventually('a block is mined', async () => (await status()).med > height));
      height = await finalHeight();
    }
    await this.report('card', { ...cost, blocks: height - shownAt });
  }

  async recovery() {
    const { net } = this;
    const phone = (...args) => net.of(`${this.wallet}-again`, 'patient', ...args);
    await net.untilQuiet();
    const spent = stopwatch(net);
    await phone('recover', '--code-file', net.path(`${this.wallet}.code`), '--at', net.network.hospitals.h1.records);
    assert.equal((await phone('sync')).anchored, this.records);
    await this.report('recovery', spent());
    assert(hasOldestAllergy(await phone('summary', '--offline')));
  }
}

/** Compares `doctor sync` without news, in turns, with that of a doctor who has no grants yet. */
export async function idleDoctor(net, grants) {
  const turns = 10;
  const mean = { client_ms: 0, hospitals_ms: 0, bare_client_ms: 0, bare_hospitals_ms: 0 };
  for (const doctor of [oldDoctor, oldDoctor, consentedDoctor]) await net.of(doctor, 'doctor', 'sync');
  await net.untilQuiet();
  const sync = async (doctor, expected, prefix) => {
    const spent = stopwatch(net);
    assert.equal((await net.of(doctor, 'doctor', 'sync')).grants, expected);
    for (const key of ['client_ms', 'hospitals_ms']) mean[prefix + key] += spent()[key] / turns;
  };
  const throughout = stopwatch(net);
  for (let turn = 0; turn < turns; ++turn) {
    await sync(oldDoctor, grants, '');
    await sync(consentedDoctor, 0, 'bare_');
  }
  const ratio_with_hospitals = (mean.client_ms + mean.hospitals_ms) / (mean.bare_client_ms + mean.bare_hospitals_ms);
  return { grants, ...mean, pairing_ms: throughout().pairing_ms, ratio: mean.client_ms / mean.bare_client_ms, ratio_with_hospitals };
}
