import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

// Returns the table of the entries without a context.
function compile(content) {
  const directory = mkdtempSync(join(tmpdir(), 'catalogue-'));
  try {
    const file = join(directory, 'zh_CN.po');
    writeFileSync(file, content);
    execFileSync(process.execPath, [fileURLToPath(new URL('catalogue.mjs', import.meta.url)), file, directory], { stdio: 'pipe' });
    return readFileSync(join(directory, 'wordings.inc'), 'utf8');
  } finally {
    rmSync(directory, { recursive: true });
  }
}

const entry = (translation) => `msgid "{0} days"\nmsgstr "${translation}"\n`;

test('a byte-order mark, CRLF and wrapped lines change nothing', () => {
  for (const content of [entry('{0} 天'), `\ufeff${entry('{0}"\n" 天').replaceAll('\n', '\r\n')}`]) {
    assert.equal(compile(content), '{{"{0} days", 8}, {"{0} 天", 7}},\n');
  }
});

test('an empty or fuzzy translation gives the English', () => {
  for (const content of [entry(''), `#, fuzzy\n${entry('{0} 周')}`]) assert.equal(compile(content), compile(entry('{0} days')));
});

test('a wrong placeholder, a repeated entry and another encoding are named', () => {
  assert.throws(() => compile(entry('{0} {1}')), /has \{1\}/);
  assert.throws(() => compile(entry('天')), /lacks \{0\}/);
  assert.throws(() => compile(entry('').repeat(2)), /Duplicate/);
  assert.throws(() => compile(Buffer.from(entry('{0} \xcc\xec'), 'latin1')), /utf-8/);
});
