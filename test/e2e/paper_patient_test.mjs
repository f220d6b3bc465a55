// Two clerks enrol a patient who has no smartphone. A fed allergy shows in an emergency, with a second card and a year later too,
// and a carer then takes over. Another enrolment is lost in a restore, and repeated.
//   node paper_patient_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, rmSync, writeFileSync } from 'node:fs';
import { connect } from 'node:net';
import { join } from 'node:path';
import { until } from '../../tools/devnet/patience.mjs';
import { Devnet, forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { exchangeOn, framed, message, pid } from './feeds/hl7v2.mjs';
import { goToDay, untilPublished } from './notes.mjs';
import { Person } from './pages/person.mjs';

const net = new Devnet(forTest('paper_patient'));
const [portal, mllpPort] = [`127.0.0.1:${net.port + 47}`, net.port + 48];
const passphrase = 'four words nobody guesses';
const pictures = process.argv[3] ?? process.env.PICTURES;
const operator = (...args) => net.of('h2', 'hospital', ...args);
const wrong = [];
net.serveOptions.h2 = ['--pages', portal, '--mllp', String(mllpPort)];

function file(name, text) {
  writeFileSync(net.path(name), text, { mode: 0o600 });
  return net.path(name);
}

async function clerk(browser, name) {
  await net.call(
    'hospital',
    'clerk',
    '--dir',
    net.path('h2'),
    '--name',
    name,
    '--role',
    'clerk',
    '--new-passphrase-file',
    file('words', passphrase),
  );
  const person = await Person.open(browser, `http://${portal}`, wrong);
  await person.page.locator('input').first().fill(name);
  await person.page.locator('input[type=password]').fill(passphrase);
  await person.page.keyboard.press('Enter');
  await person.page.locator('nav').waitFor();
  return person;
}

async function withClerks(names, work) {
  const browser = await openBrowser();
  try {
    const clerks = [];
    for (const name of names) clerks.push(await clerk(browser, name));
    return await work(...clerks);
  } catch (error) {
    for (const page of browser.contexts().flatMap((one) => one.pages())) console.error(await page.innerText('body'));
    throw error;
  } finally {
    console.log(wrong.join('\n'));
    await browser.close();
  }
}

async function look(person, name) {
  for (const [language, other] of [
    ['en', '中文'],
    ['zh', 'English'],
  ]) {
    await person.button(other).waitFor();
    await person.look();
    if (pictures) await person.page.screenshot({ path: join(pictures, `${language}-${name}.png`), fullPage: true });
    await person.press(other);
  }
}

async function atTheDesk(ann, ben) {
  await ann.to('Patients');
  await ann.follow('Enrol without a smartphone');
  await ann.fill("Patient's name", 'Nora Vik');
  await ann.fill('Born', '1941-05-14');
  await ann.fill('How did you check their identity', 'Passport');
  await ann.field('is here in person').check();
  await ann.press('Request the card');
  await ann.sees('Choose the registered patient');
  await look(ann, 'form');
  await ann.follow('Nora Vik');
  await ann.sees('Any earlier card, app and sharing');
  await ann.fill('How did you check their identity', 'Passport');
  await ann.field('is here in person').check();
  const { order } = await ann.reportOf('enrol-on-paper', () => ann.press('Request the card'));
  await assert.rejects(operator('paper-card', '--order', order.order), /order_pending/);
  await ben.follow('Review order: Printed emergency card');
  await ben.press('Approve');
  await ann.button('Make the card').waitFor();
  await look(ann, 'order');
  const sheet = await ann.reportOf('paper-card', () => ann.press('Make the card'));
  await ann.lookOnPaper(sheet.code);
  const printed = await ann.page.pdf({ format: 'A4', path: pictures && join(pictures, 'sheet.pdf') });
  if (printed.toString('latin1').match(/\/Type\s*\/Page\b/g).length !== 1) ann.note('the sheet takes several pages');
  await look(ann, 'sheet');
  await ben.go('today');
  await ben.sees('Patients who need a printed card');
  await ann.press('The patient has the card');
  await ann.sees('has a printed emergency card');
  await look(ann, 'patient');
  return sheet;
}

const open = (code) => net.of('dr-okafor', 'doctor', 'emergency', 'open', '--card', file('sos', code), '--reason', '1', ...net.withPin);

async function showsAllergy({ code }) {
  const opened = await until('the card works', () => open(code).catch((error) => console.log(error.message)));
  assert.deepEqual(
    opened.hospitals.map((one) => one.hospital),
    ['h2'],
  );
  await net.of('dr-okafor', 'doctor', 'emergency', 'read', '--case', opened.case, '--all', '--out', net.path(opened.case), ...net.withPin);
  assert.match(JSON.stringify(await net.of('dr-okafor', 'doctor', 'chart', '--case', opened.case)), /Anaphylaxis/);
}

async function recordsAreKept(sheet) {
  assert.equal(existsSync(net.path('h2', 'paper', 'wallet')), false);
  assert.equal(spawnSync('grep', ['-rlFf', file('sos', sheet.code), net.path('h2')], { encoding: 'utf8' }).stdout, '');
  const admission = message('ADT^A01', [pid('8008', 'Vik^Nora', '19410514'), 'PV1|1|I', 'AL1|1|DA|^Penicillin|SV|Anaphylaxis']);
  assert.match((await exchangeOn(connect(mllpPort, '127.0.0.1'), framed(admission)))[0], /^AA/);
  const card = ['--patient', file('card', Buffer.from(sheet.card_code, 'hex'))];
  await net.of('dr-chen', 'doctor', 'write', ...card, file('Letter.txt', 'Invented.'));
  await assert.rejects(net.of('dr-lee', 'doctor', 'ask', ...card, '--purpose', 'advice'), /patient_on_paper/);
  await showsAllergy(sheet);
}

async function lostCard(old) {
  const order = ['--order', (await operator('enrol-on-paper', '--patient', old.patient, '--reason', 'card lost')).order.order];
  const killed = spawn(net.program, ['hospital', 'paper-card', ...order, '--dir', net.path('h2'), ...net.words], { stdio: 'ignore' });
  const ended = once(killed, 'exit');
  await until('the attempt has keys', () => existsSync(net.path('h2', 'paper', 'wallet', 'member.keystore')), { pause: 20 }).finally(() =>
    killed.kill('SIGKILL'),
  );
  await ended;
  const [unprinted, sheet] = [await operator('paper-card', ...order), await operator('paper-card', ...order)];
  await assert.rejects(operator('paper-done', ...order, '--patient', unprinted.patient), /card_cancelled/);
  await operator('paper-done', ...order, '--patient', sheet.patient);
  assert.deepEqual(
    (await operator('paper-patients')).patients.map((one) => [one.patient, one.has_card]),
    [[sheet.patient, true]],
  );
  await showsAllergy(sheet);
  await assert.rejects(open(old.code), /card_cancelled/);
  return sheet;
}

async function aRestoreLosesAnEnrolment() {
  await operator('backup', '--out', net.path('backup'));
  const { order } = await operator('enrol-on-paper', '--known-as', '王秀英', '--born', '1938-2-3', '--reason', '身份证');
  const sheet = await operator('paper-card', '--order', order.order);
  assert.equal(sheet.born, '1938-02-03');
  await operator('paper-done', '--order', order.order, '--patient', sheet.patient);
  const waiting = async () => (await operator('paper-patients', '--without-card')).patients;
  assert.deepEqual(await waiting(), []);
  await until('the card works', () => open(sheet.code).catch((error) => console.log(error.message)));
  await net.daemon('h2').stop({ signal: 'SIGKILL' });
  rmSync(net.path('h2'), { recursive: true });
  await operator('restore', '--from', net.path('backup'), '--old-machine-is-off');
  await net.start('h2');
  await until('the enrolment is listed', async () => (await waiting().catch(() => [])).some((one) => one.lost));

  const opened = await open(sheet.code);
  const { summary } = await net.of('dr-okafor', 'doctor', 'chart', '--case', opened.case);
  console.log(summary.gaps);
  assert.match(summary.gaps.join(), /was restored from a backup/, 'the doctor does not take the empty chart for a healthy patient');

  const again = await withClerks(['cai'], async (cai) => {
    await cai.sees('Entry lost in a restore');
    await look(cai, 'today-lost');
    await cai.follow('Entry lost in a restore');
    await cai.unfold('This person needs no card');
    await look(cai, 'lost');
    await cai.fill("Patient's name", '王秀英');
    await cai.fill('How did you check their identity', 'Passport');
    await cai.field('is here in person').check();
    return ['--order', (await cai.reportOf('enrol-on-paper', () => cai.press('Request the card'))).order.order];
  });
  await operator('approve', ...again);
  const { patient, born } = await operator('paper-card', ...again);
  await operator('paper-done', ...again, '--patient', patient);
  assert.deepEqual([born, await waiting()], [sheet.born, []]);
}

async function aYearLater(sheet) {
  await untilPublished(net, 'h2');
  await net.waitForSup(await goToDay(net, 360)); // within the doctor's licence
  await showsAllergy(sheet);
  const carer = ['--representative', 'Liv Vik', '--relationship', 'carer'];
  const { invitation } = await operator('invite', '--role', 'patient', '--patient', sheet.patient, '--reason', 'passports', ...carer);
  await net.of('carer', 'patient', 'start', invitation);
  await until('the records are there', async () => /Penicillin/.test(JSON.stringify(await net.of('carer', 'patient', 'summary'))));
  assert.ok((await net.of('carer', 'patient', 'accesses')).accesses.filter((one) => one.kind === 'opened').length >= 3);
  assert.deepEqual(
    (await operator('paper-patients')).patients.map((one) => one.known_as),
    ['王秀英'],
  );
}

await runAndReset(net, async () => {
  await net.up();
  await operator('identifiers', '--system', 'http://northgate.example/mrn|H2');
  await operator('invite', '--role', 'patient', '--known-as', 'Nora Vik', '--born', '1941-05-14', '--number', '8008');
  let sheet = await withClerks(['ann', 'ben'], atTheDesk);
  for (const step of [recordsAreKept, lostCard, aRestoreLosesAnEnrolment, aYearLater]) {
    sheet = (await step(sheet)) ?? sheet;
    console.log(`ok      ${step.name}`);
  }
  assert.deepEqual(wrong, []);
});
