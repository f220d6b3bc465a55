#include "client/intake/node_rows.h"
#include "client/intake/sent_documents.h"
#include "core/clinical/select/proposal.h"
#include "servers/hospital_fhir/feed_call.h"
#include "test/documents/damaged_bundles.h"
#include "test/fed_hospital.h"

namespace caduceus {
namespace {

using testing::ElementsAre;

// JSON is written with single quotes here.
struct FeedWritesTest : testing::Test, roles::FedHospital {
  const std::string to_nora = "{'reference':'Patient?identifier=urn:mrn|7'}";
  const std::string restricted = ",'meta':{'security':[{'system':'http://terminology.hl7.org/CodeSystem/v3-Confidentiality','code':'R'}]}";
  HttpRequest http;

  // Returns the status, with the outcome and the warning if there are any.
  std::string send(const std::string& method, const std::string& path, std::string json = {}) {
    std::ranges::replace(json, '\'', '"');
    http.method = method;
    FhirRequest request = read_request(http, path, "http://h1.example/fhir/R4", Language::english);
    request.token.terms.name = {"ehr"};
    const auto done = answer_write({http, request, json, node});
    const HttpResponse response = done ? *done : fhir_response(done.error());
    std::string said = std::to_string(response.status);
    for (const auto& [header, value] : response.headers) said += header == "X-Outcome" || header == "X-Warning" ? " " + value : "";
    return said;
  }
  std::string transact(const clinical::Texts& entries, const std::string& more = {}) {
    std::string list;
    for (const std::string& one : entries) list.append(",{'resource':").append(one).append("}");
    return send("POST", "", "{'resourceType':'Bundle','type':'transaction'" + more + ",'entry':[" + list.substr(1) + "]}");
  }
  static std::string person(const std::string& number, const std::string& more = {}, const std::string& called = "Nora Vik") {
    return "{'resourceType':'Patient','identifier':[{'system':'urn:mrn','value':'" + number + "'}],'name':[{'text':'" + called +
           "'}],'birthDate':'1961-05-14'" + more + "}";
  }
  static std::string to_id(const std::string& id) { return "{'reference':'Patient/" + id + "'}"; }
  static std::string link(const std::string& type, const std::string& other) {
    return ",'link':[{'type':'" + type + "','other':" + other + "}]";
  }
  static std::string latex(const std::string& whose) {
    return "{'resourceType':'AllergyIntolerance','code':{'text':'Latex'},'patient':" + whose + "}";
  }
  std::string put_latex(const std::string& id) { return send("PUT", "AllergyIntolerance/a", latex(to_id(id))); }
  [[nodiscard]] std::string document(const std::string& attachment, const std::string& more = {}) const {
    return "{'resourceType':'DocumentReference','status':'current','subject':" + to_nora + ",'content':[{'attachment':{" + attachment +
           "}}]" + more + "}";
  }
  static std::string binary(const std::string& data, const std::string& more = {}) {
    return "{'resourceType':'Binary','contentType':'application/octet-stream','data':'" + data + "'" + more + "}";
  }
  std::string put_inline(const std::string& cda) { return send("PUT", "DocumentReference/d", document("'data':'" + cda + "'")); }
  std::string provide(const std::string& cda) { return transact({document("'url':'Binary/b'"), binary(cda, ",'id':'b'")}); }
};

TEST_F(FeedWritesTest, APatientResourceRecordsADeathAndItsCorrectionWithdrawsIt) {
  send("PUT", "Patient/n", person("7", ",'deceasedBoolean':true"));
  put_latex("n");
  EXPECT_TRUE(roles::patient_standing(view, nora).note.death.holds());
  EXPECT_EQ(charted(), "Latex");
  send("PUT", "Patient/n", person("7"));
  EXPECT_FALSE(roles::patient_standing(view, nora).note.death.holds());
}

TEST_F(FeedWritesTest, ADamagedBundleIsRefusedWhole) {
  for (const auto& [text, cause] : samples::damaged_bundles(latex(to_nora), latex(to_nora + ",'id':'2'")))
    EXPECT_EQ(send("POST", "", text), "400") << cause;
  EXPECT_THAT(current(), ElementsAre());
}

TEST_F(FeedWritesTest, ADamagedDocumentOrBinaryIsRefused) {
  const std::string entries = "'entry':[{'resource':" + person("7", ",'id':'n'") + "},{'resourse':" + latex(to_id("n")) + "}]";
  EXPECT_EQ(send("POST", "Bundle", "{'resourceType':'Bundle','type':'document'," + entries + "}"), "400 refused");
  for (const char* const more : {",'data':'JVBERi0y'", ",'meta':{'securty':[{'code':'R'}]}", ",'meta':{'security':[{'code':'R',}]}"})
    EXPECT_EQ(send("POST", "Binary", binary("JVBERi0x", ",'securityContext':" + to_nora + more)), "400") << more;
  EXPECT_THAT(current(), ElementsAre());
  EXPECT_EQ(put_inline(noras_cda() + ","), "201 written partly_unread");
}

struct SendersNamesTest : FeedWritesTest {
  const std::string address = "http://ehr.example/fhir/Medication/1";
  const std::string in_error = ",'verificationStatus':{'coding':[{'code':'entered-in-error'}]}";

  static std::string medicine(const std::string& text) { return "{'resourceType':'Medication','id':'1','code':{'text':'" + text + "'}}"; }
  [[nodiscard]] std::string addressed(const std::string& text) const { return medicine(text) + ",'fullUrl':'" + address + "'"; }
  [[nodiscard]] std::string order(const std::string& id, const std::string& reference, const std::string& status = "active") const {
    return "{'resourceType':'MedicationRequest','intent':'order','id':'" + id + "','status':'" + status + "','subject':" + to_nora +
           ",'medicationReference':{'reference':'" + reference + "'}}";
  }
  [[nodiscard]] std::string medicines() const { return charted(clinical::Section::medicines); }
  std::string post_latex(const std::string& more) { return send("POST", "AllergyIntolerance", latex(to_nora + more)); }
  // Returns the code of the last entry's outcome.
  std::string imported(std::string json) {
    std::ranges::replace(json, '\'', '"');
    return Intake(node).take({"ehr", true}, intake_entries(json).value()).back().code;
  }
  static std::string collection(const std::string& first, const std::string& second) {
    return "{'resourceType':'Bundle','type':'collection','entry':[{'resource':" + first + "},{'resource':" + second + "}]}";
  }
  static auto has_both(const std::string& one, const std::string& other) { return testing::AnyOf(one + ", " + other, other + ", " + one); }
};

TEST_F(SendersNamesTest, AnImportedOrderGetsTheMedicineOfItsOwnBundle) {
  for (int round = 0; round < 2; ++round) {
    EXPECT_EQ(imported(collection(addressed("Digoxin"), order("a", address))), "");
    EXPECT_EQ(imported(collection(addressed("Lithium"), order("b", address))), "");
    EXPECT_THAT(medicines(), has_both("Digoxin", "Lithium"));
    EXPECT_EQ(current().size(), 2U);
  }
  EXPECT_EQ(imported(order("c", "Medication/1")), "reference_ambiguous");
}

TEST_F(SendersNamesTest, ASecondExportWithTheSameIdsKeepsItsMedicinesAndTakesNobodysResources) {
  EXPECT_EQ(imported(medicine("Digoxin") + order("a", "Medication/1")), "");
  EXPECT_EQ(imported(medicine("Lithium") + order("b", "Medication/1")), "");
  const auto allergy = [](const std::string& number, const std::string& text, const std::string& year) {
    return "{'resourceType':'AllergyIntolerance','id':'1','meta':{'lastUpdated':'" + year + "-01-01T00:00:00Z'},'code':{'text':'" + text +
           "'},'patient':{'reference':'Patient?identifier=urn:mrn|" + number + "'}}";
  };
  EXPECT_EQ(imported(allergy("7", "Latex", "2022")), "");
  for (const char* const year : {"2021", "2022", "2023"}) EXPECT_EQ(imported(allergy("8", "Iodine", year)), "patient_other");
  EXPECT_THAT(medicines(), has_both("Digoxin", "Lithium"));
  EXPECT_EQ(charted(), "Latex");
}

TEST_F(SendersNamesTest, AnImportedConditionalPutChangesNoStoredMedicine) {
  const auto put = [](const std::string& text, const std::string& more) {
    return "{'resourceType':'Medication','identifier':[{'system':'urn:drugs','value':'7'}],'code':{'text':'" + text + "'}" + more +
           "},'fullUrl':'urn:uuid:1','request':{'method':'PUT','url':'Medication?identifier=urn:drugs|7'}";
  };
  EXPECT_EQ(transact({put("Digoxin", ",'meta':{'versionId':'1'}"), order("a", "urn:uuid:1")}), "200");
  for (const char* const more : {",'meta':{'versionId':'2'}", ""}) {
    EXPECT_EQ(imported(collection(put("Lithium", more), order("b", "urn:uuid:1"))), "") << more;
    EXPECT_THAT(medicines(), has_both("Digoxin", "Lithium"));
  }
  EXPECT_EQ(imported(order("c", "Medication?identifier=urn:drugs|7")), "reference_ambiguous");
}

TEST_F(SendersNamesTest, WhatNeedsARefusedEntryIsRefusedWithItsCause) {
  const std::string bad_label = ",'meta':{'securty':[{'code':'R'}]}}";
  const std::string drug = "{'resourceType':'Medication','id':'1','identifier':[{'system':'urn:drugs','value':'7'}]" + bad_label;
  for (const char* const reference : {"Medication/1", "urn:uuid:1", "Medication?identifier=urn:drugs|7"})
    EXPECT_EQ(imported(collection(drug + ",'fullUrl':'urn:uuid:1'", order("a", reference))), "reference_refused") << reference;
  EXPECT_EQ(imported(collection("{'resourceType':'Medicaton'},'fullUrl':'urn:uuid:1'", order("a", "urn:uuid:1"))), "reference_ambiguous");
  const std::string visit = "{'resourceType':'Encounter','id':'e','status':'finished','class':{'code':'AMB'},'subject':" + to_nora;
  EXPECT_EQ(imported(visit + bad_label + latex(to_nora + ",'encounter':{'reference':'Encounter/e'}")), "reference_refused");

  std::string chain = "{'resourceType':'Substance','id':'s','code':{'text':'Lithium'}" + bad_label +
                      "{'resourceType':'Medication','id':'2','ingredient':[{'itemReference':{'reference':'Substance/s'}}]}" +
                      order("a", "Medication/2");
  std::ranges::replace(chain, '\'', '"');
  EXPECT_THAT(Intake(node).take({"ehr"}, intake_entries(chain).value()).back().why,
              testing::AllOf(testing::HasSubstr("Substance/s"), testing::HasSubstr("securty")));
  EXPECT_THAT(current(), ElementsAre());
  EXPECT_EQ(imported(drug + latex(to_nora)), "");
}

TEST_F(SendersNamesTest, APostedMedicineChangesNoOtherOrderAndItsIdThenNeedsAPut) {
  EXPECT_EQ(transact({order("a", address), addressed("Digoxin")}), "200");
  EXPECT_EQ(transact({order("b", address), addressed("Lithium")}), "200");
  EXPECT_THAT(medicines(), has_both("Digoxin", "Lithium"));
  EXPECT_EQ(transact({order("a", address), addressed("Digoxin")}), "200");
  for (const std::string& name : {address, std::string("Medication/1")})
    EXPECT_EQ(send("PUT", "MedicationRequest/c", order("c", name)), "422 refused");
  EXPECT_EQ(send("PUT", "Medication/1", medicine("Digoxin")), "200 repeat");
  EXPECT_EQ(send("PUT", "MedicationRequest/c", order("c", "Medication/1")), "201 written");
}

TEST_F(SendersNamesTest, ANameOfTwoMedicinesInOneBundleIsRefused) {
  EXPECT_EQ(transact({addressed("Digoxin"), addressed("Lithium"), order("a", address)}), "422");
  const clinical::Texts both{medicine("Digoxin") + ",'fullUrl':'urn:uuid:1'", medicine("Lithium") + ",'fullUrl':'urn:uuid:2'"};
  EXPECT_EQ(transact({both[0], both[1], order("a", "Medication/1")}), "422");
  EXPECT_EQ(transact({both[0], both[1], order("a", "urn:uuid:2")}), "200");
  EXPECT_EQ(medicines(), "Lithium");
}

TEST_F(SendersNamesTest, AShortIdEndsItsResourceEvenIfSomethingElseHasThatId) {
  EXPECT_EQ(send("POST", "AllergyIntolerance",
                 "{'resourceType':'AllergyIntolerance','id':'17','code':{'text':'Kiwi'},'patient':" + to_nora + "}"),
            "201 written");
  EXPECT_EQ(post_latex(",'id':'17'"), "201 written");
  EXPECT_EQ(post_latex(",'id':'17'" + in_error), "200 written");
  EXPECT_EQ(post_latex(",'id':'17'" + in_error), "200 repeat");
  EXPECT_EQ(charted(), "Kiwi");
  EXPECT_EQ(transact({medicine("Digoxin"), order("5", "Medication/1")}), "200");
  EXPECT_EQ(transact({medicine("Lithium"), order("5", "Medication/1")}), "200");
  EXPECT_EQ(transact({medicine("Digoxin"), order("5", "Medication/1", "stopped")}), "200");
  EXPECT_EQ(medicines(), "Lithium");
  EXPECT_EQ(current().size(), 4U);
}

TEST_F(SendersNamesTest, AnEndingIsAboutItsOwnContainedMedicine) {
  const auto post = [&](const std::string& text, const std::string& status) {
    std::string json = order("5", "#1", status);
    return send("POST", "MedicationRequest", json.insert(json.size() - 1, ",'contained':[" + medicine(text) + "]"));
  };
  EXPECT_EQ(post("Digoxin", "active"), "201 written");
  EXPECT_EQ(post("Lithium", "completed"), "201 written");
  EXPECT_EQ(medicines(), "Digoxin");
  EXPECT_EQ(post("Digoxin", "stopped"), "200 written");
  EXPECT_EQ(medicines(), "");
}

TEST_F(SendersNamesTest, APostThatMayEndAnImportedOrderIsRefused) {
  EXPECT_EQ(imported(medicine("Digoxin") + order("77", "Medication/1")), "");
  EXPECT_EQ(send("POST", "MedicationRequest", order("77", "Medication/1", "stopped")), "422 refused");
  EXPECT_EQ(send("PUT", "MedicationRequest/77", order("77", "Medication/1", "stopped")), "200 written");
  EXPECT_EQ(medicines(), "");
}

TEST_F(SendersNamesTest, TenTimesTheEndingsTakeNoMoreRoundTrips) {
  const auto trips_for = [&](int count) {
    clinical::Texts entries;
    for (int i = count; i < 2 * count; ++i)
      entries.push_back(latex(to_nora + ",'id':'" + std::to_string(i) + "','clinicalStatus':{'coding':[{'code':'resolved'}]}"));
    round_trips = 0;
    EXPECT_EQ(transact(entries), "200");
    return round_trips;
  };
  trips_for(1);
  EXPECT_EQ(trips_for(5), trips_for(50));
}

TEST_F(SendersNamesTest, AWithdrawalThatFindsNoSingleEarlierVersionIsRefused) {
  EXPECT_EQ(post_latex(",'id':'17'"), "201 written");
  EXPECT_EQ(post_latex(",'id':'16'" + in_error), "422 refused");
  EXPECT_EQ(post_latex(in_error), "422 refused");
  EXPECT_EQ(post_latex(",'id':'17','criticality':'high'"), "201 written");
  EXPECT_EQ(post_latex(",'id':'17'" + in_error), "422 refused");
  EXPECT_THAT(journal_of("ehr"), testing::Each(testing::StartsWith("nothing_withdrawn")));
  EXPECT_EQ(current().size(), 2U);
  EXPECT_EQ(send("POST", "AllergyIntolerance", latex("{'reference':'Patient?identifier=urn:mrn|99'}" + in_error)), "202 not_member");
}

TEST_F(SendersNamesTest, ARefusedWithdrawalLeavesNoFileBehind) {
  const std::string entries = "[{'resource':" + document("'url':'Binary/b'", ",'docStatus':'entered-in-error'") +
                              "},{'resource':" + binary(noras_cda(), ",'id':'b'") + "}]";
  EXPECT_EQ(send("POST", "", "{'resourceType':'Bundle','type':'batch','entry':" + entries + "}"), "200");
  EXPECT_THAT(current(), ElementsAre());
}

TEST_F(SendersNamesTest, AnIdentifierOrAPutNamesWhatIsWithdrawn) {
  const std::string numbered = ",'identifier':[{'system':'urn:allergies','value':'18'}]";
  EXPECT_EQ(post_latex(numbered), "201 written");
  http.headers["if-none-exist"] = "identifier=urn:allergies|18";
  EXPECT_EQ(post_latex(numbered + in_error), "422 refused");
  http.headers.clear();
  EXPECT_EQ(post_latex(numbered + in_error), "200 written");
  EXPECT_EQ(charted(), "");
  EXPECT_EQ(send("PUT", "AllergyIntolerance/19", latex(to_nora + in_error)), "422 refused");
  EXPECT_EQ(imported(latex(to_nora + ",'id':'19'" + in_error)), "");
  EXPECT_EQ(send("PUT", "AllergyIntolerance/19", latex(to_nora + in_error)), "200 repeat");
}

TEST_F(SendersNamesTest, TheNameOfADamagedEntryDoesNotFallBackToAnEarlierBundle) {
  EXPECT_EQ(transact({person("7", ",'id':'105'"), medicine("Warfarin")}), "200");
  for (const std::string& damaged : {std::string("{'resourceType':'Patent','id':'105'}"), std::string("{'id':'105'}"),
                                     person("9", ",'id':105", "Siv Dahl"), person("9", ",'Id':'105'", "Siv Dahl")}) {
    EXPECT_EQ(transact({damaged, latex(to_id("105"))}), "422") << damaged;
    EXPECT_EQ(imported(collection(damaged, latex(to_id("105")))), "reference_ambiguous") << damaged;
  }
  EXPECT_EQ(imported(collection("{'resourceType':'Medicaton','id':'1'}", order("a", "Medication/1"))), "reference_ambiguous");
  EXPECT_EQ(charted() + medicines(), "");
  EXPECT_EQ(imported(collection("{'resourceType':'Patent'}", latex(to_nora))), "");
  EXPECT_EQ(transact({person("9", {}, "Siv Dahl"), latex(to_id("105"))}), "200");
}

TEST_F(SendersNamesTest, AnIdOfTwoPatientsMovesAndDeletesNothing) {
  const std::string others = latex("{'reference':'Patient?identifier=urn:mrn|99'},'id':'k'");
  EXPECT_EQ(post_latex(",'id':'k'"), "201 written");
  EXPECT_EQ(send("POST", "AllergyIntolerance", others), "202 not_member");
  EXPECT_EQ(send("PUT", "AllergyIntolerance/k", latex(to_nora + ",'criticality':'high'")), "200 written");
  EXPECT_EQ(send("PUT", "AllergyIntolerance/k", others), "422 refused");
  EXPECT_EQ(send("PUT", "AllergyIntolerance/k", latex("{'reference':'Patient?identifier=urn:mrn|8'}")), "422 refused");
  EXPECT_EQ(send("DELETE", "AllergyIntolerance/k"), "422 refused");
  EXPECT_THAT(journal_of("ehr"), testing::Each(testing::StartsWith("id_ambiguous")));
  EXPECT_EQ(charted(), "Latex");
  EXPECT_EQ(send("PUT", "AllergyIntolerance/k", latex(to_nora + in_error)), "200 written");
  EXPECT_EQ(charted(), "");
}

TEST_F(SendersNamesTest, APostedMedicineWithAUuidChangesNoOtherOrder) {
  const std::string id = "11111111-1111-4111-8111-111111111111";
  for (const std::string text : {"Digoxin", "Lithium"}) {
    std::string one = medicine(text);
    one.replace(one.find("'1'") + 1, 1, id).append(",'fullUrl':'urn:uuid:").append(id).append("'");
    EXPECT_EQ(transact({one, order(text, "urn:uuid:" + id)}), "200");
  }
  EXPECT_THAT(medicines(), has_both("Digoxin", "Lithium"));
}

TEST_F(SendersNamesTest, LabelsThatCannotBeReadAreRefused) {
  for (const char* const meta : {",'meta':{'security':[{'cod':'NOPAT'}]}", ",'meta':{'securty':[{'code':'NOPAT'}]}",
                                 ",'meta':{'scurity':[{'code':'NOPAT'}]}", ",'meta':{'security':[{'code':7}]}"}) {
    EXPECT_EQ(transact({latex(to_nora)}, meta), "400") << meta;
    EXPECT_EQ(post_latex(meta), "400 refused") << meta;
  }
  EXPECT_THAT(current(), ElementsAre());
  EXPECT_EQ(post_latex(",'meta':{'project':'p','tag':[{'code':'a'}]}"), "201 written invalid");
}

TEST_F(FeedWritesTest, ACutBundleIsRefusedWithItsLine) {
  const std::string json = R"({"resourceType":"Bundle","entry":[{"reso)";
  http.method = "POST";
  const FhirRequest request = read_request(http, "", "http://h1.example/fhir/R4", Language::english);
  const auto done = answer_write({http, request, json, node});
  ASSERT_FALSE(done);
  EXPECT_THAT(done.error().text, testing::HasSubstr("broken at line 1"));
}

TEST_F(FeedWritesTest, AfterLeavingOnlyCorrectionsAreStoredAndARepeatWithdrawsNothing) {
  const auto allergy = [&](const std::string& to) {
    return "{'resourceType':'AllergyIntolerance','code':{'text':'" + to + "'},'patient':" + to_nora + "}";
  };
  send("PUT", "AllergyIntolerance/a", allergy("Latex"));
  ASSERT_TRUE(roles::remove_patient(view, node.hospital, {nora}, now));
  roles::complete_leaves(view, node.hospital, now + roles::leave_wait);
  send("PUT", "AllergyIntolerance/a", allergy("Latex"));
  send("PUT", "AllergyIntolerance/b", allergy("Iodine"));
  EXPECT_EQ(charted(), "Latex");
  send("PUT", "AllergyIntolerance/a", allergy("Codeine"));
  EXPECT_EQ(charted(), "Codeine");
  EXPECT_THAT(counts_of("ehr"), ElementsAre(2, 1, 1, 0, 0));
}

TEST_F(FeedWritesTest, AnUnknownIdIsToldApartFromSomebodyWhoHasNotJoined) {
  EXPECT_EQ(put_latex("siv"), "202 unresolved unresolved_id");
  EXPECT_EQ(send("PUT", "Patient/siv", person("9", {}, "Siv Dahl")), "202 not_member");
  EXPECT_EQ(put_latex("siv"), "202 not_member");
  join({Role::patient, {"0b"}, 1}, {{"Siv Dahl"}, {"1961-05-14"}}, "9");
  EXPECT_EQ(put_latex("siv"), "202 unresolved unresolved_id");
  EXPECT_THAT(counts_of("ehr"), ElementsAre(0, 0, 2, 2, 0));
  EXPECT_EQ(journal_of("ehr"), clinical::Texts(2, "unresolved_id AllergyIntolerance/a"));
}

TEST_F(FeedWritesTest, ASenderThatRetriesLosesNothing) {
  http.headers["prefer"] = "return=minimal, unresolved=retry";
  EXPECT_EQ(put_latex("e7"), "503 unresolved unresolved_id");
  EXPECT_EQ(transact({latex(to_nora), latex(to_id("e7"))}), "503 unresolved unresolved_id");
  EXPECT_THAT(current(), ElementsAre());
  EXPECT_EQ(send("PUT", "Patient/e7", person("7")), "201 written");
  EXPECT_EQ(put_latex("e7"), "201 written");
  EXPECT_EQ(put_latex("later"), "503 unresolved unresolved_id");
  EXPECT_EQ(charted(), "Latex");
  EXPECT_THAT(counts_of("ehr"), ElementsAre(2, 0, 0, 3, 0));
}

struct MissedUpdatesTest : FeedWritesTest {
  bool is_damaged = true;
  bool is_busy = false;

  MissedUpdatesTest() {
    EXPECT_EQ(put_warfarin("active"), "201 written");
    node.exchange = [this](const roles::RecordRequest& request) -> roles::RecordResponse {
      if (is_damaged && request.is<roles::ReadIntakeRecord>()) return Refusal::of(Reject::record_damaged);
      if (is_busy && request.is<roles::WriteFeed>()) return Refusal::of(Reject::hospital_busy);
      return exchange(request);
    };
  }
  [[nodiscard]] std::string warfarin(const std::string& status) const {
    return "{'resourceType':'MedicationRequest','intent':'order','medicationCodeableConcept':{'text':'Warfarin'},'status':'" + status +
           "','subject':" + to_nora + "}";
  }
  std::string put_warfarin(const std::string& status) { return send("PUT", "MedicationRequest/w", warfarin(status)); }
  [[nodiscard]] bool warns() const { return charted(clinical::Section::alerts).starts_with("Hospital updates missing"); }
};

TEST_F(MissedUpdatesTest, TheChartWarnsUntilTheLastRefusedVersionHasComeAgain) {
  EXPECT_EQ(put_warfarin("on-hold"), "422 refused");
  EXPECT_THAT(journal_of("ehr"), ElementsAre("record_damaged MedicationRequest/w"));
  EXPECT_EQ(put_warfarin("stopped"), "422 refused");
  ASSERT_EQ(current().size(), 2U);
  clinical::Topics topics = 0;
  for (const auto& one : clinical::record_entries(current().back(), Language::english, 0).entries) topics |= topics_answered_by(one);
  EXPECT_EQ(topics, clinical::all_topics);
  EXPECT_EQ(send("PUT", "AllergyIntolerance/a", latex(to_nora)), "201 written");
  is_damaged = false;
  EXPECT_EQ(put_warfarin("active"), "200 repeat");
  EXPECT_EQ(put_warfarin("on-hold"), "200 written");
  EXPECT_TRUE(warns());
  EXPECT_EQ(put_warfarin("stopped"), "200 written");
  EXPECT_EQ(charted(clinical::Section::alerts) + charted(clinical::Section::medicines), "");
}

TEST_F(MissedUpdatesTest, ANewerVersionSettlesOnlyItsOwnResource) {
  EXPECT_THAT(send("DELETE", "MedicationRequest/w"), testing::StartsWith("422"));
  EXPECT_TRUE(warns());
  EXPECT_THAT(transact({warfarin("on-hold") + ",'request':{'method':'PUT','url':'MedicationRequest/w'}", latex(to_nora)}),
              testing::StartsWith("422"));
  is_damaged = false;
  EXPECT_EQ(put_warfarin("stopped"), "200 written");
  EXPECT_TRUE(warns());
  EXPECT_THAT(transact({latex(to_nora)}), testing::StartsWith("200"));
  EXPECT_FALSE(warns());
}

TEST_F(MissedUpdatesTest, TheRefusalIsNotFinalWithoutItsAlert) {
  is_busy = true;
  EXPECT_THAT(put_warfarin("stopped"), testing::StartsWith("503"));
}

TEST_F(FeedWritesTest, AMergeIsFollowedFromEitherSide) {
  EXPECT_EQ(send("PUT", "Patient/a", person("7")), "201 written");
  EXPECT_EQ(send("PUT", "Patient/b", person("97", link("replaces", to_id("a")))), "201 written send_again");
  EXPECT_EQ(put_latex("b"), "201 written");
  EXPECT_EQ(send("PUT", "Patient/b", person("97", link("replaced-by", to_id("c")))), "200 written");
  EXPECT_EQ(put_latex("c"), "202 unresolved unresolved_id");
  EXPECT_EQ(charted(), "Latex");
  EXPECT_EQ(send("PUT", "Patient/c", person("98")), "201 written send_again");
  EXPECT_EQ(put_latex("c"), "200 repeat");
  EXPECT_TRUE(node.ask(roles::SettleMissingCare{{{nora}}, now}));
  EXPECT_EQ(send("PUT", "Patient/c", person("99'},{'use':'old','system':'urn:mrn','value':'98")), "200 written");
  EXPECT_EQ(roles::NumberTable(view).held_by(nora).former.items.size(), 3U);
}

TEST_F(FeedWritesTest, AMergeOfATemporaryNumberWarnsUntilItIsSettled) {
  const std::string merged = person("7", link("replaces", "{'identifier':{'system':'urn:mrn','value':'T42'}}"));
  EXPECT_EQ(send("PUT", "Patient/a", merged), "201 written send_again");
  EXPECT_EQ(send("PUT", "Patient/a", merged), "200 repeat send_again");
  EXPECT_TRUE(node.ask(roles::SettleMissingCare{{{nora}}, now}));
  EXPECT_EQ(send("PUT", "Patient/a", merged), "200 repeat");
}

TEST_F(FeedWritesTest, AMergeOfDifferentPeopleIsRefusedAndListed) {
  EXPECT_EQ(send("PUT", "Patient/twin", person("97", link("replaces", to_nora), "Ida Vik")), "422 refused");
  EXPECT_EQ(send("PUT", "Patient/a", person("7", link("replaces", "{'identifier':{'system':'urn:mrn','value':'8'}}"))),
            "201 written merge_refused");
  EXPECT_EQ(send("PUT", "Patient/b", person("96", link("seealso", to_nora))), "202 unresolved unresolved_number");
  EXPECT_EQ(node.ask(roles::ListRefusedMerges{})->items.size(), 2U);
  EXPECT_EQ(roles::NumberTable(view).held_by(nora).all().items.size(), 1U);
}

TEST_F(FeedWritesTest, APreconditionThatIsNotHonouredIsRefused) {
  const std::string entry = latex(to_nora) + ",'request':{'method':'PUT','url':'AllergyIntolerance/a',";
  for (const char* asked : {"'ifMatch':'1'}", "'ifNoneMatch':'*'}", "'ifModifiedSince':'2024'}", "'ifNoneExist':'identifier=a|1'}"})
    EXPECT_EQ(transact({entry + asked}), "412") << asked;
  for (const char* header : {"if-match", "if-none-match", "if-unmodified-since", "if-none-exist"}) {
    http.headers = {{header, "1"}};
    for (const char* method : {"PUT", "DELETE"}) EXPECT_EQ(send(method, "AllergyIntolerance/a", latex(to_nora)), "412") << header;
  }
  EXPECT_THAT(current(), ElementsAre());
}

TEST_F(FeedWritesTest, AFileThatDoesNotDecodeIsRefusedWithTheCodeForThat) {
  const std::string message = "MSH|^~\\&|LAB|H1|||20260101||ORU^R01|1|P|2.5\rPID|||7||Vik^Nora\rOBX|1|ST|A^Dose||50 \xb5g\r";
  std::string json = binary(to_base64(as_bytes(message)));
  std::ranges::replace(json, '\'', '"');
  http.method = "POST";
  const FhirRequest request = read_request(http, "Binary", "http://h1.example/fhir/R4", Language::english);
  const auto done = answer_write({http, request, json, node});
  ASSERT_FALSE(done);
  EXPECT_EQ(done.error().reason, "charset");
}

TEST_F(FeedWritesTest, EveryKindOfRecordInheritsItsLabel) {
  EXPECT_EQ(transact({latex(to_nora), "{'resourceType':'Practitioner','id':'dr'}"}, restricted), "200");
  for (const std::string& data : {noras_cda(), to_base64(as_bytes("%PDF-1.4"))})
    EXPECT_THAT(send("POST", "Binary", binary(data, restricted + ",'securityContext':" + to_nora)), testing::StartsWith("201"));
  EXPECT_EQ(transact({latex(to_nora + ",'recorder':{'reference':'Practitioner/dr'}")}), "200");
  const auto labelled = testing::Truly(clinical::has_security_label);
  EXPECT_THAT(current(), ElementsAre(labelled, labelled, labelled, testing::Not(labelled)));
}

TEST_F(FeedWritesTest, AHeldReportTakesItsResultsAlongAndNothingElse) {
  const auto final_one = [&](const std::string& type, const std::string& id, const std::string& more = {}) {
    return "{'resourceType':'" + type + "','id':'" + id + "','status':'final','code':{'text':'" + id + "'},'subject':" + to_nora + more +
           "}";
  };
  const std::string held = ",'meta':{'security':[{'code':'NOPAT'}]},'result':[{'reference':'Observation/grade'}]";
  EXPECT_EQ(
      transact({final_one("DiagnosticReport", "biopsy", held), final_one("Observation", "grade"), final_one("Observation", "sodium")}),
      "200");
  using testing::AllOf, testing::HasSubstr, testing::Not;
  EXPECT_THAT(current(), testing::UnorderedElementsAre(AllOf(HasSubstr("NOPAT"), Not(HasSubstr("sodium"))), Not(HasSubstr("grade"))));
}

struct InheritedLabelsTest : FeedWritesTest {
  const std::string both = ",'meta':{'security':[{'code':'R'},{'code':'NOPAT'}]}";

  [[nodiscard]] std::string newest_labels() const {
    const auto labels = clinical::security_labels(current().back());
    return clinical::joined({labels.is_restricted ? "R" : "", labels.awaits_release ? "NOPAT" : ""}, " ");
  }
  // Returns the labels of the record that this writes.
  std::string put(const std::string& path, const std::string& json) {
    EXPECT_THAT(send("PUT", path, json), testing::HasSubstr("written")) << path;
    return newest_labels();
  }
  [[nodiscard]] std::string finding(const std::string& type, const std::string& more = {}) const {
    return "{'resourceType':'" + type + "','status':'final','code':{'text':'hCG'},'subject':" + to_nora + more + "}";
  }
  static std::string naming(const std::string& member, const std::string& other) {
    return ",'" + member + "':[{'reference':'" + other + "'}]";
  }
  [[nodiscard]] std::string addendum(const std::string& target) const {
    return document("'data':'JVBERi0x'", ",'relatesTo':[{'code':'appends','target':{" + target + "}}]");
  }
  static std::string letter(const std::string& id, const std::string& header = {}) {
    std::string xml(as_text(from_base64(noras_cda()).value()));
    return to_base64(as_bytes(xml.replace(xml.find(R"("1"/>)"), 5, "'" + id + "'/>" + header)));
  }
  static std::string related(const std::string& how, const std::string& id) {
    return "<relatedDocument typeCode='" + how + "'><parentDocument><id root='2.999.5' extension='" + id +
           "'/></parentDocument></relatedDocument>";
  }
};

TEST_F(InheritedLabelsTest, WhatNamesAHeldResourceIsHeld) {
  put("Observation/first", finding("Observation", both + ",'identifier':[{'system':'urn:lab','value':'5'}]"));
  EXPECT_EQ(put("Observation/again", finding("Observation", ",'identifier':[{'system':'urn:lab','value':'5'}]")), "R NOPAT");
  EXPECT_EQ(put("Observation/second", finding("Observation", naming("derivedFrom", "Observation/first/_history/1"))), "R NOPAT");
  EXPECT_EQ(put("DiagnosticReport/r", finding("DiagnosticReport", naming("result", "Observation/second"))), "R NOPAT");
  put("DiagnosticReport/early", finding("DiagnosticReport", both + naming("result", "Observation/late")));
  EXPECT_EQ(put("Observation/late", finding("Observation")), "R NOPAT");
  EXPECT_EQ(send("PUT", "Observation/late", finding("Observation")), "200 repeat");
  EXPECT_EQ(put("Observation/other", finding("Observation")), "");
  EXPECT_EQ(put("Observation/first", finding("Observation")), "") << "a sender can drop its own label";
}

TEST_F(InheritedLabelsTest, ContainedResultsTieNoReportsTogether) {
  const std::string own = naming("result", "#1") + ",'contained':[" + finding("Observation", ",'id':'1'") + "]";
  put("DiagnosticReport/a", finding("DiagnosticReport", both + own));
  EXPECT_EQ(put("DiagnosticReport/b", finding("DiagnosticReport", own)), "");
}

TEST_F(InheritedLabelsTest, AReportsAddendumIsFoundByItsNumberSpecimenOrOrder) {
  const std::string number = ",'identifier':[{'system':'urn:acc','value':'S1'}]";
  const std::string specimen = naming("specimen", "Specimen/s"), order = naming("basedOn", "ServiceRequest/o");
  const auto report = [&](const std::string& status, const std::string& more) {
    return "{'resourceType':'DiagnosticReport','status':'" + status + "','code':{'text':'HER2'},'subject':" + to_nora + more + "}";
  };
  put("DiagnosticReport/a", finding("DiagnosticReport", both + number + specimen + order));
  EXPECT_EQ(put("DiagnosticReport/b", report("final", number)), "R NOPAT");
  EXPECT_EQ(put("DiagnosticReport/c", report("final", specimen)), "R NOPAT");
  EXPECT_EQ(put("DiagnosticReport/d", report("appended", order)), "R NOPAT");
  EXPECT_EQ(put("DiagnosticReport/e", report("final", order)), "");
  EXPECT_EQ(put("Observation/f", finding("Observation", ",'specimen':{'reference':'Specimen/s'}")), "R NOPAT");
}

TEST_F(InheritedLabelsTest, NoMedicineWaitsAndTheStopOfADeliveredOneIsDelivered) {
  const auto order = [&](const std::string& status) {
    return "{'resourceType':'MedicationRequest','intent':'order','medicationCodeableConcept':{'text':'Isotretinoin'},'status':'" + status +
           "','subject':" + to_nora + naming("reasonReference", "Observation/o") + "}";
  };
  EXPECT_EQ(put("MedicationRequest/old", order("active")), "");
  put("Observation/o", finding("Observation", both));
  EXPECT_EQ(put("MedicationRequest/old", order("stopped")), "");
  for (const char* const status : {"active", "stopped"}) EXPECT_EQ(put("MedicationRequest/new", order(status)), "R");
}

TEST_F(InheritedLabelsTest, DocumentsInheritAcrossFormats) {
  EXPECT_EQ(put("DocumentReference/a", document("'data':'" + letter("a", "<confidentialityCode code='NOPAT'/>") + "'")), "NOPAT");
  EXPECT_EQ(put("Binary/b", binary(letter("b", related("APND", "a")))), "NOPAT");
  EXPECT_EQ(put("DocumentReference/c", document("'data':'" + letter("c", related("XFRM", "b")) + "'")), "NOPAT");
  EXPECT_EQ(put("DocumentReference/d", addendum("'identifier':{'system':'urn:oid:2.999.5','value':'c'}")), "NOPAT");
  EXPECT_EQ(put("DocumentReference/e", addendum("'reference':'DocumentReference/d'")), "NOPAT");
  EXPECT_EQ(put("Binary/f", binary(letter("f", related("APND", "other")))), "");
}

TEST_F(InheritedLabelsTest, APdfInThePlaceOfAHeldDocumentIsHeld) {
  put("Binary/a", binary(letter("a", "<confidentialityCode code='R'/>")));
  EXPECT_EQ(put("Binary/a", binary("JVBERi0x", ",'securityContext':" + to_nora)), "R");
  put("DocumentReference/b", document("'data':'" + letter("b") + "'", both));
  EXPECT_EQ(put("DocumentReference/b", document("'data':'JVBERi0y'")), "R NOPAT");
}

TEST_F(InheritedLabelsTest, ANoteThatIsHeldWithItsVisitPassesThatOn) {
  const std::string visit = "{'reference':'Encounter/v'}";
  EXPECT_EQ(transact({"{'resourceType':'Encounter','id':'v','status':'finished','class':{'code':'AMB'},'subject':" + to_nora + "}",
                      finding("Observation", restricted + ",'encounter':" + visit),
                      document("'data':'JVBERi0y'", ",'id':'note','context':{'encounter':[" + visit + "]}")}),
            "200");
  EXPECT_EQ(put("DocumentReference/later", addendum("'reference':'DocumentReference/note'")), "R");
  EXPECT_EQ(put("Observation/later", finding("Observation", ",'encounter':" + visit)), "");
}

TEST_F(InheritedLabelsTest, TenTimesTheAddendaTakeNoMoreRoundTrips) {
  put("Observation/o", finding("Observation", both));
  const auto trips_for = [&](int count) {
    clinical::Texts entries;
    for (int i = count; i < 2 * count; ++i)
      entries.push_back(finding("Observation", ",'id':'" + std::to_string(i) + "'" + naming("derivedFrom", "Observation/o")));
    round_trips = 0;
    EXPECT_EQ(transact(entries), "200");
    return round_trips;
  };
  EXPECT_EQ(trips_for(5), trips_for(50));
}

TEST_F(FeedWritesTest, AWrappedDocumentIsCheckedReadAndWithdrawn) {
  for (const std::string& cda : others_cdas()) {
    EXPECT_EQ(put_inline(cda), "422 refused");
    EXPECT_EQ(provide(cda), "422");
  }
  EXPECT_THAT(current(), ElementsAre());
  EXPECT_EQ(put_inline(noras_cda()), "201 written");
  EXPECT_EQ(charted(), "Codeine");
  EXPECT_EQ(send("DELETE", "DocumentReference/d"), "200 written");
  EXPECT_THAT(current(), ElementsAre());
  EXPECT_EQ(provide(noras_cda()), "200");
  EXPECT_EQ(charted(), "Codeine");
  EXPECT_THAT(journal_of("ehr"), testing::Each(testing::StartsWith("patient_other")));
}

TEST_F(FeedWritesTest, ADamagedAttachmentGivesAWarning) { EXPECT_EQ(put_inline(noras_cda().substr(0, 200)), "201 written partly_unread"); }

TEST_F(FeedWritesTest, ADocumentThatIsOnlyALinkGivesAWarning) {
  EXPECT_EQ(send("POST", "DocumentReference", document("'url':'https://ehr.example/Binary/77'")), "201 written link_only");
  EXPECT_EQ(send("PUT", "Binary/77", binary("JVBERi0x", ",'securityContext':" + to_nora)), "201 written");
  EXPECT_EQ(send("POST", "DocumentReference", document("'url':'Binary/77'")), "201 written");
  EXPECT_EQ(send("POST", "DocumentReference", document("'url':'Binary/77'", restricted)), "201 written");
  EXPECT_THAT(current(), testing::Contains(testing::AllOf(testing::HasSubstr("JVBERi0x"), testing::Truly(clinical::has_security_label))));
}

TEST_F(FeedWritesTest, OnlyAVersionThatIsKnownToBeSomebodyElsesWithdraws) {
  EXPECT_EQ(send("PUT", "AllergyIntolerance/a", latex(to_nora)), "201 written");
  EXPECT_EQ(put_latex("siv"), "202 unresolved unresolved_update");
  EXPECT_EQ(charted(), "Latex");
  EXPECT_EQ(send("PUT", "Patient/siv", person("9", {}, "Siv Dahl")), "202 not_member");
  EXPECT_EQ(put_latex("siv"), "202 not_member");
  EXPECT_EQ(charted(), "");
  EXPECT_THAT(journal_of("ehr"), ElementsAre("unresolved_update AllergyIntolerance/a", "moved AllergyIntolerance/a"));
}

TEST_F(FeedWritesTest, ABinaryThatCameApartGoesWithTheLastReferenceToIt) {
  EXPECT_EQ(send("PUT", "DocumentReference/early", document("'url':'http://h1.example/fhir/R4/Binary/77'")), "201 written link_only");
  EXPECT_EQ(send("PUT", "Binary/77", binary(noras_cda())), "201 written patient_spelling");
  EXPECT_EQ(send("PUT", "DocumentReference/late", document("'url':'Binary/77'")), "201 written");
  EXPECT_EQ(send("DELETE", "DocumentReference/late"), "200 written");
  EXPECT_EQ(charted(), "Codeine");
  EXPECT_EQ(send("DELETE", "DocumentReference/early"), "200 written");
  EXPECT_THAT(current(), ElementsAre());
}

TEST_F(FeedWritesTest, ABinaryGoesWithAReferenceThatWasEnteredInError) {
  EXPECT_EQ(send("PUT", "Binary/77", binary(noras_cda())), "201 written patient_spelling");
  EXPECT_EQ(send("PUT", "DocumentReference/d", document("'url':'Binary/77'")), "201 written");
  EXPECT_EQ(send("PUT", "DocumentReference/d", document("'url':'Binary/77'", ",'docStatus':'entered-in-error'")), "200 written");
  EXPECT_EQ(charted(), "");
}

TEST_F(FeedWritesTest, APdfInThePlaceOfADocumentLeavesItsEntries) {
  for (const std::string path : {"Binary/b", "DocumentReference/d"}) {
    const auto put = [&](const std::string& data) {
      return path == "Binary/b" ? send("PUT", path, binary(data, ",'securityContext':" + to_nora)) : put_inline(data);
    };
    EXPECT_THAT(put(noras_cda()), testing::StartsWith("201"));
    for (const char* const pdf : {"JVBERi0x", "JVBERi0y"}) EXPECT_EQ(put(pdf), "200 written entries_kept");
    EXPECT_EQ(charted(), "Codeine");
    EXPECT_EQ(send("DELETE", path), "200 written");
    EXPECT_THAT(current(), ElementsAre());
  }
}

TEST_F(FeedWritesTest, EveryLaterVersionOfABinaryInheritsTheLabel) {
  const std::string whose = ",'securityContext':" + to_nora;
  const auto labelled = testing::Truly(clinical::has_security_label);
  EXPECT_EQ(send("POST", "DocumentReference", document("'url':'Binary/77'", restricted)), "201 written link_only");
  EXPECT_EQ(send("PUT", "Binary/77", binary("JVBERi0x", whose)), "201 written");
  EXPECT_THAT(current(), ElementsAre(labelled, labelled));
  EXPECT_EQ(send("PUT", "Binary/77", binary("JVBERi0y", whose)), "200 written");
  EXPECT_THAT(current(), ElementsAre(labelled, labelled));
  EXPECT_EQ(transact({binary("JVBERi0z", whose) + ",'request':{'method':'PUT','url':'Binary/77'}"}), "200");
  EXPECT_THAT(current(), ElementsAre(labelled, testing::AllOf(labelled, testing::HasSubstr("JVBERi0z"))));
}

TEST_F(FeedWritesTest, ADocumentThatAnEarlierReleaseStoredIsARepeat) {
  auto documents = documents_of(formats::read_any(formats::NamedBytes{from_base64(noras_cda()).value()}).value());
  documents.at(0).digest = intake::content_digest(documents.at(0).record).value();
  EXPECT_EQ(Intake(node).take({"ehr"}, documents).at(0).status, IntakeOutcome::Status::written);
  EXPECT_EQ(send("POST", "Binary", binary(noras_cda())), "200 repeat patient_spelling");
}

TEST_F(FeedWritesTest, TenTimesTheStrangersTakeNoMoreRoundTrips) {
  const auto trips_for = [&](int people) {
    clinical::Texts entries;
    for (int i = 100; i < 100 + people; ++i) {
      const std::string id = std::to_string(i);
      entries.push_back(person(id, {}, "Siv Dahl").append(",'request':{'method':'PUT','url':'Patient/p").append(id).append("'}"));
      entries.push_back(latex(to_id(id)));
    }
    round_trips = 0;
    EXPECT_EQ(transact(entries), "200");
    return round_trips;
  };
  EXPECT_EQ(trips_for(5), trips_for(50));
}

TEST_F(FeedWritesTest, CopiesLeavePhotosOutAndAreLimited) {
  const std::string large = "[{'contentType':'image/jpeg','data':'" + std::string(800'000, 'A') + "'}]";
  const std::string lee = "{'resourceType':'Practitioner','id':'p','name':[{'text':'Dr Lee'}],";
  clinical::Texts allergies(300);
  for (std::size_t i = 0; i < allergies.size(); ++i) {
    allergies[i] = "{'resourceType':'AllergyIntolerance','code':{'text':'substance " + std::to_string(i) +
                   "'},'recorder':{'reference':'Practitioner/p'},'patient':" + to_nora + "}";
  }
  ASSERT_EQ(send("PUT", "Practitioner/p", lee + "'address':[{'text':'" + std::string(200'000, 'A') + "'}]}"), "201 written");
  EXPECT_THAT(transact(allergies), testing::StartsWith("4"));
  EXPECT_THAT(journal_of("ehr"), testing::Contains(testing::StartsWith("too_large")));
  EXPECT_THAT(current(), ElementsAre());
  ASSERT_EQ(send("PUT", "Practitioner/p", lee + "'photo':" + large + "}"), "200 written");
  EXPECT_THAT(transact(allergies), testing::StartsWith("200"));
  EXPECT_EQ(current().size(), allergies.size());
  EXPECT_THAT(current(), testing::Each(testing::AllOf(testing::HasSubstr("Dr Lee"), testing::SizeIs(testing::Lt(2000U)))));
}

}  // namespace
}  // namespace caduceus
