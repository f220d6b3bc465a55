// Follows docs/start/tour.md in Chromium, and makes its pictures. It fails if a step cannot be done as written, if a screen has an amber or red
// caveat, or if `caduceus try` does not print what README.md quotes.
//   node tools/screenshots.mjs [BUILD] [--check]    --check adds a second run, and saves pictures only to $PICTURES
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { caveatsOn } from '../test/e2e/pages/caveats.mjs';
import { openBrowser } from '../web/test/browser.mjs';
import { scaled, until } from './devnet/patience.mjs';
import { portsOfMyOwn } from './devnet/ports.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const { values: options, positionals } = parseArgs({ options: { check: { type: 'boolean' } }, allowPositionals: true });
const program = resolve(positionals[0] ?? join(root, 'build/release'), 'caduceus');
const pictures = options.check ? process.env.PICTURES : join(root, 'docs/start');
const defaultPort = 7700;

const phone = { width: 390, height: 780 };
const desktop = { width: 1200, height: 800 };
const screens = { 'start page': desktop, 'phone app': phone, "doctor's app": desktop, 'admin console': desktop, 'chain explorer': phone };

const escaped = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Does what a reader of the tour does. Where several controls have the same name, it takes the first. */
class Reader {
  #context;
  #pages = new Map();
  #page;
  #downloads = []; // the files that were saved, and not yet dropped anywhere
  #subject; // what was last seen or chosen, which a picture shows

  constructor(context) {
    this.#context = context;
    context.setDefaultTimeout(scaled());
    context.on('page', (page) => page.on('download', (download) => this.#downloads.push(download)));
  }

  async open(link) {
    this.#page = await this.#context.newPage();
    this.#pages.set('start page', this.#page);
    await this.#page.goto(link);
  }

  async openApp(app, label = `Open the ${app}`) {
    const [page] = await Promise.all([this.#context.waitForEvent('page'), this.choose(label)]);
    await page.setViewportSize(screens[app]);
    this.#pages.set(app, page);
  }

  switchTo(app) {
    this.#page = this.#pages.get(app);
  }

  async chooseInChart(label) {
    await this.choose(label, this.#page.locator('.patient-chart'));
  }

  async choose(label, within = this.#page) {
    const name = new RegExp(`^${escaped(label)}(?!\\w)`);
    const controls = ['link', 'button', 'checkbox', 'radio'].map((role) => within.getByRole(role, { name }));
    const anyControl = controls.reduce((all, one) => all.or(one), within.locator('summary', { hasText: name }));
    this.#subject = anyControl.first();
    await this.#subject.waitFor();
    await this.#checkHealthy();
    await this.#subject.click();
  }

  /** The network is healthy, so a caveat may last only while something is loading. */
  async #checkHealthy() {
    let caveats = [];
    const isHealthy = async () => {
      const isLoading = await this.#page.locator('.loading').first().isVisible();
      caveats = await caveatsOn(this.#page);
      return !isLoading && caveats.length === 0;
    };
    await until('the screen has loaded without a caveat', isHealthy).catch((cause) => {
      throw new Error(`caveats: ${JSON.stringify(caveats)}`, { cause });
    });
  }

  async type(text, label) {
    await this.#page.getByLabel(label).fill(text);
  }

  async dropFile(file, label) {
    await this.#page.getByLabel(label).setInputFiles(join(root, file));
  }

  async dropSavedFiles(which, label) {
    await until(which, () => this.#downloads.length === (which.startsWith('both') ? 2 : 1));
    const fileOf = async (one) => ({ name: one.suggestedFilename(), mimeType: '', buffer: readFileSync(await one.path()) });
    await this.#page.getByLabel(label).setInputFiles(await Promise.all(this.#downloads.splice(0).map(fileOf)));
  }

  async see(text) {
    this.#subject = this.#page.getByText(text).filter({ visible: true }).first();
    await this.#subject.waitFor();
  }

  async takePicture(file) {
    await this.#checkHealthy();
    if (!pictures) return;
    await this.#page.mouse.move(0, 0);
    await sleep(3000); // lets the page finish refreshing
    await this.#page.evaluate(() => scrollTo(0, 0));
    const isPhone = this.#page.viewportSize().width === phone.width;
    if (isPhone && (await this.#subject.isVisible())) await this.#subject.evaluate(revealAboveTabs);
    const png = await this.#page.screenshot({ animations: 'disabled' });
    writeFileSync(join(pictures, file), await this.#page.evaluate(toWebp, png.toString('base64')), 'base64');
  }

  async describeScreen() {
    return this.#page?.locator('body').ariaSnapshot();
  }
}

// The phrases that count in a numbered step, and the Reader's method for each.
const phrases = [
  [new RegExp(`^[IO]n the (${Object.keys(screens).join('|')})`), 'switchTo'],
  [/^Type `(.+?)` into \*\*(.+?)\*\*/, 'type'],
  [new RegExp(`^\\*\\*Open the (${Object.keys(screens).join('|')})\\*\\*`), 'openApp'],
  [/^drop a file of your own, or `(.+?)`, on \*\*(.+?)\*\*/, 'dropFile'],
  [/^drop (the saved file|both saved files) on \*\*(.+?)\*\*/, 'dropSavedFiles'],
  [/^\*\*([^*]+)\*\* in the chart/, 'chooseInChart'],
  [/^\*\*(.+?)\*\*/, 'choose'],
  [/^“(.+?)”/, 'see'],
  [/^<img src="(.+?)".*/, 'takePicture'],
];

function actionsOf(step) {
  const actions = [];
  for (let rest = step.replace(/\s+/g, ' '); rest; ) {
    const [pattern, method] = phrases.find(([one]) => one.test(rest)) ?? [/./];
    const [matched, ...args] = pattern.exec(rest);
    if (method) actions.push({ method, args });
    rest = rest.slice(matched.length);
  }
  assert(actions.length > 1, `nothing to do or see in: ${step}`);
  assert.equal(actions.at(-1).method, 'takePicture', `no picture for: ${step}`);
  return actions;
}

/** Runs in the browser. Leaves the page at its heading if the element shows there. */
function revealAboveTabs(element) {
  const tabsHeight = 60;
  if (element.getBoundingClientRect().bottom > innerHeight - tabsHeight) element.scrollIntoView({ block: 'center' });
}

/** Runs in the browser. Both pictures are in base64. */
async function toWebp(png) {
  const bitmap = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (one) => one.charCodeAt(0))]));
  const canvas = Object.assign(document.createElement('canvas'), { width: bitmap.width, height: bitmap.height });
  canvas.getContext('2d').drawImage(bitmap, 0, 0);
  return canvas.toDataURL('image/webp', 0.7).split(',')[1];
}

/** In the README's quotation, … stands for any text within a line. */
function checkReadme(output, port) {
  const [, quoted] = /```text\n([^`]+)```/.exec(readFileSync(join(root, 'README.md'), 'utf8'));
  const expected = quoted.replace(/(?<=127\.0\.0\.1:)\d+/g, (shown) => Number(shown) - defaultPort + port);
  assert.match(output, new RegExp(escaped(expected).replaceAll('…', '.*')));
}

async function follow(tour, reader) {
  for (const step of tour.match(/^\d+\. .*(\n +\S.*)*/gm)) {
    try {
      for (const { method, args } of actionsOf(step)) await reader[method](...args);
    } catch (cause) {
      throw new Error(`docs/start/tour.md: ${step}\n${await reader.describeScreen()}`, { cause });
    }
    console.log(`ok      ${step}`);
  }
}

/** Runs the program while `visit` uses its start page. Like a newcomer, that does not wait for the story. */
async function duringDemo(command, port, visit) {
  const network = spawn(program, [...command.split(' '), '--port', String(port)], { stdio: ['ignore', 'pipe', 'inherit'] });
  const ended = once(network, 'exit');
  let output = '';
  network.stdout.setEncoding('utf8').on('data', (text) => {
    output += text;
  });
  try {
    const hasLinks = () => {
      assert.equal(network.exitCode ?? network.signalCode, null, `caduceus try ended:\n${output}`);
      return output.includes('Ctrl-C');
    };
    await until('the links', hasLinks, { patience: 600_000 }); // The program first sets up a whole network.
    await visit(output.match(/http:\S+/g).at(-1), output);
  } finally {
    network.kill('SIGINT');
    await ended;
  }
}

/** The browser still has the first run's patient, whose network is gone. */
async function returnInChinese(reader, link) {
  try {
    await reader.open(link);
    await reader.choose('中文');
    for (const result of ['血钾', '血红蛋白']) {
      reader.switchTo('start page');
      await reader.openApp('phone app', '打开手机应用');
      await reader.choose('发送检验结果');
      reader.switchTo('phone app');
      await reader.see('王秀英');
      if (result === '血钾') await reader.choose('中文');
      await reader.choose('健康');
      await reader.choose('全部病历');
      await reader.see(result);
    }
  } catch (cause) {
    throw new Error(await reader.describeScreen(), { cause });
  }
  console.log('ok      a second run, in Chinese, replaces the patient on the phone, which also opens twice');
}

const tour = readFileSync(join(root, 'docs/start/tour.md'), 'utf8');
const [, command] = /^ {4}caduceus (.+)$/m.exec(tour);
const port = portsOfMyOwn();
const browser = await openBrowser();
try {
  const reader = new Reader(await browser.newContext({ locale: 'en-GB', viewport: desktop }));
  await duringDemo(command, port, async (link, output) => {
    checkReadme(output, port);
    await reader.open(link);
    await follow(tour, reader);
  });
  if (options.check) await duringDemo('try --lang zh', port, (link) => returnInChinese(reader, link));
} finally {
  await browser.close();
}
