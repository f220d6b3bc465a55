// A new phone shows the oldest allergy after one page, of a short history and of a long one, and then loads the rest. Prints the times.
// A card that is replaced just before the tab closes works, although all nodes restart before the next block.
//   node new_phone_test.mjs BUILD
import assert from 'node:assert/strict';
import { until } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { DoctorApp, hasOldestAllergy } from './history/doctor_app.mjs';
import { addLaboratory, sendHistory } from './history/laboratory.mjs';
import { RoundTrips } from './round_trips.mjs';
import { networkWith } from './slow_links.mjs';
import { runWithPhones } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('new_phone'));
const [few, many] = sized([100, 800], [200, 2000]); // The first page has 100 records, and a later one 512.
const work = new Map(); // of a sync, by the number of records
const unlock = (card) => net.attemptOf('dr-chen', 'doctor', 'emergency', 'open', '--page', '--card', card, '--reason', '1', ...net.withPin);

/** Takes all records from the mailbox, in round trips and commits that follow the pages. */
async function syncAll(wallet, records) {
  const counter = new RoundTrips();
  const relayed = await networkWith(net, `${wallet}-relayed.json`, (hospital, address) => counter.relay(hospital, address));
  await net.of(wallet, 'patient', 'init', ...relayed, '--relay', 'h1');
  const { output, trips } = await counter.count(net.program, [
    'patient',
    'sync',
    '--stats',
    '--dir',
    net.path(wallet),
    ...net.words,
    '--json',
  ]);
  await net.of(wallet, 'patient', 'init', ...net.where, '--relay', 'h1');
  console.log(`${records} records: a sync takes ${trips} round trips and ${output.commits} commits`);
  assert.equal(output.anchored, records);
  work.set(records, { trips, commits: output.commits });
}

/** Returns the rows that a round without news reads. Such a round stores only its time. */
async function idleRows(tab) {
  const round = async () => (await tab.page.evaluate(() => globalThis.askWorker('sync', '{"stats":true}'))).report;
  const rounds = await until('three rounds have no news', async () => {
    const some = [await round(), await round(), await round()];
    return some.every((one) => one.commits === 1) && some;
  });
  return Math.min(...rounds.map((one) => one.rows_read));
}

/** Returns the recovery code. The old device has emptied the mailbox. */
async function fallIll(wallet, records) {
  const patient = (...args) => net.of(wallet, 'patient', ...args);
  for (const hospital of ['h1', 'h2', 'h3']) await patient('visit', '--hospital', hospital);
  await patient('emergency', 'card', '--out', net.path(`${wallet}.card`));
  await sendHistory(net, (await patient('status', '--offline')).identity, records);
  await syncAll(wallet, records);
  return (await patient('recovery')).code;
}

/** Returns the records of the first round, and the milliseconds from entering the code until the allergy is shown. */
async function recover(tab, code, records) {
  await tab.press('I have a recovery code');
  const [began, seenBefore] = [performance.now(), net.seen.length];
  await tab.enterCode(code);
  // No further round begins while the question about the old phone is open.
  const { report: first } = await tab.firstCall('sync');
  assert(first.loading && first.anchored === 0, 'the first round ends after the first page');
  const requests = net.seen.slice(seenBefore).filter(({ url }) => /relay\?to=(?!ping)/.test(url)).length;
  assert(requests <= 25, `${requests} requests in a row until the first page`);
  await tab.keepOtherDevices();
  const progress =
    records === many && tab.page.getByText(new RegExp(`Loading your records: .* of (${many}|${many.toLocaleString('en')})`)).waitFor();
  await tab.to('Health');
  await Promise.all([progress, tab.link(/^Allergies.*Penicillin/).waitFor()]);
  const ms = Math.round(performance.now() - began);

  const calls = await tab.page.evaluate(() => globalThis.calls);
  const [round, ...later] = calls.slice(calls.findIndex((one) => one.name === 'sync'));
  assert.equal(round.report.records + round.report.records_waiting, records);
  assert(hasOldestAllergy(later.find((one) => one.name === 'summary').report));
  console.log(`${records} records: the allergy after ${ms} ms, of which the first round took ${Math.round(round.ms)} ms`);
  await until('every record is loaded and final', async () => (await tab.lastCall('sync')).report.anchored === records);
  await tab.page.getByText('Loading your records').waitFor({ state: 'detached' });
  return { firstPage: round.report.records, ms, idleRows: await idleRows(tab) };
}

/** Returns a file with the new card's code. */
async function replaceCardAndClose(tab) {
  await tab.to('Emergency');
  const printed = tab.page.locator('.paper-card .hint').first();
  await tab.button('Replace the card').waitFor();
  const before = await tab.page.evaluate(() => globalThis.askWorker('emergency card', '{"offline":true}'));
  await tab.press('Replace the card');
  await tab.confirm('Replace the card');
  const code = await printed.filter({ hasNotText: before.report.code }).innerText();
  await tab.page.close();
  return net.file('new.card', code);
}

addLaboratory(net);
await runWithPhones(net, async (newPhone, wrong) => {
  const [longCode, shortCode] = [await fallIll('pat-a', many), await fallIll('pat-b', few)];
  for (const key of ['trips', 'commits']) assert(work.get(many)[key] - work.get(few)[key] <= 25, `${key}: ${JSON.stringify([...work])}`);
  for (const miner of net.miners) await net.daemon(miner).stop();
  const tab = await Tab.open(net, await newPhone(), wrong);
  const other = await Tab.open(net, await newPhone(), wrong);
  const short = await recover(other, shortCode, few);
  await other.page.close();
  const long = await recover(tab, longCode, many);
  assert.equal(long.firstPage, short.firstPage);
  assert(long.idleRows <= short.idleRows + 100, `an idle round reads ${short.idleRows} rows, and ${long.idleRows} with ${many} records`);
  console.log(`${(many / few).toFixed(0)} times the records take ${(long.ms / short.ms).toFixed(2)} times as long`);

  const [oldCard, newCard] = [net.path('pat-a.card'), await replaceCardAndClose(tab)];
  const meanwhile = await unlock(oldCard);
  assert.equal(meanwhile.status, 0, meanwhile.err);
  await net.down();
  await net.up();
  await until('the new card opens', async () => (await unlock(newCard)).status === 0);
  await DoctorApp.during(net, 'dr-garcia', async (app) => app.firstScreen(await app.unlock(newCard), many));
  const afterwards = await unlock(oldCard);
  assert.notEqual(afterwards.status, 0);
  assert.match(afterwards.err, /card/);
});
