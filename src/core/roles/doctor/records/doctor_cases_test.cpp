// Tests a doctor's agent in an emergency, with his PIN and the key that it opens.
#include "core/roles/doctor/records/doctor_cases.h"

#include <gtest/gtest.h>

#include "core/crypto/vault.h"
#include "core/roles/doctor/records/case_records.h"
#include "core/roles/emergency/emergency_reasons.h"
#include "test/doctor_agent.h"
#include "test/sharing.h"

namespace caduceus::roles {
namespace {

Checked<G1> confirm(const WriteSet& step, const SecretBytes& pin, const TransactionHash& htxu) {
  return pin_key(step, pin).map([&](const BlsKey& key) { return sign_part(key, htxu); });
}

// The patient's index, as she made it, with entries of three records.
struct DoctorEmergency : DoctorTest {
  static Template scan(SeededRng& rng) {
    Template made;
    rng.fill(made.value.expose());
    made.usable.fill(0xff);
    return made;
  }
  IndexEntry entry(const RecordPlace& place) {
    return {{{{"asthma"}}}, sha256(encode(place)), world.hospital.signing.identity, place, emergency_token(world.factor(place))};
  }
  EmergencyCase open_case() {
    return step([&](WriteSet& writes) {
      EmergencyCase begun = begin_opening(writes, self, world.patient.signing.identity, account, 1, now, world.rng);
      for (const RecordPlace& place : {RecordPlace{1, 2}, RecordPlace{1, 5}, RecordPlace{2, 1}})
        begun.entries.items.push_back(entry(place));
      writes.put(doctor_cases, begun.htxu(), begun);
      agent::add_emergency(writes, begun);
      return begun;
    });
  }
  [[nodiscard]] EmergencyView hospital_view(const EmergencyTerms& terms) const {
    EmergencyView seen{now, now, {}, world.doctor.signing.verification_key(), world.employer.signing.verification_key(), false};
    seen.committed = CommittedEmergency{terms.kind, terms.doctor, terms.hospital, terms.hur, terms.marks.items, terms.ts3, now};
    return seen;
  }

  Identity account{Role::patient_med, {"index"}, 1};
};

TEST_F(DoctorEmergency, its_half_of_the_signature_and_the_hospitals_make_a_transaction) {
  const EmergencyCase begun = open_case();
  BackingDraft draft(self, begun.terms, world.rng);
  EmergencyTransaction transaction{begun.terms, {draft.request().nonce, {}}, {}};
  OwnNonce hospitals = OwnNonce::draw(world.rng);
  transaction.nonces[1] = hospitals.value();
  const CompleteBacking completed = must(std::move(draft).complete(self, {hospitals.value()}, world.rng));
  EXPECT_EQ(completed.htxu, begun.htxu());
  const auto second = must(sign_part({7}, transaction, std::move(hospitals), world.employer.aggregate, world.rng));
  const auto whole = must(complete(transaction, {must(completed.part.value()), second}));
  TransactionVerifier verifier({{7}, world.parameters, G2::generator()}, 16);
  const std::vector<SupTransaction> all{whole};
  EXPECT_TRUE(verifier.verify(all, world.rng));
}

TEST_F(DoctorEmergency, opens_the_vault_with_the_keyslot_that_the_chain_names_and_a_noisy_scan) {
  const VaultKey vault(world.rng.bytes<32>());
  Template first = scan(world.rng);
  const std::vector<Extracted> extracted = [&] {
    std::vector<Extracted> made;
    made.push_back(must(generate(first, world.rng)));
    return made;
  }();
  const Keyslot slot = make_keyslot(world.ppub, world.patient.signing, vault, {1}, extracted, world.rng);
  const EmergencyCase begun = open_case();
  const EmergencyRequester requester = must(ask_keyslot(self, begun, world.hospital.signing.identity, now, world.rng));
  auto accepted =
      must(AcceptedEmergency::check(world.ppub, world.hospital, requester.request(), {}, hospital_view(begun.terms), {}, world.rng));
  accepted.persisted();
  const SecretBytes keyslot = must(requester.open_keyslot(world.doctor, must(accepted.answer_keyslot(encode(slot)))));

  first.value.expose()[3] ^= 0x55;
  const Identity& patient = world.patient.signing.identity;
  const Bytes32 key_hash = patient_key_hash(patient, world.patient.signing.public_point);
  const auto open = [&](const Bytes32& key, const Bytes32& hash, std::span<const Template> scans) {
    return open_vault(self, patient, key, hash, keyslot.expose(), scans);
  };
  EXPECT_EQ(must(open(key_hash, keyslot_hash(slot), {&first, 1})).expose(), vault.expose());
  EXPECT_EQ(open(key_hash, {1}, {&first, 1}).error(), Reject::keyslot_other);
  EXPECT_EQ(open({1}, keyslot_hash(slot), {&first, 1}).error(), Reject::patient_unknown);
  EXPECT_EQ(open(key_hash, keyslot_hash(slot), {}).error(), Reject::template_unusable);
  const Template strangers = scan(world.rng);
  EXPECT_EQ(open(key_hash, keyslot_hash(slot), {&strangers, 1}).error(), Reject::biometrics_differ);
}

TEST_F(DoctorEmergency, reads_records_of_the_case_and_nothing_else) {
  const TransactionHash of_case = open_case().htxu();
  const Identity& hospital = world.hospital.signing.identity;
  const auto begin = [&](const TransactionHash& which, const Identity& at, std::vector<RecordPlace> places) {
    return step([&](WriteSet& writes) { return begin_reading(writes, self, which, at, std::move(places), now, world.rng); });
  };
  EXPECT_EQ(begin({9}, hospital, {{1, 2}}).error(), Reject::request_unknown);
  EXPECT_EQ(begin(of_case, hospital, {{1, 3}}).error(), Reject::record_unknown);
  EXPECT_EQ(begin(of_case, world.employer.signing.identity, {{1, 2}}).error(), Reject::record_unknown);
  EXPECT_EQ(begin(of_case, hospital, {}).error(), Reject::policy_records);

  const EmergencyReading reading = must(begin(of_case, hospital, {{2, 1}, {1, 2}, {1, 2}}));
  const std::vector<RecordPlace> places{{1, 2}, {2, 1}};
  EXPECT_EQ(reading.scope.records.items, places);
  const auto ask = [&] {
    return must(
        step([&](WriteSet& writes) { return ask_reading(writes, self, reading.htxu(), hospital_sealing.public_key, now, world.rng); }));
  };
  const auto unanswered = [&](std::vector<RecordPlace> of, Time at) {
    return unanswered_reading(view(), of_case, hospital, std::move(of), at).has_value();
  };
  EXPECT_FALSE(unanswered(places, now)) << "it was not asked for";
  const SealedTo sealed = ask();
  EXPECT_EQ(encode(ask()), encode(sealed)) << "a reading is answered once: the same bytes";
  EXPECT_TRUE(unanswered({{2, 1}, {1, 2}}, now));
  EXPECT_FALSE(unanswered({{1, 2}}, now));
  EXPECT_FALSE(unanswered(places, now + request_window));
  const auto request =
      std::get<EmergencyRequest>(must(decode<AccessRequest>(must(open_sealed(hospital_sealing, request_use, sealed)).expose())));
  const auto tokens = world.tokens(places);
  auto accepted = must(AcceptedEmergency::check(world.ppub, world.hospital, request, Sharing::pointers(tokens),
                                                hospital_view(reading.terms), {}, world.rng));
  accepted.persisted();
  const RecordBody first = Sharing::body(places[0]), second = Sharing::body(places[1]);
  const Answer answer = must(accepted.answer_records(std::array{&first, &second}));
  const auto keys = must(reading_keys(view(), self, reading.htxu(), answer.t_a));
  EXPECT_EQ(as_text(must(open_body(keys.at(1), answer.bodies.items[1].value)).emr.expose()), "record 2.1");
  step([&](WriteSet& writes) {
    finish_reading(writes, reading.htxu());
    return true;
  });
  EXPECT_EQ(reading_keys(view(), self, reading.htxu(), answer.t_a).error(), Reject::request_unknown);
}

TEST(emergency_case, shows_allergies_first_and_then_the_newest) {
  EmergencyCase opened;
  const auto add = [&](std::uint32_t batch, std::vector<std::string> keywords) {
    IndexEntry entry;
    entry.place = {batch, 1};
    for (std::string& one : keywords) entry.keywords.items.push_back({std::move(one)});
    opened.entries.items.push_back(std::move(entry));
  };
  add(1, {"asthma", "eczema"});  // as release 0.1.0 wrote it
  add(2, {"2019-03-01 Check-up", "Allergy to bee venom"});
  add(3, {"MRI 2024-02-03.dcm"});
  add(4, {"2024-05-06 过敏：青霉素"});
  add(5, {"2026-01-02 Visit", "Hypertension"});
  add(6, {"results", "medicines"});
  add(7, {"alerts"});
  add(8, {"allergies"});
  add(9, {});
  std::vector<std::uint32_t> order{1, 2, 3, 4, 5, 6, 7, 8, 9};
  std::ranges::sort(order, {}, [&](std::uint32_t batch) { return agent::guessed_order(opened.entries.items[batch - 1]); });
  EXPECT_EQ(order, (std::vector<std::uint32_t>{8, 4, 2, 7, 6, 9, 5, 3, 1}));
}

TEST(finger_attempts, leave_some_of_the_days_requests_for_cards) {
  const MemoryTables tables;
  WriteSet step(tables);
  const Time midnight(20'000ULL * 86'400'000);
  for (std::uint32_t i = 0; i < most_finger_attempts; ++i) {
    EXPECT_TRUE(has_finger_attempt_left(step, midnight + i));
    count_finger_attempt(step, midnight + i);
  }
  EXPECT_FALSE(has_finger_attempt_left(step, midnight + 86'399'999));
  EXPECT_TRUE(has_finger_attempt_left(step, midnight + 86'400'000));
}

TEST(emergency_reason, has_a_number_and_a_word) {
  EXPECT_EQ(emergency_reason("1"), 1);
  EXPECT_EQ(emergency_reason("Unconscious"), 1);
  EXPECT_EQ(emergency_reason("700"), 700) << "a number without a name";
  EXPECT_EQ(reason_of(700), nullptr);
  EXPECT_EQ(reason_of(1)->word, "unconscious");
  for (const char* text : {"", "65536", "-1", "1 ", "tired"}) EXPECT_FALSE(emergency_reason(text)) << text;
}

TEST_F(DoctorEmergency, a_case_is_over_after_a_day) {
  const TransactionHash of_case = open_case().htxu();
  const auto reading = must(step(
      [&](WriteSet& writes) { return begin_reading(writes, self, of_case, world.hospital.signing.identity, {{1, 2}}, now, world.rng); }));
  const auto expire = [&](Time at) {
    step([&](WriteSet& writes) {
      expire_cases(writes, at);
      return true;
    });
  };
  expire(now + emergency_life + 1);
  EXPECT_FALSE(view().get(doctor_readings, reading.htxu()));
  EXPECT_TRUE(view().get(doctor_cases, of_case));
  expire(now + case_life + 1);
  EXPECT_FALSE(view().get(doctor_cases, of_case));
  EXPECT_FALSE(view().has_under(Table<Byte, Byte>(doctor_table::case_records), {}));
}

struct doctor_pin : testing::Test {
  static SecretBytes pin(std::string_view text) { return SecretBytes(as_bytes(text)); }
  static constexpr Argon2Cost cost = least_argon2_cost;

  SeededRng rng{3};
  MemoryTables tables;
  WriteSet step{tables};
};

TEST_F(doctor_pin, confirms_a_request_under_the_key_that_the_hospital_has) {
  EXPECT_FALSE(has_pin(step));
  const auto told = choose_pin(step, pin("123456"), cost, rng);
  ASSERT_TRUE(told);
  EXPECT_TRUE(verify_possession(told->key, told->possession));
  EXPECT_FALSE(has_pin(step)) << "the hospital has not accepted it";
  accept_pin(step);
  ASSERT_TRUE(has_pin(step));
  const TransactionHash htxu{7};
  const auto confirmed = confirm(step, pin("123456"), htxu);
  ASSERT_TRUE(confirmed);
  EXPECT_TRUE(verify_part(AffineG2(told->key), htxu, *confirmed));
  EXPECT_EQ(confirm(step, pin("123457"), htxu).error(), Reject::keystore_passphrase);
}

TEST_F(doctor_pin, has_six_characters_not_bytes) {
  EXPECT_EQ(choose_pin(step, pin("12345"), cost, rng).error(), Reject::too_short);
  EXPECT_EQ(choose_pin(step, pin("五个汉字啊"), cost, rng).error(), Reject::too_short);
  EXPECT_TRUE(choose_pin(step, pin("这是六个汉字"), cost, rng));
}

TEST_F(doctor_pin, is_the_same_key_after_an_interruption) {
  const auto first = choose_pin(step, pin("123456"), cost, rng);
  EXPECT_EQ(choose_pin(step, pin("123456"), cost, rng)->key, first->key);
  accept_pin(step);
  const auto second = choose_pin(step, pin("123456"), cost, rng);
  EXPECT_FALSE(second->key == first->key) << "the hospital was asked for another one";
  drop_pin(step);  // It refused.
  EXPECT_TRUE(verify_part(AffineG2(first->key), TransactionHash{1}, *confirm(step, pin("123456"), {1})));
}

TEST_F(doctor_pin, goes_to_the_hospital_with_the_request) {
  Sharing world;
  const SealingKey sealing = SealingKey::random(world.doctor.signing.identity, world.rng);
  const DoctorSelf self{{7}, world.ppub, world.doctor, sealing, world.licence};
  const EmergencyTerms terms{EmergencyKind::open, self.identity(), self.hospital(), {1}, {}, 1, Sharing::now};
  EXPECT_FALSE(BackingDraft(self, terms, rng).request().confirmation.value);
  const G1 confirmation = sign_part(BlsKey::random(rng), hash_of(terms));
  const BeginBacking request = BackingDraft(self, terms, rng, confirmation).request();
  EXPECT_EQ(request.confirmation.value, confirmation);
}

}  // namespace

}  // namespace caduceus::roles
