// Many hospitals as processes, with the timing of a real network: the hand-over, a new patient, an emergency, a quorum's rules, and a
// change of the committee that also changes the vote routing. Prints what each step costs; no time is asserted.
//   node many_hospitals_test.mjs BUILD HOSPITALS
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { inParallel, run } from '../../tools/devnet/process.mjs';
import { Devnet, doctors, forTest, hospitals, patients, portsOfMyOwn, runAndReset } from '../../tools/devnet/world.mjs';

const count = Number(process.argv[3]);
assert(Number.isInteger(count) && count >= 4 && count <= 40, 'HOSPITALS must be from 4 to 40');
while (hospitals.length < count) hospitals.push(`h${hospitals.length + 1}`);
patients.length = 0;
for (const name of Object.keys(doctors).slice(1)) delete doctors[name];
const patience = 600_000; // A real network's blocks are a minute apart.

class LargeNetwork extends Devnet {
  // Each block of ports serves sixteen hospitals.
  blocks = Array.from({ length: Math.ceil(count / 16) }, portsOfMyOwn);

  get network() {
    const at = (i, offset) => `127.0.0.1:${this.blocks[Math.floor(i / 16)] + 3 * (i % 16) + offset}`;
    const ports = hospitals.map((name, i) => [name, { sup: at(i, 0), med: at(i, 1), records: at(i, 2) }]);
    return { ...super.network, hospitals: Object.fromEntries(ports) };
  }
  attempt(...args) {
    return run(this.program, [...args, '--json'], { timeout: patience });
  }
  makeGenesis() {
    const founders = hospitals.flatMap((name) => ['--hospital', this.path(name, 'member')]);
    const files = ['--authority', this.path('authority', 'authority'), ...founders, '--out', this.path('genesis')];
    return this.call('consortium', 'new', '--name', 'region', '--least-work', '20', '--votes', 'linear', ...files);
  }
  publishNames(name) {
    return name === 'h1' ? super.publishNames(name) : undefined;
  }
}

const net = new LargeNetwork({ ...forTest('many'), keepsAuthority: true });
const card = () => ['--patient', net.path('pat-a', 'card')];
const scan = () => ['--scan', net.path('scan')];
const rules = (name, ...vote) => net.of(name, 'hospital', 'rules', ...vote);

/** @returns {number[]} the mean CPU seconds of a hospital so far: of all its threads, and of its event loop */
function cpuSeconds() {
  const seconds = (file) => {
    const fields = readFileSync(file, 'utf8').split(') ').at(-1).split(' ');
    return (Number(fields[11]) + Number(fields[12])) / 100;
  };
  const mean = (file) => hospitals.reduce((sum, name) => sum + seconds(file(net.daemon(name).pid)), 0) / count;
  return [mean((pid) => `/proc/${pid}/stat`), mean((pid) => `/proc/${pid}/task/${pid}/stat`)];
}

async function step(name, work) {
  const began = Date.now();
  const before = cpuSeconds();
  await work();
  const [all, loop] = cpuSeconds().map((seconds, i) => (seconds - before[i]).toFixed(2));
  console.log(`${name}: ${((Date.now() - began) / 1000).toFixed(1)} s; CPU of a hospital ${all} s, of its event loop ${loop} s`);
}

async function allHoldShares(round) {
  const held = async () => {
    const shares = await net.of('h2', 'hospital', 'shares');
    return shares.current && shares.round >= round && shares.holders.length === count && shares;
  };
  const shares = await eventually('all hospitals hold shares', held, { patience });
  assert.equal(shares.round, round, 'no round has failed');
  assert.equal(shares.threshold, Math.floor((count - 1) / 3) + 1);
}

async function enrolPatient() {
  const { invitation } = await net.of('h1', 'hospital', 'invite', '--role', 'patient');
  await net.of('pat-a', 'patient', 'start', invitation);
}

async function indexRecord() {
  writeFileSync(net.path('note.txt'), 'Allergic to penicillin.\n');
  await net.of('dr-lee', 'doctor', 'write', ...card(), net.path('note.txt'));
  assert.equal((await run(net.lab, ['scan', '--new', '--out', net.path('scan')])).status, 0);
  await net.of('pat-a', 'patient', 'biometrics', 'enrol', ...scan(), '--holder', 'h1');
  const isIndexed = async () => {
    const synced = await net.of('pat-a', 'patient', 'sync');
    return synced.anchored === 1 && synced.not_in_index === 0 && !synced.locks_pending;
  };
  await eventually('the record is in the emergency index', isIndexed, { patience, pause: 2000 });
}

async function emergency() {
  const opened = await net.of('dr-lee', 'doctor', 'emergency', 'open', ...card(), ...scan(), '--reason', '1', ...net.withPin);
  assert.equal(opened.comparison.holders.length, Math.floor((count - 1) / 3) + 1);
  const all = ['--case', opened.case, '--all', '--out', net.path(`read-${opened.case}`)];
  const { records } = await net.of('dr-lee', 'doctor', 'emergency', 'read', ...all, ...net.withPin);
  assert.match(readFileSync(records[0].file, 'utf8'), /penicillin/);
}

async function voteOnRules() {
  const { quorum } = await rules('h1');
  const vote = ['--admissions', '5000', '--votes', 'all'];
  await inParallel(hospitals.slice(1, quorum), 4, (name) => rules(name, ...vote));
  const pending = await rules('h2', ...vote);
  assert.deepEqual([pending.admissions, pending.next_votes], [1000, 'linear']);
  assert.deepEqual(pending.motions[0], { rule: 'admissions', value: '5000', approvers: hospitals.slice(1, quorum) });
  assert.deepEqual(await rules('h1', ...vote), { admissions: 5000, quorum, votes: 'linear', next_votes: 'all', motions: [] });
}

async function rotate(name, round, routing) {
  assert((await net.of(name, 'hospital', 'rotate')).done);
  await allHoldShares(round);
  assert.equal((await rules('h1')).votes, routing);
}

await runAndReset(net, async () => {
  await net.up();
  await step('hand-over', async () => {
    await net.handOver();
    await allHoldShares(1);
  });
  await step('new patient', enrolPatient);
  await step('record and keyslot', indexRecord);
  await step('emergency', emergency);
  await step('new committee, linear', () => rotate('h3', 2, 'linear'));
  await step('votes on rules', voteOnRules);
  await step('new committee, all-to-all', () => rotate('h4', 3, 'all'));
  await step('emergency with the new shares', emergency);
});
