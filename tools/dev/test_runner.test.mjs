// Tests how ./dev test runs ctest, on a checkout that has only a few made-up tests. MEASURED names the program of test/measured.c.
import assert from 'node:assert/strict';
import { spawnSync } from 'node:child_process';
import { cpSync, existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { test } from 'node:test';
import { fileURLToPath } from 'node:url';

const checkout = fileURLToPath(new URL('../..', import.meta.url));
const measured = process.env.MEASURED ?? '';

/**
 * Runs the tests one at a time through the functions of test.sh.
 * @param {import('node:test').TestContext} context
 * @param {Record<string, string>} tests The shell command of each test.
 * @param {{ table?: string, before?: string }} [given] The table of times, and shell commands to run first.
 */
function runTests(context, tests, { table = '', before = '' } = {}) {
  const root = mkdtempSync(join(tmpdir(), 'runner-'));
  context.after(() => rmSync(root, { recursive: true }));
  for (const folder of ['build/made_up', 'build/log', 'test']) mkdirSync(join(root, folder), { recursive: true });
  for (const file of ['tools/dev/test.sh', 'tools/devnet/patience.mjs', 'cmake/longest_first.cmake'])
    cpSync(join(checkout, file), join(root, file));
  writeFileSync(join(root, 'test/seconds.tsv'), `# times\n${table}`);
  const lines = Object.entries(tests).map(([name, command]) => `add_test(${name} ${measured} sh -c [[cd ${root}; ${command}]])\n`);
  writeFileSync(join(root, 'build/made_up/CTestTestfile.cmake'), `${lines.join('')}include(${root}/cmake/longest_first.cmake)\n`);
  // Two jobs, each test taking both: ctest orders by cost only when it runs in parallel.
  writeFileSync(
    join(root, 'build/made_up/CTestTestfile.cmake'),
    `set_tests_properties(${Object.keys(tests).join(' ')} PROPERTIES PROCESSORS 2)`,
    { flag: 'a' },
  );
  const script = `set -euo pipefail; red=; headline() { echo "== $*"; }; source tools/dev/test.sh; touch "$times" "$results" "$measured"
    ${before}
    ctests 'made up' made_up again; [[ ! -s $measured ]] || record_times; summary`;
  const { status, stdout } = spawnSync('bash', ['-c', script], {
    cwd: root,
    encoding: 'utf8',
    env: { ...process.env, CTEST_PARALLEL_LEVEL: '2' },
  });
  return { status, stdout, read: (/** @type {string} */ file) => readFileSync(join(root, file), 'utf8'), root };
}

test('the longest test starts first, and a failed one runs once', (context) => {
  const tests = { short: 'echo short >>order', waiting: 'echo waiting >>order; false', busy: 'echo busy >>order' };
  const { status, stdout, read } = runTests(context, tests, { table: 'busy\t20\t10\ngone\t5\t5\nwaiting\t3\t30\n' });
  assert.equal(read('order'), 'waiting\nbusy\nshort\n');
  assert.equal(status, 1);
  assert.match(stdout, /2 passed, 1 failed/);
  // The failed test keeps its time, and the one that has become short leaves the table.
  assert.equal(read('test/seconds.tsv'), '# times\ngone\t5\t5\nwaiting\t3\t30\n');
});

test("a detached server's processor time counts, and the server ends with its test", (context) => {
  const server = 'while (process.cpuUsage().user < 3e5); fs.writeFileSync("ready", ""); setInterval(() => {}, 1000)';
  const tests = {
    story: `(setsid ${process.execPath} -e '${server}' >/dev/null 2>&1 & echo $! >pid); until [ -f ready ]; do sleep 0.1; done`,
  };
  const { status, read } = runTests(context, tests);
  assert.equal(status, 0);
  assert.ok(Number(read('build/log/seconds.tsv').split('\t')[1]) >= 0.3, read('build/log/seconds.tsv'));
  assert.ok(!existsSync(`/proc/${read('pid').trim()}`));
});

test('a test that a signal ends has failed', (context) => {
  const { status, stdout } = runTests(context, { crash: 'kill -SEGV $$' });
  assert.equal(status, 1);
  assert.match(stdout, /failed: made up: crash/);
});

test('what the time budget cuts off is named, and is no failure', (context) => {
  const tests = { first: 'true', cut: 'touch late; exec sleep 600', never: 'touch reached' };
  const before = 'deadline=1; is_late() { [[ -f late ]]; }';
  const { status, stdout, root } = runTests(context, tests, { table: 'first\t30\t30\ncut\t20\t20\n', before });
  assert.match(stdout, /not reached within the time budget\nmade up: cut\nmade up: never\n/);
  assert.match(stdout, /1 passed, 0 failed/);
  assert.equal(status, 0);
  assert.ok(!existsSync(join(root, 'reached')));
});

test('./dev test --long takes its slices in order, each under its own name', (context) => {
  const root = mkdtempSync(join(tmpdir(), 'runner-'));
  context.after(() => rmSync(root, { recursive: true }));
  for (const path of ['dev', 'tools/dev']) cpSync(join(checkout, path), join(root, path), { recursive: true });
  // The whole script is loaded, because its parts share their variables. Only installing, building and testing are left out.
  const script = `source ./dev help >/dev/null
    setup() { :; }; install_for() { :; }; built() { :; }; test_programs() { echo made_up; }
    ctests() { step "$1" true; }; check() { step "$1" true; }
    run_tests --long`;
  const { status, stdout, stderr } = spawnSync('bash', ['-c', script], { cwd: root, encoding: 'utf8' });
  assert.equal(status, 0, stderr);
  const steps = ['setup', 'mutants', 'core-asan', 'libFuzzer', 'servers-asan', 'ceph', 'servers-tsan', 'full', 'times'];
  assert.deepEqual(stdout.match(/(?<=^== ).*/gm), steps);
});
