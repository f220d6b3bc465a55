// docs/protocol.md §17, for the parties of grant_scene.mjs: a care team's grant, a listing, reads, a hand-over, and each question.

import {
  bytesOf,
  ensure,
  factorOf,
  hospital,
  otherDoctor,
  otherHospital,
  parameters,
  party,
  patientVisit,
  scalarOf,
  sealingKeyOf,
} from '../cast.mjs';
import { sign } from '../protocol/certificateless.mjs';
import { kinds } from '../protocol/emergency.mjs';
import { concat, encode, identity, list, optional, text, u8, u16, u32, u64, variable } from '../protocol/encoding.mjs';
import { factors, place, placeList } from '../protocol/first_visit.mjs';
import * as grants from '../protocol/grant.mjs';
import { mul, P1 } from '../protocol/group.mjs';
import { H, Hsk, MAC, sha256 } from '../protocol/hash.mjs';
import { prove } from '../protocol/request.mjs';
import { seal, sealTo } from '../protocol/sealing.mjs';
import { A, asked, B, C, licence, policy as listPolicy } from './grant_scene.mjs';

const fields = (...values) => concat(...values.map(encode));
const holdMark = fields(optional(u64(9)), u8(0));
const registerNote = fields(text('2026-12-29'), u8(0), u64(5), u64(6));
// Each message is made from the same draws, which only test vectors may do.
const draws = {
  ...Object.fromEntries(['a', 'b', 'u'].map((name) => [name, scalarOf(`${name} of the catalogue`)])),
  fresh32: bytesOf('fresh32 of the catalogue'),
  salt: bytesOf('salt of the terms').subarray(0, 16),
  nonce: bytesOf('nonce of the catalogue').subarray(0, 12),
};
const [t_a, t_b, shared] = [draws.a, draws.b, draws.a * draws.b].map((scalar) => mul(scalar, P1));
const signature = (signer, purpose, message) => sign(party(signer), purpose, message, draws.fresh32, parameters.signing);
const { agreed, keys: link } = patientVisit.answered;
const whole = factors(agreed.s_alpha, agreed.s_beta, 0, 1).alpha[1];
const [reserved, chosen, later] = [place(0, 1), place(1, 3), place(3, 2)];
const digest = sha256(Buffer.from('withheld')).subarray(0, 16);
const htxm = bytesOf('htxM of the catalogue');
const statedName = fields(text('Mei Lin'), text('1970-01-02'));

function teamGrant() {
  const withheld = fields(optional(place(2, 1)), list([fields(place(1, 4), digest)]));
  const sealed = seal(Hsk('withheld', link.enc_i2r), draws.nonce, draws.salt, Buffer.concat([withheld], 1536));
  const terms = fields(draws.salt, placeList([chosen]), u16(5), optional(otherHospital.request.identity), variable(sealed));
  const id = H('grant terms', terms).subarray(0, 16);
  const policy = grants.policy({ ...listPolicy, id, doctor: identity('doctor', 'care-team'), records: [reserved], uses: 1000 });
  return { ...grants.grant(policy, patientVisit.ephemeral.c1, [whole]), terms, k_j: Hsk('record-key', factorOf(chosen), H(policy)) };
}

function requestFor({ policy, alpha_c }, records) {
  const alpha_cb = mul(draws.b, alpha_c);
  const stated = [A, B, C, H(policy), placeList(records), u64(asked), alpha_cb];
  const { proof } = prove(party(otherDoctor), 'req', stated, { b: draws.b, fresh32: draws.fresh32 }, parameters.signing);
  return fields(policy, placeList(records), u64(asked), C, t_b, alpha_cb, proof, licence);
}

function read(grant) {
  const request = requestFor(grant, [chosen, later]);
  const K = grants.doctorKey(draws.b, t_a, grant.f_j[0]);
  ensure(K.equals(grants.hospitalKey(draws.a, grant.kappa[0], t_b, patientVisit.greeting.t_1_prime)), 'K of both sides');
  const key = (j, k_j) => Hsk('catalogue-answer', B, A, shared, K, k_j, t_b, t_a, H(grant.policy), j, H(request));
  return { request, keys: [key(chosen, grant.k_j), key(later, Buffer.alloc(0))] };
}

function listing(grant) {
  const right = fields(u8(0), requestFor(grant, [reserved]), optional(grant.terms));
  const query = fields(H('grant right', C, H(grant.policy)), u64(0), Buffer.alloc(32), optional(right), list([htxm]), u16(128));
  const signed = fields(A, u64(asked), licence, t_b, list([query]), u8(1));
  const request = fields(signed, signature(otherDoctor, 'catalogue', signed));
  const description = fields(text('Allergy'), text('application/fhir+json'), u64(700), u8(3), list([u32(2)]), list([]), u8(0), u8(0));
  const marks = fields(list([text('Wrong dose')]), holdMark);
  const item = fields(later, u8(1), optional(fields(B, A, bytesOf('hEMR'), u64(asked))), list([htxm]), optional(null), description, marks);
  const tag = H('outdated', H(grant.policy), 'ab/0').subarray(0, 2);
  const page = fields(u8(1), list([item]), list([]), u64(1), bytesOf('cursor'), u8(0), list([htxm]), list([tag]), u32(4));
  const person = fields(optional(null), u16(0), registerNote, u8(1), u8(0));
  const answer = fields(u64(asked), list([fields(u8(1), page, u32(0), u32(0), u64(7), person)]), list([u64(7)]), u8(0), optional(null));
  const reply = fields(signature(hospital, 'catalogue-page', H(H(request), answer)), answer);
  return {
    request: sealTo(sealingKeyOf(hospital).public_key, A, 'catalogue', draws, request).bytes,
    answer: sealTo(t_b, B, 'catalogue-page', draws, reply).bytes,
  };
}

function authored() {
  const signed = fields(A, C, placeList([later]), u64(asked), t_b, licence);
  const request = fields(signed, signature(otherDoctor, 'authored', signed));
  return { request, t_a, key: Hsk('authored-answer', shared, t_a, later, H(request)) };
}

function deliveries(grant) {
  const content = fields(draws.salt, digest, list([encode(A)]), grant, grant.terms, list([grant.k_j]), statedName);
  return {
    to_doctor: variable(seal(link.enc_r2i, draws.nonce, H('catalogue grant', C, B), content)),
    to_team: sealTo(t_a, A, 'team-grant', draws, content).bytes,
  };
}

function handover() {
  const chain = fields(htxm, draws.fresh32, list([encode(B)]));
  const unlock = fields(u8(kinds.open), C, A, list([]), draws.fresh32, htxm, u64(asked), t_b, list([]), t_a, 1n, 2n, 3n, licence);
  const token = MAC(Hsk('emergency', whole, htxm), 'hand-over', htxm, B);
  return {
    unlock,
    right: fields(u8(1), unlock, MAC(token, 'list', H(unlock)), optional(chain)),
    content: fields(B, t_b, t_a, A, C, text('Mei Lin'), u16(2), chain, u64(asked), list([fields(A, token)])),
  };
}

/** Each ConsentQuestion in the order of their numbers, with an answer. */
function questions({ policy, terms }, sealed) {
  const hashes = list([htxm]);
  const texts = (...all) => fields(...all.map((one) => variable(Buffer.from(one))));
  const order = texts('who', 'clerk', 'order', 'erasure', 'objected', '01');
  const activity = fields(u64(asked), order, u64(9), texts('text'), optional(place(1, 2)));
  const entry = fields(u64(8), u64(0), htxm, Buffer.alloc(32), u64(asked), C, u8(4), authored().request);
  const [leave, closure] = [fields(u8(1), u64(2), u64(3), u8(1)), fields(u8(0), u64(4), u64(0), u8(0))];
  const standing = fields(u64(1), leave, closure, registerNote, u8(1), u64(7), u64(8));
  const condition = fields(u8(1), optional(fields(u64(5), u8(1))));
  const holdNews = fields(list([fields(later, u64(9))]), list([fields(chosen, u32(2))]), u64(3), u8(1));
  return [
    [fields(policy, optional(terms)), fields(optional(terms), list([fields(later, u8(2))]), placeList([chosen]))],
    [u64(7), fields(list([fields(A, entry, t_a, 1n, 2n)]), u8(1))],
    [fields(optional(sealed), hashes), hashes],
    [fields(licence, C, hashes), fields(optional(null), list([sealed]), u8(0))],
    [fields(licence, optional(C)), fields(list([fields(C, statedName, u64(asked))]), u8(1))],
    [fields(licence, C, htxm, placeList([later]), u64(asked)), hashes],
    [fields(later, htxm), fields(u32(2), variable(Buffer.from([1, 2, 3])))],
    [optional(chosen), fields(placeList([later]), u32(1), list([]), u32(0), list([]), standing, holdNews, condition)],
    [fields(placeList([later]), htxm), fields(u32(1), list([fields(u8(11), htxm, list([]), optional(null), u8(0))]))],
    [fields(texts('ab'), u8(1), u8(0), texts('01')), fields(list([activity]), texts('cd'))],
    [fields(htxm, texts('ED-1')), texts('ED-1')],
    [optional(C), list([fields(C, later, htxm, u64(asked), text('Biopsy'), holdMark)])],
    [fields(htxm, u8(1)), holdMark],
    [fields(u64(2), htxm), list([fields(C, u64(2), htxm, htxm, t_a, 1n, 2n, optional(null))])],
  ].map(([question, answer], number) => ({ question: fields(u8(number), question), answer }));
}

export default function catalogue() {
  const grant = teamGrant();
  const sealed = deliveries(grant);
  return {
    about: 'docs/protocol.md §17, with the parties of grant.json. Among the hashes, htxm stands for every 32-byte input.',
    ...draws,
    htxm,
    grant: fields(grant, grant.terms, list([grant.k_j])),
    read: read(grant),
    listing: listing(grant),
    authored: authored(),
    ...sealed,
    letters: [fields(u8(19), sealed.to_doctor), u8(20), fields(u8(21), C), fields(u8(22), sealed.to_team)],
    handover: handover(),
    questions: questions(grant, sealed.to_team),
    hashes: [
      H('emergency right', C, htxm),
      H('author right', C, B),
      H('taken back', B, htxm),
      H('taken back', B, digest),
      H('released', htxm, htxm),
      H('excluded content', digest),
      MAC(Hsk('emergency', whole, htxm), 'hand-over', htxm, B),
    ],
  };
}
