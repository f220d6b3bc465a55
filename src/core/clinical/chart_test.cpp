#include <gtest/gtest.h>

#include "host/fhir/summary.h"
#include "host/fhir/test_bundles.h"

namespace caduceus::fhir {
namespace {

std::string allergy(const std::string& more) {
  return R"({"resourceType":"AllergyIntolerance","patient":{"reference":"Patient/p"},)" + more + "}";
}
std::string medicine(const std::string& type, const std::string& status, const std::string& more) {
  return R"({"resourceType":")" + type + R"(","status":")" + status + R"(","subject":{"reference":"Patient/p"},)" + more + "}";
}
std::string named(const std::string& text) { return R"("medicationCodeableConcept":{"text":")" + text + "\"}"; }

Summary summary(const std::vector<std::vector<std::string>>& records) {
  return summary_of(records.size(), [&](std::size_t i) { return nlohmann::json::parse(bundle_of(records[i])); });
}
// "text|date|source" of each line.
std::vector<std::string> shown(const std::vector<SummaryLine>& lines) {
  std::vector<std::string> all;
  for (const SummaryLine& line : lines) all.push_back(line.text + "|" + line.date + "|" + std::to_string(line.source));
  return all;
}
using Lines = std::vector<std::string>;

TEST(summary, has_the_newest_first_and_each_text_once) {
  const auto since = [](const std::string& name, const std::string& date) {
    return condition("c", R"("code":{"text":")" + name + R"("},"recordedDate":")" + date + "\"");
  };
  const Summary found = summary({{since("Asthma", "2019-02-01"), since("Diabetes", "2021")},
                                 {since("asthma", "2024-05-06"), condition("d", R"("code":{"coding":[{"display":"Migraine"}]})")}});
  EXPECT_EQ(shown(found.problems), (Lines{"asthma|2024-05-06|1", "Diabetes|2021|0", "Migraine||1"}));
}

TEST(summary, of_an_allergy_says_what_it_did) {
  const Summary found =
      summary({{allergy(R"("code":{"text":"Penicillin G"},"reaction":[{"manifestation":[{"text":"anaphylaxis"}]}])"),
                allergy(R"("reaction":[{"substance":{"text":"Latex"},"manifestation":[{"coding":[{"display":"rash"}]}]}])")}});
  EXPECT_EQ(shown(found.allergies), (Lines{"Penicillin G: anaphylaxis||0", "Latex: rash||0"}));
}

TEST(summary, leaves_out_what_does_not_hold_any_more) {
  const auto with = [](const std::string& status, const std::string& code) {
    return R"("code":{"text":"Nuts"},")" + status + R"(":{"coding":[{"code":")" + code + "\"}]}";
  };
  for (const auto& [status, code] : std::vector<std::pair<std::string, std::string>>{{"clinicalStatus", "resolved"},
                                                                                     {"clinicalStatus", "inactive"},
                                                                                     {"verificationStatus", "refuted"},
                                                                                     {"verificationStatus", "entered-in-error"}}) {
    EXPECT_TRUE(summary({{allergy(with(status, code))}}).allergies.empty()) << code;
    EXPECT_TRUE(summary({{condition("c", with(status, code))}}).problems.empty()) << code;
  }
  EXPECT_TRUE(summary({{condition("c", R"("code":{"text":"Cold"},"abatementDateTime":"2020")")}}).problems.empty());
  EXPECT_EQ(summary({{condition("c", with("clinicalStatus", "remission"))}}).problems.size(), 1U);
  for (const std::string status : {"stopped", "completed", "entered-in-error", "cancelled", "draft"}) {
    EXPECT_TRUE(summary({{medicine("MedicationRequest", status, named("warfarin"))}}).medicines.empty()) << status;
  }
  EXPECT_EQ(summary({{medicine("MedicationStatement", "on-hold", named("warfarin"))}}).medicines.size(), 1U);
  EXPECT_EQ(summary({{medicine("MedicationAdministration", "completed", named("heparin"))}}).medicines.size(), 1U) << "it was given";
}

TEST(summary, finds_a_medicine_wherever_it_stands) {
  const std::string warfarin = R"({"resourceType":"Medication","id":"m","code":{"text":"warfarin 5 mg"}})";
  const Lines expected{"warfarin 5 mg||0"};
  const auto ordered = [](const std::string& more) { return medicine("MedicationRequest", "active", more); };
  EXPECT_EQ(shown(summary({{ordered(named("warfarin 5 mg"))}}).medicines), expected);
  EXPECT_EQ(shown(summary({{ordered(R"("medicationReference":{"reference":"Medication/m"})"), warfarin}}).medicines), expected);
  EXPECT_EQ(shown(summary({{ordered(R"("contained":[)" + warfarin + R"(],"medicationReference":{"reference":"#m"})")}}).medicines),
            expected);
  EXPECT_EQ(shown(summary({{ordered(R"("medicationReference":{"reference":"Medication/far","display":"warfarin 5 mg"})")}}).medicines),
            expected);
}

TEST(summary, says_that_no_allergy_is_known_unless_one_is) {
  const std::string none = allergy(R"("code":{"coding":[{"code":"716186003","display":"No known allergy"}]})");
  const std::string nuts = allergy(R"("code":{"text":"Nuts"})");
  EXPECT_EQ(shown(summary({{none}}).allergies), Lines{"No known allergy||0"});
  EXPECT_EQ(shown(summary({{none}, {nuts}}).allergies), Lines{"Nuts||1"});
  EXPECT_TRUE(summary({{}}).allergies.empty()) << "nothing is known of any";
}

TEST(summary, of_what_is_no_bundle_is_empty) {
  for (const char* text : {"null", "7", "[]", "{}", R"({"entry":7})", R"({"entry":[7,{},{"resource":[]}]})"}) {
    const Summary found = summary_of(1, [&](std::size_t /*source*/) { return nlohmann::json::parse(text); });
    EXPECT_TRUE(found.allergies.empty() && found.medicines.empty() && found.problems.empty()) << text;
  }
}

}  // namespace
}  // namespace caduceus::fhir
