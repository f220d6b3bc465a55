// docs/protocol.md §6 and §7: a doctor's request and a hospital's answer. The doctor signs and proves that it knows b,
// with nonces of their own (R12). The hospital answers with a key for each record and the record under it.

import { concat, decoded, encode, list, refuse, variable } from './encoding.mjs';
import { P1, compressed, modR, mul } from './group.mjs';
import { H, H0, H2, H7, Hsk } from './hash.mjs';
import { openStream, sealStream } from './sealing.mjs';

/** `stated` is what the request says, in the order in which it is hashed. The nonces are drawn for all of it, unless they are given. */
export function prove(signer, purpose, stated, { b, fresh32, ...given }, Ppub_sig) {
  const { secret_value: x, partial: d, public_point } = signer;
  const b_point = mul(b, P1);
  const nonce = given.nonce ?? H0('nonce', d, x, purpose, ...stated, b_point, fresh32);
  const b_nonce = given.b_nonce ?? H0('nonce-b', b, purpose, ...stated, b_point, fresh32);
  const [nonce_point, b_nonce_point] = [nonce, b_nonce].map((secret) => mul(secret, P1));
  // compressed() takes the identity too: the vectors hold requests with a nonce of 0, to be refused.
  const points = [b_point, nonce_point, b_nonce_point].map(compressed);
  const h = H2(purpose, ...stated, Ppub_sig, public_point, ...points);
  const proof = requestProof({ public_point, h, v: modR(nonce + h * (d + x)), v_b: modR(b_nonce + h * b) });
  return { nonce, b_nonce, nonce_point, b_point, b_nonce_point, proof };
}

/** RequestProof = L_B, h, v, v_b */
export function requestProof({ public_point, h, v, v_b }) {
  return { public_point, h, v, v_b, bytes: concat(...[public_point, h, v, v_b].map(encode)) };
}

export const readRequestProof = (reader) =>
  requestProof({ public_point: reader.g1(), h: reader.scalar(), v: reader.scalar(), v_b: reader.scalar() });

export function isProven({ public_point, h, v, v_b }, identity, purpose, stated, b_point, Ppub_sig) {
  const f = H7(identity, Ppub_sig, public_point);
  const T = mul(v, P1).subtract(mul(h, public_point)).subtract(mul(h * f, Ppub_sig));
  const T_of_b = mul(v_b, P1).subtract(mul(h, b_point));
  if (T.is0() || T_of_b.is0()) return false;
  return h === H2(purpose, ...stated, Ppub_sig, public_point, b_point, T, T_of_b);
}

/** sk_j; `context` is H(policy) or htxU, `place` is empty for a keyslot. */
export const answerKey = ({ doctor, hospital, shared, pairing_key, b_point, t_a, context, place, request_hash }) =>
  Hsk('answer', doctor, hospital, shared, pairing_key, b_point, t_a, context, place, request_hash);

export const emrHash = (salt, emr) => H(salt, emr);

/** RecordHead = salt, htxM, bundle proof */
export function recordHead({ salt, htxm, bundle_proof }) {
  return { salt, htxm, bundle_proof, bytes: concat(salt, htxm, variable(bundle_proof)) };
}

const readHead = (reader) =>
  recordHead({ salt: reader.take(32), htxm: reader.take(32), bundle_proof: reader.variable(0, 65536, 'the proof') });

/** ε_j: its first 7 bytes follow from what is sealed, so the same answer has the same bytes. */
export function sealRecord(sk, head, emr) {
  const hemr = emrHash(head.salt, emr);
  const prefix = Hsk('stream', sk, head, hemr).subarray(0, 7);
  return { hemr, prefix, sealed: sealStream(sk, prefix, Buffer.alloc(0), concat(head.bytes, emr)) };
}

export function openRecord(sk, sealed) {
  const opened = openStream(sk, Buffer.alloc(0), sealed);
  let head;
  // What is left after the head is the EMR, whatever its length.
  const emr = decoded(opened, (reader) => {
    head = readHead(reader);
    return reader.take(opened.length - head.bytes.length);
  });
  return { head, emr, hemr: emrHash(head.salt, emr) };
}

/** A body without a head: the keyslot */
export function sealBody(sk, body) {
  const prefix = Hsk('stream', sk, H(body)).subarray(0, 7);
  return { prefix, sealed: sealStream(sk, prefix, Buffer.alloc(0), body) };
}

export const openBody = (sk, sealed) => openStream(sk, Buffer.alloc(0), sealed);

/** Answer = T_a, list of ε_j */
export const answerBytes = (t_a, sealed) => concat(encode(t_a), list(sealed.map(variable)));

/** `count` is how many were asked for. */
export function readAnswer(reader, count) {
  const t_a = reader.g1();
  const sealed = reader.list(0, 256, 'records', () => reader.variable(0, 2 ** 32 - 1, 'a record'));
  return sealed.length === count ? { t_a, sealed } : refuse('not as many records as asked for');
}
