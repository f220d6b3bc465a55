// The documents that the package installs have no dead link, and credit each npm package that the web apps import.
//   node package_docs_test.mjs FOLDER
import assert from 'node:assert/strict';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';

const folder = process.argv[2];
const installed = readdirSync(folder);
const required = ['README.md', 'CHANGELOG.md', 'tour.md', 'operations.md', 'security.md', 'fhir.md'];
for (const name of required) assert.ok(installed.includes(name), `${name} is missing`);

let links = 0;
for (const name of installed.filter((one) => one.endsWith('.md'))) {
  for (const [, target] of readFileSync(join(folder, name), 'utf8').matchAll(/(?:\]\(|src="|href=")([^)"#:]+)[)"#]/g)) {
    assert.ok(installed.includes(target), `${name} links to ${target}, which is not installed`);
    links += 1;
  }
}
assert.ok(links > 50, `only ${links} links are left`);

function importedPackages(dir) {
  return readdirSync(dir, { withFileTypes: true }).flatMap((entry) => {
    const path = join(dir, entry.name);
    if (entry.isDirectory()) return importedPackages(path);
    return [...readFileSync(path, 'utf8').matchAll(/(?:from |import\()"((?:@[\w-]+\/)?\w[\w-]*)[^"\s]*"[;)]/g)].map((found) => found[1]);
  });
}
const packages = new Set(importedPackages(fileURLToPath(new URL('../../web/src', import.meta.url))));
assert.ok(packages.has('preact'), 'no imports were found');
const copyright = readFileSync(join(folder, 'copyright'), 'utf8');
for (const name of packages) assert.ok(copyright.includes(`Files: ${name}\n`), `packaging/debian/copyright lacks ${name}`);
console.log(`ok: ${links} links; ${[...packages].join(', ')}`);
