// A patient takes records out: a chosen summary, SMART Health Links, one ZIP and the printed card. A library that is not ours
// opens the links, and Python reads the ZIP.
//   node take_out_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { createCipheriv, createHash, randomBytes } from 'node:crypto';
import { copyFileSync, mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { until } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { SHLViewer } from '../../tools/node_modules/kill-the-clipboard/dist/index.esm.js';
import { setChildrenClock } from './clock.mjs';
import { markup } from './pages/person.mjs';
import { recoverOnComputer, runWithPhones, seesRecords } from './wallet/phones.mjs';
import { Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('take_out'));
const screenshots = process.argv[3] ?? process.env.SCREENSHOTS;
const restricted = fileURLToPath(new URL('../documents/hiv-restricted.json', import.meta.url));
const invite = (name) => net.of('h1', 'hospital', 'invite', '--role', 'patient', '--known-as', name, '--born', '1941-05-14');
const nora = (...args) => net.of('nora', 'patient', ...args);
const norasCard = net.path('nora', 'card');
const write = async (card, ...args) => `h1:${(await net.of('dr-lee', 'doctor', ...args, '--patient', card)).records[0].place}`;
const newLink = (...args) => nora('health-link', 'create', ...args);
const stateOf = async ({ link }) => (await nora('health-link', 'list')).links.find((one) => one.link === link).state;
const viewerOf = (link) => new SHLViewer({ shlinkURI: link.url });
const resolve = (link, more) => viewerOf(link).resolveSHL({ recipient: 'Dr Sol', passcode: link.passcode, ...more });
const post = (link, more) =>
  fetch(viewerOf(link).shl.url, { method: 'POST', body: JSON.stringify({ recipient: 'Dr Sol', passcode: link.passcode, ...more }) });
const sha256 = (bytes) => createHash('sha256').update(bytes).digest('hex');
let written, tab;

function unzip(file) {
  const folder = net.path(`unpacked-${randomBytes(4).toString('hex')}`);
  execFileSync('python3', ['-m', 'zipfile', '-e', file, folder]);
  const read = (name) => readFileSync(join(folder, name));
  const index = String(read('index.html'));
  const linked = [...index.matchAll(/href="([^"]+)"/g)].map(([, address]) => sha256(read(decodeURIComponent(address))));
  return { read, index, linked, list: (name = '') => readdirSync(join(folder, name)).sort() };
}

async function look(person, name) {
  await person.look();
  const fullPage = (await person.page.getByRole('dialog').count()) === 0;
  if (screenshots) await person.page.screenshot({ path: join(screenshots, `${name}.png`), fullPage });
}

async function writeHistory(card) {
  return {
    allergy: await write(card, 'allergy', '--substance', 'Penicillin'),
    hiv: await write(card, 'write', restricted),
    warfarin: await write(card, 'prescribe', '--medicine', 'Warfarin 5 mg', '--dosage', 'daily'),
  };
}

async function thePatientChooses() {
  await nora('start', (await invite('Nora Vik')).invitation);
  written = await writeHistory(norasCard);
  const stop = await write(norasCard, 'stop', '--entry', 'Warfarin', '--reason', 'bleeding');
  await until('the records have arrived', async () => (await nora('status')).records === 4);
  await nora('exclude', '--record', written.hiv, '--yes');
  const ips = async (...args) => (await nora('summary', '--inline-ips', ...args)).inline_ips;
  const proposed = await ips('--proposed');
  assert.match(proposed, /Nora Vik, born 1941-05-14.*The patient chose.*Penicillin.*"birthDate":"1941-05-14"/);
  assert.doesNotMatch(proposed, /HIV/);
  assert.match(await ips('--add', written.hiv), /HIV infection/);
  assert.match((await net.attemptOf('nora', 'patient', 'summary', '--ips', net.path('whole.json'))).err, /includes sensitive records/);
  await assert.rejects(ips('--without', stop), /--without-updates/);
  const unstopped = await ips('--without', stop, '--without-updates');
  assert.match(unstopped, /Warfarin[^<]*May be out of date/);
  assert.doesNotMatch(unstopped, /bleeding|MedicationRequest/);
}

async function anotherLibraryOpensALink() {
  await nora('error', 'report', written.allergy, '--words', 'It was a severe reaction');
  const link = await newLink();
  const [embedded, located] = [await resolve(link), await resolve(link, { embeddedLengthMax: 100 })];
  assert.match(JSON.stringify(embedded.fhirResources), /Penicillin[^<]*It was a severe reaction/);
  assert.doesNotMatch(JSON.stringify(embedded.fhirResources), /HIV/);
  assert.deepEqual(located.fhirResources, embedded.fhirResources);
  assert.equal((await fetch(located.manifest.files[0].location)).status, 404, 'a location works once');
  await assert.rejects(resolve(link, { passcode: 'wrong' }), { name: 'SHLInvalidPasscodeError' });
  for (const bad of [{ recipient: ' ' }, { passcode: 7 }, { embeddedLengthMax: -1 }]) assert.equal((await post(link, bad)).status, 400);
  assert.equal((await fetch(viewerOf(link).shl.url, { method: 'OPTIONS' })).headers.get('access-control-allow-origin'), '*');

  const { files } = await (await post(link, { embeddedLengthMax: 0 })).json();
  assert.equal((await nora('health-link', 'revoke', link.link.slice(0, 8))).state, 'revoked');
  assert.equal((await fetch(files[0].location)).status, 404);
  await assert.rejects(resolve(link), { name: 'SHLManifestNotFoundError' });
  assert.equal((await nora('accesses')).link_uses.filter((one) => one.recipient === 'Dr Sol').length, 3);
}

async function aLinkEndsByItself() {
  const guessed = await newLink();
  const answers = await Promise.all(Array.from({ length: 14 }, () => post(guessed, { passcode: 'wrong' }).then((one) => one.json())));
  assert.deepEqual(answers.flatMap((one) => one.remainingAttempts ?? []).sort(), [0, 1, 2, 3, 4, 5, 6, 7, 8, 9]);
  assert.deepEqual([(await post(guessed)).status, await stateOf(guessed)], [404, 'locked']);

  const link = await newLink();
  await net.of('dr-lee', 'doctor', 'withdraw', '--patient', norasCard, '--record', written.allergy.slice(3), '--reason', 'another patient');
  await until('the wallet has ended the link', async () => (await stateOf(link)) === 'withdrawn');
  assert.equal((await post(link)).status, 404);
}

async function everythingInOneFile() {
  const scan = randomBytes(33 << 20); // too long to be held in memory
  await write(norasCard, 'write', net.file('Scan #1 100%.bin', scan), net.file(`${markup} 病历.txt`, 'A letter.'));
  const { records, lacking } = await nora('export', '--out', net.path('all.zip'));
  const { read, index, linked, list } = unzip(net.path('all.zip'));
  assert.deepEqual([records, lacking, list('replaced').length], [7, [], 1]);
  assert.deepEqual(list(), ['access-history.json', 'index.html', 'records', 'replaced', 'summary.json']);
  assert.ok(linked.includes(sha256(scan)) && linked.includes(sha256('A letter.')) && !index.includes('<img'));
  assert.match(index, /Nora Vik.*HIV infection.*Dr Sol/s);
  assert.match(String(read('summary.json')), /HIV infection/);
}

async function theSummaryOnAPhone(newPhone, wrong) {
  tab = await Tab.enrol(net, await newPhone({ locale: process.env.LOCALE ?? 'en-GB' }), wrong, (await invite('Ida Berg')).link);
  await tab.to('Emergency');
  await tab.press('Make my emergency card');
  await writeHistory(tab.card);
  await seesRecords(tab, 'Penicillin', 'HIV', 'Warfarin');
  await tab.to('Health');
  await tab.follow('Health summary');
  await tab.press('Show the summary');
  await tab.lookOnPaper('Ida Berg');
  await look(tab, 'summary');
  const file = async () => readFileSync((await tab.saves(() => tab.press('Save as a file (IPS)'))).path, 'utf8');
  assert.doesNotMatch((await tab.page.innerText('main')) + (await file()), /HIV/);
  await tab.press('Choose records');
  await tab.page.locator('.pickable', { hasText: 'HIV' }).getByRole('checkbox').check();
  await look(tab, 'picker');
  await tab.press('Show the summary');
  assert.match(await file(), /HIV infection/);
}

// Encrypts a document as another wallet might, whose narrative has markup.
function manifestWithMarkup(link) {
  const [text, iv] = [{ div: `<div><p>INR &lt; 2${markup}</p></div>` }, randomBytes(12)];
  const cipher = createCipheriv('aes-256-gcm', Buffer.from(viewerOf(link).shl.key, 'base64url'), iv).setAAD(Buffer.from('e30'));
  const document = JSON.stringify({ entry: [{ resource: { text, section: [{ title: markup, text }] } }] });
  const parts = [iv, Buffer.concat([cipher.update(document), cipher.final()]), cipher.getAuthTag()];
  return { files: [{ embedded: `e30..${parts.map((one) => one.toString('base64url')).join('.')}` }] };
}

async function aDoctorOpensThePhonesLink(newPhone, wrong) {
  const pdf = Buffer.from(`%PDF-1.4\n% ${'stored only at the hospital '.repeat(40_000)}\n%%EOF\n`);
  await write(tab.card, 'note', '--title', 'Ward round', '--text', `Walks without help. ${markup}`);
  await write(tab.card, 'write', net.file('Echo.pdf', pdf), net.file('Long scan.pdf', Buffer.concat([pdf, pdf, pdf])));
  await seesRecords(tab, 'Ward round', 'Echo', 'Long scan');
  await tab.to('Sharing');
  await tab.follow('A doctor who does not use Caduceus');
  await tab.press('Show the summary');
  await tab.press('Share by link');
  await tab.fill('Who is it for?', 'Seaview Clinic');
  await look(tab, 'new-link');
  await tab.confirm('Create the link');
  await tab.sees(/(not included|未包含在内).*Long scan/);
  await tab.unfold('Show the passcode');
  await look(tab, 'link');
  const link = { url: (await tab.lastCall('health-link create')).report.url, passcode: await tab.page.innerText('.passcode') };
  await tab.page.keyboard.press('Escape');
  assert.match(JSON.stringify((await resolve(link)).fhirResources), /Ida Berg.*Penicillin/);
  await recoverOnComputer(net, 'laptop', tab.code);
  assert.equal((await net.of('laptop', 'patient', 'health-link', 'list')).links[0].url, link.url, 'a second device has the link');

  const reader = await Tab.open(net, await newPhone({ locale: process.env.LOCALE ?? 'en-GB' }), wrong, link.url);
  const open = async (passcode) => {
    await reader.page.reload();
    await reader.fill('Your name and practice', 'Dr Luz, Seaview');
    await reader.fill('Passcode', passcode);
    await reader.press('Open the summary');
  };
  await open('wrong');
  await reader.sees(/9 more attempts|再试 9 次/);
  await look(reader, 'viewer-passcode');
  await open(link.passcode);
  await reader.sees('Warfarin');
  await reader.sees(`Walks without help. ${markup}`);
  const saved = await reader.saves(() => reader.page.getByRole('button', { name: /Echo\.pdf/ }).click());
  assert.deepEqual([saved.name, sha256(readFileSync(saved.path))], ['Echo.pdf', sha256(pdf)]);
  assert.match(await reader.page.locator('section', { hasText: 'Long scan' }).innerText(), /^(Not in this summary|未纳入本摘要)/);
  await look(reader, 'viewer');
  assert.doesNotMatch(await reader.page.innerText('main'), /HIV|newer records/);
  assert.ok(!net.seen.some((one) => `${one.url}${one.body}`.includes(viewerOf(link).shl.key)));
  await reader.page.route(viewerOf(link).shl.url, (route) => route.fulfill({ json: manifestWithMarkup(link) }), { times: 1 });
  await open(link.passcode);
  await reader.sees('INR < 2');
  await reader.look();

  await write(tab.card, 'stop', '--entry', 'Warfarin', '--reason', 'bleeding');
  await open(link.passcode);
  await reader.sees(/has newer records|已有更新的病历/);
  await look(reader, 'viewer-outdated');
  await tab.to('Home');
  await tab.sees('Dr Luz');
  await tab.sees('Check your link');
  await look(tab, 'home');
  await tab.follow('Dr Luz');
  await look(tab, 'history');
  await tab.to('Sharing');
  await look(tab, 'sharing');
  await tab.press('Stop the link');
  await tab.sees('The link no longer works. Whoever opened it may have saved a copy.');
  await open(link.passcode);
  await reader.sees(/was stopped or locked|停用或锁定/);
  await reader.page.context().close();
}

async function theCardHasAllergiesAndAContact() {
  await tab.to('Emergency');
  const card = tab.page.locator('.paper-card');
  assert.doesNotMatch(await card.innerText(), /Penicillin/);
  await tab.unfold('Allergies and a contact on the card');
  await tab.field('Show allergies and date of birth').check();
  await tab.fill('Emergency contact', 'Jon Berg (son), 555 0142');
  await tab.press('Update the card');
  await tab.lookOnPaper('Jon Berg');
  assert.match(await card.innerText(), /1941.*Penicillin.*555 0142/s);
  await tab.field('Show these details in the lock screen picture too').check();
  const picture = await tab.saves(() => tab.press('Picture for the lock screen'));
  await look(tab, 'card');
  if (screenshots) {
    copyFileSync(picture.path, join(screenshots, 'lock-screen.png'));
    await tab.page.emulateMedia({ media: 'print' });
    await tab.page.screenshot({ path: join(screenshots, 'card-on-paper.png') });
    await tab.page.emulateMedia({ media: null });
  }
  const { meta, subject } = JSON.parse(readFileSync(restricted, 'utf8'));
  const allergy = { resourceType: 'AllergyIntolerance', meta, patient: subject, code: { text: 'Abacavir' } };
  await write(tab.card, 'write', net.file('abacavir.json', JSON.stringify(allergy)));
  await write(tab.card, 'allergy', '--substance', 'Latex');
  await tab.to('Home');
  await tab.follow('Print your emergency card again');
  await tab.sees('Abacavir');
  assert.deepEqual((await card.innerText()).match(/Latex|Abacavir/g), ['Latex']);
}

async function thePhoneDownloadsEverything() {
  const scan = randomBytes(3 << 20);
  await write(tab.card, 'write', net.file('Scan.bin', scan));
  await tab.account('download');
  await tab.press('Download all my records');
  const { index, linked } = unzip((await tab.saves(() => tab.unlock())).path);
  await tab.page.locator('.notice.good').waitFor();
  await look(tab, 'download');
  assert.match(index, /Ida Berg.*HIV infection/s);
  assert.ok(linked.includes(sha256(scan)));
  await tab.page.context().close();
}

async function anOutageAndTwoHours() {
  const note = [{ text: 'A long note. '.repeat(40_000) }]; // The link has two parts, and moves to the blob store.
  const { subject } = JSON.parse(readFileSync(restricted, 'utf8'));
  await write(
    norasCard,
    'write',
    net.file('long.json', JSON.stringify({ resourceType: 'Condition', subject, code: { text: 'Gout' }, note })),
  );
  await nora('sync');
  const [lasting, brief, unwanted] = [await newLink(), await newLink('--hours', '1'), await newLink()];
  await post(lasting, { passcode: 'wrong' });
  await resolve(brief);
  await net.daemon('h1').stop({ signal: 'SIGKILL' });
  await assert.rejects(nora('health-link', 'revoke', unwanted.link), /may still work/);
  await assert.rejects(nora('export', '--out', net.path('part.zip')), /Missing from this download/);
  assert.match(unzip(net.path('part.zip')).index, /Missing from this download.*has not confirmed.*Scan #1.*Nora Vik/s);

  await net.down();
  setChildrenClock(Date.now() + 2 * 3_600_000);
  await net.startHospitals();
  await until('the revocation has arrived', async () => (await stateOf(unwanted)) === 'revoked');
  await until('the link has expired', async () => (await post(brief)).status === 404);
  assert.deepEqual(await (await post(lasting, { passcode: 'wrong' })).json(), { remainingAttempts: 8 });
  assert.ok(JSON.stringify((await resolve(lasting)).fhirResources).length > 500_000);
}

await runWithPhones(net, async (newPhone, wrong) => {
  if (screenshots) mkdirSync(screenshots, { recursive: true });
  await net.waitForNames('dr-lee', 'doctor');
  const byCommand = [thePatientChooses, anotherLibraryOpensALink, aLinkEndsByItself, everythingInOneFile];
  const onAPhone = [theSummaryOnAPhone, aDoctorOpensThePhonesLink, theCardHasAllergiesAndAContact, thePhoneDownloadsEverything];
  for (const step of process.env.LOCALE ? onAPhone : [...byCommand, ...onAPhone, anOutageAndTwoHours]) {
    try {
      await step(newPhone, wrong);
      console.log(`ok      ${step.name}`);
    } catch (error) {
      console.error(error, await tab?.page.innerText('body').catch(String));
      wrong.push(`${step.name} failed`);
    }
  }
});
