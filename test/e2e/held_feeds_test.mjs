// A laboratory sends labelled results for patients whose birth date the front desk lacks, and one that no doctor ever sees.
//   node held_feeds_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { connect } from 'node:net';
import { join } from 'node:path';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { exchangeOn, framed, messageCount, order, oru, pid, result } from './feeds/hl7v2.mjs';
import { askSyncedWallet } from './feeds/patients.mjs';
import { goToDay } from './notes.mjs';
import { Person } from './pages/person.mjs';
import { look } from './wallet/first_run.mjs';
import { runWithPhones } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('held-feeds'));
const port = net.port + 44;
net.serveOptions.h1 = [...(net.serveOptions.h1 ?? []), '--hold-days', '3', '--mllp', String(port)];
const hospital = (...args) => net.of('h1', 'hospital', ...args);
const year = new Date().getFullYear();
const hasTest = async (wallet) => /Chlamydia/.test(JSON.stringify(await askSyncedWallet(net, 'h1', wallet, 'summary')));

async function send(person, label, test) {
  const text = oru([person, `ARV|1|A|${label}`, order(`${test} ${messageCount()}`), result(test, 7)]);
  assert.deepEqual(await exchangeOn(connect(port, '127.0.0.1'), framed(text)), ['AA stored']);
}

async function invited(name, number) {
  const invitation = await hospital('invite', '--role', 'patient', '--known-as', name);
  return { ...invitation, bind: (identity) => hospital('bind-number', '--patient', identity, '--number', number) };
}

async function joinByCommand(wallet, name, number) {
  const { invitation, bind } = await invited(name, number);
  const { identity } = await net.of(wallet, 'patient', 'start', invitation);
  await bind(identity);
  return identity;
}

async function warnings() {
  const [{ source }] = (await hospital('feeds')).feeds;
  return (await hospital('feeds', '--source', source, '--journal')).journal.map((one) => one.code).sort();
}

async function photograph(clerk, name) {
  await clerk.look();
  if (process.argv[3]) await clerk.page.screenshot({ path: join(process.argv[3], `${name}.png`), fullPage: true });
}

async function onlyAnAdultsResultIsDelivered() {
  const child = await joinByCommand('parent', 'Kim Lee', '1001');
  await send(pid(1001, 'Lee^Kim', `${year - 16}0101`), 'R', 'Chlamydia');
  await joinByCommand('adult', 'Ola Berg', '1002');
  await send(pid(1002, 'Berg^Ola', '19700101'), 'R', 'Chlamydia');
  assert.deepEqual([await hasTest('parent'), await hasTest('adult')], [false, true]);
  await hospital('name-patient', '--patient', child, '--known-as', 'Kim Lee', '--born', `${year - 16}-01-01`);
  await send(pid(1001, 'Lee^Kim', ''), 'R', 'Chlamydia, repeated');
  assert.equal(await hasTest('parent'), false);
  assert.deepEqual(await warnings(), ['birth_date_needed', 'kept_confidential']);
}

async function withoutAnyTheDeskIsAsked(clerk) {
  await joinByCommand('unknown', 'Siv Dahl', '1003');
  await send(pid(1003, 'Dahl^Siv', ''), 'R', 'Chlamydia');
  assert.equal(await hasTest('unknown'), false);
  const note = await net.of('dr-lee', 'doctor', 'note', '--patient', net.path('unknown', 'card'), '--sensitive', '--text', 'Positive.');
  assert.match(note.warnings.join(), /whose birth date the front desk has not recorded/);

  await clerk.page.goto(net.linkOf('h1'));
  await clerk.sees('Birth dates to record');
  await photograph(clerk, 'birth-dates');
  await clerk.page.getByRole('link', { name: 'Siv Dahl', exact: true }).first().click();
  await clerk.sees("Record this patient's birth date");
  await photograph(clerk, 'birth-date');
  await clerk.press('Edit name and date of birth');
  await clerk.fill('Born', '1980-02-03');
  await clerk.confirm('Save');
  await eventually('the adult has the result', () => hasTest('unknown'));
  assert.deepEqual((await hospital('patients', '--birth-date-needed')).patients, []);
}

async function aDeadlineComesWithWarnings(clerk, newPhone, wrong) {
  const profile = net.path('noras-phone');
  const phone = await newPhone({ profile });
  const { link, bind, identity } = await invited('Nora Vik', '1004');
  await Tab.enrol(net, phone, wrong, link);
  await bind(identity);
  await send(pid(1004), 'NOPAT', 'Tumour marker');
  await clerk.go();
  await clerk.page.reload();
  await clerk.sees('Results that wait for a doctor');
  await clerk.page.getByRole('table', { name: 'Results that wait for a doctor' }).getByText('Nora Vik').waitFor();
  await photograph(clerk, 'waiting');
  await clerk.page.close();
  await phone.close();

  await net.waitForSup(await goToDay(net, 4));
  await eventually('the deadline has passed', async () => (await hospital('held')).records.length === 0);
  const tab = await Tab.open(net, await newPhone({ profile }), wrong);
  await tab.page.evaluate(() => {
    const note = () => (globalThis.hasShown ||= document.body.textContent.includes('Tumour'));
    new MutationObserver(note).observe(document.body, { childList: true, characterData: true, subtree: true });
  });
  await tab.unlock();
  await tab.isOpen();
  for (const page of ['home', 'health/results', 'sharing/give', 'emergency/preview']) {
    await tab.page.evaluate((path) => location.assign(`#/${path}`), page);
    await tab.sees('Before you read on');
    assert.equal(await tab.page.evaluate(() => globalThis.hasShown), false, 'not even for a moment');
    await look(tab, `warning-${page.split('/')[0]}`);
  }
  await tab.press('Show my records');
  await tab.to('Home');
  await tab.sees('Held back at first');
  await tab.follow(/Tumour marker/);
  await tab.lastCall('seen');
  await tab.reopen();
  await tab.to('Health');
  await tab.sees('Tumour marker');
}

await runWithPhones(net, async (newPhone, wrong) => {
  await hospital('identifiers', '--system', 'urn:example:mrn|H2');
  const computer = await newPhone({ viewport: { width: 1280, height: 800 } });
  const clerk = new Person(await computer.newPage(), wrong, new URL(net.linkOf('h1')).origin);
  await onlyAnAdultsResultIsDelivered();
  await withoutAnyTheDeskIsAsked(clerk);
  await aDeadlineComesWithWarnings(clerk, newPhone, wrong);
});
