// The patient's app in WebKit: the first run, a consent after a restart of the browser, a PDF, and a recovery on another device.
// It says nothing about Apple's own access handles, the Home Screen, the share sheet, passkeys, push or the camera.
//   node webkit_test.mjs BUILD
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { eventually, until } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { enrol, password, recover } from './wallet/driven.mjs';
import { invite, runSteps } from './wallet/first_run.mjs';
import { TownWithWallets } from './wallet/town.mjs';
import { inWebKit, withAccessHandles } from './wallet/webkit.mjs';

const net = new TownWithWallets(forTest('webkit'));
net.meddle = withAccessHandles;
const letter = '%PDF-1.4\n% Discharged in good health.\n%%EOF\n';
let patient;

const pdfsIn = (...folder) =>
  readdirSync(net.path(...folder))
    .filter((name) => name.endsWith('.pdf'))
    .map((name) => readFileSync(net.path(...folder, name), 'utf8'));

async function openLetter(webkit, device) {
  await webkit.press('Health');
  await webkit.find('//h1[. = "Health"]');
  await webkit.press('Discharge letter');
  await webkit.press('Open the PDF');
  await eventually('the PDF is handed over', () => pdfsIn(device, 'downloads'), { holds: (texts) => texts.join() === letter });
  assert.equal(await webkit.run('return document.querySelectorAll("iframe").length'), 0);
}

async function firstRun() {
  const link = await invite(net, 'Rosa Marin');
  patient = await inWebKit(net.path('phone'), (webkit) => enrol(net, webkit, link));
}

async function consentAndPdf() {
  await net.write(patient.card, 'Discharge letter.pdf', letter);
  await inWebKit(net.path('phone'), async (webkit) => {
    await webkit.goto(`${net.origin}/wallet/`);
    await webkit.fill('Your password', password);
    await webkit.press('Unlock');
    await webkit.sees('Discharge letter');
    await net.ask(patient.card, 'a second opinion', ['--topics', 'documents']);
    await webkit.press('Answer');
    await webkit.press('Share these records');
    await webkit.sees('You can take it back at any time.');
    await net.fetch(await until('the doctor has the consent', async () => (await net.grantsFor('a second opinion'))[0]), 'read');
    assert.deepEqual(pdfsIn('read'), [letter]);
    await openLetter(webkit, 'phone');
  });
}

function recovery() {
  return inWebKit(net.path('new-phone'), async (webkit) => {
    await webkit.goto(`${net.origin}/wallet/`);
    await webkit.press('I have a recovery code');
    await recover(webkit, patient.code);
    await openLetter(webkit, 'new-phone');
  });
}

await runSteps(net, [firstRun, consentAndPdf, recovery]);
