// Where the patient's app will live is settled before the invitation is spent: one invitation meets every unfit browser, and
// still works. Chromium plays them all, by its user agent and by features that are taken away.
//   node browsers_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { invite, look, runSteps, withinTaps } from './wallet/first_run.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('browsers'));
const iPhone = 'Mozilla/5.0 (iPhone; CPU iPhone OS 17_5 like Mac OS X) AppleWebKit/605.1.15 (KHTML, like Gecko)';
const safari = `${iPhone} Version/17.5 Mobile/15E148 Safari/604.1`;
const installed = 'navigator.standalone = true';
const pdf = '%PDF-1.4\n%%EOF\n';
let tab, link, code, card;

async function visit(address, { userAgent, script }) {
  await tab.page.close();
  tab = await tab.another('about:blank');
  if (userAgent) await tab.tools.send('Emulation.setUserAgentOverride', { userAgent });
  if (script) await tab.page.addInitScript(script);
  await tab.page.goto(address);
}

// Runs in the page, in place of the share sheet. It fails once with each error in `refusals`, and otherwise takes the file.
function lendShareSheet() {
  Object.assign(globalThis, { refusals: [], shared: [] });
  navigator.share = async ({ files: [file] }) => {
    if (refusals.length > 0) throw new DOMException('', refusals.shift());
    shared.push({ name: file.name, type: file.type, text: await file.text() });
  };
}

const nextShared = () => until('the share sheet has a file', () => tab.page.evaluate(() => shared.shift()));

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

async function anOldEngineIsNamedInAnyBrowser() {
  const webView = 'Mozilla/5.0 (Linux; Android 12; V2309A; wv) AppleWebKit/537.36 (KHTML, like Gecko) Chrome/99.0 Mobile Safari/537.36';
  const titles = { 'VivoBrowser/14.7': 'The records cannot be opened here', 'MicroMessenger/8.0.49': 'Open this in your browser' };
  for (const [app, title] of Object.entries(titles)) {
    await visit(link, { userAgent: `${webView} ${app}`, script: 'delete Navigator.prototype.storage' });
    await tab.heading(title).waitFor();
    await tab.sees('lacks the file storage');
  }
  await look(tab, 'in-app-lacking');
}

async function safariOnAMacAdvisesTheDock() {
  await visit(link, { userAgent: safari.replace(/iPhone;.*?\)/, 'Macintosh; Intel Mac OS X 10_15_7)') });
  await tab.sees('First add Caduceus to your Dock');
  await look(tab, 'dock');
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
  await visit(startUrl, { userAgent: safari, script: `${installed}; (${lendShareSheet})()` });
  tab.page.on('download', (file) => tab.note(`an installed app downloads ${file.suggestedFilename()}`));
  await tab.choosePassword();
  await tab.press('Save');
  const sheet = await nextShared();
  code = await tab.writeCodeDown();
  assert.deepEqual([sheet.name, sheet.text.split('\n')[0]], ['caduceus-recovery.txt', code]);
  card = await tab.showCard();
}

async function pdfsOpenThroughTheShareSheet() {
  const attachment = { title: 'Biopsy', contentType: 'application/pdf', data: btoa(pdf) };
  const subject = { reference: 'Patient/p' };
  const report = { resourceType: 'DocumentReference', status: 'current', subject, description: 'Pathology', content: [{ attachment }] };
  await net.write(card, 'Discharge letter.pdf', pdf);
  await net.write(card, 'Pathology.json', JSON.stringify(report));
  for (const [title, button] of Object.entries({ 'Discharge letter': 'Open the PDF', Pathology: 'Open: Biopsy' })) {
    await tab.to('Home');
    await tab.follow(title);
    await tab.press(button);
    const { name, ...file } = await nextShared();
    assert.match(name, /\.pdf$/);
    assert.deepEqual(file, { type: 'application/pdf', text: pdf });
    assert.equal(await tab.page.locator('iframe, main a[href^="blob:"]').count(), 0);
    await look(tab, `pdf-${title.split(' ')[0]}`);
  }
}

async function aFileIsSavedOnlyOnceTheSheetHasTakenIt() {
  const downloadAll = async (...errors) => {
    await tab.page.evaluate((names) => refusals.push(...names), errors);
    await tab.press('Download all my records');
    await tab.unlock();
  };
  const isCalledSaved = () => tab.page.getByText('The file is saved').isVisible();
  await tab.account('download');
  await downloadAll('AbortError');
  await tab.page.waitForFunction(() => refusals.length === 0);
  await tab.button('Download all my records').waitFor();
  assert.equal(await isCalledSaved(), false);

  await downloadAll('NotAllowedError', 'NotAllowedError'); // The tap was too long ago, and then the sheet fails.
  await tab.button('Open or save it').waitFor();
  await look(tab, 'file-ready');
  await tab.confirm('Open or save it');
  await tab.page.getByText('This device did not take the file').waitFor();
  assert.equal(await isCalledSaved(), false);
  await tab.confirm('Open or save it');
  assert.match((await nextShared()).name, /^caduceus-.*\.zip$/);
  await tab.sees('The file is saved, with 2 records');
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
  anOldEngineIsNamedInAnyBrowser,
  safariOnAMacAdvisesTheDock,
  insideAnotherApp,
  damagedLink,
  iosInstallsFirst,
  pdfsOpenThroughTheShareSheet,
  aFileIsSavedOnlyOnceTheSheetHasTakenIt,
  roundsIgnoreTheOfflineFlag,
  emptyStorageLeadsToRecovery,
]);
