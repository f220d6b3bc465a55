// A doctor whose own hospital is down opens an emergency card under a standby licence at a partner hospital (docs/operate/members.md).
//   node standby_test.mjs BUILD
import assert from 'node:assert/strict';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { untilExcerptsAreHeld } from './excerpts.mjs';

const net = new Devnet(forTest('standby'));
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const standby = (...args) => net.of('dr-lee-standby', 'doctor', ...args);
const open = () => ['emergency', 'open', '--card', net.path('emergency-card'), '--reason', 'unconscious', ...net.withPin];

async function prepare() {
  await net.up();
  for (const hospital of ['h1', 'h3']) await patient('visit', '--hospital', hospital);
  await net.of('dr-garcia', 'doctor', 'allergy', '--patient', net.path('pat-a', 'card'), '--substance', 'Penicillin');
  await patient('emergency', 'card', '--out', net.path('emergency-card'));
  await patient('publish');
  await eventually('the index is written', async () => (await patient('sync')).not_in_index === 0);
  const invited = await net.of('h2', 'hospital', 'invite', '--role', 'doctor', '--name', 'dr-lee.h2', '--full-name', 'Dr Lee (standby)');
  await standby('start', invited.invitation);
  await standby('pin', ...net.withPin);
}

async function opensDuringTheOutage() {
  await untilExcerptsAreHeld(net, 'h1');
  await net.daemon('h1').stop();
  await assert.rejects(net.of('dr-lee', 'doctor', ...open()), /standby licence at a partner hospital, sign in there/);
  await assert.rejects(net.of('dr-lee', 'doctor', ...open(), '--lang', 'zh'), /备用工作证/);
  const opened = await standby(...open());
  const { summary } = await standby('emergency', 'read', '--case', opened.case, '--all', '--out', net.path('read'), ...net.withPin);
  assert.equal(summary.allergies.map((one) => one.name).join(), 'Penicillin');
  assert.deepEqual(
    summary.sources.hospitals.map((one) => `${one.hospital} ${one.state}`),
    ['h1 partial', 'h3 current'],
  );
  await net.start('h1');
  await net.waitForSup(Date.now());
}

async function thePartnerAnswersForIt() {
  const { accesses } = await patient('accesses');
  assert.deepEqual(accesses.map((one) => `${one.kind} ${one.doctor} ${one.doctor_of}${one.concern}`).sort(), [
    'opened dr-lee.h2 h2',
    'read dr-lee.h2 h2',
    'read_excerpt dr-lee.h2 h2',
  ]);
  assert.match(JSON.stringify(await net.of('h2', 'hospital', 'emergencies')), /dr-lee\.h2/);
}

async function eachHospitalRevokesItsOwn() {
  await net.of('h1', 'hospital', 'revoke', '--doctor', 'dr-lee.h1');
  assert.equal((await standby(...open())).entries.length, 1);
  await net.of('h2', 'hospital', 'revoke', '--doctor', 'dr-lee.h2');
  await assert.rejects(standby(...open()), /doctor_revoked/);
}

await runAndReset(net, async () => {
  await prepare();
  for (const step of [opensDuringTheOutage, thePartnerAnswersForIt, eachHospitalRevokesItsOwn]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
  await net.down();
});
