// The archived releases. A release's folder here has its data, and in `date` a moment about an hour after it was archived. The
// programs are not in the repository. Each is a Debian package in build/releases/RELEASE, where build_release.sh puts it, or in
// ../shared/compat/RELEASE, relative to the project's root.
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { eventually } from '../../tools/devnet/patience.mjs';
import { hospitals, portsOfMyOwn } from '../../tools/devnet/world.mjs';
import { setChildrenClock } from '../e2e/clock.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));

/** By commit: each release's version, the commit that `hospital members` shows for it, and its protocol level. */
export const releases = {
  '799fa5b': { version: '0.1.0', commit: '799fa5b', level: 2 },
  '4e68490': { version: '0.1.0', commit: '4e68490', level: 2 },
  '3e897c2': { version: '0.2.0', commit: '3e897c2f', level: 3 },
  cdfc479: { version: '0.3.0', commit: 'cdfc479b', level: 4 },
  '60a13e8': { version: '0.4.0', commit: '60a13e89', level: 4 },
};

/** The only release whose programs work together with today's. */
export const lastRelease = '60a13e8';

/** Says whether a release is one of the two 0.1.0, which lack PINs, names, record lists and requests for all hospitals. */
const isLegacy = (release) => releases[release].version === '0.1.0';

const archivedPort = 18_300;
const filesWithAddresses = ['network.json', 'sup.json', 'med.json', 'light.json'];

/** @param {string} why */
function skip(why) {
  console.log(`SKIPPED: ${why}`);
  process.exit(77);
}

/**
 * Moves a network to other ports, by editing the configuration files in its members' folders.
 * @param {string} dir
 * @param {number} port the first of the new ports
 */
function movePorts(dir, port) {
  const move = (_address, old) => `127.0.0.1:${Number(old) - archivedPort + port}`;
  const files = readdirSync(dir).flatMap((member) => filesWithAddresses.map((name) => join(dir, member, name)));
  for (const file of files.filter(existsSync)) writeFileSync(file, readFileSync(file, 'utf8').replace(/127\.0\.0\.1:(\d+)/g, move));
}

/** Returns the file of a release's package for this machine's architecture, or skips the test. */
function findPackage(release) {
  const architecture = spawnSync('dpkg', ['--print-architecture'], { encoding: 'utf8' }).stdout?.trim();
  if (!architecture) skip(`release ${release} is a package for Debian 12, and this system has no dpkg`);
  const folders = ['../shared/compat', 'build/releases'].map((folder) => resolve(here, '../..', folder, release));
  const files = folders.filter(existsSync).flatMap((folder) => readdirSync(folder).map((name) => join(folder, name)));
  const found = files.find((file) => file.endsWith(`_${architecture}.deb`));
  return found ?? skip(`the program of release ${release} is missing. On Debian 12, build it: test/compat/build_release.sh ${release}`);
}

/** Returns the shared libraries that a program needs and this machine lacks. */
function missingLibraries(program) {
  return execFileSync('ldd', [program], { encoding: 'utf8' }).match(/\S+(?= => not found)/g) ?? [];
}

/** Unpacks a release's program into a folder, and returns where it is. Removes the folder if it skips the test. */
function unpackProgram(release, deb, dir) {
  execFileSync('dpkg', ['-x', deb, join(dir, `package-${release}`)]);
  const build = join(dir, `package-${release}`, 'usr/bin');
  const missing = missingLibraries(join(build, 'caduceus'));
  if (missing.length > 0) {
    rmSync(dir, { recursive: true });
    skip(`release ${release} needs libraries of Debian 12 that this system lacks: ${missing.join(', ')}`);
  }
  return build;
}

/** Unpacks only a release's program into a folder, and returns the folder that has it. Exits as unpackRelease() does. */
export const programOf = (release, dir) => unpackProgram(release, findPackage(release), dir);

/**
 * Unpacks a release's network and program into a new temporary folder, and gives the network ports of its own. Exits with status 77 if
 * the program is missing or cannot run on this machine. Every process that starts afterwards runs at the archive's date.
 * @param {string} release a key of `releases`
 * @returns {{ dir: string, build: string, port: number, isLegacy: boolean }} the options of a Devnet, whose
 *   reset() removes all of it
 */
export function unpackRelease(release) {
  assert(Object.hasOwn(releases, release), `RELEASE must be one of: ${Object.keys(releases).join(', ')}`);
  const deb = findPackage(release);
  const dir = mkdtempSync(join(tmpdir(), `release-${release}-`));
  const build = unpackProgram(release, deb, dir);
  const archive = join(here, release, 'net.tar.zst');
  execFileSync('tar', ['-C', dir, '--strip-components=1', '--use-compress-program=unzstd', '-xf', archive]);
  const port = portsOfMyOwn();
  movePorts(dir, port);
  setChildrenClock(Date.parse(readFileSync(join(here, release, 'date'), 'utf8').trim()));
  return { dir, build, port, isLegacy: isLegacy(release) };
}

/**
 * Waits until a restarted hospital votes and has caught up with the others, as an operator does before upgrading the next one.
 * @param {import('../../tools/devnet/world.mjs').Devnet} net
 * @param {string} name
 */
export async function waitUntilCaughtUp(net, name) {
  const status = (hospital) => net.of(hospital, 'hospital', 'status');
  const peer = hospitals.find((other) => other !== name);
  const { sup } = await eventually(`${peer} reports its status`, () => status(peer));
  await eventually(`${name} catches up with block ${sup}`, async () => {
    const now = await status(name);
    assert(now.sup >= sup && now.votes_again === 0, JSON.stringify(now));
    return true;
  });
}

/**
 * Stops all hospitals, miners and an authority that is still in use, and then starts them with the program of `net`.
 * @param {import('../../tools/devnet/world.mjs').Devnet} net
 */
export async function upgradeTogether(net) {
  for (const name of net.servers) await net.daemon(name).stop();
  await net.startAuthority();
  for (const name of [...hospitals, ...net.miners]) await net.start(name);
  for (const name of hospitals) await waitUntilCaughtUp(net, name);
}
