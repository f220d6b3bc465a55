// Hashes: those that RFC 9380 publishes, and ours.

import { readFileSync } from 'node:fs';
import { expand_message_xmd, hash_to_field } from '@noble/curves/abstract/hash-to-curve.js';
import { bls12_381 } from '@noble/curves/bls12-381.js';
import { sha256, sha256 as nobleSha256 } from '@noble/hashes/sha2.js';
import { bytesOf, ensure, ensureEqual, scalarOf } from '../cast.mjs';
import { seq } from '../protocol/encoding.mjs';
import * as group from '../protocol/group.mjs';
import * as hash from '../protocol/hash.mjs';

const official = JSON.parse(readFileSync(new URL('rfc9380-official.json', import.meta.url), 'utf8'));

const spell = (parts) => parts.map((part) => (typeof part === 'string' ? part : part[0].repeat(part[1]))).join('');
const messages = official.messages.map((parts) => Buffer.from(spell(parts)));

function expanded(dst, length) {
  return official.expand_message_xmd[length].map((uniform_bytes, i) => {
    const len_in_bytes = Number(length);
    const ours = Buffer.from(expand_message_xmd(messages[i], Buffer.from(dst), len_in_bytes, sha256));
    ensureEqual(ours.toString('hex'), uniform_bytes, `K.1, ${length}, message ${i}`);
    return { msg: messages[i], len_in_bytes, uniform_bytes };
  });
}

const g1Coordinates = ({ x, y }) => ({ x: group.fpBytes(x), y: group.fpBytes(y) });
const g2Coordinates = ({ x, y }) =>
  ({ x_c0: group.fpBytes(x.c0), x_c1: group.fpBytes(x.c1), y_c0: group.fpBytes(y.c0), y_c1: group.fpBytes(y.c1) });

function hashed(hasher, { suite, dst, points }, coordinates) {
  const vectors = points.map((published, i) => {
    const point = hasher.hashToCurve(messages[i], { DST: dst });
    for (const [name, value] of Object.entries(coordinates(point.toAffine())))
      ensureEqual(value.toString('hex'), published[name], `${suite}, message ${i}, ${name}`);
    return { msg: messages[i], ...published, compressed: point };
  });
  return { suite, dst, vectors };
}

/** The published values of RFC 9380. Noble must agree with them before it may speak for anything else. */
export function rfc9380() {
  const { dst } = official.expand_message_xmd;
  return {
    about:
      'RFC 9380, published values: expand_message_xmd (K.1), hash_to_curve into G1 (J.9.1) and G2 (J.10.1). dst is ' +
      'ASCII text; msg and values are hex, field elements big-endian; compressed is the same point in Zcash form ' +
      'and is ours.',
    expand_message_xmd: { hash: 'SHA-256', dst, vectors: [...expanded(dst, '0x20'), ...expanded(dst, '0x80')] },
    g1: hashed(bls12_381.G1, official.g1, g1Coordinates),
    g2: hashed(bls12_381.G2, official.g2, g2Coordinates),
  };
}

const binary = Buffer.from(Array.from({ length: 256 }, (_, i) => i));
const sequences = [
  { what: 'no element', elements: [] },
  { what: 'one empty element', elements: [''] },
  { what: 'text and bytes, one element empty', elements: ['text', '', binary, bytesOf('an element')] },
  { what: 'ab, c', elements: ['ab', 'c'] },
  { what: 'a, bc: the same letters, another sequence', elements: ['a', 'bc'] },
  { what: 'a scalar, a point of G1, a point of G2', elements: [group.r - 1n, group.P1, group.P2] },
].map(({ what, elements }) => ({
  what,
  elements: elements.map((element) => (typeof element === 'string' ? Buffer.from(element) : element)),
  seq: seq(...elements),
}));

const labels = ['k_init', 'k_resp', 'enc-i2r', 'enc-r2i', ''];

function scalarsUnder(name) {
  const dst = hash.tag(name);
  return { hash: name, dst, results: sequences.map(({ elements, seq: bytes }) => {
    const scalar = hash[name](...elements);
    // Noble's own hash_to_field, given r for a modulus, is a second way to the same scalar.
    const options = { DST: dst, p: group.r, m: 1, k: 128, expand: 'xmd', hash: nobleSha256 };
    ensureEqual(hash_to_field(bytes, 1, options)[0][0], scalar, `${name} over ${bytes.toString('hex')}`);
    return scalar;
  }) };
}

const pointsUnder = (functions) =>
  Object.entries(functions).map(([name, intoPoint]) => ({
    hash: name,
    dst: hash.tag(name),
    results: sequences.map(({ elements }) => intoPoint(...elements)),
  }));

const keysUnder = (name) =>
  labels.map((label) => ({
    hash: name,
    salt: hash.tag(name),
    label,
    results: sequences.map(({ elements }) => hash[name](label, ...elements)),
  }));

function pairing() {
  const published = '4bb3f049849e856bd6879346f3978c28b031a407701c01ebb19d74a35c645520';
  const g = group.pairing(group.P1, group.P2);
  const generator_sha256 = hash.sha256(group.gtBytes(g));
  ensureEqual(generator_sha256.toString('hex'), published, 'SHA-256 of e(P1, P2)');
  ensure(group.gtEqual(g, group.slowPairing(group.P1, group.P2)), 'the final exponent is 3 (p^12 - 1) / r');

  const [a, b] = [scalarOf('pairing a'), scalarOf('pairing b')];
  const [a_p1, b_p2] = [group.mul(a, group.P1), group.mul(b, group.P2)];
  const value = group.pairing(a_p1, b_p2);
  ensure(group.gtEqual(value, group.gtPower(g, a * b)), 'e(a·P1, b·P2) = g^(ab)');
  return {
    about: 'GT bytes: w^0 … w^5, each c0, c1, each 48 bytes. e is the pairing with final exponent 3 (p^12 - 1) / r.',
    generator_g1: group.P1,
    generator_g2: group.P2,
    generators_paired: group.gtBytes(g),
    generators_paired_sha256: generator_sha256,
    a, b, a_p1, b_p2,
    paired: group.gtBytes(value),
    paired_sha256: hash.sha256(group.gtBytes(value)),
  };
}

/** Every hash of docs/protocol.md over the same sequences, and the bytes of the pairing (R1). */
export function hashes() {
  return {
    about:
      'Hashes of docs/protocol.md. results[i] is the hash over sequences[i].elements; seq is what is hashed, before ' +
      'any tag. dst, salt and label are ASCII text. H hashes seq with the element CADUCEUS-V1-H before the others.',
    sequences,
    into_scalars: ['H0', 'H2', 'H4', 'H5', 'H7'].map(scalarsUnder),
    into_g1: pointsUnder({
      'H1-KA': hash.H1_KA,
      'H1-SIG0': hash.H1_SIG0,
      'H1-SIG1': hash.H1_SIG1,
      'H1-W': hash.H1_W,
      'BLS-SIG': hash.H_BLS_SIG,
      'BLS-POP': hash.H_BLS_POP,
    }),
    into_g2: pointsUnder({ "H1'-KA": hash.H1_KA_G2 }),
    into_bytes: [{ hash: 'H', tag: hash.tag('H'), results: sequences.map(({ elements }) => hash.H(...elements)) }],
    into_keys: [...keysUnder('H6'), ...keysUnder('Hsk')],
    pairing: pairing(),
  };
}
