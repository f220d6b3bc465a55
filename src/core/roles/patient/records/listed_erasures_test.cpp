
#include "core/roles/patient/records/patient_history.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct ListedErasuresTest : PatientTest {
  const RecordNotice lacking = notice({1, 1}, 2), held = notice({1, 2}, 2);
  const ErasedRecord hidden{lacking.place, hash_of(lacking.terms), Sharing::now, true};
  History page;

  void SetUp() override {
    visit();
    ASSERT_EQ(take(held), true);
    page.records.items = {{lacking.place, hidden.htxm, true, false}, {held.place, hash_of(held.terms), false, false}};
  }
  // Plays one comparison with the hospital, and returns the cursor.
  std::optional<RecordPlace> compare(std::vector<ErasedRecord> listed) {
    change([&](WriteSet& one) {
      take_erased_records(one, hospital_id, {std::move(listed)});
      take_history(one, hospital_id, {}, page, Sharing::now);
    });
    return cursor_at(view(), hospital_id).after;
  }
};

TEST_F(ListedErasuresTest, AHiddenRecordIsNotAwaitedUntilItReturns) {
  EXPECT_TRUE(may_have_erasures(view(), hospital_id, page));
  EXPECT_EQ(compare({}), std::nullopt);
  EXPECT_EQ(compare({hidden}), held.place);
  EXPECT_TRUE(missed_records(view(), hospital_id, page).empty());
  EXPECT_EQ(count_hidden_records(view(), hospital_id), 1U);
  EXPECT_TRUE(may_have_erasures(view(), hospital_id, {})) << "only the list says that it has returned";
  EXPECT_EQ(compare({}), std::nullopt);
  EXPECT_EQ(missed_records(view(), hospital_id, page), std::vector{hidden.htxm});
  EXPECT_FALSE(may_have_erasures(view(), hospital_id, {}));
}

TEST_F(ListedErasuresTest, AnErasedRecordStillNeedsItsReceipt) {
  compare({hidden});
  page.records.items.front() = {lacking.place, hidden.htxm, false, true};
  EXPECT_EQ(missed_records(view(), hospital_id, page), std::vector{hidden.htxm});
}

TEST_F(ListedErasuresTest, TheSameListWritesNothing) {
  compare({hidden});
  WriteSet again = view();
  take_erased_records(again, hospital_id, {{hidden}});
  EXPECT_TRUE(again.writes().empty());
}

TEST_F(ListedErasuresTest, AReceiptMakesTheComparisonDue) {
  change([&](WriteSet& one) { one.put(hospital_cursors, hospital_id, HospitalCursor{held.place, Sharing::now, Sharing::now, {}}); });
  EXPECT_FALSE(is_catch_up_due(view(), hospital_id, Sharing::now));
  const ErasureReceipt receipt = sign_erasure(world.ppub, world.hospital.signing, hash_of(held.terms), Sharing::now, "", world.rng);
  ASSERT_TRUE(step([&](WriteSet& one) { return take_erasure(one, world.ppub, hospital.key, receipt); }));
  EXPECT_TRUE(is_catch_up_due(view(), hospital_id, Sharing::now));
}

}  // namespace
}  // namespace caduceus::roles::patient
