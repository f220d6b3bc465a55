// The hashes and signatures of docs/protocol.md §1 and §3, as receipts need them.
import { bls12_381 } from "@noble/curves/bls12-381.js";
import { ed25519 } from "@noble/curves/ed25519.js";
import { sha256 } from "@noble/hashes/sha2.js";

export { sha256 };

export function joined(...parts: Uint8Array[]): Uint8Array {
  const all = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

export function textBytes(text: string): Uint8Array {
  return new TextEncoder().encode(text);
}

export function bigEndian(value: bigint, size: number): Uint8Array {
  return Uint8Array.from({ length: size }, (_, i) => Number((value >> BigInt(8 * (size - 1 - i))) & 255n));
}

// Puts its length before a part.
export function measured(part: Uint8Array): Uint8Array {
  return joined(bigEndian(BigInt(part.length), 4), part);
}

// Returns H(x1, …, xn).
export function H(...parts: Uint8Array[]): Uint8Array {
  return sha256(joined(...[textBytes("CADUCEUS-V1-H"), ...parts].map(measured)));
}

const { G1, G2, fields, pairingBatch } = bls12_381;
export type Key = InstanceType<typeof G2.Point>;

// Reads a key: a point that is on the curve, in the group, and not its identity.
export function keyOf(bytes: Uint8Array): Key {
  const key = G2.Point.fromBytes(bytes);
  key.assertValidity();
  if (key.is0()) throw new Error("the identity is nobody's key");
  return key;
}

// Whether a signature is the sum of the signatures of these keys' owners under a message. A proof that a key is
// possessed is its signature of itself, under another tag.
export function isSigned(message: Uint8Array, keys: readonly Key[], signature: Uint8Array, tag: "SIG" | "POP" = "SIG"): boolean {
  const sum = G1.Point.fromBytes(signature);
  sum.assertValidity();
  const hashed = G1.hashToCurve(measured(message), { DST: `CADUCEUS-V1-BLS-${tag}` }) as typeof sum;
  const key = keys.reduce((all, one) => all.add(one));
  if (sum.is0() || key.is0()) return false;
  const product = pairingBatch([
    { g1: sum.negate(), g2: G2.Point.BASE },
    { g1: hashed, g2: key },
  ]);
  return fields.Fp12.eql(product, fields.Fp12.ONE);
}

// Whether a list has the Ed25519 signature of each of these keys under a message, in their order.
export function isListSigned(message: Uint8Array, keys: readonly (Uint8Array | undefined)[], list: readonly Uint8Array[]): boolean {
  return keys.length === list.length && keys.every((key, i) => key && ed25519.verify(list[i]!, message, key, { zip215: false }));
}
