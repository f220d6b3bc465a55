// The first run of the patient's app in Firefox, a restart of the browser, and a forgotten password.
//   node firefox_test.mjs BUILD
import { until } from '../../tools/devnet/patience.mjs';
import { forTest } from '../../tools/devnet/world.mjs';
import { inFirefox } from './wallet/firefox.mjs';
import { invite, runSteps } from './wallet/first_run.mjs';
import { TownWithWallets } from './wallet/town.mjs';

const net = new TownWithWallets(forTest('firefox'));
const password = 'seven herons 七只苍鹭';
let link, code;

async function privateWindow() {
  link = await invite(net, 'Rosa Marin');
  await inFirefox(net.path('private'), { 'browser.privatebrowsing.autostart': true }, async (firefox) => {
    await firefox.goto(link);
    await firefox.sees('Use a window that is not private');
  });
}

// Notes the patient's card when the worker reports it.
const watchForCard = `const post = Worker.prototype.postMessage;
  const note = ({ data }) => { window.card ??= data.report?.card_code; };
  Worker.prototype.postMessage = function (call) { this.addEventListener('message', note); post.call(this, call); };`;

function firstRun() {
  return inFirefox(net.path('firefox'), {}, async (firefox) => {
    await firefox.goto(link);
    await firefox.sees('Riverside General Hospital invites you, Rosa Marin');
    await firefox.run(watchForCard);
    await firefox.fill('Choose a password', password);
    await firefox.press('Get started');
    code = await firefox.text('//*[@class="paper-card"]//code');
    await firefox.press('I have kept it');
    await firefox.fill('Its last 8 characters', code.slice(-9));
    await firefox.press('Make my emergency card');
    await firefox.find('//h1[. = "Notifications"]');
    await firefox.press('Continue');
    await firefox.sees('sos:');
    const card = await until('the card is known', () => firefox.run('return window.card ?? ""'));
    await net.write(net.file('card', Buffer.from(card, 'hex')), 'First check-up.txt', 'All is well.');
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
    await firefox.fill('The recovery code', code);
    await firefox.fill('Choose a password', 'a password to remember');
    await firefox.press('Bring everything back');
    await firefox.press('No, keep my other devices');
    await firefox.press('Health');
    await firefox.press('First check-up');
    await firefox.sees('All is well.');
  });
}

await runSteps(net, [privateWindow, firstRun, restartAndRecover]);
