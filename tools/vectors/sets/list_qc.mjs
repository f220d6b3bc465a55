// docs/protocol.md §3 and §8, certificates that are lists of Ed25519 signatures: three of four hospitals sign.

import { ed25519 } from '@noble/curves/ed25519.js';
import { bytesOf, scalarOf } from '../cast.mjs';
import { concat, encode, list, text, u64, u8 } from '../protocol/encoding.mjs';
import { Hsk } from '../protocol/hash.mjs';
import { prove, publicKey, signerSet } from '../protocol/multi_signature.mjs';

export default function list_qc() {
  const net = bytesOf('a network with lists'), block = bytesOf('its block');
  const hospitals = [0, 1, 2, 3].map((place) => {
    const secret = scalarOf(`BLS key ${place} of 4`), seed = Hsk('consensus-ed25519', secret);
    const of_bls = concat(encode(publicKey(secret)), encode(prove(secret)));
    const possession = ed25519.sign(concat(text('CADUCEUS-V1-LIST-KEY'), encode(publicKey(secret))), seed);
    return { key: concat(encode(secret), encode(publicKey(secret))), seed, of_bls, known: concat(u8(1), ed25519.getPublicKey(seed), possession, of_bls) };
  });
  const signers = [0, 2, 3], high_views = [7, 5, 7];
  const signatures = (statementOf) => concat(u8(signers.length), ...signers.map((place, i) => ed25519.sign(statementOf(i), hospitals[place].seed)));
  const qc = concat(u64(7), block, signerSet(4, signers), signatures(() => concat(text('CADUCEUS-V1-VOTE'), net, u64(7), block)));
  const timeouts = signatures((i) => concat(text('CADUCEUS-V1-TIMEOUT'), net, u64(8), u64(high_views[i])));
  return {
    about: 'QC(7), and TC(8) with two high views. `known` is a consensus key as genesis has it, `of_bls` the same without a key for lists.',
    net, block, hospitals, signers, qc,
    tc: concat(u64(8), signerSet(4, signers), list(high_views.map(u64)), timeouts, qc),
  };
}
