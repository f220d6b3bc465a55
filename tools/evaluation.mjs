// @ts-check
// Measures the data of docs/paper/evaluation.md, keeps it beside that page, and makes the page's pictures and tables from it.
//   node tools/evaluation.mjs BUILD [crypto] [messages] [selfish]    measures these parts, or all, and draws (./dev bench evaluation)
//   node tools/evaluation.mjs --draw                                 draws from the data that is there
//   node tools/evaluation.mjs --check                                fails if drawing would change a file
import { execFileSync } from 'node:child_process';
import { readFileSync, writeFileSync } from 'node:fs';
import { cpus, loadavg } from 'node:os';
import { join } from 'node:path';
import { barChart, formatNumber, linePlot } from './plot.mjs';

/** @typedef {import('./plot.mjs').Label} Label */
/** @typedef {Record<string, string | number>} Row */

/** @param {string} name */
const inDocs = (name) => new URL(`../docs/paper/${name}`, import.meta.url);
/** @param {string} name */
const read = (name) => readFileSync(inDocs(name), 'utf8');
/** @param {string} lines @returns {Row[]} */
const parseJsonLines = (lines) =>
  lines
    .trim()
    .split('\n')
    .map((line) => JSON.parse(line));
/** @param {Row[]} rows */
const jsonLines = (rows) => rows.map((row) => `${JSON.stringify(row)}\n`).join('');

/** @param {string} lines @returns {Row[]} */
function parseCsv(lines) {
  const [names, ...rows] = lines
    .trim()
    .split('\n')
    .map((line) => line.split(','));
  return rows.map((row) => Object.fromEntries(row.map((value, i) => [names[i], Number.isNaN(Number(value)) ? value : Number(value)])));
}

/** Each part runs caduceus-lab, and replaces its data file once all runs have succeeded.
 * @type {Record<string, (lab: (...args: string[]) => string) => void>} */
const measurements = {
  crypto(lab) {
    const rows = ['taka.', '.verify.1'].flatMap((filter) => parseJsonLines(lab('bench', 'crypto', '--json', '--filter', filter)));
    const machine = { name: 'machine', processor: cpus()[0].model, cores: cpus().length, load: Math.round(loadavg()[1]) };
    writeFileSync(inDocs('crypto.jsonl'), jsonLines([machine, ...rows]));
  },
  messages(lab) {
    const rows = ['linear', 'all'].flatMap((votes) =>
      parseJsonLines(lab('sim', 'messages', '--json', '--seeds', '1', '--votes', votes)).map((row) => ({ votes, ...row })),
    );
    writeFileSync(inDocs('messages.jsonl'), jsonLines(rows));
  },
  selfish(lab) {
    writeFileSync(inDocs('selfish.csv'), lab('bench', 'selfish', '--csv'));
  },
};

/** Returns the first row that has the wanted fields. @param {Row[]} rows @param {Row} wanted */
function find(rows, wanted) {
  const row = rows.find((one) => Object.entries(wanted).every(([key, value]) => one[key] === value));
  if (!row) throw new Error(`The data has no row with ${JSON.stringify(wanted)}.`);
  return row;
}

/** Returns a table in Markdown, whose columns after the first are numbers. @param {string[]} heading @param {string[][]} rows */
function table(heading, rows) {
  const line = (/** @type {string[]} */ cells) => `| ${cells.join(' | ')} |`;
  return [line(heading), `|---|${'--:|'.repeat(heading.length - 1)}`, ...rows.map(line)].join('\n');
}

const colours = { baseline: '#888888', published: '#d55e00', ours: '#0072b2', variant: '#56b4e9' };

/** @typedef {{ pictures: Record<string, string>, passages: Record<string, string> }} Drawn A passage is a marked part of the page. */

/** @param {Row[]} rows @returns {Drawn} */
function drawSelfishMining(rows) {
  /** @param {string} rules @param {number} ratio @param {number} alpha @param {string} [means] */
  const cell = (rules, ratio, alpha, means = 'work') => find(rows, { rules, sblocks_an_mblock: ratio, means, gamma: 0.5, alpha });
  const alphas = [0.1, 0.15, 0.2, 0.25, 0.3, 0.35, 0.4, 0.45, 0.47];
  /** @type {{ label: Label, colour: string, rules: string, ratio: number }[]} */
  const compared = [
    { label: ['Proof of work without SUP', '无 SUP 监管'], colour: colours.baseline, rules: 'none', ratio: 0 },
    { label: ['The published branch rules', '论文的分支规则'], colour: colours.published, rules: 'published', ratio: 30 },
    { label: ['Caduceus', '本项目的规则'], colour: colours.ours, rules: 'fresh k=0', ratio: 30 },
  ];
  const plot = linePlot(
    ['What a selfish miner earns', '自私矿工的收益'],
    { label: ['Share of the hash power, %', '算力占比'], ticks: [10, 20, 30, 40, 50] },
    { label: ['Share of the blocks, %', '区块占比'], ticks: [0, 20, 40, 60, 80, 100] },
    [
      ...compared.map((one) => ({ ...one, points: alphas.map((a) => [100 * a, 100 * Number(cell(one.rules, one.ratio, a).share)]) })),
      { label: ['A fair share', '公平份额'], colour: '#222222', isDashed: true, points: [10, 50].map((share) => [share, share]) },
    ],
  );
  const atForty = compared.map(({ label, rules, ratio }) => {
    const { share, error } = cell(rules, ratio, 0.4);
    const deepest = Math.max(...alphas.map((alpha) => Number(cell(rules, ratio, alpha).deepest)));
    return [label[0], `${formatNumber(100 * Number(share), 1)} ± ${formatNumber(100 * Number(error), 1)} %`, `${deepest}`];
  });
  /** @type {[name: string, rules: string, ratio: number, means?: string][]} */
  const variants = [
    ['no SUP', 'none', 0],
    ['published', 'published', 1],
    ['published', 'published', 5],
    ['published', 'published', 30],
    ['raw work, k = 0', 'raw k=0', 30],
    ['raw work, k = 1', 'raw k=1', 30],
    ['raw work, k = 6', 'raw k=6', 30],
    ['fresh work, k = 0', 'fresh k=0', 1],
    ['fresh work, k = 0', 'fresh k=0', 5],
    ['**fresh work, k = 0 (Caduceus)**', 'fresh k=0', 30],
    ['— and one hospital of four colludes', 'fresh k=0', 30, 'lying leader'],
    ['— and one receives honest blocks late', 'fresh k=0', 30, 'eclipse'],
    ['— and SUP is down a fifth of the time', 'fresh k=0', 30, 'outage'],
    ['fresh work, k = 6', 'fresh k=6', 30],
  ];
  const shown = alphas.filter((alpha) => alpha >= 0.25);
  const signed = (/** @type {number} */ points) => `${points < 0 ? '−' : '+'}${formatNumber(Math.abs(points), 1)}`;
  const excess = variants.map(([name, rules, ratio, means]) => [
    name,
    `${ratio || '–'}`,
    ...shown.map((alpha) => signed(Number(cell(rules, ratio, alpha, means).excess_points))),
  ]);
  return {
    pictures: { 'selfish.svg': plot },
    passages: {
      selfish: table(['Rules', 'Blocks of a miner with 40 % of the hash power', 'Deepest reorganisation at any power'], atForty),
      excess: table(['Rules', 'Ratio', ...shown.map((alpha) => `α = ${alpha.toFixed(2)}`)], excess),
    },
  };
}

/** @param {Row[]} rows @returns {Drawn} */
function drawSharing(rows) {
  /** @type {{ label: Label, colour: string, prefix: string }[]} */
  const schemes = [
    {
      label: ['Published, as reimplemented on BLS12-381', '论文方案（在 BLS12-381 上复现）'],
      colour: colours.published,
      prefix: 'taka.published',
    },
    { label: ['Caduceus', '本项目'], colour: colours.ours, prefix: 'taka' },
  ];
  const series = (/** @type {(row: Row) => number} */ figureOf) =>
    schemes.map((scheme) => {
      const values = ['patient', 'doctor', 'hospital'].map((party) => figureOf(find(rows, { name: `${scheme.prefix}.${party}` })));
      return { ...scheme, values: [...values, values.reduce((sum, value) => sum + value)] };
    });
  /** @type {Label[]} */
  const parties = [
    ['Patient', '患者'],
    ['Doctor', '医生'],
    ['Hospital', '医院'],
    ['All three', '合计'],
  ];
  /** @type {Label[]} */
  const messages = [
    ['Grant', '授权'],
    ['Request', '请求'],
    ['Answer, less the record', '应答（不含病历）'],
    ['All three', '合计'],
  ];
  const recordSize = 4096;
  const milliseconds = series((row) => Number(row.us) / 1000);
  const bytes = series((row) => Number(row.bytes) - (String(row.name).endsWith('hospital') ? recordSize : 0));
  const total = (/** @type {number} */ records) => formatNumber(Number(find(rows, { name: `taka.share.${records}` }).us) / 1000);
  const { processor, cores, load } = find(rows, { name: 'machine' });
  return {
    pictures: {
      'sharing-time.svg': barChart(['Processor time to share one record, ms', '共享一份病历的计算开销（毫秒）'], parties, milliseconds, 2),
      'sharing-bytes.svg': barChart(['Bytes sent to share one record', '共享一份病历的通信开销（字节）'], messages, bytes, 0),
    },
    passages: {
      several: `With a list grant, patient, doctor and hospital together need ${total(10)} ms to share ten records, and ${total(256)} ms to share 256.`,
      machine: `The times on this page are from ${cores} cores of an ${processor}, at a load average of ${load}.`,
    },
  };
}

/** @param {Row[]} rows @returns {Drawn} */
function drawAggregation(rows) {
  const counts = [1, 10, 100, 1000, 10_000];
  /** @type {{ label: Label, colour: string, name: string }[]} */
  const ways = [
    { label: ['ECDSA P-256, one by one', '逐个验证'], colour: colours.baseline, name: 'ecdsa_p256.verify.N' },
    { label: ['Aggregate, signers not cached', '聚合签名，签名者未缓存'], colour: colours.variant, name: 'ibas.verify.N.cold' },
    { label: ['Aggregate, signers cached', '聚合签名，签名者已缓存'], colour: colours.ours, name: 'ibas.verify.N' },
  ];
  const row = (/** @type {string} */ name, /** @type {number} */ count) => find(rows, { name: name.replace('N', `${count}`) });
  const plot = linePlot(
    ['Verifying many signatures', '验证多个签名的开销'],
    { label: ['Signatures', '签名数量'], ticks: counts, isLogarithmic: true },
    { label: ['Processor time, ms', '耗时（毫秒）'], ticks: [0.01, 0.1, 1, 10, 100, 1000, 10_000], isLogarithmic: true },
    ways.map((way) => ({ ...way, points: counts.map((count) => [count, Number(row(way.name, count).us) / 1000]) })),
  );
  /** @param {string} title @param {string} name @param {(row: Row) => string} figureOf */
  const line = (title, name, figureOf) => [title, ...counts.map((count) => figureOf(row(name, count)))];
  const lines = [
    ...ways.map(({ label, name }) => line(`${label[0]}: ms`, name, ({ us }) => formatNumber(Number(us) / 1000, Number(us) < 100 ? 2 : 1))),
    line('ECDSA: bytes', 'ecdsa_p256.verify.N', ({ bytes }) => formatNumber(Number(bytes))),
    line('Aggregate: bytes', 'ibas.verify.N', ({ bytes }) => formatNumber(Number(bytes))),
  ];
  const heading = ['Signatures', ...counts.map((count) => formatNumber(count))];
  return { pictures: { 'aggregation.svg': plot }, passages: { aggregation: table(heading, lines) } };
}

/** @param {Row[]} rows @returns {Drawn} */
function drawMessages(rows) {
  const sizes = [4, 7, 16, 31, 64];
  const mostForAllToAll = 40; // A larger network is linear whatever was asked for.
  /** @param {string} votes @param {string} field @param {boolean} hasFaults @returns {number[][]} */
  const counts = (votes, field, hasFaults) =>
    sizes
      .filter((n) => votes === 'linear' || n <= mostForAllToAll)
      .map((n) => [n, Number(find(rows, { votes, replicas: n, depth: 3, down: hasFaults ? Math.floor((n - 1) / 3) : 0 })[field])]);
  const [pbft, linear, all] = [
    counts('linear', 'pbft', false),
    ...['linear', 'all'].map((votes) => counts(votes, 'messages_a_decision', false)),
  ];
  const plot = linePlot(
    ['Messages for one block of SUP', 'SUP 每个区块的共识消息数'],
    { label: ['Hospitals', '医院数量'], ticks: sizes, isLogarithmic: true },
    { label: ['Messages', '消息数'], ticks: [1, 10, 100, 1000, 10_000], isLogarithmic: true },
    [
      {
        label: ['Linear votes: published, and ours from 7 hospitals', '线性投票：论文方案，本项目 7 家起采用'],
        colour: colours.published,
        points: linear,
      },
      { label: ['All-to-all votes: ours below 7', '全员互发投票：本项目不足 7 家时采用'], colour: colours.variant, points: all },
      { label: ['PBFT, calculated', '按公式计算'], colour: '#222222', isDashed: true, points: pbft },
    ],
  );
  /** @param {string} title @param {number[][]} points */
  const line = (title, points) => [title, ...sizes.map((_, i) => (i < points.length ? formatNumber(points[i][1]) : '–'))];
  const lines = [
    line('Linear votes, as published', linear),
    line('— with f hospitals down', counts('linear', 'messages_a_decision', true)),
    line('All-to-all votes', all),
    line('— with f hospitals down', counts('all', 'messages_a_decision', true)),
    line('PBFT: 2n(n − 1)', pbft),
  ];
  return { pictures: { 'messages.svg': plot }, passages: { messages: table(['Hospitals', ...sizes.map(String)], lines) } };
}

/** Returns the pictures and the page, by their names in docs/. @returns {Record<string, string>} */
function draw() {
  const crypto = parseJsonLines(read('crypto.jsonl'));
  const drawn = [
    drawSelfishMining(parseCsv(read('selfish.csv'))),
    drawSharing(crypto),
    drawAggregation(crypto),
    drawMessages(parseJsonLines(read('messages.jsonl'))),
  ];
  let page = read('evaluation.md');
  for (const [name, passage] of drawn.flatMap(({ passages }) => Object.entries(passages))) {
    const marked = new RegExp(`(?<=<!-- generated: ${name} -->\n).*?(?=<!-- end -->)`, 's');
    if (!marked.test(page)) throw new Error(`docs/paper/evaluation.md has no passage "${name}".`);
    page = page.replace(marked, () => `\n${passage}\n\n`);
  }
  return Object.assign({ 'evaluation.md': page }, ...drawn.map(({ pictures }) => pictures));
}

/** @param {string} build @param {string[]} parts */
function measure(build, parts) {
  const lab = (/** @type {string[]} */ ...args) => {
    console.error(`caduceus-lab ${args.join(' ')}`);
    return execFileSync(join(build, 'caduceus-lab'), args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'inherit'] });
  };
  for (const part of parts.length > 0 ? parts : Object.keys(measurements)) measurements[part](lab);
}

const [first, ...parts] = process.argv.slice(2);
if (!first || parts.some((part) => !Object.hasOwn(measurements, part))) {
  console.error(`The parts of the evaluation are ${Object.keys(measurements).join(', ')}. See ./dev bench --help.`);
  process.exitCode = 2;
} else if (first === '--check') {
  const stale = Object.entries(draw()).filter(([name, content]) => content !== read(name));
  for (const [name] of stale) console.error(`docs/paper/${name} does not match its data. Run ./dev bench evaluation --draw.`);
  process.exitCode = stale.length > 0 ? 1 : 0;
} else {
  if (first !== '--draw') measure(first, parts);
  for (const [name, content] of Object.entries(draw())) writeFileSync(inDocs(name), content);
}
