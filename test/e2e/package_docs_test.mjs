// The documents that the package installs have no dead link. tools/path_check.mjs checks the headings that links name.
//   node package_docs_test.mjs FOLDER
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';

const folder = process.argv[2];
const filesIn = (part) =>
  readdirSync(join(folder, part), { withFileTypes: true }).flatMap((one) =>
    one.isDirectory() ? filesIn(join(part, one.name)) : [join(part, one.name)],
  );
const installed = filesIn('.');
const required = [
  'README.md',
  'CHANGELOG.md',
  'docs/start/tour.md',
  'docs/operate/install.md',
  'docs/reference/security.md',
  'docs/connect/fhir.md',
];
for (const name of required) assert.ok(installed.includes(name), `${name} is missing`);

// The generated pages are whole, and the contents page links to them instead of to its own entries for them.
const textOf = (name) => readFileSync(join(folder, name), 'utf8');
assert.match(textOf('docs/reference/command-reference.md'), /^### patient grant$.*^## JSON objects$/ms);
assert.match(textOf('docs/reference/requests.md'), /^\| `BindKey` → /m);
for (const name of ['command-reference.md', 'requests.md']) assert.ok(textOf('docs/README.md').includes(`](reference/${name})`), name);

let links = 0;
for (const name of installed.filter((one) => one.endsWith('.md'))) {
  for (const [, target] of textOf(name).matchAll(/(?:\]\(|src="|href=")([^)"#:]+)[)"#]/g)) {
    assert.ok(installed.includes(join(dirname(name), target)), `${name} links to ${target}, which is not installed`);
    links += 1;
  }
}
assert.ok(links > 50, `only ${links} links are left`);

console.log(`ok: ${links} links`);
