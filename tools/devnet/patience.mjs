// The time limits of all tests. A slow or busy machine sets CADUCEUS_TIMEOUT_FACTOR, which multiplies every one of them.
// A limit only ends a test that would otherwise hang, so it is generous and says nothing about the product's speed.
import { setTimeout as sleep } from 'node:timers/promises';
import { inspect } from 'node:util';

/** The limit in milliseconds, before scaling, for any one thing that a test waits for. */
export const defaultPatience = 180_000;

// Node's timers fire at once when they are given a longer delay than this.
const longestTimer = 2 ** 31 - 1;

/**
 * Multiplies a time limit by CADUCEUS_TIMEOUT_FACTOR, which is 1 if it is unset or empty.
 * @param {number} [ms] The limit on an ordinary machine.
 * @returns {number} Whole milliseconds. The result is never 0, which many interfaces take for no limit.
 */
export function scaled(ms = defaultPatience) {
  const text = process.env.CADUCEUS_TIMEOUT_FACTOR || '1';
  if (!/^\d+(\.\d+)?$/.test(text) || Number(text) === 0) {
    throw new Error(`CADUCEUS_TIMEOUT_FACTOR must be a positive number, such as 2 or 1.5, not "${text}"`);
  }
  return Math.min(Math.max(Math.ceil(ms * Number(text)), 1), longestTimer);
}

/**
 * Most looks start a command or several, and take the processor from the servers that they wait for. Resting three times as long as
 * a look took leaves the servers most of it.
 * @param {number} lookMs
 */
const pauseAfter = (lookMs) => Math.min(Math.max(3 * lookMs, 300), 2000);

/**
 * @template T
 * @typedef {object} Waiting
 * @property {(seen: T) => unknown} [holds] Whether a look's result ends the wait. By default any truthy result does. With this, a failure
 *   shows the whole result, and not just `false`.
 * @property {number} [patience] The time limit in milliseconds. It is scaled here, so the caller does not scale it.
 * @property {number} [pause] The milliseconds between two looks. By default it grows with the time that a look takes.
 * @property {boolean} [despiteErrors] Whether an error of a look means "not yet". By default it ends the wait.
 */

/**
 * Calls `look` until its result holds, and returns that. The last look begins after the time limit, so a test that
 * got no processor time for a while does not fail on an old observation.
 * @template T
 * @param {string} what The condition, for the failure's message.
 * @param {() => T | Promise<T>} look
 * @param {Waiting<T>} [waiting]
 * @returns {Promise<NonNullable<T>>}
 */
export async function until(what, look, waiting = {}) {
  if (typeof waiting !== 'object') throw new TypeError(`until takes { patience, pause }, not ${inspect(waiting)}`);
  const { holds = Boolean, patience = defaultPatience, pause, despiteErrors = false } = waiting;
  const limit = scaled(patience);
  const end = performance.now() + limit;
  for (;;) {
    const began = performance.now();
    const isLast = began >= end;
    let seen;
    try {
      const found = await look();
      if (holds(found)) return found;
      if (isLast) seen = inspect(found, { depth: 4, maxArrayLength: 30, maxStringLength: 2000 });
    } catch (error) {
      if (!despiteErrors) throw error;
      seen = error instanceof Error ? error.message : inspect(error);
    }
    if (isLast) throw new Error(`waited ${limit / 1000} s in vain: ${what}; last seen: ${seen}`);
    await sleep(pause ?? pauseAfter(performance.now() - began));
  }
}

/**
 * Like `until`, for a look that may fail for a while, such as an assertion or a command to a server that is starting.
 * @template T
 * @param {string} what
 * @param {() => T | Promise<T>} look
 * @param {Waiting<T>} [waiting]
 * @returns {Promise<NonNullable<T>>}
 */
export function eventually(what, look, waiting = {}) {
  return until(what, look, typeof waiting === 'object' ? { ...waiting, despiteErrors: true } : waiting);
}
