// docs/protocol.md, "Sealing" and "Sealing to a key": AES-256-GCM short and in chunks, the keystore, and messages that
// only a key's holder opens. AES is OpenSSL's, Argon2 is noble's.

import { createCipheriv, createDecipheriv } from 'node:crypto';
import { argon2id } from '@noble/hashes/argon2.js';
import { concat, decoded, encode, refuse, u32, u8, variable } from './encoding.mjs';
import { P1, compressed, modR, mul } from './group.mjs';
import { H0, H2, Hsk } from './hash.mjs';

export const chunkSize = 65536;
const tagSize = 16;

function encrypt(key, nonce, associatedData, plaintext) {
  const cipher = createCipheriv('aes-256-gcm', key, nonce, { authTagLength: tagSize });
  cipher.setAAD(associatedData);
  return concat(cipher.update(plaintext), cipher.final(), cipher.getAuthTag());
}

function decrypt(key, nonce, associatedData, ciphertextAndTag) {
  if (ciphertextAndTag.length < tagSize) refuse('no room for the tag');
  const decipher = createDecipheriv('aes-256-gcm', key, nonce, { authTagLength: tagSize });
  decipher.setAAD(associatedData);
  decipher.setAuthTag(ciphertextAndTag.subarray(-tagSize));
  const plaintext = decipher.update(ciphertextAndTag.subarray(0, -tagSize));
  try {
    return concat(plaintext, decipher.final());
  } catch {
    return refuse('the tag does not fit');
  }
}

/** Short: nonce, ciphertext, tag */
export const seal = (key, nonce, associatedData, plaintext) =>
  concat(nonce, encrypt(key, nonce, associatedData, plaintext));

export const open = (key, associatedData, sealed) =>
  decrypt(key, sealed.subarray(0, 12), associatedData, sealed.subarray(12));

/** The parts of length `size` that make up `bytes`; one empty part if there are no bytes, and only then. */
function split(bytes, size) {
  const count = Math.max(1, Math.ceil(bytes.length / size));
  return Array.from({ length: count }, (_, i) => bytes.subarray(i * size, (i + 1) * size));
}

const chunkNonce = (prefix, i, count) => concat(prefix, u32(i), u8(i === count - 1 ? 1 : 0));

/** STREAM: place and end of a chunk stand in its nonce, so none can be moved, dropped or cut off. */
export function sealStream(key, prefix, associatedData, plaintext) {
  const chunks = split(plaintext, chunkSize);
  return concat(prefix, ...chunks.map((c, i) => encrypt(key, chunkNonce(prefix, i, chunks.length), associatedData, c)));
}

export function openStream(key, associatedData, sealed) {
  const prefix = sealed.subarray(0, 7);
  const chunks = split(sealed.subarray(7), chunkSize + tagSize);
  return concat(...chunks.map((c, i) => decrypt(key, chunkNonce(prefix, i, chunks.length), associatedData, c)));
}

/** Everything before the nonce is the associated data: parameters cannot be changed unseen. */
export function keystore({ memory_kib, passes, lanes, salt, password, nonce, contents }) {
  const header = concat(encode('CADKEYS1'), u32(memory_kib), u32(passes), u32(lanes), salt);
  const key = Buffer.from(argon2id(password, salt, { m: memory_kib, t: passes, p: lanes, dkLen: 32, version: 0x13 }));
  return { key, bytes: concat(header, nonce, variable(encrypt(key, nonce, header, contents))) };
}

export function openKeystore(bytes, key) {
  const header = bytes.subarray(0, 36);
  return decrypt(key, bytes.subarray(36, 48), header, bytes.subarray(52));
}

/** E = ε·P1 with proof of possession */
export function sealingKey(identity, secret, fresh32) {
  const proof_nonce = H0('nonce', secret, 'sealing-key', identity, fresh32);
  return { fresh32, proof_nonce, ...sealingKeyWithNonce(identity, secret, proof_nonce) };
}

export function sealingKeyWithNonce(identity, secret, nonce) {
  const public_key = mul(secret, P1);
  const proof_nonce_point = mul(nonce, P1);
  // compressed() takes the identity too: the vectors hold a proof with the nonce 0, to be refused.
  const challenge = H2('sealing-key', identity, public_key, compressed(proof_nonce_point));
  return { public_key, proof_nonce_point, challenge, response: modR(nonce + challenge * secret) };
}

export function isPossessed(identity, { public_key, challenge, response }) {
  const R = mul(response, P1).subtract(mul(challenge, public_key));
  return !R.is0() && challenge === H2('sealing-key', identity, public_key, R);
}

/** SealedTo = u·P1, variable bytes */
export function sealTo(public_key, recipient, use, { u, nonce }, message) {
  const [shared, u_point] = [mul(u, public_key), mul(u, P1)];
  const key = Hsk(use, shared, u_point, recipient);
  const bytes = concat(encode(u_point), variable(seal(key, nonce, recipient.bytes, message)));
  return { u, u_point, shared, key, nonce, bytes };
}

export function openSealedTo(secret, recipient, use, bytes) {
  return decoded(bytes, (reader) => {
    const u_point = reader.g1();
    const key = Hsk(use, mul(secret, u_point), u_point, recipient);
    return open(key, recipient.bytes, reader.variable(28, 2 ** 32 - 1, 'the sealed message'));
  });
}
