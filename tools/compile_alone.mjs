// Checks that the sources which have changed compile alone, without the merged units and precompiled headers that can hide a missing
// include. Run it from the checkout's root, by ./dev lint --alone, which prepares the compile commands.
//   node tools/compile_alone.mjs --minutes N --build DIR… [--no-warnings DIR] [FILE…]
// Each DIR has a compile_commands.json with one command for each source. --no-warnings names the one whose warnings do not count.
// No check begins after N minutes.
//
// CI does not know which commits a submission has added. So without FILEs, a file counts as changed if it is not committed, or if a commit
// of the 24 hours before HEAD changed it. The changed sources come first, the most recent before the others. Then come the sources that
// include a changed header, the direct ones before the indirect ones.
import { exec, execFileSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { dirname, join, relative } from 'node:path';
import { parseArgs, promisify } from 'node:util';

const { values: options, positionals: named } = parseArgs({
  options: { minutes: { type: 'string' }, build: { type: 'string', multiple: true }, 'no-warnings': { type: 'string' } },
  allowPositionals: true,
});
const deadline = Date.now() + Number(options.minutes) * 60_000;
const git = (...args) =>
  execFileSync('git', args, { encoding: 'utf8', maxBuffer: 1 << 28 })
    .split('\n')
    .filter(Boolean);

/** Returns the changed files, the most recently changed first. */
function changedFiles() {
  const since = Number(git('log', '-1', '--format=%ct')[0]) - 24 * 3600;
  return [
    ...git('ls-files', '--others', '--exclude-standard'),
    ...git('diff', '--name-only', 'HEAD'),
    // A merge counts with all that it brought, so the age of the merged commits does not matter.
    ...git('log', '--first-parent', '--diff-merges=first-parent', `--since=@${since}`, '--name-only', '--format='),
  ];
}

/** Maps each header to the files that include it directly. */
function includersOfHeaders() {
  const files = new Set(git('ls-files', '--cached', '--others', '--exclude-standard', '*.cpp', '*.h').filter(existsSync));
  const includers = new Map([...files].map((file) => [file, []]));
  for (const file of files) {
    for (const [, name] of readFileSync(file, 'utf8').matchAll(/^#include ["<](.+?)[">]/gm)) {
      const header = [join(dirname(file), name), join('src', name), name].find((one) => files.has(one));
      includers.get(header)?.push(file);
    }
  }
  return includers;
}

/** Returns the files that a change of these can break, the nearest first. A header's own source is as near as the header. */
function affectedBy(changed) {
  const includers = includersOfHeaders();
  const affected = new Set(changed.flatMap((file) => [file, file.replace(/\.h$/, '.cpp')]));
  for (const file of affected) for (const includer of includers.get(file) ?? []) affected.add(includer);
  return [...affected];
}

const commands = new Map();
for (const build of options.build) {
  for (const { file, directory, command } of JSON.parse(readFileSync(join(build, 'compile_commands.json'), 'utf8'))) {
    if (!file.endsWith('.cpp')) continue;
    const source = relative('.', file);
    commands.set(source, [...(commands.get(source) ?? []), { build, directory, command }]);
  }
}
const queue = affectedBy(named.length > 0 ? named.map((one) => relative('.', one)) : changedFiles()).filter((one) => commands.has(one));
const [passed, failed] = [[], []];

/** Prints the errors of each compiler that refuses the source. Says whether none did. */
async function compilesAlone(source) {
  let isGood = true;
  for (const { build, directory, command } of commands.get(source)) {
    try {
      const flags = build === options['no-warnings'] ? '-fsyntax-only -w' : '-fsyntax-only';
      await promisify(exec)(`${command} ${flags}`, { cwd: directory, maxBuffer: 1 << 28 });
    } catch (error) {
      console.log(`${error.stderr}failed: ${source} does not compile alone with the flags of ${build}`);
      isGood = false;
    }
  }
  return isGood;
}

async function checkQueue() {
  while (queue.length > 0 && Date.now() < deadline) {
    const source = queue.shift();
    ((await compilesAlone(source)) ? passed : failed).push(source);
  }
}
console.log(`${queue.length} sources have changed, or include a changed header`);
await Promise.all(Array.from({ length: availableParallelism() }, checkQueue));
if (queue.length > 0) console.log(`not reached in ${options.minutes} minutes: ${queue.join(' ')}`);
console.log(`sources that compile alone: ${passed.length}; that do not: ${failed.length}; not reached: ${queue.length}`);
if (failed.length > 0) console.log(`these do not compile alone: ${failed.join(' ')}`);
if (failed.length > 0) process.exitCode = 1;
