// What cmake/version.cmake makes of a source tree: the commit that the program names, and a package version that grows with each commit.
//   node version_test.mjs
import assert from 'node:assert/strict';
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdirSync, mkdtempSync, readFileSync, rmSync, statSync, utimesSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { after, test } from 'node:test';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { releases } from './releases.mjs';

const here = fileURLToPath(new URL('.', import.meta.url));
const script = join(here, '../../cmake/version.cmake');
const root = mkdtempSync(join(tmpdir(), 'version-'));
after(() => rmSync(root, { recursive: true, force: true }));
const newFolder = () => mkdtempSync(join(root, 'folder-'));

// None of the user's git settings, and a time zone other than UTC.
const env = { PATH: process.env.PATH, GIT_CONFIG_GLOBAL: '/dev/null', GIT_CONFIG_NOSYSTEM: '1', TZ: 'CST-8' };

function git(dir, args, more = {}) {
  const author = ['-c', 'user.name=Test', '-c', 'user.email=test@caduceus.invalid'];
  return execFileSync('git', ['-C', dir, ...author, ...args], { env: { ...env, ...more }, encoding: 'utf8', stdio: 'pipe' }).trim();
}

/** Commits a change at an ISO 8601 time, and returns the abbreviated hash. All commits have one author date, as after a rebase. */
function commitAt(dir, time) {
  writeFileSync(join(dir, 'file'), time);
  git(dir, ['add', 'file']);
  git(dir, ['commit', '-m', 'change'], { GIT_COMMITTER_DATE: time, GIT_AUTHOR_DATE: '2020-01-01T00:00:00Z' });
  return git(dir, ['rev-parse', '--short=8', 'HEAD']);
}

function newRepository() {
  const dir = newFolder();
  git(dir, ['init']);
  return { dir, hash: commitAt(dir, '2026-03-04T05:06:07Z') };
}

/** @returns {{ release: string, commit: string, full: string, package: string }} what the script writes for a source tree */
function versionOf(source, { release = '0.5.0', out = newFolder() } = {}) {
  const args = ['-D', `SOURCE=${source}`, '-D', `RELEASE=${release}`, '-D', `OUT=${out}`, '-P', script];
  const { status, stderr } = spawnSync('cmake', args, { env, encoding: 'utf8' });
  assert.equal(stderr, '', 'the script runs at every build, so it must not warn');
  assert.equal(status, 0);
  const code = readFileSync(join(out, 'version.cpp'), 'utf8');
  const returnedBy = (name) => new RegExp(`${name}\\(\\) \\{ return "(.*)";`).exec(code)[1];
  const [, version] = /CPACK_DEBIAN_PACKAGE_VERSION ([^)]+)\)/.exec(readFileSync(join(out, 'package_version.cmake'), 'utf8'));
  return {
    release: returnedBy('release_version'),
    commit: returnedBy('source_commit'),
    full: returnedBy('full_version'),
    package: version,
  };
}

function assertSortsAbove(later, earlier) {
  const { status, stderr } = spawnSync('dpkg', ['--compare-versions', later, 'gt', earlier], { encoding: 'utf8' });
  assert.equal(status, 0, `${later} does not sort above ${earlier}`);
  assert.equal(stderr, '', 'dpkg warns of a malformed version');
}

test('a clean tree names its commit, and the package has the time of that commit in UTC', () => {
  const { dir, hash } = newRepository();
  assert.deepEqual(versionOf(dir), { release: '0.5.0', commit: hash, full: `0.5.0+${hash}`, package: `0.5.0+20260304050607.g${hash}` });
});

test('a later commit sorts higher, whatever its hash and time zone, and also in a shallow clone', () => {
  const { dir } = newRepository();
  // By the committer's local clock, the third of these is earlier than the second.
  const times = [
    '2026-03-04T05:06:08Z',
    '2026-03-04T20:00:00+09:00',
    '2026-03-04T04:00:00-08:00',
    '2026-10-01T00:00:00Z',
    '2027-01-01T00:00:00Z',
  ];
  let earlier = versionOf(dir).package;
  for (const time of times) {
    commitAt(dir, time);
    const later = versionOf(dir).package;
    assertSortsAbove(later, earlier);
    const clone = newFolder();
    git(clone, ['clone', '--depth=1', pathToFileURL(dir).href, '.']);
    assert.equal(git(clone, ['rev-list', '--count', 'HEAD']), '1');
    assert.equal(versionOf(clone).package, later);
    earlier = later;
  }
});

test('a package sorts above the archived releases, and below any commit of the next release', () => {
  const { dir } = newRepository();
  const next = versionOf(dir, { release: '0.5.1' }).package;
  commitAt(dir, '2030-01-01T00:00:00Z');
  const current = versionOf(dir).package;
  for (const archived of Object.values(releases)) assertSortsAbove(current, archived.version);
  assertSortsAbove(next, current);
});

test('a changed file marks the commit as dirty, and an untracked one does not', () => {
  const { dir, hash } = newRepository();
  const clean = versionOf(dir);
  writeFileSync(join(dir, 'untracked'), '');
  assert.deepEqual(versionOf(dir), clean);
  writeFileSync(join(dir, 'file'), 'changed');
  assert.deepEqual(versionOf(dir), { ...clean, commit: `${hash}-dirty`, full: `0.5.0+${hash}-dirty` });
});

test('outside git the commit is unknown, also in a folder of an unrelated repository', () => {
  const unpacked = join(newRepository().dir, 'unpacked');
  mkdirSync(unpacked);
  for (const source of [newFolder(), unpacked]) {
    assert.deepEqual(versionOf(source), { release: '0.5.0', commit: 'unknown', full: '0.5.0+unknown', package: '0.5.0' });
  }
});

test('version.cpp is rewritten only for a new commit, so that a second build compiles nothing', () => {
  const { dir } = newRepository();
  const out = newFolder();
  const file = join(out, 'version.cpp');
  versionOf(dir, { out });
  const longAgo = new Date('2020-01-01');
  utimesSync(file, longAgo, longAgo);
  const { mtimeMs } = statSync(file);
  versionOf(dir, { out });
  assert.equal(statSync(file).mtimeMs, mtimeMs);
  const hash = commitAt(dir, '2027-01-01T00:00:00Z');
  assert.equal(versionOf(dir, { out }).commit, hash);
});
