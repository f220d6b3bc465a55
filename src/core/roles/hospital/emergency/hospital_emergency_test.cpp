// Emergency requests in a hospital's tables: how often an index is opened, by which tokens records are read, and who learns anything.
#include "core/roles/hospital/emergency/hospital_emergency.h"

#include <gtest/gtest.h>

#include "core/roles/emergency/index_entries.h"
#include "core/roles/hospital/records/hospital_records.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct HospitalEmergency : testing::Test, HospitalTables {
  const Identity& self = hospital.signing.identity;

  Keyslot enrol() {
    Template scan;
    rng.fill(scan.value.expose());
    scan.usable.fill(0xff);
    const Extracted extracted = must(generate(scan, rng));
    const Keyslot slot = make_keyslot(ppub, patient.signing, VaultKey(rng.bytes<32>()), rng.bytes<16>(), {&extracted, 1}, rng);
    step([&](WriteSet& writes) { writes.put(keyslots, patient.signing.identity, slot); });
    return slot;
  }
  // An opening by this doctor, backed by this hospital, and what SUP would say of it.
  struct Opening {
    EmergencyRequest request;
    EmergencyView view;
  };
  Opening opening(Byte which, const std::string& by = "dr-lee.st-luke", const std::string& backer = "st-luke",
                  const std::string& whom = "p4t13nt") {
    Opening made;
    made.request.kind = EmergencyKind::open;
    made.request.scope = scope({});
    made.request.scope.patient.name.value = whom;
    made.request.htxu = {which};
    made.request.time = now;
    made.request.t_b = G1::generator();
    made.request.licence.licence.doctor = {Role::doctor, {by}, 1};
    made.request.licence.licence.hospital = {Role::hospital, {backer}, 1};
    made.view = emergency_view(EmergencyKind::open, made.request.scope);
    made.view.doctor.identity = made.view.committed->doctor = made.request.licence.licence.doctor;
    made.view.committed->hospital = made.request.licence.licence.hospital;
    return made;
  }
  Checked<void> open(const Opening& one) {
    TRY(const EmergencyRead before, prepare_emergency(read(), self, one.request, one.view));
    EmergencyMemory after = before.memory.copy();
    after.answered.items.push_back({request_hash(one.request), {}});
    WriteSet writes(tables);
    TRY_VOID(record_emergency(writes, one.request, before.memory, after, one.view.now));
    tables.apply(writes);
    return {};
  }
  // Makes an opening whose nonce names a lock of this kind.
  Opening opening_at(threshold::ScanKind kind, Byte which, const std::string& by = "dr-lee.st-luke", const std::string& whom = "p4t13nt") {
    Opening made = opening(which, by, "st-luke", whom);
    made.request.scope.nonce = threshold::opening_nonce({kind, 1}, {which});
    made.view.committed->hur = emergency_hash(EmergencyKind::open, made.request.scope);
    return made;
  }
  Checked<void> compare(const Opening& one) {
    WriteSet writes(tables);
    TRY_VOID(check_opening(writes, self, one.request, one.view));
    TRY_VOID(count_attempt(writes, one.request, one.view.now));
    tables.apply(writes);
    return {};
  }
};
using hospital_emergency = HospitalEmergency;

// R21.
TEST_F(hospital_emergency, no_hospital_uses_up_the_openings_of_another) {
  EXPECT_EQ(open(opening(0)).error(), Reject::keyslot_unknown);
  enrol();
  const Opening first = opening(1);
  ASSERT_TRUE(open(first));
  ASSERT_TRUE(open(opening(2, "dr-mallory.st-luke")));
  ASSERT_TRUE(open(opening(3)));
  EXPECT_EQ(open(opening(4)).error(), Reject::emergency_limit);
  EXPECT_EQ(open(opening(5, "dr-mallory.st-luke")).error(), Reject::emergency_limit) << "the hospital's three are used";
  EXPECT_TRUE(open(opening(6, "dr-wu.st-mary", "st-mary"))) << "the emergency room has its own";
  EXPECT_TRUE(prepare_emergency(read(), self, first.request, first.view)) << "the same again is no other opening";
  Opening tomorrow = opening(7);
  tomorrow.view.now = tomorrow.view.newest_sblock = tomorrow.request.time = tomorrow.view.committed->committed = now + day_length;
  EXPECT_TRUE(open(tomorrow));
}

// R21.
TEST_F(hospital_emergency, a_doctor_opens_ten_indexes_a_day) {
  const Keyslot slot = enrol();
  const auto whom = [](Byte i) { return "p" + std::to_string(i); };
  step([&](WriteSet& writes) {
    for (Byte i = 0; i <= 10; ++i) writes.put(keyslots, Identity{Role::patient, {whom(i)}, 1}, slot);
  });
  const Opening late = opening(10, "dr-lee.st-luke", "st-luke", whom(10));
  const EmergencyRead prepared = must(prepare_emergency(read(), self, late.request, late.view));
  for (Byte i = 0; i < 10; ++i) ASSERT_TRUE(open(opening(i, "dr-lee.st-luke", "st-luke", whom(i))));
  EXPECT_EQ(open(late).error(), Reject::emergency_limit);
  EmergencyMemory after;
  after.answered.items.push_back({request_hash(late.request), {}});
  WriteSet writes = read();
  EXPECT_EQ(record_emergency(writes, late.request, prepared.memory, after, now).error(), Reject::emergency_limit) << "prepared before";
  EXPECT_TRUE(writes.writes().empty());
  EXPECT_TRUE(open(opening(11, "dr-mallory.st-luke", "st-luke", whom(10))));
}

// R21.
TEST_F(hospital_emergency, failed_fingers_never_lock_out_the_card) {
  constexpr auto by_finger = threshold::ScanKind::finger, by_card = threshold::ScanKind::card;
  Byte n = 0;
  while (n < most_openings_of_backer) ASSERT_TRUE(compare(opening_at(by_finger, ++n)));
  EXPECT_EQ(compare(opening_at(by_finger, ++n)).error(), Reject::emergency_limit);
  for (std::uint32_t i = most_openings_of_backer; i < most_openings_of_doctor; ++i)
    ASSERT_TRUE(compare(opening_at(by_finger, ++n, "dr-lee.st-luke", std::to_string(i))));
  EXPECT_EQ(compare(opening_at(by_finger, ++n, "dr-lee.st-luke", "another")).error(), Reject::emergency_limit);
  for (std::uint32_t i = 0; i < most_card_openings_of_doctor; ++i) ASSERT_TRUE(compare(opening_at(by_card, ++n)));
  EXPECT_TRUE(compare(opening_at(by_card, n))) << "a further attempt is no further opening";
  EXPECT_EQ(compare(opening_at(by_card, ++n)).error(), Reject::emergency_limit);
  EXPECT_TRUE(compare(opening_at(by_card, ++n, "dr-wu.st-luke")));
}

// R21.
TEST_F(hospital_emergency, cards_use_up_no_finger) {
  for (Byte n = 0; n < 12; ++n) ASSERT_TRUE(compare(opening_at(threshold::ScanKind::card, n)));
  EXPECT_TRUE(compare(opening_at(threshold::ScanKind::finger, 12)));
}

// R21.
TEST_F(hospital_emergency, an_old_keyslot_never_counts_as_a_card) {
  enrol();
  Byte n = 0;
  while (n < most_openings_of_backer) ASSERT_TRUE(open(opening_at(threshold::ScanKind::card, ++n)));
  EXPECT_EQ(open(opening_at(threshold::ScanKind::card, ++n)).error(), Reject::emergency_limit);
}

TEST_F(hospital_emergency, a_barred_doctor_unlocks_nothing_and_a_colleague_does) {
  enrol();
  step([&](WriteSet& writes) { EXPECT_TRUE(keep_bar(writes, patient.signing.identity, {{"dr-lee.st-luke"}, now}, now)); });
  EXPECT_EQ(open(opening(1)).error(), Reject::emergency_barred);
  EXPECT_EQ(compare(opening_at(threshold::ScanKind::card, 2)).error(), Reject::emergency_barred);
  Opening uncommitted = opening(3);
  uncommitted.view.committed.reset();
  EXPECT_EQ(compare(uncommitted).error(), Reject::emergency_not_committed) << "R22";
  EXPECT_TRUE(open(opening(4, "dr-wu.st-luke")));
  EXPECT_TRUE(compare(opening_at(threshold::ScanKind::card, 5, "dr-wu.st-luke")));
}

// R22.
TEST_F(hospital_emergency, without_a_committed_request_nothing_is_told) {
  Opening one = opening(1);
  one.view.committed.reset();
  EXPECT_EQ(open(one).error(), Reject::emergency_not_committed);
  enrol();
  EXPECT_EQ(open(one).error(), Reject::emergency_not_committed);
  Opening anothers = opening(2);
  anothers.view.committed->doctor.name.value = "dr-mallory.st-luke";
  EXPECT_EQ(open(anothers).error(), Reject::emergency_parties);
}

// R20.
TEST_F(hospital_emergency, a_token_counts_under_its_keyslot_alone) {
  deliver(3);
  const std::vector<RecordPlace> places{{1, 1}, {1, 2}, {1, 3}};
  const Bytes32 before{1}, now_on_med{2};
  const auto marks = [&](const std::function<SecretKey(const Secret<Scalar>&)>& token_of) {
    CommittedEmergency committed = this->committed(EmergencyKind::read, scope(places));
    for (std::size_t i = 0; i < places.size(); ++i) {
      const Secret<Scalar> factor =
          read().get(held_records, must(record_at(read(), patient.signing.identity, places[i])).first)->factor.copy();
      committed.marks[i] = emergency_mark(token_of(factor), committed.doctor, committed.ts3);
    }
    return committed;
  };
  const CommittedEmergency unbound = marks([](const auto& factor) { return emergency_token(factor); });
  const CommittedEmergency old = marks([&](const auto& factor) { return emergency_token(factor, before); });
  const CommittedEmergency fresh = marks([&](const auto& factor) { return emergency_token(factor, now_on_med); });

  EmergencyRead asked;
  asked.records = records_at(read(), patient.signing.identity, places, now);
  asked.forms = {{now_on_med}, true};
  EXPECT_TRUE(find_tokens(asked, fresh));
  EXPECT_TRUE(find_tokens(asked, unbound)) << "her index may hold such tokens still";
  EXPECT_EQ(find_tokens(asked, old).error(), Reject::emergency_marks);
  asked.forms = {{now_on_med, before}, false};
  EXPECT_TRUE(find_tokens(asked, old)) << "no final block has the new keyslot yet";
  EXPECT_EQ(find_tokens(asked, unbound).error(), Reject::emergency_marks) << "she retired them";

  asked.list_factor = catalogue_factor(hospital_side.factors());
  const auto with_list_mark = [&](const Bytes32& slot, std::size_t records) {
    CommittedEmergency marked = fresh;
    marked.marks.resize(records);
    add_list_mark(marked.marks, list_token(hospital_side.factors(), slot));
    return find_tokens(asked, marked);
  };
  EXPECT_TRUE(with_list_mark(now_on_med, 3));
  EXPECT_EQ(with_list_mark({3}, 3).error(), Reject::emergency_marks);
  asked.records[2].second.is_erased = true;
  EXPECT_EQ(with_list_mark({3}, 2).error(), Reject::emergency_marks) << "it cannot pass as the unchecked mark of a missing record";

  // An erased record has no factor: the marks of the others are checked.
  const TransactionHash htxm = asked.records[1].first;
  step([&](WriteSet& writes) { record_erasure(writes, sign_erasure(ppub, employer.signing, htxm, now, "order", rng)); });
  asked.records = records_at(read(), patient.signing.identity, places, now);
  const auto tokens = must(find_tokens(asked, fresh));
  EXPECT_TRUE(tokens[0] && !tokens[1] && tokens[2]);
  CommittedEmergency guessed = fresh;
  guessed.marks[2] = {};
  EXPECT_EQ(find_tokens(asked, guessed).error(), Reject::emergency_marks);
}

TEST_F(hospital_emergency, retired_tokens_stay_retired) {
  deliver(1);
  EmergencyScope reading = scope({{1, 1}});
  EmergencyRequest request;
  request.kind = EmergencyKind::read;
  request.scope = reading;
  request.time = now;
  request.t_b = G1::generator();
  request.proofs.items.resize(1);
  request.licence = licence;
  const EmergencyView view = emergency_view(EmergencyKind::read, reading);
  EXPECT_TRUE(must(prepare_emergency(read(), self, request, view)).forms.takes_unbound);
  const RetireTokens retirement = sign_retirement(ppub, patient.signing, self, {2}, now, rng);
  EXPECT_TRUE(verify(ppub, patient.signing.verification_key(), retirement));
  step([&](WriteSet& writes) { retire_tokens(writes, retirement); });
  EXPECT_FALSE(must(prepare_emergency(read(), self, request, view)).forms.takes_unbound);
}

}  // namespace
}  // namespace caduceus::roles
