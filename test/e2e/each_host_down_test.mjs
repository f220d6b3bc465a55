// With each hospital in turn off and hanging, its patient grants and revokes another hospital's records. The doctor works at the same
// hospital, so both mailboxes are down. A revocation also reaches a doctor and a care team while the storing hospital is off.
//   node each_host_down_test.mjs BUILD      At the small size only h1 takes its turn.
import assert from 'node:assert/strict';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, doctors, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, fetchAll, namesOf } from './consents.mjs';

const net = new Devnet(forTest('each-host-down'));
const hosts = sized(['h1'], hospitals);
const doctorAt = (hospital) => Object.keys(doctors).find((name) => doctors[name] === hospital);
const storingFor = (host) => hospitals.at(hospitals.indexOf(host) - 1); // which is no fallback
const walletAt = (host) => `patient-of-${host}`;
const cardAt = (host) => ['--patient', net.path(walletAt(host), 'card')];
const allergies = async (who, host) => namesOf((await net.of(who, 'doctor', 'chart', ...cardAt(host))).summary.allergies);

async function whileOff(host, work) {
  await net.daemon(host).stop();
  await work().finally(() => net.start(host));
}

async function whileHanging(host, work) {
  const { pid } = net.daemon(host);
  process.kill(pid, 'SIGSTOP');
  await work().finally(() => process.kill(pid, 'SIGCONT'));
}

async function enrol(host) {
  const { invitation } = await net.of(host, 'hospital', 'invite', '--role', 'patient');
  await net.of(walletAt(host), 'patient', 'start', invitation);
  await eventually('the patient is linked', () => net.of(walletAt(host), 'patient', 'visit', '--hospital', storingFor(host)));
  await net.of(doctorAt(storingFor(host)), 'doctor', 'allergy', ...cardAt(host), '--substance', 'Latex');
  await net.of(walletAt(host), 'patient', 'sync');
}

async function grantAndRevoke(host, { isFirstContact }) {
  const patient = (...args) => net.of(walletAt(host), 'patient', ...args);
  const doctor = (...args) => net.of(doctorAt(host), 'doctor', ...args);
  const { question } = await doctor('ask', ...cardAt(host), '--purpose', 'treatment');
  if (isFirstContact) {
    const { status, err } = await net.attemptOf(walletAt(host), 'patient', 'sync');
    assert.equal(status, 0, err);
    assert.match(err, /is unavailable\. Until it is back/);
    assert.equal((await doctor('grants')).requests[0].notification, 'failed');
  }
  const open = (await patient('requests')).requests.map((one) => one.question);
  assert.deepEqual(open, [question]);
  const { grants, sent } = await patient('grant', question);
  assert(sent);
  await doctor('sync');
  await fetchAll(net, doctorAt(host), grants);
  assert.deepEqual(await allergies(doctorAt(host), host), ['Latex']);
  await patient('revoke', '--grant', grants[0].grant);
  // The agent has not read the patient's message, so this is the storing hospital's refusal.
  await assert.rejects(doctor('fetch', '--grant', grants[0].grant, '--new', '--out', net.path('late')), /grant_revoked/);
}

// The host now gets every message that its recipient has already read as a copy.
async function afterReturn(host) {
  await eventually('nothing waits', async () => {
    const { unsent, refused, questions } = await net.of(walletAt(host), 'patient', 'sync');
    const { grants } = await net.of(doctorAt(host), 'doctor', 'sync');
    assert.deepEqual([unsent, refused, questions, grants], [0, 0, 0, 0]);
    return true;
  });
  assert.deepEqual(await allergies(doctorAt(host), host), []);
}

async function revokeWithoutStoringHospital() {
  const patient = (...args) => net.of(walletAt('h1'), 'patient', ...args);
  const [reader, teamMember] = [doctorAt('h2'), doctorAt('h1')];
  const ofReader = await consent(net, reader, walletAt('h1'), { options: ['--follow'] });
  const { grants: ofTeam } = await patient('grant', '--team', 'h1', '--follow', '--purpose', 'ward stay', '--days', '7');
  for (const who of [reader, teamMember]) assert.deepEqual(await allergies(who, 'h1'), ['Latex'], who);
  const absent = doctorAt(storingFor('h1')); // whose own mailbox will be down
  const ofAbsent = await consent(net, absent, walletAt('h1'), { options: ['--follow'] });
  await whileOff(storingFor('h1'), async () => {
    for (const [{ grant }] of [ofReader, ofTeam, ofAbsent]) await assert.rejects(patient('revoke', '--grant', grant), /not confirmed yet/);
    for (const who of [reader, teamMember]) assert.deepEqual(await allergies(who, 'h1'), [], who);
  });
  // The wallet stays closed, so the hospital that is back still knows of no revocation.
  await allergies(absent, 'h1');
  for (const one of ofAbsent) await assert.rejects(fetchAll(net, absent, [one]), /grant_revoked/);
}

await runAndReset(net, async () => {
  await net.up();
  for (const host of hosts) await enrol(host);
  const failed = [];
  const part = async (name, work) => {
    await work().catch((error) => failed.push(`${name}: ${error.stack}`));
    await net.waitForSup(Date.now());
  };
  for (const host of hosts) {
    await part(`${host} off`, () => whileOff(host, () => grantAndRevoke(host, { isFirstContact: true })));
    await part(`${host} hanging`, () => whileHanging(host, () => grantAndRevoke(host, { isFirstContact: false })));
    if (failed.length === 0) await part(`${host} back`, () => afterReturn(host));
  }
  await part('storing hospital off', revokeWithoutStoringHospital);
  assert.equal(failed.length, 0, failed.join('\n'));
});
