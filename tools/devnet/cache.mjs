// Keeps one enrolled, stopped network per build, which tests copy instead of enrolling their own.
//
//   CACHE/KEY      the network. KEY changes with the programs and with the scripts of this directory
//   CACHE/making   a network that is being made, or whose maker was killed
import { spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { cpSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { Daemon } from './process.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));

// An older network is made again. Eight hours outlast a run of all tests, and are far from anything that expires or counts by the day
// (licences, certificates, daily limits, reminders).
// A pause does not raise MED's difficulty: it only lowers it, down to the easiest target.
const longestAgeMs = 8 * 3_600_000;

/** @param {string[]} programs */
function keyOf(programs) {
  const hash = createHash('sha256');
  for (const program of programs) {
    const { size, mtimeMs, ctimeMs } = statSync(program);
    hash.update(`${size} ${mtimeMs} ${ctimeMs}\n`);
  }
  const scripts = readdirSync(here).filter((name) => name.endsWith('.mjs'));
  for (const name of scripts.sort()) hash.update(readFileSync(join(here, name)));
  return hash.digest('hex').slice(0, 16);
}

/**
 * Runs `work` under an exclusive lock. A child process holds the lock until its input closes, so a killed test releases it too.
 * @param {string} directory
 * @param {() => Promise<void>} work
 */
async function whileLocked(directory, work) {
  const holder = spawn('flock', [directory, 'sh', '-c', 'echo locked && exec cat'], { stdio: ['pipe', 'pipe', 'inherit'] });
  const isLocked = await Promise.race([once(holder.stdout, 'data').then(() => true), once(holder, 'exit').then(() => false)]);
  if (!isLocked) throw new Error(`cannot lock ${directory}`);
  try {
    await work();
  } finally {
    holder.stdin.end();
  }
}

/**
 * @param {string} network
 * @param {number} maxAgeMs
 */
function isFresh(network, maxAgeMs) {
  const stamp = join(network, 'made-at');
  if (!existsSync(stamp)) return false;
  const age = Date.now() - Number(readFileSync(stamp, 'utf8'));
  return age >= 0 && age < maxAgeMs;
}

/**
 * Removes every network of the cache, after stopping the servers that a killed maker left running.
 * @param {string} cache
 */
async function clear(cache) {
  for (const entry of readdirSync(cache, { withFileTypes: true })) {
    const path = join(cache, entry.name);
    const pidFiles = entry.isDirectory() ? readdirSync(path).filter((name) => name.endsWith('.pid')) : [];
    for (const name of pidFiles) await new Daemon(name, join(path, name.slice(0, -'.pid'.length))).stop({ signal: 'SIGKILL' });
    // A network that is only partly removed must not count as fresh.
    if (entry.isDirectory()) rmSync(join(path, 'made-at'), { force: true });
    rmSync(path, { recursive: true, force: true });
  }
}

/**
 * Copies a network and moves it to other ports. Members store addresses only in the JSON files at the top of their directories.
 * @param {string} from
 * @param {string} to
 * @param {number} port The copy's first port.
 */
export function copyNetwork(from, to, port) {
  cpSync(from, to, { recursive: true });
  const shift = port - Number(JSON.parse(readFileSync(join(from, 'network.json'), 'utf8')).pkg.split(':')[1]);
  const members = readdirSync(from, { withFileTypes: true }).filter((entry) => entry.isDirectory());
  for (const directory of ['.', ...members.map(({ name }) => name)]) {
    rmSync(join(to, directory, 'endpoints'), { force: true }); // Its ports may be another test's by now.
    for (const name of readdirSync(join(from, directory)).filter((one) => one.endsWith('.json'))) {
      const text = readFileSync(join(from, directory, name), 'utf8');
      const moved = text.replace(/(?<=127\.0\.0\.1:)\d+/g, (old) => String(Number(old) + shift));
      writeFileSync(join(to, directory, name), moved);
    }
  }
}

/**
 * Fills `dir` with a copy of the cached network, which is made first if there is no fresh one. Concurrent callers wait for each other.
 * @param {{ cache: string, programs: string[], dir: string, port: number, maxAgeMs?: number }} where
 * @param {(dir: string) => Promise<void>} make Leaves a stopped network in the given directory.
 */
export async function copyCachedNetwork({ cache, programs, dir, port, maxAgeMs = longestAgeMs }, make) {
  mkdirSync(cache, { recursive: true });
  await whileLocked(cache, async () => {
    const network = join(cache, keyOf(programs));
    if (!isFresh(network, maxAgeMs)) {
      await clear(cache);
      await make(join(cache, 'making'));
      // File times would not do: Node reads them past libfaketime.
      writeFileSync(join(cache, 'making', 'made-at'), String(Date.now()));
      renameSync(join(cache, 'making'), network);
    }
    copyNetwork(network, dir, port);
  });
}
