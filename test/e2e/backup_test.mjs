// A hospital loses its disk with a journal, in an outage of the journal, and without one; then it is put back from an old snapshot.
// Whatever is not restored must be named on every chart, and nobody who was locked out may come back in.
//   node backup_test.mjs BUILD
import assert from 'node:assert/strict';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, writeFileSync } from 'node:fs';
import { fetch as fetchGrant, share } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { untilPublished } from './notes.mjs';

const net = new Devnet(forTest('backup'));
const portal = `127.0.0.1:${net.port + 48}`;
const passphrase = 'four words nobody guesses';
const card = ['--patient', net.path('pat-a', 'card')];
const hospital = (...args) => net.of('h2', 'hospital', ...args, '--lang', 'en');
const wallet = (...args) => net.of('pat-a', 'patient', ...args, '--lang', 'en');
const author = (...args) => net.of('dr-chen', 'doctor', ...args, ...card);
const account = (name, ...more) => net.call('hospital', 'clerk', '--dir', net.path('h2'), '--name', name, ...more);
const addAccount = (name) => account(name, '--new-passphrase-file', net.path('staff-passphrase'));
const backUp = (to = 'base') => hospital('backup', '--out', net.path(to));
// Until a restored node's first statement is on SUP, a further loss would be joined with the last one into a single period.
const untilStated = () => eventually('the node has stated its progress', async () => (await backUp()).on_sup);
const post = (path, body) =>
  fetch(`http://${portal}/api/v1/house/${path}`, { method: 'POST', headers: { 'content-type': 'application/json' }, body });
const signsIn = async (name) => (await post(`sign-in?name=${name}`, passphrase)).ok;
const names = (lines) => lines.map((one) => one.name).sort();
const lossesIn = (chart) =>
  chart.gaps.filter((one) => /restored from a backup.* from 2\d{3}-.* to 2\d{3}-.* may be missing/.test(one)).length;
let grant;

async function start(...options) {
  const began = Date.now();
  net.serveOptions.h2 = ['--pages', portal, '--doctors', net.path('doctors'), ...options];
  await net.start('h2');
  await net.waitForSup(began + 2000);
}

async function loseDisk() {
  await net.daemon('h2').stop({ signal: 'SIGKILL' });
  for (const name of ['h2', 'doctors']) rmSync(net.path(name), { recursive: true });
}

async function restore(...options) {
  const report = await hospital('restore', '--from', net.path('base'), '--old-machine-is-off', ...options);
  await start();
  return report;
}

async function emergencyChart(doctor) {
  const emergency = (...args) => net.attemptOf(doctor, 'doctor', 'emergency', ...args, ...net.withPin, '--lang', 'en');
  const opened = await emergency('open', '--card', net.path('emergency card'), '--reason', '1');
  assert.equal(opened.status, 0, opened.err);
  return (await emergency('read', '--case', opened.json.case, '--all', '--out', net.path(`read by ${doctor}`))).json.summary;
}

async function expectLosses(count) {
  await net.attemptOf('pat-a', 'patient', 'sync');
  assert.equal(lossesIn(await wallet('summary')), count);
  assert.equal(lossesIn((await net.attemptOf('dr-okafor', 'doctor', 'chart', ...card, '--lang', 'en')).json.summary), count);
  assert.equal((await hospital('audit')).lost.length, count);
}

async function prepare() {
  mkdirSync(net.path('journal'));
  net.serveOptions.h2 = ['--pages', portal, '--doctors', net.path('doctors'), '--journal', net.path('journal')];
  await net.up();
  writeFileSync(net.path('staff-passphrase'), passphrase, { mode: 0o600 });
  await wallet('visit', '--hospital', 'h2');
  await wallet('emergency', 'card', '--out', net.path('emergency card'));
  await author('allergy', '--substance', 'Penicillin');
  await author('prescribe', '--medicine', 'Digoxin', '--dosage', 'daily');
  await untilPublished(net, 'h2');
  await eventually('the index is there', async () => {
    await wallet('sync');
    await wallet('publish');
    return (await wallet('records', '--verify')).records.every((one) => one.indexed);
  });
  grant = await share(net, { patient: 'pat-a', hospital: 'h2', records: ['1.1'], uses: 99 });
  const { invitation } = await hospital('invite', '--role', 'doctor', '--name', 'dr-new.h2');
  assert.ok((await post('begin', `${passphrase}\n${invitation}`)).ok && (await signsIn('dr-new.h2')));
  await addAccount('early');
  await hospital('token', 'make', '--name', 'early');
}

async function theJournalLosesNothing() {
  const base = await backUp();
  assert.ok(base.on_sup && base.pruned > 0, JSON.stringify(base));
  assert.match(readFileSync(net.path('base', 'manifest'), 'utf8'), /shared\/portal\/\w+-dr-new.h2\n/);
  await net.of('rehearsal', 'hospital', 'restore', '--from', net.path('base'), '--old-machine-is-off');
  await author('allergy', '--substance', 'Suxamethonium');
  await author('withdraw', '--record', '2.1', '--reason', 'mistake', '--yes');
  await addAccount('late');
  await hospital('token', 'make', '--name', 'late');
  await loseDisk();
  const { complete, portal_doctors } = await restore();
  assert.deepEqual([complete, portal_doctors], [true, 1]);
  for (const name of ['early', 'late', 'dr-new.h2']) assert.ok(await signsIn(name), name);
  await eventually("the doctor's agent has finished the restore", () => !existsSync(net.path('doctors', 'dr-new.h2', 'restored')));
  assert.deepEqual(names((await hospital('token', 'list')).tokens), ['early', 'late']);
  const chart = await emergencyChart('dr-lee');
  assert.deepEqual([names(chart.allergies), names(chart.medicines), lossesIn(chart)], [['Penicillin', 'Suxamethonium'], [], 0]);
  await expectLosses(0);
}

async function anOutageLeavesAGap() {
  renameSync(net.path('journal'), net.path('away'));
  await eventually('a read goes on without the journal', async () => (await fetchGrant(net, grant)).status === 0);
  await loseDisk();
  renameSync(net.path('away'), net.path('journal'));
  await restore();
  await expectLosses(1);
}

async function aBackupAloneNamesWhatItLacks() {
  await untilStated();
  await backUp();
  await author('allergy', '--substance', 'Latex');
  await account('early', '--remove');
  await hospital('token', 'revoke', (await hospital('token', 'list')).tokens.find((one) => one.name === 'early').id);
  await net.waitForSup(Date.now() + 3000);
  await loseDisk();
  assert.equal((await restore('--journal', 'none')).complete, false);
  assert.deepEqual([await signsIn('early'), await signsIn('late')], [false, true]);
  assert.deepEqual(names((await hospital('token', 'list')).tokens), ['late']);
  assert.equal(lossesIn(await emergencyChart('dr-garcia')), 2);
  await expectLosses(2);
  await wallet('summary', '--ips', net.path('ips.json'));
  assert.match(readFileSync(net.path('ips.json'), 'utf8'), /restored from a backup/);
}

async function anOldSnapshotIsNoticedAndSpoilsNoBackup() {
  const warnings = async () => (await hospital('status')).warnings.join('\n');
  const backedUp = () => [readdirSync(net.path('base'), { recursive: true }).sort(), readFileSync(net.path('base', 'manifest'), 'utf8')];
  await untilStated();
  await net.daemon('h2').stop();
  cpSync(net.path('h2'), net.path('snapshot'), { recursive: true });
  await start();
  const lost = await author('allergy', '--substance', 'Iodine');
  await backUp();
  assert.doesNotMatch(await warnings(), /older copy/);
  mkdirSync(net.path('base', 'state-7')); // of a backup that the real node has begun
  const before = backedUp();
  await net.daemon('h2').stop();
  rmSync(net.path('h2'), { recursive: true });
  renameSync(net.path('snapshot'), net.path('h2'));
  await start();
  await assert.rejects(backUp(), /has data that this node lacks/);
  assert.deepEqual(backedUp(), before);
  assert.match(await warnings(), /older copy/);
  await expectLosses(3);
  assert.notEqual((await author('allergy', '--substance', 'Aspirin')).records[0].place, lost.records[0].place);
  await backUp('new base');
}

async function theOperatorReportsASnapshotThatSupCannotShow() {
  const report = (since) => hospital('report-loss', '--since', since);
  const since = new Date().toISOString();
  await assert.rejects(report(since), /stop the node/);
  await assert.rejects(report('2999-01-01'), /in the future/);
  await net.daemon('h2').stop();
  await report(since).finally(start);
  await expectLosses(4);
}

async function aRestoredDoctorCanAskAgain() {
  const consent = () => share(net, { who: 'dr-garcia', patient: 'pat-a', hospital: 'h2', records: ['1.1'] });
  await net.of('dr-garcia', 'doctor', 'backup', '--out', net.path('doctor.backup'));
  await consent();
  rmSync(net.path('dr-garcia'), { recursive: true });
  await net.of('dr-garcia', 'doctor', 'restore', '--from', net.path('doctor.backup'));
  assert.equal((await fetchGrant(net, await consent(), { who: 'dr-garcia' })).json.records.length, 1);
}

await runAndReset(net, async () => {
  await prepare();
  const failed = [];
  for (const step of [
    theJournalLosesNothing,
    anOutageLeavesAGap,
    aBackupAloneNamesWhatItLacks,
    anOldSnapshotIsNoticedAndSpoilsNoBackup,
    aRestoredDoctorCanAskAgain,
    theOperatorReportsASnapshotThatSupCannotShow,
  ])
    await step().catch((error) => failed.push(`${step.name}: ${error.stack}`));
  assert.ok(failed.length === 0, failed.join('\n'));
});
