// Two clerks, a privacy officer, a doctor and a patient with two phones, in Chromium: orders, the staff log, and their cost in clicks.
//   node staff_pages_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { markup, Person } from './pages/person.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

// What release 0.2.0 takes, from Today.
const releasedClicks = { invitation: 2, readmission: 5 };
const passphrase = 'four words nobody guesses';

class TownWithPortal extends TownWithWallets {
  get portal() {
    return `127.0.0.1:${this.port + 47}`;
  }
  start(name, more) {
    if (name !== 'h1') return super.start(name, more);
    const places = ['--pages', this.portal, '--door', `127.0.0.1:${this.port + 48}`, '--door-url', this.origin];
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), ...places, '--json', ...this.words], more);
  }
}

const net = new TownWithPortal(forTest('staff-pages'));
const wrong = []; // what no page may do
const browsers = [];
const rowsOf = (person, table) => person.page.getByRole('table', { name: table, exact: true }).locator('tbody tr');
let ann, ben, mei, rosa;

async function look(person, name) {
  await person.look();
  const pictures = process.argv[3] ?? process.env.PICTURES;
  if (pictures) await person.page.screenshot({ path: join(pictures, `${name}.png`), fullPage: true });
}

async function lookInBothLanguages(person, name) {
  const size = person.page.viewportSize();
  await look(person, name);
  await person.page.setViewportSize({ ...size, width: 360 });
  await person.press('中文');
  await person.button('English').waitFor();
  await look(person, `${name}-zh`);
  await person.press('English');
  await person.page.setViewportSize(size);
}

async function signIn(name, fullName, role) {
  const account = ['--name', name, '--full-name', fullName, '--role', role, '--new-passphrase-file', net.file('words', passphrase)];
  await net.call('hospital', 'clerk', '--dir', net.path('h1'), ...account);
  const person = await Person.open(browsers[0], `http://${net.portal}`, wrong, { width: 1280 });
  await person.page.locator('input').first().fill(name);
  await person.page.locator('input[type=password]').fill(passphrase);
  await person.page.keyboard.press('Enter');
  await person.page.locator('nav').waitFor();
  person.page.on('response', (one) => one.status() === 403 && person.note(`it asks for ${one.url()}, which the role forbids`));
  await person.page.reload();
  await person.page.evaluate(() => addEventListener('pointerdown', () => ++globalThis.clicks, true));
  return person;
}

async function clicksFromToday(person, work) {
  await person.go('today');
  await person.page.evaluate(() => Object.assign(globalThis, { clicks: 0 }).clicks);
  await work();
  return person.page.evaluate(() => globalThis.clicks);
}

async function newPhone() {
  browsers.push(await openPhone(net, { profile: net.path(`phone-${browsers.length}`) }));
  return browsers.at(-1);
}

async function openPatient(person) {
  await person.to('Patients');
  await person.link('Rosa Marin', rowsOf(person, 'Patients')).click();
}

async function orderReadmission(reason) {
  await openPatient(ann);
  await ann.follow('Invite again');
  await ann.fill('How did you check their identity', reason);
  await ann.field('is here in person').check();
  const { link } = await ann.reportOf('invite', () => ann.press('Make the invitation'));
  await ann.sees('Waiting for approval');
  return link;
}

async function openOrder(person, kind) {
  await person.go('today');
  await person.follow(`Review order: ${kind}`);
  await person.sees('What changes');
}

async function firstInvitation() {
  await net.settle();
  ann = await signIn('ann', 'Ann Okoro', 'clerk');
  ben = await signIn('ben', 'Ben Sato', 'clerk');
  mei = await signIn('mei', 'Mei Lin', 'privacy-officer');
  let link;
  const clicks = await clicksFromToday(ann, async () => {
    await ann.follow('Invite a patient');
    await ann.fill("Patient's name", 'Rosa Marin');
    await ann.fill('Born', '1948-01-31');
    ({ link } = await ann.reportOf('invite', () => ann.press('Make the invitation')));
  });
  assert.equal(clicks, releasedClicks.invitation);
  rosa = await Tab.enrol(net, await newPhone(), wrong, link);
  await net.write(rosa.card, 'Clinic letter.txt', 'All is well.\n');
  await net.ask(rosa.card, 'a second opinion', ['--topics', 'documents']);
  await rosa.follow('Answer');
  await rosa.press('Share these records');
  await net.fetch(await until('the doctor has the grant', async () => (await net.grantsFor('a second opinion'))[0]), 'read');
  await rosa.to('Home');
}

async function whatAClerkIsOffered() {
  assert.deepEqual(await ann.page.locator('nav a').allInnerTexts(), ['Today', 'Patients', 'Doctors', 'Records']);
  await ann.to('Doctors');
  await ann.button('New PIN').first().waitFor();
  assert.deepEqual([...new Set(await ann.page.locator('main :is(button, a.button)').allInnerTexts())], ['Invite a doctor', 'New PIN']);
  await ann.go('log', 'staff');
  await ann.sees('Your role does not allow this');
}

async function objection() {
  const link = await orderReadmission(markup);
  await rosa.sees('move your records to another phone');
  await rosa.sees('Entered by Ann Okoro');
  await rosa.page.locator('nav .count').getByText('1').waitFor();
  await lookInBothLanguages(rosa, 'home-order');
  await openOrder(ann, 'Re-admission');
  assert.deepEqual(await ann.page.locator('main button').allInnerTexts(), ['Cancel the order']);
  await openOrder(ben, 'Re-admission');
  await rosa.press('I object');
  await rosa.sees('The hospital has your objection');
  await ben.sees("The patient's app objected");
  await ben.press('Approve');
  await ben.sees('Look into the objection first');
  await lookInBothLanguages(ben, 'order-objected');
  await mei.go('today');
  await rowsOf(mei, 'Pending orders').getByText('Objection').waitFor();
  await mei.link('Rosa Marin', rowsOf(mei, 'Staff log').filter({ hasText: 'Re-admission: code for a new app' }).first()).waitFor();
  await lookInBothLanguages(mei, 'today-officer');
  await ben.press('Reject');
  await ann.sees('Cancelled');
  await rosa.sees('Requested change cancelled');
  await assert.rejects(net.of('stranger', 'patient', 'start', link), /expired/);
}

async function readmission() {
  let link;
  const ordering = await clicksFromToday(ann, async () => {
    link = await orderReadmission('passport shown; phone lost');
  });
  await look(ann, 'code-waits');
  await rosa.page.context().close();
  rosa = await Tab.open(net, await newPhone(), wrong, link);
  await rosa.sees("Waiting for the hospital's approval");
  await lookInBothLanguages(rosa, 'phone-waits');
  const approving = await clicksFromToday(ben, async () => {
    await ben.link('Review order').waitFor();
    await look(ben, 'today-clerk');
    await ben.follow('Review order');
    await ben.sees('passport shown; phone lost');
    await ben.press('Approve');
  });
  console.log(`a re-admission takes ${ordering} + ${approving} clicks`);
  assert.ok(ordering + approving <= releasedClicks.readmission + 3);
  await ann.sees('Approved');
  await rosa.choosePassword();
  await rosa.writeCodeDown();
  await rosa.sees('Make a new emergency card');
  await rosa.sees('read 1 record');
  await look(rosa, 'home-readmitted');
  await rosa.follow('read 1 record');
  await rosa.unfold('What staff at');
  await rosa.page.locator('li', { hasText: 'Re-admission: records moved' }).getByText('Ann Okoro').waitFor();
  await rosa.field('Also show what they looked at').check();
  await rosa.sees('Viewed the titles of records');
  await lookInBothLanguages(rosa, 'history');
  await rosa.to('Home');
}

async function whoReadmitted() {
  const clicks = await clicksFromToday(mei, async () => {
    await openPatient(mei);
    await rowsOf(mei, 'Staff log').filter({ hasText: 'Re-admission: records moved' }).getByText('Ann Okoro').waitFor();
    await rowsOf(mei, 'Staff log').filter({ hasText: 'change approved' }).getByText('Ben Sato').waitFor();
  });
  assert.equal(clicks, 2);
  await look(mei, 'patient-officer');
  await mei.follow('Staff log');
  await lookInBothLanguages(mei, 'staff-log');
  await mei.reportOf('staff-log', () => mei.fill('Sign-in name', 'ben'));
  await mei.seesNoMore('Ann Okoro');
  const csv = readFileSync((await mei.saves(() => mei.press('Export CSV'))).path, 'utf8');
  assert.match(csv, /Ben Sato.*approve.*Rosa Marin/);
  assert.doesNotMatch(csv, /Ann Okoro/);
}

async function undoneErasure() {
  await openPatient(ann);
  await ann.press('Erase Clinic letter');
  await ann.fill('On whose order', 'order of a court');
  await ann.confirm('Go on');
  await ann.field('I have the order before me').check();
  await ann.sees('they may still see its title and keywords');
  await look(ann, 'erasing');
  await ann.confirm('Hide and request erasure');
  await ann.sees('Without approval, it comes back');
  await ann.confirm('Close');
  await ann.sees('Hidden for erasure');
  await look(ann, 'patient-clerk');
  await rosa.sees('Doctors cannot read this record now');
  await look(rosa, 'home-erasure');
  await rosa.link('Clinic letter', rosa.page.locator('.card.warning')).click();
  await rosa.heading('Clinic letter').waitFor();
  await rosa.follow(/^Share$/);
  await rosa.sees('The hospital plans to erase Clinic letter');
  assert.equal(await rosa.page.locator('.pickable').count(), 1, "the front desk's notices are not offered");
  await look(rosa, 'share-hidden');
  await orderReadmission('a newer order');
  await rosa.to('Home');
  await rosa.page.locator('.list .card.warning').first().getByText('move your records to another phone').waitFor();
  await look(rosa, 'home-two-orders');
  await openOrder(ben, 'Re-admission');
  await ben.press('Reject');
  await openPatient(ann);
  await ann.sees('Hidden for erasure');
  await rosa.page.goto(`${net.origin}/wallet/#/emergency/preview`);
  await rosa.seesNoMore('New records');
  await rosa.sees('Doctors cannot read this record now');
  assert.equal(await ann.button('Erase The front desk').count(), 0);
  await openOrder(ben, 'Erasure');
  await ben.sees('Clinic letter');
  await ben.press('Approve');
  await ben.sees('This can be undone until');
  await ben.press('Undo the erasure');
  await ann.seesNoMore('Hidden for erasure');
  await rowsOf(mei, 'Staff log')
    .filter({ hasText: /change cancelled\s*Erasure/ })
    .waitFor();
}

async function newDoctor() {
  await ann.go('doctors', 'invite');
  await ann.fill("Doctor's name", 'Noor Haddad');
  await ann.press('Make the invitation');
  await ann.sees('Whoever approves it gets the invitation');
  assert.equal(await ann.page.locator('.qr').count(), 0);
  await openOrder(ben, 'New doctor');
  await ben.press('Approve');
  await ben.sees('It works once');
  await ann.go('today');
  await ann.press(/Cancel the invitation for .*Haddad/);
  await ann.confirm('Cancel the invitation');
  await ann.sees('No invitation is waiting to be used');
}

async function caseNumber() {
  const patient = (...args) => net.of('pat-a', 'patient', ...args);
  await patient('visit', '--hospital', 'h1');
  await net.write(net.card, 'Note.txt', 'All is well.\n');
  await patient('visit', '--hospital', 'h2');
  const unread = Array.from({ length: 9 }, (_, i) => net.file(`Letter ${i}.txt`, `All is well on day ${i}.\n`));
  await net.of('dr-chen', 'doctor', 'write', '--patient', net.card, ...unread);
  await patient('sync');
  await patient('emergency', 'card', '--out', net.path('emergency-card'));
  await until('the card works', async () => !(await patient('sync')).locks_pending);
  const opened = await net.of(
    'dr-lee',
    'doctor',
    'emergency',
    'open',
    '--card',
    net.path('emergency-card'),
    '--reason',
    'stroke',
    ...net.withPin,
  );
  await net.daemon('dr-lee').start(net.program, ['doctor', 'serve', '--dir', net.path('dr-lee'), '--json', ...net.words]);
  const lee = await Person.open(browsers[0], net.linkOf('dr-lee'), wrong, { width: 1280 });
  await lee.go('emergency', opened.case, 'access');
  await lee.fill('Find a record', 'well');
  await lee.sees('This searches only the titles and keywords');
  await lee.press('Case number');
  await lee.fill("Number in your hospital's system", 'ED-2291');
  await lee.press('Save number');
  await lee.sees('ED-2291');
  await mei.go('today');
  await rowsOf(mei, 'Emergencies').getByText('Case ED-2291').waitFor();
}

async function oneOfTwoHospitals() {
  const invite = async (...args) => (await net.of('h1', 'hospital', 'invite', '--role', 'patient', ...args)).invitation;
  const openApp = async (name) => {
    const port = net.pagesPort('pat-a'); // with a port, it says that it is ready even if no sync succeeds
    await net.daemon(name).start(net.program, ['patient', 'serve', '--dir', net.path(name), '--port', port, '--json', ...net.words]);
    return Person.open(browsers[0], net.linkOf(name), wrong);
  };
  await net.of('eva-old', 'patient', 'start', await invite('--known-as', 'Eva Holm', '--born', '1961-05-04'));
  await net.of('eva-old', 'patient', 'visit', '--hospital', 'h2');
  await net.of('dr-chen', 'doctor', 'write', '--patient', net.path('eva-old', 'card'), net.file('Latex allergy.txt', 'Hives.\n'));
  const { identity } = await net.of('eva-old', 'patient', 'status', '--offline');
  await net.of('eva-new', 'patient', 'start', await invite('--patient', identity, '--reason', 'passport shown'));
  await until('h2 is known to have records', async () => {
    await net.of('eva-new', 'patient', 'sync');
    return (await net.of('eva-new', 'patient', 'accesses')).earlier_keys?.waiting.includes('h2');
  });
  for (const [name, warning, untrue] of [
    ['eva-old', 'no longer accepts this app', /Checked with all/],
    [
      'eva-new',
      /Northgate.* (have not moved to this app yet|earlier keys, which are missing here)/,
      /Nobody has read|would find nothing|Checked with all/,
    ],
  ]) {
    const app = await openApp(name);
    for (const page of ['home', 'health', 'emergency', 'sharing/history']) {
      await app.go(...page.split('/'));
      await look(app, `${name}-${page.replace('/', '-')}`);
      await app.sees(warning);
      assert.doesNotMatch(await app.page.innerText('main'), untrue);
    }
    await app.page.close();
    await net.daemon(name).stop();
  }
}

await runAndReset(net, async () => {
  browsers.push(await openBrowser());
  try {
    for (const step of [
      firstInvitation,
      whatAClerkIsOffered,
      readmission,
      whoReadmitted,
      objection,
      undoneErasure,
      newDoctor,
      caseNumber,
      oneOfTwoHospitals,
    ]) {
      await step();
      console.log(`ok      ${step.name}`);
    }
    assert.deepEqual([...new Set(wrong)], []);
  } catch (error) {
    for (const person of [ann, ben, mei, rosa]) console.error(await person?.page.innerText('main').catch(String), '\n---');
    console.error(wrong);
    throw error;
  } finally {
    for (const one of browsers) await one.close();
    for (const name of ['dr-lee', 'eva-old', 'eva-new']) await net.daemon(name).stop();
    net.proxy.closeAllConnections();
  }
});
