// A browser wallet that an earlier release made is opened by the program built now. A patient starts the wallet at the old program's public
// gateway and shares a record. The hospitals are upgraded, and the same browser profile gets the new wallet through its service worker.
//   node wallet_test.mjs BUILD RELEASE     RELEASE: a key of `oldWallets`
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { until } from '../../tools/devnet/patience.mjs';
import { runAndReset } from '../../tools/devnet/world.mjs';
import { doctor } from '../e2e/pages/town.mjs';
import { openPhone, Tab, TownWithWallets } from '../e2e/wallet/town.mjs';
import { oldWallets } from './old_wallets.mjs';
import { unpackRelease, upgradeTogether } from './releases.mjs';

const build = resolve(process.argv[2]);
const release = process.argv[3];
assert(Object.hasOwn(oldWallets, release), `RELEASE must be one with a browser wallet: ${Object.keys(oldWallets).join(', ')}`);
const old = oldWallets[release];
const net = new TownWithWallets(unpackRelease(release));

const checkUp = { title: 'First check-up', text: 'All is well.', purpose: 'a second opinion' };
const bloodTest = { title: 'Blood test', text: 'Iron is low.', purpose: 'a diet plan' };
const xRay = { title: 'Wrist X-ray', text: 'Nothing is broken.' };

/** @type {string[]} Script errors and policy violations of all pages. */
const pageFaults = [];
let browser;
/** @type {Tab} */
let tab;

/** Starts the browser, always with the same profile. */
async function openWallet(link) {
  browser = await openPhone(net);
  tab = await Tab.open(net, browser, pageFaults, link);
}

/** Returns the SHA-256 of the WebAssembly module that the hospitals' program contains. */
const servedModule = async () => (await net.call('--version')).wallet_sha256;

/** Returns the SHA-256 of the WebAssembly module that the wallet's worker has loaded. */
function runningModule() {
  const worker = tab.page.workers().at(-1);
  return worker.evaluate(async () => {
    const loaded = performance.getEntriesByType('resource').find(({ name }) => name.endsWith('.wasm'));
    const digest = await crypto.subtle.digest('SHA-256', await (await fetch(loaded.name)).arrayBuffer());
    return Array.from(new Uint8Array(digest), (byte) => byte.toString(16).padStart(2, '0')).join('');
  });
}

const write = (card, { title, text }) => net.write(card, `${title}.txt`, text);

/** The doctor reads by the grant for this purpose, and gets this record alone. */
async function doctorReads({ purpose, text }, folder) {
  const grant = await until('the doctor has the grant', async () => (await net.grantsFor(purpose))[0]);
  const { status, err } = await net.fetch(grant, folder);
  assert.equal(status, 0, err);
  const contents = readdirSync(net.path(folder)).map((name) => readFileSync(net.path(folder, name), 'utf8'));
  const records = [checkUp, bloodTest, xRay].map((record) => record.text).filter((one) => contents.includes(one));
  assert.deepEqual(records, [text]);
}

async function patientReads({ title, text }) {
  await tab.to('Health');
  await tab.follow(title);
  await tab.sees(text);
}

/** Returns the file of the patient's card. */
async function startOldWallet() {
  const { link } = await net.of('h1', 'hospital', 'invite', '--role', 'patient');
  await openWallet(link);
  await old.start(tab);
  return tab.showCard();
}

async function shareInOldWallet(card) {
  for (const record of [checkUp, bloodTest]) await write(card, record);
  await net.ask(card, checkUp.purpose);
  await old.answer(tab, checkUp.title);
  await tab.sees('You can take it back at any time.');
  await doctorReads(checkUp, 'read-before');
  await tab.to(old.historyTab);
  await tab.sees('read 1 record');
  for (const { title, text } of [checkUp, bloodTest]) {
    await tab.to(old.recordsTab);
    await tab.follow(title);
    await tab.sees(text);
  }
  await old.setPrintedName(tab, 'Ida Brennholt');
  await tab.page.evaluate(() => navigator.serviceWorker.ready);
}

/** The service worker still serves the old wallet, which offers the new one once that is downloaded. */
async function waitForOfferInOldWallet() {
  await openWallet();
  await old.unlock(tab);
  await until('the wallet offers the update', async () => {
    await tab.page.evaluate(() => dispatchEvent(new Event('visibilitychange'))); // as when the patient returns to the tab
    return tab.button('Use it now').isVisible();
  });
}

async function upgradeNetwork() {
  await net.daemon(doctor).stop();
  net.program = join(build, 'caduceus');
  await upgradeTogether(net);
  await net.startPages(doctor);
}

/**
 * Leaves the new wallet locked, so it has not yet asked any hospital for anything. The old service worker gets a request that is never
 * answered, and so stays until the browser is closed: under Playwright a page can hang if its worker is replaced while it loads.
 */
async function acceptUpdate() {
  let isHeld = false;
  const hold = (request, pass) => {
    if (!request.url.endsWith('/held')) return pass(request);
    isHeld = true;
    return new Promise(() => {});
  };
  await net.whileMeddling(hold, async () => {
    await tab.page.evaluate(() => void fetch('held').catch(() => {}));
    await until('the old service worker has work', () => isHeld);
  });
  await Promise.all([tab.page.waitForEvent('load'), tab.press('Use it now')]);
  await tab.field('Your password').waitFor();
}

/** Runs with the gateway cut off, so that all it finds comes from what the old wallet stored. */
async function findEverything(card) {
  await tab.unlock();
  await tab.isOpen();
  assert.equal(await runningModule(), await servedModule(), 'the new module runs after the update');
  assert.equal(await tab.showCard(), card);
  await tab.sees('read 1 record');
  await until('the name is no longer unencrypted', () => tab.page.evaluate(() => localStorage.getItem('name') === null));
  await tab.to('Health');
  await tab.follow('To print or give to a doctor');
  await tab.press('Show the summary');
  await tab.page.getByText('Change the printed name').click();
  await until('the name is kept', async () => (await tab.field('Your name').inputValue()) === 'Ida Brennholt');
  await tab.to('Sharing');
  await tab.sees(checkUp.purpose);
  for (const record of [checkUp, bloodTest]) await patientReads(record);
}

async function useNewWallet(card) {
  await browser.close();
  await openWallet();
  await tab.unlock();
  await tab.isOpen();
  assert.equal(await runningModule(), await servedModule(), 'the new module runs after a restart of the browser');
  await doctorReads(checkUp, 'read-after');
  await tab.to('Sharing');
  await tab.press('Stop sharing');
  await tab.sees('can no longer read it.');
  const [oldGrant] = await net.grantsFor(checkUp.purpose);
  assert.match((await net.fetch(oldGrant, 'too-late')).err, /grant_revoked/);

  await net.ask(card, bloodTest.purpose);
  await tab.to('Home');
  await tab.answer(bloodTest.title);
  await tab.sees('You can take it back at any time.');
  await doctorReads(bloodTest, 'read-by-new-grant');
  await write(card, xRay);
  await patientReads(xRay);
}

/** The old program derived no result from this report, and the browser has no readers of its own. */
async function seesOldReportReadAgain() {
  await until('the hospital has supplied the reading', async () => {
    const { report } = await tab.page.evaluate(() => globalThis.askWorker('summary', '{"offline":true}'));
    return report.results.length > 0 && !report.sources.hospitals.some((one) => one.reason === 'unread_parts');
  });
}

async function main() {
  await net.settle();
  const oldModule = await servedModule();
  const card = await startOldWallet();
  await shareInOldWallet(card);
  const report = readFileSync(new URL('../documents/lab-report.xml', import.meta.url), 'utf8');
  // A name in a record would take the place of the printed one.
  await net.write(card, 'lab-report.xml', report.replace(/<name>.*?<\/name>/, ''));
  assert.equal(await runningModule(), oldModule);
  await browser.close();
  console.log(`ok      the wallet of release ${release} has records, a grant and an access (module ${oldModule.slice(0, 16)})`);

  await upgradeNetwork();
  const newModule = await servedModule();
  assert.notEqual(newModule, oldModule, 'both programs contain the same module');
  await waitForOfferInOldWallet();
  assert.equal(await runningModule(), oldModule, 'the old module runs until the patient accepts the update');
  console.log('ok      the hospitals are upgraded, and the old wallet offers the update');

  await acceptUpdate();
  const noNetwork = () => Promise.reject(new Error('no network'));
  await net.whileMeddling(noNetwork, () => findEverything(card));
  console.log(`ok      the new wallet has everything (module ${newModule.slice(0, 16)})`);
  await useNewWallet(card);
  await seesOldReportReadAgain();
  console.log('ok      the old grant works and can be revoked; a new grant and a new record work');
  assert.deepEqual(pageFaults, []);
}

await runAndReset(net, async () => {
  try {
    await main();
  } catch (error) {
    console.error(await tab?.page.innerText('body').catch(String));
    throw error;
  } finally {
    await browser?.close();
    net.proxy.closeAllConnections();
  }
});
