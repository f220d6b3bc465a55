// The chart is one click from the EHR: searches by record number, a SMART launch in a window and in a frame, and single sign-on.
// The provider and the EHR are npm's oidc-provider (tools/test_ehr.mjs).
//   [LOCALE=zh-CN] node ehr_launch_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { HospitalWithEhr } from './ehr/hospital.mjs';
import {
  linksEnd,
  readerBesideThePassphrase,
  sharedComputer,
  withoutAnEhr,
  wrongLaunches,
  wrongLinks,
  wrongSettings,
} from './ehr/refusals.mjs';
import { readAfterWrite, searchByNumber } from './ehr/searches.mjs';
import { Person } from './pages/person.mjs';

const net = new HospitalWithEhr(forTest('ehr-launch'));
const locale = process.env.LOCALE ?? 'en-GB';
const wrong = [];
let browser;

// A computer on the ward, with the EHR open.
class Workstation {
  static async open() {
    const person = await Person.open(browser, net.ehr.issuer, [], { width: 1280, locale });
    const app = person.page.frameLocator('iframe[name=app]');
    person.page.on('pageerror', (error) => wrong.push(`${error.name}: ${error.message}`));
    return Object.assign(new Workstation(), { person, ehr: person.page, app });
  }

  // Returns the person at the window that a click opens.
  async inNewWindow(link) {
    const [page] = await Promise.all([this.ehr.context().waitForEvent('page'), link.click()]);
    const person = Object.assign(new Person(page, [], net.portal), { words: this.person.words });
    person.note = (what) => what.startsWith(`it asks ${net.ehr.issuer}`) || wrong.push(`${page.url()}: ${what}`);
    return person;
  }
  inWindow(patient) {
    return this.inNewWindow(this.ehr.getByRole('link', { name: `${patient} in a window`, exact: true }));
  }
  async inFrame(patient, text) {
    await this.ehr.getByRole('link', { name: `${patient} in the frame`, exact: true }).click();
    await this.frameShows(text);
  }
  frameShows(text) {
    return this.app.locator('main').getByText(this.person.reads(text)).first().waitFor();
  }
  frameLink(name) {
    return this.person.link(name, this.app).first();
  }
  close() {
    return this.ehr.context().close();
  }
}

async function picture(page, name) {
  if (process.argv[3]) await page.screenshot({ path: join(process.argv[3], `${locale}-${name}.png`) });
}
async function look(person, name) {
  await person.look();
  await picture(person.page, name);
}
async function signIn(person) {
  await person.fill('Your name here', 'dr-lee');
  await person.fill('Your passphrase', net.passphrase);
  await person.page.keyboard.press('Enter');
}
async function showsOnly(person, folder, allergy, other) {
  await person.sees(allergy);
  assert.equal(person.page.url(), `${net.portal}/chart#/patients/${encodeURIComponent(net.identities[folder])}`);
  assert.equal(await person.page.getByText(other).count(), 0);
}

// Enter is pressed before the answer is there, as a barcode reader does.
async function searchingTheList(doctor) {
  const enter = async (text) => {
    await doctor.go('patients');
    await doctor.fill('Find a patient', text);
    await doctor.page.keyboard.press('Enter');
  };
  const born = await doctor.page.evaluate((tag) => new Date(1961, 4, 14).toLocaleDateString(tag, { dateStyle: 'medium' }), locale);
  for (const text of ['Vik Nora', born, '1961-05-14', '1961', '7007']) {
    await enter(text);
    await doctor.page.waitForURL(`${net.portal}/#/patients/${encodeURIComponent(net.identities.nora)}`);
    await doctor.sees('Penicillin');
  }
  for (const text of ['1961-05-15', 'pat']) {
    await enter(text);
    await doctor.sees('No patient matches.');
  }
  await enter('7009');
  await doctor.page.waitForURL(`${net.portal}/#/number/7009`);
}

async function withThePassphrase() {
  const ward = await Workstation.open();
  await ward.inFrame('nora', 'Sign in to see this chart');
  assert.equal(await ward.app.locator('input').count(), 0);
  await picture(ward.ehr, 'frame-without-sign-on');
  const first = await ward.inNewWindow(ward.frameLink('Open in a new window'));
  await signIn(first);
  await showsOnly(first, 'nora', 'Penicillin', 'Latex');
  await showsOnly(await ward.inWindow('omar'), 'omar', 'Latex', 'Penicillin');

  // An ordinary link from another site opens its chart.
  const chart = `${net.portal}/#/patients/${encodeURIComponent(net.identities.nora)}`;
  await ward.ehr.evaluate(
    (href) => document.body.prepend(Object.assign(document.createElement('a'), { href, target: '_blank', text: 'chart' })),
    chart,
  );
  const linked = await ward.inNewWindow(ward.ehr.getByRole('link', { name: 'chart', exact: true }));
  await linked.sees('Penicillin');
  assert.equal(linked.page.url(), chart);

  await searchingTheList(linked);
  await linked.go('patients');
  await linked.fill('Find a patient', '７００８');
  await look(linked, 'list');
  await linked.press('Look up this record number');
  await linked.sees('Latex');
  await ward.close();
}

async function linking() {
  const ward = await Workstation.open();
  const lee = await ward.inWindow('nora');
  await lee.sees('To read charts without your passphrase next time, sign in, choose your name, and link your hospital account.');
  await signIn(lee);
  await lee.sees('Penicillin');
  await lee.page.locator('a.who').click();
  await lee.unfold('Link your hospital account');
  await lee.fill('Your passphrase', net.passphrase);
  await look(lee, 'link');
  await lee.press("Continue to the hospital's sign-in");
  await lee.sees('Practitioner lee');
  await look(lee, 'confirm');
  await lee.press('Yes, link it');
  await lee.button('Unlink').waitFor();
  await lee.press('Sign out');
  await lee.link('Doctors: use single sign-on').waitFor();
  await look(lee, 'sign-in');
  await lee.page.goto('about:blank');
  await lee.page.goto(`${net.portal}/#/number/7008`);
  await lee.link('Doctors: use single sign-on').click();
  await lee.sees('Latex');
  await ward.close();
}

async function oneClick() {
  const ward = await Workstation.open();
  const reads = () => net.ehr.requests.filter((path) => path.startsWith('/fhir/Patient/')).length;
  const before = reads();
  await ward.inFrame('nora', 'Penicillin');
  assert.equal(reads(), before + 1);
  await picture(ward.ehr, 'frame');
  await ward.inFrame('omar', 'Latex');
  assert.equal(await ward.app.getByText(/Penicillin|Nora/).count(), 0);
  assert.equal(await ward.app.getByRole('navigation').count(), 0);

  // Both windows begin before either has a cookie.
  const context = ward.ehr.context();
  const pages = await Promise.all([context.newPage(), context.newPage()]);
  await Promise.all(['nora', 'omar'].map((patient, i) => pages[i].goto(net.ehr.launchUrl(patient))));
  const [nora, omar] = pages.map((page) => Object.assign(new Person(page, wrong, net.portal), { words: ward.person.words }));
  await showsOnly(nora, 'nora', 'Penicillin', 'Latex');
  await showsOnly(omar, 'omar', 'Latex', 'Penicillin');
  await nora.page.reload();
  await showsOnly(nora, 'nora', 'Penicillin', 'Latex');
  await look(nora, 'window');
  const stored = JSON.stringify([await context.cookies(), await nora.page.evaluate(() => [{ ...localStorage }, { ...sessionStorage }])]);
  for (const patient of ['nora', 'omar']) assert.ok(!stored.includes(/:(\w+)/.exec(net.identities[patient])[1]), stored);
  await Promise.all(pages.map((page) => page.close()));

  await ward.frameLink('Add files').click();
  await ward.frameShows('This needs your passphrase');
  await picture(ward.ehr, 'frame-needs-passphrase');
  const writer = await ward.inNewWindow(ward.frameLink('Continue in a new window'));
  await signIn(writer);
  await writer.sees('Latex');
  await writer.page.locator('.toolbar button.main').click();
  await writer.page.locator('.workspace textarea').first().waitFor();
  await writer.press('Sign out');
  await writer.sees('Sign in to the staff portal');
  await ward.inFrame('nora', 'Penicillin');

  net.ehr.faults = { isUnsigned: true };
  await ward.inFrame('omar', locale === 'zh-CN' ? 'ID 令牌没有签名' : 'the ID token is not signed');
  net.ehr.faults = {};
  assert.equal(await ward.app.getByText('Penicillin').count(), 0);
  await picture(ward.ehr, 'frame-refusal');
  await ward.close();
}

async function otherOutcomes() {
  const ward = await Workstation.open();
  for (const [patient, title] of [
    ['not-joined', 'This patient has not joined here'],
    ['other-birth-date', 'The date of birth differs'],
    ['twin', 'The name differs'],
    ['no-birth-date', 'The EHR has no date of birth'],
    ['other-system', 'This record number is not recognised'],
    ['no-name', 'Is this the same patient?'],
    ['married', 'Is this the same patient?'],
    ['ines', 'This patient has not shared any records'],
  ]) {
    const lee = await ward.inWindow(patient);
    await lee.sees(title);
    assert.equal(await lee.page.getByText(/Penicillin|Peanut/).count(), 0);
    assert.equal(await lee.page.locator('main a[href^="#/emergency/open"]').count(), 1);
    await look(lee, patient);
    if (patient === 'no-birth-date') await lee.sees('7007');
    if (patient === 'married') await lee.press('Yes, open the chart').then(() => lee.sees('Penicillin'));
    if (patient === 'ines') await askAfterSingleSignOn(lee);
    await lee.page.close();
  }
  await ward.close();
}

async function askAfterSingleSignOn(lee) {
  await lee.page.locator('input[type=file]').setInputFiles(net.path('ines', 'card'));
  await lee.page.locator('.offer a[href$="/ask"]').click();
  await lee.reportOf('ask', () => lee.page.locator('.tab-ask form button.main').click());
  const { question } = await until('the patient has the request', async () => {
    await net.of('ines', 'patient', 'sync');
    return (await net.of('ines', 'patient', 'requests')).requests[0];
  });
  await net.of('ines', 'patient', 'grant', '--question', question, '--records', '1.1');
  await lee.press('Read now');
  await lee.sees('Peanut');
}

async function step(work) {
  await work(net);
  console.log(`ok      ${work.name}`);
}

await runAndReset(net, async () => {
  await net.settle();
  await step(wrongSettings);
  await step(searchByNumber);
  await step(readAfterWrite);
  browser = await openBrowser();
  try {
    await step(withThePassphrase);
    await net.restartWithPipe({ 'single-sign-on': 'yes' });
    for (const work of [linking, oneClick, otherOutcomes]) await step(work);
  } catch (error) {
    for (const page of browser.contexts().flatMap((one) => one.pages()))
      for (const frame of page.frames()) console.error(frame.url(), await frame.innerText('body'));
    throw error;
  } finally {
    await browser.close();
  }
  for (const work of [wrongLinks, wrongLaunches, readerBesideThePassphrase, sharedComputer, linksEnd, withoutAnEhr]) await step(work);
  assert.deepEqual(wrong, []);
  await net.down();
});
