// Anybody at a hospital's public door: both chains in both languages, and a patient's receipt, checked without a network
// and by the command line. What was changed is refused, and a loader's flood is held off.
//   node door_test.mjs BUILD [KEEP]   KEEP: a folder that gets the genesis and a receipt, as an example
import { copyFileSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { run } from '../../tools/devnet/process.mjs';
import { forTest, profiles } from '../../tools/devnet/world.mjs';
import { expect } from '../../tools/demo/story.mjs';
import { until } from '../../tools/devnet/patience.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { Person } from './pages/person.mjs';
import { patient, Town } from './pages/town.mjs';

class TownWithDoor extends Town {
  get door() { return `127.0.0.1:${this.port + 48}`; }
  start(name, more) {
    if (name !== 'h1') return super.start(name, more);
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), '--door', this.door,
      '--door-url', 'https://h1.example', '--json', ...this.words], more);
  }
}

const net = new TownWithDoor(forTest('door'));
const chain = `http://${net.door}/chain`;
const wrong = []; // what no page may do
let browser;

const ask = (path, headers = { Accept: 'application/json' }) => fetch(`${chain}${path}`, { headers });
const verify = (file) => run(net.program, ['verify', file, '--genesis', net.path('genesis'), '--json']);

async function step(title, work) {
  const began = Date.now();
  await work().catch((error) => {
    error.message = `${title}: ${error.message}`;
    throw error;
  });
  console.log(`ok      ${title} (${((Date.now() - began) / 1000).toFixed(1)} s)`);
}

// A copy of the receipt with one character changed, in the middle of this member's value.
function changed(text, member) {
  const value = new RegExp(`"${member}": ?"([0-9a-f]+)"`).exec(text);
  const at = value.index + value[0].length - 1 - Math.floor(value[1].length / 2);
  return text.slice(0, at) + (text[at] === '0' ? '1' : '0') + text.slice(at + 1);
}

const receipt = net.path('a.receipt');
async function makeReceipt() {
  const isAnchored = (one) => one.hospital === 'h1' && one.state === 'anchored';
  const record = await until('a record is confirmed', async () => (await net.of(patient, 'patient', 'records', '--verify')).records.find(isAnchored));
  const made = await net.of(patient, 'patient', 'receipt', '--record', `h1:${record.place}`, '--out', receipt);
  expect(made.standing === 'confirmed' && made.record === record.htxm, JSON.stringify(made));
  const found = await verify(receipt);
  expect(found.status === 0 && found.json.standing === 'confirmed' && found.json.signers.length >= 3, JSON.stringify(found));
  const text = readFileSync(receipt, 'utf8');
  expect(text.length - 2 * record.size < 12_000, `a receipt has ${text.length} letters`);
  for (const [member, part] of [['record', 'record'], ['salt', 'record'], ['terms', 'proof'], ['bundle', 'proof'], ['block', 'block'], ['anchor', 'anchor']]) {
    const refused = await verify(net.file(`${member}.receipt`, changed(text, member)));
    expect(refused.status === 1 && refused.json.standing === 'refused' && refused.json.refused === part, `${member}: ${JSON.stringify(refused)}`);
  }
  const whole = JSON.parse(text);
  const unproven = net.file('unproven.receipt', JSON.stringify({ ...whole, proof: { ...whole.proof, in_block: [{ left: '0'.repeat(64) }] } }));
  const chinese = await run(net.program, ['verify', unproven, '--genesis', net.path('genesis'), '--lang', 'zh']);
  expect(chinese.out.includes('– 病历：未核对') && !/^– [a-z]/m.test(chinese.out), chinese.out);
  return record;
}

// What a program sees, and what a browser may keep.
async function askAsProgram(record) {
  const first = await (await ask('')).json();
  expect(first.blocks.length > 1 && first.hospitals.length === 4 && first.hospital === 'h1', JSON.stringify(first));
  const where = await (await ask(`/record/${record.htxm}`)).json();
  expect(where.blocks[0].final, JSON.stringify(where));
  const { height } = where.blocks[0];
  const block = await until('the block never changes again', async () => {
    const answer = await ask(`/med/${height}?network=${first.network}`);
    return /immutable/.test(answer.headers.get('cache-control')) && answer;
  });
  const again = await ask(`/med/${height}`, { Accept: 'application/json', 'If-None-Match': block.headers.get('etag') });
  expect(again.status === 304, `status ${again.status}`);
  expect((await ask('/search.json?q=nobody')).status === 404, 'nobody was found');
  expect((await fetch(`${chain}/med/1`, { method: 'POST' })).status === 405, 'a change was taken');
  return height;
}

async function checkOffline(somebody) {
  await somebody.sees('MED, the medical chain');
  await somebody.sees('SUP, the supervisory chain');
  await somebody.sees(/^Blocks \d+ to \d+ have no transactions$/);
  await somebody.sees(/^Anchored by SUP block /);
  await somebody.unfold('The newest blocks one by one');
  await somebody.page.locator('.graph .final').first().waitFor();
  await somebody.look();
  expect((await somebody.page.locator('.notice.warning, .notice.bad').count()) === 0, 'a healthy network has a caveat');
  await somebody.press('Check a receipt');
  expect(await somebody.field("A patient's receipt").evaluate((field) => field === document.activeElement), 'the field has no focus');
  await somebody.unfold('What this rests on');
  await somebody.sees('h1, h2, h3 and h4');
  await somebody.page.context().setOffline(true);
  await somebody.field("A patient's receipt").setInputFiles(receipt);
  await somebody.sees('The record is unchanged');
  await somebody.unfold('The record is the one in the block');
  await somebody.sees('Salted hash');
  await somebody.unfold(' confirmed it');
  await somebody.look();
  const { path } = await somebody.saves(() => somebody.press('Download the record'));
  expect(readFileSync(path).length > 0, 'the record is empty');
  expect((await somebody.button(/record/).count()) === 1, 'several buttons save the record');
  await somebody.field("A patient's receipt").setInputFiles(net.file('empty.receipt', ''));
  await somebody.sees('this is no receipt, or not a whole one');
  await somebody.field("A patient's receipt").setInputFiles(net.path('files', 'record.receipt'));
  await somebody.sees('This receipt does not hold');
  await somebody.sees('the record was changed, or its secret');
  await somebody.look();
  await somebody.field('A list of your own').setInputFiles(net.path('genesis'));
  await somebody.sees('Only on the list of hospitals that you chose');
  await somebody.field('A list of your own').setInputFiles(receipt);
  await somebody.sees("This file is no consortium's list.");
  await somebody.page.context().setOffline(false);
}

async function checkBeforeTheListArrives(somebody) {
  const asked = new Promise((done) => somebody.page.route('**/chain/genesis', done, { times: 1 }));
  await somebody.page.reload();
  await somebody.field("A patient's receipt").setInputFiles(receipt);
  await somebody.sees('not loaded yet');
  await (await asked).continue();
  await somebody.sees('The record is unchanged');
}

async function lookAround(somebody, record, height) {
  await somebody.page.route('**/chain/hospitals.json', (request) => request.abort(), { times: 1 }); // the page has to ask again
  await somebody.page.evaluate(() => localStorage.clear());
  await somebody.page.reload();
  await somebody.fill('Search', record.htxm);
  await somebody.type(somebody.button('Find'), 'Enter');
  await somebody.sees('This record is in a confirmed block.');
  await somebody.look();
  await somebody.follow(`MED block ${height}`);
  await somebody.sees('Nobody can take it back.');
  const med = await (await ask(`/med/${height}`)).json();
  const [bundle] = med.listed.bundles;
  expect(bundle && med.listed.bundles.some((one) => one.records.some(({ hash }) => hash === record.htxm)), JSON.stringify(med));
  await somebody.unfold('The sums');
  const values = [bundle.merkle_root, bundle.records[0].hash, med.merkle_root, med.aggregate.sums[0]];
  for (const text of ['TX_mr', ...values]) await somebody.sees(text);
  await somebody.sees(profiles[bundle.hospital].name);
  await somebody.look();
  await somebody.follow(`SUP block ${med.confirmed_by.height}`);
  await somebody.sees('3 are enough');
  const sup = await (await ask(`/sup/${med.confirmed_by.height}`)).json();
  await somebody.unfold('The Ed25519 signatures');
  for (const text of [sup.merkle_root, sup.revocation_root, ...sup.certificate.signatures]) await somebody.sees(text);
  await somebody.look();
  await somebody.follow(`MED block ${sup.confirms[1]}`);
  await somebody.sees('Nobody can take it back.');
  for (const [text, title] of [
    [`SUP block ${sup.height}`, `SUP block ${sup.height}`],
    [bundle.hash, `MED block ${height}`],
    [sup.body_hash, `SUP block ${sup.height}`],
    [bundle.records[0].record_hash, `MED block ${height}`],
  ]) {
    await somebody.fill('Search', text);
    await somebody.press('Find');
    await somebody.page.getByRole('heading', { level: 1, name: title }).waitFor();
  }
  await somebody.fill('Search', profiles.h2.name.toLowerCase());
  await somebody.press('Find');
  await somebody.sees('Newest signature');
  const { recent } = await (await ask('')).json();
  await somebody.page.goto(`${chain}/sup/${recent.sup.blocks[0].height}`);
  await somebody.sees(/^tx_(reg|custody)$/);
  await somebody.look();
  await somebody.fill('Search', 'nobody');
  await somebody.press('Find');
  await somebody.sees('The search found nothing');
  await somebody.look();
}

async function saveInHerPages() {
  await net.startPages(patient);
  const she = await Person.open(browser, net.linkOf(patient), wrong);
  await she.go('records', 'h1:1.1');
  await she.unfold('More actions');
  const { path } = await she.saves(() => she.press('Save a receipt'));
  await she.sees('Anyone can check it');
  const found = await verify(path);
  expect(found.status === 0, JSON.stringify(found));
  await she.look();
}

async function holdOff() {
  const answers = await Promise.all(Array.from({ length: 300 }, () => ask('/search.json?q=1').then(({ status }) => status)));
  expect(answers.includes(429) && answers.includes(200), `statuses ${[...new Set(answers)]}`);
  await until('it answers again', async () => (await ask('')).status === 200);
}

async function main() {
  let record, height, somebody;
  await step('a devnet with records, and a door', () => net.settle());
  await step('a receipt, and every changed part of it refused by name', async () => { record = await makeReceipt(); });
  if (process.argv[3]) for (const [from, to] of [[receipt, 'record.receipt'], [net.path('genesis'), 'genesis']]) copyFileSync(from, join(process.argv[3], to));
  await step('what programs are told', async () => { height = await askAsProgram(record); });
  browser = await openBrowser();
  await step('a receipt, checked without a network', async () => {
    somebody = await Person.open(browser, chain, wrong);
    await checkOffline(somebody);
  });
  await step('a receipt that comes before the list of hospitals', () => checkBeforeTheListArrives(somebody));
  await step('both chains, block by block', () => lookAround(somebody, record, height));
  await step('in Chinese, on a wide and dark screen', async () => {
    const other = await Person.open(browser, chain, wrong, { width: 1280, locale: 'zh-CN', colorScheme: 'dark' });
    for (const path of ['', `/med/${height}`, '/sup/5', `/record/${record.htxm}`, '/med/99999999', '/nothing']) {
      await other.page.goto(`${chain}${path}`);
      await other.look();
    }
    if (!/\p{Script=Han}/u.test(await other.page.title())) other.note('it is not in Chinese');
  });
  await step('browsers are told to insist on TLS', async () => {
    for (const path of ['/chain', '/wallet/', '/nothing']) {
      const { headers } = await fetch(`http://${net.door}${path}`, { method: 'HEAD' });
      expect(headers.has('strict-transport-security'), `${path} has no HSTS`);
    }
  });
  await step('the button in her own pages', saveInHerPages);
  await step('who asks too often has to wait', holdOff);
  if (wrong.length > 0) throw new Error(`what no page may do:\n${[...new Set(wrong)].join('\n')}`);
  await browser.close();
  await net.down();
}

try {
  await main();
  console.log('ok');
} catch (error) {
  for (const context of browser?.contexts() ?? []) {
    for (const page of context.pages()) console.error(`\n${page.url()}:\n${await page.innerText('body').catch(String)}`);
  }
  for (const one of new Set(wrong)) console.error(`wrong: ${one}`);
  console.error(`FAILED: ${error.stack}`);
  process.exitCode = 1;
}
await browser?.close();
await net.reset();
