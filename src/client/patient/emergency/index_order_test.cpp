#include "client/patient/emergency/index_order.h"

#include "client/patient/records/record_readings.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct IndexOrderTest : PatientTest {
  std::uint32_t count = 0;

  // An allergy, and then 16 results of one test. The first of these is the latest by its clinical time.
  void SetUp() override {
    visit();
    add_allergy("Penicillin");
    for (int year = 2025; year > 2009; --year) {
      add(R"("Observation","status":"final","code":{"text":"Sodium"},"valueQuantity":{"value":140,"unit":"mmol/L"},"effectiveDateTime":")" +
          std::to_string(year) + R"(-01-01")");
    }
  }
  void add_allergy(const std::string& substance) { add(R"("AllergyIntolerance","code":{"text":")" + substance + R"("})"); }
  void add(const std::string& fields) {
    const std::string json = R"({"resourceType":"Bundle","type":"collection","entry":[{"resource":{"resourceType":)" + fields + "}}]}";
    RecordNotice record = notice({++count, 1}, 1);
    record.terms = {doctor_id, hospital_id, record_hash(record.salt, as_bytes(json)), Sharing::now + count};
    record.media_type.value = "application/fhir+json";
    record.size = json.size();
    record.emr->value.assign(json.begin(), json.end());
    ASSERT_EQ(take(record), true);
  }
  // Returns the batches of the three best records.
  static std::vector<std::uint32_t> best(WriteSet& writes) {
    std::vector<HeldRecord> all = records_of(writes);
    put_best_first(writes, all, Sharing::now);
    return {all.at(0).notice.place.batch, all.at(1).notice.place.batch, all.at(2).notice.place.batch};
  }
};

TEST_F(IndexOrderTest, the_oldest_allergy_comes_before_the_latest_result_and_the_newest_record) {
  WriteSet writes = view();
  EXPECT_EQ(best(writes), (std::vector<std::uint32_t>{1, 2, 17}));
}

TEST_F(IndexOrderTest, an_entry_has_only_topics) {
  const auto topics_of_newest = [&] { return clinical::topic_keys_of(record_topics(view(), records_of(view()).back())); };
  EXPECT_EQ(topics_of_newest(), clinical::Texts{"results"});
  add(R"("MedicationStatement","medicationCodeableConcept":{"text":"Warfarin"},"status":"stopped")");
  EXPECT_EQ(topics_of_newest(), clinical::Texts{"medicines"});
  add(R"("Condition","code":{"text":"HIV"}}},{"resource":{"resourceType":"AllergyIntolerance","code":{"text":"Abacavir"})");
  EXPECT_EQ(topics_of_newest(), (clinical::Texts{"allergies", "problems"}));
}

TEST_F(IndexOrderTest, a_letter_has_the_topic_allergies_if_its_writer_names_one) {
  RecordNotice letter = notice({++count, 1}, 1);
  letter.media_type.value = "application/pdf";
  ASSERT_EQ(take(letter), true);
  const HeldRecord record = records_of(view()).back();
  EXPECT_EQ(clinical::topic_keys_of(record_topics(view(), record)), clinical::Texts{"documents"});
  change([&](WriteSet& writes) { writes.put(record_notes, record.htxm(), RecordNote{{{{"Allergy: Latex"}}}, {}, false}); });
  EXPECT_EQ(clinical::topic_keys_of(record_topics(view(), record)), (clinical::Texts{"allergies", "documents"}));
}

TEST_F(IndexOrderTest, a_new_allergy_comes_first_and_only_many_new_records_are_charted) {
  change(best);
  add_allergy("Latex");
  WriteSet few = view();
  EXPECT_EQ(best(few), (std::vector<std::uint32_t>{18, 1, 2}));
  EXPECT_TRUE(few.writes().empty());
  add_allergy("Peanut");
  add_allergy("Iodine");
  WriteSet many = view();
  EXPECT_EQ(best(many), (std::vector<std::uint32_t>{20, 19, 18}));
  EXPECT_EQ(many.writes().size(), 3U);
}

}  // namespace
}  // namespace caduceus::roles::patient
