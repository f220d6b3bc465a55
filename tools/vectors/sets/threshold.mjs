// docs/protocol.md §12 and §13: the authority hands over, a patient enrols, the vault's key is dealt anew, and a doctor
// opens her slot.

import { registrationRequest, sign } from '../protocol/certificateless.mjs';
import { concat, encode, identity, list, text, toInteger, u16, u32, u64, u8, variable } from '../protocol/encoding.mjs';
import { modR, mul, P2 } from '../protocol/group.mjs';
import { H, H_BLS_SIG, sha256 } from '../protocol/hash.mjs';
import { cardCode, fingerCode, handleOfName, handleOfNumber, makeLock, makeLockSlot, openingNonce } from '../protocol/locks.mjs';
import { compare, complaint, dealRound, fields, issue, makeGuess, makeSlot, point, range, receipt, shareOf, sharing }
  from '../protocol/threshold.mjs';

function countingRandom() {
  let next = 0;
  const bytes = (length) => concat(...range(Math.ceil(length / 32)).map(() => sha256(u32(next++)))).subarray(0, length);
  const scalar = () => modR(toInteger(bytes(48)));
  return { bytes, scalar, scalars: (count) => range(count).map(scalar) };
}

const shown = (bytes) => (bytes.length <= 1024 ? { bytes } : { length: bytes.length, sha256: sha256(bytes) });

// Returns a tx_custody of this word, whose signer's BLS key is 5.
function custodyTransaction(net, hospital, word) {
  const terms = [u8(8), hospital, mul(5n, P2), variable(word)];
  return fields(...terms, mul(5n, H_BLS_SIG(fields(text('CADUCEUS-V1-CUSTODY'), net, H(...terms)))));
}

// Returns a slot with a finger and a card, its opening by the card, and the patient's choices.
function lockMessages({ net, ann, doctor, Ppub, secret, vaultKey }, random) {
  const [bits, cardSecret, x] = [random.bytes(256), random.bytes(10), shareOf(secret, 0)];
  const finger = makeLock(ann.identity, x, 1, 2, bits, random);
  const card = makeLock(ann.identity, x, 2, 1000, cardSecret, random);
  const slot = { ...card, ...makeLockSlot(ann, Ppub, x, vaultKey, [finger, card], random), tolerance: 0 };
  const guess = makeGuess(slot, doctor, card.signs, random);
  const { parts, candidate } = compare(secret, [1, 2], slot, guess, random);
  const byNumber = handleOfNumber(net, 'ab123456');
  const choices = fields(u32(1000), u64(5), u8(1), byNumber, u8(1), handleOfName(net, 'annmuller', '1948-01-31'));
  return {
    lock_slot: slot,
    card_request: concat(guess.bytes, guess.proof),
    card_nonce: openingNonce(card, guess),
    card_part: parts[1],
    card_vault_key: slot.unseal(candidate(0)),
    card_code: cardCode('ann', 1000, cardSecret),
    finger_code: fingerCode(finger, bits),
    signed_choices: fields(choices, sign(ann, 'emergency-choices', choices, random.bytes(32), Ppub)),
    sought: identity('pn-med', byNumber.toString('hex')),
    candidates: fields(list([encode(ann.identity)]), u8(1)),
  };
}

export default function threshold() {
  const random = countingRandom();
  const net = Buffer.alloc(32).fill(7, 0, 1);
  const hospitals = range(4).map((i) => identity('hospital', `h${i + 1}`));
  const doctor = identity('doctor', 'dr-lee');
  const secrets = random.scalars(4).map((whole, name) => dealRound(net, sharing(name, 0, 1, [whole]), [1], 2, hospitals, random));
  const Ppub = point(shareOf(secrets[0], 0));
  const enrol = (who, account, quorum) => {
    const secret_value = random.scalar();
    const request = registrationRequest(who, secret_value, random.bytes(32), Ppub);
    return { secret_value, ...issue(net, secrets, request, account, quorum, random) };
  };
  const ann = enrol(identity('patient', 'ann'), identity('pn-med', '0a11'), [1, 3]);
  const fresh = dealRound(net, null, [1, 2, 4], 2, hospitals, random);
  const [vaultKey, template] = [random.bytes(32), random.bytes(256)];
  const signs = range(1536).map((i) => ((template[i >> 3] >> (i & 7)) & 1 ? -1n : 1n));
  const slot = makeSlot(ann, Ppub, shareOf(fresh, 0), vaultKey, signs, random);
  const anew = dealRound(net, fresh, [2, 3], 2, hospitals.slice(0, 3), random);
  const wrong = 100;
  const guess = makeGuess(slot, doctor, signs.slice(0, 1024).map((s, i) => (i < wrong ? -s : s)), random);
  const { blindings, parts, candidate } = compare(anew, [1, 3], slot, guess, random);
  const messages = {
    authority_deal: secrets[0].deals[0],
    admission: ann.admission,
    nonce_commitments: ann.commitments,
    key_part: ann.parts[1],
    partial_key: ann.partial,
    account_signature: ann.signature,
    fresh_deal: fresh.deals[2],
    slot,
    deal_terms: anew.terms,
    deal_anew: anew.deals[0],
    shared_secret: anew,
    guess,
    opening_request: concat(guess.bytes, guess.proof),
    blindings,
    opening_part: parts[1],
    vault_key: slot.unseal(candidate(wrong)),
    complaint: complaint(anew.deals[0], 2, anew.keys[1], random),
    share_receipt: receipt(anew, 3, random),
    doctor_account_signature: enrol(doctor, hospitals[0], [2, 4]).signature,
    ...lockMessages({ net, ann, doctor, Ppub, secret: fresh, vaultKey }, random),
  };
  const words = {
    begin_hand_over: [u64(1), point(shareOf(secrets[3], 0))],
    already_enrolled: [list([encode(doctor)])],
    join_round: [u64(2), point(anew.keys[0]), u8(1)],
    deals: [u64(2), list([encode(anew.deals[0])])],
    verdict: [u64(2), list([fields(u16(3), u8(4), messages.complaint)])],
    receipts: [u64(2), ...range(5).map(() => messages.share_receipt)],
    admit: [identity('pn-med', '0a11'), H('admission', ann.admission)],
  };
  Object.entries(words).forEach(([what, parts], number) => {
    messages[`tx_${what}`] = custodyTransaction(net, hospitals[0], fields(u8(number), ...parts));
  });
  return {
    about:
      'Shared secrets and the vault by matching. Each random draw is cut from SHA-256 of the next u32 numbers, from 0; ' +
      'a scalar is 48 bytes, reduced. Of a message above 1,024 bytes only length and SHA-256 are given.',
    messages: Object.fromEntries(Object.entries(messages).map(([what, value]) => [what, shown(encode(value))])),
  };
}
