// What happens to a browser: no network, a second tab, a newer version, no room, no memory, and storage that goes.
import { expect } from '../../../tools/demo/story.mjs';
import { openRecord } from './story.mjs';
import { until } from './town.mjs';

export async function offline(net, { tab: she, card, figures }) {
  await net.ask(card, 'on the train');
  await she.to('Who read');
  await she.sees('on the train');
  await net.whileMeddling(() => Promise.reject(new Error('no network')), async () => {
    await she.page.reload();
    await she.unlock('another passphrase');
    await she.sees('not the passphrase');
    await she.page.reload();
    const { end: isReady } = await she.lastCall('prepare'); // she types meanwhile
    await she.unlock();
    await she.sees('on the train');
    const [{ end: asks }, opened, shown] = await Promise.all(['standing', 'open', 'accesses'].map((name) => she.firstCall(name)));
    figures['opened again: until it asks for her passphrase, ms'] = asks;
    figures['opened again: checks while she types, ms'] = isReady - asks;
    figures['opened again: from her passphrase to her first page, ms'] = shown.end - (opened.end - opened.ms);
    await she.sees('is this phone online?');
    await she.answer('First check-up');
    await she.sees('You can take it back at any time.');
    figures['a grant without a network, ms'] = (await she.lastCall('grant')).ms;
    await openRecord(she, 'First check-up');
    await she.sees('All is well.');
  });
  await until('the grant follows', async () => (await net.grantsFor('on the train')).length === 1);
}

export async function secondTab(_net, her) {
  const first = her.tab;
  her.tab = await first.another();
  await first.sees('open in another tab');
  await her.tab.unlock();
  await her.tab.sees('Who read your records');
  await first.page.close();
}

// A browser keeps the older service worker for minutes while that has work, so one of its requests gets no answer here.
export async function update(net, { tab: she }) {
  const [version] = await she.page.evaluate(() => caches.keys());
  const body = Buffer.from((await (await fetch(`${net.origin}/wallet/offline.js`)).text()).replaceAll(version, 'newer'));
  let isAsked = false, answer;
  const answered = new Promise((done) => { answer = done; });
  const meddle = (request, pass) => {
    if (request.url.endsWith('offline.js')) return { headers: { 'content-type': 'text/javascript' }, body };
    if (!request.url.endsWith('slow')) return pass(request);
    isAsked = true;
    return answered.then(() => pass(request));
  };
  await net.whileMeddling(meddle, async () => {
    await she.page.evaluate(() => dispatchEvent(new Event('visibilitychange')));
    await she.sees('There is a newer version.');
    await openRecord(she, 'First check-up');
    await she.page.evaluate(() => void fetch('slow').catch(() => {}));
    await until('the older worker has work', () => isAsked);
    await she.press('Use it now');
    await she.unlock();
    await she.sees('All is well.');
    expect(!(await she.page.innerText('body')).includes('There is a newer version.'), 'it offers the version that she has');
    answer();
    expect(String(await she.page.evaluate(() => caches.keys())) === 'newer', 'the older version stays');
  });
}

// A letter that cannot be kept stays at her hospital.
export async function noRoom(net, { tab: she, card }) {
  const quota = (quotaSize) => she.tools.send('Storage.overrideQuotaForOrigin', { origin: net.origin, quotaSize });
  await quota(1);
  await she.reopen();
  await net.write(card, 'A long letter.txt', 'Dear colleague. '.repeat(10_000));
  await she.sees('This device is full.');
  await quota(undefined);
  await she.to('Safety');
  await she.press('Fetch');
  await openRecord(she, 'A long letter');
  await she.sees('Dear colleague.');
}

// The next answer is larger than the module's memory may become.
export async function noMemory(_net, { tab: she }) {
  await she.to('Safety');
  await she.page.workers().at(-1).evaluate(() => {
    const usual = Object.getOwnPropertyDescriptor(XMLHttpRequest.prototype, 'response');
    const give = (how) => Object.defineProperty(XMLHttpRequest.prototype, 'response', how);
    give({ get: () => (give(usual), new ArrayBuffer(2 ** 30)) });
  });
  await she.sees('for want of memory');
  await openRecord(she, 'First check-up');
  await she.sees('All is well.');
}

export async function wiped(_net, { tab: she, code }) {
  await she.wipe();
  await she.sees('The browser has removed it.');
  await she.look();
  await she.press('Open it here');
  await she.recover(code);
  await she.to('Sharing');
  await she.sees('on the train');
  await openRecord(she, 'First check-up');
  await she.sees('All is well.');
}
