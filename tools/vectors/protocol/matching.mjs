// docs/protocol.md §13, for one template. Points are computed from their logarithms, which is quick and unlike the
// product's way.

import { bls12_381 } from '@noble/curves/bls12-381.js';
import { sign } from './certificateless.mjs';
import { encode, list, u16, u8 } from './encoding.mjs';
import { P1, modR, mul } from './group.mjs';
import { H, H2, H6, tag } from './hash.mjs';
import { open, seal } from './sealing.mjs';
import { O, dot, fields, lambda, nonces, point, pointList, prove, proveLogarithms, range, shareOf, weights }
  from './shared_secrets.mjs';

const firstPositions = (count) => list([Buffer.alloc(256).fill(0xff, 0, count / 8)]);
const capsuleKey = (agreed, capsule) => H6('matching-slot', point(agreed), point(capsule));

/** `signs` has 1n or -1n for each of the template's first positions. */
export function makeSlot(patient, Ppub, x, vaultKey, signs, random) {
  const [u, capsule] = [random.scalars(signs.length), random.scalar()];
  const w = u.map((one, i) => one * x + signs[i]);
  const sealed = seal(capsuleKey(capsule * x, capsule), random.bytes(12), patient.identity.bytes, vaultKey);
  const front = [u8(3), point(x), firstPositions(signs.length), pointList(u), pointList(w), point(capsule), sealed];
  const id = H('matching-slot', patient.identity, ...front);
  const proof = proveLogarithms(id, [...u, capsule], random);
  const signature = sign(patient, 'matching-slot', fields(id, proof), random.bytes(32), Ppub);
  const unseal = (agreed) => open(capsuleKey(agreed, capsule), patient.identity.bytes, sealed);
  return { x, u, w, capsule, unseal, bytes: fields(...front, proof, signature) };
}

export function makeGuess(slot, doctor, signs, random) {
  const [rho, b] = random.scalars(2);
  const encrypted = (factors, r) => [dot(factors, slot.u) + r, dot(factors, slot.w) + r * slot.x];
  const [u, w] = encrypted(signs, rho);
  const bytes = fields(H(slot), doctor, firstPositions(signs.length), ...[u, w, b].map(point));
  const id = H('guess', bytes);

  const a = nonces(id, [rho], signs.length + 4, random);
  const [aRho, aB, beta0, beta1] = a.splice(signs.length);
  const y = weights(id, signs.length);
  const G = bls12_381.G1.hashToCurve(new Uint8Array(), { DST: tag('PEDERSEN') });
  const Q0 = mul(dot(y, a.map((one) => one * one)), G).add(point(beta0));
  const Q1 = mul(dot(y, a.map((one, i) => 2n * one * signs[i])), G).add(point(beta1));
  const c = H2('scan', id, Q1, fields(...[...encrypted(a, aRho), aB].map(point), Q0));
  const f = list(a.map((one, i) => encode(modR(one + c * signs[i]))));
  const proof = fields(Q1, c, f, ...[aRho + c * rho, aB + c * b, beta0 + c * beta1].map(modR));
  return { u, w, b, id, bytes, proof, compared: signs.length };
}

/** Runs both rounds, as the first attempt at each holder. */
export function compare(secret, quorum, slot, { u, w, b, compared, id: guess }, random) {
  const id = H('comparison', secret, guess);
  const tolerance = Math.floor((compared - Math.ceil(Math.sqrt(compared * slot.u.length) / 2)) / 2);
  const scores = range(tolerance + 1).map((d) => BigInt(compared - 2 * d));
  const U = point(u);
  const blindings = quorum.map((j) => {
    const r = nonces(H('attempt', id, u16(1)), [shareOf(secret, j)], scores.length, random);
    const row = pointList(r.map((one) => one * u));
    const context = H('blinding', id, u16(j), row);
    const proof = prove(context, [[P1, O], [O, U]], [shareOf(secret, j), dot(weights(context, r.length), r)], random);
    return { j, r, row, bytes: fields(u16(j), row, proof) };
  });
  const chained = blindings.reduce((before, { j, row }) => H('blindings', before, u16(j), row), id);
  const bases = scores.map((_, d) => blindings.reduce((total, { r }) => total + r[d] * u, slot.capsule + b));
  const parts = blindings.map(({ j, r }) => {
    const share = modR(lambda(quorum, j) * shareOf(secret, j));
    const z = scores.map((v, d) => share * bases[d] - r[d] * (w - v));
    const row = pointList(z);
    const context = H('opening-part', chained, u16(j), row);
    const y = weights(context, z.length);
    const rows = [[P1, O, O], [O, U, O], [O, O, U], [point(dot(y, bases)), point(-w), P1]];
    const witnesses = [share, dot(y, r), dot(y, r.map((one, d) => one * scores[d]))];
    return { z, bytes: fields(u16(j), row, prove(context, rows, witnesses, random)) };
  });
  const candidate = (d) => parts.reduce((total, { z }) => total + z[d], -b * slot.x);
  return { blindings: list(blindings.map(encode)), parts, candidate };
}
