// The rows of the tables of documented requests, and how an answer is compared with what a row expects.
import assert from 'node:assert/strict';
import { inspect, isDeepStrictEqual } from 'node:util';
import { eventually } from '../../../tools/devnet/patience.mjs';

/**
 * A row has the releases that documented the request, its title, a function that sends it, and the expected answer. The rows of a
 * table run in order, and later ones read what earlier ones wrote.
 * @typedef {[string[], string, () => Promise<unknown>, unknown, { waits: boolean }?]} Row
 */

export const since040 = ['60a13e8'];
export const since030 = ['cdfc479', ...since040];
export const since020 = ['3e897c2', ...since030];

/** Ends a row that only reads, and whose answer depends on work in the background. It is sent until its answer is the expected one. */
export const waits = { waits: true };

/** Expects a list of just these values, in any order. */
export const just =
  (...values) =>
  (/** @type {unknown} */ list) =>
    Array.isArray(list) && isDeepStrictEqual([...list].sort(), [...values].sort());

/** Expects a list with one element for each of these expectations, in their order. */
export const inOrder =
  (...expected) =>
  (/** @type {unknown} */ list) =>
    Array.isArray(list) && list.length === expected.length && expected.every((one, i) => !differenceOf(list[i], one));

const types = new Map([
  [String, (value) => typeof value === 'string'],
  [Number, (value) => typeof value === 'number'],
  [Boolean, (value) => typeof value === 'boolean'],
  [Array, Array.isArray],
  [Object, (value) => typeof value === 'object' && value !== null],
]);

/**
 * Says where a value differs from an expectation. An expected object or array needs only its own members, since later releases may add
 * more. `String` and the like expect a type, a regular expression expects a text, and any other function is a test.
 * @param {any} value
 * @param {any} expected
 * @returns {string | undefined} undefined if the value is as expected
 */
function differenceOf(value, expected, path = 'answer') {
  const unless = (holds) =>
    holds ? undefined : `${path} is ${inspect(value, { depth: 5 }).slice(0, 1200)}, but expected ${inspect(expected, { depth: 5 })}`;
  if (typeof expected === 'function') return unless((types.get(expected) ?? expected)(value));
  if (expected instanceof RegExp) return unless(typeof value === 'string' && expected.test(value));
  if (Array.isArray(expected)) return unless(Array.isArray(value) && expected.every((one) => value.some((it) => !differenceOf(it, one))));
  if (typeof expected !== 'object' || expected === null || typeof value !== 'object' || value === null) return unless(value === expected);
  return Object.entries(expected)
    .map(([key, one]) => differenceOf(value[key], one, `${path}.${key}`))
    .find(Boolean);
}

/**
 * Sends every row of a table, and prints those that fail.
 * @param {string} table
 * @param {Row[]} rows
 * @returns {Promise<string[]>} the titles of the rows that failed
 */
export async function sendRows(table, rows) {
  const failed = [];
  for (const [releases, title, request, expected, options] of rows) {
    const check = async () => {
      const answer = await request();
      const difference = differenceOf(answer, expected);
      assert(!difference, `${difference}\n${answer?.text?.slice(0, 600) ?? ''}`);
      return true;
    };
    try {
      await (options?.waits ? eventually(title, check, { pause: 1000 }) : check());
    } catch (error) {
      failed.push(`${table}: ${title}`);
      console.error(`FAILED  ${table}: ${title} (${releases.join(', ') || 'unreleased'}): ${error.message}`);
    }
  }
  console.log(`${table}: ${rows.length - failed.length} of ${rows.length} requests have their outcome`);
  return failed;
}

/**
 * Returns a function that sends a request such as `GET Patient` to an address below `base`, with these headers and any further ones.
 * Its answer has `status`, `headers`, `text`, and `body` if that is JSON.
 * @param {string} base
 * @param {Record<string, string>} [usualHeaders]
 */
export function clientOf(base, usualHeaders = {}) {
  return async (/** @type {string} */ line, /** @type {any} */ content = undefined, moreHeaders = {}) => {
    const [method, path = ''] = line.split(' ');
    const isRaw = content === undefined || typeof content === 'string' || content instanceof Uint8Array;
    const response = await fetch(path.startsWith('http') ? path : `${base}/${path}`, {
      method,
      redirect: 'manual',
      headers: { 'accept-language': 'en', ...usualHeaders, ...moreHeaders },
      body: isRaw ? content : JSON.stringify(content),
    });
    const [headers, text] = [Object.fromEntries(response.headers), await response.text()];
    const isJson = text !== '' && /json/.test(headers['content-type'] ?? '') && response.status !== 206;
    return { status: response.status, headers, text, body: isJson ? JSON.parse(text) : undefined };
  };
}

/** Returns a client of a FHIR server, as `clientOf` does. */
export const fhirClientOf = (/** @type {string} */ base, token = '') =>
  clientOf(base, {
    accept: 'application/fhir+json',
    'content-type': 'application/fhir+json',
    ...(token && { authorization: `Bearer ${token}` }),
  });

/** Returns the id of the Patient resource of a patient with this identity. */
export const idOf = (/** @type {string} */ identity) => /[0-9a-f]{20,}/.exec(identity)[0];

/** Returns a bundle. An entry without a `request` is a resource, which is PUT if it has an id and POSTed otherwise. */
export function bundle(/** @type {string} */ type, ...entries) {
  const requestFor = ({ resourceType, id }) =>
    id ? { method: 'PUT', url: `${resourceType}/${id}` } : { method: 'POST', url: resourceType };
  return { resourceType: 'Bundle', type, entry: entries.map((one) => (one.request ? one : { resource: one, request: requestFor(one) })) };
}

/** Expects the answer to a bundle whose entries have these statuses. */
export const entriesWith = (/** @type {number[]} */ ...statuses) => ({
  status: 200,
  body: { entry: inOrder(...statuses.map((status) => ({ response: { status: new RegExp(`^${status}`) } }))) },
});

/** Expects an OperationOutcome, with this error code if one is given. */
export const refused = (/** @type {number} */ status, code = '') => ({
  status,
  body: {
    resourceType: 'OperationOutcome',
    issue: [{ severity: 'error', diagnostics: String, details: { text: String, ...(code && { coding: [{ code }] }) } }],
  },
});
