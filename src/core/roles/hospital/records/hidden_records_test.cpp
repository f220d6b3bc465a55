// Tests what a hospital lists and gives out while a record's erasure is pending, and after it.
#include "core/roles/hospital/records/hidden_records.h"

#include "core/roles/hospital/consent/protocol_3_readers.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "test/catalogue_tables.h"

namespace caduceus::roles {
namespace {

struct HiddenRecordsTest : testing::Test, CatalogueTables {
  [[nodiscard]] bool is_given(const RecordPlace& place) const {
    return check_any_is_here(records_at(step, patient, {&place, 1}, now)).has_value();
  }
};

TEST_F(HiddenRecordsTest, AHiddenStopIsListedAndMarksItsMedicineUntilItReturns) {
  const auto stop = write(taking("Warfarin", "stopped", tag("ends", write(taking("Warfarin")))));
  store(std::vector<std::string>(outline_row_records, "A letter"));
  grant({{1, 1}, {2, 1}});
  ASSERT_TRUE(analyse() && ask() && has_outline(step, patient));
  EXPECT_EQ(hide_record(step, stop), patient);
  ASSERT_TRUE(ask());
  EXPECT_TRUE(listed.at({2, 1}).is_hidden);
  EXPECT_FALSE(is_given({2, 1}));
  EXPECT_EQ(listed.at({1, 1}).outdated.items.size(), 1U);
  unhide_record(step, stop);
  ASSERT_TRUE(ask());
  EXPECT_FALSE(listed.at({2, 1}).is_hidden);
  EXPECT_TRUE(is_given({2, 1}));
  EXPECT_TRUE(listed.at({1, 1}).outdated.items.empty());
}

TEST_F(HiddenRecordsTest, NobodyIsToldOfAnErasureUntilItIsComplete) {
  const auto allergy = write(allergy_to("Penicillin"));
  const Bytes history = encode(history_of(step, patient, {}));
  const AskEnded ended{{{{patient, allergy}}}};
  ASSERT_TRUE(hide_record(step, allergy));
  EXPECT_EQ(encode(history_of(step, patient, {})), history);
  EXPECT_TRUE(ended_rights(step, hospital, author, ended).erased.items.empty());
  EXPECT_FALSE(PatientFile(step, hospital, patient).at({1, 1}).excluded_since);
  EXPECT_EQ(position_in_journal(step).queued, 0U);
  EXPECT_EQ(hide_record(step, allergy), reject(Reject::record_hidden));

  const auto body = complete_erasure(step, {hospital, allergy, now, {}, {G1::generator(), {}, {}}});
  EXPECT_TRUE(step.get(bodies_in_doubt, body.value()));
  EXPECT_EQ(position_in_journal(step).queued, 1U);
  unhide_record(step, allergy);
  EXPECT_FALSE(is_given({1, 1}));
  EXPECT_EQ(hide_record(step, allergy), reject(Reject::record_erased));
}

TEST_F(HiddenRecordsTest, AHiddenCorrectionRevivesNothingInAnEmergency) {
  ASSERT_TRUE(hide_record(step, correct(write(taking("Warfarin")), taking("Aspirin"))));
  unlock();
  EXPECT_EQ(states(), "cx");
  EXPECT_TRUE(listed.at({2, 1}).is_hidden);
}

TEST_F(HiddenRecordsTest, ANoticeToThePatientCannotBeHidden) {
  author = desk();
  EXPECT_EQ(hide_record(step, write("A notice")), reject(Reject::record_notice));
}

}  // namespace
}  // namespace caduceus::roles
