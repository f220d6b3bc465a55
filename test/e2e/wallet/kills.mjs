// New patients go from their invitation to a granted record while their tab is killed again and again: at a random time,
// or while a random frame is on its way there or back.
import { setTimeout as sleep } from 'node:timers/promises';
import { expect } from '../../../tools/demo/story.mjs';
import { until } from './town.mjs';

// She goes on from whatever her page shows. `known` is what she, and the doctors, remember.
async function goOn(net, she, known) {
  const heading = () => she.page.locator('main h1').innerText();
  await (await heading() === 'Welcome' ? she.choosePassphrase('Begin here') : she.unlock());
  await she.sees(/One thing first|Who read your records/);
  if (await heading() === 'One thing first') {
    known.at = 'code';
    known.codes.add(await she.page.locator('.paper-card code').innerText());
    await she.press('I have it on paper');
  }
  const card = await she.showCard();
  known.at = 'letters';
  known.cards.add(card);
  await (known.asked ??= net.write(card, 'A note.txt', known.purpose).then(() => net.ask(card, known.purpose)));
  if ((await she.lastCall('status')).report.grants === 0) {
    expect(!known.hasGranted, 'a grant that she saw is lost');
    while (await she.link('Answer').count() === 0) await she.page.evaluate(() => dispatchEvent(new Event('online'))).then(() => sleep(700));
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
  await she.to('Safety');
  const { report } = await she.lastCall('status');
  const wanted = { identity, records: 1, grants: 1, questions: 0, unsent: 0, recoverable: true };
  expect(Object.entries(wanted).every(([key, value]) => report[key] === value), JSON.stringify(report));
}

// The backup that follows a grant never arrives. It is the only frame of this size.
export async function killedAtBackup(net, her) {
  const she = her.tab;
  await net.ask(her.card, 'before a crash');
  await she.to('Who read');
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
  await her.tab.to('Safety');
  await her.tab.sees('All that must not be lost is kept safe');
}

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
