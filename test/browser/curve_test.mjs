// Tests the wallet's field arithmetic (src/browser/port/blst.c) against BigInt and native blst, and checks the shipped module for branches.
// The vectors of the protocol run on the same arithmetic in the test browser.core.
//   node curve_test.mjs BUILD [SEED]
import assert from 'node:assert/strict';
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { test } from 'node:test';
import { jobOf, numberIn, p, resultOf, runNatively, runnerOf } from './curve.mjs';
import { functionsOf, leakIn } from './straight_line.mjs';

const [build, seed = '1'] = process.argv.slice(2);
const inWallet = runnerOf(readFileSync(join(build, 'browser/test/curve.wasm')));

const quickOperations = ['sum', 'difference', 'product', 'square', 'product2', 'square2'];
const longOperations = ['inverse', 'root', 'root2'];
const R = 1n << 384n;
const range = (count) => Array.from({ length: count }, (_, i) => BigInt(i));
const pairsOf = (firsts, seconds) => firsts.flatMap((a) => seconds.map((b) => [a, b]));

let drawn = 0;
const randomWords = () => numberIn(createHash('sha384').update(`${seed} ${++drawn}`).digest());
const randomElement = () => randomWords() % p;
const randomPair = () => [randomElement(), randomElement()];

// Limbs begin at multiples of 30 bits, or 6 bits below them in the first operand, and words at multiples of 32.
const borders = range(13).flatMap((i) => [30n * i, 30n * i + 24n, 32n * i]);
const powers = borders.flatMap((bit) => [1n << bit, (1n << bit) - 1n, R - (1n << bit), p - (1n << bit)]);
const edges = [...new Set([0n, 2n, p - 2n, (p - 1n) / 2n, (p + 1n) / 2n, R % p, (R * R) % p, p, p + 1n, 2n * p - 1n, ...powers])];
const anyEdges = edges.filter((one) => one >= 0n && one < R);
const reducedEdges = anyEdges.filter((one) => one < p);

function expectProducts(pairs) {
  for (const [a, b] of pairs) {
    const product = resultOf(inWallet(jobOf('product', [a], [b])));
    assert(product < p && (product * R) % p === (a * b) % p, `0x${a.toString(16)} · 0x${b.toString(16)}`);
  }
}

function expectAsNative(count, makeJob) {
  const jobs = Array.from({ length: count }, (_, i) => makeJob(i));
  for (const [i, native] of runNatively(join(build, 'native_curve'), jobs).entries()) {
    assert(native.equals(inWallet(jobs[i])), `with seed ${seed}, this job has another result: ${jobs[i].toString('hex', 0, 200)}`);
  }
}

test('the product of any two edge values is right and reduced, also if one of them is not reduced', () => {
  const pairs = pairsOf(anyEdges, reducedEdges);
  expectProducts([...pairs, ...pairs.map(([a, b]) => [b, a])]);
});

// A multiple of p makes the value before the last subtraction exactly p. Multiplying by R keeps an edge value as the result.
test('the last subtraction is right at its borders', () => {
  expectProducts(range(9).flatMap((times) => pairsOf([times * p], [1n, p - 1n, randomElement()])));
  expectProducts(pairsOf(anyEdges, [R % p, p - (R % p)]));
});

test('the sum and the difference of any two edge values are right', () => {
  for (const [a, b] of pairsOf(reducedEdges, reducedEdges)) {
    assert.equal(resultOf(inWallet(jobOf('sum', [a], [b]))), (a + b) % p);
    assert.equal(resultOf(inWallet(jobOf('difference', [a], [b]))), (a + p - b) % p);
  }
});

test('adding zero changes exactly the unreduced values, which is how blst refuses such a coordinate', () => {
  for (const a of anyEdges) assert.equal(resultOf(inWallet(jobOf('sum', [a], [0n]))), a < p ? a : a - p);
});

test('the product of random values is right', () => expectProducts(range(20_000).map(() => [randomWords(), randomElement()])));

test('field operations on edge values agree with native blst', () => {
  const edge = () => reducedEdges[Number(randomWords() % BigInt(reducedEdges.length))];
  for (const operation of [...quickOperations, ...longOperations]) {
    expectAsNative(2 * reducedEdges.length, (i) => jobOf(operation, [reducedEdges[i >> 1], edge()], [edge(), edge()]));
  }
});

test('field and group operations on random values agree with native blst', () => {
  const compare = (operation, count) => expectAsNative(count, () => jobOf(operation, randomPair(), randomPair()));
  for (const operation of quickOperations) compare(operation, 5000);
  for (const operation of longOperations) compare(operation, 200);
  for (const operation of ['multiples', 'pairing']) compare(operation, 40);
});

// The module has no names, so the functions are found by their constants.
test('the shipped product, sum and difference have no branch, and no address that depends on an operand', () => {
  const minusInverseOfP = Buffer.from([0x42, 0xfd, 0xff, 0xf3, 0xff, 0x03]); // i64.const 0x3ffcfffd
  const lowestWordOfP = Buffer.from([0x42, 0xab, 0xd5, 0xfe, 0xff, 0x0f]); // i64.const 0xffffaaab
  const functions = ['wallet.wasm', 'later.wasm'].flatMap((file) => functionsOf(readFileSync(join(build, 'browser', file))));
  const leaksWhere = (constant) => functions.filter((body) => body.includes(constant)).map(leakIn);
  assert.deepEqual(leaksWhere(minusInverseOfP), [undefined]);
  assert.deepEqual(leaksWhere(lowestWordOfP), [undefined, undefined]);
});

test('that check finds an injected branch, selection and secret address', () => {
  const parameter = [0x20, 0];
  const load = [0x28, 2, 0];
  const secret = [...parameter, ...load];
  const leakOf = (...code) => leakIn(Buffer.from([0, ...code, 0x0b]));
  assert.equal(leakOf(...parameter, ...secret, 0x36, 2, 0), undefined);
  assert.equal(leakOf(...secret, 0x04, 0x40, 0x0b), 'the instruction 0x4');
  assert.equal(leakOf(...parameter, ...parameter, ...secret, 0x1b), 'the instruction 0x1b');
  assert.match(leakOf(...secret, 0x21, 1, ...parameter, 0x20, 1, 0x6a, ...load), /address/);
  assert.match(leakOf(...secret, ...parameter, 0x36, 2, 0), /address/);
});
