// The first run of the patient's app in Firefox, a restart of the browser, and a forgotten password.
//   node firefox_test.mjs BUILD
import { forTest } from '../../tools/devnet/world.mjs';
import { enrol, password, recover } from './wallet/driven.mjs';
import { inFirefox } from './wallet/firefox.mjs';
import { invite, runSteps } from './wallet/first_run.mjs';
import { TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('firefox'));
let link, patient;

async function privateWindow() {
  link = await invite(net, 'Rosa Marin');
  await inFirefox(net.path('private'), { 'browser.privatebrowsing.autostart': true }, async (firefox) => {
    await firefox.goto(link);
    await firefox.sees('Use a window that is not private');
  });
}

function firstRun() {
  return inFirefox(net.path('firefox'), {}, async (firefox) => {
    patient = await enrol(net, firefox, link);
    await net.write(patient.card, 'First check-up.txt', 'All is well.');
  });
}

function restartAndRecover() {
  return inFirefox(net.path('firefox'), {}, async (firefox) => {
    await firefox.goto(`${net.origin}/wallet`);
    await firefox.fill('Your password', password);
    await firefox.press('Unlock');
    await firefox.press('First check-up');
    await firefox.sees('All is well.');

    await firefox.goto(`${net.origin}/wallet`);
    await firefox.press('I forgot my password');
    await recover(firefox, patient.code);
    await firefox.press('Health');
    await firefox.press('First check-up');
    await firefox.sees('All is well.');
  });
}

await runSteps(net, [privateWindow, firstRun, restartAndRecover]);
