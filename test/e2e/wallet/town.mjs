// Where the wallet's tests play: a devnet that serves the wallet, and the phone on which a patient opens it.
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { createServer, request as httpRequest } from 'node:http';
import { buffer } from 'node:stream/consumers';
import { scaled } from '../../../tools/devnet/patience.mjs';
import { openBrowser } from '../../../web/test/browser.mjs';
import { Person } from '../pages/person.mjs';
import { doctor, Town } from '../pages/town.mjs';

const wordsIn = (file) => JSON.parse(readFileSync(new URL(file, import.meta.url), 'utf8'));
const chinese = { ...wordsIn('../pages/chinese.json'), ...wordsIn('chinese.json') };

// A devnet whose hospital h1 serves the wallet, behind a proxy that sees all that passes, and meddles when it is told to.
export class TownWithWallets extends Town {
  seen = []; // { url, body, size }: what browsers sent, and how many bytes they got
  meddle; // (request, pass) => response; without it a request is passed on as it is
  secondDevice = { userAgent: 'Mozilla/5.0 (Linux; Android 14; Tablet) Chrome/140.0', isOffline: false }; // is not meddled with

  host = '127.0.0.1'; // passkeys need a name: localhost

  get origin() { return `http://${this.host}:${this.port + 49}`; }
  start(name, more) {
    if (name !== 'h1') return super.start(name, more);
    const door = ['--pages', String(this.port + 47), '--door', `127.0.0.1:${this.port + 48}`, '--door-url', this.origin];
    return this.daemon(name).start(this.program, ['hospital', 'serve', '--dir', this.path(name), ...door, ...(this.serveOptions.h1 ?? []), '--json', ...this.words], more);
  }

  pass = async ({ method, url, headers, body }) => {
    const asked = httpRequest({ host: '127.0.0.1', port: this.port + 48, agent: false, method, path: url, headers: { ...headers, 'content-length': body.length } });
    const [response] = await once(asked.end(body), 'response');
    return { status: response.statusCode, headers: response.headers, body: await buffer(response) };
  };
  proxy = createServer(async (incoming, outgoing) => {
    try {
      const request = { method: incoming.method, url: incoming.url, headers: incoming.headers, body: await buffer(incoming) };
      const isSecond = request.headers['user-agent'] === this.secondDevice.userAgent;
      if (isSecond && this.secondDevice.isOffline) throw new Error('no network');
      const { status = 200, headers, body } = await ((!isSecond && this.meddle) || this.pass)(request, this.pass);
      this.seen.push({ url: request.url, body: request.body, size: body.length });
      outgoing.writeHead(status, { ...headers, 'content-length': body.length }).end(body);
    } catch {
      outgoing.destroy();
    }
  });

  async settle() {
    await this.up();
    await this.startPages(doctor); // he answers her letters
    this.proxy.listen(this.port + 49, '127.0.0.1').unref();
  }
  async whileMeddling(meddle, work) {
    this.meddle = meddle;
    await work().finally(() => { this.meddle = undefined; });
  }
  write(card, name, content) { return this.of('dr-lee', 'doctor', 'write', '--patient', card, this.file(name, content)); }
  ask(card, purpose, scope = ['--hospital', 'h1']) { return this.of(doctor, 'doctor', 'ask', '--patient', card, ...scope, '--purpose', purpose, '--words', 'please', '--uses', '3'); }
  async grantsFor(purpose) { return (await this.of(doctor, 'doctor', 'grants')).grants.filter((one) => one.purpose === purpose); }
  fetch({ grant }, into) { return this.attemptOf(doctor, 'doctor', 'fetch', '--grant', grant, '--out', this.path(into), '--new'); }
}

// Notes in `calls` what the page asks its worker, what that answers, when, and how long it takes. `askWorker` makes a call
// of the test's own, which the page does not see.
export function watchWorker() {
  globalThis.calls = [];
  globalThis.Worker = class extends Worker {
    waiting = [];
    constructor(address) {
      super(address);
      this.addEventListener('message', (event) => {
        if ('progress' in event.data) return;
        const { call, done } = this.waiting.shift();
        if (done) (event.stopImmediatePropagation(), done(event.data));
        else calls.push({ ...event.data, content: null, name: call.name, end: performance.now(), ms: performance.now() - this.at });
        this.sendNext();
      });
    }
    sendNext() {
      this.at = performance.now();
      if (this.waiting[0]) super.postMessage(this.waiting[0].call);
    }
    enqueue(entry) {
      if (this.waiting.push(entry) === 1) this.sendNext();
    }
    postMessage(call) {
      globalThis.askWorker = (name, input) => new Promise((done) => this.enqueue({ call: { ...call, name, input, passphrase: undefined }, done }));
      this.enqueue({ call });
    }
  };
}

export async function openPhone(net, more = {}) {
  const phone = await openBrowser({ profile: net.path('phone'), locale: 'en-GB', viewport: { width: 360, height: 740 }, reducedMotion: 'reduce', ...more });
  phone.setDefaultTimeout(scaled());
  await phone.addInitScript(watchWorker);
  return phone;
}

// A patient at one tab of her phone's browser.
export class Tab extends Person {
  passphrase = 'seven herons 七只苍鹭';

  static async open(net, phone, wrong, link = `${net.origin}/wallet`) {
    const tab = new Tab(await phone.newPage(), wrong, net.origin);
    Object.assign(tab, { net, tools: await phone.newCDPSession(tab.page) });
    tab.another = (to) => Tab.open(net, phone, wrong, to);
    if ((await tab.page.evaluate(() => navigator.language)) === 'zh-CN') tab.words = chinese;
    await tab.page.goto(link);
    return tab;
  }

  // Goes through the whole first run. The tab then has the recovery `code`, and the file of the patient's `card`.
  static async enrol(net, phone, wrong, link) {
    const tab = await Tab.open(net, phone, wrong, link ?? (await net.of('h1', 'hospital', 'invite', '--role', 'patient')).link);
    await tab.choosePassword();
    return Object.assign(tab, { code: await tab.writeCodeDown(), card: await tab.showCard() });
  }

  async firstCall(name) {
    return (await this.page.waitForFunction((wanted) => calls.find((one) => one.name === wanted), name)).jsonValue();
  }
  async lastCall(name) {
    return (await this.page.waitForFunction((wanted) => calls.findLast((one) => one.name === wanted), name)).jsonValue();
  }
  heading(name) { return this.page.getByRole('heading', { level: 1, name: this.reads(name) }); }
  isOpen() { return this.page.getByRole('navigation').first().waitFor(); }
  async choosePassword(button = 'Get started') {
    await this.page.locator('input[type=password]').fill(this.passphrase);
    await this.press(button);
  }
  async unlock(passphrase = this.passphrase) {
    await this.fill('Your password', passphrase);
    await this.press('Unlock');
  }
  async reopen() {
    await this.page.goto(`${this.origin}/wallet/`);
    await this.unlock();
    await this.isOpen();
  }
  async confirmCode() {
    const code = await this.page.locator('.paper-card code').innerText();
    await this.press('I have kept it');
    await this.fill('Its last 8 characters', code.slice(-9));
    return code;
  }
  async skipNotifications() {
    await this.heading('Notifications').waitFor();
    await this.button('Not now').or(this.button('Continue')).click(); // the latter where the hospital offers none
  }
  async finishSetup(aboutCard = 'Not now') {
    await this.press(aboutCard);
    await this.skipNotifications();
    await this.isOpen();
  }
  async writeCodeDown(aboutCard) {
    const code = await this.confirmCode();
    await this.finishSetup(aboutCard);
    return code;
  }
  // Leads to the question whether the old phone was lost.
  async enterCode(code) {
    await this.fill('The recovery code', code);
    await this.choosePassword('Bring everything back');
  }
  async keepOtherDevices() {
    await this.press('No, keep my other devices');
    await this.isOpen();
  }
  async recover(code, way = 'I have a recovery code') {
    await this.press(way);
    await this.enterCode(code);
    await this.keepOtherDevices();
  }
  // Returns a file with what her card's QR code has.
  async showCard() {
    const { card_code: code } = (await this.lastCall('status')).report;
    return this.net.file(`card-${code.slice(-16)}`, Buffer.from(code, 'hex'));
  }
  async answer(title) {
    await this.follow('Answer');
    await this.press('Choose records');
    await this.page.getByRole('checkbox', { name: title }).check();
    await this.press('Share these records');
  }
  crash() { return Promise.race([this.page.waitForEvent('crash'), this.tools.send('Page.crash').catch(() => {})]); }
  wipe() { return this.tools.send('Storage.clearDataForOrigin', { origin: this.origin, storageTypes: 'file_systems' }); }
}
