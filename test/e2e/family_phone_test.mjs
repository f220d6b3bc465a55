// A family changes the app's password, loses the phone, and signs it out with one code and one confirmation.
//   node family_phone_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { forTest } from '../../tools/devnet/world.mjs';
import { invite, look, runSteps, storedFolders, withinTaps } from './wallet/first_run.mjs';
import { recoverOnComputer, seesRecords } from './wallet/phones.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('family_phone'));
const [parent, child, adult] = ['Rosa Marin', 'Teodor Marin', 'Ida Marin'];
const codes = {};
let lost, tab;

async function switchTo(on, name) {
  await on.press('Records of');
  await on.confirm(name);
  await on.button(`Records of ${name}`).waitFor();
}

async function add(name, ...more) {
  await lost.page.goto(await invite(net, name, ...more));
  await lost.press('Someone who is not in this app yet');
  await lost.press('Get started');
  codes[name] = await lost.writeCodeDown();
}

async function threePeople({ wrong, keep }) {
  lost = await Tab.enrol(net, keep(await openPhone(net)), wrong, await invite(net, parent));
  await add(child, '--born', `${new Date().getFullYear() - 6}-03-02`, '--representative', parent, '--relationship', 'parent');
  const card = await lost.page.evaluate(
    (name) => calls.findLast((one) => one.name === 'status' && one.report.name === name).report.card_code,
    child,
  );
  await net.write(net.file('child', Buffer.from(card, 'hex')), 'School check.txt', 'Grows well.');
  await add(adult);
  await switchTo(lost, parent);
  await lost.account('family');
  await lost.sees(`also brings back ${child}`);
  await lost.sees(`${adult} needs their own recovery code`);
  await look(lost, 'family');
}

async function changePassword() {
  const next = 'nine cranes 九只鹤';
  await lost.page.evaluate(() => askWorker('password-stage', 'interrupted '));
  await lost.page.goto(`${net.origin}/wallet/`);
  await lost.sees('Your old password or passkey still applies');
  await lost.unlock();
  await lost.account('password');
  await lost.fill('New password', next);
  await lost.fill('Repeat the new password', 'nine cranes');
  await lost.press('Change password');
  await lost.sees('The two passwords differ');
  await look(lost, 'password');
  await lost.fill('Repeat the new password', next);
  await lost.press('Change password');
  await lost.unlock();
  await lost.sees('The change is saved');
  await lost.unlock();
  assert.ok((await lost.lastCall('open')).error);
  await lost.page.getByRole('alert').first().waitFor();
  await lost.unlock(next);
  await lost.page.waitForFunction(() => calls.filter((one) => one.name === 'open' && one.report).length === 3);
  for (const stored of await storedFolders(lost)) assert.deepEqual(stored.match(/\/staged|\/member\.keystore/g), ['/member.keystore']);
}

async function oneCodeAndOneConfirmation({ wrong, keep }) {
  tab = await Tab.open(net, keep(await openPhone(net, { profile: net.path('new-phone') })), wrong);
  await withinTaps(tab, 6, async () => {
    await tab.press('I have a recovery code');
    await tab.enterCode(lost.code);
    await tab.press('Yes, it is lost or stolen');
    await tab.sees(`This covers: ${parent} and ${child}`);
    await tab.sees(`Not protected yet: ${adult}`);
    await look(tab, 'confirm');
    await tab.page.locator('header button[lang]').dispatchEvent('click');
    await tab.page
      .locator('.steps li', { hasText: /\p{Script=Han}/u })
      .first()
      .waitFor();
    await tab.page.locator('header button[lang]').dispatchEvent('click');
    await tab.press('Sign them out now');
  });
  await tab.firstCall('shut-outs');
  await tab.page.close();
  tab = await tab.another();
  await tab.unlock();
  await tab
    .heading('Your other devices are signed out')
    .waitFor()
    .finally(async () => {
      const steps = await tab.page.evaluate(() => calls.filter((one) => one.name === 'shut-out-step'));
      for (const { ms, error, report, troubles } of steps) console.log(Math.round(ms), error ?? report?.shut_out?.stage, troubles);
    });
  await tab.sees(`${child}: the other devices are signed out`);
  await tab.sees(`Not protected yet: ${adult}`);
  await look(tab, 'done');
  await tab.press('Continue');
  tab.code = await tab.writeCodeDown();
  await look(tab, 'home');
  await tab.to('Emergency');
  await tab.page.locator('.app-news .notice').first().waitFor({ state: 'detached' });
  await tab.to('Home');
  await tab.press(`Switch to ${child}`);
  await tab.finishSetup(); // without a second recovery sheet
  await seesRecords(tab, 'School check');
}

async function theOldPhoneIsOut() {
  await lost.sees('This device was signed out');
  await switchTo(lost, child);
  await lost.sees('This device was signed out');
  await switchTo(lost, adult);
  await lost.isOpen();
  await assert.rejects(recoverOnComputer(net, 'old-code', codes[child]), /was replaced/);
  await lost.page.close();
}

async function theNewCodeBringsBackBoth({ wrong, keep }) {
  await tab.page.close();
  const tablet = await Tab.open(net, keep(await openPhone(net, { profile: net.path('tablet') })), wrong);
  await tablet.recover(tab.code);
  await switchTo(tablet, child);
  await seesRecords(tablet, 'School check');
  tab = tablet;
}

// The parent has never seen the code that the child got at the sign-out.
async function aRemovedChildComesBack() {
  await tab.account('devices');
  await tab.press(`Remove ${child} from this device`);
  await tab.confirm('Yes, remove');
  await tab.unlock();
  await tab.sees(`your own code no longer brings back the records of ${child}`);
  const code = await tab.confirmCode();
  assert.notEqual(code, codes[child]);
  await recoverOnComputer(net, 'removed-child', code);
  assert.equal((await net.of('removed-child', 'patient', 'status')).name, child);
}

await runSteps(net, [
  threePeople,
  changePassword,
  oneCodeAndOneConfirmation,
  theOldPhoneIsOut,
  theNewCodeBringsBackBoth,
  aRemovedChildComesBack,
]);
