// Tests what tidy.mjs remembers, with the real clang-tidy on a checkout of one source.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { createHash } from 'node:crypto';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const skip = spawnSync('clang-tidy-19', ['--version']).error ? './dev lint installs clang-tidy' : false;

test('a file is checked until it passes, and again when it or the checks change', { skip }, (context) => {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'tidy-')));
  context.after(() => rmSync(root, { recursive: true }));
  const write = (name, text) => {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  };
  const lint = (...options) => {
    const script = fileURLToPath(new URL('tidy.mjs', import.meta.url));
    const { status, stdout } = spawnSync(process.execPath, [script, ...options, 'code/a.cpp'], { cwd: root, encoding: 'utf8' });
    return { status, checked: Number.parseInt(stdout, 10) };
  };
  const file = join(root, 'code/a.cpp');
  write('build/tidy/compile_commands.json', JSON.stringify([{ directory: root, file, command: `c++ -o CMakeFiles/a.dir/a.o -c ${file}` }]));
  write('tools/dev/tidy_passed.txt', '');
  write('.clang-tidy', "Checks: '-*,modernize-use-nullptr'\n");

  write('code/a.cpp', 'int* pointer = nullptr;\n');
  assert.deepEqual(lint(), { status: 0, checked: 1 });
  assert.deepEqual(lint(), { status: 0, checked: 0 });
  assert.deepEqual(lint('--all'), { status: 0, checked: 1 });

  write('code/a.cpp', 'int* pointer = 0;\n');
  assert.deepEqual(lint(), { status: 1, checked: 1 });
  assert.deepEqual(lint(), { status: 1, checked: 1 });

  // A file that is listed as passed, but has a finding, is skipped until its unit is checked again.
  const hash = createHash('sha256').update("Checks: '-*,modernize-use-nullptr'\nint* pointer = 0;\n").digest('hex');
  write('tools/dev/tidy_passed.txt', `code/a.cpp ${hash.slice(0, 16)}\n`);
  assert.deepEqual(lint(), { status: 0, checked: 0 });
  assert.deepEqual(lint('--recheck', 'cdfc479b'), { status: 1, checked: 1 });

  write('code/a.cpp', 'typedef int Count;\n');
  assert.deepEqual(lint(), { status: 0, checked: 1 });
  write('.clang-tidy', "Checks: '-*,modernize-use-using'\n");
  assert.deepEqual(lint(), { status: 1, checked: 1 });
});
