// What a patient, a doctor and a hospital's clerk do in a browser, with real processes behind the pages.
//   node pages_test.mjs BUILD [en-GB|zh-CN] [360|1280]
// The whole story is told in this language and at this width; each page is also opened in the other language at the other width, and at
// the full size in the two remaining combinations.
import { sized } from '../../tools/devnet/size.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { exclusions, withdrawnRecord } from './pages/chart.mjs';
import { consent, filmOfCard, handOver } from './pages/consent.mjs';
import { atTheDesk } from './pages/desk.mjs';
import { emergency } from './pages/emergency.mjs';
import { Person } from './pages/person.mjs';
import { desk, doctor, patient, Town } from './pages/town.mjs';

const net = new Town(forTest('pages'));
const screen = { locale: process.argv[3] ?? 'en-GB', width: Number(process.argv[4] ?? 360) };
const screens = ['en-GB', 'zh-CN'].flatMap((locale) => [360, 1280].map((width) => ({ locale, width })));
const wrong = []; // what no page may do
const people = {}; // with a browser: she, he, clerk
let browser;

// One story: what comes later needs what came before.
async function step(title, work) {
  const began = Date.now();
  const seconds = () => ((Date.now() - began) / 1000).toFixed(1);
  try {
    await work(net, people);
    console.log(`ok      ${title} (${seconds()} s)`);
  } catch (error) {
    error.message = `${title}, after ${seconds()} s: ${error.message}`;
    throw error;
  }
}

async function openPages() {
  await Promise.all([patient, doctor].map((name) => net.startPages(name)));
  browser = await openBrowser({ film: await filmOfCard(net) });
  const link = net.linkOf(patient);
  for (const [who, name] of Object.entries({ she: patient, he: doctor, clerk: desk })) {
    people[who] = await Person.open(browser, net.linkOf(name), wrong, screen);
    await people[who].look();
  }
  const stranger = await Person.open(browser, link, wrong);
  await stranger.page.getByText('You need a single-use link to open this page').waitFor();
  await stranger.page.context().close();
}

const pagesOf = (her) => ({
  [patient]: [
    ['home'], ['health'], ['health', 'records'], ['health', 'records', 'h1:1.1'], ['health', 'summary'], ['health', 'results'], ['sharing'],
    ['sharing', 'give'], ['sharing', 'history'], ['emergency'], ['account'],
  ],
  [doctor]: [['patients'], ['patients', her], ['patients', her, 'results'], ['patients', her, 'ask'], ['patients', her, 'write'], ['emergency'], ['you']],
  [desk]: [
    ['today'], ['patients'], ['patients', her], ['patients', 'invite'], ['patients', 'readmit', her], ['doctors'], ['doctors', 'invite'], ['records'], ['log'],
    ['today', 'members'], ['emergencies'],
  ],
});

// Every page as other people have it: in another language or at another width, dark.
async function otherwise(browser, net, wrong, screen) {
  const { identity } = await net.of(patient, 'patient', 'status', '--offline');
  await Promise.all(Object.entries(pagesOf(identity)).map(async ([name, pages]) => {
    const person = await Person.open(browser, net.linkOf(name), wrong, { ...screen, colorScheme: 'dark' });
    for (const path of pages) {
      await person.go(...path);
      await person.look();
    }
    if (/\p{Script=Han}/u.test(await person.page.title()) !== (screen.locale === 'zh-CN')) person.note('it is in the wrong language');
    await person.page.context().close();
  }));
}

async function main() {
  await step('a devnet with records', () => net.settle());
  await step('the pages open by their links, once', openPages);
  await step('a card and a summary are handed over', handOver);
  await step('consent', consent);
  await step('the desk', atTheDesk);
  await step('a withdrawn record', withdrawnRecord);
  await step('exclusions from emergency access', exclusions);
  await step('an emergency', emergency);
  for (const { page } of Object.values(people)) await page.context().close();
  const others = screens.filter(({ locale, width }) => locale !== screen.locale || width !== screen.width);
  const opposite = others.filter(({ locale, width }) => locale !== screen.locale && width !== screen.width);
  for (const other of sized(opposite, others)) {
    await step(`each page in ${other.locale}, at ${other.width} pixels`, () => otherwise(browser, net, wrong, other));
  }
  if (wrong.length > 0) throw new Error(`what no page may do:\n${[...new Set(wrong)].join('\n')}`);
  await browser.close();
  await net.down();
}

try {
  await main();
  console.log('ok');
} catch (error) {
  for (const server of net.servers) console.error(`${server}: ${net.daemon(server).errors.split('\n').slice(-2).join(' | ')}`);
  for (const page of browser?.contexts().flatMap((one) => one.pages()) ?? []) console.error(`\n${page.url()}:\n${await page.innerText('body').catch(String)}`);
  for (const one of new Set(wrong)) console.error(`wrong: ${one}`);
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
}
await browser?.close();
await net.reset();
