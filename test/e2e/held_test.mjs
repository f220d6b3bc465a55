// A biopsy waits for a clinician or its deadline, and a parent never gets a 16-year-old's confidential test.
//   node held_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { doctor, forTest } from '../../tools/devnet/world.mjs';
import { consent, fetchAll } from './consents.mjs';
import { goToDay, untilPublished, writeNote } from './notes.mjs';
import { Person } from './pages/person.mjs';
import { look } from './wallet/first_run.mjs';
import { runWithPhones, seesRecords } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

process.argv[3] ??= process.env.SCREENSHOTS;
const net = new TownWithWallets(forTest('held'));
net.serveOptions.h1 = [...(net.serveOptions.h1 ?? []), '--hold-days', '3'];
const [biopsy, pregnancy] = ['biopsy-not-for-patient', 'teen-confidential'].map((name) =>
  readFileSync(new URL(`held/${name}.json`, import.meta.url), 'utf8'),
);
const secret = /biopsy|carcinoma|pregnancy test|parents are not told/i;
const asChild = ['--born', `${new Date().getFullYear() - 16}-01-01`, '--representative', 'Ann Lee', '--relationship', 'parent'];
const app = (folder, ...args) => net.of(folder, 'patient', ...args);
const as = (name, command, card, ...args) => net.of(name, 'doctor', command, '--patient', card, ...args);
const invite = (...args) => net.of('h1', 'hospital', 'invite', '--role', 'patient', ...args);
const chartOf = async (name, card) => JSON.stringify(await as(name, 'chart', card));
const summaryOf = (folder) => app(folder, 'sync').then(async () => JSON.stringify(await app(folder, 'summary')));

async function calmHistory(folder) {
  await app(folder, 'sync');
  const history = await app(folder, 'accesses');
  assert.ok(history.complete);
  assert.deepEqual(
    history.accesses.filter((one) => one.concern || !one.signed || one.titles.includes('')),
    [],
  );
  return history;
}

async function learnsNothing(folder) {
  for (const command of ['sync', 'records', 'summary', 'accesses', 'grants', 'offers', 'status']) {
    const { status, json, err } = await net.attemptOf(folder, 'patient', command);
    assert.equal(status, 0, err);
    assert.doesNotMatch(JSON.stringify(json) + err, secret);
  }
}

// Neither a number nor a count may show that a record lies between the parent's two.
async function downloadsShowNoGap(identity) {
  const { records } = await app('parent', 'export', '--out', net.path('all.zip'));
  assert.equal(records, (await app('parent', 'records')).records.length);
  execFileSync('python3', ['-m', 'zipfile', '-e', net.path('all.zip'), net.path('all')]);
  const texts = ['index.html', 'summary.json', 'access-history.json'].map((name) => readFileSync(net.path('all', name), 'utf8'));
  for (const text of [...texts, ...readdirSync(net.path('all', 'records'))]) {
    assert.doesNotMatch(text, /h1[: ]\d+\.\d|opaque/);
    assert.doesNotMatch(text, secret);
  }
  assert.match(texts[2], /read in an emergency[^"]*check-up/);
  const csv = async (...more) => (await net.of('h1', 'hospital', 'log', '--patient', identity, '--csv', ...more)).csv;
  const [, number] = (await csv('--confidential')).match(/(h1:[\d.]+) Confidential/);
  const handed = await csv();
  assert.match(handed, /emergency_read/);
  assert.ok(!handed.includes(number) && !handed.includes('Confidential'), handed);
}

async function onScreens(newPhone, wrong) {
  const phone = await newPhone();
  const tab = await Tab.enrol(net, phone, wrong, (await invite('--known-as', 'Kim Lee', ...asChild)).link);
  await tab.page.evaluate(() => globalThis.askWorker('visit', JSON.stringify({ hospital: 'h4' })));
  await tab.reopen();
  const write = (name, text) => as(doctor, 'write', tab.card, '--patient-name', 'Kim Lee', net.file(name, text));
  assert.match((await write('a.json', biopsy)).warnings.join(), /when a clinician releases it/);
  await write('b.json', pregnancy);
  await as(doctor, 'note', tab.card, '--hold', '--title', 'Tumour board', '--text', 'Carcinoma: to be discussed.');
  await write('Vaccination.txt', 'Tetanus.');
  await tab.sees('Vaccination');
  await tab.sees('Confidential records of patients under 18');
  await look(tab, 'parent');
  await seesRecords(tab, 'Vaccination', 'may release some results later');
  await look(tab, 'records');
  assert.doesNotMatch(await tab.page.evaluate(() => JSON.stringify(globalThis.calls)), secret);

  const author = new Person(await phone.newPage(), wrong, new URL(net.linkOf(doctor)).origin);
  const photograph = async (name) => {
    await author.look();
    if (process.argv[3]) await author.page.screenshot({ path: join(process.argv[3], `${name}.png`), fullPage: true });
  };
  await author.page.goto(net.linkOf(doctor));
  await author.sees('The patient gets it on');
  await photograph('home');
  await author.follow('Kim Lee');
  for (const text of ['Not yet discussed with the patient', 'Confidential: kept from a parent']) await author.sees(text);
  await photograph('chart');
  await author.press('Write a note');
  for (const text of ['unless you tick Sensitive', 'still waits for release']) await author.sees(text);
  await author.page.getByRole('checkbox', { name: /^Sensitive/ }).check();
  await author.page.locator('.form-panel').getByText('A parent can still infer').waitFor();
  await photograph('form');
  await author.press(/^Release$/);
  await photograph('release');
  await author.confirm('Release now');
  await author.page.getByRole('dialog').waitFor({ state: 'detached' });
  await author.page.close();
  await tab.sees('Before you read on');
  await tab.press("Show Kim Lee's records");
  await tab.sees(/biopsy/i);
  assert.doesNotMatch(await tab.page.evaluate(() => JSON.stringify(globalThis.calls)), /Pregnancy test|parents are not told/);
  await tab.page.close();
}

async function aConsentedDoctorReadsMeanwhile() {
  const card = net.path('pat-a', 'card');
  await app('pat-a', 'visit', '--hospital', 'h1');
  await net.write(card, 'c.json', biopsy);
  await as('dr-lee', 'allergy', card, '--substance', 'Latex');
  await learnsNothing('pat-a');
  await fetchAll(net, 'dr-chen', await consent(net, 'dr-chen', 'pat-a', { topics: 'allergies,results', options: ['--follow'] }));
  assert.match(await chartOf('dr-chen', card), /Not yet discussed with the patient \(1\)[^"]*biopsy/i);
  assert.deepEqual((await as('dr-chen', 'held', card)).records, []);
  assert.ok((await calmHistory('pat-a')).opaque_entries > 0);
  await learnsNothing('pat-a');
}

async function aChildTakesOver() {
  const { identity } = await app('parent', 'start', (await invite('--known-as', 'Jo Lee', ...asChild)).invitation);
  const card = net.path('parent', 'card');
  await app('parent', 'emergency', 'card', '--out', net.path('sos'));
  await as('dr-lee', 'allergy', card, '--substance', 'Latex');
  // It is long enough to be uploaded in parts.
  const long = JSON.stringify({ ...JSON.parse(pregnancy), extension: [{ url: 'urn:example:padding', valueString: '0'.repeat(900_000) }] });
  assert.match((await net.write(card, 'd.json', long)).warnings.join(), /kept from a child's representative.*can still infer/);
  const checked = async (name) => (await as(name, 'check', card, net.file('Addendum.txt', 'Positive.'))).hold_warnings.join();
  assert.match(await checked('dr-lee'), /without its label/);
  assert.equal(await checked('dr-chen'), '');
  await writeNote(net, 'dr-lee', 'parent', 'check-up');
  await fetchAll(net, 'dr-chen', await consent(net, 'dr-chen', 'parent', { topics: 'allergies,results', options: ['--follow'] }));
  const consented = await chartOf('dr-chen', card);
  assert.match(consented, /A minor's confidential records are left out/);
  assert.doesNotMatch(consented, secret);

  await net.write(card, 'e.json', biopsy);
  await untilPublished(net, 'h1');
  await eventually('the card works', () => app('parent', 'sync').then((now) => !now.locks_pending && now.not_in_index === 0));
  const emergency = (...args) => net.of('dr-garcia', 'doctor', 'emergency', ...args, ...net.withPin);
  const opened = await emergency('open', '--card', net.path('sos'), '--reason', 'unconscious');
  const read = await emergency('read', '--case', opened.case, '--all', '--out', net.path('seen'));
  assert.match(JSON.stringify(read.summary), /not for a parent or guardian \(1\)[^"]*Pregnancy test/);
  assert.doesNotMatch(JSON.stringify(read.summary), /can still infer/, 'only the writer of such a record is told');
  assert.match(JSON.stringify(read.summary), /Not yet discussed with the patient \(1\)[^"]*biopsy/i);
  await learnsNothing('parent');
  assert.ok((await calmHistory('parent')).accesses.some((one) => one.kind === 'read'));
  await downloadsShowNoGap(identity);

  for (const list of ['records', 'log']) {
    const shown = JSON.stringify(await net.of('h1', 'hospital', list, '--patient', identity));
    assert.match(shown, /Confidential: do not mention/);
    assert.doesNotMatch(shown, secret);
  }

  await net.of('h1', 'hospital', 'represent', '--patient', identity, '--end');
  await app('jo', 'start', (await invite('--patient', identity, '--reason', 'passport shown')).invitation);
  await eventually('the patient has the test', async () => secret.test(await summaryOf('jo')));
  assert.match(JSON.stringify((await app('jo', 'accesses')).accesses), secret);
}

async function theDeadlineReleases() {
  const { opaque_entries } = await calmHistory('pat-a');
  await net.waitForSup(await goToDay(net, 4));
  await eventually('the biopsy arrives', async () => secret.test(await summaryOf('pat-a')));
  const history = await calmHistory('pat-a');
  assert.equal(history.opaque_entries, undefined);
  const reads = history.accesses.filter((one) => secret.test(one.titles.join()));
  for (const one of reads) console.log(`        ${one.sentence}`);
  assert.equal(reads.length, opaque_entries);
  assert.ok(reads.some((one) => one.doctor === 'dr-chen.h2'));
  const chart = await chartOf('dr-chen', net.path('pat-a', 'card'));
  assert.match(chart, secret);
  assert.doesNotMatch(chart, /not yet discussed/i);
}

async function aWithdrawnResultHidesNoOtherRead() {
  const card = net.path('pat-a', 'card');
  const hold = (title) => as('dr-lee', 'note', card, '--hold', '--title', title, '--text', `${title}: to be discussed.`);
  const [misfiled] = (await hold('Misfiled scan')).records;
  await hold('Own scan');
  await fetchAll(net, 'dr-garcia', await consent(net, 'dr-garcia', 'pat-a', { topics: 'all', options: ['--follow'] }));
  await as('dr-lee', 'withdraw', card, '--record', misfiled.place, '--reason', 'Wrong patient');
  await net.waitForSup(await goToDay(net, 8));
  await eventually('the scan arrives', async () => /Own scan/.test(await summaryOf('pat-a')));
  const history = await app('pat-a', 'accesses');
  assert.doesNotMatch(JSON.stringify(history), /Misfiled/);
  const read = history.accesses.find((one) => one.doctor.startsWith('dr-garcia') && /Own scan/.test(one.titles.join()));
  assert.ok(read && !read.concern && read.records.length === 2, JSON.stringify(history.accesses));
  console.log(`        ${read.sentence}`);
}

async function aLateWithdrawalDisclosesTheRead() {
  const { invitation } = await invite('--known-as', 'Sam Lee', ...asChild);
  await app('guardian', 'start', invitation);
  const card = net.path('guardian', 'card');
  const hold = async (title) => (await as('dr-lee', 'note', card, '--hold', '--title', title, '--text', title)).records[0].place;
  await as('dr-lee', 'allergy', card, '--substance', 'Latex');
  const [misfiled, own] = [await hold('Misfiled scan'), await hold('Own scan')];
  await fetchAll(net, 'dr-garcia', await consent(net, 'dr-garcia', 'guardian', { topics: 'all', options: ['--follow'] }));
  await as('dr-lee', 'release', card, '--record', own);
  await eventually('the scan arrives', async () => /Own scan/.test(await summaryOf('guardian')));
  const readAfterSync = async () => {
    await app('guardian', 'sync');
    const { accesses } = await app('guardian', 'accesses', '--offline');
    return accesses.find((one) => one.doctor.startsWith('dr-garcia') && /Own scan/.test(one.titles.join()));
  };
  assert.equal(await readAfterSync(), undefined);
  await as('dr-lee', 'withdraw', card, '--record', misfiled, '--reason', 'Wrong patient');
  assert.deepEqual((await readAfterSync())?.records, [`h1:${own}`]);
}

await runWithPhones(net, async (newPhone, wrong) => {
  for (const step of [
    onScreens,
    aConsentedDoctorReadsMeanwhile,
    aChildTakesOver,
    theDeadlineReleases,
    aWithdrawnResultHidesNoOtherRead,
    aLateWithdrawalDisclosesTheRead,
  ]) {
    await step(newPhone, wrong).then(
      () => console.log(`ok      ${step.name}`),
      (error) => wrong.push(`${step.name}: ${error.stack}`),
    );
  }
});
