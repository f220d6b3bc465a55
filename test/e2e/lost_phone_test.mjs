// A patient signs out a lost phone and a computer from a new phone, while a hospital is down and the tab is closed twice.
//   node lost_phone_test.mjs BUILD
import assert from 'node:assert/strict';
import { eventually, until } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { doctor, patient } from './pages/town.mjs';
import { recoverOnComputer, runWithPhones, seesRecords } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('lost_phone'));
const onComputer = (...args) => net.of(patient, 'patient', ...args);
const writeAtH2 = (card, name) => net.of('dr-chen', 'doctor', 'write', '--patient', card, net.file(name, name));

async function share(hospital, purpose) {
  const { question } = await net.ask(net.card, purpose, ['--hospital', hospital]);
  await eventually('the request is granted', () =>
    onComputer('sync').then(() => onComputer('grant', '--request', question, '--records', '1.1')),
  );
  const grant = await until('the doctor has the grant', async () => (await net.grantsFor(purpose))[0]);
  await until('the doctor reads', async () => (await net.fetch(grant, purpose)).status === 0);
  return grant;
}

// Gives the patient records and accesses at two hospitals, an exclusion, and an emergency that is disputed.
async function prepare() {
  for (const hospital of ['h1', 'h2']) await onComputer('visit', '--hospital', hospital);
  await net.of('h1', 'hospital', 'name-patient', '--patient', (await onComputer('status')).identity, '--known-as', 'Ann Lee');
  await net.write(net.card, 'Check-up.txt', 'All is well.');
  await writeAtH2(net.card, 'Knee scan.txt');
  const grants = [await share('h1', 'advice'), await share('h2', 'surgery')];
  await onComputer('exclude', '--record', 'h2:1.1', '--yes');
  await onComputer('emergency', 'set-details', '--contact', 'Sam, 555 0100');
  await onComputer('health-link', 'create', '--records', 'h1:1.1', '--label', 'the surgeon');
  const card = net.file('emergency-card', (await onComputer('emergency', 'card', '--new')).code);
  const open = () => net.of(doctor, 'doctor', 'emergency', 'open', '--card', card, '--reason', '1', ...net.withPin);
  await eventually('the card opens', () => onComputer('sync').then(open));
  const { htxu } = (await onComputer('accesses')).accesses.find((one) => one.htxu);
  const { dispute } = await onComputer('dispute', '--htxu', htxu, '--words', 'I was at home.');
  return { grants, open, dispute, code: (await onComputer('recovery')).code };
}

async function restart(tab) {
  await tab.page.close();
  const next = await tab.another();
  await next.unlock();
  return next;
}

async function signOutWithInterruptions(first, code) {
  await first.press('I have a recovery code');
  await first.enterCode(code);
  await first.sees('Was your old phone lost?');
  await first.look();
  let tab = await restart(first);
  await tab.press('Yes, it is lost or stolen');
  await tab.sees(/Sharing with .*Okafor.* ends/);
  await tab.sees('Your emergency card stops working');
  await tab.sees('Your links to a health summary stop working: the surgeon');
  await tab.sees('and sign it out for them too');
  await tab.look();
  await tab.press('Sign them out now');
  await tab.sees('Creating new keys');
  tab = await restart(tab);
  await tab.sees('Signing out the other devices at');
  tab = await restart(tab);
  await tab.sees('Waiting for');
  assert.deepEqual((await tab.lastCall('shut-out-step')).report.shut_out.waiting, ['h2']);
  await tab.look();
  await tab.press('Continue');
  return Object.assign(tab, { code: await tab.writeCodeDown(), card: await tab.showCard() });
}

async function checkOldKeysGetNothing({ grants, open, code }) {
  const refused = [['sync'], ...['h1', 'h2', 'h3', 'h4'].map((hospital) => ['visit', '--hospital', hospital])];
  for (const command of refused) await assert.rejects(onComputer(...command), /name_replaced/);
  assert.equal((await onComputer('accesses')).complete, false);
  assert.doesNotMatch(JSON.stringify(await onComputer('records', '--offline')), /Follow-up|old card/);
  for (const grant of grants) assert.match((await net.fetch(grant, 'too-late')).err, /grant_/);
  await assert.rejects(open(), /card/);
  await assert.rejects(recoverOnComputer(net, 'thief', code), /was replaced/);
  await assert.rejects(net.of('thief', 'patient', 'replace-keys', '--old', net.path(patient)), /name_replaced/);
}

async function checkNothingIsLost(code, accessesBefore) {
  await recoverOnComputer(net, 'laptop', code);
  const laptop = (...args) => net.of('laptop', 'patient', ...args);
  await until(
    'the dispute is answered',
    async () => (await laptop('sync').then(() => laptop('accesses'))).disputes[0]?.reply === 'We are sorry.',
  );
  const withoutNumbers = (rows) => rows.map((row) => ({ ...row, records: row.records.length, sentence: '' }));
  assert.deepEqual(withoutNumbers((await laptop('accesses')).accesses), withoutNumbers(accessesBefore));
  assert.match((await laptop('exclusions')).exclusions[0].title, /Knee scan/);
  assert.equal((await laptop('offers')).offers[0].kind, 'renewal');
  assert.equal((await laptop('emergency', 'details')).contact, 'Sam, 555 0100');
  assert.equal((await laptop('status')).name, 'Ann Lee');
}

await runWithPhones(net, async (newPhone, wrong) => {
  const before = await prepare();
  const { accesses } = await onComputer('accesses');
  const lost = await Tab.open(net, await newPhone(), wrong);
  await lost.recover(before.code);
  await seesRecords(lost, 'Knee scan');

  await net.daemon('h2').stop();
  const tab = await signOutWithInterruptions(await Tab.open(net, await newPhone(), wrong), before.code);
  await lost.sees('This device was signed out');
  await lost.look();
  await seesRecords(tab, 'Check-up');
  console.log('ok      the lost phone is signed out, and one hospital waits');

  await net.start('h2');
  await tab.to('Home');
  await tab.sees('Your other devices are signed out');
  await tab.sees('Make a new emergency card');
  await tab.sees('Earlier links to a health summary no longer work');
  await tab.look();
  await tab.press('Got it');
  await tab.seesNoMore('Your other devices are signed out');
  await tab.follow(/Share with .*Okafor again/);
  await tab.sees('What you left out before stays unticked');
  await tab.look();
  await tab.to('Home');
  await writeAtH2(tab.card, 'Follow-up.txt');
  await net.ask(tab.card, 'aftercare');
  await tab.sees('aftercare');
  await seesRecords(tab, 'Check-up', 'Knee scan', 'Follow-up');
  console.log('ok      the app finished by itself, and doctors go on with the new card');

  await net.of('h4', 'hospital', 'answer', '--dispute', before.dispute, '--words', 'We are sorry.');
  await checkNothingIsLost(tab.code, accesses);
  await net.write(net.card, 'By the old card.txt', 'late');
  await net.ask(net.card, 'second opinion');
  await tab.to('Home');
  await tab.sees('second opinion');
  await seesRecords(tab, 'By the old card');
  await checkOldKeysGetNothing(before);
  await (await restart(lost)).sees('This device was signed out');
  console.log('ok      nothing is lost, and the old keys get nothing');
});
