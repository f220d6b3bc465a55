#include "core/roles/patient/patient_news.h"

#include "core/roles/patient/late_records.h"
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
  const auto groups = emergency_groups(all);
  ASSERT_EQ(groups.size(), 3U);
  EXPECT_EQ(groups[0].accesses.size(), 4U);
  EXPECT_EQ(groups[0].records().size(), 3U);
  EXPECT_EQ(groups[0].main_request(), all[1].htxu);
  EXPECT_FALSE(groups[2].main_request());
}

TEST_F(NewsTest, a_later_read_makes_an_emergency_unseen_again) {
  EmergencyGroup group{{at_hour(1, EmergencyKind::open)}};
  EXPECT_FALSE(group.is_seen(view()));
  change([&](WriteSet& one) { one.put(seen_emergencies, *group.main_request(), true); });
  EXPECT_TRUE(group.is_seen(view()));
  group.accesses.push_back(at_hour(2, EmergencyKind::read));
  EXPECT_FALSE(group.is_seen(view()));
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
