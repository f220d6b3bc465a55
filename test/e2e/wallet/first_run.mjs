// What the tests of the app's ways in share.
import assert from 'node:assert/strict';
import { join } from 'node:path';
import { runAndReset } from '../../../tools/devnet/world.mjs';
import { checkLegibility } from '../pages/legibility.mjs';

export async function invite(net, name, ...more) {
  return (await net.of('h1', 'hospital', 'invite', '--role', 'patient', '--known-as', name, ...more)).link;
}

// By script, so that it also works behind a dialog and counts as no tap.
async function switchLanguage({ page }) {
  const button = page.locator('header button[lang]');
  const before = await button.innerText();
  await button.dispatchEvent('click');
  await button.filter({ hasNotText: before }).waitFor();
}

// Checks the page in both languages against the rules for a patient's screens. A test's second argument names a folder for pictures.
export async function look(tab, name) {
  const folder = process.argv[3] ?? process.env.PICTURES;
  const photograph = (file) => folder && tab.page.screenshot({ path: join(folder, file), fullPage: true });
  for (const language of tab.words ? ['zh', 'en'] : ['en', 'zh']) {
    await tab.look();
    assert.doesNotMatch(await tab.page.innerText('body'), /[\w-]{60}/);
    await photograph(`${language}-${name}.png`);
    await checkLegibility(tab, () => photograph(`${language}-${name}-large.png`));
    await switchLanguage(tab);
  }
}

// Counts in the page: a press is one tap, and so is a field.
export async function withinTaps(tab, most, work) {
  await tab.page.evaluate(() => {
    const taps = new Set();
    globalThis.taps = taps;
    addEventListener('click', (event) => event.isTrusted && taps.add(event), true);
    addEventListener('input', (event) => taps.add(event.target), true);
  });
  await work();
  const taps = await tab.page.evaluate(() => globalThis.taps.size);
  assert.ok(taps > 0 && taps <= most, `${taps} taps, where ${most} are allowed`);
}

// Returns the bytes of each folder in the browser's storage, as text.
export function storedFolders(tab) {
  return tab.page.evaluate(async () => {
    const all = [];
    for await (const folder of (await navigator.storage.getDirectory()).values()) {
      let text = folder.name;
      for await (const file of folder.values()) text += await (await file.getFile()).text();
      all.push(text);
    }
    return all;
  });
}

// Runs the steps on a new network. Each gets `wrong` for what no page may do, and `keep` for the browsers that it opens.
export function runSteps(net, steps) {
  const [wrong, browsers] = [[], []];
  const keep = (browser) => {
    browsers.push(browser);
    return browser;
  };
  return runAndReset(net, async () => {
    try {
      await net.settle();
      for (const step of steps) {
        await step({ wrong, keep });
        console.log(`ok      ${step.name}`);
      }
      assert.deepEqual(wrong, []);
    } catch (error) {
      for (const page of browsers.flatMap((one) => one.pages())) console.error(await page.innerText('body').catch(String));
      throw error;
    } finally {
      for (const browser of browsers) await browser.close();
      net.proxy.closeAllConnections();
    }
  });
}
