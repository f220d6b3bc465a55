// Fingers, emergency cards and the lookup, by commands between real processes.
//   node locks_test.mjs BUILD [ENROLLED SCANNED STRANGERS]    three folders of touches, in the place of invented ones
import assert from 'node:assert/strict';
import { readFileSync, writeFileSync } from 'node:fs';
import { open } from 'node:fs/promises';
import { dirname } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { Devnet, forTest, hospitals, runAndReset } from '../../tools/devnet/world.mjs';

const net = new Devnet(forTest('locks'));
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const emergency = (doctor, ...args) => net.of(doctor, 'doctor', 'emergency', ...args, '--reason', '1', '--lang', 'en', ...net.withPin);
const byScan = (...scan) => ['open', '--patient', net.path('pat-a', 'card'), '--scan', ...scan];
const byCard = (name) => ['open', '--card', net.path(name)];
const opens = async (doctor, how) => assert.equal((await emergency(doctor, ...how)).entries.length, 1);
const seen = async () => (await patient('accesses')).accesses.map((one) => `${one.opened_by ?? one.kind}${one.concern}`);

function file(name, content) {
  writeFileSync(net.path(name), content, { mode: 0o600 });
  return net.path(name);
}

function isActive(wallet = 'pat-a') {
  return eventually('the keyslot is active', async () => {
    const synced = await net.of(wallet, 'patient', 'sync');
    return !synced.locks_pending && synced.not_in_index === 0;
  });
}

async function scanFileStays({ scanned }) {
  await run(net.lab, ['scan', '--new', '--out', net.path('scan')]);
  assert.equal((await patient('biometrics', 'enrol', '--scan', net.path('scan'), '--holder', 'h1')).version, 3);
  await isActive();
  await assert.rejects(emergency('dr-lee', ...byScan(scanned)), /scan_kind.*scan file/);
  assert.deepEqual((await patient('emergency', 'card', '--out', net.path('first'))).locks, ['scan', 'card']);
  await opens('dr-lee', byScan(net.path('scan')));
  await opens('dr-lee', byCard('first'));
  assert.deepEqual((await patient('emergency', 'remove', 'scan')).locks, ['card']);
}

async function fingerOpens({ enrolled, scanned, strangers }) {
  const { code } = await net.of('h2', 'hospital', 'finger', 'code', '--scan', enrolled, '--finger', 'left-thumb');
  assert.deepEqual((await patient('emergency', 'finger', '--code', file('finger.txt', code))).locks, ['left-thumb', 'card']);
  await opens('dr-chen', byScan(scanned));
  await assert.rejects(emergency('dr-chen', ...byScan(strangers)), /biometrics_differ/);
  assert.deepEqual(await seen(), ['scan', 'card', 'left-thumb', 'left-thumb']);
}

async function mistakesCostNothing({ scanned }) {
  const before = await seen();
  const blank = file('blank.pgm', Buffer.concat([Buffer.from('P5 300 400 255\n'), Buffer.alloc(120_000, 250)]));
  file('mistyped', readFileSync(net.path('first'), 'utf8').slice(0, -2));
  for (const [how, why] of [
    [byScan(blank), /touch 1 .*press a little harder/],
    [byScan(file('huge.pgm', 'P5 60000 60000 255\n')), /too large/],
    [byScan(net.path('scan')), /scan_kind.*left thumb/],
    [byScan(scanned, '--finger', 'right-index'), /scan_kind.*left thumb/],
    [byScan(net.path('first')), /give it as the card/],
    [byCard('mistyped'), /code_mistyped/],
    [byCard('pat-a/card'), /not the code of an emergency card/],
    [['open', '--known', 'Rosa Lindqvist', '--scan', scanned], /may still have records/],
  ]) {
    await assert.rejects(emergency('dr-chen', ...how), why);
  }
  await assert.rejects(patient('biometrics', 'enrol', '--scan', scanned, '--lang', 'en'), /takes 4 touches/);
  assert.deepEqual(await seen(), before);
}

async function lookupFinds({ scanned }) {
  const found = async (...by) => (await emergency('dr-garcia', 'find', ...by)).candidates;
  const byName = ['--name', 'LINDQVIST, Rósa', '--born', '1948/1/31'];
  assert.deepEqual(await found(...byName), []);
  await patient('emergency', 'lookup', '--name', 'Rosa Lindqvist', '--born', '1948-01-31', '--id-number', '480131-1234');
  const expected = [{ patient: (await patient('status', '--offline')).identity, locks: ['left-thumb', 'card'] }];
  assert.deepEqual(await found(...byName), expected);
  await net.daemon('h1').stop();
  assert.deepEqual(await found('--id-number', '4801311234'), expected);
  await net.start('h1');
  await opens('dr-garcia', ['open', '--known', expected[0].patient, '--scan', scanned]);
  assert.deepEqual((await seen()).slice(-3), ['looked_up', 'looked_up', 'left-thumb']);
  await patient('emergency', 'lookup', '--off');
  assert.deepEqual(await found(...byName), []);
  for (const name of hospitals) assert.ok((await net.of(name, 'hospital', 'audit')).ok);
}

// The phone with the card on its lock screen is lost.
async function newCardCancels({ scanned }) {
  const code = file('recovery', (await patient('recovery')).code);
  await net.of('new-phone', 'patient', 'recover', '--code-file', code, '--at', net.network.hospitals.h2.records);
  const card = (...args) => net.of('new-phone', 'patient', 'emergency', 'card', ...args);
  assert.equal((await card()).code, readFileSync(net.path('first'), 'utf8'));
  for (const name of net.miners) await net.daemon(name).stop();
  assert.ok((await card('--new', '--patience', '0', '--out', net.path('second'))).locks_pending);
  await assert.rejects(emergency('dr-okafor', ...byCard('first')), /card_cancelled/);
  await assert.rejects(emergency('dr-okafor', ...byCard('second')), /card_pending/);
  for (const name of net.miners) await net.start(name);
  await isActive('new-phone');
  await assert.rejects(emergency('dr-okafor', ...byCard('first')), /card_cancelled/);
  await opens('dr-okafor', byCard('second'));
  await opens('dr-okafor', byScan(scanned));
}

// Both devices are in use, and whichever stores its backup last, both end with the newest card.
async function devicesAgree() {
  const card = async (device, ...args) => (await net.of(device, 'patient', 'emergency', 'card', ...args)).code;
  assert.equal(await card('pat-a'), readFileSync(net.path('second'), 'utf8'));
  await net.of('new-phone', 'patient', 'visit', '--hospital', 'h2');
  const third = await card('pat-a', '--new', '--patience', '0');
  assert.notEqual(third, readFileSync(net.path('second'), 'utf8'));
  await net.of('new-phone', 'patient', 'visit', '--hospital', 'h3');
  for (const device of ['pat-a', 'new-phone']) {
    await isActive(device);
    assert.equal(await card(device), third);
  }
  file('third', third);
  await opens('dr-garcia', byCard('third'));
}

// A phone replaces the card and is never opened again.
async function changeOutlivesItsDevice() {
  await patient('sync'); // leaves no backup due, by which this device would take over
  const { code } = await net.of('new-phone', 'patient', 'emergency', 'card', '--new', '--patience', '0');
  await patient('sync');
  const shown = await patient('emergency', 'card', '--offline');
  assert.ok([undefined, code].includes(shown.code), 'the other device shows the new card or none');
  await net.of('next-phone', 'patient', 'recover', '--code-file', net.path('recovery'), '--at', net.network.hospitals.h2.records);
  await isActive('next-phone');
  file('fourth', code);
  await opens('dr-lee', byCard('fourth'));
}

// Every node restarts before a block is mined, so only the hospitals' disks have the change.
async function hospitalsCompleteRenewal() {
  for (const name of net.miners) await net.daemon(name).stop();
  const renewed = await net.of('next-phone', 'patient', 'emergency', 'card', '--renew', '--patience', '0', '--out', net.path('fifth'));
  assert.deepEqual([renewed.locks_pending, renewed.locks_handed_over, renewed.card_waits], [true, true, false]);
  await opens('dr-chen', byCard('fourth'));
  for (const name of hospitals) await net.daemon(name).stop();
  for (const name of [...hospitals, ...net.miners]) await net.start(name);
  await eventually('the new card works', () =>
    opens('dr-garcia', byCard('fifth')).then(
      () => true,
      () => false,
    ),
  );
  await assert.rejects(emergency('dr-chen', ...byCard('fourth')), /card_cancelled/);
}

// The doctor has fetched the keyslot and is asked for the PIN, while the patient's change becomes final.
async function changeDuringAnUnlock({ scanned }) {
  const prompt = net.path('prompt');
  await run('mkfifo', ['-m', '600', prompt]);
  const unlock = net.of('dr-lee', 'doctor', 'emergency', ...byScan(scanned), '--reason', '1', '--pin-file', prompt);
  const typing = await Promise.race([open(prompt, 'w'), unlock]);
  await net.of('next-phone', 'patient', 'emergency', 'remove', 'card');
  await isActive('next-phone');
  await typing.writeFile(readFileSync(net.path('pin')));
  await typing.close();
  assert.equal((await unlock).entries.length, 1);
}

async function main() {
  await net.up();
  const invented = async (finger, touches) => dirname((await net.touches(finger, touches))[0]);
  const [enrolled = await invented(3, '1-4'), scanned = await invented(3, '5-6'), strangers = await invented(4, '5-6')] =
    process.argv.slice(3);
  await patient('visit', '--hospital', 'h1');
  await net.of('dr-lee', 'doctor', 'write', '--patient', net.path('pat-a', 'card'), file('note.txt', 'allergic to penicillin'));
  for (const step of [
    scanFileStays,
    fingerOpens,
    mistakesCostNothing,
    lookupFinds,
    newCardCancels,
    devicesAgree,
    changeOutlivesItsDevice,
    hospitalsCompleteRenewal,
    changeDuringAnUnlock,
  ]) {
    await step({ enrolled, scanned, strangers });
    console.log(`ok ${step.name}`);
  }
  await net.down();
}

await runAndReset(net, main);
