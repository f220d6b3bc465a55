// A patient brings in exports and photos, by command and on a phone, and reports an error. An emergency doctor reads them.
//   node own_imports_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { execFile } from 'node:child_process';
import { mkdirSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { scaled, until } from '../../tools/devnet/patience.mjs';
import { sized } from '../../tools/devnet/size.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { Person } from './pages/person.mjs';
import { doctor } from './pages/town.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('own_imports'));
const screenshots = process.argv[3] ?? process.env.SCREENSHOTS;
const beside = (name) => fileURLToPath(new URL(name, import.meta.url));
const sample = (name) => beside(`../documents/${name}`);
const python = (...args) => promisify(execFile)('python3', args);
const invite = (name) => net.of('h1', 'hospital', 'invite', '--role', 'patient', '--known-as', name, '--born', '1941-05-14', '--yes');
const nora = (...args) => net.of('nora', 'patient', ...args);
const adding = (file) => ['document', 'add', file, '--hospital', 'h1', '--title', 'Seaview Clinic'];
const lines = (chart, key) => chart[key].map((one) => one.text).join('\n');
const contrast = /Iodinated contrast.*provided by the patient/;
// The large export is larger than the 200 MB of memory that its import may take.
const [mebibytes, results] = sized([256, 200], [1024, 1000]);
const wrong = []; // what no page may do
let browser, phone, tab;

async function look(person, name) {
  await person.look();
  if (screenshots) await person.page.screenshot({ path: join(screenshots, `${name}.png`), fullPage: true });
}

async function exportsByCommand() {
  await nora('start', (await invite('Nora Vik')).invitation);
  for (const name of ['apple-export.zip', 'portal.zip', 'portal-summary.xml']) {
    const added = await nora(...adding(sample(name)));
    assert.match(lines(await nora('summary', '--offline'), 'allergies'), contrast);
    assert.equal((await nora(...adding(sample(name)))).is_new, false);
    await nora('document', 'withdraw', `h1:${added.place}`);
  }
  assert.doesNotMatch(JSON.stringify(await nora('summary')), /Iodinated/);
  const patient = { reference: 'Patient/x' };
  const versions = Object.entries({ substance: 'Sulfa', code: 'Kiwi' }).map(([member, text]) =>
    net.file(`${text}.json`, JSON.stringify({ resourceType: 'AllergyIntolerance', patient, [member]: { text } })),
  );
  await python('-m', 'zipfile', '-c', net.path('dstu2-and-r4.zip'), ...versions);
  assert.match((await nora(...adding(net.path('dstu2-and-r4.zip')))).warnings.join(), /Not added[^.]*Allergies/);
  assert.match(lines(await nora('summary', '--offline'), 'allergies'), /Kiwi/);
  // Refused uploads must not use up the four that a patient may have at once.
  const summary = readFileSync(sample('portal-summary.xml'), 'utf8');
  for (const year of [1971, 1972, 1973, 1974, 1975])
    await assert.rejects(nora(...adding(net.file('other.xml', summary.replace('1941', year))), '--other-name'), /document_person/);
  await nora('visit', '--hospital', 'h2');
  await assert.rejects(
    nora('document', 'add', net.path('files', 'other.xml'), '--hospital', 'h2', '--title', 'Elsewhere'),
    /document_person/,
  );
  await nora(...adding(net.file('long.xml', summary.padEnd(1e6))));
  assert.match(lines(await nora('summary', '--offline'), 'allergies'), contrast);
}

async function aLargeExportByCommand() {
  const peak =
    'import resource, subprocess, sys; subprocess.run(sys.argv[1:]); print(resource.getrusage(resource.RUSAGE_CHILDREN).ru_maxrss)';
  for (const [name, outcome] of Object.entries({
    large: /has stored.*export\.xml.*added for Nora Vik.*added earlier/s,
    expanding: /document_archive/,
    'false-size': /document_damaged/,
  })) {
    const begun = Date.now();
    const { stdout, stderr } = await python(
      '-c',
      peak,
      net.program,
      'patient',
      ...adding(net.path(`${name}.zip`)),
      '--dir',
      net.path('nora'),
      ...net.words,
    );
    const megabytes = (Number(stdout.trim().split('\n').at(-1)) * 1024) / 1e6;
    console.log(`        ${name}.zip: ${megabytes.toFixed(0)} MB, ${Date.now() - begun} ms`);
    assert.match(stdout + stderr, outcome);
    assert.ok(megabytes < 200);
  }
  const chart = await nora('summary', '--offline');
  assert.match(lines(chart, 'allergies'), /Wasp venom/);
  assert.match(JSON.stringify(chart), new RegExp(`Test 9: ${results - 1}`));
}

async function choose(file, title) {
  await tab.to('Health');
  await tab.follow('Add photos or records');
  await tab.page.locator('input[type=file]').setInputFiles(file);
  await tab.fill('What is it?', title);
}
async function add(file, title) {
  await choose(file, title);
  await tab.press('Add to my records');
}
const stored = () => tab.button('Add another').waitFor({ timeout: scaled(300_000) }); // for a thousand files

async function exportsOnThePhone() {
  tab = await Tab.enrol(net, phone, wrong, (await invite('Nora Berg')).link);
  await tab.to('Emergency');
  await tab.press('Make my emergency card');
  await add(sample('portal.zip'), 'Seaview Clinic');
  const isMine = tab.field('These records are mine, under another name');
  await isMine.waitFor();
  await look(tab, 'other-name');
  await isMine.check();
  await tab.press('Add to my records');
  await tab.follow('Open it');
  await tab.sees('Iodinated contrast');
  await look(tab, 'export');
  await add(net.path('expanding.zip'), 'Too large');
  await tab.sees('64 MB');
  await add(net.path('false-size.zip'), 'False');
  await tab.sees(/This ZIP is damaged|此 ZIP 已损坏/);

  const patient = { reference: 'Patient/x', display: 'Olsen, Marta' };
  await choose(net.file('wife.json', JSON.stringify({ resourceType: 'AllergyIntolerance', patient, code: { text: 'Latex' } })), 'Latex');
  await tab.button('Add to my records').evaluate((button) => {
    button.click();
    location.hash = '#/home';
  });
  const refusal = tab.page.getByRole('dialog');
  await refusal.waitFor();
  await look(tab, 'refused-meanwhile');
  const text = await refusal.innerText();
  await tab.confirm('Close');
  assert.match(text, /Could not add “Latex”.*name|未能添加“Latex”.*姓名/s);
}

async function aLargeExportOnThePhone() {
  const { processInfo } = await (await phone.browser().newBrowserCDPSession()).send('SystemInfo.getProcessInfo');
  const own = ({ id }) => Number(/RssAnon:\s+(\d+)/.exec(readFileSync(`/proc/${id}/status`, 'utf8'))[1]) * 1024;
  const megabytes = () => processInfo.filter((one) => /browser|renderer/.test(one.type)).reduce((sum, one) => sum + own(one), 0) / 1e6;
  await choose(net.path('large.zip'), 'Apple Health');
  await tab.field('Hide it in emergencies').check();
  const [samples, requests, began] = [[megabytes()], net.seen.length, Date.now()];
  const sampling = setInterval(() => samples.push(megabytes()), 20);
  await tab
    .press('Add to my records')
    .then(stored)
    .finally(() => clearInterval(sampling));
  const sent = net.seen.slice(requests).reduce((sum, one) => sum + one.body.length, 0);
  console.log(`        it took ${Date.now() - began} ms`);
  console.log(`        the browser grew from ${samples[0].toFixed(0)} to ${Math.max(...samples).toFixed(0)} MB, and sent ${sent} bytes`);
  assert.ok(Math.max(...samples) - samples[0] < 200 && sent < 2e6);
  await look(tab, 'added');
  await tab.to('Health');
  await tab.follow('Allergies');
  await tab.sees('Wasp venom');
  await look(tab, 'allergies');
  await tab.to('Health');
  const search = tab.page.getByRole('searchbox');
  await search.fill('Test 9');
  await tab.link('Test 9').first().waitFor();
  await look(tab, 'search');
  await search.fill('Troponin');
  await tab.page.locator('.empty').waitFor();
  assert.equal(await tab.page.locator('.sources .notice').count(), 0, 'an unread part is no fault of a hospital');
  await look(tab, 'nothing-found');
  await search.clear();
}

async function aPhotoOpensUprightAndOffline() {
  await add(sample('rash-with-gps.jpg'), 'Rash');
  await stored();
  const noise = await tab.page.evaluate(() => {
    const canvas = Object.assign(document.createElement('canvas'), { width: 1400, height: 900 });
    const pixels = new Uint8ClampedArray(4 * 1400 * 900).map((_, i) => (i % 4 === 3 ? 255 : Math.random() * 256));
    canvas.getContext('2d').putImageData(new ImageData(pixels, 1400), 0, 0);
    return canvas.toDataURL('image/jpeg', 0.99).split(',')[1];
  });
  const onItsSide = Buffer.from('ffd8ffe1002245786966000049492a0008000000010012010300010000000600000000000000', 'hex');
  const photo = Buffer.concat([onItsSide, Buffer.from(noise, 'base64').subarray(2)]);
  assert.ok(photo.length > 1.5e6, `${photo.length} bytes`);
  await add(net.file('wound.jpg', photo), 'Wound');
  const address = await tab.link('Open it').getAttribute('href');
  await net.whileMeddling(
    () => Promise.reject(new Error('no signal')),
    async () => {
      await tab.reopen();
      await tab.page.goto(`${net.origin}/wallet/${address}`);
      await tab.page.waitForFunction(() => document.querySelector('main img')?.naturalWidth === 900);
    },
  );
}

async function inAnEmergency() {
  await net.of('dr-lee', 'doctor', 'sync');
  await net.of('dr-lee', 'doctor', 'directory'); // so that the record has its author's name
  await net.of('dr-lee', 'doctor', 'prescribe', '--patient', tab.card, '--medicine', 'Warfarin 5 mg', '--dosage', 'daily');
  await tab.reopen();
  await tab.follow('Warfarin');
  await tab.unfold('More actions');
  await tab.press('Report an error');
  await tab.fill('What is wrong?', 'I take 2.5 mg');
  await look(tab, 'report');
  await tab.confirm('Send the report');
  await tab.page.locator('blockquote').waitFor();
  await tab.to('Emergency');
  const card = net.file('card', await tab.page.getByText(/^sos:/).innerText());
  const emergency = (...args) => net.of(doctor, 'doctor', 'emergency', ...args, ...net.withPin);
  const opened = await emergency('open', '--card', card, '--reason', 'unconscious');
  const first = opened.entries.filter((one) => one.for_summary).map((one) => `h1:${one.place}`);
  const { summary } = await emergency('read', '--case', opened.case, '--records', first.join(), '--out', net.path('summary'));
  assert.equal(opened.entries.length, 4);
  assert.match(lines(summary, 'allergies'), contrast);
  assert.match(lines(summary, 'medicines'), /Warfarin 5 mg.*I take 2\.5 mg”/);
  assert.deepEqual([summary.unread_allergies, summary.unread_keywords], [[], []]);
  assert.doesNotMatch(JSON.stringify([opened, summary]), /Wasp|Apple/);

  const { records } = await emergency('read', '--case', opened.case, '--keyword', 'Rash', '--out', net.path('read'));
  const [taken, received] = [sample('rash-with-gps.jpg'), records[0].file].map((file) => readFileSync(file));
  assert.ok(taken.includes('Exif') && !received.includes('Exif') && received.includes(taken.subarray(-500)));

  const reader = await Person.open(browser, net.linkOf(doctor), wrong, { width: 1280 });
  for (const [page, text] of [
    ['Seaview', 'Iodinated contrast'],
    ['Warfarin', 'I take 2.5 mg'],
  ]) {
    await reader.go('emergency', opened.case, 'record', `h1:${opened.entries.find((one) => one.keywords.join().includes(page)).place}`);
    await reader.page.locator('.pane').getByText(text).first().waitFor();
    await look(reader, `doctor-${page}`);
  }
  await reader.go('emergency', opened.case, 'summary');
  await reader.sees('I take 2.5 mg');
  await look(reader, 'doctor-summary');
  const [{ report }] = (await net.of('h1', 'hospital', 'error-reports')).reports;
  await net.of('h1', 'hospital', 'answer-report', '--report', report, '--words', 'Please take 5 mg.');
  await until('the report has left the chart', async () => (await reader.page.getByText('I take 2.5 mg').count()) === 0);
}

await runAndReset(net, async () => {
  await net.settle();
  if (screenshots) mkdirSync(screenshots, { recursive: true });
  await python(beside('make_exports.py'), net.path(), String(mebibytes), String(results));
  [browser, phone] = [await openBrowser(), await openPhone(net, { locale: process.env.LOCALE ?? 'en-GB' })];
  try {
    for (const step of [
      // The commands' steps do not depend on the phone's language.
      ...(process.env.LOCALE ? [] : [exportsByCommand, aLargeExportByCommand]),
      exportsOnThePhone,
      aLargeExportOnThePhone,
      aPhotoOpensUprightAndOffline,
      inAnEmergency,
    ]) {
      await step().then(
        () => console.log(`ok      ${step.name}`),
        async (error) => {
          console.error(error, await tab?.page.innerText('body'));
          wrong.push(`${step.name} failed`);
        },
      );
    }
    assert.deepEqual([...new Set(wrong)], []);
  } finally {
    rmSync(net.path('large.zip'));
    await Promise.all([browser.close(), phone.close()]);
    net.proxy.closeAllConnections();
  }
});
