import assert from 'node:assert/strict';
import { beforeEach, test } from 'node:test';
import { eventually, scaled, until } from './patience.mjs';

beforeEach(() => {
  delete process.env.CADUCEUS_TIMEOUT_FACTOR;
});

test('the factor multiplies a limit, and is 1 by default', () => {
  assert.equal(scaled(1000), 1000);
  process.env.CADUCEUS_TIMEOUT_FACTOR = '2.5';
  assert.equal(scaled(1000), 2500);
  assert.equal(scaled(2 ** 31), 2 ** 31 - 1);
});

test('a bad factor is refused by name', async () => {
  for (const bad of ['0', '0.0', '-1', 'slow', '2x', 'Infinity', ' ']) {
    process.env.CADUCEUS_TIMEOUT_FACTOR = bad;
    assert.throws(() => scaled(1000), /CADUCEUS_TIMEOUT_FACTOR must be a positive number/, bad);
    await assert.rejects(
      eventually('anything', () => true),
      /CADUCEUS_TIMEOUT_FACTOR/,
    );
  }
});

test('until returns the first truthy result', async () => {
  const results = [undefined, 0, 'found', 'later'];
  assert.equal(await until('a result', async () => results.shift(), { pause: 1 }), 'found');
});

test('a failure names the condition, the scaled limit and the last result', async () => {
  process.env.CADUCEUS_TIMEOUT_FACTOR = '3';
  await assert.rejects(
    until('a record', () => null, { patience: 10, pause: 1 }),
    { message: 'waited 0.03 s in vain: a record; last seen: null' },
  );
});

test('a predicate judges the result, which a failure then shows', async () => {
  const counts = [1, 2, 0, 3];
  assert.equal(await until('none', () => counts.shift(), { holds: (count) => count === 0, pause: 1 }), 0);
  const waiting = { holds: ({ records }) => records === 3, patience: 5, pause: 1 };
  await assert.rejects(
    until('three', () => ({ records: 2 }), waiting),
    /last seen: \{ records: 2 \}/,
  );
});

test('an error ends until at once, and eventually only at the limit', async () => {
  let looks = 0;
  const look = () => assert.fail(`look ${++looks}`);
  await assert.rejects(until('a server', look), { message: 'look 1' });
  await assert.rejects(eventually('a server', look, { patience: 10, pause: 1 }), ({ message }) =>
    message.endsWith(`a server; last seen: look ${looks}`),
  );
  const ready = looks + 3;
  assert.equal(await eventually('a server', () => (looks < ready ? look() : 'ready'), { pause: 1 }), 'ready');
});

test('a bare number is not taken for options', async () => {
  for (const wait of [until, eventually]) await assert.rejects(wait('anything', Boolean, 5000), TypeError);
});
