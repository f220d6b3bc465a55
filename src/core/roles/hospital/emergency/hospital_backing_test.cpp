#include "core/roles/hospital/emergency/hospital_backing.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/mail/notices.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"
#include "test/sharing.h"

namespace caduceus::roles {
namespace {

struct hospital_pins : testing::Test {
  const Identity lee{Role::doctor, {"dr-lee.h1"}, 1};
  const TransactionHash htxu{7};
  SeededRng rng{3};
  BlsKey key = BlsKey::random(rng);
  BlsKey other = BlsKey::random(rng);
  MemoryTables tables;
  WriteSet step{tables};
};

TEST_F(hospital_pins, the_first_key_stays_until_it_is_reset) {
  EXPECT_FALSE(pin_key_of(step, lee));
  ASSERT_TRUE(keep_pin_key(step, lee, key.public_key));
  EXPECT_TRUE(keep_pin_key(step, lee, key.public_key)) << "his request came twice";
  EXPECT_EQ(keep_pin_key(step, lee, other.public_key).error(), Reject::pin_taken);
  reset_pin_key(step, lee);
  ASSERT_TRUE(keep_pin_key(step, lee, other.public_key));
  EXPECT_EQ(pin_key_of(step, lee), other.public_key);
}

TEST_F(hospital_pins, a_confirmation_is_the_keys_signature_of_this_request) {
  const G1 good = sign_part(key, htxu), of_another_request = sign_part(key, TransactionHash{8});
  for (const bool is_required : {false, true}) {
    EXPECT_TRUE(check_confirmation(key.public_key, is_required, htxu, good));
    for (const G1& bad : {of_another_request, sign_part(other, htxu)}) {
      EXPECT_EQ(check_confirmation(key.public_key, is_required, htxu, bad).error(), Reject::backing_unconfirmed);
    }
    // A doctor who has chosen no PIN, and one who keeps it to himself.
    EXPECT_EQ(check_confirmation({}, is_required, htxu, good).has_value(), !is_required);
    EXPECT_EQ(check_confirmation(key.public_key, is_required, htxu, {}).has_value(), !is_required);
  }
  EXPECT_EQ(check_confirmation({}, true, htxu, {}).error(), Reject::backing_unconfirmed);
}

TEST_F(hospital_pins, a_hospital_of_an_earlier_release_does_not_ask_for_them) {
  EXPECT_FALSE(are_confirmations_required(step));
  require_confirmations(step, true);
  ASSERT_TRUE(keep_pin_key(step, lee, key.public_key));
  EXPECT_TRUE(are_confirmations_required(step));
  require_confirmations(step, false);
  EXPECT_FALSE(are_confirmations_required(step));
}

TEST_F(hospital_pins, a_doctor_has_fifty_emergencies_a_day) {
  const Time evening(20'000 * 86'400'000ULL - 1), morning = evening + 1;
  for (std::uint32_t i = 1; i <= most_backings_a_day; ++i) EXPECT_EQ(count_backing(step, lee, EmergencyKind::open, evening), i);
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::open, evening).error(), Reject::backing_limit);
  reset_pin_key(step, lee);
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::open, evening).error(), Reject::backing_limit)
      << "another PIN gives him no more of them";
  EXPECT_TRUE(count_backing(step, {Role::doctor, {"dr-chen.h1"}, 1}, EmergencyKind::open, evening));
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::open, morning), 1U);
}

TEST_F(hospital_pins, reads_are_free_within_the_allowance_of_an_unlock) {
  const Time now(20'000 * 86'400'000ULL);
  const auto use_allowance = [&] {
    for (std::uint32_t i = 0; i < reads_of_unlock; ++i) EXPECT_EQ(count_backing(step, lee, EmergencyKind::read, now), 0U);
  };
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::open, now), 1U);
  use_allowance();
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::read, now), 2U);
  for (std::uint32_t i = 3; i <= most_backings_a_day; ++i) EXPECT_EQ(count_backing(step, lee, EmergencyKind::open, now), i);
  use_allowance();  // The day's last patient can be read, and unused allowances do not add up.
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::read, now).error(), Reject::backing_limit);
}

TEST_F(hospital_pins, an_allowance_lasts_over_midnight_for_a_day) {
  const Time evening((20'000 * 86'400'000ULL) - 1);
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::open, evening), 1U);
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::read, evening + 86'399'999), 0U);
  EXPECT_EQ(count_backing(step, lee, EmergencyKind::read, evening + 86'400'000), 1U);
}

TEST_F(hospital_pins, the_storing_hospital_bounds_each_case_and_the_patients_of_a_day) {
  const Time now(20'000 * 86'400'000ULL);
  const auto read_of = [&](std::uint32_t who, Time when) { return count_read(step, lee, {Role::patient, {std::to_string(who)}, 1}, when); };
  for (std::uint32_t i = 0; i < most_reads_of_case; ++i) ASSERT_TRUE(read_of(0, now));
  EXPECT_EQ(read_of(0, now).error(), Reject::emergency_limit);
  EXPECT_EQ(count_patients_read(step, lee, now), 1U);
  for (std::uint32_t i = 1; i < most_backings_a_day; ++i) ASSERT_TRUE(read_of(i, now));
  EXPECT_EQ(read_of(most_backings_a_day, now).error(), Reject::emergency_limit);
  EXPECT_TRUE(read_of(1, now));
  EXPECT_TRUE(read_of(0, now + 86'400'000));
}

struct dispute_context : testing::Test, HospitalTables {
  dispute_context() {
    emergency.terms.kind = EmergencyKind::read;
    emergency.terms.doctor = doctor.signing.identity;
    emergency.terms.hospital = employer.signing.identity;
    emergency.terms.ts3 = now;
    take(id);
  }
  void take(const TransactionHash& hash) {
    sup::DisputeRecord dispute;
    dispute.terms = {account, htxu, dispute_text_hash("not I"), now};
    step([&](WriteSet& writes) {
      const DisputeWords said{hash, self, card().party(), {"not I"}};
      EXPECT_TRUE(take_dispute(writes, employer.signing.identity, said, dispute, emergency, account));
    });
  }
  [[nodiscard]] DisputedRecords records() const { return {id, {{{hospital.signing.identity, {1, 2}, {"blood count"}}}}}; }
  Checked<void> say(const Identity& who, const DisputedRecords& said) {
    Checked<void> taken;
    step([&](WriteSet& writes) { taken = take_disputed_records(writes, who, said); });
    return taken;
  }
  [[nodiscard]] DisputeList list(std::size_t most = 1000) const {
    return disputes_in_context(read(), [&](const TransactionHash& asked) { return asked == htxu ? is_on_sup : std::nullopt; }, most);
  }

  const Identity self = patient.signing.identity;
  const Identity account{Role::patient_med, {"abc"}, 1};
  const TransactionHash id{1}, htxu{7};
  sup::EmergencyRecord emergency;
  std::optional<sup::EmergencyRecord> is_on_sup;
};

TEST_F(dispute_context, says_who_when_and_what) {
  ASSERT_TRUE(say(self, records()));
  is_on_sup = emergency;
  const DisputeList found = list();
  ASSERT_EQ(found.disputes.items.size(), 1U);
  ASSERT_TRUE(found.contexts.value);
  const DisputeList::Context& context = found.contexts.value->items.at(0);
  EXPECT_EQ(context.patient, self);
  EXPECT_EQ(context.doctor, doctor.signing.identity);
  EXPECT_EQ(context.time, now);
  EXPECT_FALSE(context.is_opening);
  ASSERT_EQ(context.records.items.size(), 1U);
  EXPECT_EQ(context.records.items[0].title.value, "blood count");
  // Where a frame has no room for the records, the rest is there.
  EXPECT_TRUE(list(10).contexts.value->items.at(0).records.items.empty());
}

TEST_F(dispute_context, answered_disputes_never_crowd_out_an_open_one) {
  HeldDispute old = read().get(held_disputes, id).value();
  old.answer = Text<1, 4096>{"unconscious"};
  old.is_answered = true;
  step([&](WriteSet& writes) {
    for (int i = 0; i < 1100; ++i) writes.put(held_disputes, {0, static_cast<Byte>(i / 256), static_cast<Byte>(i)}, old);
  });
  const auto found = disputes_of(read());
  ASSERT_EQ(found.size(), 1024U);
  EXPECT_TRUE(found.front().is_answered);
  EXPECT_EQ(found.back().dispute, id);
  EXPECT_EQ(found.back().words.value, "not I");

  // Earlier releases do not have this table.
  step([&](WriteSet& writes) { writes.erase(Table<TransactionHash, Byte>{hospital_table::unanswered_disputes}, id); });
  EXPECT_NE(disputes_of(read()).back().dispute, id);
  step([&](WriteSet& writes) { EXPECT_TRUE(index_open_disputes(writes, index_open_disputes(writes, {})).empty()); });
  EXPECT_EQ(disputes_of(read()).back().dispute, id);
  take({2});
  EXPECT_EQ(disputes_of(read()).at(1022).dispute, id);
  EXPECT_EQ(disputes_of(read()).back().dispute, TransactionHash{2});
}

TEST_F(dispute_context, waits_for_sup) {
  const DisputeList found = list();
  EXPECT_EQ(found.disputes.items.size(), 1U);
  EXPECT_FALSE(found.contexts.value);
}

TEST_F(dispute_context, is_the_patients_own) {
  EXPECT_EQ(say(doctor.signing.identity, records()).error(), Reject::caller_other);
  DisputedRecords unknown = records();
  unknown.dispute = {2};
  EXPECT_EQ(say(self, unknown).error(), Reject::request_unknown);
}

struct dispute_answers : dispute_context {
  Checked<PatientDisputes> ask(const Identity& caller, const AskPatientDisputes& request) {
    Checked<PatientDisputes> found;
    step([&](WriteSet& writes) { found = handle({writes, endorser, caller, now, rng}, request); });
    return found;
  }
  Party address_of(const Identity& name) {
    Party address = card().party();
    address.key.identity = name;
    return address;
  }
  Checked<DisputeAnswerTerms> answer(const std::string& words) {
    Checked<DisputeAnswerTerms> terms;
    step([&](WriteSet& writes) { terms = answer_dispute(writes, endorser, {id, {words}}, now); });
    return terms;
  }
  void commit_answer() {
    step([&](WriteSet& writes) { dispute_answered(writes, id); });
  }
  [[nodiscard]] std::vector<Identity> told() const {
    std::vector<Identity> all;
    read().for_each_under(notices, {}, [&](std::uint64_t /*number*/, const Notice& notice) {
      if (std::holds_alternative<DisputeReply>(notice.what)) all.push_back(notice.patient);
    });
    return all;
  }

  const Identity endorser = employer.signing.identity;
  const Identity renewed{Role::patient, {"0b"}, 1};
};

TEST_F(dispute_answers, a_second_answer_is_refused) {
  EXPECT_TRUE(unconfirmed_answers(read(), endorser, now).empty());
  const DisputeAnswerTerms first = must(answer("sorry"));
  EXPECT_EQ(answer("not sorry").error(), Reject::dispute_answered);
  EXPECT_EQ(unconfirmed_answers(read(), endorser, now), std::vector{first});
  EXPECT_FALSE(must(ask(self, {self})).items.at(0).answer) << "SUP does not have it yet";
  commit_answer();
  EXPECT_TRUE(unconfirmed_answers(read(), endorser, now).empty());
  EXPECT_EQ(answer("not sorry").error(), Reject::dispute_answered);
  EXPECT_EQ(must(answer("sorry")), first);
  EXPECT_EQ(must(ask(endorser, {self})).items.at(0).answer.value().value, "sorry");
}

TEST_F(dispute_answers, an_answer_reaches_new_keys_at_an_unlinked_hospital) {
  EXPECT_TRUE(must(ask(renewed, {renewed, address_of(renewed)})).items.empty());
  step([&](WriteSet& writes) {
    writes.put(retirements, self, Retirement{renewed, hospital.signing.identity});
    writes.put(predecessors, {renewed, self}, Byte{0});
  });
  const PatientDisputes found = must(ask(renewed, {renewed, address_of(renewed)}));
  ASSERT_EQ(found.items.size(), 1U);
  EXPECT_EQ(found.items[0].htxu, htxu);
  EXPECT_EQ(found.items[0].words.value, "not I");
  ASSERT_TRUE(answer("sorry"));
  commit_answer();
  EXPECT_EQ(told(), std::vector{renewed});
  const HeldDispute held = read().get(held_disputes, id).value();
  EXPECT_EQ(held.said.reply_to.key.identity, renewed);
  EXPECT_EQ(held.said.patient, self) << "another hospital's notice joins no files";
}

TEST_F(dispute_answers, replaced_keys_get_no_answer_and_their_successor_finds_it) {
  step([&](WriteSet& writes) {
    writes.put(replaced_patients, self, renewed);
    writes.put(predecessors, {renewed, self}, Byte{0});
  });
  ASSERT_TRUE(answer("sorry"));
  commit_answer();
  EXPECT_TRUE(told().empty());
  EXPECT_EQ(must(ask(renewed, {renewed})).items.at(0).answer.value().value, "sorry");
}

TEST_F(dispute_answers, nobody_else_reads_or_redirects_them) {
  EXPECT_EQ(ask(renewed, {self}).error(), Reject::caller_other);
  EXPECT_EQ(ask(self, {self, address_of(renewed)}).error(), Reject::caller_other);
  EXPECT_EQ(ask(endorser, {self, address_of(endorser)}).error(), Reject::caller_other);
}

TEST_F(dispute_answers, older_ones_are_indexed_and_other_patients_cost_nothing) {
  HeldDispute other = read().get(held_disputes, id).value();
  other.said.patient = renewed;
  const auto reads_among = [&](Byte others) {
    step([&](WriteSet& writes) {
      for (Byte i = 0; i < others; ++i) writes.put(held_disputes, {2, i}, other);
      EXPECT_TRUE(index_disputes_by_patient(writes, {}).empty());
    });
    EXPECT_EQ(must(ask(renewed, {renewed})).items.size(), others);
    const CountingTables counted(tables);
    WriteSet view(counted);
    EXPECT_EQ(must(handle({view, endorser, self, now, rng}, AskPatientDisputes{self})).items.size(), 1U);
    return counted.reads();
  };
  const std::size_t among_few = reads_among(5);
  EXPECT_EQ(reads_among(50), among_few);
}

}  // namespace

}  // namespace caduceus::roles
