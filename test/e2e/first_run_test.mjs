// The first run of the patient's app in Chromium: by password and by passkey, interrupted at each step, and the idle lock.
//   node first_run_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { invite, look, runSteps, storedFolders, withinTaps } from './wallet/first_run.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = Object.assign(new TownWithWallets(forTest('first-run')), { host: 'localhost' });
const byPasskey = 'Use face, fingerprint or screen lock';
let tab, sheet, authenticator;

async function byPasswordInChinese({ wrong, keep }) {
  const phone = keep(await openPhone(net, { profile: net.path('chinese'), locale: 'zh-CN' }));
  tab = await Tab.open(net, phone, wrong, await invite(net, 'Rosa Marin'));
  await tab.sees('invites you, Rosa Marin');
  await look(tab, 'welcome');
  await withinTaps(tab, 4, async () => {
    await tab.choosePassword();
    await tab.button('I have kept it').waitFor();
    await look(tab, 'sheet');
    tab.code = await tab.confirmCode();
    await tab.button('Make my emergency card').waitFor();
  });
  await look(tab, 'card');
  await tab.press('Make my emergency card');
  await tab.heading('Notifications').waitFor();
  await look(tab, 'notifications');
  await tab.skipNotifications();
  await tab.sees('sos:');
  tab.card = await tab.showCard();
  await net.write(tab.card, 'First check-up.txt', 'All is well.');

  await tab.page.goto(`${net.origin}/wallet/`);
  await look(tab, 'locked');
  await withinTaps(tab, 2, () => tab.unlock().then(() => tab.isOpen()));
  await tab.follow('First check-up');
  await tab.sees('All is well.');

  await tab.page.goto(`${net.origin}/wallet/`);
  tab.passphrase = 'a password to remember';
  await withinTaps(tab, 8, () => tab.recover(tab.code, 'I forgot my password'));
  assert.equal((await storedFolders(tab)).length, 1);
  await tab.reopen();
  assert.equal(await tab.showCard(), tab.card);
  await phone.close();
}

async function useAuthenticator(hasPrf) {
  if (authenticator) await tab.tools.send('WebAuthn.removeVirtualAuthenticator', authenticator);
  const builtIn = { protocol: 'ctap2', transport: 'internal', hasResidentKey: true, hasUserVerification: true, isUserVerified: true };
  authenticator = await tab.tools.send('WebAuthn.addVirtualAuthenticator', { options: { ...builtIn, hasPrf } });
}

async function passkeyIsTriedFirst({ wrong, keep }) {
  tab = await Tab.open(net, keep(await openPhone(net, { permissions: ['clipboard-read', 'clipboard-write'] })), wrong, 'about:blank');
  await tab.tools.send('WebAuthn.enable');
  await useAuthenticator(false);
  await tab.page.goto(await invite(net, 'Ivo Novak'));
  await tab.sees('Riverside General Hospital invites you, Ivo Novak');
  await look(tab, 'passkey');
  await tab.press(byPasskey);
  await tab.sees('Use a password instead.');
  await tab.fill('choose a password', 'short');
  await tab.press('Get started');
  await tab.sees('at least 8 characters');
  assert.ok(await tab.page.evaluate(() => calls.every(({ name }) => name !== 'start')), 'the invitation was spent');
}

async function returnAndUnlock() {
  await tab.page.goto(`${net.origin}/wallet/`);
  await tab.press('Unlock');
}

async function everyStepResumes() {
  await useAuthenticator(true);
  const cutOff = (request, pass) => (request.method === 'POST' ? Promise.reject(new Error('no network')) : pass(request));
  await net.whileMeddling(cutOff, () => tab.press(byPasskey).then(() => tab.sees('The setup is not finished yet')));
  await tab.page.goto(`${net.origin}/wallet/`);
  await tab.press(byPasskey);
  sheet = (await tab.saves(() => tab.press('Save'))).path;
  assert.equal((await tab.tools.send('WebAuthn.getCredentials', authenticator)).credentials.length, 1);
  await tab.press('Copy');
  await tab.sees('Copied');
  assert.equal(`${await tab.page.evaluate(() => navigator.clipboard.readText())}\n`, readFileSync(sheet, 'utf8'));
  [tab.code] = readFileSync(sheet, 'utf8').split('\n');
  await tab.lookOnPaper(tab.code);
  await tab.press('I have kept it');
  await tab.fill('Its last 8 characters', 'AAAA BBBB');
  await tab.press('Continue');
  await tab.sees('These do not match.');
  await tab.seesNoMore(tab.code);
  await look(tab, 'check');

  await returnAndUnlock();
  assert.equal(await tab.confirmCode(), tab.code);
  await tab.button('Make my emergency card').waitFor();
  await returnAndUnlock();
  await tab.press('Not now');
  await tab.heading('Notifications').waitFor();
  await returnAndUnlock();
  await tab.skipNotifications();
  await tab.isOpen();
}

// As when a phone wakes: the wall clock has moved on, and no timer has run.
function sleepFor(minutes) {
  return tab.page.evaluate((ms) => {
    const now = Date.now;
    Date.now = () => now() + ms;
    setTimeout(() => dispatchEvent(new Event('visibilitychange')));
  }, minutes * 60_000);
}

async function locksWhenIdle() {
  for (const place of ['Sharing', 'Account']) await sleepFor(4).then(() => tab.to(place));
  const [worker] = tab.page.workers();
  await sleepFor(6);
  await tab.heading('Unlock your records').waitFor();
  assert.ok(!tab.page.workers().includes(worker), 'the worker that had the keys still runs');

  // Work that is under way ends first, behind a page that shows nothing.
  await tab.press('Unlock');
  await tab.isOpen();
  let release;
  const released = new Promise((done) => {
    release = done;
  });
  await net.whileMeddling(
    (request, pass) => released.then(() => pass(request)),
    async () => {
      await tab.press('Check for new records');
      await sleepFor(6);
      await tab.sees('still finishing');
      assert.doesNotMatch(await tab.page.innerText('body'), /Ivo/);
      release();
    },
  );
  await tab.heading('Unlock your records').waitFor();
}

async function lostPasskey() {
  await useAuthenticator(true);
  await tab.press('Unlock');
  await tab.sees('did not confirm that it is you');
  await tab.press('I cannot unlock');
  await tab.field('Or a file or photo of it').setInputFiles(sheet);
  await until('the sheet is read', () => tab.field('The recovery code').inputValue());
  await look(tab, 'recover');
  await tab.choosePassword('Bring everything back');
  await tab.keepOtherDevices();
}

async function mistypedCodeErasesNothing() {
  await tab.page.goto(`${net.origin}/wallet/`);
  await tab.press('I forgot my password');
  await tab.enterCode(tab.code.slice(5));
  await tab.page.getByRole('alert').waitFor();
  await tab.press('Cancel');
  await withinTaps(tab, 2, () => tab.unlock().then(() => tab.isOpen()));
}

async function codeNeedsUnlocking() {
  await tab.to('Account');
  await tab.follow('Recovery and backup');
  await tab.press('Show the code');
  await look(tab, 'unlock-again');
  await tab.unlock('a guess');
  await tab.page.getByRole('dialog').getByText('not the password').waitFor();
  await tab.seesNoMore(tab.code);
  await tab.unlock();
  await tab.sees(tab.code);
}

await runSteps(net, [
  byPasswordInChinese,
  passkeyIsTriedFirst,
  everyStepResumes,
  locksWhenIdle,
  lostPasskey,
  mistypedCodeErasesNothing,
  codeNeedsUnlocking,
]);
