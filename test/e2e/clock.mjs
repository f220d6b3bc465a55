// Moves the wall clock of child processes with libfaketime. The test itself may already run with a moved clock (test/at_date.sh).
import { execFileSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { resolve } from 'node:path';

// The dynamic linker expands $LIB to this architecture's directory.
const library = '/usr/$LIB/faketime/libfaketimeMT.so.1';
const otherLibraries = (process.env.LD_PRELOAD ?? '').split(/[: ]/).filter((one) => one && !/libfaketime|libreal_timers/.test(one));

/** Returns by how many seconds this process's clock is ahead of the machine's. */
function ownOffset() {
  const { FAKETIME = '+0' } = process.env;
  const [, count, days] = /^([+-]\d+)(d?)$/.exec(FAKETIME) ?? [];
  if (!count) throw new Error(`FAKETIME must be an offset in seconds or days, such as +730d: ${FAKETIME}`);
  return Number(count) * (days ? 86_400 : 1);
}
const inheritedOffset = ownOffset();

/**
 * Returns the environment variables that put a child's clock ahead of this process's `Date.now()`.
 * REQUIRES: the test's first argument is the build folder.
 * @param {number} seconds negative for the past
 */
export function clockAhead(seconds) {
  const timers = resolve(process.argv[2], 'test', 'libreal_timers.so');
  if (!existsSync(timers)) throw new Error(`${timers} is missing: build the target real_timers`);
  const offset = Math.round(inheritedOffset + seconds);
  return {
    LD_PRELOAD: [timers, library, ...otherLibraries].join(':'),
    FAKETIME: offset < 0 ? String(offset) : `+${offset}`,
    FAKETIME_DONT_FAKE_MONOTONIC: '1',
    FAKETIME_FORCE_MONOTONIC_FIX: '0',
    FAKE_UTIME: '1', // a file time that a program sets reads back the same
  };
}

/**
 * Starts the clock of every later child process at this moment. Throws if libfaketime is missing.
 * @param {number} time in milliseconds since 1970
 */
export function setChildrenClock(time) {
  Object.assign(process.env, clockAhead((time - Date.now()) / 1000));
  const seen = 1000 * Number(execFileSync('date', ['+%s'], { encoding: 'utf8' }));
  if (Math.abs(seen - time) > 60_000) throw new Error('the clock did not move: install the package faketime');
}
