// Runs `caduceus try`, and uses its apps in a browser as a reader of the manual would. The scripts that take the manual's pictures share it.
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { caveatsOn } from '../test/e2e/pages/caveats.mjs';
import { scaled, until } from './devnet/patience.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));

const phone = { width: 390, height: 780 };
export const desktop = { width: 1200, height: 800 };
export const screens = {
  'start page': desktop,
  'phone app': phone,
  "doctor's app": desktop,
  'admin console': desktop,
  'chain explorer': phone,
};

export const escaped = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Does what a reader of the manual does. Where several controls have the same name, it takes the first. */
export class Reader {
  #context;
  #pictures; // the folder for pictures; without one, none are saved
  #pages = new Map();
  #page;
  #downloads = []; // the files that were saved, and not yet dropped anywhere
  #subject; // what was last seen or chosen, which a picture shows

  constructor(context, pictures) {
    this.#context = context;
    this.#pictures = pictures;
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
    if (!this.#pictures) return;
    await this.#page.mouse.move(0, 0);
    await sleep(3000); // lets the page finish refreshing
    await this.#page.evaluate(() => scrollTo(0, 0));
    const isPhone = this.#page.viewportSize().width === phone.width;
    if (isPhone && (await this.#subject.isVisible())) await this.#subject.evaluate(revealAboveTabs);
    const png = await this.#page.screenshot({ animations: 'disabled' });
    writeFileSync(join(this.#pictures, file), await this.#page.evaluate(toWebp, png.toString('base64')), 'base64');
  }

  async describeScreen() {
    return this.#page?.locator('body').ariaSnapshot();
  }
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

/** Runs the program while `visit` uses its start page. Like a newcomer, that does not wait for the story. */
export async function duringDemo(program, command, port, visit) {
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
