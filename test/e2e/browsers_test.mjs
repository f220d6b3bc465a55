// Where the patient's app will live is settled before the invitation is spent: one invitation meets every unfit browser, and
// still works. Chromium plays them all, by its user agent and by features that are taken away.
//   node browsers_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { forTest } from '../../tools/devnet/world.mjs';
import { invite, look, runSteps, withinTaps } from './wallet/first_run.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('browsers'));
const iPhone = 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko)';
const safari = `${iPhone} Version/17.5 Mobile/15E148 Safari/604.1`;
const installed = 'navigator.standalone = true';
let tab, link, code, card;

async function visit(address, { userAgent, script }) {
  await tab.page.close();
  tab = await tab.another('about:blank');
  if (userAgent) await tab.tools.send('Emulation.setUserAgentOverride', { userAgent });
  if (script) await tab.page.addInitScript(script);
  await tab.page.goto(address);
}

async function missingFeaturesAreNamed({ wrong, keep }) {
  link = await invite(net, 'Rosa Marin');
  tab = await Tab.open(net, keep(await openPhone(net)), wrong, 'about:blank');
  const scripts = {
    'This address is not secure': 'Object.defineProperty(window, "isSecureContext", { value: false })',
    'WebAssembly is switched off': 'delete window.WebAssembly',
    'lacks WebAssembly SIMD': 'WebAssembly.validate = () => false',
    'lacks the file storage': 'delete Navigator.prototype.storage',
    'lacks Web Locks': 'delete Navigator.prototype.locks',
    'not private': 'navigator.storage.getDirectory = () => Promise.reject(new DOMException("", "SecurityError"))',
  };
  for (const [advice, script] of Object.entries(scripts)) await visit(link, { script }).then(() => tab.sees(advice));
  await look(tab, 'private');
}

async function insideAnotherApp() {
  await visit(link, { userAgent: `${iPhone} Mobile/15E148 MicroMessenger/8.0.49` });
  await tab.sees('Open this in your browser');
  await look(tab, 'in-app');
  assert.equal(tab.page.url(), link);
  await tab.unfold('I cannot do this');
  await tab.press('Continue here anyway');
  await tab.unfold('Already use Caduceus');
  await tab.sees('do not start again');
}

async function damagedLink() {
  await visit(link.slice(0, -5), {});
  await tab.sees('could not be checked');
  await tab.press('Use another invitation');
  await tab.fill('The invitation', link);
  await tab.press('Continue');
  await tab.sees('invites you, Rosa Marin');
}

async function iosInstallsFirst() {
  await visit(link, { userAgent: safari });
  await tab.sees('First add Caduceus to your Home Screen');
  await look(tab, 'install');
  const { startUrl } = (await tab.tools.send('Page.getAppManifest')).manifest;
  assert.equal(startUrl, link);
  const icon = await fetch(await tab.page.locator('link[rel=apple-touch-icon]').evaluate((one) => one.href));
  assert.equal(icon.headers.get('content-type'), 'image/png');
  await visit(startUrl, { userAgent: safari, script: installed });
  await tab.choosePassword();
  code = await tab.writeCodeDown();
  card = await tab.showCard();
}

async function roundsIgnoreTheOfflineFlag() {
  await visit(link, { userAgent: safari, script: `${installed}; Object.defineProperty(navigator, "onLine", { value: false })` });
  await tab.unlock();
  await tab.isOpen();
  await net.ask(card, 'a second opinion');
  await tab.sees('a second opinion');
  await tab.seesNoMore('You are offline');
}

async function emptyStorageLeadsToRecovery() {
  await tab.page.goto('about:blank');
  await tab.wipe();
  await visit(link, {});
  await tab.sees('This invitation has been used');
  await tab.field('The recovery code').waitFor();
  await look(tab, 'used');
  await visit(`${net.origin}/wallet/`, { script: installed });
  await tab.sees('This app starts empty.');
  await look(tab, 'empty');
  await withinTaps(tab, 5, () => tab.recover(code));
  await tab.to('Account');
  await tab.follow('Devices');
  await tab.sees('Safari on iPhone');
  await tab.sees('Chrome on Linux');
}

await runSteps(net, [
  missingFeaturesAreNamed,
  insideAnotherApp,
  damagedLink,
  iosInstallsFirst,
  roundsIgnoreTheOfflineFlag,
  emptyStorageLeadsToRecovery,
]);
