// In Chromium: one press loads the records that a patient adds to a following consent, and a doctor reads a report with its lines, and a
// PDF and a picture that came inside messages, without leaving the chart.
//   node reports_test.mjs BUILD
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { until } from '../../tools/devnet/patience.mjs';
import { doctor, forTest, patient, runAndReset } from '../../tools/devnet/world.mjs';
import { openBrowser } from '../../web/test/browser.mjs';
import { consent } from './consents.mjs';
import { caveatsOn } from './pages/caveats.mjs';
import { chartSection } from './pages/chart.mjs';
import { Person } from './pages/person.mjs';
import { Town } from './pages/town.mjs';

const net = new Town(forTest('reports'));
const wrong = [];
const subject = { reference: 'Patient/p' };
const findings = 'FINDINGS:\nThickened duodenum.\nIMPRESSION:\nDuodenitis without perforation.';
const scan = [
  'MSH|^~\\&|RIS|H1|CADUCEUS|H1|202601030900+0000||ORU^R01|1|P|2.5.1',
  'PID|1||7300^^^H1^MR||Vartan^Ines||19550617|F',
  'OBR|1||R1|CT^CT abdomen^L|||202601030900+0000|||||||||||||||202601030900+0000|||F',
  ...findings.split('\n').map((line, i) => `OBX|${i + 1}|TX|CT^CT abdomen^L||${line}||||||F`),
].join('\r');
const pdf = Buffer.from(
  '%PDF-1.4\n1 0 obj<</Type/Catalog/Pages 2 0 R>>endobj\n2 0 obj<</Type/Pages/Kids[3 0 R]/Count 1>>endobj\n' +
    '3 0 obj<</Type/Page/Parent 2 0 R/MediaBox[0 0 200 200]>>endobj\ntrailer<</Root 1 0 R>>\n%%EOF\n',
);
const picture = readFileSync(new URL('../../web/icon.png', import.meta.url));

const write = async (...args) => `h1:${(await net.of('dr-lee', 'doctor', ...args, '--patient', net.card)).records[0].place}`;
const writeResource = (name, resource) => write('write', net.file(`${name}.json`, JSON.stringify(resource)));
const attached = (title, contentType, bytes) => ({ attachment: { title, contentType, data: bytes.toString('base64') } });

async function prepare() {
  await net.up();
  await net.of(patient, 'patient', 'visit', '--hospital', 'h1');
  const records = {
    first: await write('prescribe', '--medicine', 'Warfarin', '--dosage', '5 mg daily'),
    report: await write('write', net.file('scan.hl7', scan), '--yes'),
    files: await writeResource('gastroscopy', {
      resourceType: 'DocumentReference',
      status: 'current',
      subject,
      content: [
        attached('Gastroscopy report', 'application/pdf', pdf),
        attached('Duodenal bulb', 'image/png', picture),
        attached('Cardiology letter.pdf.hta', 'application/pdf', Buffer.from('only text')),
        attached('Echo report.pdf.exe', 'application/pdf', Buffer.from('MZ only text')),
        attached('ECG.svg', 'image/svg+xml', Buffer.from('<svg xmlns="http://www.w3.org/2000/svg"><script>window.SVG=1</script></svg>')),
      ],
    }),
  };
  // A grant takes only a few further records. These need a grant of their own, which spends uses.
  const allergies = ['Penicillin', ...Array.from({ length: 19 }, (_, i) => `Pollen ${i + 1}`)].map((text, i) =>
    net.file(`allergy-${i}.json`, JSON.stringify({ resourceType: 'AllergyIntolerance', patient: subject, code: { text } })),
  );
  const history = (await net.of('dr-lee', 'doctor', 'write', '--patient', net.card, ...allergies)).records.map((one) => `h1:${one.place}`);
  await until('the patient has the records', async () => (await net.of(patient, 'patient', 'records')).records.length === 23);
  const [{ grant }] = await consent(net, doctor, patient, { options: ['--follow', '--records', records.first] });
  await net.startPages(doctor);
  return { grant, history, ...records };
}

async function onePressLoadsAddedRecords(reader, { grant, history, report, files }) {
  await reader.page.locator('a[href^="#/patients/"]').first().click();
  await chartSection(reader, 'medicines').getByText('Warfarin').waitFor();
  await net.of(patient, 'patient', 'extend', grant, '--records', [...history, report, files].join(','));
  const box = reader.page.locator('.sources .notice', { hasText: /not fully loaded.*read 22 records/ });
  await box.waitFor();
  await reader.look();
  assert.doesNotMatch(await reader.page.locator('main').innerText(), /Try again/);
  assert.equal(await reader.button('Read now').count(), 1);
  await reader.button('Read now', box).click();
  await reader.page.locator('.patient-chart[data-records="23"] .patient-banner').getByText('Penicillin').waitFor();
  await until('the warning has gone', async () => (await caveatsOn(reader.page)).length === 0);
}

async function openRecord({ page }, record) {
  await page.getByRole('link', { name: 'Timeline' }).click();
  await page.locator(`.timeline a[href$="/${encodeURIComponent(record)}"]`).click();
}

async function aReportKeepsItsLines(reader, { report }) {
  await openRecord(reader, report);
  const text = reader.page.locator('.record .written', { hasText: 'IMPRESSION' });
  assert.equal(await text.innerText(), findings);
  assert.equal(await text.evaluate((one) => getComputedStyle(one).fontWeight), '400');
  await reader.look();
}

async function embeddedFilesOpenInPlace(reader, { files }) {
  await openRecord(reader, files);
  const image = reader.page.getByRole('img', { name: 'Duodenal bulb' });
  await until('the picture is drawn', () => image.evaluate((one) => one.naturalWidth > 0));
  // A browser without a viewer for PDFs gets only the link and the download.
  if (await reader.page.evaluate(() => navigator.pdfViewerEnabled)) await reader.page.getByTitle('Gastroscopy report').waitFor();
  assert.equal(await reader.link('Open in a window of its own').count(), 4);
  const saved = await reader.saves(() => reader.press('Download: Gastroscopy report'));
  assert.deepEqual([saved.name, readFileSync(saved.path)], ['Gastroscopy report.pdf', pdf]);
  for (const [title, ending] of Object.entries({ 'Cardiology letter.pdf.hta': '.pdf', 'Echo report.pdf.exe': '.pdf', 'ECG.svg': '.txt' }))
    assert.equal((await reader.saves(() => reader.press(`Download: ${title}`))).name, title + ending);
}

// Its frame would show the first page as if it were the whole report.
async function anIPadGetsNoFrame(reader, { files }) {
  const { page } = reader;
  const userAgent = 'Mozilla/5.0 (Macintosh; Intel Mac OS X 10_15_7) AppleWebKit/605.1.15 (KHTML, like Gecko) Version/17.5 Safari/605.1.15';
  await page.addInitScript(() => Object.defineProperty(navigator, 'pdfViewerEnabled', { value: true }));
  await (await page.context().newCDPSession(page)).send('Emulation.setUserAgentOverride', { userAgent });
  await page.reload();
  await openRecord(reader, files);
  await until('each file has its link', async () => (await reader.link('Open in a window of its own').count()) === 4);
  assert.equal(await page.locator('iframe').count(), 0);
}

await runAndReset(net, async () => {
  const records = await prepare();
  const browser = await openBrowser();
  try {
    const reader = await Person.open(browser, net.linkOf(doctor), wrong, { viewport: { width: 1366, height: 768 } });
    await onePressLoadsAddedRecords(reader, records);
    await embeddedFilesOpenInPlace(reader, records);
    await aReportKeepsItsLines(reader, records);
    await anIPadGetsNoFrame(reader, records);
    assert.deepEqual(wrong, []);
  } finally {
    await browser.close();
  }
});
