#include "host/hospital/lifecycle/migrations.h"

#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/hospital_deliveries.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/mailbox.h"
#include "core/roles/storage/long_value.h"
#include "host/hospital/state/record_context.h"
#include "host/runtime/migrations.h"
#include "host/runtime/system.h"
#include "test/store/memory_store.h"

namespace caduceus {
namespace {

// Stands for one run of the node, which is killed after so many writes. It counts the rows that the node reads.
class KilledStore final : public store::Store {
 public:
  KilledStore(store::Store& disk, std::size_t writes) : disk_(disk), writes_(writes) {}

  [[nodiscard]] Result<std::optional<Bytes>> get(store::Column column, ByteView key) const override {
    ++rows_read_;
    return disk_.get(column, key);
  }
  [[nodiscard]] Result<void> for_each_from(store::Column column, ByteView first, const store::Visit& visit) const override {
    return disk_.for_each_from(column, first, [&](ByteView key, ByteView value) {
      ++rows_read_;
      return visit(key, value);
    });
  }
  [[nodiscard]] Result<void> for_each_back_from(store::Column column, std::optional<ByteView> last,
                                                const store::Visit& visit) const override {
    return disk_.for_each_back_from(column, last, visit);
  }
  [[nodiscard]] std::size_t rows_read() const { return rows_read_; }

 private:
  Result<void> write_batch(const store::Batch& batch) override { return writes_-- == 0 ? failure("killed") : disk_.write(batch); }
  Result<void> copy_to(const std::filesystem::path& folder) override { return disk_.checkpoint(folder); }
  Result<void> rewrite_without(store::Column column, ByteView key) override { return disk_.destroy(column, key); }

  store::Store& disk_;
  std::size_t writes_;
  mutable std::size_t rows_read_ = 0;
};

class HospitalMigrations : public testing::Test {
 protected:
  static SecretKey key() { return SecretKey(Bytes32{1}); }
  static Identity patient(std::size_t number, std::uint32_t version = 1) {
    return {Role::patient, {"p" + std::to_string(number)}, version};
  }

  // Writes patients who have new keys and a reader, and long messages, as release 0.2.0 left them.
  void write_older_rows(std::size_t patients, std::size_t messages) {
    constexpr roles::Table<std::pair<Identity, std::uint64_t>, roles::Mail> older_mail{roles::hospital_table::mail};
    roles::WriteSet step(tables);
    for (std::size_t i = 0; i < patients; ++i) {
      step.put(roles::replaced_patients, patient(i), patient(i, 2));
      step.put(roles::batches_of_patients, patient(i, 2), 1U);
      step.put_bytes(roles::hospital_table::known_rights.id, encode(std::pair(patient(i, 2), Bytes32{})), SecretBytes(Bytes{0}));
    }
    for (std::size_t i = 0; i < messages; ++i) step.put(older_mail, {patient(i), 1}, {Time(1), {patient(i), {{}, {Bytes(1'000'000)}}}});
    ASSERT_TRUE(tables.write(step));
  }
  [[nodiscard]] std::size_t rows_of(roles::TableId table) const {
    std::size_t rows = 0;
    tables.for_each_from(table, {}, [&](ByteView /*key*/, ByteView /*value*/) { return ++rows > 0; });
    return rows;
  }

  SystemRandom random;
  store::MemoryStore disk{RecordContext::columns.size()};
  SealedTables tables{disk, RecordContext::tables_column, key(), random};
};

TEST_F(HospitalMigrations, reach_every_row_although_the_node_is_killed_after_each_write) {
  write_older_rows(2100, 20);
  std::size_t starts = 1;
  for (; starts < 100; ++starts) {
    KilledStore run(disk, 1);
    if (migrate_hospital_store("DIR", run, key())) break;
  }
  EXPECT_EQ(starts, 3U + 1U + 2U + 3U + 3U + 1U + 3U + 1U + 1U + 1U + 3U + 1U) << "the parts of the twelve migrations";
  EXPECT_EQ(format_of(tables).number, 12U);
  EXPECT_EQ(rows_of(roles::predecessors.id), 2100U);
  EXPECT_EQ(rows_of(roles::name_moves.id), 2100U);
  EXPECT_EQ(rows_of(roles::rows_to_move.id), 20U);
  EXPECT_EQ(rows_of(roles::changed_files.id), 2100U);
}

TEST_F(HospitalMigrations, note_the_batch_of_a_moved_record) {
  roles::HeldRecord moved;
  moved.patient = patient(1, 2);
  moved.place = {7, 2};
  moved.terms = {roles::desk(), {Role::hospital, {"h1"}, 1}, {}, Time(1)};
  moved.title = {"Visit"};
  moved.media_type = {"text/plain"};
  roles::WriteSet step(tables);
  step.put(roles::held_records, TransactionHash{1}, moved);
  step.put(roles::former_places, {patient(1), {1, 1}}, TransactionHash{1});
  ASSERT_TRUE(tables.write(step));
  ASSERT_TRUE(migrate_hospital_store("DIR", disk, key()));
  EXPECT_TRUE(roles::was_moved(roles::WriteSet(tables), moved.terms.hospital, moved));
  EXPECT_EQ(rows_of(roles::moved_batches.id), 1U);
}

TEST_F(HospitalMigrations, cost_a_later_start_one_row_at_ten_times_the_size) {
  for (const std::size_t patients : {10U, 100U}) {
    write_older_rows(patients, 0);
    ASSERT_TRUE(migrate_hospital_store("DIR", disk, key()));
    KilledStore run(disk, 0);
    EXPECT_TRUE(migrate_hospital_store("DIR", run, key()));
    EXPECT_EQ(run.rows_read(), 1U);
  }
}

TEST_F(HospitalMigrations, are_not_run_by_a_check_and_refuse_a_later_format) {
  EXPECT_TRUE(check_hospital_format("DIR", disk, key()));
  EXPECT_EQ(format_of(tables).number, 0U);
  roles::WriteSet step(tables);
  step.put(roles::store_format, Byte{0}, {1000, {}});
  ASSERT_TRUE(tables.write(step));
  EXPECT_THAT(check_hospital_format("DIR", disk, key()).error().message, testing::StartsWith("the data of DIR has format 1000"));
  EXPECT_FALSE(migrate_hospital_store("DIR", disk, key()));
}

}  // namespace
}  // namespace caduceus
