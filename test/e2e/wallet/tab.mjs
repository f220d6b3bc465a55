// A patient at one tab of her phone's browser.
import { openBrowser } from '../../../web/test/browser.mjs';
import { Person } from '../pages/person.mjs';

// Notes in `calls` what the page asks its worker, what that answers, when, and how long it takes.
function watchWorker() {
  globalThis.calls = [];
  globalThis.Worker = class extends Worker {
    constructor(address) {
      super(address);
      this.addEventListener('message', ({ data }) => data.progress || calls.push({ ...data, content: null, name: this.name, end: performance.now(), ms: performance.now() - this.at }));
    }
    postMessage(call) {
      Object.assign(this, { name: call.name, at: performance.now() });
      super.postMessage(call);
    }
  };
}

export async function openPhone(net) {
  const phone = await openBrowser({ profile: net.path('phone'), locale: 'en-GB', viewport: { width: 360, height: 740 }, reducedMotion: 'reduce' });
  phone.setDefaultTimeout(60_000);
  await phone.addInitScript(watchWorker);
  return phone;
}

export class Tab extends Person {
  static async open(net, phone, wrong, link = `${net.origin}/wallet`) {
    const tab = new Tab(await phone.newPage(), wrong, net.origin);
    Object.assign(tab, { net, passphrase: 'seven herons 七只苍鹭', tools: await phone.newCDPSession(tab.page) });
    tab.another = (to) => Tab.open(net, phone, wrong, to);
    await tab.page.goto(link);
    return tab;
  }

  to(place) { return this.link(place, this.page.getByRole('navigation')).click(); }
  async firstCall(name) {
    return (await this.page.waitForFunction((wanted) => calls.find((one) => one.name === wanted), name)).jsonValue();
  }
  async lastCall(name) {
    return (await this.page.waitForFunction((wanted) => calls.findLast((one) => one.name === wanted), name)).jsonValue();
  }
  async choosePassphrase(button) {
    for (const field of ['A new passphrase', 'The same again']) await this.fill(field, this.passphrase);
    await this.press(button);
  }
  async unlock(passphrase = this.passphrase) {
    await this.fill('Your passphrase', passphrase);
    await this.press('Open');
  }
  async reopen() {
    await this.page.goto(`${this.origin}/wallet/`);
    await this.unlock();
    await this.sees('Who read your records');
  }
  async writeCodeDown() {
    const code = await this.page.locator('.paper-card code').innerText();
    await this.press('I have it on paper');
    return code;
  }
  async recover(code) {
    await this.press('I have a recovery code');
    await this.fill('The recovery code', code);
    await this.choosePassphrase('Bring everything back');
    await this.to('Who read');
  }
  // Returns a file with what her card's QR code has.
  async showCard() {
    const { card_code: code } = (await this.lastCall('status')).report;
    return this.net.file(`card-${code.slice(-16)}`, Buffer.from(code, 'hex'));
  }
  async answer(title) {
    await this.follow('Answer');
    await this.page.getByRole('checkbox', { name: title }).check();
    await this.press(/Let dr-okafor.* read 1 record/);
  }
  crash() { return Promise.race([this.page.waitForEvent('crash'), this.tools.send('Page.crash').catch(() => {})]); }
  wipe() { return this.tools.send('Storage.clearDataForOrigin', { origin: this.origin, storageTypes: 'file_systems' }); }
}
