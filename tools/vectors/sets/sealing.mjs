// docs/protocol.md, "Sealing" and §11: what is sealed short, in chunks, in keystores, and in a browser's session.

import { ed25519, x25519 } from '@noble/curves/ed25519.js';
import { argon2id } from '@noble/hashes/argon2.js';
import { byRule, bytesOf, ensure, ensureEqual } from '../cast.mjs';
import { concat, optional, text, u16, u32, u8, variable } from '../protocol/encoding.mjs';
import { H, Hsk, sha256 } from '../protocol/hash.mjs';
import { keystore, open, openKeystore, openStream, seal, sealStream } from '../protocol/sealing.mjs';

function short(what, associated_data, plaintext) {
  const key = bytesOf(`key, ${what}`);
  const nonce = bytesOf(`nonce, ${what}`).subarray(0, 12);
  const sealed = seal(key, nonce, associated_data, plaintext);
  ensure(open(key, associated_data, sealed).equals(plaintext), `opening of ${what}`);
  return { what, key, nonce, associated_data, plaintext, sealed };
}

function stream(plaintext_length) {
  const key = bytesOf('key of streams');
  const prefix = bytesOf(`prefix, ${plaintext_length}`).subarray(0, 7);
  const associated_data = Buffer.from('record 42');
  const plaintext = byRule(plaintext_length);
  const sealed = sealStream(key, prefix, associated_data, plaintext);
  ensure(openStream(key, associated_data, sealed).equals(plaintext), `opening of a stream of ${plaintext_length}`);
  return {
    plaintext_length,
    plaintext_sha256: sha256(plaintext),
    key,
    prefix,
    associated_data,
    ...(sealed.length < 1024 && { sealed }),
    sealed_length: sealed.length,
    sealed_sha256: sha256(sealed),
    last_tag: sealed.subarray(-16),
  };
}

/** The example of RFC 9106 §5.3 */
function checkArgon2() {
  const fill = (length, byte) => Buffer.alloc(length, byte);
  const options = { m: 32, t: 3, p: 4, dkLen: 32, key: fill(8, 3), personalization: fill(12, 4) };
  const tag = Buffer.from(argon2id(fill(32, 1), fill(16, 2), options)).toString('hex');
  ensureEqual(tag, '0d640df58d78766c08c037a34a8b53c9d01ef0452d75b65eb52520e96b01e659', 'Argon2id, RFC 9106');
}

function store(what, password, cost, contents) {
  const salt = bytesOf(`salt, ${what}`).subarray(0, 16);
  const nonce = bytesOf(`keystore nonce, ${what}`).subarray(0, 12);
  const { key, bytes } = keystore({ ...cost, salt, password: Buffer.from(password), nonce, contents });
  ensure(openKeystore(bytes, key).equals(contents), `opening of ${what}`);
  return { what, password: Buffer.from(password), ...cost, salt, derived_key: key, nonce, contents, keystore: bytes };
}

export function sealing() {
  checkArgon2();
  const smallest = { memory_kib: 64, passes: 1, lanes: 1 };
  const small = { memory_kib: 128, passes: 2, lanes: 2 };
  const production = { memory_kib: 65536, passes: 3, lanes: 1 };
  return {
    about:
      'AES-256-GCM: short (nonce, ciphertext, tag), STREAM (prefix, then each chunk and its tag), keystores. Byte i ' +
      'of the plaintext of a stream is (7 i + 3) mod 256; where sealed is not given, its SHA-256 is. The password ' +
      'is the UTF-8 of a text, in hex.',
    short: [
      short('empty plaintext, no associated data', Buffer.alloc(0), Buffer.alloc(0)),
      short('empty plaintext', Buffer.from('associated'), Buffer.alloc(0)),
      short('one block', Buffer.from('associated'), byRule(16)),
      short('some text', bytesOf('associated data'), Buffer.from('Blood pressure 128/79, sinus rhythm.')),
      short('1000 bytes', byRule(300), byRule(1000)),
    ],
    streams: [0, 1, 65535, 65536, 65537, 131072].map(stream),
    keystores: [
      store('smallest', 'correct horse battery staple', smallest, byRule(100)),
      store('two passes, two lanes, password not ASCII', 'Glück auf', small, byRule(32)),
      store('empty contents', 'x', smallest, Buffer.alloc(0)),
      store('parameters of production', 'correct horse battery staple', production, byRule(200)),
    ],
  };
}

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

/** A browser's session, with certificates as docs/reference/formats.md has them. */
export function session() {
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
