#include "client/patient/records/patient_summary.h"

#include <nlohmann/json.hpp>

#include "client/operation/chart_report.h"
#include "client/patient/consent/chosen_summary.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/record_queue.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct SummaryOfWallet : PatientTest {
  // Makes a record of one FHIR resource.
  RecordNotice fhir(std::uint32_t index, const std::string& resource) {
    const std::string text = R"({"resourceType":"Bundle","type":"collection","entry":[{"resource":)" + resource + "}]}";
    RecordNotice made = notice({1, index}, 4);
    made.media_type = {"application/fhir+json"};
    made.emr = {Bytes(text.begin(), text.end())};
    made.size = text.size();
    made.terms.record = record_hash(made.salt, made.emr->value);
    return made;
  }
  nlohmann::json chart() {
    const PatientSummary summary = summary_of(view(), {}, Language::english, Time(1'800'000'000'000));
    return output_json(chart_summary(clinical::ChartPresenter(summary.chart)));
  }
  nlohmann::json chart_of_first() {
    const PatientSummary whole = summary_of(view(), {}, Language::english, Time(1'800'000'000'000));
    const PatientSummary part = part_of_summary(view(), whole, {RecordName{hospital_id, {1, 1}}}, nullptr);
    return output_json(chart_summary(clinical::ChartPresenter(part.chart)));
  }
  static std::string allergy(const std::string& name, const std::string& date) {
    return R"({"resourceType":"AllergyIntolerance","code":{"text":")" + name + R"("},"recordedDate":")" + date + R"("})";
  }
};

TEST_F(SummaryOfWallet, a_missing_journal_is_silent_and_a_part_names_no_hospitals_fault) {
  visit();
  ASSERT_EQ(take(fhir(1, allergy("Latex", "2019-02-01"))), true);
  HospitalCondition condition{.lacks_journal = true};
  change([&](WriteSet& one) { one.put(hospital_conditions, hospital_id, condition); });
  EXPECT_TRUE(chart()["is_complete"] == true && chart()["footnotes"].empty());
  condition.silence = FeedSilence{Time(1'700'000'000'000), true};
  change([&](WriteSet& one) { one.put(hospital_conditions, hospital_id, condition); });
  EXPECT_EQ(chart()["sources"]["hospitals"][0]["reason"], "feed_silent");
  EXPECT_EQ(chart_of_first()["gaps"][0], "Some records were not available (when the patient made this summary).");
  EXPECT_TRUE(chart_of_first()["sources"]["hospitals"].empty());
}

TEST_F(SummaryOfWallet, warns_five_minutes_after_the_last_sync) {
  visit();
  ASSERT_EQ(take(fhir(1, allergy("Latex", "2019-02-01"))), true);
  const auto gaps_after = [&](std::uint64_t minutes) {
    change([&](WriteSet& one) { one.put(mail_read_at, Byte{0}, Time(1'800'000'000'000 - (minutes * 60'000))); });
    return chart()["gaps"];
  };
  EXPECT_TRUE(gaps_after(5).empty());
  EXPECT_EQ(chart_of_first()["gaps"].size(), 1U);
  const std::string warning = "These records were last updated at 2027-01-15 07:54:00 UTC, so later ones may be missing.";
  EXPECT_EQ(gaps_after(6), nlohmann::json::array({warning}));
  EXPECT_EQ(chart_of_first()["gaps"].at(1), warning);
}

TEST_F(SummaryOfWallet, names_the_record_and_what_has_to_be_read) {
  visit();
  ASSERT_EQ(take(fhir(1, allergy("Latex", "2019-02-01"))), true);
  ASSERT_EQ(take(fhir(2, allergy("Penicillin", "2024-05-06"))), true);
  ASSERT_EQ(take(fhir(3, R"({"resourceType":"Condition","code":{"text":"Asthma"}})")), true);
  RecordNotice letter = notice({1, 4}, 4);
  letter.title = {"2020-01-02 letter"};
  ASSERT_EQ(take(letter), true);

  const nlohmann::json shown = chart();
  const auto brief = [&](const char* list) {
    std::vector<std::string> all;
    for (const auto& line : shown[list])
      all.push_back(line.value("text", "") + "|" + line.value("date", "") + "|" + line.value("record", ""));
    return all;
  };
  EXPECT_EQ(brief("allergies"), (std::vector<std::string>{"Penicillin|2024-05-06|st-mary:1.2", "Latex|2019-02-01|st-mary:1.1"}));
  ASSERT_EQ(shown["problems"].size(), 1U);
  EXPECT_EQ(shown["problems"][0]["text"], "Asthma");
  EXPECT_EQ(shown["problems"][0].value("date", "?"), "") << "an undated entry stays undated";
  EXPECT_TRUE(shown["problems"][0].value("when", "").starts_with("in a record of "));
  EXPECT_TRUE(shown["medicines"].empty());
  EXPECT_EQ(brief("left_out"), std::vector<std::string>{"letter|2020-01-02|st-mary:1.4"});
}

TEST_F(SummaryOfWallet, warns_of_a_hospital_that_was_never_loaded) {
  visit();
  const auto warns = [&](Time complete) {
    change([&](WriteSet& one) { one.put(hospital_cursors, hospital_id, HospitalCursor{{}, Sharing::now, complete, {}}); });
    return chart().dump().find("has not listed its records") != std::string::npos;
  };
  EXPECT_TRUE(warns(Time(0)));
  EXPECT_FALSE(warns(Sharing::now));
}

TEST_F(SummaryOfWallet, forgets_what_a_doctor_withdrew) {
  visit();
  ASSERT_EQ(take(fhir(1, allergy("Latex", "2019-02-01"))), true);
  ASSERT_EQ(take(notice({1, 2}, 4)), true);
  const auto htxm = [&](std::uint32_t index) { return record_at(view(), {hospital_id, {1, index}})->htxm(); };
  EXPECT_EQ(chart()["allergies"].size(), 1U);
  change([&](WriteSet& one) { one.put(record_notes, htxm(2), RecordNote{{}, htxm(1), true}); });
  EXPECT_TRUE(chart()["allergies"].empty());
}

TEST_F(SummaryOfWallet, a_choice_does_not_depend_on_the_other_records) {
  visit();
  ASSERT_EQ(take(fhir(1, allergy("Latex", "2019-02-01"))), true);
  const nlohmann::json alone = chart_of_first();
  EXPECT_EQ(alone["allergies"].size(), 1U);
  EXPECT_EQ(alone["is_complete"], false);
  for (const RecordNotice& other : {fhir(2, allergy("Abacavir", "2024-05-06")), notice({1, 3}, 4),
                                    fhir(4, R"({"resourceType":"Condition","code":{"text":"HIV infection"}})")}) {
    ASSERT_EQ(take(other), true);
    EXPECT_EQ(chart_of_first(), alone);
  }
}

TEST_F(SummaryOfWallet, a_choice_does_not_announce_a_held_record) {
  visit();
  ASSERT_EQ(take(fhir(1, allergy("Latex", "2019-02-01"))), true);
  ASSERT_EQ(take(fhir(2, allergy("Abacavir", "2024-05-06"))), true);
  const auto says = [&](const char* text) { return chart_of_first().dump().find(text) != std::string::npos; };
  for (const std::uint32_t updated : {2U, 1U}) {
    HoldNews news;
    news.outdated.items.emplace_back(RecordPlace{1, updated}, HoldNews::whole_record);
    change([&](WriteSet& one) { one.put(hold_news, hospital_id, news); });
    EXPECT_EQ(says("may no longer be current"), updated == 1);
    EXPECT_FALSE(says("not available"));
  }
  change([&](WriteSet& one) { one.put(hospital_cursors, hospital_id, HospitalCursor{{}, Sharing::now + 1, Sharing::now, {}}); });
  EXPECT_TRUE(says("not available")) << "the hospital did not answer";
}

TEST_F(SummaryOfWallet, marks_a_medicine_whose_stop_is_erased_or_hidden) {
  visit();
  const RecordNotice order = fhir(
      1,
      R"({"resourceType":"MedicationStatement","status":"active","effectiveDateTime":"2020-01-01",)" R"("medicationCodeableConcept":{"text":"Methotrexate"}})");
  ASSERT_EQ(take(order), true);
  const auto is_marked_by = [&](const std::string& code, Time written = Sharing::now) {
    ErasedRecord stop{{1, 2}, {9}, written, true};
    stop.ends.items.push_back({code});
    change([&](WriteSet& one) { take_erased_records(one, hospital_id, {{stop}}); });
    const auto has_mark = [](const nlohmann::json& shown) { return shown["medicines"].dump().find("may no longer") != std::string::npos; };
    EXPECT_EQ(has_mark(chart_of_first()), has_mark(chart())) << code;
    return has_mark(chart());
  };
  const std::string id = to_hex(hash_of(order.terms));
  EXPECT_TRUE(is_marked_by(id + "/0"));
  EXPECT_TRUE(is_marked_by(id));
  EXPECT_TRUE(is_marked_by("systemic|methotrexate"));
  EXPECT_FALSE(is_marked_by("systemic|methotrexate", Time(1000))) << "it was ordered again after the stop";
  EXPECT_FALSE(is_marked_by("systemic|warfarin"));
  EXPECT_FALSE(is_marked_by(id + "/1"));
  EXPECT_EQ(chart()["sources"]["hospitals"][0]["reason"], "hidden");
}

TEST_F(SummaryOfWallet, a_choice_never_vouches_for_no_known_allergy) {
  visit();
  ASSERT_EQ(take(fhir(1, allergy("No known allergy", "2019-02-01"))), true);
  EXPECT_NE(chart_of_first()["allergies"].dump().find("Do not rely on this"), std::string::npos);
}

}  // namespace
}  // namespace caduceus::roles::patient
