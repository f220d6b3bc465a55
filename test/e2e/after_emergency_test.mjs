// After an emergency the patient is in control, by commands and in the apps. A doctor whose hospital the patient has not added writes to one
// that they have, and the patient is offered that hospital. While a hospital lacks its bar, a dispute offers a new card, too.
//   node after_emergency_test.mjs BUILD [FOLDER]    screenshots go to the folder; LOCALE=zh-CN runs the apps in Chinese
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { run } from '../../tools/devnet/process.mjs';
import { doctor, forTest, patient, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { addByDeskCode } from './pages/desk_code.mjs';
import { Person } from './pages/person.mjs';
import { Town } from './pages/town.mjs';

const net = new Town(forTest('after-emergency'));
const locale = process.env.LOCALE ?? 'en-GB';
const pictures = process.argv[3];
const wrong = [];
const ownSystem = /the patient has not added Harbour.*Record this in your hospital's own system/;
const cardOf = (who) => ['--patient', net.path(who, 'card')];
const wallet = (...args) => net.of('pat-b', 'patient', ...args);
const emergency = (who, ...args) => net.of(who, 'doctor', 'emergency', ...args, ...net.withPin);
const medicinesRead = async (who, id) => {
  await net.of(who, 'doctor', 'emergency', 'refresh', '--case', id);
  const { summary } = await emergency(who, 'read', '--case', id, '--all', '--out', net.path(`read-${who}`));
  return summary.medicines.map((one) => one.name).sort();
};
const prescribe = (medicine) => net.of('dr-lee', 'doctor', 'prescribe', ...cardOf('pat-b'), '--medicine', medicine, '--dosage', 'daily');
let scanned;

// Returns what a command prints for people.
async function printed(...args) {
  const { status, out, err } = await run(net.program, ['patient', ...args, '--dir', net.path('pat-b'), ...net.words]);
  assert.equal(status, 0, err);
  return out;
}

async function look(person, name) {
  await person.look();
  if (pictures) await person.page.screenshot({ path: join(pictures, `${name}.${locale}.png`), fullPage: true });
}

async function prepare() {
  await net.up();
  await net.waitForNames(doctor, 'doctor');
  scanned = await net.touches(3, '5-6');
  const enrolled = await net.touches(3, '1-4');
  const setUp = async (who) => {
    await net.of(who, 'patient', 'biometrics', 'enrol', '--scan', ...enrolled, '--finger', 'left-thumb');
    await net.of(who, 'patient', 'emergency', 'card', '--out', net.path(`${who}.card`));
  };
  for (const who of [patient, 'pat-b']) {
    await net.of(who, 'patient', 'visit', '--hospital', 'h1');
    await net.of('dr-lee', 'doctor', 'allergy', ...cardOf(who), '--substance', 'Penicillin');
  }
  await Promise.all([patient, 'pat-b'].map(setUp));
  await net.of('kim', 'doctor', 'start', (await net.of('h3', 'hospital', 'invite', '--role', 'doctor', '--name', 'kim.h3')).invitation);
  await net.of('kim', 'doctor', 'pin', ...net.withPin);
}

async function commandsSayWhereToRecord() {
  const okafor = (...args) => net.of(doctor, 'doctor', ...args);
  const known = ['--known', (await wallet('status', '--offline')).identity];
  const anaphylaxis = ['allergy', '--substance', 'Contrast medium', '--reaction', 'Anaphylaxis'];
  const letter = ['write', net.file('letter.txt', 'Anaphylaxis after contrast medium.')];
  assert.deepEqual(await okafor('linked', ...known), { hospital: 'h4', linked: false, stored_at: null });
  for (const command of [anaphylaxis, letter]) await assert.rejects(okafor(...command, ...cardOf('pat-b')), ownSystem);
  await assert.rejects(okafor(...anaphylaxis, ...cardOf('pat-b'), '--lang', 'zh'), /请记录在本院自己的系统中/);

  await emergency(doctor, 'open', '--card', net.path('pat-b.card'), '--reason', 'allergy');
  assert.deepEqual(await okafor('linked', ...known), { hospital: 'h4', linked: false, stored_at: 'h1' });
  assert.equal((await okafor(...anaphylaxis, ...cardOf('pat-b'))).records[0].hospital, 'h1');
  await assert.rejects(okafor(...anaphylaxis, '--known', 'nobody'), /not one of your known patients/);

  assert.match(await printed('accesses'), /caduceus patient visit --hospital h4$/m);
  assert.equal((await wallet('accesses')).emergencies[0].hospital_to_add, 'h4');
  await wallet('visit', '--hospital', 'h4');
  assert.equal((await wallet('accesses')).emergencies[0].hospital_to_add, undefined);
  assert.equal((await okafor('linked', ...known)).linked, true);
  assert.equal((await okafor(...anaphylaxis, ...cardOf('pat-b'))).records.length, 1);
}

// The patient disputes only the colleague's access, which does not say that it began with a finger.
async function aDisputeOffersWhatEndsTheAccess() {
  const byFinger = ['open', ...cardOf('pat-b'), '--scan', ...scanned, '--reason', '1'];
  const opened = await emergency('dr-garcia', ...byFinger);
  const { handover } = await net.of('dr-garcia', 'doctor', 'emergency', 'hand-over', '--case', opened.case, '--to', 'kim.h3');
  const accepted = await emergency('kim', 'accept', '--handover', handover);
  const [disputed] = (await wallet('accesses')).emergencies;
  assert.equal(disputed.accesses[0].doctor, 'kim.h3');

  await net.daemon('h2').stop();
  const said = await printed('dispute', disputed.htxu, '--words', 'I was awake.');
  assert.match(said, /Not confirmed yet by h2: there kim\.h3 may still read your records/);
  assert.match(said, /Not every hospital has ended this access yet\. Until \d{4}-.* may still read your records there/);
  const [, offered] = /minutes, run: caduceus patient (.*)$/m.exec(said);
  assert.equal(offered, 'emergency card --renew --remove left-thumb');
  const { continues } = await wallet('dispute', disputed.htxu, '--words', 'I was awake.');
  assert.deepEqual([continues.is_ending, continues.remove], [false, ['left-thumb']]);
  assert.ok(continues.until >= (await net.of('kim', 'doctor', 'emergency', 'cases')).cases[0].until);
  assert.match(await printed('accesses', '--lang', 'zh'), /尚有医院未终止此次访问/);
  assert.equal((await wallet('accesses')).emergencies[0].hospital_to_add, undefined, 'a disputed emergency offers no hospital');
  await prescribe('Sertraline');
  await assert.rejects(medicinesRead('kim', accepted.case), /reported|emergency_barred/);
  assert.deepEqual(await medicinesRead('dr-garcia', opened.case), ['Sertraline']);

  await assert.rejects(wallet('emergency', 'card', '--renew', '--remove', 'right-ring'), /right-ring/);
  await net.daemon('m1').stop();
  assert.deepEqual((await wallet(...offered.split(' '), '--patience', '0', '--out', net.path('new.card'))).locks, ['card']);
  assert.match(await printed('accesses'), /The access ends as soon as your last change/);
  await net.start('m1');
  await eventually('the new card is active', async () => !(await wallet('sync')).locks_pending);
  assert.ok((await wallet('accesses')).emergencies.every((one) => !one.continues));
  assert.doesNotMatch(await printed('accesses'), /Not every hospital has ended/);
  await net.start('h2');

  await prescribe('Lithium');
  await assert.rejects(medicinesRead('dr-garcia', opened.case), /no longer works/);
  await assert.rejects(emergency('dr-garcia', ...byFinger), /scan_kind/);
  await assert.rejects(emergency('dr-garcia', 'open', '--card', net.path('pat-b.card'), '--reason', '1'), /card_cancelled/);
  const next = await emergency('dr-chen', 'open', '--card', net.path('new.card'), '--reason', '1');
  assert.deepEqual(await medicinesRead('dr-chen', next.case), ['Lithium', 'Sertraline']);
}

async function theFormNamesTheStoringHospital({ clinician, id }) {
  await clinician.go('emergency', id);
  await clinician.sees('Penicillin');
  await clinician.press('Add an allergy');
  await clinician.page
    .locator('.form-panel')
    .getByText(/what you sign is stored at|您签名的内容将保存在/)
    .waitFor();
  await clinician.fill('Allergic to', 'Iohexol');
  await look(clinician, 'form');
  assert.equal((await clinician.reportOf('allergy', () => clinician.press('Sign'))).records[0].hospital, 'h1');
  await clinician.sees('Iohexol');
}

async function theReviewOffersTheHospital({ clinician, owner }) {
  const add = owner.page.locator('main .card').getByRole('link', { name: /^(Add|添加)/ });
  await add.waitFor();
  await look(owner, 'review');
  await add.click();
  await addByDeskCode(net, owner, 'h4');
  await look(owner, 'added');
  await owner.to('Home');
  await owner.button('Report it').waitFor();
  await add.waitFor({ state: 'detached' });
  await clinician.page.reload();
  assert.equal((await clinician.reportOf('linked', () => clinician.press('Write a note'))).linked, true);
}

async function theAppEndsTheAccess({ clinician, owner, id }) {
  await net.daemon('h2').stop();
  await owner.press('Report it');
  await owner.fill('What was wrong?', 'I was awake.');
  await look(owner, 'report');
  await owner.press('Send to the hospital');
  await owner.button('End the access with a new card').waitFor();
  await look(owner, 'continues');
  await owner.press('End the access with a new card');
  assert.ok(await owner.page.getByRole('dialog').getByRole('checkbox').isChecked());
  await look(owner, 'end');
  const { locks, code } = await owner.reportOf('emergency-card', () => owner.confirm('End the access with a new card'));
  assert.deepEqual(locks, ['card']);
  assert.notEqual(code, readFileSync(net.path(`${patient}.card`), 'utf8'));
  await owner.page.locator('.paper-card').getByText(code).waitFor();
  await owner.seesNoMore('This access may still be open');
  await look(owner, 'ended');

  await clinician.go('emergency', id);
  // The agent may meet the bar or the new card first.
  await clinician.sees(/has reported an emergency access|no longer works|异议|失效/);
  await clinician.seesNoMore('Penicillin');
  assert.doesNotMatch(await clinician.page.locator('main').innerText(), /No records are listed|没有列出/);
  await look(clinician, 'chart-ended');
}

async function inTheApps() {
  const { identity } = await net.of(patient, 'patient', 'status', '--offline');
  const { case: id } = await emergency(doctor, 'open', '--known', identity, '--scan', ...scanned, '--reason', 'allergy');
  await emergency(doctor, 'read', '--case', id, '--all', '--out', net.path('read'));
  for (const who of [patient, doctor]) await net.startPages(who);
  const browser = await openBrowser();
  try {
    const clinician = await Person.open(browser, net.linkOf(doctor), wrong, { locale, width: 1280 });
    const owner = await Person.open(browser, net.linkOf(patient), wrong, { locale });
    for (const step of [theFormNamesTheStoringHospital, theReviewOffersTheHospital, theAppEndsTheAccess])
      await step({ clinician, owner, id });
  } finally {
    await browser.close();
  }
  assert.deepEqual(wrong, []);
}

await runAndReset(net, async () => {
  await prepare();
  for (const step of [commandsSayWhereToRecord, aDisputeOffersWhatEndsTheAccess, inTheApps]) {
    await step();
    console.log(`ok      ${step.name}`);
  }
  await net.down();
});
