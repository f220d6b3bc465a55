#include "core/roles/hospital/patients/succession_limits.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

struct HospitalSuccessionTest : testing::Test {
  static Identity numbered(std::uint32_t number) { return {Role::patient, {"p" + std::to_string(number)}, 1}; }

  MemoryTables tables;
  WriteSet step{tables};
  const Identity hospital{Role::hospital, {"h1"}, 1}, before = numbered(0), after = numbered(1);
  const Time now{1'800'000'000'000};
};

TEST_F(HospitalSuccessionTest, AChainOfSuccessorsSharesOneDailyLimit) {
  for (std::uint32_t i = 0; i < daily_successors_of_patient; ++i) {
    EXPECT_TRUE(check_successor_limit(step, hospital, numbered(i), now));
    count_successor(step, hospital, numbered(i), numbered(i + 1), now);
  }
  const Identity last = numbered(daily_successors_of_patient);
  EXPECT_EQ(check_successor_limit(step, hospital, last, now), reject(Reject::successor_limit));
  EXPECT_TRUE(check_successor_limit(step, hospital, last, now + day_length));
  EXPECT_TRUE(check_successor_limit(step, hospital, numbered(99), now));
}

TEST_F(HospitalSuccessionTest, AllPatientsTogetherHaveALimit) {
  for (std::uint32_t i = 1; i <= daily_successors_of_hospital; ++i) count_successor(step, hospital, numbered(i), numbered(1000 + i), now);
  EXPECT_EQ(check_successor_limit(step, hospital, before, now), reject(Reject::successor_limit));
}

TEST_F(HospitalSuccessionTest, AReplacedNameIsRefusedEveryRequestButItsOrderAndADeskCode) {
  replace_name(step, hospital, before, after, now);
#define CADUCEUS_ROW_OF(Request, ...) row_of<Request>,
  for (const RequestRow* const row : {CADUCEUS_REQUESTS(CADUCEUS_ROW_OF)}) {
    EXPECT_EQ(check_keys(step, *row, before, now).has_value(), row == row_of<Readmit> || row == row_of<UseDeskCode>) << int{row->number};
    EXPECT_TRUE(check_keys(step, *row, after, now));
  }
#undef CADUCEUS_ROW_OF
}

TEST_F(HospitalSuccessionTest, TheFrontDeskCanLetAReplacedNameBackIn) {
  replace_name(step, hospital, before, after, now);
  step.put(readmissions, after, Readmission{before, {"passport shown"}, now + readmission_life, {}});
  EXPECT_TRUE(check_keys(step, *row_of<Collect>, before, now));
  EXPECT_EQ(check_keys(step, *row_of<Collect>, before, now + readmission_life), reject(Reject::name_replaced));
}

TEST_F(HospitalSuccessionTest, ADoctorIsToldThatNobodyReadsTheMailbox) {
  replace_name(step, hospital, before, after, now);
  EXPECT_EQ(check_recipient(step, {Role::doctor, {"lee"}, 1}, before, now), reject(Reject::patient_moved));
  EXPECT_TRUE(check_recipient(step, hospital, before, now)) << "a hospital would send it again for ever";
}

}  // namespace
}  // namespace caduceus::roles
