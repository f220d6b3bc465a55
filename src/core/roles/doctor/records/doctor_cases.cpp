#include "core/roles/doctor/records/doctor_cases.h"

#include <algorithm>
#include <array>

#include "core/roles/doctor/records/case_handover.h"
#include "core/roles/doctor/records/case_records.h"

namespace caduceus::roles {
namespace {

// Returns them as a request names them: ascending, each once.
std::vector<RecordPlace> in_order(std::vector<RecordPlace> places) {
  std::ranges::sort(places);
  places.erase(std::ranges::unique(places).begin(), places.end());
  return places;
}

// Under 0: the day, and the attempts on it.
constexpr Table<Byte, std::pair<std::uint64_t, std::uint32_t>> finger_attempts{doctor_table::finger_attempts};

std::pair<std::uint64_t, std::uint32_t> finger_attempts_on(const WriteSet& view, Time now) {
  const std::uint64_t day = now.value() / 86'400'000;
  const auto counted = view.get(finger_attempts, Byte{0});
  return {day, counted && counted->first == day ? counted->second : 0};
}

constexpr Byte in_force = 0;
constexpr Byte chosen = 1;

// UTF-8's bytes after the first one of a character begin with the bits 10.
std::size_t characters_of(const SecretBytes& text) {
  return static_cast<std::size_t>(std::ranges::count_if(text.expose(), [](Byte byte) { return (byte & 0xc0U) != 0x80U; }));
}

Checked<BlsKey> key_under(const WriteSet& step, Byte which, const SecretBytes& pin) {
  const auto sealed = step.get(doctor_pin_keys, which);
  if (!sealed) return reject(Reject::keystore_passphrase);
  TRY(const SecretBytes opened, open_keystore(sealed->value, pin));
  return decode<BlsKey>(opened.expose());
}

}  // namespace

EmergencyCase begin_opening(WriteSet& step, const DoctorSelf& self, const Identity& patient, const Identity& account, std::uint16_t reason,
                            Time now, Rng& rng) {
  return begin_opening(step, self, patient, account, reason, now, rng.bytes<32>());
}

EmergencyCase begin_opening(WriteSet& step, const DoctorSelf& self, const Identity& patient, const Identity& account, std::uint16_t reason,
                            Time now, const Bytes32& nonce) {
  EmergencyCase begun;
  begun.patient = patient;
  begun.account = account;
  begun.nonce = nonce;
  // hUR of an opening is of patient and nonce: which holder is asked shows when it is committed.
  const Bytes32 hur = emergency_hash(EmergencyKind::open, {patient, {}, {}, begun.nonce});
  begun.terms = {EmergencyKind::open, self.identity(), self.hospital(), hur, {}, reason, now};
  step.put(doctor_cases, begun.htxu(), begun);
  return begun;
}

bool CaseHospital::has_token() const { return !has_unmoved() || declassify(equal_in_constant_time(token.expose(), Bytes32{})) == 0; }

std::span<const CaseHospital> EmergencyCase::linked() const {
  return hospitals.value ? hospitals.value->items : std::span<const CaseHospital>();
}

const CaseHospital* EmergencyCase::find(const Identity& hospital) const {
  const auto all = linked();
  const auto found = std::ranges::find(all, hospital, &CaseHospital::hospital);
  return found == all.end() ? nullptr : &*found;
}

std::vector<EmergencyCase> open_cases(const WriteSet& view) {
  std::vector<EmergencyCase> all;
  view.for_each_under(doctor_cases, {}, [&](const TransactionHash& /*htxu*/, EmergencyCase one) {
    if (one.committed) all.push_back(std::move(one));
  });
  std::ranges::sort(all, std::greater(), [](const EmergencyCase& one) { return one.terms.ts3; });
  return all;
}

Checked<EmergencyReading> begin_reading(WriteSet& step, const DoctorSelf& self, const TransactionHash& of_case, const Identity& hospital,
                                        std::vector<RecordPlace> places, Time now, Rng& rng, std::span<const Bytes32> marks) {
  const auto opened = step.get(doctor_cases, of_case);
  if (!opened) return reject(Reject::request_unknown);
  places = in_order(std::move(places));
  if (places.empty() || places.size() > most_records_at_once) return reject(Reject::policy_records);

  EmergencyReading reading;
  reading.of_case = of_case;
  reading.scope = {opened->patient, hospital, {std::move(places)}, rng.bytes<32>()};
  reading.terms = {EmergencyKind::read,
                   self.identity(),
                   self.hospital(),
                   emergency_hash(EmergencyKind::read, reading.scope),
                   {},
                   opened->terms.reason,
                   now};
  const agent::RightKey right = agent::key_of(*opened, hospital);
  for (const RecordPlace& place : reading.scope.records.items) {
    const auto record = agent::case_record(step, right, place);
    if (!record) return reject(Reject::record_unknown);
    reading.terms.marks.items.push_back(emergency_mark(record->entry.token, self.identity(), now));
    reading.records.items.push_back(record->entry.htxm);
  }
  const CaseHospital* const linked = opened->find(hospital);
  if (opened->origin.value) {
    if (count_record_marks(marks) != reading.records.items.size()) return reject(Reject::emergency_marks);
    reading.terms.marks.items.assign(marks.begin(), marks.end());
  } else if (const auto known = step.get(agent::reader_rights, right); linked != nullptr && known && known->listing.is_shown) {
    add_list_mark(reading.terms.marks.items, linked->token);
  }
  TRY_VOID(reading.terms.check());
  step.put(doctor_readings, reading.htxu(), reading);
  return reading;
}

BackingDraft::BackingDraft(const DoctorSelf& self, const EmergencyTerms& terms, Rng& rng, std::optional<G1> confirmation)
    : licence_(self.licence), own_(OwnNonce::draw(rng)), transaction_{terms, {own_.value(), {}}, {}}, confirmation_(confirmation) {}

Checked<CompleteBacking> BackingDraft::complete(const DoctorSelf& self, const Backing& backing, Rng& rng) && {
  transaction_.nonces[1] = backing.nonce;
  TRY(const IndividualSignature part, sign_part(self.net, transaction_, std::move(own_), self.keys.aggregate, rng));
  return CompleteBacking{hash_of(transaction_.terms), EncodedSum::of(part)};
}

Checked<EmergencyRequester> ask_keyslot(const DoctorSelf& self, const EmergencyCase& opened, const Identity& holder, Time now, Rng& rng) {
  const EmergencyScope scope{opened.patient, holder, {}, opened.nonce};
  return EmergencyRequester::begin(self.ppub, self.keys, self.licence, EmergencyKind::open, scope, opened.htxu(), {}, now, rng);
}

Checked<EmergencyRight> show_emergency(const DoctorSelf& self, const EmergencyCase& opened, const Identity& hospital,
                                       const SecretKey& token, Time now, Rng& rng) {
  TRY(const EmergencyRequester requester, ask_keyslot(self, opened, hospital, now, rng));
  EmergencyRight shown{requester.request(), list_proof(token, requester.request())};
  if (opened.origin.value) shown.handover = opened.origin.value->chain;
  return shown;
}

SealedTo seal_request(const EmergencyRequest& request, const G1& hospital_key, Rng& rng) {
  return seal_to(request.scope.hospital, hospital_key, request_use, encode(AccessRequest(request)), rng);
}

Checked<VaultKey> open_vault(const DoctorSelf& self, const Identity& patient, const Bytes32& key_hash, const Bytes32& slot_hash,
                             ByteView keyslot, std::span<const Template> scans) {
  TRY(const Keyslot slot, decode<Keyslot>(keyslot));
  if (keyslot_hash(slot) != slot_hash) return reject(Reject::keyslot_other);
  // The L that signed it is hers if her account says so.
  const VerificationKey key{patient, slot.signature.public_point};
  if (patient_key_hash(patient, key.public_point) != key_hash) return reject(Reject::patient_unknown);
  TRY_VOID(verify(self.ppub, key, slot));
  if (scans.size() != slot.helpers.items.size()) return reject(Reject::template_unusable);
  std::vector<SecretKey> extracted;
  for (std::size_t i = 0; i < scans.size(); ++i) {
    TRY(SecretKey value, reproduce(scans[i], slot.helpers.items[i]));
    extracted.push_back(std::move(value));
  }
  return open_keyslot(slot, extracted);
}

Checked<SealedTo> ask_reading(WriteSet& step, const DoctorSelf& self, const TransactionHash& htxu, const G1& hospital_key, Time now,
                              Rng& rng) {
  if (auto asked = step.get(doctor_asked_readings, htxu)) return std::move(asked->sealed);
  const auto reading = step.get(doctor_readings, htxu);
  if (!reading) return reject(Reject::request_unknown);
  const auto opened = step.get(doctor_cases, reading->of_case);
  if (!opened) return reject(Reject::request_unknown);
  const agent::RightKey right = agent::key_of(*opened, reading->scope.hospital);
  std::vector<SecretKey> held(reading->records.items.size());
  std::vector<const SecretKey*> tokens;
  for (std::size_t i = 0; i < held.size(); ++i) {
    auto record = agent::case_record(step, right, reading->records.items[i]);
    if (!record) return reject(Reject::record_unknown);
    held[i] = std::move(record->entry.token);
    tokens.push_back(&held[i]);
  }
  TRY(EmergencyRequester requester,
      EmergencyRequester::begin(self.ppub, self.keys, self.licence, EmergencyKind::read, reading->scope, htxu, tokens, now, rng));
  SealedTo sealed = seal_request(requester.request(), hospital_key, rng);
  step.put(doctor_asked_readings, htxu, AskedReading{std::move(requester), sealed});
  return sealed;
}

std::optional<EmergencyReading> unanswered_reading(const WriteSet& step, const TransactionHash& of_case, const Identity& hospital,
                                                   std::vector<RecordPlace> places, Time now) {
  places = in_order(std::move(places));
  std::optional<EmergencyReading> newest;
  step.for_each_under(doctor_asked_readings, {}, [&](const TransactionHash& htxu, const AskedReading& asked) {
    if (distance(asked.requester.request().time, now) >= request_window) return;
    auto reading = step.get(doctor_readings, htxu);
    CHECK(reading.has_value());
    const bool is_same = reading->of_case == of_case && reading->scope.hospital == hospital && reading->scope.records.items == places;
    if (is_same && (!newest || newest->terms.ts3 < reading->terms.ts3)) newest = std::move(reading);
  });
  return newest;
}

Checked<std::vector<SecretKey>> reading_keys(const WriteSet& step, const DoctorSelf& self, const TransactionHash& htxu, const G1& t_a) {
  const auto asked = step.get(doctor_asked_readings, htxu);
  if (!asked) return reject(Reject::request_unknown);
  return asked->requester.record_keys(self.keys, t_a);
}

void expire_cases(WriteSet& step, Time now) {
  sweep_handovers(step, now);
  std::vector<TransactionHash> cases, readings;
  step.for_each_under(doctor_cases, {}, [&](const TransactionHash& htxu, const EmergencyCase& one) {
    if (distance(one.terms.ts3, now) > case_life || now > one.until()) cases.push_back(htxu);
  });
  step.for_each_under(doctor_readings, {}, [&](const TransactionHash& htxu, const EmergencyReading& one) {
    if (distance(one.terms.ts3, now) > emergency_life) readings.push_back(htxu);
  });
  for (const TransactionHash& htxu : cases) {
    agent::erase_case_records(step, emergency_right_id(step.get(doctor_cases, htxu).value().patient, htxu));
    step.erase(doctor_cases, htxu);
  }
  for (const TransactionHash& htxu : readings) finish_reading(step, htxu);
}

void finish_reading(WriteSet& step, const TransactionHash& htxu) {
  step.erase(doctor_readings, htxu);
  step.erase(doctor_asked_readings, htxu);
}

bool has_finger_attempt_left(const WriteSet& view, Time now) { return finger_attempts_on(view, now).second < most_finger_attempts; }

void count_finger_attempt(WriteSet& step, Time now) {
  auto counted = finger_attempts_on(step, now);
  ++counted.second;
  step.put(finger_attempts, Byte{0}, counted);
}

Checked<SetPinKey> choose_pin(WriteSet& step, const SecretBytes& pin, const Argon2Cost& cost, Rng& rng) {
  if (characters_of(pin) < least_pin) return reject(Reject::too_short);
  if (const auto before = key_under(step, chosen, pin)) return SetPinKey{before->public_key, prove_possession(*before)};
  const BlsKey key = BlsKey::random(rng);
  step.put(doctor_pin_keys, chosen, {seal_keystore(encode_secret(key), pin, cost, rng)});
  return SetPinKey{key.public_key, prove_possession(key)};
}

void accept_pin(WriteSet& step) {
  const auto sealed = step.get(doctor_pin_keys, chosen);
  CHECK(sealed.has_value());
  step.put(doctor_pin_keys, in_force, *sealed);
  step.erase(doctor_pin_keys, chosen);
}

void drop_pin(WriteSet& step) { step.erase(doctor_pin_keys, chosen); }

bool has_pin(const WriteSet& step) { return step.get(doctor_pin_keys, in_force).has_value(); }

Checked<BlsKey> pin_key(const WriteSet& step, const SecretBytes& pin) { return key_under(step, in_force, pin); }

}  // namespace caduceus::roles
