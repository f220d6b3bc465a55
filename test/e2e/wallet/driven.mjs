// What a patient does in the browsers that Playwright cannot drive: firefox.mjs and webkit.mjs.
import { until } from '../../../tools/devnet/patience.mjs';

/**
 * Each method waits for its element.
 * @typedef {object} Driven
 * @property {(url: string) => Promise<unknown>} goto
 * @property {(script: string, ...args: unknown[]) => Promise<any>} run
 * @property {(xpath: string) => Promise<unknown>} find
 * @property {(xpath: string) => Promise<string>} text
 * @property {(text: string) => Promise<unknown>} sees
 * @property {(name: string) => Promise<unknown>} press
 * @property {(label: string, text: string) => Promise<unknown>} fill
 */

export const password = 'seven herons 七只苍鹭';

// Notes the patient's card when the worker reports it.
const watchForCard = `const post = Worker.prototype.postMessage;
  const note = ({ data }) => { window.card ??= data.report?.card_code; };
  Worker.prototype.postMessage = function (call) { this.addEventListener('message', note); post.call(this, call); };`;

/**
 * Goes through the first run, and returns the recovery code and the file of the patient's card.
 * @param {import('./town.mjs').TownWithWallets} net
 * @param {Driven} browser
 * @param {string} link The invitation of Rosa Marin.
 */
export async function enrol(net, browser, link) {
  await browser.goto(link);
  await browser.sees('Riverside General Hospital invites you, Rosa Marin');
  await browser.run(watchForCard);
  await browser.fill('Choose a password', password);
  await browser.press('Get started');
  const code = await browser.text('//*[@class="paper-card"]//code');
  await browser.press('I have kept it');
  await browser.fill('Its last 8 characters', code.slice(-9));
  await browser.press('Make my emergency card');
  await browser.find('//h1[. = "Notifications"]');
  await browser.press('Continue');
  await browser.sees('sos:');
  const card = await until('the card is known', () => browser.run('return window.card ?? ""'));
  return { code, card: net.file('card', Buffer.from(card, 'hex')) };
}

/**
 * @param {Driven} browser It shows the form for a recovery code.
 * @param {string} code
 */
export async function recover(browser, code) {
  await browser.fill('The recovery code', code);
  await browser.fill('Choose a password', 'a password to remember');
  await browser.press('Bring everything back');
  await browser.press('No, keep my other devices');
}
