// Docs, comments and messages name files, folders, pages and their headings. Each of these exists, spelled as it is on disk, and no two names
// in the repository differ by case alone, since some disks take them for one.
//   node tools/path_check.mjs              checks this repository
//   node tools/path_check.mjs --self-test  plants names of nothing and sees each found
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join, posix, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';

const unread = new Set(['build', 'node_modules', '.git', '.devnet', '.demo']);
const plants = /^tools\/\w+_check\.mjs$/;  // what is not there, to see it found
// Only the package has these pages (packaging/collect_docs.mjs). A text may name them, but a link to one would be dead in the repository.
const generated = ['docs/reference/command-reference.md', 'docs/reference/requests.md'];
const isText = (path) => /(\.(h|cpp|mjs|js|ts|json|md|pml|txt|cmake|sh|py|supp|service|1)|^dev|\/[^.]+)$/.test(path) && !plants.test(path);

// From the root, or from src as #include has it. NAME, X and * stand for anything, {a,b} for either.
const named = new RegExp('(?<![\\w./@$}~-])(?:(?:\\.ci|bench|cmake|docs|examples|lab|packaging|src|test|tools|web)/[\\w.@*{},/-]*[\\w*}]'
  + '|(?:app|core|host)/[\\w*{},/-]*\\.(?:h|cpp|\\{h,cpp\\}))', 'g');
const page = /(?<![\w./@-])[\w-]+\.md\b/g;
const link = /(?:\]\(|\b(?:src|href)=")(?!https?:|mailto:)([^)"#\s]*)(?:#([^)"\s]+))?[)"]/g;
const heading = /(?<![\w-])([\w-]+\.md)(?:`|\)|\]\([^)\s]*\))?, "([^"\n]+)"/g;

const headings = (text) => [...text.matchAll(/^#{1,6} (.+)$/gm)].map(([, title]) => title);
const anchor = (title) => title.toLowerCase().replace(/<[^>]*>/g, '').trim().replace(/[^\p{L}\p{N}\s_-]/gu, '').replace(/\s/g, '-');

function patterns(name) {
  const [whole, choice] = name.match(/\{([^{}]*)\}/) ?? [];
  if (whole) return choice.split(',').flatMap((one) => patterns(name.replace(whole, one)));
  const any = name.replace(/[.+]/g, '\\$&').replace(/\*\*\//g, '(?:.+/)?').replace(/(?<!\))\*/g, '[^/]*')
    .replace(/(?<![A-Za-z])(?:NAME|X)(?=[_\\/]|$)/g, '[^/]+');
  return [new RegExp(`^${any}$`)];
}

// texts: path → text; paths: all there are. Returns [{path, line, what}].
function check(texts, paths) {
  const there = new Set(paths), found = [];
  for (const path of paths) for (let up = dirname(path); up !== '.'; up = dirname(up)) there.add(up);
  const exists = (name) => name.includes('node_modules') || there.has(name) || generated.includes(name)
    || patterns(name).every((pattern) => [...there].some((path) => pattern.test(path)));
  // citation_check.mjs finds the protocol's headings, which lie in several pages.
  const manual = paths.filter((path) => path.startsWith('docs/') && path !== 'docs/protocol.md');
  const pages = new Map(manual.map((path) => [posix.basename(path), path]));
  const lower = new Map();
  for (const path of there) {
    const twin = lower.get(path.toLowerCase());
    if (twin) found.push({ path, line: 1, what: `differs from ${twin} by case alone` });
    lower.set(path.toLowerCase(), path);
  }
  for (const [path, text] of texts) {
    const say = (index, what) => found.push({ path, line: text.slice(0, index).split('\n').length, what });
    for (const { 0: name, index } of text.matchAll(named)) {
      if (!exists(name) && !exists(`src/${name}`)) say(index, `there is no ${name}`);
    }
    for (const { 0: name, index } of text.matchAll(page)) {
      if (![...paths, ...generated].some((one) => posix.basename(one) === name)) say(index, `there is no ${name}`);
    }
    for (const { 1: name, 2: title, index } of text.matchAll(heading)) {
      const target = texts.get(pages.get(name));
      if (target && !headings(target).some((one) => one.startsWith(title))) say(index, `${pages.get(name)} has no "${title}"`);
    }
    if (!path.endsWith('.md')) continue;
    for (const { 1: to, 2: at, index } of text.matchAll(link)) {
      const target = to ? posix.join(dirname(path), to) : path;
      const has = (text) => text.includes(`<a name="${at}">`) || headings(text).some((one) => anchor(one) === at);
      if (!there.has(target)) say(index, `there is no ${target}`);
      else if (at && !has(texts.get(target) ?? '')) say(index, `${target} has no #${at}`);
    }
  }
  return found;
}

function selfTest() {
  const formats = '# Formats\n## Frames (`src/a.h`)\n## What it costs <a name="cost"></a>\n';
  const files = { 'docs/formats.md': formats, 'src/a.h': '', 'src/core/sup/b.h': '', 'src/core/sup/b.cpp': '' };
  const cases = [
    ['a page that is gone', '// docs/FORMATS.md.', 'no docs/FORMATS.md'],
    ['its name alone', '`FORMATS.md` has it', 'no FORMATS.md'],
    ['a file that is gone', '// see src/core/sup/gone.h', 'no src/core/sup/gone.h'],
    ['one by its include', '// core/sup/gone.h says why', 'no core/sup/gone.h'],
    ['a folder', 'say("test/gone/ has them")', 'no test/gone'],
    ['one of two', '`core/sup/{b,c}.h`', 'no core/sup/{b,c}.h'],
    ['of a kind', 'src/core/med/*.h', 'no src/core/med/*.h'],
    ['a heading', '// docs/formats.md, "Letters"', 'has no "Letters"'],
    ['a heading after a link', 'see [formats.md](docs/formats.md), "Letters"', 'has no "Letters"'],
    ['a link', '[a](docs/gone.md)', 'no docs/gone.md', 'no docs/gone.md'],
    ['a link to a generated page', '[a](docs/reference/requests.md)', 'no docs/reference/requests.md'],
    ['a picture', '<img src="gone.webp" alt="">', 'no gone.webp'],
    ['an anchor', '[a](docs/formats.md#price)', 'has no #price'],
    ['names that differ by case', '', 'by case alone', { 'docs/Formats.md': '' }],
    ['good: files, folders, includes', '// src/a.h, core/sup/b.{h,cpp}; src/core/sup/. src/*/sup/NAME.h src/**/b.h'],
    ['good: headings and anchors', 'docs/formats.md, "Frames"; [a](docs/formats.md#cost) [b](docs/formats.md#formats)'],
    ['good: the name of a generated page', '// docs/reference/requests.md, or requests.md'],
    ["good: others' paths", '/usr/src/x.h build/release/test/x $DIR/docs/x https://a.b/docs/x.md'],
  ];
  const wrong = cases.filter(([, text, ...expected]) => {
    const more = typeof expected.at(-1) === 'object' ? expected.pop() : {};
    const all = new Map(Object.entries({ ...files, ...more, 'page.md': text }));
    const found = check(all, [...all.keys()]).map(({ what }) => what);
    return found.length !== expected.length || !expected.every((one, i) => found[i].includes(one));
  });
  for (const [title] of wrong) console.log(`self-test: ${title}: not as expected`);
  console.log(`self-test: ${cases.length - wrong.length} of ${cases.length} cases as they should be`);
  return wrong.length === 0;
}

function main(args) {
  if (args.includes('--self-test')) return selfTest();
  const root = resolve(dirname(fileURLToPath(import.meta.url)), '..'), paths = [];
  const walk = (folder) => {
    for (const entry of readdirSync(join(root, folder), { withFileTypes: true })) {
      const path = posix.join(folder, entry.name);
      if (entry.isDirectory() && !unread.has(entry.name)) walk(path);
      if (entry.isFile()) paths.push(path);
    }
  };
  walk('.');
  const texts = new Map(paths.filter(isText).map((path) => [path, readFileSync(join(root, path), 'utf8')]));
  const found = check(texts, paths);
  for (const { path, line, what } of found) console.log(`${path}:${line}: ${what}`);
  console.log(found.length ? `paths: ${found.length} of what is not there` : 'paths: each is there');
  return found.length === 0;
}

process.exitCode = main(process.argv.slice(2)) ? 0 : 1;
