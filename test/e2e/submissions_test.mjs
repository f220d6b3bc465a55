// A patient reports an error and adds documents, on a phone and by commands. The hospital answers, and a doctor reads.
//   node submissions_test.mjs BUILD [SCREENSHOTS]
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { share, verified } from '../../tools/demo/consent.mjs';
import { eventually } from '../../tools/devnet/patience.mjs';
import { forTest, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { Agent, resourcesOf } from './fhir/agent.mjs';
import { untilPublished, writeNote } from './notes.mjs';
import { markup, Person } from './pages/person.mjs';
import { doctor } from './pages/town.mjs';
import { openPhone, Tab, TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('submissions'));
const patient = (...args) => net.of('pat-a', 'patient', ...args);
const h2 = (...args) => net.of('h2', 'hospital', ...args);
const mark = 'Provided by the patient';
const wrong = []; // what no page may do
let browser, phone, tab, clerk, note, letter;

async function look(person, name) {
  await person.look();
  if (process.argv[3]) await person.page.screenshot({ path: join(process.argv[3], `${name}.png`), fullPage: true });
}

async function documentsByCommand() {
  await patient('visit', '--hospital', 'h2');
  await patient('emergency', 'card', '--out', net.path('emergency-card'));
  note = await writeNote(net, 'dr-chen', 'pat-a', 'Right knee');
  const pdf = net.file('letter.txt', '%PDF-1.4\n'.padEnd(900_000, '% a scan\n'));
  const add = (file, { at = 'h2', date = '2019-05-04' } = {}) =>
    patient('document', 'add', file, '--hospital', at, '--title', '出院小结', '--date', date);
  await assert.rejects(add(net.file('allergy.pdf', 'Allergic to latex')), /document_type/);
  await assert.rejects(add(net.file('huge.pdf', '%PDF-'.padEnd(26 << 20))), /document_size/);
  await assert.rejects(add(pdf, { date: '2019-02-30' }), /give a date/);
  await assert.rejects(add(pdf, { at: 'h3' }), /visit_unknown/);
  letter = await add(pdf);
  assert.deepEqual(await add(pdf), { ...letter, is_new: false });
  await untilPublished(net, 'h2');
  const { records } = await patient('records');
  assert.deepEqual(
    records.map((one) => one.origin),
    ['doctor', 'patient'],
  );
  assert.deepEqual([records[1].date, records[1].media_type], ['2019-05-04', 'application/pdf']);
  await assert.rejects(patient('document', 'withdraw', `h2:${note.place}`), /document_other/);

  await patient('receipt', '--record', `h2:${letter.place}`, '--out', net.path('receipt'));
  const proven = await net.call('verify', net.path('receipt'), '--genesis', net.path('genesis'));
  assert.deepEqual([proven.standing, proven.origin], ['confirmed', 'patient']);

  const grant = await share(net, { patient: 'pat-a', hospital: 'h2', records: [note.place, letter.place] });
  const fetched = await net.fetch({ grant }, join(doctor, 'received', 'fetched'));
  verified(fetched, 2);
  assert.deepEqual(
    fetched.json.records.map((one) => one.origin),
    ['doctor', 'patient'],
  );
}

async function inAnEmergency() {
  await eventually('the index is complete', async () => {
    const synced = await patient('sync');
    return !synced.locks_pending && synced.not_in_index === 0;
  });
  const emergency = (...args) => net.of('dr-garcia', 'doctor', 'emergency', ...args, ...net.withPin);
  const opened = await emergency('open', '--card', net.path('emergency-card'), '--reason', 'unconscious');
  assert.ok(JSON.stringify(opened.entries).includes(mark));
  const { records } = await emergency('read', '--case', opened.case, '--all', '--out', net.path('read'));
  assert.equal(records.find((one) => one.htxm === letter.htxm).origin, 'patient');

  const agent = await Agent.start(net, 'dr-garcia', net.port + 44);
  try {
    const token = await agent.token('a viewer', 'read');
    const [{ id }] = resourcesOf((await agent.must(200, 'Patient', { token })).body);
    const documents = resourcesOf((await agent.must(200, `DocumentReference?patient=${id}`, { token })).body);
    const marked = documents.filter((one) => one.securityLabel).map((one) => [one.masterIdentifier.value, one.author]);
    assert.deepEqual(marked, [[letter.htxm, [{ reference: `Patient/${id}`, display: mark }]]]);
  } finally {
    await agent.stop();
  }
}

async function inTheDoctorsChart() {
  const { identity } = await patient('status', '--offline');
  const reader = await Person.open(browser, net.linkOf(doctor), wrong, { width: 1280 });
  for (const page of [['summary'], ['timeline'], ['record', `h2:${letter.place}`]]) {
    await reader.go('patients', identity, ...page);
    await reader.sees(mark);
    await look(reader, `doctor-${page[0]}`);
    assert.equal(await reader.page.getByText(mark).count(), 1);
  }
  const shown = await reader.page.request.get(await reader.page.locator('iframe').evaluate((frame) => frame.src));
  assert.equal(shown.headers()['content-type'], 'application/pdf');
  assert.ok((await shown.body()).equals(readFileSync(net.path('files', 'letter.txt'))));
  await patient('document', 'withdraw', `h2:${letter.place}`);
  await reader.seesNoMore('出院小结');
  await reader.page.close();
}

async function aReportOutlastsAnOutageAndALostPhone() {
  const report = (words) => patient('error', 'report', `h2:${note.place}`, '--words', words);
  const first = await report('The date is wrong.');
  assert.deepEqual(await report('The date is wrong.'), first);
  await net.daemon('h2').stop();
  const second = await report('是左膝。');
  assert.equal(second.sent, false);
  await net.start('h2');
  await eventually('the report is sent', async () => (await patient('error', 'list')).reports[1].state === 'sent');
  assert.deepEqual(
    (await h2('error-reports')).reports.map((one) => one.words),
    ['The date is wrong.', '是左膝。'],
  );

  await patient('backup', '--out', net.path('reports.backup'));
  await net.of('restored', 'patient', 'restore', '--from', net.path('reports.backup'));
  assert.deepEqual(
    (await net.of('restored', 'patient', 'error', 'list', '--offline')).reports.map((one) => `${one.state}: ${one.words}`),
    ['sent: The date is wrong.', 'sent: 是左膝。'],
  );

  // The first answer goes to a mailbox that nobody reads again.
  const { identity: before } = await patient('status', '--offline');
  await h2('answer-report', '--report', first.report.slice(0, 8), '--words', 'It is right.');
  await assert.rejects(h2('answer-report', '--report', first.report, '--words', 'Or not.'), /already has one/);
  const { invitation } = await h2('invite', '--role', 'patient', '--patient', before, '--reason', 'passport shown');
  await net.of('new', 'patient', 'start', invitation);
  await h2('answer-report', '--report', second.report, '--words', '已更正。');
  await net.of('new', 'patient', 'sync');
  assert.deepEqual(
    (await net.of('new', 'patient', 'error', 'list')).reports.map((one) => one.answer),
    ['It is right.', '已更正。'],
  );
}

async function aReportOnThePhone() {
  const { link } = await net.of('h1', 'hospital', 'invite', '--role', 'patient', '--known-as', 'Rosa Lindqvist', '--born', '1948-01-31');
  tab = await Tab.enrol(net, phone, wrong, link);
  clerk = await Person.open(browser, net.linkOf('h1'), wrong, { width: 1280 });
  await net.write(tab.card, 'Knee examination.txt', 'Pain in the right knee.');
  await tab.follow('Knee examination');
  await tab.unfold('More actions');
  await tab.press('Report an error');
  await tab.fill('What is wrong?', `It was the left knee. ${markup}`);
  await look(tab, 'report');
  await tab.confirm('Send the report');
  await tab.sees('has not answered yet');
  await look(tab, 'reported');

  const row = clerk.page.getByRole('table', { name: 'Errors reported by patients' }).locator('tbody tr');
  await row.filter({ hasText: /Rosa Lindqvist.*Knee examination.*Lee.*left knee/s }).waitFor();
  await look(clerk, 'console-today');
  await clerk.button('Answer', row).click();
  await clerk.fill('Your answer', 'Dr Lee will correct it today.');
  await look(clerk, 'console-answer');
  await clerk.confirm('Send the answer');
  await clerk.sees('No error report is waiting');

  await tab.sees('Dr Lee will correct it today.');
  await tab.to('Home');
  await tab.sees('Your error report was answered');
  await look(tab, 'answered');
  await tab.press('Mark as read');
  await tab.seesNoMore('Your error report was answered');
}

// Runs in the page. Noise makes the picture as large as a camera's.
function noisyPicture([type, width]) {
  const canvas = Object.assign(document.createElement('canvas'), { width, height: (width * 3) / 4 });
  const image = new ImageData(canvas.width, canvas.height);
  const pixels = new Uint32Array(image.data.buffer);
  for (let i = 0; i < pixels.length; ++i) pixels[i] = (Math.random() * 0xffffff) | 0xff000000;
  canvas.getContext('2d').putImageData(image, 0, 0);
  return canvas.toDataURL(type, 0.99).split(',')[1];
}

async function photosOnThePhone() {
  const picture = async (...how) => Buffer.from(await tab.page.evaluate(noisyPicture, how), 'base64');
  const choose = async (name, bytes) => {
    await tab.page.locator('input[type=file]').setInputFiles(net.file(`${name}.jpg`, bytes));
    await tab.fill('What is it?', name);
  };
  const stored = async (title) => (await net.of('h1', 'hospital', 'records', '--title', title)).records;
  await tab.to('Health');
  await tab.follow('Add photos or records');
  await choose('From an iPhone', '\0\0\0\x18ftypheic\0\0\0\0mif1heic');
  await tab.press('Add to my records');
  await tab.sees('cannot read HEIC');
  await choose('From a chat', await picture('image/webp', 400));
  await tab.press('Add to my records');
  await tab.sees('converted to a JPEG');
  await look(tab, 'added');
  await tab.press('Add another');

  // The connection breaks after 20 parts. The second attempt sends only the rest.
  const photo = await picture('image/jpeg', 4000);
  assert.ok(photo.length > 15e6, `${photo.length} bytes`);
  await choose('Rash on my arm', photo);
  await look(tab, 'add');
  const parts = () => net.seen.filter(({ body }) => body.length > 256 << 10).length;
  await net.whileMeddling(
    (request, pass) => (parts() < 20 ? pass(request) : Promise.reject(new Error('no signal'))),
    async () => {
      await tab.press('Add to my records');
      await tab.sees('nothing is done twice');
    },
  );
  await Promise.all([tab.sees(/Sending the document: \d+%/), tab.press('Add to my records')]);
  await tab.follow('Open it');
  assert.ok(parts() <= Math.ceil(photo.length / (256 << 10)));
  assert.deepEqual(
    (await stored('Rash')).map((one) => [one.size, one.origin]),
    [[photo.length, 'patient']],
  );
  await tab.sees(mark);
  await tab.page.waitForFunction(() => document.querySelector('main img')?.naturalWidth === 4000);
  await look(tab, 'photo');
  await clerk.go('records');
  await clerk.sees(mark);
  await look(clerk, 'console-records');

  await tab.unfold('More actions');
  await tab.press('Withdraw this document');
  await look(tab, 'withdraw');
  await tab.confirm('Withdraw and erase');
  await tab.seesNoMore('Withdraw this document');
  await tab.sees('Erased');
  await tab.seesNoMore('by the hospital');
  await look(tab, 'withdrawn');
  assert.deepEqual(await stored('Rash'), []);
}

await runAndReset(net, async () => {
  await net.settle();
  [browser, phone] = [await openBrowser(), await openPhone(net)];
  try {
    for (const step of [
      documentsByCommand,
      inAnEmergency,
      inTheDoctorsChart,
      aReportOutlastsAnOutageAndALostPhone,
      aReportOnThePhone,
      photosOnThePhone,
    ]) {
      await step();
      console.log(`ok      ${step.name}`);
    }
    assert.deepEqual([...new Set(wrong)], []);
  } catch (error) {
    console.error(await tab?.page.innerText('body'));
    throw error;
  } finally {
    await Promise.all([browser.close(), phone.close()]);
    net.proxy.closeAllConnections();
  }
});
