#include "core/roles/doctor/doctor_restore.h"

#include <gtest/gtest.h>

#include "core/roles/doctor/doctor_cases.h"
#include "core/roles/doctor/doctor_deliveries.h"
#include "core/roles/doctor/doctor_statuses.h"

namespace caduceus::roles {
namespace {

TEST(doctor_restore, reports_a_missing_pin_until_one_is_set) {
  const MemoryTables tables;
  WriteSet step(tables);
  EXPECT_FALSE(is_restored_without_pin(step));
  note_restored_pin(step);
  EXPECT_TRUE(is_restored_without_pin(step));
  step.put(doctor_pin_keys, Byte{0}, {Bytes{1}});
  EXPECT_FALSE(is_restored_without_pin(step));
}

TEST(doctor_restore, asks_once_about_each_current_delivered_record) {
  const Identity hospital{Role::hospital, {"h1"}, 1}, subject{Role::patient, {"a"}, 1};
  const TransactionHash current{1}, withdrawn{2}, withdrawal{3}, pending{4};
  const MemoryTables tables;
  WriteSet step(tables);
  WrittenRecord record;
  step.put(written_records, {subject, pending}, record);
  record.place = RecordPlace{1, 1};
  step.put(written_records, {subject, current}, record);
  step.put(written_records, {subject, withdrawn}, record);
  record.replaces = withdrawn;
  record.withdraws = true;
  step.put(written_records, {subject, withdrawal}, record);
  EXPECT_TRUE(unchecked_restored_records(step, hospital).empty());

  note_restored_records(step, hospital);
  EXPECT_TRUE(step.get(restored_records, {hospital, pending}));
  const std::vector<TransactionHash> due = unchecked_restored_records(step, hospital)[subject];
  EXPECT_EQ(due, std::vector<TransactionHash>(1, current));

  note_unconfirmed(step, hospital, due, {});
  EXPECT_TRUE(unchecked_restored_records(step, hospital).empty());
  EXPECT_TRUE(step.get(unconfirmed_records, {hospital, current})) << "the hospital's answer left it out";
}

}  // namespace
}  // namespace caduceus::roles
