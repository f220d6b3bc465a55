// Builds a network with production's timing and a past: a long MED, patients whose wallets were closed while their records
// arrived, and a doctor with many grants. Its one miner runs only when it is asked to.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { cpSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { setTimeout as sleep } from 'node:timers/promises';
import { DoctorApp } from '../../test/e2e/history/doctor_app.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, doctors, hospitals, miners } from '../../tools/devnet/world.mjs';
import { nthRecord } from './records.mjs';

export const oldDoctor = 'dr-okafor';
export const patience = 1_800_000; // ms
export const walletOf = (records) => `patient-${records}`;
const [miner] = miners;

/** Returns the processor time of a process in ms, or that of the children that it has reaped. */
export function cpuOf(pid, { children = false } = {}) {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ').at(-1).split(' ');
  const [user, system] = fields.slice(children ? 13 : 11).map(Number);
  return 10 * (user + system);
}

export class OldNetwork extends Devnet {
  pairings = []; // ms

  get servers() {
    return [...super.servers, ...Object.keys(doctors).map((name) => `${name}.agent`)];
  }
  attempt(...args) {
    return run(this.program, [...args, '--json'], { timeout: patience });
  }
  start(name) {
    return hospitals.includes(name) ? super.start(name) : undefined;
  }
  async makeGenesis() {
    const members = hospitals.flatMap((name) => ['--hospital', this.path(name, 'member')]);
    const authority = this.path('authority', 'authority');
    await this.call('consortium', 'new', '--name', 'history', '--authority', authority, ...members, '--out', this.path('genesis'));
    await this.step('genesis');
    // The old doctor's patients get their keys from this copy, after the hand-over.
    cpSync(this.path('authority'), this.path('issuer'), { recursive: true });
    await this.step('chains');
  }

  /** Runs one of steps.h. */
  async step(name, folder = this.dir) {
    const { status, err, json } = await run(join(this.build, 'caduceus-lab'), ['bench', 'history-step', name, folder], {
      timeout: patience,
    });
    assert.equal(status, 0, err);
    return json;
  }

  /** Times pairings beside `work`, into `this.pairings`. A shared machine's speed changes from second to second. */
  timingPairings(work) {
    const timer = spawn(join(this.build, 'caduceus-lab'), ['bench', 'history-step', 'pairings']);
    createInterface(timer.stdout).on('line', (line) => this.pairings.push(Number(line)));
    return work().finally(() => timer.kill());
  }

  get hospitalsCpu() {
    return hospitals.reduce((sum, name) => sum + cpuOf(this.daemon(name).pid), 0);
  }
  /** Waits until the hospitals have done what they do in the background. Their sweeps are two seconds apart. */
  async untilQuiet() {
    const isQuiet = async () => {
      const before = this.hospitalsCpu;
      await sleep(2500);
      return this.hospitalsCpu - before < 250;
    };
    await eventually('the hospitals are idle', isQuiet, { patience });
  }
  async resume() {
    const began = Date.now();
    await this.startHospitals();
    await this.waitForSup(began);
    await this.untilQuiet();
  }

  /** Mines with a percentage of a core during `work`. */
  async mining(share, work) {
    const daemon = this.daemon(miner);
    await daemon.start(this.program, ['miner', 'serve', '--cpu-share', String(share), '--dir', this.path(miner), '--json', ...this.words]);
    return work().finally(() => daemon.stop());
  }

  // Spreads each patient's records evenly over the chain, which has a block a minute.
  #plan({ sizes, grants, days }) {
    const blocks = days * 1440;
    const planned = (folder, count, wallet) => {
      mkdirSync(this.path('past', folder), { recursive: true });
      return Array.from({ length: count }, (_, n) => {
        const height = 1 + Math.floor((n * (blocks - 1)) / count);
        const { title, json } = nthRecord(n, count, new Date(Date.now() - (blocks - height) * 60_000));
        const file = join('past', folder, `${String(n).padStart(6, '0')}.json`);
        writeFileSync(this.path(file), json);
        return { file, title, height, wallet };
      });
    };
    const records = [...sizes.flatMap((size) => planned(walletOf(size), size, walletOf(size))), ...planned('others', grants)];
    writeFileSync(this.path('plan.json'), JSON.stringify({ blocks, miner, doctor: oldDoctor, records }));
  }

  async #enrolPatient(wallet) {
    const { invitation } = await eventually('h1 invites', () => this.of('h1', 'hospital', 'invite', '--role', 'patient'));
    await eventually('the patient enrols', () => this.of(wallet, 'patient', 'start', invitation));
    await this.of(wallet, 'patient', 'emergency', 'card', '--out', this.path(`${wallet}.card`));
    writeFileSync(this.path(`${wallet}.code`), (await this.of(wallet, 'patient', 'recovery')).code, { mode: 0o600 });
  }

  /** @param {{ sizes: number[], grants: number, days: number }} past */
  async grow(past) {
    console.error('Writing the chains');
    this.#plan(past);
    await this.up();
    await eventually('the accumulator has the old blocks', () => this.daemon('h1').errors.includes('have short proofs'), { patience });
    await this.mining(10, async () => {
      const { med } = await this.of('h1', 'hospital', 'status');
      await eventually('MED goes on', async () => (await this.of('h1', 'hospital', 'status')).med_final > med);
      for (const size of past.sizes) await this.#enrolPatient(walletOf(size));
    });
    console.error('Writing the records and the grants');
    await this.down();
    await this.step('people');
    await this.resume();
    console.error('The old doctor lists every grant, and reads every tenth chart');
    await this.of(oldDoctor, 'doctor', 'sync');
    await DoctorApp.during(this, oldDoctor, async (app) => {
      const { patients } = await app.call('patients', { offline: true });
      for (const { patient } of patients.filter((_, i) => i % 10 === 0)) await app.call('refresh', { known: patient });
    });
    await this.untilQuiet();
  }
}
