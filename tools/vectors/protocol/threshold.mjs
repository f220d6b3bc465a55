// docs/protocol.md §12 and §13: secrets that hospitals share, and matching by them, for one template. `random` has
// bytes(n), scalar() and scalars(n). A sharing is kept as its whole polynomial, which no party of the product ever has.
// In matching, points are computed from their logarithms, which is quick and unlike the product's way.

import { normalizeZ } from '@noble/curves/abstract/curve.js';
import { bls12_381 } from '@noble/curves/bls12-381.js';
import { sign } from './certificateless.mjs';
import { concat, encode, list, optional, text, toInteger, u16, u32, u64, u8 } from './encoding.mjs';
import { G1, P1, compressed, inverse, modR, mul, sum } from './group.mjs';
import { H, H0, H1_KA, H1_KA_G2, H1_SIG0, H1_SIG1, H2, H6, H7, H_BLS_SIG, tag } from './hash.mjs';
import { open, seal, sealTo } from './sealing.mjs';

export const O = G1.ZERO;
// A wide table pays for itself: a slot has thousands of points.
const tabled = G1.fromAffine(P1.toAffine()).precompute(10);
export const point = (scalar) => mul(scalar, tabled);
export const range = (length) => Array.from({ length }, (_, i) => i);
export const fields = (...values) => concat(...values.map(encode));
export const pointList = (logarithms) => list(normalizeZ(G1, logarithms.map(point)).map(encode));
export const dot = (a, b) => modR(a.reduce((total, one, i) => total + one * b[i], 0n));
export const weights = (context, count) => range(count).map((i) => toInteger(H('weight', context, u32(i)).subarray(0, 16)));
export const shareOf = ({ polynomial }, j) => modR(polynomial.reduceRight((value, a) => value * BigInt(j) + a));
export const lambda = (quorum, j) =>
  quorum.filter((i) => i !== j).reduce((product, i) => modR(product * BigInt(i) * inverse(BigInt(i - j))), 1n);

export function nonces(statement, witnesses, count, random) {
  const seed = H('nonces', statement, fields(...witnesses), random.bytes(32));
  return range(count).map((i) => H0('nonces', seed, u32(i)));
}

/** Each row has the bases of one equation. The images follow from the witnesses. */
export function prove(context, rows, witnesses, random) {
  const apply = (scalars, bases) => sum(bases.map((base, i) => mul(scalars[i], base)));
  const equations = rows.flatMap((bases) => [apply(witnesses, bases), ...bases]);
  const statement = H('relation', context, concat(...equations.map(compressed)));
  const k = nonces(statement, witnesses, witnesses.length, random);
  const c = H2('relation', statement, fields(...rows.map((bases) => apply(k, bases))));
  return fields(c, ...witnesses.map((x, i) => modR(k[i] + c * x)));
}

export const proveLogarithms = (context, logarithms, random) =>
  prove(context, [[P1]], [dot(weights(context, logarithms.length), logarithms)], random);

export const sharing = (name, round, n, polynomial) =>
  ({ name, round, polynomial, bytes: fields(u8(name), u64(round), u16(n), pointList(polynomial)) });

/** Runs a round. Without a previous sharing it draws the vault's key. */
export function dealRound(net, previous, dealers, k, hospitals, random) {
  const [name, round] = previous ? [previous.name, previous.round + 1] : [4, 1];
  const keys = random.scalars(hospitals.length);
  const recipients = list(hospitals.map((hospital, i) => fields(hospital, point(keys[i]))));
  const terms = fields(net, u8(name), u64(round), u16(k), recipients, optional(previous));
  const termsId = H('deal-terms', terms);
  const deals = dealers.map((dealer) => {
    const [polynomial, u] = [random.scalars(k), random.scalar()];
    const own = previous ? shareOf(previous, dealer) : keys[dealer - 1];
    if (previous) polynomial[0] = own;
    const U = point(u);
    const shares = keys.map((key, i) =>
      modR(shareOf({ polynomial }, i + 1) + H0('deal-share', termsId, u16(dealer), u16(i + 1), U, point(u * key))));
    const front = [termsId, u16(dealer), pointList(polynomial), U, list(shares.map(encode))];
    const id = H('deal', ...front);
    return { dealer, polynomial, U, id, bytes: fields(...front, proveLogarithms(id, [...polynomial, u, own], random)) };
  });
  const factors = dealers.map((dealer) => (previous ? lambda(dealers, dealer) : 1n));
  const polynomial = range(k).map((i) => dot(factors, deals.map((deal) => deal.polynomial[i])));
  return { ...sharing(name, round, hospitals.length, polynomial), keys, terms, termsId, deals };
}

export const complaint = ({ dealer, U, id }, j, key, random) =>
  fields(u16(dealer), u16(j), mul(key, U), prove(H('complaint', id, u16(j)), [[P1], [U]], [key], random));

export const receipt = (dealt, j, random) =>
  fields(u16(j), prove(H('share-receipt', dealt.termsId, u16(j)), [[P1]], [shareOf(dealt, j)], random));

/** Runs both rounds of an enrolment. The results are computed from the whole secrets, and not from the parts. */
export function issue(net, secrets, { identity, commitment }, account, quorum, random) {
  const admission = fields(identity, commitment, account);
  const drawn = quorum.map((j) => nonces(H('admission', admission), [shareOf(secrets[0], j)], 2, random));
  const commitments = list(quorum.map((j, i) => fields(u16(j), ...drawn[i].map(point))));
  const id = H('issuance', net, fields(...secrets), admission, commitments);
  const bound = drawn.map(([d, e], i) => d + H2('binding', id, u16(quorum[i])) * e);
  const y = bound.reduce((a, b) => a + b);
  const L = commitment.add(point(y));
  const f = H7(identity, point(shareOf(secrets[0], 0)), L);
  const isPatient = identity.role === 'patient';
  const stated = H_BLS_SIG(isPatient
    ? fields(text('CADUCEUS-V1-PATIENT-ACCOUNT'), net, account, H(identity, L))
    : fields(text('CADUCEUS-V1-ACCOUNT'), net, identity, L, account));
  const aggregate = (of) => [[1, H1_SIG0(of)], [1, H1_SIG1(of)]];
  const bases = [[0, H1_KA(identity)], ...aggregate(identity), [2, stated], ...(isPatient ? aggregate(account) : [])];
  const rows = [...range(3).map((i) => [i, P1]), ...bases].map(([at, base]) => range(3).map((i) => (i === at ? base : O)));
  const parts = quorum.map((j, i) => {
    const [signing, ...others] = secrets.map((secret) => modR(lambda(quorum, j) * shareOf(secret, j)));
    const content = fields(modR(bound[i] + f * signing), mul(others[0], H1_KA_G2(identity)),
      prove(H('key-part', id, u16(j)), rows, others, random), ...bases.map(([at, base]) => mul(others[at], base)));
    return fields(u16(j), sealTo(commitment, identity, 'key-part', { u: random.scalar(), nonce: random.bytes(12) }, content));
  });
  const [partial, signature] = [modR(y + f * shareOf(secrets[0], 0)), mul(shareOf(secrets[3], 0), stated)];
  return { identity, admission, commitments, parts, public_point: L, partial, signature };
}

const firstPositions = (count) => list([Buffer.alloc(256).fill(0xff, 0, count / 8)]);
export const capsuleKey = (agreed, capsule) => H6('matching-slot', point(agreed), point(capsule));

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
  const tolerance = slot.tolerance ?? Math.floor((compared - Math.ceil(Math.sqrt(compared * slot.u.length) / 2)) / 2);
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
