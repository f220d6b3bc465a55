// Follows docs/start/tour.md in Chromium, and makes its pictures. It fails if a step cannot be done as written, if a screen has an amber or red
// caveat, or if `caduceus try` does not print what the tour and the README quote.
//   node tools/screenshots.mjs [BUILD] [--check]    --check adds a second run, and saves pictures only to $PICTURES
//   node tools/screenshots.mjs [BUILD] [--check] --lang zh    follows docs/start/tour.zh.md instead, with no second run
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { parseArgs } from 'node:util';
import { openBrowser } from '../web/test/browser.mjs';
import { desktop, duringDemo, escaped, Reader, screens } from './demo_reader.mjs';
import { portsOfMyOwn } from './devnet/ports.mjs';

const root = fileURLToPath(new URL('..', import.meta.url));
const { values: options, positionals } = parseArgs({
  options: { check: { type: 'boolean' }, lang: { type: 'string', default: 'en' } },
  allowPositionals: true,
});
const edition = {
  en: { tour: 'docs/start/tour.md', readme: 'README.md', locale: 'en-GB' },
  zh: { tour: 'docs/start/tour.zh.md', readme: 'README.zh-CN.md', locale: 'zh-CN' },
}[options.lang];
assert(edition, '--lang is en or zh');
const program = resolve(positionals[0] ?? join(root, 'build/release'), 'caduceus');
const pictures = options.check ? process.env.PICTURES : join(root, 'docs/start');
const defaultPort = 7700;

const screensInChinese = {
  起始页: 'start page',
  手机应用: 'phone app',
  医生应用: "doctor's app",
  管理控制台: 'admin console',
  区块链浏览器: 'chain explorer',
};
const anyScreenInChinese = Object.keys(screensInChinese).join('|');

// The phrases that count in a numbered step, and the Reader's method for each. A function rearranges what a phrase has matched.
const phrases = [
  [new RegExp(`^在(${anyScreenInChinese})`), 'switchTo', (app) => [screensInChinese[app]]],
  [/^把 `(.+?)` 填入\*\*(.+?)\*\*/, 'type'],
  [new RegExp(`^\\*\\*打开(${anyScreenInChinese})\\*\\*`), 'openApp', (app) => [screensInChinese[app], `打开${app}`]],
  [/^把您自己的文件或示例 `(.+?)` 拖到\*\*(.+?)\*\*/, 'dropFile'],
  [/^把保存的(两个)?文件拖到\*\*(.+?)\*\*/, 'dropSavedFiles', (both, label) => [both ? 'both saved files' : 'the saved file', label]],
  [/^患者页面上的\*\*(.+?)\*\*/, 'chooseInChart'],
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
    const [pattern, method, rearrange] = phrases.find(([one]) => one.test(rest)) ?? [/./];
    const [matched, ...args] = pattern.exec(rest);
    if (method) actions.push({ method, args: rearrange?.(...args) ?? args });
    rest = rest.slice(matched.length);
  }
  assert(actions.length > 1, `nothing to do or see in: ${step}`);
  assert.equal(actions.at(-1).method, 'takePicture', `no picture for: ${step}`);
  return actions;
}

/** In a page's quotation, … stands for any text within a line. */
function checkQuotation(page, output, port) {
  const [, quoted] = /```text\n([^`]+)```/.exec(readFileSync(join(root, page), 'utf8'));
  const expected = quoted.replace(/(?<=127\.0\.0\.1:)\d+/g, (shown) => Number(shown) - defaultPort + port);
  assert.match(output, new RegExp(escaped(expected).replaceAll('…', '.*')));
}

async function follow(tour, reader) {
  for (const step of tour.match(/^\d+\. .*(\n +\S.*)*/gm)) {
    try {
      for (const { method, args } of actionsOf(step)) await reader[method](...args);
    } catch (cause) {
      throw new Error(`${edition.tour}: ${step}\n${await reader.describeScreen()}`, { cause });
    }
    console.log(`ok      ${step}`);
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

const tour = readFileSync(join(root, edition.tour), 'utf8');
const [, command] = /^ {4}caduceus (.+)$/m.exec(tour);
const port = portsOfMyOwn();
const browser = await openBrowser();
try {
  const reader = new Reader(await browser.newContext({ locale: edition.locale, viewport: desktop }), pictures);
  await duringDemo(program, command, port, async (link, output) => {
    for (const page of [edition.readme, edition.tour]) checkQuotation(page, output, port);
    await reader.open(link);
    await follow(tour, reader);
  });
  if (options.check && options.lang === 'en') await duringDemo(program, 'try --lang zh', port, (link) => returnInChinese(reader, link));
} finally {
  await browser.close();
}
