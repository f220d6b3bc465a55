// docs/protocol.md §13, "Kinds and locks" and "Lookup", and the codes of docs/reference/formats.md, "Scans".

import { argon2id } from '@noble/hashes/argon2.js';
import { sign } from './certificateless.mjs';
import { concat, list, u8, u32 } from './encoding.mjs';
import { H } from './hash.mjs';
import { open, seal } from './sealing.mjs';
import { capsuleKey, fields, point, pointList, proveLogarithms, range } from './threshold.mjs';

export function makeLock(patient, x, kind, number, bits, random) {
  const signs = range(8 * bits.length).map((i) => ((bits[i >> 3] >> (i & 7)) & 1 ? -1n : 1n));
  const u = random.scalars(signs.length);
  const w = u.map((one, i) => one * x + signs[i]);
  const [name, points] = [fields(u8(kind), u32(number)), fields(pointList(u), pointList(w))];
  return { name, signs, u, w, bytes: fields(name, points, proveLogarithms(H('lock', patient, point(x), name, points), u, random)) };
}

/** Makes a slot without a lock for scan files. */
export function makeLockSlot(patient, Ppub, x, vaultKey, locks, random) {
  const capsule = random.scalar();
  const sealed = seal(capsuleKey(capsule * x, capsule), random.bytes(12), patient.identity.bytes, vaultKey);
  const front = [u8(4), point(x), fields(u8(0), list(locks.map((one) => one.bytes))), point(capsule), sealed];
  const id = H('lock-slot', patient.identity, ...front);
  const proof = proveLogarithms(id, [capsule], random);
  const signature = sign(patient, 'lock-slot', fields(id, proof), random.bytes(32), Ppub);
  const unseal = (agreed) => open(capsuleKey(agreed, capsule), patient.identity.bytes, sealed);
  return { x, capsule, unseal, bytes: fields(...front, proof, signature) };
}

export const openingNonce = (lock, guess) => concat(Buffer.from('lock'), lock.name, guess.id.subarray(0, 23));

const digitsOf = (head, content) => Buffer.from(concat(content, H('scan-code', head, content).subarray(0, 2))).toString('hex');

export function cardCode(name, number, secret) {
  const head = `sos:${name}:1:`;
  return Buffer.from(
    head +
      digitsOf(head, concat(u32(number), secret))
        .match(/.{4}/g)
        .join('-'),
  );
}
export const fingerCode = (lock, bits) => Buffer.from(`finger:${digitsOf('finger:', concat(lock.name, bits))}`);

const slowHash = (net, input) => Buffer.from(argon2id(input, net, { t: 3, m: 65536, p: 1, dkLen: 32 }));
/** Both take what is already folded. */
export const handleOfNumber = (net, number) => slowHash(net, H('lookup-number', number));
export const handleOfName = (net, key, born) =>
  slowHash(net, H('lookup-name', concat(...[...key].map((one) => u32(one.codePointAt(0)))), born));
