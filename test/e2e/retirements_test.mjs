// Somebody with h1's keys gives its patients' records to new keys, which ends their cards, wallets and consents everywhere. The members
// expel h1, and its successor undoes that. Keys that were replaced honestly stay out.
//   node retirements_test.mjs BUILD
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { consent, namesOf } from './consents.mjs';
import { writeNote } from './notes.mjs';

// Each patient would cost many runs of Argon2id, so the test replaces that function, and needs a network of its own.
const net = new Devnet({ ...forTest('retirements'), isCopied: false });
// An alarm needs twenty names. At the small size, only the first two of them have a card.
const victims = Array.from({ length: sized(20, 100) }, (_, n) => `victim-${n}`);
const withCards = victims.slice(0, sized(2, 100));
const [vera] = victims;
const identities = {};
const app = (wallet, ...args) => net.of(wallet, 'patient', ...args);
const old = (...args) => net.of('h1', 'hospital', ...args);
const open = (wallet, doctor = 'dr-okafor') =>
  net.attemptOf(doctor, 'doctor', 'emergency', 'open', '--card', net.path(`${wallet}.card`), '--reason', '1', ...net.withPin);
const allergies = async () => namesOf((await net.of('dr-chen', 'doctor', 'chart', '--patient', net.path(vera, 'card'))).summary.allergies);
const isRefused = async (wallet, hospital) =>
  /name_replaced/.test((await net.attemptOf(wallet, 'patient', 'visit', '--hospital', hospital)).err);

async function inPairs(all, each) {
  for (let first = 0; first < all.length; first += 2) await Promise.all(all.slice(first, first + 2).map(each));
}
async function enrol(wallet, ...args) {
  const { invitation } = await old('invite', '--role', 'patient', ...args);
  identities[wallet] = (await app(wallet, 'start', invitation)).identity;
}
const loseKeys = (wallet) => enrol(`${wallet}-new`, '--patient', identities[wallet], '--reason', 'passport shown');
const makeCard = (wallet) => app(wallet, 'emergency', 'card', '--patience', '0', '--out', net.path(`${wallet}.card`));
const untilCardIsActive = (wallet) => eventually('the card is active', async () => !(await app(wallet, 'sync')).locks_pending);

async function beforeTheBreakIn() {
  await inPairs([...victims, 'early', 'late', 'own'], (wallet) => enrol(wallet, '--known-as', wallet, '--yes'));
  await inPairs(withCards, makeCard);
  await app(vera, 'visit', '--hospital', 'h3');
  await net.of('dr-garcia', 'doctor', 'allergy', '--patient', net.path(vera, 'card'), '--substance', 'Penicillin', '--reaction', 'rash');
  await writeNote(net, 'dr-lee', vera, 'Letter');
  await inPairs(withCards, untilCardIsActive);
  await consent(net, 'dr-chen', vera, { options: ['--follow'] });
  assert.deepEqual(await allergies(), ['Penicillin']);
  await old('backup', '--out', net.path('backup'));
  await loseKeys('early');
  await net.waitForSup(Date.now() + 3000);
  const { height } = await net.of('h2', 'sup', 'status');
  await net.waitForSup(Date.now() + 2000);
  return height;
}

async function breakIn() {
  await loseKeys('late');
  await app('own-new', 'replace-keys', '--old', net.path('own'));
  await inPairs(victims, loseKeys);
  // A card ends once the new keys have one.
  const thieves = withCards.map((wallet) => `${wallet}-new`);
  await inPairs(thieves, makeCard);
  await inPairs(thieves, untilCardIsActive);
  await net.waitForSup(Date.now() + 2000);
  for (const member of ['h2', 'h3', 'h4']) {
    const alarm = /ALARM: h1 replaced the keys of (\d+) patients/;
    const named = async () => Number(alarm.exec((await net.of(member, 'hospital', 'status')).warnings.join())?.[1]);
    await eventually(`${member} has raised the alarm for all`, async () => (await named()) >= victims.length + 2);
    assert.match(readFileSync(net.path(`${member}.err`), 'utf8'), /ALARM: h1 has replaced the keys of 20 patients/);
  }
  assert.match((await open(vera)).err, /has ended this card, by giving the patient new keys.*card_cancelled/);
  assert.ok(await isRefused(vera, 'h3'));
  assert.deepEqual(await allergies().catch(() => []), []);
  console.log(`ok      h1 retires ${victims.length} patients, and every member raises the alarm`);
}

async function expelAndUndo(height) {
  for (const member of ['h2', 'h3', 'h4'])
    await net.of(member, 'hospital', 'expel', '--hospital', 'h1', '--successor', 'h2', '--trusted-height', `${height}`);
  await net.daemon('h1').stop();
  const recover = async (...args) => {
    const from = ['--from', net.path('backup'), '--old-passphrase-file', net.path('passphrase')];
    const { json, err } = await net.attemptOf('h2', 'hospital', 'recover-records', ...from, ...args);
    return json ?? assert.fail(err);
  };
  const patients = (wallets) => wallets.map((wallet) => identities[wallet]).sort();
  const first = await eventually('the successor is named', () => recover('--reject', 'new_keys'));
  assert.deepEqual(first.returned, [], 'the first run only lists the patients');
  assert.deepEqual(first.undecided.map((one) => one.patient).sort(), patients([...victims, 'late', 'own']));
  const honest = first.undecided.find((one) => one.known_as === 'late');
  const second = await recover('--accept', honest.id, '--reject', 'new_keys');
  assert.deepEqual([second.returned.sort(), second.undecided, second.unconfirmed_members], [patients(victims), [], []]);
  assert.deepEqual((await recover()).returned, []);
}

// A doctor may unlock ten cards a day.
async function checkCards() {
  for (const [n, wallet] of withCards.entries()) {
    const doctor = `dr-${Math.floor(n / 10)}.h3`;
    if (n % 10 === 0) {
      await net.of(doctor, 'doctor', 'start', (await net.of('h3', 'hospital', 'invite', '--role', 'doctor', '--name', doctor)).invitation);
      await net.of(doctor, 'doctor', 'pin', ...net.withPin);
    }
    const { status, err } = await open(wallet, doctor);
    assert.equal(status, 0, err);
  }
  console.log(`ok      all ${withCards.length} cards work again`);
}

await runAndReset(net, async () => {
  await net.up();
  await eventually('the network has level 4', async () => (await old('members')).level >= 4);
  const height = await beforeTheBreakIn();
  await breakIn();
  await expelAndUndo(height);
  await checkCards();
  assert.deepEqual(await allergies(), ['Penicillin']);
  await eventually('the wallet has followed h1 to h2', async () => {
    await app(vera, 'sync');
    return (await app(vera, 'records')).records.some((one) => one.title.includes('Letter') && one.hospital === 'h2');
  });
  for (const wallet of ['early', 'late', 'own']) {
    for (const member of ['h2', 'h3', 'h4']) assert.ok(await isRefused(wallet, member), `${member} refuses the old keys of ${wallet}`);
  }
  console.log('ok      the wallet and the consent work again, and keys that were replaced honestly stay out');
  await net.down();
});
