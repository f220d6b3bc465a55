#include "host/fhir/references.h"

#include <gtest/gtest.h>

#include "test/fhir/test_bundles.h"

namespace caduceus::fhir {
namespace {

const std::string identified_patient = R"({"resourceType":"Patient","id":"p","identifier":[{"system":"urn:mrn","value":"7"}]})";

// Whether the file's patient has it in her record.
bool is_hers(const std::string& resource) { return refusals(imported(bundle_of({identified_patient, resource}))).empty(); }

TEST(patients, are_named_wherever_the_compartment_has_them) {
  const auto named_by = [](const std::string& resource) {
    const auto with = [&](const std::string& id) {
      std::string text = resource;
      return is_hers(text.replace(text.find('$'), 1, R"({"reference":"Patient/)" + id + "\"}"));
    };
    EXPECT_TRUE(with("p")) << resource;
    EXPECT_FALSE(with("other")) << resource;
  };
  named_by(R"({"resourceType":"Coverage","status":"active","payor":[{}],"beneficiary":$})");
  named_by(R"({"resourceType":"Task","status":"draft","intent":"order","for":$})");
  named_by(R"({"resourceType":"Account","status":"active","subject":[$]})");
  named_by(R"({"resourceType":"Appointment","status":"booked","participant":[{"actor":{"reference":"Practitioner/d"}},{"actor":$}]})");
  named_by(R"({"resourceType":"Schedule","actor":[$]})");
  named_by(R"({"resourceType":"Group","type":"person","actual":true,"member":[{"entity":$}]})");
  named_by(R"({"resourceType":"Provenance","recorded":"2023-05-10T00:00:00Z","agent":[{"who":{}}],"target":[$]})");
  named_by(R"({"resourceType":"Observation","status":"final","code":{},"performer":[$]})");
  named_by(R"({"resourceType":"Device","patient":$})");
  named_by(R"({"resourceType":"Parameters","parameter":[{"name":"x","resource":{"resourceType":"Condition","subject":$}}]})");
  named_by(R"({"resourceType":"Bundle","type":"searchset","entry":[{"resource":{"resourceType":"Condition","subject":$}}]})");
}

TEST(patients, another_may_measure_tell_or_pay) {
  EXPECT_TRUE(is_hers(R"({"resourceType":"Observation","status":"final","code":{},"subject":{"reference":"Patient/p"},
      "performer":[{"reference":"Patient/mother"}]})"));
  EXPECT_TRUE(is_hers(R"({"resourceType":"Coverage","status":"active","payor":[{"reference":"Patient/mother"}],
      "beneficiary":{"reference":"Patient/p"}})"));
  EXPECT_FALSE(is_hers(R"({"resourceType":"Coverage","status":"active","payor":[{"reference":"Patient/p"}],
      "beneficiary":{"reference":"Patient/child"}})"));
}

TEST(patients, are_found_by_identifier) {
  const auto about = [](const std::string& subject) { return is_hers(R"({"resourceType":"Condition","subject":)" + subject + "}"); };
  EXPECT_TRUE(about(R"({"identifier":{"system":"urn:mrn","value":"7"}})"));
  EXPECT_FALSE(about(R"({"identifier":{"system":"urn:mrn","value":"8"}})"));
  EXPECT_TRUE(about(R"({"reference":"Patient?identifier=urn:mrn|7"})"));
  EXPECT_FALSE(about(R"({"reference":"Patient?identifier=urn:mrn|8"})"));
  EXPECT_FALSE(about(R"({"reference":"Patient?name=Li"})"));
}

TEST(patients, a_second_one_with_her_identifier_is_she) {
  const std::string there = R"({"resourceType":"Patient","id":"q","identifier":[{"system":"urn:mrn","value":"7"}]})";
  const ImportedBundle bundle =
      imported(bundle_of({identified_patient, there, R"({"resourceType":"Condition","id":"c","subject":{"reference":"Patient/q"}})"}));
  EXPECT_TRUE(bundle.refused.empty());
  ASSERT_EQ(bundle.records.size(), 1U);
  EXPECT_EQ(ids_in(bundle.records[0]), "p q c ");
}

TEST(patients, the_files_patient_is_whom_it_is_about) {
  const std::string mother = R"({"resourceType":"Patient","id":"m","name":[{"family":"Li"}]})";
  const ImportedBundle bundle = imported(bundle_of({mother, identified_patient, condition("c", R"("onsetString":"x")")}));
  EXPECT_EQ(refusals(bundle), std::vector<std::string>{"0 business-rule Patient.id"});
  EXPECT_EQ(ids_in(bundle.records.at(0)), "p c ");
}

TEST(patients, one_who_cannot_be_read_is_not_the_files) {
  const std::string result = R"({"resourceType":"Observation","status":"final","code":{},)";
  EXPECT_FALSE(is_hers(result + R"("subjet":{"reference":"Patient/other"}})"));
  EXPECT_FALSE(is_hers(result + R"("subject":{"refrence":"Patient/other"}})"));
  EXPECT_FALSE(is_hers(result + R"("subject":{"reference":"Patent/other"}})"));
  EXPECT_TRUE(is_hers(result + R"("subject":{"reference":"Patient/p","vendor":1},"vendor":1})"));
  EXPECT_TRUE(is_hers(R"({"resourceType":"Medication","vendor":1})"));
}

TEST(patients, a_damaged_one_takes_along_what_is_about_them) {
  for (const std::string type : {R"("resourceType":"Patent",)", ""}) {
    for (const std::string reference : {"urn:uuid:1", "Patient/y"}) {
      const ImportedBundle bundle =
          imported(R"({"resourceType":"Bundle","entry":[{"fullUrl":"urn:uuid:1","resource":{)" + type +
                   R"("id":"y"}},{"resource":{"resourceType":"Condition","subject":{"reference":")" + reference + R"("}}}]})");
      EXPECT_EQ(refusals(bundle).at(1), "1 invalid Condition") << type << reference;
      EXPECT_TRUE(bundle.records.empty());
    }
  }
}

// The next patient in the file must not take her place, and a record of nobody is of no use.
TEST(patients, a_refused_one_takes_the_file_with_her) {
  const ImportedBundle bundle = imported(bundle_of({R"({"resourceType":"Patient","id":"p","name":{"family":"Li"}})",
                                                    R"({"resourceType":"Patient","id":"m"})", condition("c", R"("onsetString":"x")")}));
  EXPECT_TRUE(bundle.records.empty());
  EXPECT_EQ(bundle.refusal.message, "its patient could not be read: Patient.name: an object is of a type that R4 does not have here");
}

}  // namespace
}  // namespace caduceus::fhir
