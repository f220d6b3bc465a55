// What happens to a browser: no network, a second tab, a newer version, no room, no memory, storage that goes, and a tab
// that is killed.
import { expect } from '../../../tools/demo/story.mjs';
import { until } from '../../../tools/devnet/patience.mjs';
import { openRecord } from './story.mjs';

export async function offline(net, { tab: she, card, figures }) {
  await net.ask(card, 'on the train');
  await she.to('Home');
  await she.sees('on the train');
  await net.whileMeddling(() => Promise.reject(new Error('no network')), async () => {
    await she.page.reload();
    await she.unlock('another passphrase');
    await she.sees('not the password');
    await she.page.reload();
    const { end: isReady } = await she.lastCall('prepare'); // she types meanwhile
    await she.unlock();
    await she.sees('on the train');
    const [{ end: asks }, opened, shown] = await Promise.all(['standing', 'open', 'accesses'].map((name) => she.firstCall(name)));
    figures['opened again: until it asks for her passphrase, ms'] = asks;
    figures['opened again: checks while she types, ms'] = isReady - asks;
    figures['opened again: from her passphrase to her first page, ms'] = shown.end - (opened.end - opened.ms);
    await she.sees('is unavailable');
    await she.answer('First check-up');
    await she.sees('You can take it back at any time.');
    figures['a grant without a network, ms'] = (await she.lastCall('grant')).ms;
    await openRecord(she, 'First check-up');
    await she.sees('All is well.');
    await she.press('中文');
    await she.page.getByRole('navigation').getByText('首页').waitFor();
    await she.press('English');
  });
  await until('the grant follows', async () => (await net.grantsFor('on the train')).length === 1);
}

export async function secondTab(_net, her) {
  const first = her.tab;
  her.tab = await first.another();
  await first.sees('open in another tab');
  await her.tab.unlock();
  await her.tab.isOpen();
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
    // Under Playwright a reload can hang if the workers change places during it, so they do that before the next step.
    await she.tools.send('ServiceWorker.enable');
    await until('the newer worker takes over', async () => {
      await she.tools.send('ServiceWorker.stopAllWorkers');
      return she.page.evaluate(() => navigator.serviceWorker.getRegistration().then((kept) => !kept.waiting && kept.active.state === 'activated'));
    });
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
  await she.to('Account');
  await she.press('Check for new records');
  await openRecord(she, 'A long letter');
  await she.sees('Dear colleague.');
}

// The next answer is larger than the module's memory may become.
export async function noMemory(_net, { tab: she }) {
  await she.to('Account');
  await she.page.workers().at(-1).evaluate(() => {
    const usual = Object.getOwnPropertyDescriptor(XMLHttpRequest.prototype, 'response');
    const give = (how) => Object.defineProperty(XMLHttpRequest.prototype, 'response', how);
    give({ get: () => (give(usual), new ArrayBuffer(2 ** 30)) });
  });
  await she.sees('ran out of memory');
  await openRecord(she, 'First check-up');
  await she.sees('All is well.');
}

export async function wiped(_net, { tab: she, code }) {
  await she.wipe();
  await she.sees('The browser has removed them.');
  await she.look();
  await she.press('Try again');
  await she.recover(code);
  await she.to('Sharing');
  await she.sees('on the train');
  await openRecord(she, 'First check-up');
  await she.sees('All is well.');
}

// She goes on from whatever her page shows. `known` is what she, and the doctors, remember.
async function goOn(net, she, known) {
  const heading = () => she.page.locator('main h1').innerText();
  await (await heading() === 'Welcome' ? she.choosePassword() : she.unlock());
  await she.heading(/recovery code|emergency card|Notifications/i).or(she.page.getByRole('navigation')).first().waitFor();
  if (await heading() === 'Keep your recovery code') {
    known.at = 'code';
    known.codes.add(await she.page.locator('.paper-card code').innerText());
    await she.writeCodeDown();
  } else if (/emergency card/i.test(await heading())) await she.finishSetup();
  else if (await heading() === 'Notifications') await she.skipNotifications();
  await she.isOpen();
  const card = await she.showCard();
  known.at = 'letters';
  known.cards.add(card);
  await (known.asked ??= net.write(card, 'A note.txt', known.purpose).then(() => net.ask(card, known.purpose)));
  if ((await she.lastCall('status')).report.grants === 0) {
    expect(!known.hasGranted, 'a grant that she saw is lost');
    await until('the request shows', async () => {
      if (await she.link('Answer').count() > 0) return true;
      await she.page.evaluate(() => dispatchEvent(new Event('online')));
      return false;
    }, { pause: 700 });
    known.at = 'grant';
    await she.answer('A note');
    await she.sees('You can take it back at any time.');
  }
  Object.assign(known, { at: 'backup', hasGranted: true });
  await she.page.evaluate(() => { calls.length = 0; });
  await she.lastCall('sync');
}

// Returns whether she came to the end before the tab was killed.
async function oneLife(net, she, known) {
  let kill, frames = Math.floor(Math.random() * 70);
  const killed = new Promise((done) => { kill = done; });
  const timer = setTimeout(kill, Math.random() * (known.cards.size > 0 ? 9000 : 18_000));
  const crashed = killed.then(() => she.crash());
  net.meddle = async (request, pass) => {
    if (request.method !== 'POST' || frames-- !== 0) return pass(request);
    if (Math.random() < 0.7) await pass(request);
    kill();
    await crashed;
    throw new Error('nobody is there');
  };
  known.at = known.cards.size > 0 ? 'opening' : 'start';
  const isDone = await Promise.race([killed, goOn(net, she, known).then(() => true)]);
  clearTimeout(timer);
  net.meddle = undefined;
  if (!isDone) await crashed;
  return isDone;
}

async function check(net, she, known, identity) {
  expect(known.codes.size === 1 && known.cards.size === 1, `${known.codes.size} codes, ${known.cards.size} cards`);
  const grants = await until('he has the grant', () => net.grantsFor(known.purpose).then((all) => all.length > 0 && all));
  expect(grants.length === 1 && (await net.fetch(grants[0], known.purpose)).status === 0, JSON.stringify(grants));
  await she.page.evaluate(() => { calls.length = 0; });
  await she.to('Account');
  const { report } = await she.lastCall('status');
  const wanted = { identity, records: 1, grants: 1, questions: 0, unsent: 0, recoverable: true };
  expect(Object.entries(wanted).every(([key, value]) => report[key] === value), JSON.stringify(report));
}

// The backup that follows a grant never arrives. It is the only frame of this size.
export async function killedAtBackup(net, her) {
  const she = her.tab;
  await net.ask(her.card, 'before a crash');
  await she.to('Home');
  await she.sees('before a crash');
  const crashed = new Promise((done) => {
    net.meddle = (request, pass) => (request.body.length < 32_768 ? pass(request) : she.crash().then(done).then(() => Promise.reject(new Error('gone'))));
  });
  await she.answer('First check-up');
  await crashed;
  net.meddle = undefined;
  await she.page.close();
  her.tab = await she.another();
  await her.tab.unlock();
  await her.tab.to('Account');
  await her.tab.follow('Recovery and backup');
  await her.tab.sees('Backed up on');
}

// New patients go from their invitation to a granted record while their tab is killed again and again: at a random time,
// or while a random frame is on its way there or back.
export async function kills(net, her, wanted) {
  const where = {};
  for (let count = 0, patients = 1; count < wanted; ++patients) {
    await her.tab.page.goto('about:blank');
    await her.tab.wipe();
    const { link, identity } = await net.of('h1', 'hospital', 'invite', '--role', 'patient');
    const known = { purpose: `patient ${patients}`, codes: new Set(), cards: new Set() };
    for (;; ++count) {
      await her.tab.page.close();
      her.tab = await her.tab.another(link);
      if (count < wanted ? await oneLife(net, her.tab, known) : await goOn(net, her.tab, known).then(() => true)) break;
      where[known.at] = (where[known.at] ?? 0) + 1;
    }
    await check(net, her.tab, known, identity);
    console.log(`        ${patients} patients, kills: ${JSON.stringify(where)}`);
  }
}
