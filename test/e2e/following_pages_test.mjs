// In Chromium: a family doctor's chart stays true while the patient's phone is off, and the patient keeps control of each record.
//   node following_pages_test.mjs BUILD [FOLDER]    screenshots go to the folder
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { until } from '../../tools/devnet/patience.mjs';
import { doctor, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { chartSection } from './pages/chart.mjs';
import { openHerPage } from './pages/consent.mjs';
import { checkLegibility } from './pages/legibility.mjs';
import { Person } from './pages/person.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('following_pages'));
const wrong = [];
let phone, app, card, familyDoctor;

const as = (name, command, ...args) => net.of(name, 'doctor', command, '--patient', card, ...args);
const write = (author, name, resource) => as(author, 'write', net.file(`${name}.json`, JSON.stringify(resource)));
const box = (name) => app.page.getByRole('checkbox', { name });
const line = (section, text) => chartSection(familyDoctor, section).getByText(text).first();
const recordCard = (hasText) => app.page.locator('main .card', { hasText });
const subject = { reference: 'Patient/1' };

async function look(name, person = app) {
  await person.look();
  if (process.argv[3]) await person.page.screenshot({ path: join(process.argv[3], `${name}.png`), fullPage: true });
  if (person === app) await checkLegibility(app);
}

async function link(hospital) {
  const { error } = await app.page.evaluate((name) => globalThis.askWorker('visit', JSON.stringify({ hospital: name })), hospital);
  assert.equal(error, undefined);
  await app.reopen();
}

async function keepsTheDoctorUpToDate() {
  app = await Tab.enrol(net, phone, wrong);
  card = app.card;
  await link('h2');
  await write('dr-lee', 'denial', { resourceType: 'AllergyIntolerance', patient: subject, code: { text: 'No known allergy' } });
  await as('dr-lee', 'prescribe', '--medicine', 'Warfarin', '--dosage', '5 mg once a day');
  await app.sees('Warfarin');
  await net.ask(card, 'family medicine', ['--hours', '8760']);
  await app.follow('Answer');
  for (const text of [
    '2 records',
    'may be outdated, but not how',
    'A PDF or picture cannot be checked',
    'the reader learns that you go there',
  ])
    await app.sees(text);
  await look('request');
  await app.press('Share these and new ones');
  await app.sees('are added: Allergies');

  familyDoctor = new Person(await phone.newPage(), wrong, new URL(net.linkOf(doctor)).origin);
  await familyDoctor.page.goto(net.linkOf(doctor));
  await openHerPage(familyDoctor);
  await line('medicines', 'Warfarin').waitFor();
  await line('allergies', 'No known allergy').waitFor();
}

async function sharesWithAWard() {
  await app.to('Sharing');
  await app.follow('Share with a care team');
  await app.field('Which hospital?').selectOption('h2');
  await look('team');
  await app.sees('A PDF or picture cannot be checked');
  assert.equal(await app.button('Share these records').count(), 0, 'a care team always follows');
  await app.press('Share these and new ones');
  await app.sees('Care team of');
}

async function careGoesOnWithTheAppClosed() {
  await app.page.close();
  await until('the ward has the chart', async () => (await as('dr-chen', 'chart')).summary.medicines.length === 1);
  await write('dr-chen', 'private', {
    resourceType: 'Condition',
    subject,
    code: { text: 'Depression' },
    meta: { security: [{ code: 'PSY' }] },
  });
  await as('dr-chen', 'allergy', '--substance', 'Penicillin', '--reaction', 'anaphylaxis');
  await as('dr-chen', 'stop', '--entry', 'Warfarin', '--reason', 'brain bleed');
  await line('allergies', 'Penicillin').waitFor();
  await line('medicines', 'Warfarin').waitFor({ state: 'detached' });
  const { summary } = await as(doctor, 'chart');
  assert.match(summary.stopped_medicines[0].text, /Warfarin.*brain bleed/);
  assert.doesNotMatch(JSON.stringify(summary), /Depression/);
  await look('chart', familyDoctor);
}

async function keepsASecretAtTheOtherHospital() {
  app = await Tab.open(net, phone, wrong);
  await app.unlock();
  await app.follow(/Keep it private at your other hospitals.*Care team/);
  await app.sees('their staff could confirm a guess');
  await look('paused');
  await app.press('Share no new records from these hospitals');
  await app.heading('Shared with').waitFor();
  await app.to('Home');
  await app.follow(/Keep it private at your other hospitals.*Okafor/);
  await app.press('Tell these hospitals what to look for');
  await app.heading('Shared with').waitFor();
  await app.to('Home');
}

async function decidesAboutSingleRecords() {
  await app.link(/Share more with Care team.*held back 1 new record/).waitFor();
  await look('home');
  await app.follow(/Okafor.*held back 1 new record/);
  await app.sees('Held back: labelled sensitive');
  assert(!(await box('Depression').first().isChecked()));
  await box('Depression').first().check();
  await look('offer');
  await app.press(/^Share$/);
  await line('problems', 'Depression').waitFor();

  for (const text of ['Added automatically', 'Last read']) await recordCard('Penicillin').getByText(text).waitFor();
  await look('records');
  await app.button('Take back', recordCard('Added automatically').filter({ hasText: 'Warfarin' })).click();
  await app.sees('that you still take a medicine');
  await app.press('Close');
  await app.button('Take back', recordCard('Chosen by you').filter({ hasText: 'Warfarin' })).click();
  await app.sees('This stays shared with the care team of');
  await app.press('Close');
  await app.button('Take back', recordCard('Depression')).click();
  await app.confirm('Take back');
  await recordCard('Depression').getByText('Taken back').waitFor();
  await line('problems', 'Depression').waitFor({ state: 'detached' });
  await app.to('Sharing');
  await app.sees('Shared until');
  assert.equal(await app.page.getByText(/You shared \d/).count(), 0, 'the count of what was chosen at first');
  await app.to('Home');
}

async function followsAtANewHospital() {
  await link('h3');
  await app.follow(/Care team.*are not shared automatically yet/);
  await app.press('Do not share');
  await app.follow(/Okafor.*are not shared automatically yet/);
  await app.press(/^Share$/);
  await app.sees('Share no new records from these hospitals');
  await look('other-hospitals');
  await app.press('Tell these hospitals what to look for');
  await app.heading('Shared with').waitFor();
  await as('dr-garcia', 'allergy', '--substance', 'Latex');
  await line('allergies', 'Latex').waitFor();
}

async function seesEveryReaderAndStops() {
  await app.to('Sharing');
  await look('sharing');
  await app.button('Stop sharing', recordCard('Okafor')).click();
  await app.sees('can no longer read it.');
  await until('the chart is gone', async () => (await as(doctor, 'chart')).summary.read === 0);
  await app.follow('Who read your records');
  await app.sees(/Chen.* read 2 records/);
  await look('history');
  assert.equal(await app.page.locator('main .notice.bad').count(), 0);
}

await runAndReset(net, async () => {
  await net.settle();
  phone = await openPhone(net);
  const steps = [
    keepsTheDoctorUpToDate,
    sharesWithAWard,
    careGoesOnWithTheAppClosed,
    keepsASecretAtTheOtherHospital,
    decidesAboutSingleRecords,
    followsAtANewHospital,
    seesEveryReaderAndStops,
  ];
  try {
    for (const step of steps) await step().then(() => console.log(`ok      ${step.name}`));
  } catch (error) {
    console.error(await Promise.all(phone.pages().map((page) => page.innerText('body'))), wrong);
    throw error;
  } finally {
    net.proxy.closeAllConnections();
    await phone.close();
  }
  assert.deepEqual(wrong, []);
});
