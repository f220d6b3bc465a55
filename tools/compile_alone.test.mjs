// Tests which sources compile_alone.mjs checks, with the real compiler on a repository of three sources.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, realpathSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

/** Makes a repository whose first commit is two days old. `far.cpp` needs size_t, which it only gets by way of two headers. */
function repository(context) {
  const root = realpathSync(mkdtempSync(join(tmpdir(), 'alone-')));
  context.after(() => rmSync(root, { recursive: true }));
  const write = (name, text) => {
    mkdirSync(dirname(join(root, name)), { recursive: true });
    writeFileSync(join(root, name), text);
  };
  const git = (hour, ...args) => {
    const env = { ...process.env, GIT_COMMITTER_DATE: `@${1_800_000_000 + hour * 3600} +0000` };
    execFileSync('git', ['-c', 'user.name=Test', '-c', 'user.email=test@example.org', ...args], { cwd: root, env, stdio: 'pipe' });
  };
  const commit = (hour, files) => {
    for (const [name, text] of Object.entries(files)) write(name, text);
    git(hour, 'add', 'code');
    git(hour, 'commit', '--allow-empty', '-m', 'change');
  };
  const check = (minutes, ...files) => {
    const script = fileURLToPath(new URL('compile_alone.mjs', import.meta.url));
    const args = [script, '--minutes', minutes, '--build', 'build', ...files];
    const { status, stdout } = spawnSync(process.execPath, args, { cwd: root, encoding: 'utf8' });
    const failed = [...stdout.matchAll(/^failed: (\S+)/gm)].map(([, file]) => file);
    return { status, affected: Number.parseInt(stdout, 10), failed, unreached: /^not reached.*: (.*)/m.exec(stdout)?.[1] };
  };
  const files = ['far', 'near', 'other'].map((name) => join(root, `code/${name}.cpp`));
  const commands = files.map((file) => ({ directory: root, file, command: `clang++-19 -c ${file}` }));
  write('build/compile_commands.json', JSON.stringify(commands));
  git(0, 'init', '--initial-branch=main');
  commit(0, {
    'code/base.h': '#include <stddef.h>\n',
    'code/middle.h': '#include "base.h"\n',
    'code/far.cpp': '#include "middle.h"\nsize_t far;\n',
    'code/near.cpp': '#include "base.h"\n',
    'code/other.cpp': '#include <stddef.h>\nsize_t other;\n',
  });
  commit(48, {});
  return { write, git, commit, check };
}

test('a missing include fails, before it is committed and after later commits', (context) => {
  const { write, commit, check } = repository(context);
  assert.deepEqual(check('1'), { status: 0, affected: 0, failed: [], unreached: undefined });
  assert.deepEqual(check('1', 'code/other.cpp'), { status: 0, affected: 1, failed: [], unreached: undefined });
  write('code/other.cpp', 'size_t other;\n');
  assert.deepEqual(check('1'), { status: 1, affected: 1, failed: ['code/other.cpp'], unreached: undefined });
  commit(49, {});
  commit(60, { 'code/near.cpp': '' });
  assert.deepEqual(check('1'), { status: 1, affected: 2, failed: ['code/other.cpp'], unreached: undefined });
});

test('a header that drops an include fails the source that relied on it, though it came by an old branch', (context) => {
  const { git, commit, check } = repository(context);
  git(49, 'switch', '--create', 'topic');
  commit(49, { 'code/base.h': '' });
  git(100, 'switch', 'main');
  git(100, 'merge', '--no-ff', '-m', 'merge', 'topic');
  assert.deepEqual(check('1'), { status: 1, affected: 2, failed: ['code/far.cpp'], unreached: undefined });
});

test('the sources that the time did not suffice for are named, the nearest to a change first', (context) => {
  const { commit, check } = repository(context);
  commit(49, { 'code/other.cpp': '' });
  commit(50, { 'code/base.h': '' });
  assert.deepEqual(check('0'), { status: 0, affected: 3, failed: [], unreached: 'code/other.cpp code/near.cpp code/far.cpp' });
});
