// A doctor's day in Chromium, counted in clicks, with a patient of many visits at three hospitals.
//   node doctor_day_test.mjs BUILD [FOLDER]    screenshots go to the folder
// CADUCEUS_SYNTHEA names the bundle of another patient, who needs an allergy, a medicine, a problem, and ten years of a test.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { doctor, forTest, patient, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { watchLoading } from './pages/caveats.mjs';
import { chartSection } from './pages/chart.mjs';
import { repeatedHistory, sayYes, writeHistory } from './pages/long_history.mjs';
import { markup, Person } from './pages/person.mjs';
import { Town } from './pages/town.mjs';

const net = new Town(forTest('day'));
const wrong = [];
const pictures = process.argv[3];
const visits = sized(46, 100);
const bundle = process.env.CADUCEUS_SYNTHEA ? JSON.parse(readFileSync(process.env.CADUCEUS_SYNTHEA, 'utf8')) : repeatedHistory(visits);
const resources = (type) => bundle.entry.map((one) => one.resource).filter((one) => one.resourceType === type);
const allergen = resources('AllergyIntolerance')[0].code.text;
const medicine = resources('MedicationRequest').findLast((one) => one.status === 'active').medicationCodeableConcept.text;
const note = `Dizzy since Monday. No palpitations.\n否认胸痛。${markup}`;
const agent = (...args) => net.of(doctor, 'doctor', ...args, '--patient', net.card);
const visited = new Map(); // addresses by the names of their screenshots

async function look(person, name, isKept = true) {
  await person.look();
  if (isKept) visited.set(name, person.page.url());
  if (pictures) await person.page.screenshot({ path: join(pictures, `${name}.png`) });
}

async function expectClicks(person, most, work) {
  await person.page.evaluate(() => {
    globalThis.clicks = 0;
    globalThis.onpointerdown = () => ++globalThis.clicks;
  });
  await work();
  const clicks = await person.page.evaluate(() => globalThis.clicks);
  assert.ok(clicks <= most, `${clicks} clicks, and ${most} are allowed`);
}

async function fromYesToChart(person) {
  const { identity } = await net.of(patient, 'patient', 'status', '--offline');
  await net.of('h4', 'hospital', 'name-patient', '--patient', identity, '--known-as', 'As Registered');
  await person.page.setInputFiles('input[type=file]', net.card);
  await person.sees('As Registered');
  await person.sees('Allergies not known');
  await look(person, 'new', false);
  await person.follow('Ask for records');
  await look(person, 'ask');
  // The first answer is lost, and the doctor presses again after a reload.
  await person.page.route('**/doctor/ask', (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await person.press('Send');
  await person.page.locator('form [role=alert]').waitFor();
  await person.page.reload();
  await person.sees('Draft saved in this browser.');
  await person.press('Send');
  await person.sees('No answer yet');
  assert.equal((await net.of(doctor, 'doctor', 'grants')).questions.length, 1);
  await person.follow('Patients');
  await sayYes(net, patient);
  await person.page.reload();
  await person.sees('said yes');
  await look(person, 'home');
  const falseAlarms = await watchLoading(person.page);
  await expectClicks(person, 1, async () => {
    await person.press('Read now');
    await person.page.locator('.patient-banner').getByText(allergen).waitFor();
    await chartSection(person, 'medicines').getByText(medicine).first().waitFor();
    await person.seesNoMore(/not loaded yet|not fully loaded/);
  });
  assert.deepEqual(await falseAlarms(), []);
  const [{ summary: read }, own] = [await agent('chart'), await net.of(patient, 'patient', 'summary')];
  for (const key of ['allergies', 'medicines', 'problems', 'results', 'vital_signs']) {
    assert.deepEqual(read[key].map((one) => one.headline).sort(), own[key].map((one) => one.headline).sort(), key);
  }
  await look(person, 'summary');
  await chartSection(person, 'past_problems').getByText(read.past_problems.at(-1).headline).first().waitFor();
  for (const key of ['allergies', 'medicines', 'problems']) {
    const { y, height } = await chartSection(person, key).locator('li, .past').first().boundingBox();
    assert.ok(y + Math.min(height, 24) <= 768, `${key} begin at ${y} pixels`);
  }
  const screens = await person.page.evaluate(() => document.documentElement.scrollHeight / innerHeight);
  assert.ok(screens <= 2 || process.env.CADUCEUS_SYNTHEA, `the Summary takes ${screens} screens`);
}

async function tenYearsOfOneTest(person) {
  const tests = resources('Observation').filter((one) => one.category?.[0].coding[0].code === 'laboratory' && one.valueQuantity);
  const like = (test) => tests.filter((one) => one.code.coding[0].code === test.code.coding[0].code);
  const years = (test) => new Set(like(test).map((one) => Number(one.effectiveDateTime.slice(0, 4))));
  const test = tests.find((one) => Math.max(...years(one)) - Math.min(...years(one)) >= 9);
  await expectClicks(person, 2, async () => {
    await person.follow('Results');
    await person.page.locator('.result-panel').first().waitFor();
    await look(person, 'results');
    await person.page.getByRole('link', { name: test.code.text }).first().click();
    await person.page.locator('.trend svg').waitFor();
  });
  assert.equal(await person.page.locator('.trend circle').count(), like(test).length);
  await look(person, 'trend');
  await person.page.locator('.sheet a').last().click();
  await person.page.locator('.record').getByText(test.code.text).first().waitFor();
  await look(person, 'source');
}

async function signNote(person) {
  const { page } = person;
  await person.follow('Summary');
  await expectClicks(person, 2, async () => {
    await person.press('Write a note');
    await page.locator('textarea:focus').fill('Seen on the ward round.');
    await person.press('Sign');
    await person.sees('Signed, and in the chart.');
  });
  await person.press('Write a note');
  await page.locator('textarea').fill(note);
  await page.reload();
  assert.equal(await page.locator('textarea').inputValue(), note);
  assert.doesNotMatch(await page.evaluate(() => JSON.stringify([localStorage, sessionStorage])), /Dizzy/);
  await look(person, 'note', false);
  await person.follow('Timeline');
  // The first answer is lost, and the doctor presses again.
  await page.route('**/doctor/note', (route) => route.fetch().then(() => route.abort()), { times: 1 });
  await person.press('Sign');
  await page.locator('.form-panel [role=alert]').waitFor();
  await person.press('Sign');
  await person.sees('Signed, and in the chart.');
  assert.equal((await agent('written')).records.length, 2);
}

async function searchTimeline(person) {
  await look(person, 'timeline');
  const { records } = await agent('timeline');
  assert.equal(new Set(records.map((one) => one.hospital)).size, 4);
  // One finding joins a visit's title, and several stand below it.
  const plain = records.filter((one) => /^Encounter for (symptom|problem)$/.test(one.title));
  assert.deepEqual(
    plain.filter((one) => !one.contents.includes('; ')),
    [],
  );
  assert.match(plain.find((one) => one.date === '2021-08-14').contents, /^Acute bronchitis; /);
  await person.fill('Search in the records', '胸痛 PALPITATIONS');
  await person.page.getByRole('heading', { name: '1 record', exact: true }).waitFor();
  await look(person, 'search', false);
  await person.follow('No palpitations.');
  assert.equal(await person.page.locator('.record .written').textContent(), note);
  await look(person, 'own-note');
}

async function confirmAllergies(person) {
  const form = person.page.locator('.form-panel');
  for (const name of [allergen, 'Latex']) await form.getByText(`Allergies: ${name}`).waitFor();
  await person.type(person.button('Sign'), 'Enter');
  await person.type(form.locator('input[type=checkbox]:invalid'), 'Space');
}

async function fillInByKeyboard(person, button, ...fields) {
  await person.type(person.button(button).first(), 'Enter');
  await person.page.locator('.form-panel input:focus').waitFor();
  for (const text of fields) {
    await person.page.keyboard.type(text);
    await person.page.keyboard.press('Tab');
  }
  if (button === 'Start a medicine') await confirmAllergies(person);
  await look(person, `form-${button.split(' ')[0]}`, false);
  await person.type(person.button('Sign'), 'Enter');
  await person.sees('Signed, and in the chart.');
}

const rowOf = (person, section, name) => chartSection(person, section).locator('summary', { hasText: name }).first();

/** Opens the row of an entry, which may be running text, so that its actions show. */
async function openByKeyboard(person, section, name) {
  await person.type(
    rowOf(person, section, name)
      .or(person.link(name, chartSection(person, section)))
      .first(),
    'Enter',
  );
}

async function focusStaysWithItsMedicine(person) {
  await openByKeyboard(person, 'medicines', 'Betahistine');
  await person.button('Stop this medicine: Betahistine').focus();
  const prescribed = await agent('prescribe', '--medicine', 'Aspirin', '--dosage', '75 mg daily');
  assert.match(prescribed.before_prescribing.join(), /Allergies: Latex: anaphylaxis.*Stopped before: .*dizziness/);
  // A command does not notify open pages, so this does what another tab would.
  await person.page.evaluate(() => new BroadcastChannel('events').postMessage({ news: 0 }));
  await rowOf(person, 'medicines', 'Aspirin').waitFor();
  assert.match(await chartSection(person, 'medicines').innerText(), /Aspirin.*Betahistine/s);
  assert.equal(await person.page.locator(':focus').getAttribute('aria-label'), 'Stop this medicine: Betahistine 16 mg');
}

async function shortForms(person) {
  const problem = (await agent('chart')).summary.problems[0].headline;
  await expectClicks(person, 0, async () => {
    await person.type(person.link('Summary'), 'Enter');
    await fillInByKeyboard(person, 'Add an allergy', 'Latex', 'anaphylaxis');
    await person.page.locator('.patient-banner a.danger', { hasText: 'Latex' }).waitFor();
    await fillInByKeyboard(person, 'Start a medicine', 'Betahistine 16 mg', '1 tablet three times a day', '14');
    await openByKeyboard(person, 'medicines', medicine);
    await fillInByKeyboard(person, `Stop this medicine: ${medicine}`, 'dizziness');
    await chartSection(person, 'stopped_medicines').getByText('dizziness').waitFor();
    await openByKeyboard(person, 'problems', problem);
    await fillInByKeyboard(person, `Mark as resolved: ${problem}`);
  });
  const names = (lines) => lines.map((one) => one.headline);
  await eventually(
    'the patient has the changes',
    async () => !names((await net.of(patient, 'patient', 'summary')).problems).includes(problem),
  );
  const own = await net.of(patient, 'patient', 'summary', '--ips', net.path('ips.json'));
  assert.ok(
    names(own.medicines).includes('Betahistine 16 mg') && !names(own.medicines).includes(medicine),
    JSON.stringify(names(own.medicines)),
  );
  assert.deepEqual((await net.call('emr', 'import', net.path('ips.json'), '--out', net.path('ips'))).refused, []);
  await eventually('no draft is left', async () => (await net.of(doctor, 'doctor', 'draft', 'list')).drafts.length === 0);
}

async function eachActionHasItsDraft(person) {
  const reason = person.page.locator('.form-panel input[type=text]');
  const stop = async (name) => {
    const button = person.button(`Stop this medicine: ${name}`);
    if (!(await button.isVisible())) await openByKeyboard(person, 'medicines', name);
    await button.click();
    await person.page.locator('.form-panel .headline', { hasText: name }).waitFor();
  };
  const reasons = { Aspirin: 'bleeding', Betahistine: 'no effect' };
  for (const [name, text] of Object.entries(reasons)) {
    await stop(name);
    assert.equal(await reason.inputValue(), '');
    await reason.fill(text);
  }
  await person.sees('Draft saved.');
  await person.page.reload();
  for (const [name, text] of Object.entries(reasons)) {
    await rowOf(person, 'medicines', name).waitFor();
    await stop(name);
    assert.equal(await reason.inputValue(), text);
    await person.press('Discard');
  }
  await eventually('the drafts are deleted', async () => (await net.of(doctor, 'doctor', 'draft', 'list')).drafts.length === 0);
}

async function correctInTheForm(person) {
  const form = person.page.locator('.form-panel');
  const open = async (title) => {
    await person.follow('Timeline');
    await person.page.locator('.timeline a', { hasText: title }).first().click();
  };
  await open('Latex');
  await person.press('Correct');
  assert.equal(await form.getByLabel('Reaction').inputValue(), 'anaphylaxis');
  await look(person, 'correct-allergy', false);
  await form.getByLabel('Reaction').fill('anaphylaxis and wheeze');
  await person.press('Sign');
  await person.page.locator('.record-status.corrected').waitFor();
  await person.follow('Summary');
  await rowOf(person, 'allergies', 'Latex: anaphylaxis and wheeze').waitFor();

  await agent('note', '--title', 'Private talk', '--text', 'Low mood.', '--sensitive');
  await person.page.reload();
  await open('Private talk');
  await person.page.locator('.pane .label', { hasText: 'Sensitive' }).waitFor();
  await person.press('Correct');
  await person.sees('The correction is sensitive');
  await form.locator('textarea').fill('Good mood.');
  await person.press('Sign');
  await person.page.locator('.record-status.corrected a').click();
  await person.page.locator('.pane .label', { hasText: 'Sensitive' }).waitFor();
  await person.press('Withdraw');
  await person.fill('What is wrong with it?', 'Wrong patient');
  await person.confirm('Withdraw');
  await person.sees('Reason: Wrong patient');
  await look(person, 'withdrawn', false);
}

async function printChart(person) {
  const { page } = person;
  await person.follow('Full chart');
  await look(person, 'full');
  await page.evaluate(() => scrollTo(0, document.body.scrollHeight));
  assert.equal(Math.round((await page.locator('.patient-banner').boundingBox()).y), 0, 'the banner stays');
  await page.evaluate(() => dispatchEvent(new Event('beforeprint')));
  for (const text of [allergen, resources('Immunization')[0].vaccineCode.text]) await person.lookOnPaper(text);
  await page.pdf({ format: 'A4', path: pictures && join(pictures, 'chart.pdf') });
  await person.follow('Access');
  await look(person, 'access');
}

async function inChineseOnAPhone(browser) {
  const person = await Person.open(browser, net.linkOf(doctor), wrong, { locale: 'zh-CN' });
  for (const [name, address] of visited) {
    await person.page.goto(address);
    await look(person, `zh-${name}`, false);
  }
  await person.press('书写病程记录');
  await look(person, 'zh-note', false);
  await person.page.context().close();
}

async function afterRevocation(person) {
  await person.page.goto(visited.get('source'));
  await person.page.locator('.record').waitFor();
  for (const { grant } of (await net.of(patient, 'patient', 'grants')).grants) await net.of(patient, 'patient', 'revoke', '--grant', grant);
  await person.sees('Your access to it has ended');
  await person.follow('Summary');
  await person.sees("The patient's consent has ended");
  await person.seesNoMore(allergen);
  await person.page.locator('.sources').getByText('Without consent you see only what you wrote').waitFor();
  await look(person, 'ended');
}

async function whenItCannotBeDelivered(person) {
  await assert.rejects(
    net.of(doctor, 'doctor', 'note', '--patient', net.path('pat-b', 'card'), '--text', 'Seen.'),
    /the patient has not added Harbour/,
  );
  await net.daemon('h4').stop();
  await person.press('Add an allergy');
  await person.fill('Allergic to', 'Iodine');
  await person.press('Sign');
  await person.sees('Signed and kept');
  const later = await person.another(net.linkOf(doctor));
  await later.page.goto(person.page.url());
  await later.sees('not sent yet');
  await net.start('h4');
  await later.seesNoMore('not sent yet');
  await person.sees('Signed, and in the chart.');
  await person.seesNoMore('Signed and kept');
  assert.equal((await agent('timeline', '--search', 'iodine')).records.length, 1);
}

await runAndReset(net, async () => {
  await net.up();
  assert.ok((await writeHistory(net, patient, bundle)) >= visits);
  await net.startPages(doctor);
  const browser = await openBrowser();
  try {
    const person = await Person.open(browser, net.linkOf(doctor), wrong, {
      viewport: { width: 1366, height: 850 },
      timezoneId: 'Asia/Shanghai',
    });
    for (const step of [fromYesToChart, tenYearsOfOneTest, signNote, searchTimeline, shortForms, focusStaysWithItsMedicine])
      await step(person);
    await eachActionHasItsDraft(person);
    await correctInTheForm(person);
    await printChart(person);
    await inChineseOnAPhone(browser);
    await afterRevocation(person);
    await whenItCannotBeDelivered(person);
    assert.deepEqual(wrong, []);
  } catch (error) {
    for (const page of browser.contexts().flatMap((one) => one.pages()))
      console.error((await page.innerText('body')).slice(0, 3000), wrong);
    throw error;
  } finally {
    await browser.close();
  }
});
