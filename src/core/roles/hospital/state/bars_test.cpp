// Tests which choices about doctors a hospital keeps, and which emergencies they end.
#include "core/roles/hospital/state/bars.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/state/endings.h"
#include "test/catalogue_tables.h"
#include "test/counting_tables.h"

namespace caduceus::roles {
namespace {

struct BarsTest : testing::Test, CatalogueTables {
  static Identity doctor_named(const std::string& called, std::uint32_t version = 1) { return {Role::doctor, {called}, version}; }

  std::size_t choose_bar(const std::string& called, Time time, bool is_lifted = false) {
    return set_bars(step, patient, {{Bar{{called}, time, is_lifted}}}, now).value();
  }
  // Shows an emergency that this doctor has unlocked just now, as the last of these colleagues or as that doctor.
  void show_unlock(const Identity& unlocked_by, const std::vector<Identity>& colleagues = {}) {
    slots = {{4}};
    licence.doctor = colleagues.empty() ? unlocked_by : colleagues.back();
    EmergencyRight shown;
    if (!colleagues.empty()) shown.handover = HandoverChain{{}, {}, {colleagues}};
    shown.request.scope = {patient, hospital, {}, {}};
    shown.request.licence.licence = licence;
    shown.request.htxu = {++unlocks};
    admit_emergency(step, shown, {slots[0], now + emergency_right_life, unlocked_by}, now);
    right = emergency_right_id(patient, shown.request.htxu);
  }
  [[nodiscard]] std::string verdict() const {
    const auto found = right_in_force(step, right, view());
    return found ? "in force" : std::string(name(found.error()));
  }

  const Identity lee = doctor_named("dr-lee"), kim = doctor_named("dr-kim"), wu = doctor_named("dr-wu");
  Byte unlocks = 0;
};

TEST_F(BarsTest, AReportEndsTheAccessAndItsHandOvers) {
  show_unlock(lee);
  EXPECT_EQ(verdict(), "in force");
  choose_bar("dr-lee", now);
  EXPECT_EQ(verdict(), "emergency_barred");
  show_unlock(doctor_named("dr-lee", 2));
  EXPECT_EQ(verdict(), "emergency_barred") << "new keys are the same doctor";
  show_unlock(lee, {kim, wu});
  EXPECT_EQ(verdict(), "emergency_barred");
  show_unlock(kim, {lee, wu});
  EXPECT_EQ(verdict(), "emergency_barred") << "it has passed through the barred doctor";
  show_unlock(kim, {wu});
  EXPECT_EQ(verdict(), "in force");
  EXPECT_TRUE(check_bars(step, {Role::patient, {"another"}, 1}, lee, now));
}

TEST_F(BarsTest, ALiftedBarRevivesNothing) {
  show_unlock(lee);
  const Time reported = now + 1000;
  choose_bar("dr-lee", reported);
  now = now + 60'000;
  choose_bar("dr-lee", now, true);
  EXPECT_EQ(verdict(), "emergency_barred");
  show_unlock(lee);
  EXPECT_EQ(verdict(), "in force");
  EXPECT_EQ(choose_bar("dr-lee", reported), 0U) << "another device repeats the older choice";
  EXPECT_EQ(verdict(), "in force");
  EXPECT_EQ(choose_bar("dr-lee", now), 1U) << "at the same time, the bar wins";
  EXPECT_EQ(choose_bar("dr-lee", now, true), 0U);
  EXPECT_EQ(verdict(), "emergency_barred");
}

TEST_F(BarsTest, ABarEndsAfterThirtyDaysAndIsKeptWhileItsEmergenciesLast) {
  const Time reported = now;
  choose_bar("dr-lee", reported);
  now = reported + (Bar::length - 1);
  show_unlock(lee);
  now = now + (emergency_right_life - 1);
  EXPECT_TRUE(sweep_bars(step, {}, now).empty());
  EXPECT_EQ(verdict(), "emergency_barred");
  EXPECT_TRUE(check_bars(step, patient, lee, reported + Bar::length));
  now = now + 2;
  EXPECT_TRUE(sweep_bars(step, {}, now).empty());
  EXPECT_FALSE(step.has_under(patients_bars, {}));
  EXPECT_EQ(choose_bar("dr-lee", reported), 0U);
}

TEST_F(BarsTest, OnlyChangesAreJournalledAndChoicesAreLimited) {
  EXPECT_EQ(choose_bar("dr-lee", now + Bar::most_ahead), 1U);
  EXPECT_EQ(choose_bar("dr-lee", now + Bar::most_ahead), 0U);
  EXPECT_EQ(position_in_journal(step).queued, 1U);
  EXPECT_EQ(set_bars(step, patient, {{Bar{{"dr-kim"}, now + Bar::most_ahead + 1}}}, now).error(), Reject::request_time);
  for (std::size_t i = 1; i < Bar::most; ++i) choose_bar(std::to_string(i), now);
  EXPECT_EQ(set_bars(step, patient, {{Bar{{"dr-kim"}, now}}}, now).error(), Reject::too_long);
  EXPECT_EQ(choose_bar("1", now + 1, true), 1U) << "a full list can still change";
}

TEST_F(BarsTest, AMoveTakesTheBarsAlong) {
  const Identity renewed{Role::patient, {"renewed"}, 1};
  choose_bar("dr-lee", now);
  replace_name(step, hospital, patient, renewed, now);
  EXPECT_EQ(bars_of(step, renewed, now), bars_of(step, patient, now));
  EXPECT_EQ(check_bars(step, renewed, lee, now).error(), Reject::emergency_barred);
}

TEST_F(BarsTest, ASweepReadsNoMoreAmongTenTimesThePatientsAndReachesAll) {
  const auto reads_with = [&](int patients) {
    for (int i = 0; i < patients; ++i) EXPECT_TRUE(keep_bar(step, {Role::patient, {std::to_string(i)}, 1}, {{"dr-lee"}, now}, now));
    MemoryTables stored;
    stored.apply(step);
    const CountingTables counter(stored);
    WriteSet counted(counter);
    const Time later = now + Bar::length + emergency_right_life;
    Bytes next = sweep_bars(counted, {}, later);
    const std::size_t reads = counter.reads();
    while (!next.empty()) next = sweep_bars(counted, next, later);
    EXPECT_FALSE(counted.has_under(patients_bars, {}));
    return reads;
  };
  const std::size_t small = reads_with(20);
  EXPECT_EQ(reads_with(200), small);
}

}  // namespace
}  // namespace caduceus::roles
