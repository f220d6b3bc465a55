#include "core/roles/patient/audit/patient_news.h"

#include "core/roles/patient/emergency/patient_locks.h"
#include "core/roles/patient/records/late_records.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct NewsTest : PatientTest {
  [[nodiscard]] Access at_hour(Byte number, EmergencyKind kind) const {
    Access access;
    access.emergency = kind;
    access.doctor = doctor_id;
    access.time = Sharing::now + std::uint64_t{number} * 3'600'000;
    access.htxu = TransactionHash{number};
    access.is_on_sup = true;
    if (kind == EmergencyKind::read) access.records = {{hospital_id, {1, 1}}, {hospital_id, {2, number}}};
    return access;
  }

  // Gives the wallet a keyslot with a card and two fingers, which was made at this hour.
  void make_keyslot(std::uint64_t hour, bool is_final) {
    change([&](WriteSet& one) {
      Vault vault{{}, {}, {{hospital_id}}, true, {}, is_final};
      EmergencySetup setup;
      setup.slot = vault.slot.hash();
      setup.locks.items = {thumb, index_finger, card};
      setup.changed = Sharing::now + (hour * 3'600'000);
      one.put(vaults, only, vault);
      one.put(emergency_setups, only, setup);
    });
  }

  static constexpr threshold::LockName thumb{threshold::ScanKind::finger, 1};
  static constexpr threshold::LockName index_finger{threshold::ScanKind::finger, 2};
  static constexpr threshold::LockName card{threshold::ScanKind::card, 7};
};

TEST_F(NewsTest, an_emergency_is_what_one_doctor_did_within_a_day) {
  std::vector all{at_hour(0, EmergencyKind::open),
                  at_hour(1, EmergencyKind::open),
                  at_hour(2, EmergencyKind::open),
                  at_hour(3, EmergencyKind::read),
                  at_hour(24, EmergencyKind::read),
                  at_hour(25, EmergencyKind::read),
                  Access()};
  all[0].is_lookup = true;
  all[2].doctor.name.value = "another";
  all[5].is_on_sup = false;
  const auto groups = emergency_groups(view(), all);
  ASSERT_EQ(groups.size(), 3U);
  EXPECT_EQ(groups[0].accesses.size(), 4U);
  EXPECT_EQ(groups[0].records().size(), 3U);
  EXPECT_EQ(groups[0].main_request(), all[1].htxu);
  EXPECT_FALSE(groups[2].main_request());
}

TEST_F(NewsTest, an_unlock_after_a_new_keyslot_begins_another_emergency) {
  std::vector all{at_hour(1, EmergencyKind::open), at_hour(3, EmergencyKind::read), at_hour(4, EmergencyKind::open)};
  EXPECT_EQ(emergency_groups(view(), all).size(), 1U);
  make_keyslot(2, true);
  const auto groups = emergency_groups(view(), all);
  ASSERT_EQ(groups.size(), 2U);
  EXPECT_EQ(groups[1].main_request(), all[2].htxu);

  make_keyslot(5, true);
  all[0].lock = all[2].lock = card;
  EXPECT_EQ(emergency_groups(view(), all).size(), 1U);
  ++all[2].lock.number;
  EXPECT_EQ(emergency_groups(view(), all).size(), 2U) << "another card shows an earlier change of keyslot";
}

TEST_F(NewsTest, a_later_read_makes_an_emergency_unseen_again) {
  EmergencyGroup group{{at_hour(1, EmergencyKind::open)}};
  EXPECT_FALSE(group.is_seen(view()));
  change([&](WriteSet& one) { one.put(seen_emergencies, *group.main_request(), true); });
  EXPECT_TRUE(group.is_seen(view()));
  group.accesses.push_back(at_hour(2, EmergencyKind::read));
  EXPECT_FALSE(group.is_seen(view()));
}

TEST_F(NewsTest, an_emergency_continues_for_a_day_after_its_last_unlock) {
  const EmergencyGroup group{{at_hour(1, EmergencyKind::open), at_hour(2, EmergencyKind::open), at_hour(3, EmergencyKind::read)}};
  const Time end = at_hour(26, EmergencyKind::read).time;
  EXPECT_FALSE(continuing_emergency(view(), group, Sharing::now)) << "a wallet without a keyslot has new keys";
  make_keyslot(0, true);
  EXPECT_EQ(continuing_emergency(view(), group, group.accesses.back().time).value().until, end);
  EXPECT_FALSE(continuing_emergency(view(), group, end));
  EmergencyGroup lookup{{at_hour(1, EmergencyKind::open)}};
  lookup.accesses.front().is_lookup = true;
  EXPECT_FALSE(continuing_emergency(view(), lookup, group.accesses.back().time));
}

TEST_F(NewsTest, an_emergency_ends_when_a_later_keyslot_is_final) {
  const EmergencyGroup group{{at_hour(1, EmergencyKind::open)}};
  const Time later = at_hour(3, EmergencyKind::read).time;
  make_keyslot(0, true);
  EXPECT_FALSE(continuing_emergency(view(), group, later).value().is_ending);
  make_keyslot(2, false);
  EXPECT_TRUE(continuing_emergency(view(), group, later).value().is_ending);
  make_keyslot(2, true);
  EXPECT_FALSE(continuing_emergency(view(), group, later));
}

TEST_F(NewsTest, only_the_fingers_of_continuing_emergencies_are_exposed) {
  const auto unlock = [&](Byte hour, const threshold::LockName& lock) {
    EmergencyGroup group{{at_hour(hour, EmergencyKind::open)}};
    group.accesses.front().is_in_log = true;
    group.accesses.front().lock = lock;
    return group;
  };
  make_keyslot(2, true);
  const std::vector groups{unlock(1, thumb), unlock(3, index_finger), unlock(4, card), unlock(5, {})};
  EXPECT_TRUE(exposed_locks(view(), groups, at_hour(6, EmergencyKind::read).time) == std::vector{index_finger});
}

TEST_F(NewsTest, a_notice_of_the_front_desk_is_new_until_it_is_seen) {
  static_cast<void>(granted());
  HeldRecord record = records_of(view()).at(0);
  record.notice.terms.doctor.name.value = "desk";
  const Time later = record.notice.terms.written + 5 * record_news_period;
  EXPECT_TRUE(is_new_record(view(), record, later));
  change([&](WriteSet& one) { one.put(seen_records, record.htxm(), true); });
  EXPECT_FALSE(is_new_record(view(), record, later));
}

TEST_F(NewsTest, a_released_record_is_new_until_it_is_seen) {
  static_cast<void>(granted());
  const HeldRecord record = records_of(view()).at(0);
  const Time later = record.notice.terms.written + (5 * record_news_period);
  HoldNews news;
  news.released.items.emplace_back(record.notice.place, record.notice.terms.written + 1);
  change([&](WriteSet& one) { take_hold_news(one, hospital_id, news); });
  EXPECT_TRUE(is_new_record(view(), record, later));
  EXPECT_EQ(unseen_releases(view(), later).size(), 1U);
  change([&](WriteSet& one) { one.put(seen_records, record.htxm(), true); });
  EXPECT_FALSE(is_new_record(view(), record, later));
  EXPECT_TRUE(unseen_releases(view(), later).empty());
}

TEST_F(NewsTest, a_labelled_record_gets_its_warning_before_the_hospital_has_answered) {
  static_cast<void>(granted());
  const HeldRecord record = records_of(view()).at(0);
  change([&](WriteSet& one) { note_if_late(one, record.name(), false); });
  EXPECT_TRUE(unseen_releases(view(), record.notice.terms.written).empty());
  change([&](WriteSet& one) { note_if_late(one, record.name(), true); });
  EXPECT_EQ(unseen_releases(view(), record.notice.terms.written).size(), 1U);
}

TEST_F(NewsTest, a_record_is_new_until_it_is_seen_or_old) {
  static_cast<void>(granted());
  const HeldRecord record = records_of(view()).at(0);
  const Time written = record.notice.terms.written;
  EXPECT_TRUE(is_new_record(view(), record, written));
  EXPECT_FALSE(is_new_record(view(), record, written + record_news_period));
  change([&](WriteSet& one) { one.put(seen_records, record.htxm(), true); });
  EXPECT_FALSE(is_new_record(view(), record, written));
}

}  // namespace
}  // namespace caduceus::roles::patient
