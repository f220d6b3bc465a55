// The authority has handed over and is gone, and the hospitals enrol everybody by the same commands: patients, doctors, a miner, a fifth
// hospital, and a wallet in a browser. It prints how long `caduceus enrol` takes before and after.
//   node enrolment_test.mjs BUILD
import { copyFileSync, mkdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { fetch, share, verified } from '../../tools/demo/consent.mjs';
import { expect } from '../../tools/demo/story.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { asShippedAtFullSize, forTest, hospitals } from '../../tools/devnet/world.mjs';
import { DevnetWithNewcomers } from './newcomers.mjs';
import { openPhone, Tab } from './wallet/town.mjs';

// Only the hospitals and one miner begin here. The hospital h1 serves the wallet.
class Founders extends DevnetWithNewcomers {
  get members() { return [...hospitals, 'm1']; }
  get origin() { return `http://127.0.0.1:${this.port + 48}`; }
  start(name, more) {
    if (name !== 'h1') return super.start(name, more);
    const door = ['--door', `127.0.0.1:${this.port + 48}`, '--door-url', this.origin];
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), ...door, '--json', ...this.words], more);
  }
  async invite(hospital, name, role, ...more) {
    await this.of(hospital, 'hospital', 'invite', '--role', role, ...more, '--out', this.path(`${name}.invitation`));
    return this.path(`${name}.invitation`);
  }
  // Returns the arguments of `register`, which name no authority.
  get registering() { return ['register', '--genesis', this.path('genesis'), ...hospitals.flatMap((one) => ['--node', `${one}=${this.portsOf(one).sup}`])]; }
}

const net = new Founders({ ...forTest('enrolment'), ...asShippedAtFullSize(), minerCount: 2 });
const began = Date.now();
const tell = (what) => console.log(`${Math.round((Date.now() - began) / 1000)} s: ${what}`);
const refused = (outcome, why) => expect(outcome.status === 1 && why.test(outcome.err), `not refused for ${why}: ${outcome.err || outcome.out}`);
const medians = {};

async function found() {
  await net.enrolAll();
  await net.makeGenesis();
  await net.startHospitals();
  await Promise.all(hospitals.map((name) => net.register(name)));
  refused(await net.attemptOf('h1', 'hospital', 'invite', '--role', 'miner', '--name', 'm2', '--out', net.path('early')), /pkg token/);
}

// Times whole commands, one after the other, while no miner runs: `enrol`, and `enrol` with `register`. The authority derives a patient's
// account in `register`, the hospitals in `enrol`.
async function measure(by, ...authority) {
  for (const role of ['doctor', 'patient']) {
    const times = [];
    for (let i = 0; i < sized(1, 3); ++i) {
      const name = `${role}-${by}-${i}`;
      const token = await net.invite('h1', name, role, ...(role === 'doctor' ? ['--name', name] : []));
      const start = performance.now();
      await net.of(name, 'enrol', '--token', token);
      const enrolled = performance.now();
      await net.of(name, ...net.registering, ...authority);
      times.push([enrolled - start, performance.now() - start]);
    }
    for (const [column, what] of ['enrol', 'enrol and register'].entries()) {
      (medians[`${role}, ${what}`] ??= []).push(times.map((one) => one[column]).sort((a, b) => a - b)[times.length >> 1]);
    }
  }
}

async function handOver() {
  await net.of('late', 'enrol', '--token', await net.invite('h1', 'late', 'doctor', '--name', 'late'));
  const unused = await net.invite('h1', 'unused', 'patient');
  await net.handOver('--anyway');
  const { pkg, ...others } = net.network;
  writeFileSync(net.path('network.json'), JSON.stringify(others));
  writeFileSync(net.path('h2', 'network.json'), JSON.stringify(others));
  refused(await net.attemptOf('late', ...net.registering, '--pkg', pkg), /handed over.*new invitation/);
  refused(await net.attemptOf('unused', 'patient', 'start', unused), /new invitation/);
  await net.of('h1', ...net.registering);
  await net.of('late again', 'doctor', 'start', await net.invite('h1', 'late again', 'doctor', '--name', 'late', '--version', '2'));
  tell('the authority is gone');
}

async function miner() {
  await net.of('m2', 'enrol', '--token', await net.invite('h3', 'm2', 'miner', '--name', 'm2'));
  await net.of('m2', 'miner', 'init', ...net.where);
  await net.start('m2');
  refused(await net.attemptOf('h1', 'hospital', 'invite', '--role', 'miner', '--name', 'm1', '--out', net.path('m1.again')), /identity_enrolled/);
}

// She is stopped after the first issuance, before her keystore is written. The second one gives her another L.
async function interrupted(invitation) {
  await net.daemon('h4').stop({ signal: 'SIGKILL' });
  mkdirSync(net.path('ann', 'account.keystore', 'in the way'), { recursive: true });
  refused(await net.attemptOf('ann', 'enrol', '--token', invitation), /account\.keystore/);
  rmSync(net.path('ann', 'account.keystore'), { recursive: true });
  copyFileSync(net.path('ann', 'pending.keystore'), net.path('pending'));
  await net.of('ann', 'enrol', '--token', invitation);
  const first = readFileSync(net.path('ann', 'member'));
  for (const file of ['member', 'member.keystore']) rmSync(net.path('ann', file));
  renameSync(net.path('pending'), net.path('ann', 'pending.keystore'));
  await net.of('ann', 'patient', 'start', invitation);
  expect(!first.equals(readFileSync(net.path('ann', 'member'))), 'there was no second issuance');
}

function anchored(patient) {
  return eventually(`${patient} has a record`, async () => {
    await net.of(patient, 'patient', 'sync');
    return (await net.of(patient, 'patient', 'records', '--verify')).records.find((one) => one.state === 'anchored');
  });
}

async function people() {
  const invitation = await net.invite('h2', 'ann', 'patient', '--known-as', 'Ann Lee');
  await interrupted(invitation);
  refused(await net.attemptOf('thief', 'patient', 'start', invitation), /token_used/);
  await net.of('dr-new', 'doctor', 'start', await net.invite('h2', 'dr-new', 'doctor', '--name', 'dr-new'));
  refused(await net.attemptOf('h3', 'hospital', 'invite', '--role', 'doctor', '--name', 'dr-new', '--version', '2'), /account_hospital/);
  await net.start('h4');
  writeFileSync(net.path('note.txt'), 'She sleeps well.\n');
  await net.of('dr-new', 'doctor', 'write', '--patient', net.path('ann', 'card'), net.path('note.txt'));
  tell('a patient and a doctor have started while h4 was down');
}

async function consent() {
  const { place } = await anchored('ann');
  verified(await fetch(net, await share(net, { who: 'late again', patient: 'ann', hospital: 'h2', records: [place] }), { who: 'late again' }), 1);
  await net.of('ann again', 'patient', 'start', await net.invite('h3', 'ann again', 'patient'));
  const { hospitals: moved } = await net.of('ann again', 'patient', 'replace-keys', '--old', net.path('ann'));
  expect(moved.join() === 'h2', `her records are at ${moved}`);
  await anchored('ann again');
  tell('her record is granted and read, and her keys are replaced');
}

async function browser() {
  const { link } = await net.of('h1', 'hospital', 'invite', '--role', 'patient');
  const phone = await openPhone(net), wrong = [];
  try {
    const she = await Tab.open(net, phone, wrong, link);
    await she.choosePassword();
    await she.sees('Keep your recovery code');
    expect(wrong.length === 0, wrong.join('\n'));
  } finally {
    await phone.close();
  }
  tell('a wallet has started in a browser');
}

async function fifthHospital() {
  const enrol = ['enrol', '--token', await net.invite('h1', 'h5', 'hospital', '--name', 'h5')];
  const waiting = await net.attemptOf('h5', ...enrol);
  refused(waiting, /is waiting for the members' approval/);
  const admit = ['hospital', 'admit', '--hospital', 'h5', '--fingerprint'], [, fingerprint] = /--fingerprint "(.*)"/.exec(waiting.err);
  refused(await net.attemptOf('h2', ...admit, '0000'), /fingerprint does not match/);
  expect(!(await net.of('h2', ...admit, fingerprint)).done, 'two members are enough');
  refused(await net.attemptOf('h5', ...enrol), /is waiting/);
  expect((await net.of('h3', ...admit, fingerprint)).done, 'three members are not enough');
  await net.of('h5', ...enrol);
  await net.of('h5', ...net.registering);
  const applied = await net.applyEnrolled('h5');
  await net.approve('h1', 'h5', applied);
  for (const member of ['h2', 'h3']) await net.of(member, ...admit, applied);
  await eventually('h5 has shares', async () => (await net.of('h5', 'hospital', 'shares')).holders.includes('h5'));
  await net.of('bea', 'patient', 'start', await net.invite('h5', 'bea', 'patient'));
  tell('h5 has joined, holds shares, and enrols');
}

try {
  await found();
  await measure('authority', '--pkg', net.network.pkg);
  await handOver();
  await measure('hospitals');
  await miner();
  await people();
  await browser();
  await consent();
  await fifthHospital();
  for (const [what, [before, after]] of Object.entries(medians)) {
    console.log(`${what}: ${Math.round(before)} ms by the authority, ${Math.round(after)} ms by the hospitals: ${(after / before).toFixed(2)} times`);
  }
} catch (error) {
  for (const name of hospitals) console.error(`${name}: ${net.daemon(name).errors.split('\n').slice(-5).join('\n')}`);
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
}
await net.reset();
