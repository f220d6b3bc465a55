// Tests the estimate that tools/build.mjs prints, and that a failed build shows its cause.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';
import { progressLine, secondsLeft } from './build.mjs';

const start = { total: 1200, done: 0, running: 0, jobs: 2, elapsed: 0, sinceLastStep: 0 };

test('the first estimate shares the expected work among the jobs, and counts down while a step runs', () => {
  assert.equal(secondsLeft(start), 600);
  assert.equal(secondsLeft({ ...start, elapsed: 100, sinceLastStep: 100 }), 500);
  assert.equal(secondsLeft({ ...start, elapsed: 900, sinceLastStep: 900 }), 0);
});

test('the estimate follows the speed of the machine', () => {
  const halfDoneAfter = (/** @type {number} */ elapsed) => Math.round(secondsLeft({ ...start, done: 600, elapsed }));
  assert.deepEqual([100, 300, 900].map(halfDoneAfter), [133, 300, 800]);
});

test('the line gives the share and the minutes that are left', () => {
  assert.equal(progressLine(0, 600), 'building: 0 %, about 10 minutes left');
  assert.equal(progressLine(240, 80), 'building: 75 %, about 1 minute left');
  assert.equal(progressLine(500, 0), 'building: 99 %, less than a minute left');
});

test('a failed step is shown, and fails the build', (context) => {
  const build = mkdtempSync(join(tmpdir(), 'build-'));
  context.after(() => rmSync(build, { recursive: true }));
  writeFileSync(join(build, 'CMakeCache.txt'), '');
  writeFileSync(join(build, 'compile_commands.json'), '[]');
  const rules = 'rule run\n  command = $line\n  description = $out\n';
  writeFileSync(
    join(build, 'build.ninja'),
    `${rules}build good: run\n  line = touch good\nbuild bad: run\n  line = echo the cause; false\n`,
  );
  const script = fileURLToPath(new URL('build.mjs', import.meta.url));
  const make = (/** @type {string} */ target) => spawnSync(process.execPath, [script, build, target], { encoding: 'utf8' });

  const good = make('good');
  assert.equal(good.status, 0);
  assert.match(good.stdout, /^built in \d+ s$/m);
  const bad = make('bad');
  assert.equal(bad.status, 1);
  assert.match(bad.stdout, /^the cause$/m);
});
