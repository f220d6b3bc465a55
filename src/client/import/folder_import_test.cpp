#include "client/import/folder_import.h"

#include <gtest/gtest.h>
#include <sys/stat.h>
#include <zlib.h>

#include <fstream>
#include <latch>
#include <set>

#include "client/import/resource_outline.h"
#include "test/documents/damaged_bundles.h"
#include "test/temporary_folder.h"

namespace caduceus::importing {
namespace {

namespace fs = std::filesystem;
using Ids = std::multiset<std::string>;
using Counts = std::map<std::string, std::uint64_t>;

std::string patient(const std::string& id, const std::string& number) {
  return R"({"resourceType":"Patient","id":")" + id + R"(","identifier":[{"system":"urn:mrn","value":")" + number + "\"}]}\n";
}
std::string resource(const std::string& type, const std::string& id, const std::string& more = {}) {
  return R"({"resourceType":")" + type + R"(","id":")" + id + "\"" + more + "}\n";
}
std::string refers(const std::string& member, const std::string& to) { return ",\"" + member + R"(":{"reference":")" + to + "\"}"; }
std::string result(const std::string& id, const std::string& patient_id, const std::string& more = {}) {
  return resource("Observation", id, refers("subject", "Patient/" + patient_id) + more);
}
std::string bundle(const std::string& first, const std::string& second) {
  return R"({"resourceType":"Bundle","type":"collection","entry":[{"resource":)" + first + R"(},{"resource":)" + second + "}]}";
}

// Knows the people whose numbers begin with "m" as members, and notes the ids of what it is sent.
struct NotingTarget final : Target {
  std::vector<Ids> calls;
  std::vector<std::string> dates;
  std::vector<Identity> awaited;
  Ids settled;
  std::size_t matches = 0;
  std::size_t most_calls = SIZE_MAX;
  std::function<void(const Ids&)> before_call = [](const Ids& /*ids*/) {};
  static inline std::mutex mutex;

  Result<std::vector<roles::NumberMatch>> match(std::span<const clinical::Person> people) override {
    ++matches;
    std::vector<roles::NumberMatch> all(people.size());
    for (std::size_t i = 0; i < all.size(); ++i) {
      const std::string& number = people[i].identifiers.at(0).value;
      if (number.starts_with('m')) all[i] = {roles::NumberVerdict::member, roles::NumberedPatient{{Role::patient, {number}, 1}}};
      if (number == "twin") all[i].verdict = roles::NumberVerdict::other_birth_date;
    }
    return all;
  }
  Result<std::vector<IntakeOutcome>> take(std::span<const IntakeEntry> entries) override {
    Ids ids;
    std::vector<IntakeOutcome> all(entries.size());
    for (std::size_t i = 0; i < all.size(); ++i) {
      const bool is_bad = *ids.insert(Outline(entries[i].resource).text("id")) == "bad" || entries[i].action == IntakeAction::unresolvable;
      all[i].status = is_bad ? IntakeOutcome::Status::refused : IntakeOutcome::Status::written;
    }
    before_call(ids);
    const std::scoped_lock lock(mutex);
    if (calls.size() == most_calls) return failure("down");
    calls.push_back(std::move(ids));
    return all;
  }
  Result<std::vector<IntakeOutcome>> take(std::span<const IntakeDocument> documents) override {
    const std::scoped_lock lock(mutex);
    for (const IntakeDocument& one : documents) dates.push_back(one.record.date);
    return std::vector<IntakeOutcome>(documents.size(), {IntakeOutcome::Status::written});
  }
  [[nodiscard]] std::uint64_t records_written() const override { return 0; }
  Result<std::vector<Identity>> awaited_patients() override { return awaited; }
  Result<void> settle(std::span<const Identity> patients) override {
    for (const Identity& one : patients) settled.insert(one.name.value);
    return {};
  }
};

struct folder_import : testing::Test {
  TemporaryFolder input, state;
  NotingTarget target;
  Tally tally{Language::english};

  void put(const std::string& name, const std::string& text) const { std::ofstream(input.path() / name) << text; }
  void put_gzipped(const std::string& name, const std::string& text) const {
    gzFile file = gzopen((input.path() / name).c_str(), "wb");
    gzfwrite(text.data(), 1, text.size(), file);
    gzclose(file);
  }
  // Every tenth person is a member, and each has ten results.
  void put_population(int people) const {
    std::string patients, results;
    for (int i = 0; i < people; ++i) patients += patient(std::to_string(i), std::string(i % 10 == 0 ? "m" : "x").append(std::to_string(i)));
    for (int i = 0; i < 10 * people; ++i) results += result(std::to_string(i), std::to_string(i % people));
    put("Patient.ndjson", patients);
    put_gzipped("Observation.ndjson.gz", results);
  }
  bool run(std::size_t most_calls = SIZE_MAX) {
    target = {};
    target.most_calls = most_calls;
    return run_on_threads(1);
  }
  // Returns which of the members m1 to m4, whose care is missing, an import settles.
  Ids settled_by_import() {
    target = {};
    for (const char* number : {"m1", "m2", "m3", "m4"}) target.awaited.push_back({Role::patient, {number}, 1});
    EXPECT_TRUE(run_on_threads(1));
    return target.settled;
  }
  bool run_on_threads(std::size_t threads) {
    tally = Tally(Language::english);
    return import_folder({input.path(), state.path(), state.path() / "journal"}, target, tally, threads).has_value();
  }
  [[nodiscard]] Counts skipped() const {
    Counts counts;
    for (const auto& [reason, remarks] : tally.totals.skipped) counts[reason] = remarks.count;
    return counts;
  }
};

TEST_F(folder_import, settles_the_missing_care_of_patients_whose_items_were_all_taken) {
  put("Patient.ndjson", patient("a", "m1") + patient("b", "m2") + patient("c", "m3") + patient("e", "m5"));
  put("Observation.ndjson", result("1", "a") + result("2", "b") + result("bad", "b") + result("3", "e"));
  EXPECT_EQ(settled_by_import(), Ids{"m1"}) << "m3 has only a Patient, m4 nothing, and m5 lacks nothing";
  EXPECT_EQ(tally.totals.care_settled.value_or(0), 1U);
  EXPECT_EQ(tally.totals.care_unsettled.value_or(0), 1U);
}

TEST_F(folder_import, settles_nobody_if_a_skipped_item_may_be_anybodys) {
  put("Patient.ndjson", patient("a", "m1") + patient("t", "twin"));
  put("Observation.ndjson", result("1", "a"));
  EXPECT_EQ(settled_by_import(), Ids{});
  put("Patient.ndjson", patient("a", "m1"));
  put("Observation.ndjson", result("1", "a") + "{cut off\n");
  EXPECT_EQ(settled_by_import(), Ids{});
  put("Observation.ndjson", result("1", "a"));
  EXPECT_EQ(settled_by_import(), Ids{"m1"});
}

TEST_F(folder_import, sends_members_resources_with_what_they_refer_to_and_nothing_else) {
  put("Patient.ndjson", patient("a", "m1") + patient("b", "x2"));
  put("MedicationRequest.ndjson", resource("MedicationRequest", "order",
                                           refers("subject", "https://ehr.example/fhir/Patient/a/_history/2") +
                                               refers("medicationReference", R"(Medication\/warfarin)") +
                                               refers("requester", "Practitioner?identifier=http://npi.example/a|7")));
  put("Medication", resource("Medication", "warfarin", refers("manufacturer", "Organization/maker")) + resource("Medication", "other"));
  put("Organization.json", resource("Organization", "maker", refers("partOf", "Organization/maker")));
  put("Practitioner.ndjson", resource("Practitioner", "lee", R"(,"identifier":[{"system":"http://npi.example/a","value":"7"}])"));
  put("DocumentReference.ndjson",
      resource("DocumentReference", "da", refers("subject", "Patient/a") + R"(,"content":[{"attachment":{"url":"Binary/ba"}}])") +
          resource("DocumentReference", "db", refers("subject", "Patient/b") + R"(,"content":[{"attachment":{"url":"Binary/bb"}}])"));
  put("Binary.ndjson", resource("Binary", "ba") + resource("Binary", "bb"));
  put("Observation.ndjson", result("measured-by-a-member", "b", refers("performer", "Patient/a")));
  put("Group.ndjson", resource("Group", "all", R"(,"member":[{"entity":{"reference":"Patient/a"}}])"));
  put("Condition.ndjson", "");
  put("manifest.json", R"({"transactionTime":"2026-01-01T00:00:00Z","output":[]})");
  ASSERT_TRUE(run());
  EXPECT_EQ(target.calls, (std::vector{Ids{"a", "order", "warfarin", "maker", "lee", "da", "ba"}}));
  EXPECT_EQ(skipped(), (Counts{{"not_member", 3}, {"unused", 3}}));
  EXPECT_TRUE(tally.totals.skipped.at("not_member").examples.empty());
  EXPECT_EQ(tally.report().missing.message, "");
  EXPECT_TRUE(fs::is_empty(state.path()));
}

TEST_F(folder_import, reads_an_export_however_it_was_saved) {
  const std::string text = result("1", "a") + result("2", "b") + patient("a", "m1") + patient("b", "x2");
  std::string windows = "\xef\xbb\xbf\r\n", wide = "\xff\xfe", mac, pretty;
  for (const char c : text) {
    windows.append(c == '\n' ? "\r\n\r" : "").push_back(c);
    wide.append({c, '\0'});
    mac.push_back(c == '\n' ? '\r' : c);
    pretty.append(1, c).append(c == '{' ? "\n  " : "");
  }
  for (const std::string& saved : {text.substr(0, text.size() - 1), windows, wide, mac, pretty}) {
    put("all.ndjson", saved);
    ASSERT_TRUE(run());
    EXPECT_EQ(target.calls, (std::vector{Ids{"a", "1"}})) << saved;
    EXPECT_EQ(skipped(), (Counts{{"not_member", 2}})) << saved;
  }
}

TEST_F(folder_import, names_what_is_wrong_and_goes_on) {
  put("Patient.ndjson", patient("a", "m1") + patient("t", "twin"));
  put("Observation.ndjson",
      result("1", "t") + "{\"resourceType\":\"Obs\n" + resource("Observation", "3") + result("bad", "a") + result("5", "a"));
  put_gzipped("cut.ndjson.gz", result("6", "a"));
  fs::resize_file(input.path() / "cut.ndjson.gz", 30);
  put("letter.pdf", "%PDF-1.4");
  ::mkfifo((input.path() / "pipe").c_str(), S_IRUSR);
  fs::create_directory_symlink(input.path(), input.path() / "loop");
  ASSERT_TRUE(run());
  EXPECT_EQ(target.calls, (std::vector{Ids{"a", "bad", "5"}}));
  EXPECT_EQ(skipped(), (Counts{{"conflict", 2}, {"no_patient", 2}, {"refused", 1}, {"unreadable", 3}}));
  Ids places;
  for (const auto& [reason, remarks] : tally.totals.skipped) {
    for (const ImportRemark& one : remarks.examples) places.insert(one.where);
  }
  EXPECT_EQ(places, (Ids{"Patient.ndjson:2", "Observation.ndjson:2", "Observation.ndjson:3", "Observation.ndjson:4", "cut.ndjson.gz:1",
                         "letter.pdf", "pipe"}));
  EXPECT_NE(tally.report().missing.message, "");
}

TEST_F(folder_import, sends_nothing_under_an_id_of_two_people) {
  for (const char* const other : {"m2", "x2"}) {
    put("Patient.ndjson", patient("a", "m1") + patient("a", other));
    put("Observation.ndjson", result("1", "a"));
    ASSERT_TRUE(run());
    EXPECT_TRUE(target.calls.empty());
    EXPECT_EQ(skipped().at("conflict"), 1U);
  }
}

TEST_F(folder_import, resolves_references_within_each_bundle_first) {
  put("1.json", bundle(result("first", "p", refers("device", "Location/lab")), patient("p", "m1")));
  put("2.json", bundle(result("second", "p"), patient("p", "x2")));
  put("3.json", bundle(result("third", "p"), patient("p", "m3")));
  put("4.json", bundle(resource("Location", "lab"), resource("Location", "ward")));
  ASSERT_TRUE(run());
  EXPECT_EQ(target.calls, (std::vector{Ids{"p", "first", "lab"}, Ids{"p", "third"}}));
  EXPECT_EQ(tally.totals.patients, 2U);
}

TEST_F(folder_import, gives_the_name_of_a_damaged_entry_to_nobody_else) {
  put("Patient.ndjson", patient("p", "m1"));
  put("2.json", bundle(resource("Patent", "p"), result("second", "p")));
  ASSERT_TRUE(run());
  EXPECT_EQ(target.calls, (std::vector{Ids{"p"}}));
  EXPECT_EQ(skipped(), (Counts{{"unreadable", 2}}));
  put("2.json", resource("Patent", "q") + result("known", "p") + result("doubtful", "q"));
  ASSERT_TRUE(run());
  EXPECT_EQ(skipped(), (Counts{{"refused", 1}, {"unreadable", 1}}));
}

TEST_F(folder_import, lets_no_reference_leave_an_export_that_it_cannot_read_whole) {
  const std::string order =
      resource("MedicationRequest", "o", refers("subject", "Patient/p") + refers("medicationReference", "Medication/m"));
  const std::string medicine = resource("Medication", "m");
  put("all.ndjson", patient("p", "m1") + result("known", "p") + result("doubtful", "q") + order);
  ASSERT_TRUE(run());
  EXPECT_EQ(skipped(), Counts{});
  put("more.ndjson", medicine.substr(0, medicine.size() - 3));
  ASSERT_TRUE(run());
  EXPECT_EQ(skipped(), (Counts{{"refused", 2}, {"unreadable", 1}}));
  put_gzipped("more.ndjson", medicine);
  fs::resize_file(input.path() / "more.ndjson", 20);
  ASSERT_TRUE(run());
  EXPECT_EQ(skipped().at("refused"), 2U);
  put("more.ndjson", "");
  put("shared.json", bundle(resource("Medicaton", "m"), resource("Location", "lab")));
  ASSERT_TRUE(run());
  EXPECT_EQ(skipped().at("refused"), 2U);
}

TEST_F(folder_import, skips_a_damaged_bundle_whole_and_says_why) {
  const auto on_one_line = [](const std::string& text) { return text.substr(0, text.size() - 1); };
  for (const auto& [text, cause] : samples::damaged_bundles(on_one_line(patient("a", "m1")), on_one_line(result("1", "a")))) {
    put("export.json", text);
    ASSERT_TRUE(run());
    EXPECT_TRUE(target.calls.empty()) << cause;
    ASSERT_EQ(skipped(), (Counts{{"unreadable", 1}})) << cause;
    EXPECT_NE(tally.totals.skipped.at("unreadable").examples.at(0).why.find(cause), std::string::npos) << cause;
  }
}

TEST_F(folder_import, shows_intake_each_different_medicine_of_a_name) {
  const auto medicine = [](const std::string& text) { return resource("Medication", "m", R"(,"code":{"text":")" + text + "\"}"); };
  const std::string order =
      resource("MedicationRequest", "o", refers("subject", "Patient/a") + refers("medicationReference", "Medication/m"));
  put("all.ndjson", patient("a", "m1") + order + medicine("Digoxin") + medicine("Digoxin"));
  ASSERT_TRUE(run());
  EXPECT_EQ(target.calls, (std::vector{Ids{"a", "o", "m"}}));
  put("other.ndjson", medicine("Lithium"));
  ASSERT_TRUE(run());
  EXPECT_EQ(target.calls, (std::vector{Ids{"a", "o", "m", "m"}}));
}

TEST_F(folder_import, splits_a_long_history_between_encounters) {
  const std::string value = R"(,"valueString":")" + std::string(400'000, 'x') + "\"";
  std::string text = patient("a", "m1");
  for (int i = 0; i < 24; ++i) {
    const std::string visit = std::to_string(i % 6);
    text += i < 6 ? resource("Encounter", visit, refers("subject", "Patient/a"))
                  : result(visit, "a", refers("encounter", "Encounter/" + visit).append(value));
  }
  put("all.ndjson", text);
  ASSERT_TRUE(run());
  EXPECT_EQ(target.calls.size(), 2U);
  for (const Ids& call : target.calls) {
    EXPECT_TRUE(call.contains("a"));
    for (const std::string& id : call) EXPECT_EQ(call.count(id), id == "a" ? 1U : 4U);
  }
  EXPECT_EQ(tally.totals.written, 25U);
}

TEST_F(folder_import, resumes_with_what_is_unfinished_changed_or_refused) {
  put_population(1000);
  put("more.ndjson", result("bad", "0"));
  ASSERT_FALSE(run(1));
  const std::size_t sent = target.calls.at(0).size();
  std::ofstream(state.path() / "journal", std::ios::app) << "torn";
  put("new.ndjson", result("new", "10"));
  ASSERT_TRUE(run());
  EXPECT_EQ(tally.totals.repeated, sent - 12 - 11);
  EXPECT_EQ(tally.totals.repeated + tally.totals.written, 1101U);
  EXPECT_TRUE(target.calls.at(0).contains("new"));
  EXPECT_EQ(skipped(), (Counts{{"not_member", 9900}, {"refused", 1}}));
  EXPECT_TRUE(fs::is_empty(state.path()));
}

TEST_F(folder_import, resumes_after_threads_have_stopped_halfway) {
  put_population(2000);
  target.most_calls = 2;
  ASSERT_FALSE(run_on_threads(4));
  const std::vector<Ids> stored = std::exchange(target, {}).calls;
  ASSERT_TRUE(run_on_threads(4));
  std::set<std::string> all;
  for (const std::vector<Ids>& calls : {stored, target.calls}) {
    for (const Ids& call : calls) all.insert(call.begin(), call.end());
  }
  EXPECT_EQ(all.size(), 2000U) << "a Patient has the id of one of its results";
  EXPECT_EQ(tally.totals.repeated + tally.totals.written, 2200U);
}

// The second patient's batch opens the gate, so it has to overtake both of the first patient's, and the third patient's.
TEST_F(folder_import, a_batch_waits_only_for_its_patient_and_for_the_shared_resources_that_it_needs) {
  const std::string by_lee = refers("performer", "Practitioner/lee");
  std::string text = patient("a", "m1") + patient("c", "m3") + patient("b", "m2") + resource("Practitioner", "lee");
  for (int i = 0; i < 4100; ++i) text += result("early", "a", refers("encounter", "Encounter/" + std::to_string(i)) + by_lee);
  for (int i = 0; i < 1000; ++i) text += result("needs-lee", "c", by_lee);
  put("all.ndjson", text + result("free", "b"));
  std::latch gate(1);
  target.before_call = [&](const Ids& ids) {
    if (ids.count("early") > 1000) gate.wait();
    if (ids.contains("free")) gate.count_down();
  };
  ASSERT_TRUE(run_on_threads(2));
  std::erase_if(target.calls, [](const Ids& ids) { return ids.contains("free"); });
  ASSERT_EQ(target.calls.size(), 3U);
  EXPECT_GT(target.calls.front().count("early"), 1000U);
  for (const Ids& call : target.calls) EXPECT_NE(call.contains("a"), call.contains("c")) << "the rest of a history goes by itself";
  EXPECT_EQ(tally.totals.written, 5105U);
}

// The third file opens the gate for the first, so a second file that did not wait would be stored before the first.
TEST_F(folder_import, a_file_waits_for_an_earlier_one_that_has_its_ids_or_what_it_refers_to) {
  const auto of = [](const std::string& id, const std::string& entries) {
    return bundle(patient(id, "m" + id), entries + R"(},{"resource":)" + resource("Practitioner", "lee"));
  };
  const auto order = [](const std::string& id, const std::string& patient_id, const std::string& medicine) {
    return resource(
        "MedicationRequest", id,
        refers("subject", "Patient/" + patient_id) + refers("medicationReference", medicine) + refers("requester", "Practitioner/lee"));
  };
  const std::string insulin = resource("Medication", "insulin", R"(,"identifier":[{"system":"urn:drugs","value":"7"}])");
  put("0.json", of("z", order("lee-comes-first", "z", "#own")));
  put("1.json", of("x", order("first", "x", "Medication/insulin") + R"(},{"resource":)" + insulin));
  put("3.json", of("w", order("free", "w", "#own")));
  for (const std::string& second : {order("second", "y", "https://ehr.example/Medication/insulin"),
                                    order("second", "y", "Medication?identifier=urn:drugs%7C7"), order("first", "y", "#own")}) {
    put("2.json", of("y", second));
    std::latch gate(1);
    target = {};
    target.before_call = [&](const Ids& ids) {
      if (ids.contains("x")) gate.wait();
      if (ids.contains("free")) gate.count_down();
    };
    ASSERT_TRUE(run_on_threads(2));
    std::erase_if(target.calls, [](const Ids& ids) { return !ids.contains("x") && !ids.contains("y"); });
    ASSERT_EQ(target.calls.size(), 2U);
    EXPECT_TRUE(target.calls.front().contains("x")) << second;
  }
}

TEST_F(folder_import, asks_the_node_in_proportion_to_the_members) {
  for (const int members : {20, 200}) {
    put_population(10 * members);
    ASSERT_TRUE(run());
    EXPECT_EQ(tally.totals.written, 11 * static_cast<std::uint64_t>(members));
    EXPECT_LE(target.matches + target.calls.size(), static_cast<std::size_t>(members * 11 / 10));
  }
}

TEST_F(folder_import, sends_a_members_documents_from_the_oldest_on) {
  const auto document = [](const std::string& number, const std::string& date) {
    return R"(<ClinicalDocument xmlns="urn:hl7-org:v3"><title>Letter</title><effectiveTime value=")" + date +
           R"("/><recordTarget><patientRole><id root="1.2.3" extension=")" + number +
           R"("/></patientRole></recordTarget></ClinicalDocument>)";
  };
  put("a.xml", document("m1", "20240101"));
  put("b.xml", document("x2", "20230101"));
  put_gzipped("c.xml.gz", document("m1", "20220101"));
  ASSERT_TRUE(run());
  EXPECT_EQ(target.dates, (std::vector<std::string>{"2022-01-01", "2024-01-01"}));
  EXPECT_EQ(skipped(), (Counts{{"not_member", 1}}));
}

TEST_F(folder_import, takes_document_messages_and_refuses_training_ones) {
  const auto message = [](const std::string& header, const std::string& segment) {
    return "MSH|^~\\&|LAB|H1|||20250611||" + header + "|2.5\rPID|1||m1\r" + segment + "\rOBX|1|TX|N^Note||Well||||||F\r";
  };
  put("result.hl7", message("ORU^R01|1|P", "OBR|1||7|N^Note"));
  put("training.hl7", message("ORU^R01|2|T", "OBR|1||8|N^Note"));
  put("letter.hl7", message("MDM^T02|3|P", "TXA|1|DS||||||||||9"));
  ASSERT_TRUE(run());
  EXPECT_EQ(target.dates.size(), 2U);
  EXPECT_EQ(skipped(), (Counts{{"refused", 1}}));
}

}  // namespace
}  // namespace caduceus::importing
