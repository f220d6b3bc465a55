// docs/protocol.md §7: a doctor opens the keyslot at its own hospital, then reads two records at another.

import { batchSizes, bytesOf, day, doctor, ensure, ensureRefused, factorOf, failed, hospital, licensed, newYear,
  otherDoctor, otherHospital, otherPatient, parameters, party, patient, refusedBy, scalarOf, sealingKeyOf }
  from '../cast.mjs';
import * as protocol from '../protocol/emergency.mjs';
import { concat, decoded, encode, list, u64, u8 } from '../protocol/encoding.mjs';
import { place, placeList, samePlace } from '../protocol/first_visit.mjs';
import { G1, P1, compressed, modR, mul, r } from '../protocol/group.mjs';
import { H } from '../protocol/hash.mjs';
import { answerBytes, answerKey, openBody, openRecord, prove, readAnswer, recordHead, requestProof, sealBody,
  sealRecord } from '../protocol/request.mjs';
import { openSealedTo, sealTo } from '../protocol/sealing.mjs';
import { htxmOf, oneFinger, tauOf } from './vault.mjs';

const { signing } = parameters;
// Who opens and who reads. The doctor and its hospital are not those of the records: the keyslot lies at the doctor's
// own hospital, the records at the one of the first visit.
const [B, C] = [otherDoctor, patient].map((one) => one.request.identity);
const licence = licensed(otherHospital, otherDoctor, 3);
const asked = newYear + 75 * day + 80_000_123;
const records = [place(1, 4), place(2, 1)];

/** The tx_ur as SUP has it, as far as it matters here; htxU is the hash of a transaction that is not made here. */
function committed(name, at, places, seconds) {
  const kind = protocol.kinds[name];
  const identities = { patient: C, hospital: at.request.identity };
  const scope = protocol.scope({ ...identities, records: places, nonce32: bytesOf(`nonce of the ${name}`) });
  const ts3 = asked - 1000 * seconds;
  const transaction = {
    kind,
    doctor: B,
    hospital: otherHospital.request.identity,
    hur: protocol.requestedHash(kind, scope),
    marks: places.map((one) => protocol.mark(tauOf(one), B, ts3)),
    ts3,
    htxu: bytesOf(`htxU of the ${name}`),
  };
  return { name, entity: at, at: party(at), scope, transaction };
}

const opening = committed('open', otherHospital, [], 240);
const reading = committed('read', hospital, records, 15);

/** A request after `what` was committed; `changes` are as in grant_scene.mjs. */
function ask({ name, at, scope, transaction }, changes = {}) {
  const label = `${name} in an emergency`;
  const draws = { b: scalarOf(`b, ${label}`), fresh32: bytesOf(`fresh32, ${label}`), ...changes.draws };
  const front = { kind: changes.kind ?? transaction.kind, scope: changes.scope ?? scope,
    htxu: changes.htxu ?? transaction.htxu, time: changes.time ?? asked };
  const b_point = mul(draws.b, P1);
  const macOf = changes.macOf ?? ((tau) => protocol.tauMac(tau, front.htxu, b_point, at.identity));
  const macs = front.scope.records.map((one) => macOf(tauOf(one)));
  const stated = protocol.statedInEmergency({ ...front, macs }, B);
  const signer = party(changes.signer ?? otherDoctor);
  const made = prove(signer, 'emergency', stated, draws, signing);
  const { proof } = made;
  const request = protocol.emergencyRequest({ ...front, b_point, macs, proof, licence: changes.licence ?? licence });
  return { ...draws, ...made, request };
}

const stored = records.map((one, i) => ({
  place: one,
  emr: Buffer.from(['Penicillin: anaphylaxis in 2019.', 'Warfarin 5 mg daily, INR 2.4.'][i]),
  head: recordHead({
    salt: bytesOf(`salt of record ${i}, emergency`),
    htxm: htxmOf(one),
    bundle_proof: bytesOf(`bundle proof of record ${i}, emergency`),
  }),
}));

const keyOf = (request, hospitalIdentity, { shared, pairing_key, t_a }, one) =>
  answerKey({ doctor: B, hospital: hospitalIdentity, shared, pairing_key, b_point: request.b_point, t_a,
    context: request.htxu, place: one, request_hash: H(request) });

/** A answers with a fresh a: the records of a reading, the keyslot of an opening. */
function answerTo(request, at, a) {
  const session = { t_a: mul(a, P1), shared: mul(a, request.b_point),
    pairing_key: protocol.hospitalKey(B, at.agreement_g2) };
  const parts = request.scope.records.map((one) => {
    const { head, emr } = stored.find((other) => samePlace(other.place, one));
    const sk = keyOf(request, at.identity, session, one);
    return { place: one, sk, head, emr, ...sealRecord(sk, head, emr) };
  });
  if (request.kind === protocol.kinds.open) {
    const sk = keyOf(request, at.identity, session, '');
    parts.push({ sk, ...sealBody(sk, oneFinger.keyslot.bytes) });
  }
  return { a, ...session, parts, bytes: answerBytes(session.t_a, parts.map(({ sealed }) => sealed)) };
}

/** B opens it with b and its own agreement key. */
function openAnswer({ b, request }, at, bytes) {
  const isOpening = request.kind === protocol.kinds.open;
  const places = isOpening ? [''] : request.scope.records;
  const { t_a, sealed } = decoded(bytes, (reader) => readAnswer(reader, places.length));
  const pairing_key = protocol.doctorKey(party(otherDoctor).agreement_g1, at.identity);
  const session = { t_a, shared: mul(b, t_a), pairing_key };
  return places.map((one, i) => {
    const sk = keyOf(request, at.identity, session, one);
    return isOpening ? openBody(sk, sealed[i]) : openRecord(sk, sealed[i]);
  });
}

// From here on: what a hospital must not answer, what nobody must decode, and what a doctor cannot open.
const A = reading.at.identity;
const changedScope = (changed) => ({ scope: protocol.scope({ ...reading.scope, ...changed }) });
const more = [records[0], place(1, 5), records[1]];

/** The reading with fields exchanged on the way */
function changedOnTheWay() {
  const { request } = ask(reading);
  const { proof, b_point, macs } = request;
  const inProof = (changed) => ({ proof: requestProof({ ...proof, ...changed }) });
  const stranger = licensed(hospital, doctor, 5);
  return [
    ['T_b plus P1', { b_point: b_point.add(P1) }],
    ['T_b negated', { b_point: b_point.negate() }],
    ['L_B plus P1', inProof({ public_point: proof.public_point.add(P1) })],
    ['h off by one', inProof({ h: modR(proof.h + 1n) })],
    ['v off by one', inProof({ v: modR(proof.v + 1n) })],
    ['v_b off by one', inProof({ v_b: modR(proof.v_b + 1n) })],
    ['v and v_b exchanged', inProof({ v: proof.v_b, v_b: proof.v })],
    ['the time a millisecond later', { time: asked + 1 }],
    ['another htxU', { htxu: opening.transaction.htxu }],
    ['another patient', changedScope({ patient: otherPatient })],
    ['another nonce', changedScope({ nonce32: bytesOf('another nonce') })],
    ['another record', changedScope({ records: [records[0], place(3, 1)] })],
    ['another hospital', changedScope({ hospital: opening.at.identity })],
    ['a record less', { ...changedScope({ records: [records[0]] }), macs: [macs[0]] }],
    ['a bit of a MAC', { macs: [macs[0], concat(macs[1].subarray(0, 31), u8(macs[1][31] ^ 1))] }],
    ['the MACs exchanged', { macs: [macs[1], macs[0]] }],
    ['an opening in place of the reading', { kind: protocol.kinds.open, ...changedScope({ records: [] }), macs: [] }],
    ['the licence of another doctor', { licence: stranger }],
    ['v of the licence off by one', { licence: badLicence() }],
  ].map(([what, changed]) => [what, protocol.emergencyRequest({ ...request, ...changed })]);
}

function badLicence() {
  const { public_point, h, v } = licence.signature;
  const signature = { public_point, h, v: modR(v + 1n) };
  const bytes = concat(licence.licence.bytes, ...Object.values(signature).map(encode));
  return { licence: licence.licence, signature, bytes };
}

/** Requests that are signed well by who makes them, and should not have been made */
const madeWrong = () => [
  ['R15: without the emergency keys', { macOf: () => bytesOf('a guess') }],
  ['R15: marks in place of MACs', { macOf: (tau) => protocol.mark(tau, reading.transaction.doctor, asked) }],
  ['R15: MACs made for another hospital',
    { macOf: (tau) => protocol.tauMac(tau, reading.transaction.htxu, ask(reading).b_point, opening.at.identity) }],
  ['R15: MACs made for another T_b',
    { macOf: (tau) => protocol.tauMac(tau, reading.transaction.htxu, ask(opening).b_point, A) }],
  ['R15: a record more than was committed', changedScope({ records: more })],
  ['a record less than was committed', changedScope({ records: [records[0]] })],
  ['R15: another patient than was committed', changedScope({ patient: otherPatient })],
  ['R15: what was committed for another hospital', changedScope({ hospital: opening.at.identity })],
  ['another nonce than was committed', changedScope({ nonce32: bytesOf('another nonce') })],
  ['R15: with the htxU of the opening', { htxu: opening.transaction.htxu }],
  ['an opening, where a reading was committed', { kind: protocol.kinds.open, ...changedScope({ records: [] }) }],
  ['made 120,001 ms ago', { time: asked - 120_001 }],
  ['made 120,001 ms from now', { time: asked + 120_001 }],
  ['by another doctor', { signer: doctor }],
  ['with the licence of another hospital', { licence: licensed(hospital, otherDoctor, 3) }],
  ['with a licence that has expired', { licence: licensed(otherHospital, otherDoctor, 3, newYear, newYear + day) }],
  ['R1: with the nonce t = 0', { draws: { nonce: 0n } }],
  ['R1: with the nonce t_b = 0', { draws: { b_nonce: 0n } }],
].map(([what, changes]) => [what, ask(reading, changes).request]);

const refusedRequests = () =>
  [...changedOnTheWay(), ...madeWrong()].map(([what, request]) => {
    const checks = protocol.hospitalChecks(request, A, reading.transaction, tauOf, asked, signing);
    const failed_checks = failed(checks);
    ensure(failed_checks.length > 0, `refusal of: ${what}`);
    return { what, failed_checks, request: request.bytes };
  });

function malformedRequests() {
  const { request } = ask(reading);
  const { kind, scope, htxu, time, b_point, macs, proof } = request;
  const infinity = compressed(G1.ZERO);
  const tooLarge = Buffer.from(r.toString(16), 'hex');
  const parts = { kind: u8(kind), patient: C, at: A, places: placeList(scope.records), nonce32: scope.nonce32, htxu,
    time: u64(time), b_point, macs: list(macs), public_point: proof.public_point, h: proof.h, v: proof.v,
    v_b: proof.v_b, licence };
  const requestWith = (changed) => concat(...Object.values({ ...parts, ...changed }).map(encode));
  ensure(requestWith({}).equals(request.bytes), 'the parts make the request');
  const many = Array.from({ length: 257 }, (_, i) => place(9, i + 1));
  const none = { places: placeList([]), macs: list([]) };
  return [
    ['kind 0', requestWith({ kind: u8(0) })],
    ['kind 3', requestWith({ kind: u8(3) })],
    ['a reading of no record', requestWith(none)],
    ['an opening with records', requestWith({ kind: u8(1) })],
    ['records descend', requestWith({ places: placeList([...records].reverse()) })],
    ['a record twice', requestWith({ places: placeList([records[0], records[0]]) })],
    ['257 records', requestWith({ places: placeList(many), macs: list(many.map(() => macs[0])) })],
    ['a MAC less than records', requestWith({ macs: list([macs[0]]) })],
    ['a MAC more than records', requestWith({ macs: list([...macs, macs[0]]) })],
    ['R1: T_b is the identity', requestWith({ b_point: infinity })],
    ['R1: L_B is the identity', requestWith({ public_point: infinity })],
    ['h is r', requestWith({ h: tooLarge })],
    ['v is r', requestWith({ v: tooLarge })],
    ['v_b is r', requestWith({ v_b: tooLarge })],
    ['a byte too many', concat(request.bytes, u8(0))],
    ['the last byte missing', request.bytes.subarray(0, -1)],
  ].map(refusedBy(protocol.readEmergencyRequest));
}

/** Answers in place of that to the reading */
function refusedAnswers() {
  const made = ask(reading);
  const { t_a, a, parts } = answerTo(made.request, reading.at, scalarOf('a, read in an emergency'));
  const [first, second] = parts.map(({ sealed }) => sealed);
  const later = ask(reading, { time: asked + 1 });
  return [
    ['T_a plus P1', answerBytes(t_a.add(P1), [first, second])],
    ['the records exchanged', answerBytes(t_a, [second, first])],
    ['a record less', answerBytes(t_a, [first])],
    ['a bit of the ciphertext',
      answerBytes(t_a, [first, concat(second.subarray(0, 7), u8(second[7] ^ 1), second.subarray(8))])],
    ['the answer to a request a millisecond later', answerTo(later.request, reading.at, a).bytes],
    ['by another hospital', answerTo(made.request, party(otherHospital), a).bytes],
  ].map(([what, bytes]) => ({ what, reason: ensureRefused(() => openAnswer(made, reading.at, bytes), what), bytes }));
}

function requestVector(after) {
  const { name, at, entity, scope, transaction } = after;
  const made = ask(after);
  const { b, fresh32, b_nonce, nonce, nonce_point, b_point, b_nonce_point, proof, request } = made;
  const read = decoded(request.bytes, protocol.readEmergencyRequest);
  ensure(read.bytes.equals(request.bytes), `decoding, ${name}`);
  const failures = failed(protocol.hospitalChecks(read, at.identity, transaction, tauOf, asked, signing));
  ensure(failures.length === 0, `${failures} of ${name}`);
  const key = sealingKeyOf(entity);
  const label = `${name} in an emergency`;
  const random = { u: scalarOf(`u, ${label}`), nonce: bytesOf(`sealing nonce, ${label}`).subarray(0, 12) };
  const sealed = sealTo(key.public_key, at.identity, 'emergency', random, request.bytes);
  ensure(openSealedTo(key.secret, at.identity, 'emergency', sealed.bytes).equals(request.bytes), `opening, ${name}`);
  return {
    hospital: at,
    hospital_sealing_key: key,
    scope,
    committed: transaction,
    records: scope.records.map((one, i) => ({
      place: one,
      batch_size: batchSizes.get(one.batch),
      factor: factorOf(one),
      tau: tauOf(one),
      mark: transaction.marks[i],
      mac: request.macs[i],
    })),
    time: asked,
    b, fresh32, b_nonce,
    b_point, nonce, nonce_point, b_nonce_point,
    public_point: proof.public_point, h: proof.h, v: proof.v, v_b: proof.v_b,
    request: request.bytes,
    request_hash: H(request),
    sealing: { u: sealed.u, u_point: sealed.u_point, shared: sealed.shared, key: sealed.key, nonce: sealed.nonce },
    sealed: sealed.bytes,
    answer: answerVector(label, made, at),
  };
}

function answerVector(label, made, at) {
  const { a, t_a, shared, pairing_key, parts, bytes } = answerTo(made.request, at, scalarOf(`a, ${label}`));
  const opened = openAnswer(made, at, bytes);
  const session = { a, t_a, shared, pairing_key };
  if (made.request.kind === protocol.kinds.open) {
    const [{ sk, prefix, sealed }] = parts;
    ensure(opened[0].equals(oneFinger.keyslot.bytes), 'B opens the keyslot');
    return { ...session, keyslot: opened[0], keyslot_hash: H(opened[0]), sk, prefix, sealed, answer: bytes };
  }
  opened.forEach(({ head, emr, hemr }, i) => {
    const same = [[head.bytes, parts[i].head.bytes], [emr, parts[i].emr], [hemr, parts[i].hemr]];
    ensure(same.every(([one, other]) => one.equals(other)), `B opens record ${i}, ${label}`);
  });
  const records = parts.map(({ place: one, sk, head, emr, hemr, prefix, sealed }) => ({ place: one, sk, salt: head.salt,
    htxm: head.htxm, bundle_proof: head.bundle_proof, head: head.bytes, emr, hemr, prefix, sealed }));
  return { ...session, records, answer: bytes };
}

export default function emergency() {
  const [tau, first] = [H('a list token'), reading.transaction.marks[0]];
  return {
    about:
      'Emergencies. open: the keyslot of one finger in vault.json, at the hospital of the doctor; read: two ' +
      'records of the patient of first_visit.json, at the hospital of that visit. committed holds what matters ' +
      'of the tx_ur (hospital is that of the doctor, htxu any 32 bytes). In records, factor is s_alpha^j, tau ' +
      "the record's emergency key, mark stands in the tx_ur and mac in the request. Other names are as in " +
      'grant.json; pairing_key is K. checked_at is the clock of the hospital for all requests, ID_B the doctor ' +
      'of the licence; emergency keys are those of the patient, whoever is named. refused_requests are in place ' +
      'of read; failed_checks: proof (h, or a point that it is recomputed from is the identity), scope_hospital ' +
      '(not the one that is asked), htxu, kind, hur, doctor, doctors_hospital (not as committed), marks (not ' +
      'those of these records by this doctor), macs, time, licence_signature, licence_in_force. refused_answers ' +
      'are in place of that of read. malformed ones are refused by their decoder; where several reasons hold, ' +
      'another one is as good.',
    ppub_sig: signing,
    patient: C,
    doctor: party(otherDoctor),
    licence: { issuer: party(otherHospital), ...licence.licence, fresh32: licence.fresh32, signed: licence.bytes },
    checked_at: asked,
    open: requestVector(opening),
    read: requestVector(reading),
    list_mark: { tau, first, mark: protocol.listMark(tau, first) },
    refused_requests: refusedRequests(),
    refused_answers: refusedAnswers(),
    malformed_requests: malformedRequests(),
  };
}
