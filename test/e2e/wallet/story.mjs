// From a clerk's QR code to a granted record, and what else she does with her phone.
import { createHash, randomBytes } from 'node:crypto';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { expect, expectRefusal } from '../../../tools/demo/story.mjs';
import { until } from '../../../tools/devnet/patience.mjs';
import { run } from '../../../tools/devnet/process.mjs';
import decodeQr from '../../../web/node_modules/qr/decode.js';
import { chartSection, openSource, seesBanner } from '../pages/chart.mjs';
import { addTouches, openWithPin } from '../pages/emergency.mjs';
import { Person } from '../pages/person.mjs';
import { doctor, examples } from '../pages/town.mjs';
import { Tab } from './town.mjs';

// Returns a photo of a QR code on a screen, and what it says.
export async function photograph(code) {
  const photo = await code.screenshot();
  const { data, ...size } = await code.page().evaluate(async (bytes) => {
    const picture = await createImageBitmap(new Blob([Uint8Array.from(bytes)])), { width, height } = picture;
    const canvas = new OffscreenCanvas(width, height).getContext('2d');
    canvas.drawImage(picture, 0, 0);
    return { width, height, data: canvas.getImageData(0, 0, width, height).data.join() };
  }, [...photo]);
  return { photo, text: decodeQr({ ...size, data: Uint8Array.from(data.split(','), Number) }) };
}

// Returns what a camera reads on the clerk's screen.
export async function invitation(net, { phone, wrong }) {
  const clerk = new Person(await phone.newPage(), wrong, new URL(net.linkOf('h1')).origin);
  await clerk.page.goto(net.linkOf('h1'));
  await clerk.follow('Patients');
  await clerk.follow('Invite a patient');
  await clerk.fill("Patient's name", 'Rosa Marin');
  await clerk.press('Make the invitation');
  await clerk.sees('nothing to install');
  const { photo, text } = await photograph(clerk.page.locator('.invitation .qr'));
  await clerk.page.close();
  return { photo, link: text };
}

const isLater = ({ url }) => url.includes('/later_');

// Adds up what her phone has loaded. A Chinese one loads the same, but for the files of texts.
async function weigh(net, figures) {
  const english = net.seen.filter(({ url }) => !url.includes('relay'));
  const names = (await (await fetch(`${net.origin}/wallet/offline.js`)).text()).match(/\w*zh-\w+\.\w+/g);
  const sizeOf = async (url) => {
    const { status, body } = await net.pass({ method: 'GET', url, headers: { host: new URL(net.origin).host, 'accept-encoding': 'gzip, br' }, body: '' });
    expect(status === 200, `${url}: ${status}`);
    return { url, size: body.length };
  };
  const chinese = [...english.filter(({ url }) => !/[/_]en-/.test(url)), ...(await Promise.all([...new Set(names)].map((name) => sizeOf(`/wallet/${name}`))))];
  // Preset quick does not shrink the wallet's module, so there the sizes are only printed.
  const isQuickBuild = /^CMAKE_BUILD_TYPE:\w+=Quick$/m.test(readFileSync(`${net.build}/CMakeCache.txt`, 'utf8'));
  const sum = (files) => files.reduce((bytes, { size }) => bytes + size, 0);
  expect(new Set(names).size === 2, `these are not the Chinese texts: ${names}`);
  for (const [language, files] of Object.entries({ English: english, Chinese: chinese })) {
    const first = (figures[`first load in ${language}, bytes`] = sum(files.filter((file) => !isLater(file))));
    figures[`later pages in ${language}, bytes`] = sum([...new Map(files.filter((file) => isLater(file) && file.size > 0).map((file) => [file.url, file])).values()]);
    expect(first <= 600_000 || isQuickBuild, `the first load in ${language} has ${first} bytes`);
  }
}

export async function begin(net, her) {
  const { photo, link } = await invitation(net, her);
  // What only later pages need is held back, so the first screens cannot lean on it.
  let release;
  const released = new Promise((done) => { release = done; });
  await net.whileMeddling((request, pass) => (isLater(request) ? released.then(() => pass(request)) : pass(request)), async () => {
    her.tab = await Tab.open(net, her.phone, her.wrong, link);
    await her.tab.look();
    await her.tab.choosePassword();
    her.code = await her.tab.confirmCode();
    expect(!her.tab.page.url().includes(new URL(link).hash), 'the invitation stays in the history');
    await her.tab.page.locator('main .loading').waitFor();
  });
  release();
  const she = her.tab;
  await she.finishSetup();
  Object.assign(her, { photo, card: await she.showCard() });
  await she.page.evaluate(() => navigator.serviceWorker.ready);
  await weigh(net, her.figures);
  const { installabilityErrors } = await she.tools.send('Page.getInstallabilityErrors');
  expect(installabilityErrors.length === 0, JSON.stringify(installabilityErrors));

  const { wallet_sha256: hash } = await net.call('--version');
  const module = net.seen.find(({ url }) => url.endsWith('.wasm')).url;
  const { body: served } = await net.pass({ method: 'GET', url: module, headers: { host: new URL(net.origin).host, 'accept-encoding': 'identity' }, body: '' });
  expect(createHash('sha256').update(served).digest('hex') === hash, 'the program names another module than it serves');
}

export async function consent(net, { tab: she, card, figures }) {
  await net.write(card, 'First check-up.txt', 'All is well.\n');
  await net.ask(card, 'a second opinion', ['--topics', 'documents']);
  await she.follow('Answer');
  await she.press('Share these records');
  await she.sees('You can take it back at any time.');
  figures['a grant with its network, ms'] = (await she.lastCall('grant')).ms;
  const grant = await until('he has the grant', async () => (await net.grantsFor('a second opinion'))[0]);
  for (const into of ['read', 'read again']) await net.fetch(grant, into);
  expect(readdirSync(net.path('read')).some((name) => readFileSync(net.path('read', name), 'utf8') === 'All is well.\n'), 'he has not read it');
  await she.to('Home');
  await she.sees('read 1 record');
  await she.to('Sharing');
  await she.press('Stop sharing');
  await she.sees('can no longer read it.');
  expectRefusal(await net.fetch(grant, 'too late'), 'grant_revoked');
}

export async function openRecord(she, title) {
  await she.to('Health');
  await she.follow('All records');
  await she.follow(title);
}

export async function records(net, her) {
  const { tab: she, card } = her;
  const visit = examples.records.find((one) => one.patient === 'rosa' && JSON.stringify(one.bundle).includes('Penicillin'));
  const scan = randomBytes(her.scanMebibytes << 20);
  await net.of('dr-lee', 'doctor', 'write', '--patient', card, net.file('visit.json', JSON.stringify(visit.bundle)), net.file('A long scan.bin', scan),
    net.file('A picture.png', her.photo), net.file('A short scan.bin', randomBytes(3 << 20)));
  await openRecord(she, 'A picture');
  await she.page.waitForFunction(() => document.querySelector('.content img')?.naturalWidth > 0);
  await openRecord(she, 'A long scan');
  expect(readFileSync((await she.saves(() => she.press('Download'))).path).equals(scan), 'another scan came');
  her.figures[`${her.scanMebibytes} MiB, ms`] = (await she.lastCall('content')).ms;
  await she.page.goto(`${net.origin}/wallet/#/records/summary`);
  await she.press('Show the summary');
  await seesBanner(she);
  await openSource(she);
  await openRecord(she, 'A picture');
  await she.unfold('More actions');
  await she.press('Hide in emergencies');
  await she.confirm('Yes, hide');
  await she.sees('has confirmed this.');
  await she.press('Stop hiding');
  await she.button('Hide in emergencies').waitFor();

  await until('all records are confirmed', async () => (await she.lastCall('sync')).report?.anchored === (await she.lastCall('status')).report.records);
  await openRecord(she, 'First check-up');
  await she.unfold('More actions');
  const receipt = await she.saves(() => she.press('receipt'));
  const checked = await run(net.program, ['verify', receipt.path, '--genesis', net.path('genesis'), '--json']);
  expect(checked.json?.standing === 'confirmed', JSON.stringify(checked));
}

// The doctor opens the patient's index on the doctor's own page. Returns the report.
async function openInEmergency(net, { phone, wrong, card }, scan) {
  const link = net.linkOf(doctor);
  const onDuty = new Person(await phone.newPage(), wrong, new URL(link).origin);
  await onDuty.page.goto(link);
  await onDuty.go('emergency');
  await onDuty.page.locator('.either input[type=file]').setInputFiles(card);
  await onDuty.page.locator('.her').waitFor();
  await addTouches(onDuty, [scan]);
  await onDuty.page.getByRole('radio', { name: 'Unconscious' }).check();
  const opened = await openWithPin(onDuty, net.pin);
  await chartSection(onDuty, 'allergies').getByText('Penicillin').first().waitFor();
  await seesBanner(onDuty);
  await onDuty.page.close();
  return opened;
}

// Her eye is enrolled on a computer, by her recovery code. Her phone keeps the index from then on.
export async function emergency(net, her) {
  const { tab: she, code } = her;
  await she.to('Emergency');
  await she.sees('In an emergency, a doctor would find nothing');
  const [first, second] = await net.scan();
  await net.of('computer', 'patient', 'recover', '--code-file', net.file('code', code), '--at', net.network.hospitals.h2.records);
  const { version } = await net.of('computer', 'patient', 'biometrics', 'enrol', '--scan', first, '--holder', 'h2');
  expect(version === 3, `the keyslot has version ${version}`);
  await she.reopen();
  await she.to('Emergency');
  await she.sees('Emergency access is set up.');
  const opened = await openInEmergency(net, her, second);
  expect(JSON.stringify(opened).includes('First check-up'), JSON.stringify(opened));
  await she.press('Report it');
  await she.fill('What was wrong?', 'I was awake.');
  await she.press('Send to the hospital');
  await she.sees('has not answered yet');
  await she.sees('is barred from emergency access until');
  expect(JSON.stringify(await net.of('h4', 'hospital', 'disputes')).includes('I was awake.'), 'his hospital has no dispute');
  await she.to('Account');
  await she.follow('Recovery and backup');
  await she.press('Make a backup now');
  await she.unlock();
  for (const field of ['A password for this file', 'The same password again']) await she.fill(field, she.passphrase);
  const { path } = await she.saves(() => she.press('Save the file'));
  writeFileSync(net.path('hers'), she.passphrase, { mode: 0o600 });
  await net.call('patient', 'restore', '--dir', net.path('restored'), '--from', path, '--passphrase-file', net.path('hers'));
  await she.look();
}
