// A patient reaches each everyday goal on a phone 360 pixels wide, within a limit of taps and without typing an id. A field
// counts as one tap. Every screen on the way is checked for accessibility and legibility.
//   node goals_test.mjs BUILD [en-GB|zh-CN] [FOLDER]    screenshots go to the folder, or to $PICTURES
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { until } from '../../tools/devnet/patience.mjs';
import { desk, doctor, forTest, profiles, runAndReset } from '../../tools/devnet/world.mjs';
import { addByDeskCode } from './pages/desk_code.mjs';
import { openWithPin } from './pages/emergency.mjs';
import { checkLegibility } from './pages/legibility.mjs';
import { fixture } from './pages/long_history.mjs';
import { markup, Person } from './pages/person.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('goals'));
const [locale = 'en-GB', pictures = process.env.PICTURES] = process.argv.slice(3);
const chinese = JSON.parse(readFileSync(new URL('wallet/goals_chinese.json', import.meta.url), 'utf8'));
const wrong = [];
const phones = [];
let taps = []; // for a field, what was typed
let app, card, code;

// Runs in every page, so that what a helper presses is counted, too.
function reportTaps() {
  const tapped = 'a, button, summary, [type=checkbox], [type=radio]';
  addEventListener('click', ({ isTrusted, target }) => isTrusted && target.closest(tapped) && globalThis.onTap(''), true);
  addEventListener('input', ({ target }) => !target.matches(tapped) && globalThis.onTap(target.type === 'file' ? '' : target.value), true);
}

async function newPhone(link) {
  const phone = await openPhone(net, { locale, profile: net.path(`phone-${phones.length}`) });
  phones.push(phone);
  await phone.exposeFunction('onTap', (typed) => taps.push(typed));
  await phone.addInitScript(reportTaps);
  app = await Tab.open(net, phone, wrong, link);
  if (locale === 'zh-CN') app.words = { ...app.words, ...chinese };
}

async function staff(name) {
  const link = net.linkOf(name);
  const person = Object.assign(new Person(await phones[0].newPage(), wrong, new URL(link).origin), { words: app.words });
  await person.page.goto(link);
  return person;
}

async function goal(name, limit, work) {
  taps = [];
  await work();
  console.log(`${taps.length} of ${limit} taps: ${name}`);
  if (taps.length === 0 || taps.length > limit) wrong.push(`${name} takes ${taps.length} taps, and may take ${limit}`);
  for (const typed of taps) assert.doesNotMatch(typed, /^h\d|^dr-|patient:|[0-9a-f]{16}/, name);
}

async function look(name) {
  const take = (size) => pictures && app.page.screenshot({ path: join(pictures, `${size}-${name}.png`), fullPage: true });
  await app.look();
  await take(100);
  await checkLegibility(app, () => take(200));
}

const main = () => app.page.locator('main');
const badge = () => app.page.locator('nav .count');
const box = (name) => app.page.getByRole('checkbox', { name: app.reads(name) });
const open = (title) => main().locator('a strong').getByText(app.reads(title), { exact: true }).first().click();
const invite = async (...args) => (await net.of('h1', 'hospital', 'invite', '--role', 'patient', ...args)).link;

const inLanguage = (english, inChinese) => (locale === 'zh-CN' ? inChinese : english);
const notice = inLanguage(`We keep records for 30 years. ${markup}`, '病历保存三十年。');
const ownHospital = inLanguage(profiles.h1.name, profiles.h1['name-zh']);

async function isOnFirstScreen(target) {
  await target.waitFor();
  const bottom = await target.evaluate((element) => element.getBoundingClientRect().bottom + scrollY);
  const { height } = await app.page.getByRole('navigation').boundingBox();
  if (bottom > 740 - height) app.note(`${target} ends at ${bottom} pixels`);
}

async function neverSays(pattern) {
  const [found] = pattern.exec(await main().innerText()) ?? [];
  if (found) app.note(`it says ${found}`);
}

async function readHelp(name) {
  await app.link('Help', app.page.getByRole('banner')).click();
  const help = app.page.getByRole('dialog');
  await app.unfold('Privacy notice');
  await help.getByText(notice).waitFor();
  await app.unfold('I have lost my phone');
  await look(name);
  await app.confirm('Close');
}

async function publishNotice() {
  const publish = (content) => net.of('h1', 'hospital', 'publish-privacy-notice', '--file', net.file('privacy.txt', content));
  for (const content of ['%PDF-1.7', ' \n', Buffer.of(0xff, 0xfe, 65, 0)]) await assert.rejects(publish(content), /not plain text/);
  await assert.rejects(publish('x'.repeat(32_769)), /32,?768/);
  assert.equal((await publish('x'.repeat(32_768))).paragraphs[0].length, 32_768);
  const operator = await staff('h1');
  await operator.go('doctors');
  await operator.press('Upload a notice');
  await operator.field(inLanguage('In English', '中文版')).setInputFiles(net.file('privacy.txt', `Invented.\r\n\r\n${notice}\n`));
  await operator.look();
  await operator.reportOf('publish-privacy-notice', () => operator.confirm('Publish'));
  await operator.page.close();
  const read = async (hospital) => (await net.of('pat-a', 'patient', 'privacy-notice', '--hospital', hospital)).paragraphs;
  assert.deepEqual([await read('h1'), await read('h2')], [['Invented.', notice], []]);
  assert.doesNotMatch(await (await fetch(`${net.origin}/chain/hospitals.json`)).text(), /dr-|Grace/);
}

async function welcome() {
  await newPhone(await invite('--known-as', 'Luna McCullough', '--born', '2008-11-06'));
  await publishNotice();
  await readHelp('help-welcome');
}

async function begin() {
  await goal('set up the app', 4, async () => {
    await look('welcome');
    await app.choosePassword();
    await app.button('I have kept it').waitFor();
    await look('recovery-sheet');
    assert.deepEqual([await main().locator('.main').count(), await main().getByRole('heading').count()], [1, 1]);
    code = await app.confirmCode();
    await app.button('Make my emergency card').waitFor();
  });
  await look('first-card');
  await app.finishSetup();
  card = await app.showCard();
  for (const tab of ['Health', 'Sharing', 'Emergency', 'Account', 'Home']) {
    await app.to(tab);
    await app.heading(await app.page.locator('nav [aria-current] span').first().innerText()).waitFor();
    await look(`empty-${tab}`);
  }
  await app.to('Emergency');
  await app.press('Make my emergency card');
  await app.page.locator('.paper-card').waitFor();
}

// Synthea's 23 visits, a sensitive diagnosis, a letter that mentions it, an allergy and a photo.
async function writeRecords() {
  await net.call('emr', 'import', fileURLToPath(fixture), '--out', net.path('history'));
  await net.of('dr-lee', 'doctor', 'write', '--patient', card, '--emr', net.path('history'));
  const subject = { reference: 'Patient/1' };
  await net.write(
    card,
    'condition.json',
    JSON.stringify({ resourceType: 'Condition', meta: { security: [{ code: 'R' }] }, subject, code: { text: 'Depression' } }),
  );
  await net.write(
    card,
    'allergy.json',
    JSON.stringify({ resourceType: 'AllergyIntolerance', patient: subject, code: { text: 'Penicillin' }, criticality: 'high' }),
  );
  const potassium = {
    resourceType: 'Observation',
    status: 'final',
    subject,
    code: { text: 'Potassium' },
    effectiveDateTime: new Date(Date.now() - 86_400_000).toISOString(),
    valueQuantity: { value: 5.9, unit: 'mmol/L' },
    interpretation: [{ coding: [{ system: 'http://terminology.hl7.org/CodeSystem/v3-ObservationInterpretation', code: 'H' }] }],
  };
  await net.write(card, 'potassium.json', JSON.stringify(potassium));
  await net.write(card, 'School letter.txt', 'Absent because of depression.\n');
  await net.write(card, 'Rash.png', readFileSync(new URL('../../web/icon.png', import.meta.url)));
}

async function read() {
  await app.page.goto(`${net.origin}/wallet/`);
  await look('unlock');
  await readHelp('help-locked');
  await goal('unlock', 2, () => app.unlock().then(() => app.isOpen()));
  await app.sees('Rash');
  await look('home-new');
  await readHelp('help');
  await goal('open a photo', 2, async () => {
    await app.to('Health');
    await look('health');
    await app.follow('Rash');
    await app.page.waitForFunction(() => document.querySelector('.content img')?.naturalWidth > 0);
  });
  await look('photo');
  await app.to('Home');
  await app.sees('School letter');
  await app.seesNoMore('Rash');
  await app.press('Mark all as read');
  await app.sees('You have no new records');
  await goal('see weight over time', 3, async () => {
    await app.to('Health');
    await open('Test results');
    await look('results');
    await isOnFirstScreen(app.link('Potassium'));
    await neverSays(/\d score|\.\d+ mmHg/);
    await open('Weight');
    await look('weight');
    await neverSays(/\d{4}-\d\d-\d\d/);
  });
  assert.equal(await app.page.locator('.trend circle').count(), 15);
  await app.to('Health');
  for (const word of ['blood', 'sinus', 'otitis', 'weight', 'vaccin', '体重', 'hemoglobin']) {
    await app.fill('Search your records', 'xylophone');
    await main().locator('.empty').waitFor();
    await app.fill('Search your records', word);
    await main().locator('a[href*="/records/"] .contents').first().waitFor();
  }
  await look('search');
  await main().locator('a[href*="/records/"]').first().click();
  await main().locator('.record').waitFor();
  await look('record');
  assert.equal(await main().locator('button, a.button').count(), 1);
  await box('Show medical names').check();
  await app.sees('MCV [Entitic volume]');
}

async function confirm(purpose, button = 'Share these records') {
  await app.press(button);
  await app.sees('You can take it back at any time.');
  return until('the doctor has the grant', async () => (await net.grantsFor(purpose))[0]);
}

async function share() {
  await app.to('Home');
  await net.ask(card, 'blood tests', ['--topics', 'results,problems']);
  await badge().waitFor();
  await look('home-request');
  let asked, all;
  await app.follow('Answer');
  await app.press('Choose records');
  await app.sees(inLanguage('it names Depression', '其中提到的“Depression'));
  const ticks = await Promise.all([/sinusitis/i, /^Depression/].map((name) => box(name).first().isChecked()));
  assert.deepEqual(ticks, [true, false]);
  await neverSays(/Order \(completed\)/);
  await look('request-choosing');
  await app.to('Home');
  await goal('grant what was asked for', 2, async () => {
    await app.follow('Answer');
    await app.sees(inLanguage('1 record is left out', '另有 1 份病历'));
    await isOnFirstScreen(app.button('Choose records'));
    await look('request');
    asked = await confirm('blood tests');
  });
  await look('granted');
  await app.to('Home');
  await net.ask(card, 'a second opinion');
  await goal('grant all visits', 3, async () => {
    await app.follow('Answer');
    await isOnFirstScreen(app.button('Choose records'));
    await box('Select all').check();
    await app.sees(inLanguage('2 records are left out', '另有 2 份病历'));
    await look('request-without-topics');
    all = await confirm('a second opinion');
  });
  assert.equal(all.records.length, (await app.lastCall('status')).report.records - 2, 'all but the two sensitive records');
  assert(asked.records.length < all.records.length / 2);
  await net.fetch(asked, 'read');
  await goal('see that the doctor read', 1, () => app.to('Sharing').then(() => app.sees('Last read')));
  assert.equal(await main().locator('.card').count(), 1);
  await look('sharing');
  await chooseWithoutRequest();
  await app.to('Home');
  await goal('stop sharing', 2, async () => {
    await app.to('Sharing');
    await app.press('Stop sharing');
    await app.sees('can no longer read it.');
  });
  await look('stopped');
  for (const grant of [asked, all]) assert.match((await net.fetch(grant, 'too late')).err, /grant_revoked/);
}

async function chooseWithoutRequest() {
  await open('Share with a doctor');
  await app.unfold('Choose by topic or period');
  await box(new RegExp(`^${app.reads('Documents')}$`)).check();
  const ticks = () => Promise.all([/^Rash/, /^School letter/, /^Depression/].map((name) => box(name).isChecked()));
  assert.deepEqual(await ticks(), [true, false, false]);
  await look('give');
  await box('Select all').check();
  assert.deepEqual(await ticks(), [true, false, false]);
  await app.press('School letter');
  await app.sees('Absent because of');
  await look('preview');
  await app.press('Close');
}

async function emergency() {
  await app.to('Emergency');
  await app.sees('Emergency access is set up.');
  await look('emergency');
  const photo = net.file('card.png', await app.page.locator('.paper-card .qr').screenshot());
  await app.to('Home');
  const onDuty = await staff(doctor);
  await goal('a doctor opens the records in an emergency, with the PIN', 5, async () => {
    await onDuty.link('Emergency', onDuty.page.getByRole('navigation')).click();
    await onDuty.page.locator('.either input[type=file]').setInputFiles(photo);
    await onDuty.sees('The emergency card is enough.');
    await onDuty.page.getByRole('radio', { name: onDuty.reads('Unconscious') }).check();
    await openWithPin(onDuty, net.pin);
    await onDuty.sees('Penicillin');
  });
  await onDuty.page.close();
  await app.sees('records in an emergency');
  assert.deepEqual([await main().locator('.card').count(), await badge().innerText()], [1, '1']);
  await look('home-emergency');
  await goal('report the emergency', 3, async () => {
    await app.press('Report it');
    await app.fill('What was wrong?', 'I was awake.');
    await look('report');
    await app.press('Send to the hospital');
    await app.sees('has not answered yet');
  });
  await badge().waitFor({ state: 'detached' });
  const { disputes } = await net.of(desk, 'hospital', 'disputes');
  assert(disputes.length === 1 && disputes[0].records.length > 20, JSON.stringify(disputes));
  const clerk = await staff(desk);
  await goal('the front desk answers', 3, async () => {
    await clerk.press('Answer');
    await clerk.fill('Your answer', 'You had fainted.');
    await clerk.press('Send the answer');
    await clerk.sees('Answered disputes (1)');
  });
  await clerk.page.close();
  await app.sees('You had fainted.');
  assert.deepEqual([await main().locator('.good').count(), await badge().innerText()], [0, '1']);
  await look('home-answer');
  await app.press('Mark as read');
  await app.seesNoMore('You had fainted.');
}

async function addHospital() {
  await goal('add a hospital with a pasted code', 6, async () => {
    await app.follow('Add a hospital');
    await addByDeskCode(net, app, desk);
  });
  await until('the app has two hospitals', async () => (await app.lastCall('status')).report.hospitals.length === 2);
}

async function otherScreens() {
  for (const tab of ['Health', 'Sharing', 'Emergency', 'Account']) {
    await app.to(tab);
    await look(`later-${tab}`);
    const addresses = await main()
      .locator('.page > .menu a')
      .evaluateAll((links) => links.map((one) => one.hash));
    assert(addresses.length >= 3);
    if (tab === 'Account') await neverSays(new RegExp(ownHospital));
    for (const address of addresses) {
      await app.page.goto(`${net.origin}/wallet/${address}`);
      await look(address.slice(2).replace('/', '-'));
    }
  }
}

async function receipt() {
  await app.to('Health');
  await goal('save and check a receipt', 4, async () => {
    await app.follow('School letter');
    await app.unfold('More actions');
    await app.saves(() => app.press('Save a receipt'));
    const [checker] = await Promise.all([phones[0].waitForEvent('page'), app.follow('Check this receipt')]);
    await checker.locator('.notice.good', { hasText: app.reads('The record is unchanged') }).waitFor();
    await checker.getByText(inLanguage(`Stored at ${ownHospital}`, `存入${ownHospital}`)).waitFor();
    if (pictures) await checker.screenshot({ path: join(pictures, '100-receipt.png') });
    await checker.close();
  });
  await look('more-actions');
}

async function replaceCard() {
  await app.to('Emergency');
  const printed = main().locator('.paper-card').getByText(/^sos:/);
  const before = await printed.innerText();
  await app.press('Replace the card');
  await look('replace-card');
  await app.confirm('Replace the card');
  await printed.filter({ hasNotText: before }).waitFor();
  await look('new-card');
  await app.sees('Emergency access is set up.');
}

async function openPdf() {
  await net.write(card, 'Discharge letter.pdf', '%PDF-1.4\n%%EOF\n');
  await app.to('Home');
  await goal('open a PDF', 2, async () => {
    await app.follow('Discharge letter');
    const { path } = await app.saves(() => app.press('Open the PDF'));
    assert.match(readFileSync(path, 'utf8'), /^%PDF/);
  });
  await look('pdf');
}

async function offline() {
  const noNetwork = () => Promise.reject(new Error('no network'));
  await net.whileMeddling(noNetwork, async () => {
    await app.page.goto(`${net.origin}/wallet/`);
    await app.field('Your password').waitFor();
    await readHelp('help-offline');
    await app.unlock();
    await main().locator('.app-news .notice').first().waitFor();
    await app.to('Health');
    await app.sees('Penicillin');
    await app.to('Emergency');
    await isOnFirstScreen(main().locator('.paper-card .qr'));
    await look('offline');
    await app.unfold('No connection to a hospital. Records and changes may be delayed.');
    await main().locator('.app-news details .notice').waitFor();
    assert.equal(await main().locator('.app-news .notice').count(), 1);
  });
}

async function shareMedicinesForAYear() {
  await app.reopen();
  card = await app.showCard();
  const as = (who, ...args) => net.of(who, 'doctor', ...args, '--patient', card);
  const prescribe = (medicine) => as('dr-lee', 'prescribe', '--medicine', medicine, '--dosage', '5 mg daily');
  await prescribe('Warfarin');
  await app.to('Home');
  await app.sees('Warfarin');
  await net.ask(card, 'anticoagulation', ['--topics', 'medicines', '--hours', '8760']);
  await app.follow('Answer');
  await isOnFirstScreen(app.button('Share these and new ones'));
  await look('request-following');
  await app.press('Share these and new ones');
  await app.button('Share no new records from these hospitals').waitFor();
  await look('other-hospitals');
  await confirm('anticoagulation', 'Tell these hospitals what to look for');
  await prescribe('Apixaban');
  await as('dr-lee', 'stop', '--entry', 'Warfarin', '--reason', 'bleeding');
  await until('the other doctor has the current list', async () => {
    const current = (await as(doctor, 'chart')).summary.medicines.map((one) => one.text).join();
    return /Apixaban/.test(current) && !/Warfarin/.test(current);
  });
  await app.to('Home');
  await app.sees('Apixaban');
  await app.sees(/(stopped|停药).*Warfarin/);
  await app.press('Mark all as read');
  await app.sees('You have no new records');
}

// A failed step leaves the others to run.
async function attempt(step) {
  try {
    await step();
  } catch (error) {
    wrong.push(`${step.name}: ${error.stack}\n${(await app.page.innerText('body')).slice(0, 2000)}`);
    console.log(`FAILED  ${step.name}: ${error.message.slice(0, 300)}`);
    await app.page.keyboard.press('Escape');
    if (step !== welcome) await app.reopen();
  }
}

async function emergencyCode() {
  await app.to('Emergency');
  return main().locator('.paper-card').getByText(/^sos:/).innerText();
}

async function hasWholeHistory() {
  await app.page.goto(`${net.origin}/wallet/#/sharing/history`);
  await app.sees('records in an emergency');
  await app.sees('blood tests');
}

async function recover(way, name) {
  await app.press(way);
  await look(name);
  await app.enterCode(code);
  await app.button('No, keep my other devices').waitFor();
  await look(`${name}-devices`);
  await app.keepOtherDevices();
}

async function comeBack() {
  const before = await emergencyCode();
  const { identity } = (await app.lastCall('status')).report;
  const hasRecords = () => app.to('Health').then(() => app.sees('Apixaban'));
  await phones[0].close();
  await newPhone();
  await goal('recover on a new phone', 5, () => recover('I have a recovery code', 'new-phone'));
  assert.equal(await emergencyCode(), before);
  await hasWholeHistory();
  await hasRecords();
  await app.to('Home');
  await app.sees('You have no new records');
  await app.page.reload();
  await goal('get in after forgetting the password', 5, () => recover('I forgot my password', 'forgotten-password'));
  await hasRecords();
  await phones[1].close();
  await newPhone(await invite('--patient', identity, '--reason', 'passport shown'));
  await goal('get in after losing the code, too', 7, async () => {
    await app.choosePassword();
    await app.writeCodeDown();
    await hasRecords();
  });
  await app.to('Home');
  await app.sees('records in an emergency');
  await look('home-readmitted');
  await hasWholeHistory();
}

await runAndReset(net, async () => {
  await net.settle();
  try {
    for (const step of [welcome, begin, writeRecords, read, share, emergency, addHospital, receipt, openPdf]) await attempt(step);
    for (const step of [otherScreens, replaceCard, offline, shareMedicinesForAYear, comeBack]) await attempt(step);
    assert.equal(wrong.length, 0);
  } catch (error) {
    for (const page of phones.flatMap((one) => one.pages())) console.error(await page.innerText('body'));
    console.error([...new Set(wrong)].join('\n'));
    throw error;
  } finally {
    await Promise.all(phones.map((one) => one.close()));
    net.proxy.closeAllConnections();
  }
});
