#include "host/fhir/ips.h"

#include <gmock/gmock.h>

#include "core/clinical/text/base64.h"
#include "host/fhir/ips_profiles.h"
#include "host/fhir/validate.h"
#include "test/fhir/test_bundles.h"

namespace caduceus::fhir {
namespace {

using nlohmann::json;

// A document made of records, each a list of resources, the newest first.
struct IpsTest : testing::Test {
  struct FileRecord {
    std::string title, media_type{}, bytes{};
    clinical::RecordOrigin origin = clinical::RecordOrigin::doctor;
    clinical::RecordStatus status = clinical::RecordStatus::current;
  };

  Ips make(const std::vector<std::string>& bundles, const std::vector<FileRecord>& files = {}, std::size_t most_bytes = 0) {
    clinical::ChartInput records{{}, [&](std::size_t i) { return bundles[i]; }, {}, Language::english, *seconds_of("2026-12-21")};
    for (std::size_t i = 0; i < bundles.size(); ++i) {
      const std::string hospital = "h" + std::to_string(i + 1);
      records.sources.push_back({hospital + ":1.1", hospital, "", "", *seconds_of("2026-11-30"), i});
    }
    for (const FileRecord& file : files) {
      records.sources.push_back({"h1:1.2", "h1", file.title, "2026-11-30", 0, 0, clinical::Content::document, file.status});
      records.sources.back().origin = file.origin;
    }
    chart = clinical::chart_of(records);
    const IpsInput input{chart,
                         [&](std::size_t i) { return bundles[i]; },
                         [&](std::size_t i) {
                           const std::string n = std::to_string(i + 1);
                           const FileRecord file = i < bundles.size() ? FileRecord{} : files[i - bundles.size()];
                           return IpsRecord{"h" + n + ":1.1",       "dr-" + n,       "h" + n,
                                            "2026-11-30T12:11:00Z", file.media_type, file.bytes.size()};
                         },
                         "2026-12-21T08:00:00Z",
                         most_bytes,
                         [&](std::size_t i) { return files[i - bundles.size()].bytes; },
                         [](std::string_view title, std::string_view /*media_type*/) { return std::string(title); }};
    Ips made = ips_of(input, rng);
    const auto valid = parse_resource(made.text);
    EXPECT_TRUE(valid) << valid.error().to_json() << made.text;
    const ImportedBundle back = imported(made.text);
    EXPECT_TRUE(back.refusal.empty() && back.refused.empty() && back.warnings.empty()) << made.text;
    EXPECT_EQ(back.records.size(), 1U) << "a document stays whole";
    return made;
  }
  static json entries(const Ips& made) { return json::parse(made.text)["entry"]; }
  static std::vector<std::string> types_in(const Ips& made) {
    std::vector<std::string> types;
    const json all = entries(made);
    for (const json& entry : all) types.push_back(entry["resource"]["resourceType"]);
    return types;
  }
  // The section of this code.
  static json section(const Ips& made, const std::string& code) {
    const json all = entries(made)[0]["resource"]["section"];
    for (const json& one : all) {
      if (text_at(one, "/code/coding/0/code") == code) return one;
    }
    return nullptr;
  }
  // The resource that a reference of the document means.
  static json referenced_in(const Ips& made, const json& reference) {
    const json all = entries(made);
    for (const json& one : all) {
      if (one["fullUrl"] == reference["reference"]) return one["resource"];
    }
    return nullptr;
  }
  // Returns the media type and content of each attached document, by its description.
  static std::map<std::string, std::string> attached(const Ips& made) {
    std::map<std::string, std::string> all;
    const json last = entries(made)[0]["resource"]["section"].back();
    for (const json& reference : last.value("entry", json::array())) {
      const json document = referenced_in(made, reference);
      const Bytes bytes = from_base64(text_at(document, "/content/0/attachment/data")).value();
      all[text_at(document, "/description")] = text_at(document, "/content/0/attachment/contentType") + " " + std::string(as_text(bytes));
    }
    return all;
  }
  static constexpr std::size_t room = 100'000;
  SeededRng rng{7};
  clinical::Chart chart;
};

std::string allergy_to(const std::string& name) {
  return R"({"resourceType":"AllergyIntolerance","id":"a","patient":{"reference":"Patient/p"},"code":{"text":")" + name + "\"}}";
}

TEST_F(IpsTest, begins_with_composition_and_patient_and_names_the_writers) {
  const Ips made = make({bundle_of({patient, condition("c", R"("code":{"text":"Asthma"})")}), bundle_of({patient, allergy_to("Latex")})});
  EXPECT_EQ(types_in(made),
            (std::vector<std::string>{"Composition", "Patient", "AllergyIntolerance", "Condition", "Device", "Provenance", "Provenance"}));
  const json all = entries(made), composition = all[0]["resource"];
  EXPECT_EQ(composition["type"]["coding"][0]["code"], "60591-5");
  EXPECT_EQ(composition["subject"]["reference"], all[1]["fullUrl"]);
  const json latex = referenced_in(made, section(made, "48765-2")["entry"][0]);
  EXPECT_EQ(latex["code"]["text"], "Latex");
  EXPECT_EQ(latex["patient"]["reference"], all[1]["fullUrl"]) << "both records are about one Patient now";
  const json second = all.back()["resource"];
  EXPECT_EQ(second["agent"][0]["who"]["display"], "dr-2");
  EXPECT_EQ(referenced_in(made, second["target"][0]), all[1]["resource"]) << "the newest record gives the Patient";
  EXPECT_EQ(referenced_in(made, second["target"][1]), latex);
  EXPECT_NE(section(made, "48765-2")["text"]["div"].get<std::string>().find("Latex (in a record of 2026-11-30; dr-2, h2:1.1)"),
            std::string::npos);
}

TEST_F(IpsTest, the_heading_says_what_the_chart_lacks) {
  const auto warns = [&](const std::string& members) {
    const Ips made = make({bundle_of({patient, condition("c", members)})});
    return entries(made)[0]["resource"]["text"]["div"].get<std::string>().find("could not be interpreted: 1") != std::string::npos;
  };
  EXPECT_TRUE(warns(R"("recordedDate":"2026-01-01")"));
  EXPECT_FALSE(warns(R"("code":{"text":"Asthma"})"));
}

TEST_F(IpsTest, says_of_an_empty_list_that_nothing_was_found) {
  const Ips made = make({}, {FileRecord{"wound.png <script>"}});
  EXPECT_EQ(types_in(made), (std::vector<std::string>{"Composition", "Patient", "Device"}));
  for (const char* required : {"48765-2", "10160-0", "11450-4"}) {
    EXPECT_EQ(section(made, required)["emptyReason"]["coding"][0]["code"], "unavailable");
    EXPECT_EQ(
        section(made, required)["text"]["div"],
        R"(<div xmlns="http://www.w3.org/1999/xhtml"><p>Nothing was found in these records. That does not mean that there is none.</p></div>)");
  }
  for (const char* other : {"11369-6", "30954-2", "47519-4"}) EXPECT_TRUE(section(made, other).is_null());
  EXPECT_EQ(section(made, "77599-9")["text"]["div"],
            R"(<div xmlns="http://www.w3.org/1999/xhtml"><ul><li>2026-11-30 wound.png &lt;script&gt; (h1:1.2)</li></ul></div>)");
}

std::string letter_with(const std::string& title, const std::string& attachment, const std::string& status = "current") {
  return R"({"resourceType":"DocumentReference","subject":{"reference":"Patient/p"},"date":"2026-11-02T09:00:00Z","status":")" + status +
         R"(","description":")" + title + R"(","content":[{"attachment":{)" + attachment + "}}]}";
}
std::string typed_data(const std::string& media_type, const std::string& bytes) {
  return R"("contentType":")" + media_type + R"(","data":")" + to_base64(as_bytes(bytes)) + "\"";
}

TEST_F(IpsTest, carries_notes_letters_and_files_and_marks_those_of_the_patient) {
  const std::string letter =
      R"({"resourceType":"Composition","status":"final","title":"Discharge","date":"2026-11-03","section":[{"title":"Plan","text":{"div":"<p>Rest</p>"}}]})";
  const std::vector bundles{bundle_of({patient, letter_with("Ward round", typed_data("text/plain", "Doing well"))}), bundle_of({letter})};
  const std::vector<FileRecord> files{{"Old scan", "application/pdf", "%PDF-1.4", clinical::RecordOrigin::patient}};
  const Ips made = make(bundles, files, room);
  using testing::EndsWith, testing::Pair;
  EXPECT_THAT(attached(made), testing::ElementsAre(Pair(EndsWith("Ward round (dr-1, h1:1.1)"), "text/plain; charset=utf-8 Doing well"),
                                                   Pair("2026-11-03 Discharge (dr-2, h2:1.1)", "text/plain; charset=utf-8 Plan\nRest\n\n"),
                                                   Pair("2026-11-30 Old scan (provided by the patient)", "application/pdf %PDF-1.4")));
  EXPECT_TRUE(made.lacking.empty());
  const Ips named = make(bundles, files);
  EXPECT_EQ(named.lacking, clinical::Texts{"2026-11-30 Old scan (provided by the patient)"});
  EXPECT_EQ(std::ranges::count(types_in(named), "DocumentReference"), 0);
}

TEST_F(IpsTest, carries_no_document_that_a_viewer_could_run) {
  const std::string page = "<p>Rest</p><script>run()</script>";
  const Ips made = make(
      {},
      {{"a", "Text/HTML", page}, {"b", "image/svg+xml", "<svg/>"}, {"c", "text/xml", "<a/>"}, {"d", "application/rtf", "{\\rtf1 Rest}"}},
      room);
  using testing::_, testing::Pair;
  EXPECT_THAT(attached(made), testing::ElementsAre(Pair(_, "text/plain; charset=utf-8 Rest"), Pair(_, "application/octet-stream <svg/>"),
                                                   Pair(_, "application/octet-stream <a/>"), Pair(_, "text/plain; charset=utf-8 Rest")));
}

TEST_F(IpsTest, carries_no_document_that_was_taken_back) {
  const std::string binary = R"({"resourceType":"Binary","id":"b",)" + typed_data("text/plain", "Of a stranger") + "}";
  const Ips made =
      make({bundle_of({patient, binary, letter_with("Wrong", R"("url":"Binary/b")", "entered-in-error")})},
           {{"Withdrawn", "text/plain", "A mistake", clinical::RecordOrigin::doctor, clinical::RecordStatus::withdrawn}}, room);
  EXPECT_EQ(made.text.find(R"("data")"), std::string::npos) << made.text;
}

TEST_F(IpsTest, names_the_documents_for_which_it_has_no_room) {
  const std::string report =
      R"({"resourceType":"DiagnosticReport","status":"final","code":{"text":"Echo"},"subject":{"reference":"Patient/p"},"presentedForm":[{)" +
      typed_data("application/pdf", std::string(room, 'e')) + "}]}";
  const Ips made = make({bundle_of({patient, report})},
                        {{"Large", "image/png", std::string(room / 2, 'l')},
                         {"Small", "image/png", std::string(room / 3, 's')},
                         {"Not available", "image/png", ""}},
                        room);
  using testing::HasSubstr;
  EXPECT_LE(made.text.size(), room);
  EXPECT_THAT(attached(made), testing::ElementsAre(testing::Key(HasSubstr("Small"))));
  EXPECT_THAT(made.lacking, testing::ElementsAre(HasSubstr("Echo"), HasSubstr("Large"), HasSubstr("Not available")));
  EXPECT_THAT(text_at(section(made, "77599-9"), "/text/div"), HasSubstr("Large"));
}

TEST_F(IpsTest, a_result_keeps_its_range_in_words) {
  const std::string result =
      R"({"resourceType":"Observation","status":"final","code":{"text":"Potassium"},"valueQuantity":{"value":4.1,"unit":"mmol/L"},)" R"("referenceRange":[{"low":{"value":3.5,"unit":"mmol/L"},"high":{"value":5.1,"unit":"mmol/L"}}]})";
  EXPECT_THAT(text_at(section(make({bundle_of({patient, result})}), "30954-2"), "/text/div"),
              testing::HasSubstr("4.1 mmol/L (Range: 3.5–5.1 mmol/L; "));
}

TEST_F(IpsTest, a_resource_comes_with_what_it_refers_to_and_keeps_its_digits) {
  const std::string doctor = R"({"resourceType":"Practitioner","id":"d","name":[{"text":"Dr Wu"}]})";
  const std::string result =
      R"({"resourceType":"Observation","id":"o","status":"final","code":{"text":"Potassium"},"subject":{"reference":"Patient/p"},)" R"("performer":[{"reference":"Practitioner/d"},{"reference":"Practitioner/far"}],"valueQuantity":{"value":4.10,"unit":"mmol/L"}})";
  const std::string shot =
      R"({"resourceType":"Immunization","id":"i","status":"completed","vaccineCode":{"text":"Tetanus"},"patient":{"reference":"Patient/p"},)" R"("performer":[{"actor":{"reference":"Practitioner/d"}}],"occurrenceDateTime":"2021-03-04"})";
  const Ips made = make({bundle_of({patient, doctor, result}), bundle_of({patient, doctor, shot})});
  EXPECT_EQ(std::ranges::count(types_in(made), "Practitioner"), 1) << "both records have the same one";
  EXPECT_NE(made.text.find(R"("value":4.10})"), std::string::npos);
  const json potassium = referenced_in(made, section(made, "30954-2")["entry"][0]);
  EXPECT_EQ(referenced_in(made, potassium["performer"][0])["name"][0]["text"], "Dr Wu");
  EXPECT_EQ(potassium["performer"][1], (json{{"display", "Practitioner/far"}}));
  EXPECT_EQ(referenced_in(made, section(made, "11369-6")["entry"][0])["vaccineCode"]["text"], "Tetanus");
}

TEST_F(IpsTest, an_allergy_with_long_ids_is_an_entry_whose_references_resolve) {
  const std::string id(66, 'x');
  json allergy = json::parse(allergy_to("Penicillin"));
  allergy["id"] = id;
  allergy["contained"].push_back({{"resourceType", "Practitioner"}, {"id", id}});
  allergy["recorder"]["reference"] = "#" + id;
  allergy["encounter"] = {{"reference", "https://ehr.example/Encounter/7"}, {"display", "Visit"}};
  const Ips made = make({bundle_of({patient, allergy.dump()})});
  json exported = referenced_in(made, section(made, "48765-2").at("entry")[0]);
  EXPECT_EQ(exported["code"]["text"], "Penicillin");
  EXPECT_EQ(exported["recorder"]["reference"], "#" + exported["contained"][0]["id"].get<std::string>());
  EXPECT_EQ(exported["encounter"], (json{{"display", "Visit"}}));
}

TEST_F(IpsTest, a_laboratory_result_has_what_its_profile_requires) {
  const auto exported = [&](const std::string& unit) {
    const Ips made = make({bundle_of(
        {patient,
         R"({"resourceType":"Observation","status":"final","code":{"text":"Test"},"valueQuantity":{"value":4,"unit":")" + unit + "\"}}"})});
    return referenced_in(made, section(made, "30954-2").at("entry")[0]);
  };
  const json result = exported("µmol/l"), score = exported("points");
  EXPECT_EQ(text_at(result, "/category/0/coding/0/code"), "laboratory");
  EXPECT_EQ(text_at(result, "/valueQuantity/code"), "umol/L");
  EXPECT_EQ(text_at(result, "/performer/0/extension/0/valueCode"), "unknown");
  EXPECT_EQ(text_at(result, "/_effectiveDateTime/extension/0/valueCode"), "unknown");
  EXPECT_FALSE(score.contains("category") || score["valueQuantity"].contains("code"));
}

TEST(ucum_codes, are_given_only_to_units_with_one_reading) {
  using Pair = std::pair<const char*, const char*>;
  for (const auto& [unit, code] :
       {Pair{"MG/DL", "mg/dL"}, {"x10^9/l", "10*9/L"}, {"mIU/L", "m[IU]/L"}, {"/hpf", "/[HPF]"}, {"mmHg", "mm[Hg]"}})
    EXPECT_EQ(ucum_code(unit), code);
  for (const char* unit : {"G/L", "MU/L", "", "/", "mg/", "109/L", "mg%"}) EXPECT_EQ(ucum_code(unit), "") << unit;
}

TEST_F(IpsTest, of_two_hospitals_with_the_same_ids_nothing_is_mixed_up) {
  const std::string lost = R"({"resourceType":"AllergyIntolerance","patient":{"reference":"Patient/elsewhere"},"code":{"text":"Nuts"}})";
  const Ips made = make({bundle_of({patient, allergy_to("Latex")}), bundle_of({patient, allergy_to("Penicillin")}), bundle_of({lost})});
  const json all = entries(made), allergies = section(made, "48765-2")["entry"];
  ASSERT_EQ(allergies.size(), 3U);
  std::vector<std::string> names;
  for (const json& one : allergies) {
    const json allergy = referenced_in(made, one);
    names.push_back(allergy["code"]["text"]);
    EXPECT_EQ(allergy["patient"]["reference"], all[1]["fullUrl"]) << "also where the record has no Patient";
  }
  EXPECT_EQ(names, (std::vector<std::string>{"Latex", "Penicillin", "Nuts"}));
}

TEST_F(IpsTest, alerts_directives_implants_and_pregnancy_come_first) {
  const std::string of_patient = R"("status":"active","patient":{"reference":"Patient/p"})";
  const Ips made = make({bundle_of(
      {patient, allergy_to("Latex"), R"({"resourceType":"Device","type":{"text":"Pacemaker"},)" + of_patient + "}",
       R"({"resourceType":"Consent","scope":{"coding":[{"code":"adr"}]},"category":[{"text":"Do not resuscitate"}],)" + of_patient + "}",
       condition("c", R"("recordedDate":"2026-12-01","code":{"coding":[{"system":"http://snomed.info/sct","code":"77386006"}]})"),
       R"({"resourceType":"Flag","status":"active","code":{"text":"Difficult airway"},"subject":{"reference":"Patient/p"}})"})});
  const json sections = entries(made)[0]["resource"]["section"];
  std::vector<std::string> types;
  for (std::size_t i = 0; i < 5; ++i) types.push_back(referenced_in(made, sections[i]["entry"][0])["resourceType"]);
  EXPECT_EQ(types, (std::vector<std::string>{"Flag", "Consent", "Device", "Condition", "AllergyIntolerance"}));
}

TEST_F(IpsTest, has_no_resource_that_would_mislead_a_program) {
  const std::string order = R"({"resourceType":"MedicationRequest","intent":"order","subject":{"reference":"Patient/p"},)";
  const Ips made = make(
      {bundle_of({patient, allergy_to("No known allergy"), order + R"("status":"stopped","medicationCodeableConcept":{"text":"Warfarin"}})",
                  order + R"("status":"active","doNotPerform":true,"medicationCodeableConcept":{"text":"Ibuprofen"}})"}),
       "a record that cannot be read"});
  EXPECT_EQ(types_in(made), (std::vector<std::string>{"Composition", "Patient", "Device", "Provenance"}));
  EXPECT_NE(section(made, "48765-2")["text"]["div"].get<std::string>().find("Do not rely on this"), std::string::npos);
  EXPECT_NE(made.text.find("Warfarin (stopped)"), std::string::npos);
  EXPECT_NE(section(made, "104605-1")["text"]["div"].get<std::string>().find("Ibuprofen (must not be given)"), std::string::npos);
}

TEST(ips_profiles, marks_what_a_profile_requires_as_unknown) {
  const auto fitted = [](const std::string& type, const std::string& more = "") {
    return json::parse(ips_resource(R"({"resourceType":")" + type + "\"" + more + "}", "1", "urn:p",
                                    [](const std::string& to, bool /*is_url*/) { return to; }));
  };
  const std::string laboratory = R"(,"category":[{"text":"laboratory"}])";
  EXPECT_EQ(fitted("Condition")["clinicalStatus"]["extension"][0]["valueCode"], "unknown");
  EXPECT_EQ(fitted("Practitioner")["name"][0]["extension"][0]["valueCode"], "unknown");
  EXPECT_EQ(fitted("Procedure")["status"], "unknown");
  EXPECT_EQ(fitted("Observation", laboratory)["valueCodeableConcept"]["extension"][0]["valueCode"], "unknown");
  EXPECT_EQ(fitted("Observation", laboratory + R"(,"dataAbsentReason":{"text":"Clotted"})")["valueCodeableConcept"]["text"], "Clotted");
  EXPECT_FALSE(fitted("Observation", laboratory + R"(,"valueString":"No growth")").contains("valueCodeableConcept"));
  EXPECT_EQ(ucum_code("{pack}/d"), "{pack}/d");
}

TEST_F(IpsTest, a_copied_resource_has_no_markup_of_its_sender) {
  std::string allergy = allergy_to("Shellfish");
  allergy.insert(1, R"("text":{"status":"generated","div":"<div>Hives<script>a</script><img src='x' onerror='b'/></div>"},)");
  const Ips made = make({bundle_of({patient, allergy})});
  const json copy = referenced_in(made, section(made, "48765-2")["entry"][0]);
  EXPECT_EQ(text_at(copy, "/text/div"), R"(<div xmlns="http://www.w3.org/1999/xhtml">Hives</div>)");
}

// An import takes what is broken beside the point. A document that goes elsewhere has to be right.
TEST_F(IpsTest, what_the_schema_refuses_is_there_in_words) {
  const std::string broken =
      R"({"resourceType":"AllergyIntolerance","patient":{"reference":"Patient/p"},"code":{"text":"Latex"},"recordedDate":"1 May"})";
  const std::string her = R"({"resourceType":"Patient","id":"p","gender":"F","birthDate":"1980-03-02","name":[{"family":"Li"}]})";
  const Ips made = make({bundle_of({her, broken})});
  ASSERT_EQ(made.in_words.size(), 1U);
  EXPECT_EQ(made.in_words.front()->name, "Latex");
  const json allergies = section(made, "48765-2");
  EXPECT_NE(allergies["text"]["div"].get<std::string>().find("Latex"), std::string::npos);
  EXPECT_FALSE(allergies.contains("entry"));
  const json she = entries(made)[1]["resource"];
  EXPECT_EQ(she["name"][0]["text"], "Li");
  EXPECT_EQ(she["birthDate"], "1980-03-02");
}

}  // namespace
}  // namespace caduceus::fhir
