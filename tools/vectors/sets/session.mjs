// docs/protocol.md §11: a browser's session, with certificates as docs/formats.md has them.

import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { bytesOf } from '../cast.mjs';
import { concat, optional, text, u16, u32, u8, variable } from '../protocol/encoding.mjs';
import { H, Hsk } from '../protocol/hash.mjs';
import { sealStream } from '../protocol/sealing.mjs';

const hex = (digits) => Buffer.from(digits, 'hex');
function der(tag, ...parts) {
  const content = concat(...parts.map((part) => Buffer.from(part))), size = content.length;
  return concat(u8(tag), size < 128 ? u8(size) : size < 256 ? concat(u8(0x81), u8(size)) : concat(u8(0x82), u16(size)), content);
}
const sequence = (...parts) => der(0x30, ...parts);
const bits = (bytes) => der(3, u8(0), bytes);

// Without a name it is an authority's own.
function holder(label, name, issuer) {
  const seed = bytesOf(`key of ${label}`), algorithm = sequence(der(6, hex('2b6570')));
  const critical = (id, value) => sequence(der(6, hex(id)), der(1, hex('ff')), der(4, value));
  const extensions = [critical('551d13', sequence()), ...(name ? [critical('551d11', sequence(der(0x86, name)))] : [])];
  const signed = sequence(der(0xa0, der(2, u8(2))), der(2, u8(1)), algorithm, sequence(),
    sequence(der(0x17, '260101000000Z'), der(0x18, '20520229235959Z')), sequence(),
    sequence(algorithm, bits(ed25519.getPublicKey(seed))), der(0xa3, sequence(...extensions)));
  return { name, seed, certificate: sequence(signed, algorithm, bits(ed25519.sign(signed, issuer?.seed ?? seed))) };
}

export default function session() {
  const authority = holder('the authority', '');
  const server = holder('h1', 'caduceus:hospital:h1:1', authority), client = holder('a patient', 'caduceus:patient:abc:1', authority);
  const [client_secret, server_secret] = ['client', 'server'].map((side) => bytesOf(`session of the ${side}`));
  const hello = concat(u8(1), text(server.name), x25519.getPublicKey(client_secret));
  const share = x25519.getPublicKey(server_secret), agreed = x25519.getSharedSecret(client_secret, share);
  const transcript = H('session', hello, share, server.certificate);
  const proof = (side, { seed, certificate }) => concat(variable(certificate), ed25519.sign(H(`session-${side}`, transcript, certificate), seed));
  const sealed = (side, number, frame) => concat(transcript.subarray(0, 16), u8(side === 'server' ? 1 : 0), u32(number),
    variable(sealStream(Hsk(`session-${side}`, agreed, transcript), concat(u32(number), Buffer.alloc(3)), u32(number), Buffer.from(frame))));
  return {
    about: 'One session from its Hello to its first answer. The forged certificate is of no authority but its holder.',
    from: Date.UTC(2026, 0, 1), until: Date.UTC(2052, 1, 29, 23, 59, 59),
    authority, server, client, other: holder('h2', 'caduceus:hospital:h2:1', authority), forged: holder('a stranger', server.name),
    client_secret, server_secret, hello,
    welcome: concat(share, proof('server', server)),
    proof: sealed('client', 0, optional(proof('client', client))),
    admitted: sealed('server', 0, ''),
    request: sealed('client', 1, 'request'),
    answer: sealed('server', 1, 'answer'),
  };
}
