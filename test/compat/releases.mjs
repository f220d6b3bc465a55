// The archived releases. Their data is in test/compat/NAME. Their programs are not in the repository: each is a Debian package in
// ../shared/compat/RELEASE, relative to the project's root.
import assert from 'node:assert/strict';
import { execFileSync } from 'node:child_process';
import { existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { fileURLToPath } from 'node:url';
import { hospitals, portsOfMyOwn } from '../../tools/devnet/world.mjs';
import { until } from '../e2e/newcomers.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));

/** The version that each archived release reports, by its commit. */
export const releases = { '799fa5b': '0.1.0', '4e68490': '0.1.0' };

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

/**
 * Unpacks a release's network and program into a new temporary folder, and gives the network ports of its own. Exits with status 77 if
 * the program is missing or cannot run on this machine.
 * @param {string} release a key of `releases`
 * @returns {{ dir: string, build: string, port: number, isLegacy: true }} the options of a Devnet, whose reset() removes all of it
 */
export function unpackRelease(release) {
  assert(Object.hasOwn(releases, release), `RELEASE must be one of: ${Object.keys(releases).join(', ')}`);
  const deb = resolve(here, '../../../shared/compat', release, `caduceus_${releases[release]}_amd64.deb`);
  if (!existsSync(deb)) skip(`this test needs the program of release ${release}, and ${deb} is missing`);
  if (process.arch !== 'x64') skip(`the program of release ${release} is for amd64`);
  const dir = mkdtempSync(join(tmpdir(), `release-${release}-`));
  const archive = join(here, release, 'net.tar.zst');
  execFileSync('tar', ['-C', dir, '--strip-components=1', '--use-compress-program=unzstd', '-xf', archive]);
  execFileSync('dpkg', ['-x', deb, join(dir, 'package')]);
  const port = portsOfMyOwn();
  movePorts(dir, port);
  return { dir, build: join(dir, 'package/usr/bin'), port, isLegacy: true };
}

/**
 * Waits until a restarted hospital votes and has caught up with the others, as an operator does before upgrading the next one.
 * @param {import('../../tools/devnet/world.mjs').Devnet} net
 * @param {string} name
 */
export async function waitUntilCaughtUp(net, name) {
  const status = (hospital) => net.of(hospital, 'hospital', 'status');
  const peer = hospitals.find((other) => other !== name);
  const { sup } = await until(`${peer} reports its status`, () => status(peer));
  await until(`${name} catches up with block ${sup}`, async () => {
    const now = await status(name);
    assert(now.sup >= sup && now.votes_again === 0, JSON.stringify(now));
    return true;
  });
}
