#include "core/roles/patient/session/patient_tables.h"

#include <gtest/gtest.h>

#include <set>

namespace caduceus::roles {
namespace {

// A backup with a table that is no longer backed up would be refused.
TEST(patient_tables, those_of_released_backups_are_still_backed_up) {
  std::set<int> released{103, 140, 148, 220, 221, 222, 223};
  for (int id = 60; id <= 89; ++id) released.insert(id);
  for (const TableDeclaration& table : patient_table::all) {
    if (table.retention == Retention::backed_up) released.erase(table.id);
  }
  EXPECT_EQ(released, std::set<int>());
}

TEST(patient_tables, a_recovery_backup_has_only_what_released_wallets_read) {
  std::set<int> ranked;
  for (const TableDeclaration& table : patient_table::all) {
    if (table.recovery_rank > 0) ranked.insert(table.id);
  }
  EXPECT_EQ(ranked, (std::set<int>{62, 67, 68, 69, 70, 75, 76, 77, 78, 79, 80, 82, 85, 103, 148}));
}

// An ending that no table names would never be shown.
TEST(patient_tables, each_ending_is_named_by_a_table) {
  std::set<AfterNewKeys> named;
  for (const TableDeclaration& table : patient_table::all) named.insert(table.after_new_keys);
  EXPECT_EQ(named.size(), static_cast<std::size_t>(AfterNewKeys::numbers_end) + 1);
}

}  // namespace
}  // namespace caduceus::roles
