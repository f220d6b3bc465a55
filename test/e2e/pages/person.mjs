// Somebody at a browser: presses what people press, and notices what is wrong with any page.
import { readFileSync } from 'node:fs';
import { scaled } from '../../../tools/devnet/patience.mjs';
import { jargonOn } from './jargon.mjs';
import { translationOf } from './translations.mjs';

const axe = readFileSync(new URL('../../../web/node_modules/axe-core/axe.min.js', import.meta.url), 'utf8');
// What the tests look for, as a page in Chinese has it. What people wrote is the same in every language.
const chinese = JSON.parse(readFileSync(new URL('chinese.json', import.meta.url), 'utf8'));

// What strangers may write. None of it becomes an element, a formula, or changes what stands around it.
export const markup = '<img src=x onerror=alert(1)>';
export const formula = '=1+1';
export const rightToLeft = 'مرحبا \u202Eevil';
export const long = `${markup} ${formula} ${rightToLeft} `.padEnd(4000, 'W');

export class Person {
  // `wrong` gets what no page may do. `width` is a phone's by default.
  static async open(browser, link, wrong, { width = 360, ...more } = {}) {
    const context = await browser.newContext({ locale: 'en-GB', viewport: { width, height: 740 }, reducedMotion: 'reduce', ...more });
    context.setDefaultTimeout(scaled());
    const person = new Person(await context.newPage(), wrong, new URL(link).origin);
    person.words = more.locale === 'zh-CN' ? chinese : {};
    person.another = (elsewhere) => Person.open(browser, elsewhere, wrong, { width, ...more }); // with such a screen and language
    await person.page.goto(link);
    return person;
  }

  constructor(page, wrong, origin) {
    Object.assign(this, { page, origin });
    this.note = (what) => wrong.push(`${page.url().slice(origin.length)}: ${what}`);
    page.on('dialog', (dialog) => {
      this.note(`a dialog: ${dialog.message()}`);
      return dialog.dismiss();
    });
    page.on('pageerror', (error) => this.note(error.stack));
    page.on('console', (message) => /Content Security Policy/.test(message.text()) && this.note(message.text()));
    page.on('request', (request) => /^https?:/.test(request.url()) && !request.url().startsWith(`${origin}/`) && this.note(`it asks ${request.url()}`));
  }

  reads(english) { return this.words?.[english] ?? (this.words?.Home && translationOf(english)) ?? english; }
  go(...path) { return this.page.goto(`${this.origin}/#/${path.map(encodeURIComponent).join('/')}`); }
  // A click returns before the app has changed the page, so this waits until the tab is the current one.
  async to(tab) {
    const link = this.link(tab === 'Emergency' && this.words?.Home ? '紧急访问' : tab, this.page.getByRole('navigation')); // a patient's
    await link.click();
    await link.and(this.page.locator('[aria-current]')).waitFor();
  }
  account(entry) { return this.to('Account').then(() => this.page.locator(`main .menu:has([href$="/devices"]) a[href$="/account/${entry}"]`).click()); }
  button(name, within = this.page) { return within.getByRole('button', { name: this.reads(name) }); }
  link(name, within = this.page) { return within.getByRole('link', { name: this.reads(name) }); }
  field(name) { return this.page.getByLabel(this.reads(name)); }
  press(name) { return this.button(name).first().click(); }
  confirm(name) { return this.button(name, this.page.getByRole('dialog')).click(); }
  follow(name) { return this.link(name).first().click(); }
  unfold(text) { return this.page.locator('summary', { hasText: this.reads(text) }).click(); }
  fill(name, text) { return this.field(name).first().fill(text); }

  // Waits until this stands on the page, without a press or a reload.
  sees(text) { return this.page.locator('main').getByText(this.reads(text)).first().waitFor(); }
  seesNoMore(text) { return this.page.locator('main').getByText(this.reads(text)).first().waitFor({ state: 'detached' }); }
  async saves(press) {
    const [download] = await Promise.all([this.page.waitForEvent('download'), press()]);
    return { name: download.suggestedFilename(), path: await download.path() };
  }

  // Returns the report with which the program answers the page's next call of this operation.
  async reportOf(operation, press) {
    const [response] = await Promise.all([this.page.waitForResponse((one) => one.url().endsWith(`/${operation}`)), press()]);
    if (!response.ok()) throw new Error(`${operation}: ${await response.text()}`);
    return (await response.json()).report;
  }

  // Goes there as somebody does who has no mouse.
  async tabTo(target) {
    for (let presses = 0; presses < 150; ++presses) {
      if (await target.evaluate((element) => element === document.activeElement)) return;
      await this.page.keyboard.press('Tab');
    }
    throw new Error(`no way by keyboard to ${target}`);
  }
  async type(target, key) {
    await this.tabTo(target);
    await this.page.keyboard.press(key);
  }

  // Looks at the page as it is printed.
  async lookOnPaper(text) {
    await this.page.emulateMedia({ media: 'print' });
    await this.sees(text);
    if (await this.page.evaluate(() => document.documentElement.scrollWidth > innerWidth)) this.note('it is wider than the paper');
    await this.page.emulateMedia({ media: null });
  }

  // Holds the page against the rules for all pages, when it has what it waits for.
  async look() {
    const { page } = this;
    // An address that was just followed is drawn by the second frame.
    await page.evaluate(() => new Promise((done) => requestAnimationFrame(() => requestAnimationFrame(done))));
    await page.locator('main h1').first().waitFor();
    await page.locator('main .loading').first().waitFor({ state: 'detached' });
    if (!(await page.evaluate(() => 'axe' in globalThis))) await page.evaluate(axe);
    const found = await page.evaluate(async () => {
      const { violations } = await globalThis.axe.run({ resultTypes: ['violations'] });
      const root = document.documentElement;
      return {
        violations: violations.map(({ id, nodes }) => `${id}: ${nodes.map(({ html }) => html.slice(0, 200)).join(' ')}`),
        tooWide: root.scrollWidth - root.clientWidth,
        strangers: document.querySelectorAll('[src=x], [onerror]').length,
      };
    });
    for (const violation of found.violations) this.note(violation);
    for (const jargon of await jargonOn(page)) this.note(jargon);
    if (found.tooWide > 0) this.note(`it is wider than the screen by ${found.tooWide} pixels`);
    if (found.strangers > 0) this.note('what somebody wrote became an element');
  }
}
