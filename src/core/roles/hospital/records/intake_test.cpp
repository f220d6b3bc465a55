// Tests that rows and records change together, and only from the revision that the writer found.
#include "core/roles/hospital/records/intake.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/lifecycle/intake_step.h"
#include "core/roles/hospital/mail/notices.h"
#include "core/roles/hospital/records/mail_limit.h"
#include "core/roles/hospital/records/service_records.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

struct HospitalIntakeTest : testing::Test, HospitalTables {
  const Identity owner = patient.signing.identity, signer = service_signer(RecordOrigin::system, {2});
  const Bytes32 key{1};
  bool is_import = false;
  std::optional<Bytes32> held_key;

  HospitalIntakeTest() {
    step([&](WriteSet& writes) { writes.put(service_keys, signer, extract_aggregate_key(secrets.aggregate, signer)); });
  }
  [[nodiscard]] IntakeChange change(std::uint64_t revision, bool withdraws = false) const {
    return {key, revision, {}, NewIntakeRecord{owner, {"title"}, {"text/plain"}, {}, withdraws}};
  }
  Checked<void> take(std::vector<IntakeChange> changes, const Tables* through = nullptr) {
    const WriteIntake order{{{"ehr"}, 1, 2, 3, 4}, {std::move(changes)}};
    IntakeTerms terms{signer, employer.signing.identity, now, {}, {{owner, &hospital_side.factors()}}, is_import};
    for (const IntakeChange& one : order.changes.items) terms.bodies[one.key] = {rng.bytes<32>(), rng.bytes<32>(), 9};
    if (held_key) terms.bodies.at(*held_key).asked.hold.mark.until = now + 86'400'000;
    WriteSet writes(through == nullptr ? tables : *through);
    TRY_VOID(check_intake(writes, order));
    TRY_VOID(take_intake(writes, order, terms));
    tables.apply(writes);
    return {};
  }
  // Stores a batch whose last record has `key`, and returns the indexes of the records that are mailed.
  std::vector<std::uint32_t> mailed_of(std::size_t records) {
    std::vector<IntakeChange> all(records - 1, change(0));
    for (IntakeChange& one : all) one.key = rng.bytes<32>();
    all.push_back({key, found().revision, {}, change(0).record});
    EXPECT_TRUE(take(all));
    const std::uint32_t batch = next_batch(read(), owner) - 1;
    std::vector<std::uint32_t> indexes;
    read().for_each_under(notices, {}, [&](std::uint64_t /*number*/, const Notice& notice) {
      const auto* const record = std::get_if<NewRecord>(&notice.what);
      const RecordPlace place = record != nullptr ? read().get(held_records, record->htxm)->place : RecordPlace{};
      if (record != nullptr && place.batch == batch) indexes.push_back(place.index);
      return true;
    });
    return indexes;
  }
  FoundIntakeRow found() { return find_intake_rows(read(), {{{key}}}).items.at(0); }
  TransactionHash newest() { return read().get(intake_rows, key)->record.value(); }
};

TEST_F(HospitalIntakeTest, ARowsRecordIsCorrectedAndThenWithdrawn) {
  ASSERT_TRUE(take({change(0)}));
  const TransactionHash first = newest();
  ASSERT_TRUE(take({change(1)}));
  EXPECT_EQ(read().get(held_records, newest())->note.value->replaces, first);
  EXPECT_EQ(found().record->patient, owner);
  ASSERT_TRUE(take({change(2, true)}));
  EXPECT_FALSE(found().record);
}

TEST_F(HospitalIntakeTest, AnImportMailsOneRecordOfABatchOnlyToAWalletThatLoadsPages) {
  is_import = true;
  EXPECT_EQ(mailed_of(10).size(), 10U) << "an earlier wallet may have nothing but its mail";
  step([&](WriteSet& writes) { set_loads_pages(writes, owner); });
  EXPECT_EQ(mailed_of(10), std::vector{10U});
  EXPECT_EQ(mailed_of(100), std::vector{100U});
  is_import = false;
  EXPECT_EQ(mailed_of(10).size(), 10U);
}

TEST_F(HospitalIntakeTest, AnImportNeverMailsAHeldRecordForItsBatch) {
  is_import = true;
  held_key = key;
  step([&](WriteSet& writes) { set_loads_pages(writes, owner); });
  EXPECT_EQ(mailed_of(10), std::vector{9U});
  EXPECT_TRUE(mailed_of(1).empty());
}

TEST_F(HospitalIntakeTest, AWriteThatComesTwiceConflicts) {
  EXPECT_EQ(take({change(0), change(0)}), reject(Reject::delivery_records));
  ASSERT_TRUE(take({change(0)}));
  EXPECT_EQ(take({change(0)}), reject(Reject::intake_conflict));
  EXPECT_EQ(intake_body(read(), {key, 0}), reject(Reject::intake_conflict));
  EXPECT_TRUE(intake_body(read(), {key, 1}));
}

TEST_F(HospitalIntakeTest, AnErasedRecordIsNeitherReadNorCorrected) {
  IntakeChange noted = change(0);
  noted.note.value = {1, 2, 3};
  ASSERT_TRUE(take({noted}));
  EXPECT_EQ(found().note.value, noted.note.value);
  const ErasureReceipt receipt = sign_erasure(ppub, employer.signing, newest(), now, "on request", rng);
  step([&](WriteSet& writes) { record_erasure(writes, receipt); });
  EXPECT_EQ(found().note.value, Bytes{});
  EXPECT_FALSE(found().record);
  EXPECT_EQ(intake_body(read(), {key, 1}), reject(Reject::intake_conflict));
  EXPECT_EQ(take({change(1)}), reject(Reject::intake_conflict));
}

TEST_F(HospitalIntakeTest, ACorrectionReadsNoMoreRowsAmongTenTimesTheRecords) {
  const auto rows_after = [&](std::size_t more) {
    std::vector<IntakeChange> others(more, change(0));
    for (IntakeChange& one : others) one.key = rng.bytes<32>();
    EXPECT_TRUE(take(others));
    const CountingTables counting(tables);
    EXPECT_TRUE(take({change(found().revision)}, &counting));
    return counting.reads();
  };
  ASSERT_TRUE(take({change(0)}));
  const std::size_t among_few = rows_after(50);
  EXPECT_EQ(rows_after(450), among_few);
}

}  // namespace
}  // namespace caduceus::roles
