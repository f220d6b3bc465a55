// Runs Ninja, and says how far the build is and how long it will still take.
//   node tools/build.mjs BUILD [TARGET…]
// Ninja's own count of steps misleads, because a few large units take most of the time. So each step is weighed by the size of its sources.
import { spawn, spawnSync } from 'node:child_process';
import { existsSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import { dirname, join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';

const root = resolve(dirname(fileURLToPath(import.meta.url)), '..');
const mark = '[step] ';
const env = { ...process.env, NINJA_STATUS: mark };
// The largest units need this much memory each.
const bytesPerJob = 3 * 2 ** 30;
// The seconds that a 2 GHz core needs for a unit, for each kilobyte of its sources, and for the wallet, which is a project of its own.
const quickCosts = { unit: 8, kilobyte: 0.13, wallet: 200 };
const otherCosts = { unit: 10, kilobyte: 0.33, wallet: 500 };

/**
 * Estimates the seconds that are left. The first guess gives way to the speed that the build has shown, the more of it is done.
 * @param {{ total: number, done: number, running: number, jobs: number, elapsed: number, sinceLastStep: number }} build
 *   `total` and `done` are the expected seconds of all steps and of the finished ones. `running` is those of the steps that were under
 *   way when the last one finished, which are taken to be half done. `sinceLastStep` is the part of `elapsed` after that.
 * @returns {number}
 */
export function secondsLeft({ total, done, running, jobs, elapsed, sinceLastStep }) {
  const guess = total / 10;
  const worked = done + running / 2;
  const pace = (guess / jobs + elapsed - sinceLastStep) / (guess + worked || 1);
  return Math.max((total - worked) * pace - sinceLastStep, 0);
}

/**
 * @param {number} elapsed
 * @param {number} left
 * @returns {string}
 */
export function progressLine(elapsed, left) {
  const percent = Math.min(Math.floor((100 * elapsed) / (elapsed + left || 1)), 99);
  const minutes = Math.round(left / 60);
  const time = left < 60 ? 'less than a minute' : `about ${minutes} ${minutes === 1 ? 'minute' : 'minutes'}`;
  return `building: ${percent} %, ${time} left`;
}

/**
 * Returns the steps that Ninja has to do, by their descriptions, with the seconds that each is expected to take.
 * @param {string} build
 * @param {string[]} targets
 * @returns {Map<string, number>}
 */
function plan(build, targets) {
  // Given build.ninja itself, a dry run would stop at the step that checks whether CMake has to run again.
  const manifest = `dry_run_${process.pid}.ninja`;
  writeFileSync(join(build, manifest), 'include build.ninja\n');
  const { stdout } = spawnSync('ninja', ['-n', '-f', manifest, ...targets], { cwd: build, env, encoding: 'utf8' });
  rmSync(join(build, manifest));

  const costs = /^CMAKE_BUILD_TYPE:\w+=Quick$/m.test(readFileSync(join(build, 'CMakeCache.txt'), 'utf8')) ? quickCosts : otherCosts;
  /** @type {{ command: string, file: string }[]} */
  const commands = JSON.parse(readFileSync(join(build, 'compile_commands.json'), 'utf8'));
  const sources = new Map(commands.map(({ command, file }) => [/ -o (\S+)/.exec(command)?.[1], file]));
  const textOf = (/** @type {string} */ file) => (existsSync(file) ? readFileSync(file, 'utf8') : '');
  const secondsOf = (/** @type {string} */ step) => {
    if (step.startsWith("Performing build step for 'wallet")) return existsSync(join(build, 'browser/wallet.wasm')) ? 1 : costs.wallet;
    const source = sources.get(/^Building CXX object (.+)/.exec(step)?.[1] ?? '');
    if (!source) return 0.3;
    const members = [...textOf(source).matchAll(/^#include "(.+\.cpp)"$/gm)].map(([, path]) => resolve(root, path));
    return [source, ...members].reduce((sum, file) => sum + (textOf(file).length / 1000) * costs.kilobyte, costs.unit);
  };
  const steps = (stdout ?? '').split('\n').filter((line) => line.startsWith(mark));
  return new Map(steps.map((line) => [line.slice(mark.length), secondsOf(line.slice(mark.length))]));
}

/**
 * @param {string} build
 * @param {string[]} targets
 */
function run(build, targets) {
  const jobs = Math.max(Math.min(availableParallelism(), Math.floor(totalmem() / bytesPerJob)), 1);
  const pending = plan(build, targets);
  const total = [...pending.values()].reduce((sum, seconds) => sum + seconds, 0);
  // At any moment, a job is probably in one of the large steps, so each step counts by its own length.
  const usualStep = [...pending.values()].reduce((sum, seconds) => sum + seconds ** 2, 0) / (total || 1);
  const now = () => performance.now() / 1000;
  const started = now();
  let done = 0;
  let lastStep = started;

  const isTerminal = process.stdout.isTTY;
  const clear = isTerminal ? '\r\x1b[K' : '';
  const show = () => {
    const elapsed = now() - started;
    const running = Math.min((jobs - 1) * Math.min(usualStep, 2 * (lastStep - started)), total - done);
    const left = secondsLeft({ total, done, running, jobs, elapsed, sinceLastStep: now() - lastStep });
    process.stdout.write(`${clear}${progressLine(elapsed, left)}${isTerminal ? '' : '\n'}`);
  };
  const timer = setInterval(show, isTerminal ? 1000 : 20_000);

  const ninja = spawn('ninja', ['-j', String(jobs), ...targets], { cwd: build, env, stdio: ['ignore', 'pipe', 'inherit'] });
  // What a step prints is kept, and shown only if the build fails or has a warning.
  /** @type {string[]} */
  const printed = [];
  createInterface({ input: ninja.stdout }).on('line', (line) => {
    const step = line.slice(mark.length);
    if (!line.startsWith(mark)) printed.push(line);
    else if (pending.has(step)) {
      done += pending.get(step) ?? 0;
      pending.delete(step);
      lastStep = now();
    }
  });
  ninja.on('close', (status) => {
    clearInterval(timer);
    process.stdout.write(clear);
    if (status !== 0 || printed.some((line) => /warning:/i.test(line))) console.log(printed.join('\n'));
    if (status === 0) console.log(`built in ${Math.round(now() - started)} s`);
    process.exitCode = status ?? 1;
  });
}

if (process.argv[1] === fileURLToPath(import.meta.url)) run(process.argv[2], process.argv.slice(3));
