// Somebody with h1's keys prescribes and erases. The members expel h1, and h2 recovers its records from a backup and the journal.
//   node break_in_test.mjs BUILD
import assert from 'node:assert/strict';
import { cpSync, mkdirSync, readdirSync, readFileSync, statSync, writeFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, namesOf } from './consents.mjs';
import { untilPublished, writeNote } from './notes.mjs';

const net = new Devnet(forTest('break-in'));
const old = (...args) => net.of('h1', 'hospital', ...args);
const patient = (...args) => net.of('pat-a', 'patient', ...args, '--lang', 'en');
const doctor = (who, command, ...args) => net.of(who, 'doctor', command, '--patient', net.path('pat-a', 'card'), ...args, '--lang', 'en');
const written = async (...args) => (await doctor('dr-lee', ...args)).records[0].htxm;
const prescribe = (medicine) => written('prescribe', '--medicine', medicine, '--dosage', '5 mg daily');
const chart = async () => (await doctor('dr-okafor', 'chart')).summary;
const share = () => consent(net, 'dr-okafor', 'pat-a', { options: ['--follow'] });
const lines = (seen) => [seen.allergies, seen.medicines].map(namesOf);
const oldPassphrase = ['--old-passphrase-file', net.path('passphrase')];
const recover = (at, from, ...args) =>
  net.attemptOf(at, 'hospital', 'recover-records', '--from', net.path(from), ...oldPassphrase, ...args, '--lang', 'en');
const missing = ({ json, err }) => Object.fromEntries((json ?? assert.fail(err)).missing.map((one) => [one.htxm, one.reason]));
const untilIndexed = () =>
  eventually('the index is current', () => patient('sync').then((now) => !now.locks_pending && now.not_in_index === 0));
const stranded = async () => (await patient('status', '--offline')).stranded_records;
const periodWarning = /was restored from a backup\. Records, corrections/;

async function beforeTheBreakIn() {
  await eventually('the network has level 4', async () => (await old('members')).level >= 4);
  await patient('visit', '--hospital', 'h1');
  const { identity } = await patient('status', '--offline');
  await old('name-patient', '--patient', identity, '--known-as', 'Greta Holm', '--born', '1955-04-03');
  await patient('emergency', 'card', '--out', net.path('emergency-card'));
  const warfarin = await prescribe('Warfarin');
  const allergy = await written('allergy', '--substance', 'Penicillin', '--reaction', 'anaphylaxis');
  const { htxm: misfiled } = await writeNote(net, 'dr-lee', 'pat-a', 'misfiled');
  assert.ok((await old('backup', '--out', net.path('backup'))).on_sup);
  await prescribe('Insulin');
  await untilPublished(net, 'h1');
  await share();
  // A node states its progress when it starts.
  await net.daemon('h1').stop();
  await net.start('h1');
  await eventually('the erasure is on SUP', () => old('erase', '--immediately', '--record', misfiled, '--reason', 'misfiled'));
  // No statement covers this one, so only the late backup has it.
  await net.waitForSup(Date.now() + 2000);
  await prescribe('Heparin');
  await untilPublished(net, 'h1');
  await net.waitForSup(Date.now() + 1000);
  const { height } = await net.of('h2', 'sup', 'status');
  return { warfarin, allergy, height };
}

async function breakIn(allergy) {
  const forged = await prescribe('Digoxin');
  await untilPublished(net, 'h1');
  await old('erase', '--immediately', '--record', allergy, '--reason', 'by the thief');
  await untilIndexed();
  assert.deepEqual(lines(await chart()), [[], ['Digoxin', 'Heparin', 'Insulin', 'Warfarin']]);
  cpSync(net.path('journal'), net.path('saved-journal'), { recursive: true, filter: (path) => !path.includes('unfinished/') });
  await old('backup', '--out', net.path('late-backup'));
  return forged;
}

// The wallet follows the expulsion before a successor is named.
async function expel(height) {
  const vote = (member, ...args) => net.of(member, 'hospital', 'expel', '--hospital', 'h1', ...args);
  const naming = (trusted) => ['--successor', 'h2', '--trusted-height', `${trusted}`];
  await assert.rejects(vote('h2', ...naming(height + 1_000_000)), /caduceus sup block/);
  await vote('h2');
  await vote('h3');
  const last = await vote('h4', ...naming(height));
  assert.deepEqual([last.done, last.succession.done], [true, false]);
  await net.daemon('h1').stop();
  await eventually('the wallet has another mailbox host', () => patient('sync'));
  await untilIndexed();
  assert.equal(await stranded(), 4, 'no hospital has the prescriptions');
  assert.match((await recover('h2', 'backup')).err, /have not named this hospital/);
  await vote('h2', ...naming(height));
  assert.ok((await vote('h3', ...naming(height))).succession.done);
  assert.match((await recover('h3', 'backup')).err, /have not named this hospital/);
}

function copyWithOtherBodies(from, to) {
  cpSync(net.path(from), net.path(to), { recursive: true });
  for (const name of readdirSync(net.path(to, 'blobs'), { recursive: true })) {
    const file = net.path(to, 'blobs', name);
    if (statSync(file).isFile()) writeFileSync(file, readFileSync(file).reverse());
  }
}

await runAndReset(net, async () => {
  mkdirSync(net.path('journal'), { recursive: true });
  net.serveOptions.h1 = ['--journal', net.path('journal')];
  await net.up();
  const { warfarin, allergy, height } = await beforeTheBreakIn();
  const forged = await breakIn(allergy);
  await expel(height);

  assert.match((await recover('h2', 'late-backup')).err, /SUP did not know this backup/);
  copyWithOtherBodies('backup', 'bad-backup');
  assert.deepEqual(missing(await recover('h2', 'bad-backup')), { [warfarin]: 'damaged', [allergy]: 'undecided' });
  const whole = (...args) => recover('h2', 'backup', '--journal', net.path('saved-journal'), ...args);
  const first = await whole('--log', net.path('old-log'));
  assert.deepEqual([missing(first), first.status, first.json.records], [{ [allergy]: 'undecided' }, 1, 2]);
  assert.deepEqual(
    first.json.undecided.map((one) => [one.id, one.change, one.known_as]),
    [[allergy, 'erasure', 'Greta Holm']],
  );
  assert.match(readFileSync(net.path('old-log'), 'utf8'), /dr-okafor.*name-patient/s);

  const inWallet = async (htxm) => (await patient('sync')) && (await patient('records')).records.find((one) => one.htxm === htxm);
  for (const miner of net.miners) await net.daemon(miner).stop();
  await eventually('the wallet has followed', async () => (await inWallet(warfarin)).hospital === 'h2');
  assert.ok((await patient('sync')).not_in_index > 0, 'MED still names h1 as the place of the records');
  assert.equal(await stranded(), 4);
  for (const miner of net.miners) await net.start(miner);
  assert.equal((await inWallet(forged)).status, 'unknown');
  assert.match(JSON.stringify(await patient('summary')), periodWarning);
  await untilIndexed();
  assert.equal(await stranded(), 2, 'heparin and digoxin have not moved');
  const emergency = (...args) => net.attemptOf('dr-chen', 'doctor', 'emergency', ...args, ...net.withPin, '--lang', 'en');
  const opened = await eventually('the card works', async () => {
    const { json, err } = await emergency('open', '--card', net.path('emergency-card'), '--reason', 'unconscious');
    return json?.case ?? assert.fail(err);
  });
  const { summary } = (await emergency('read', '--case', opened, '--all', '--out', net.path('seen'))).json;
  assert.deepEqual(namesOf(summary.medicines.filter((one) => one.certainty !== 'unconfirmed')), ['Insulin', 'Warfarin']);
  assert.match(summary.sources.alert.text, /\(1: .*Allergy recorded/);

  assert.match((await whole('--reject', 'nothing')).err, /not an open change/);
  for (const args of [['--reject', allergy], []]) assert.deepEqual(missing(await whole(...args)), {});
  await eventually('the wallet has the allergy back', async () => (await inWallet(allergy)).state !== 'erased');
  const unproven = await recover('h2', 'late-backup', '--unproven-backup');
  assert.deepEqual(missing(unproven), { [forged]: 'after_trusted', [allergy]: 'erased_later' });
  await patient('sync');
  await share();
  const seen = await chart();
  assert.deepEqual(lines(seen), [['Penicillin'], ['Heparin', 'Insulin', 'Warfarin']]);
  assert.match(JSON.stringify(seen), periodWarning);
  await net.down();
});
