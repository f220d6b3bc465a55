// A feed reports a death in error, and the front desk withdraws it. The patient then removes a hospital and closes the account,
// undoes both, and finally lets the seven days pass. Phones, the doctor's app and the console are used in both languages.
//   node leaving_test.mjs BUILD      SCREENSHOTS=DIRECTORY saves each screen
import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { join } from 'node:path';
import { until } from '../../tools/devnet/patience.mjs';
import { desk, doctor, forTest, patient } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { consent, namesOf } from './consents.mjs';
import { exchangeOn, framed, message, pid } from './feeds/hl7v2.mjs';
import { linkPatient } from './feeds/patients.mjs';
import { goToDay, writeNote } from './notes.mjs';
import { Person } from './pages/person.mjs';
import { runWithPhones } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

class TownWithFeed extends TownWithWallets {
  mllp = this.pagesPort(patient); // which is free, since the patient has phones

  start(name, more) {
    if (name !== desk) return super.start(name, more);
    const ports = ['--pages', this.pagesPort(desk), '--mllp', this.mllp];
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), ...ports, '--json', ...this.words], more);
  }
}

const net = new TownWithFeed(forTest('leaving'));
const app = (...args) => net.of(patient, 'patient', ...args, '--lang', 'en');
const chart = async (reader = doctor) => (await net.of(reader, 'doctor', 'chart', '--patient', net.card, '--lang', 'en')).summary;
const allergies = async () => namesOf((await chart()).allergies).join();
const isListedAsDead = async () => (await net.of(doctor, 'doctor', 'patients', '--offline')).patients.some((one) => one.deceased);
const standings = async () => (await app('sync')).standings;
const rosa = pid(7007, 'Lindqvist^Rosa', '19530418');
const death = `${rosa}|F${'|'.repeat(21)}20250611081500+0100|Y`;
const feed = async (type, ...segments) =>
  (await exchangeOn(connect(Number(net.mllp), '127.0.0.1'), framed(message(type, segments)))).join();
const feedAllergy = (name) => feed('ADT^A60', rosa, `IAM|1|DA|^${name}|SV|Anaphylaxis|A`);

async function emergency(reader) {
  const run = (...args) => net.of(reader, 'doctor', 'emergency', ...args, ...net.withPin);
  const opened = await run('open', '--card', net.path('emergency.card'), '--reason', '1');
  await run('read', '--case', opened.case, '--all', '--out', net.path(reader, 'received', opened.case));
  return chart(reader);
}

async function look(person, name) {
  await person.look();
  const path = join(process.env.SCREENSHOTS ?? '', `${name}-${person.words?.Home ? 'zh' : 'en'}.png`);
  if (process.env.SCREENSHOTS) await person.page.screenshot({ path, fullPage: true });
}

async function prepare() {
  await net.of(desk, 'hospital', 'identifiers', '--system', 'urn:example:mrn|H2');
  await app('visit', '--hospital', 'h1');
  const identity = await linkPatient(net, desk, { wallet: patient, name: 'Rosa Lindqvist', born: '1953-04-18', number: '7007' });
  assert.equal(await feedAllergy('Penicillin'), 'AA stored');
  await app('sync');
  await app('emergency', 'card', '--new', '--out', net.path('emergency.card'));
  await consent(net, doctor, patient, { topics: 'allergies', options: ['--follow'] });
  await until('the doctor has the allergy', async () => (await allergies()) === 'Penicillin');
  return identity;
}

async function fedDeath(identity) {
  const feedAlive = () => feed('ADT^A08', `${rosa}|F${'|'.repeat(21)}""|N`, 'PV1|1|I');
  assert.equal(await feed('ADT^A03', death, 'PV1|1|I'), 'AA stored');
  assert.equal((await standings()).length, 1);
  assert.deepEqual([await feedAlive(), await standings(), await feedAlive()], ['AA stored', [], 'AA nothing_clinical']);
  assert.equal(await allergies(), 'Penicillin');

  assert.equal(await feed('ADT^A03', death, 'PV1|1|I'), 'AA stored');
  const reported = await chart();
  assert.deepEqual(namesOf(reported.allergies), ['Penicillin']);
  assert.match(reported.patient.line, /died aged 72/);
  await net.of(desk, 'hospital', 'record-death', '--patient', identity, '--date', '2025-06-11');
  const suspended = await chart();
  assert.deepEqual(suspended.allergies, []);
  assert.equal(await isListedAsDead(), true);
  assert.match(suspended.patient.line, /died aged 72/);
  assert.match(suspended.patient.warnings.join(' '), /has recorded that the patient died on 2025-06-11/);
  assert.match(suspended.sources.alert.text, /consent is paused/);
  const urgent = await emergency('dr-chen');
  assert.deepEqual(namesOf(urgent.allergies), ['Penicillin']);
  assert.match(urgent.patient.line, /died aged 72/);
  assert.equal((await app('accesses')).emergencies.length, 1);
  assert.equal((await standings())[0].died, '2025-06-11');
  console.log('ok      only a death that the front desk records suspends the consent, and it blocks no emergency');
}

async function order(clerk, change) {
  await clerk.press(change);
  await look(clerk, `desk-${change.split(' ')[0]}`);
  await clerk.confirm(change);
  await clerk.page.getByRole('dialog').waitFor({ state: 'detached' });
}

async function deathOnScreens({ phone, clerk, reader }, identity) {
  const notice = /has recorded the death of this|已登记本账户持有人去世/;
  await clerk.go('patients', identity);
  await clerk.unfold('Leaving and death');
  if ((await standings()).length === 0) await order(clerk, 'Record a death');
  await clerk.sees('Consents are paused at this hospital. Emergency access still works.');
  await look(clerk, 'desk-death');
  await phone.sees(notice);
  await look(phone, 'death');
  await reader.go('patients', identity);
  await reader.sees(/has recorded that the patient (has )?died|已登记患者.*去世/);
  await look(reader, 'doctor-death');
  await order(clerk, 'Withdraw a death');
  await phone.seesNoMore(notice);
  assert.equal(await allergies(), 'Penicillin');
  assert.equal(await isListedAsDead(), false);
  assert.doesNotMatch((await chart('dr-chen')).patient.line, /died|deceased/);
}

async function undo(phone, button) {
  await phone.press(button);
  await until('no hospital has the choice', async () => (await standings()).length === 0);
  await phone.seesNoMore('One moment…');
  await phone.seesNoMore(button);
}

async function leavingOnScreens({ phone }) {
  await phone.account('hospitals');
  await look(phone, 'hospitals');
  await phone.page.locator(`a[href$="/hospitals/${desk}"]`).click();
  await phone.press('Remove this hospital');
  await look(phone, 'remove');
  assert.deepEqual(await standings(), [], 'the patient has neither saved their records nor declined to');
  await phone.field('Go on without a complete copy').check();
  await phone.press('Remove this hospital');
  await phone.heading('Home').waitFor();
  await phone.sees('Keep this hospital');
  await look(phone, 'removing');
  await phone.to('Sharing');
  await phone.sees(/Paused for your records at|您在.*的病历已暂停共享/);
  assert.equal((await standings())[0].leave, 'pending');
  assert.equal(await allergies(), '');
  await undo(phone, 'Keep this hospital');
  assert.equal(await allergies(), 'Penicillin');

  await phone.account('close');
  await phone.saves(() => phone.press('Download all my records').then(() => phone.unlock()));
  await phone.seesNoMore('Go on without a complete copy');
  await look(phone, 'close');
  await phone.press('Close my account');
  await phone.heading('Home').waitFor();
  await phone.sees('Keep my account');
  await look(phone, 'closing');
  await undo(phone, 'Keep my account');
}

async function sevenDays() {
  assert.match((await net.attemptOf(patient, 'patient', 'close-account', '--lang', 'en')).err, /Hospitals keep your records/);
  await net.daemon('h3').stop();
  const waiting = (all) => all.filter((one) => one.wants_closure).map((one) => one.hospital);
  assert.deepEqual(waiting((await app('close-account', '--yes')).standings), ['h3']);
  await net.start('h3');
  await until('the wallet repeats its choice', async () => waiting(await standings()).length === 0);
  assert.equal(await feedAllergy('Latex'), 'AA stored');
  assert.deepEqual(namesOf((await emergency('dr-garcia')).allergies), ['Latex', 'Penicillin']);

  await net.waitForSup(await goToDay(net, 8));
  await until('the account is closed', async () => (await standings()).filter((one) => one.closure === 'done').length === 4);
  assert.equal(await feedAllergy('Iodine'), 'AA not_member');
  await assert.rejects(writeNote(net, 'dr-lee', patient, 'Letter'), /patient_left/);
  await assert.rejects(emergency('dr-chen'), /has closed their account/);
  await assert.rejects(consent(net, doctor, patient, { topics: 'medicines' }), /patient_left/);
  assert.deepEqual(namesOf((await app('summary')).allergies), ['Latex', 'Penicillin']);
  console.log('ok      after seven days there are no new records and no emergency, and the patient still reads');

  assert.equal((await app('close-account', '--undo')).needs_card, true);
  assert.equal(await allergies(), '', 'the old consent stays ended');
  await writeNote(net, 'dr-lee', patient, 'Letter');
  await app('emergency', 'card', '--new', '--out', net.path('emergency.card'));
  const returned = await emergency('dr-garcia');
  assert.deepEqual(namesOf(returned.allergies), ['Latex', 'Penicillin']);
  assert.match(JSON.stringify(returned), /Records of care at .+? from .+? may be missing, because they were not added/);
}

await runWithPhones(net, async (newPhone, wrong) => {
  const identity = await prepare();
  const { code } = await app('recovery');
  await fedDeath(identity);
  const browser = await openBrowser();
  try {
    for (const locale of ['en-GB', 'zh-CN']) {
      const phone = await Tab.open(net, await newPhone({ locale }), wrong);
      await phone.recover(code);
      const [clerk, reader] = await Promise.all([desk, doctor].map((name) => Person.open(browser, net.linkOf(name), wrong, { locale })));
      await deathOnScreens({ phone, clerk, reader }, identity);
      if (locale === 'en-GB') assert.equal(await feed('ADT^A08', death, 'DG1|1||^Gout'), 'AA stored');
      assert.deepEqual(await standings(), [], 'a repeat does not overrule the front desk');
      await leavingOnScreens({ phone });
      for (const person of [phone, clerk, reader]) await person.page.close();
      console.log(`ok      the screens in ${locale}`);
    }
  } finally {
    await browser.close();
  }
  await sevenDays();
});
