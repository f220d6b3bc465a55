// Tests who gets the emergency card's details that a patient has left at a hospital.
#include <gtest/gtest.h>

#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct KeptCardDetailsTest : testing::Test, HospitalTables {
  static Identity keys_named(const std::string& called) { return {Role::patient, {called}, 1}; }

  CardChoices keep(const Identity& caller, const std::optional<CardChoices>& choices = std::nullopt) {
    return must(handle({view, hospital.signing.identity, caller, now, rng}, KeepCardDetails{choices}));
  }

  WriteSet view{tables};
  const Identity first = keys_named("first"), second = keys_named("second"), third = keys_named("third");
  const CardChoices chosen{CardAllergies::on, {"Sam, 555 0100"}};
};

TEST_F(KeptCardDetailsTest, TheyReachLaterKeysOfTheSameFileAndNobodyElse) {
  EXPECT_EQ(keep(first, chosen), chosen);
  EXPECT_EQ(keep(second), CardChoices{});
  record_move(view, {first, second}, now);
  record_move(view, {second, third}, now);
  EXPECT_EQ(keep(third), chosen);
  EXPECT_EQ(keep(keys_named("stranger")), CardChoices{});
}

TEST_F(KeptCardDetailsTest, RemovedDetailsDoNotReturnFromAnEarlierName) {
  keep(first, chosen);
  record_move(view, {first, second}, now);
  EXPECT_EQ(keep(second, CardChoices{}), CardChoices{});
  EXPECT_EQ(keep(second), CardChoices{});
}

TEST_F(KeptCardDetailsTest, ARepeatWritesNothing) {
  keep(first, chosen);
  tables.apply(view);
  WriteSet again(tables);
  EXPECT_TRUE(handle({again, hospital.signing.identity, first, now, rng}, KeepCardDetails{chosen}));
  EXPECT_TRUE(again.writes().empty());
}

}  // namespace
}  // namespace caduceus::roles
