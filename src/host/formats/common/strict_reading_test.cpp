#include "host/formats/common/strict_reading.h"

#include <gmock/gmock.h>

#include "test/documents/damaged_bundles.h"
#include "test/documents/file_charts.h"
#include "test/documents/wrappings.h"

namespace caduceus::formats::strict_reading_test {
namespace {

using namespace samples;
using testing::Contains;
using testing::HasSubstr;

std::string allergy_to(const std::string& allergen) {
  return R"({"resourceType":"AllergyIntolerance","patient":{"reference":"Patient/p"},"code":{"text":")" + allergen + "\"}}";
}

std::string cause_of(const std::string& text) {
  const auto read = read_strictly(text);
  return read ? "" : read.error().message;
}

TEST(strict_reading, takes_what_servers_and_serialisers_write) {
  const std::string bundle = R"({"resourceType":"Bundle","id":7,"_id":{},"meta":null,"type":"searchset","total":1,"link":[],"entry":[
    {"fullUrl":null,"link":[],"search":{"mode":"match"},"request":null,"resource":{"resourceType":"Basic","unknown":1}},{"request":{}}]})";
  EXPECT_EQ(read_strictly(bundle).value().at(0).entries.size(), 2U);
  const std::string one = allergy_to("Latex");
  const clinical::Texts texts{"[" + one + "," + one + "]", one + "\n" + one,
                              R"([{"a":{},"fhir":)" + one + R"(},{"fhir":[)" + one + "]},{}]"};
  for (const std::string& text : texts) EXPECT_EQ(read_strictly(text).value().size(), 2U) << text;
}

TEST(strict_reading, refuses_a_damaged_bundle_with_its_cause_also_within_another) {
  for (const auto& [text, cause] : damaged_bundles(allergy_to("Latex"), allergy_to("Iodine"))) {
    EXPECT_THAT(cause_of(text), HasSubstr(cause)) << text.substr(0, 500);
    if (text.find(R"("resourceType":"Bundle")") == std::string::npos) continue;
    EXPECT_NE(cause_of(R"({"resourceType":"Bundle","entry":[{"resource":)" + text + "}]}"), "") << text.substr(0, 500);
  }
}

TEST(strict_reading, refuses_an_object_without_a_type_among_resources) {
  const std::string good = allergy_to("Latex"), bad = with_text(good, "resourceType", "resourcetype");
  const clinical::Texts texts{good + "\n" + bad, "[\n" + bad + ",\n" + good + "]", "[" + good + ",\n" + bad + "," + good + "]"};
  for (const std::string& text : texts) EXPECT_THAT(why_refused(text), HasSubstr("line 2 has no resourceType")) << text;
}

TEST(strict_reading, a_damaged_file_is_refused) {
  for (const auto& [text, cause] : damaged_bundles(allergy_to("Latex"), allergy_to("Iodine")))
    EXPECT_THAT(why_refused(text), HasSubstr(cause)) << text.substr(0, 500);
}

TEST(strict_reading, a_file_with_a_misspelt_label_is_refused) {
  const auto with_meta = [](const std::string& meta) {
    return with_text(allergy_to("Latex"), R"("code")", R"("meta":)" + meta + R"(,"code")");
  };
  const std::string misspelt = with_meta(R"({"securty":[{"code":"R"}]})");
  EXPECT_THAT(why_refused(misspelt), HasSubstr("no 'securty'"));
  EXPECT_THAT(why_refused(patients_bundle(R"({"resource":)" + misspelt + "}")), HasSubstr("no 'securty'"));
  EXPECT_TRUE(check_whole_file(with_meta(R"({"author":{"reference":"Practitioner/1"}})")));
}

TEST(strict_reading, a_damaged_attachment_is_read_as_far_as_it_goes_and_marked) {
  const std::string bundle = patients_bundle(R"({"resource":)" + allergy_to("Latex") + R"(},{"resourse":)" + allergy_to("Iodine") + "}");
  const clinical::Texts lines = lines_of_files({in_reference(bundle)});
  EXPECT_THAT(lines, Contains(line_like("allergies: Latex")));
  EXPECT_THAT(lines, Contains(line_like("not_understood: Unread part")));
  EXPECT_THAT(lines_of_files({with_text(in_reference(bundle), R"("data":")", R"("data":",)")}),
              Contains(line_like("not_understood: Unread part")));
}

TEST(strict_reading, an_archive_whose_labels_cannot_be_read_is_refused) {
  const std::string bundle = patients_bundle(R"({"resource":)" + allergy_to("Latex") + "}");
  EXPECT_THAT(why_refused(zipped({{"a", bundle}, {"METADATA.XML", "<SubmitObjectsRequest><Classifi"}})),
              HasSubstr("METADATA.XML is damaged"));
}

TEST(strict_reading, an_order_whose_medicine_has_a_namesake_is_left_out_by_name) {
  const auto medicine = [](const std::string& name) {
    return "{'resource':{'resourceType':'Medication','id':'1','code':{'text':'" + name + "'}}},";
  };
  const std::string order =
      "{'resource':{'resourceType':'MedicationStatement','subject':{'reference':'Patient/p'},'medicationReference':{'reference':'Medication/1'}}}";
  const auto refused = [&](const std::string& second) {
    const std::string file = patients_bundle(medicine("Digoxin") + medicine(second) + order);
    return read_any(NamedBytes{as_bytes(file)}).value().imported.refused;
  };
  EXPECT_EQ(refused("Digoxin").size(), 1U);
  EXPECT_THAT(refused("Lithium").at(1).outcome.issues.at(0).diagnostics.message, HasSubstr("several different medicines"));
}

}  // namespace
}  // namespace caduceus::formats::strict_reading_test
