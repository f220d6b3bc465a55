// Follows docs/tour.md in Chromium, and makes its pictures. It fails if a step cannot be done as written, or if `caduceus try` does not
// print what README.md quotes.
//   node tools/screenshots.mjs [BUILD] [--check]    --check leaves the pictures as they are
import assert from 'node:assert/strict';
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { openBrowser } from '../web/test/browser.mjs';
import { portsOfMyOwn } from './devnet/ports.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const { values: options, positionals } = parseArgs({ options: { check: { type: 'boolean' } }, allowPositionals: true });
const program = resolve(positionals[0] ?? join(root, 'build/release'), 'caduceus');
const storyTimeout = 300_000; // ms
const stepTimeout = 60_000; // ms
const defaultPort = 7700;

const phone = { viewport: { width: 390, height: 780 }, deviceScaleFactor: 1.5 };
const desktop = { viewport: { width: 1200, height: 800 } };
// In the order of the printed links.
const screens = { "patient's app": phone, "doctor's app": desktop, 'admin console': desktop, 'chain explorer': phone };

const escaped = (text) => text.replace(/[\\^$.*+?()[\]{}|]/g, '\\$&');

/** Does what a reader of the tour does. Where several controls have the same name, it takes the first. */
class Reader {
  #pages = new Map();
  #page;
  #download;
  #emergencyDirectory;

  constructor(emergencyDirectory) {
    this.#emergencyDirectory = emergencyDirectory;
  }

  async open(browser, links) {
    assert.equal(links.length, Object.keys(screens).length, 'the number of printed links');
    for (const [index, [app, screen]] of Object.entries(screens).entries()) {
      const page = await browser.newPage({ locale: 'en-GB', ...screen });
      page.setDefaultTimeout(stepTimeout);
      page.on('download', (download) => {
        this.#download = download;
      });
      await page.goto(links[index]);
      this.#pages.set(app, page);
    }
  }

  switchTo(app) {
    this.#page = this.#pages.get(app);
  }

  async choose(label) {
    const name = new RegExp(`^${escaped(label)}(?!\\w)`);
    const controls = ['link', 'button', 'checkbox', 'radio'].map((role) => this.#page.getByRole(role, { name }));
    const anyControl = controls.reduce((all, one) => all.or(one), this.#page.locator('summary', { hasText: name }));
    await anyControl.first().click();
  }

  async type(text, label) {
    await this.#page.getByLabel(label).fill(text);
  }

  async paste(file, label) {
    await this.type(readFileSync(join(this.#emergencyDirectory, file), 'utf8'), label);
  }

  async dropSavedFile(label) {
    await until('a saved file', stepTimeout, () => this.#download);
    await this.#page.getByLabel(label).setInputFiles(await this.#download.path());
  }

  async see(text) {
    await this.#page.getByText(text).filter({ visible: true }).first().waitFor();
  }

  async takePicture(file) {
    if (options.check) return;
    await this.#page.mouse.move(0, 0);
    await sleep(3000); // lets the page finish refreshing
    await this.#page.evaluate(() => scrollTo(0, 0));
    const png = await this.#page.screenshot({ animations: 'disabled' });
    writeFileSync(join(root, 'docs', file), await this.#page.evaluate(toWebp, png.toString('base64')), 'base64');
  }

  async describeScreen() {
    return this.#page?.locator('body').ariaSnapshot();
  }
}

// The phrases that count in a numbered step or a picture's line, and the Reader's method for each.
const phrases = [
  [new RegExp(`^In the (${Object.keys(screens).join('|')})`), 'switchTo'],
  [/^Type `(.+?)` into \*\*(.+?)\*\*/, 'type'],
  [/^Paste the text of `(.+?)` into \*\*(.+?)\*\*/, 'paste'],
  [/^drop the saved file on \*\*(.+?)\*\*/, 'dropSavedFile'],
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
  assert(actions.length > 0, `nothing to do or see in: ${step}`);
  return actions;
}

/** Runs in the browser. Both pictures are in base64. */
async function toWebp(png) {
  const bitmap = await createImageBitmap(new Blob([Uint8Array.from(atob(png), (one) => one.charCodeAt(0))]));
  const canvas = Object.assign(document.createElement('canvas'), { width: bitmap.width, height: bitmap.height });
  canvas.getContext('2d').drawImage(bitmap, 0, 0);
  return canvas.toDataURL('image/webp', 0.7).split(',')[1];
}

async function until(what, timeout, find) {
  for (const end = Date.now() + timeout; Date.now() < end; await sleep(100)) {
    const found = find();
    if (found) return found;
  }
  throw new Error(`timed out waiting for ${what}`);
}

/** In the README's quotation, … stands for any text within a line. */
function checkReadme(output, port) {
  const [, quoted] = /```text\n([^`]+)```/.exec(readFileSync(join(root, 'README.md'), 'utf8'));
  const expected = quoted.replace(/(?<=127\.0\.0\.1:)\d+/g, (shown) => Number(shown) - defaultPort + port);
  assert.match(output, new RegExp(escaped(expected).replaceAll('…', '.*')));
}

async function follow(tour, reader) {
  for (const step of tour.match(/^(\d+\. |<img ).*(\n +\S.*)*/gm)) {
    try {
      for (const { method, args } of actionsOf(step)) await reader[method](...args);
    } catch (cause) {
      throw new Error(`docs/tour.md: ${step}\n${await reader.describeScreen()}`, { cause });
    }
    console.log(`ok      ${step}`);
  }
}

const tour = readFileSync(join(root, 'docs/tour.md'), 'utf8');
const [, command] = /^ {4}caduceus (.+)$/m.exec(tour);
const port = portsOfMyOwn();
const network = spawn(program, [...command.split(' '), '--port', String(port)], { stdio: ['ignore', 'pipe', 'inherit'] });
const ended = once(network, 'exit');
let output = '';
network.stdout.setEncoding('utf8').on('data', (text) => {
  output += text;
});
let browser;
try {
  const [, emergencyDirectory] = await until('the end of the story', storyTimeout, () => {
    assert.equal(network.exitCode ?? network.signalCode, null, `caduceus try ended:\n${output}`);
    return / (\/.*\/emergency)\n/.exec(output);
  });
  checkReadme(output, port);
  browser = await openBrowser();
  const reader = new Reader(emergencyDirectory);
  await reader.open(browser, output.match(/http:\S+/g));
  await follow(tour, reader);
} finally {
  network.kill('SIGINT');
  await Promise.all([ended, browser?.close()]);
}
