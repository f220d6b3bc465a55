// Checks the chart's promises on seeded random records, and on any folder of bundles (docs/reference/chart.md, "Checks").
#include <cstdlib>
#include <iostream>
#include <map>
#include <numeric>
#include <random>

#include "test/clinical/charts.h"
#include "test/paths.h"

namespace caduceus::clinical {
namespace {

constexpr unsigned seeds = 400;

// Writes records from few names, codes, ids and days, so that they collide often.
class RandomRecords {
 public:
  explicit RandomRecords(unsigned seed) : random_(seed) {}

  std::size_t below(std::size_t count) { return random_() % count; }

  Written record() {
    Texts resources(1 + below(3));
    for (std::string& one : resources) one = any_resource();
    return {bundle(resources), pick({"h1", "h1", "h2"})};
  }
  std::vector<Written> records() {
    std::vector<Written> all;
    for (std::size_t left = 1 + below(8); left > 0; --left) all.push_back(record());
    return all;
  }

 private:
  std::string pick(const Texts& texts) { return texts[below(texts.size())]; }

  std::string any_concept(const std::string& member) {
    const std::size_t thing = below(3);
    const std::string name = Texts{"Penicillin", "Latex", "头孢曲松"}[thing], code = std::to_string(101 + thing);
    const std::string in_words = "'" + member + "':{'text':'" + name + "'},";
    return pick({in_words, in_words, coded(member, code), coded(member, code, name), coded(member, "416098002", name),
                 coded(member, "716186003"), ""});
  }

  std::string any_resource() {
    const std::string type = pick({"AllergyIntolerance", "AllergyIntolerance", "AllergyIntolerance", "Condition", "MedicationRequest",
                                   "MedicationStatement", "MedicationDispense", "Observation", "Flag", "Procedure", "Unheard"});
    std::string members = any_concept(type.starts_with("Medication") ? "medicationCodeableConcept" : "code");
    members += pick({"", "'id':'1',", "'id':'2',"});
    members += pick({"", "", "'identifier':[{'system':'urn:a','value':'1'}],"});
    members += pick({"", "", "'meta':{'versionId':'2'},", "'meta':{'source':'https://a','lastUpdated':'2026-01-01T00:00:00Z'},"});
    members += pick({"", "'recordedDate':'2020',", "'recordedDate':'2026-11-01',", "'authoredOn':'2026-10-01',"});
    members += pick(
        {"", "", "", "", "'modifierExtension':[{'url':'urn:x'}],", "'doNotPerform':true,", "'valueInteger':3,", "'criticality':'high',"});
    if (type != "AllergyIntolerance" && type != "Condition")
      return resource(type, members + "'status':'" +
                                pick({"active", "final", "stopped", "on-hold", "completed", "corrected", "entered-in-error"}) + "'");
    members += status("clinicalStatus", pick({"active", "active", "active", "resolved"}));
    return resource(
        type, members + "," + status("verificationStatus", pick({"confirmed", "confirmed", "unconfirmed", "refuted", "entered-in-error"})));
  }

  std::mt19937 random_;
};

// Returns in how many lines each entry is. The list of what was not understood repeats entries, and does not count.
std::vector<int> lines_of_entries(const Chart& chart) {
  std::vector<int> counts(chart.entries.size());
  for (std::size_t section = 0; section < section_count; ++section) {
    if (static_cast<Section>(section) == Section::not_understood) continue;
    for (const Line& line : chart.sections.at(section)) {
      ++counts[line.entry];
      for (const std::size_t i : line.merged) ++counts[i];
    }
  }
  return counts;
}

// Says whether the reason for which an entry is in no line is true.
bool is_rightly_set_aside(const Chart& chart, std::size_t i) {
  const Entry& entry = chart.entries[i];
  switch (chart.fates[i]) {
    case Fate::superseded: return chart.newest[i] != i || entry.type == "DocumentReference";
    case Fate::in_error: return entry.status == Status::in_error;
    case Fate::outweighed: return entry.is_denial;
    case Fate::not_clinical: return entry.kind > Kind::other;
    default: return false;
  }
}

void expect_all_accounted_for(const Chart& chart) {
  const std::vector<int> counts = lines_of_entries(chart);
  for (std::size_t i = 0; i < counts.size(); ++i) {
    EXPECT_EQ(counts[i], is_rightly_set_aside(chart, i) ? 0 : 1) << chart.entries[i].type << " " << chart.entries[i].name;
    EXPECT_TRUE(chart.entries[i].kind > Kind::other || !chart.entries[i].name.empty());
  }
}

// Describes the clinicians' lines, without the warnings that the patient's entries add to them.
Texts clinicians_lines(const Chart& chart) {
  Texts all;
  for (std::size_t section = 0; section < section_count; ++section) {
    for (const Line& line : chart.sections.at(section)) {
      const Entry& entry = chart.entries[line.entry];
      if (entry.is_from_patient) continue;
      const auto conflicts = std::ranges::count_if(line.conflicts, [&](std::size_t i) { return !chart.entries[i].is_from_patient; });
      all.push_back(testing::PrintToString(std::tuple(section, entry.source, entry.position, entry.name, entry.labels, line.merged.size(),
                                                      conflicts, line.is_on_summary || entry.kind == Kind::medicine)));
    }
  }
  return all;
}

TEST(chart_property, nothing_from_the_patient_changes_a_clinicians_line) {
  for (unsigned seed = 0; seed < seeds && !HasFailure(); ++seed) {
    RandomRecords random(seed);
    ChartInput with = chart_input(random.records());
    ChartInput without = with;
    for (std::size_t i = 0; i < with.sources.size(); ++i) {
      if (random.below(2) == 0) continue;
      with.sources[i].origin = RecordOrigin::patient;
      without.sources[i].content = Content::notice;
    }
    const Chart chart = chart_of(std::move(with));
    EXPECT_EQ(clinicians_lines(chart), clinicians_lines(chart_of(std::move(without)))) << seed;
    expect_all_accounted_for(chart);
  }
}

TEST(chart_property, each_clinical_resource_is_shown_or_counted_with_a_reason) {
  for (unsigned seed = 0; seed < seeds && !HasFailure(); ++seed) {
    SCOPED_TRACE(seed);
    const std::vector<Written> records = RandomRecords(seed).records();
    std::size_t resources = 0;
    for (const Written& one : records) resources += Value::parse(one.json)["entry"].list().size();
    const Chart chart = chart_from(records);
    EXPECT_EQ(chart.entries.size(), resources);
    EXPECT_THAT(chart.fates, testing::Not(Contains(Fate::not_clinical)));
    expect_all_accounted_for(chart);
  }
}

TEST(chart_property, the_order_of_records_does_not_change_the_chart) {
  for (unsigned seed = 0; seed < seeds && !HasFailure(); ++seed) {
    RandomRecords random(seed);
    std::vector<Written> records = random.records();
    ChartInput ordered = chart_input(records);
    for (Source& source : ordered.sources) source.written = today - static_cast<Seconds>(random.below(3));
    ChartInput shuffled = ordered;
    for (std::size_t i = 1; i < records.size(); ++i) {
      const std::size_t other = random.below(i + 1);
      std::swap(records[i], records[other]);
      std::swap(shuffled.sources[i], shuffled.sources[other]);
    }
    shuffled.json_of = [&](std::size_t i) { return records[i].json; };
    const Chart one = chart_of(std::move(ordered)), other = chart_of(std::move(shuffled));
    EXPECT_EQ(all_texts(one), all_texts(other)) << "seed " << seed;
    EXPECT_EQ(one.fates, other.fates) << "seed " << seed;
  }
}

// Returns the generator's substance that an entry names, in words or by code, or -1.
int substance_of(const Entry& entry) {
  const auto has = [&](const char* name, const char* code) { return entry.name == name || entry.name.ends_with(code); };
  return has("Penicillin", " 101") ? 0 : has("Latex", " 102") ? 1 : has("头孢曲松", " 103") ? 2 : -1;
}

TEST(chart_property, a_further_record_removes_no_allergy_unless_it_ends_it) {
  for (unsigned seed = 0; seed < 4 * seeds && !HasFailure(); ++seed) {
    RandomRecords random(seed);
    std::vector<Written> records = random.records();
    const Chart before = chart_from(records);
    records.push_back(random.record());
    const Chart after = chart_from(records);
    const auto shows = [](const Chart& chart, int substance) {
      const auto is_it = [&](std::size_t i) { return substance_of(chart.entries[i]) == substance; };
      return std::ranges::any_of(chart.lines(Section::allergies),
                                 [&](const Line& line) { return is_it(line.entry) || std::ranges::any_of(line.merged, is_it); });
    };
    for (const int substance : {0, 1, 2}) {
      // A retraction needs to name nothing but the resource that it ends.
      const bool is_ended = std::ranges::any_of(std::span(after.entries).subspan(before.entries.size()), [&](const Entry& entry) {
        const bool is_about_it = substance_of(entry) == substance || entry.is_nameless || entry.status == Status::in_error;
        return entry.kind == Kind::allergy && entry.status != Status::current && is_about_it;
      });
      if (!shows(before, substance) || shows(after, substance) || is_ended) continue;
      for (const Written& one : records)
        ADD_FAILURE() << "seed " << seed << ", substance " << substance << ": " << one.hospital << " " << one.json;
    }
  }
}

// Returns "allergies", "medicines" or "problems" for the types of these, and an empty text for any other.
std::string list_of(const std::string& type) {
  if (type == "AllergyIntolerance") return "allergies";
  if (type == "Condition") return "problems";
  return is_among(type, {"MedicationRequest", "MedicationStatement", "MedicationAdministration", "MedicationDispense"}) ? "medicines" : "";
}

using Tally = std::map<std::string, std::map<std::string, int>>;

// Counts the resources of a record by its JSON, and then by their fates in its chart.
void add_to_tally(const std::string& json, Tally& tally) {
  const Value root = Value::parse(json);
  const auto count = [&](const Value& one) {
    ++tally[list_of(one["resourceType"].raw())]["in"];
    for (const Value& inner : one["contained"].list()) ++tally[list_of(inner["resourceType"].raw())]["in"];
  };
  count(root);
  for (const Value& entry : root["entry"].list()) count(entry["resource"]);
  const Chart chart = chart_from({json});
  expect_all_accounted_for(chart);
  const Texts fates{"shown", "merged", "superseded", "entered in error", "outweighed", "not clinical"};
  for (std::size_t i = 0; i < chart.entries.size(); ++i)
    ++tally[list_of(chart.entries[i].type)][fates.at(static_cast<std::size_t>(chart.fates[i]))];
}

TEST(chart_property, a_folder_of_bundles_has_nothing_unaccounted_for) {
  const char* const folder = std::getenv("CADUCEUS_BUNDLES");  // NOLINT(concurrency-mt-unsafe): the test has one thread
  Tally tally;
  for (const auto& file : std::filesystem::recursive_directory_iterator(folder == nullptr ? checkout_path("test/clinical") : folder)) {
    SCOPED_TRACE(file.path().string());
    if (file.path().extension() == ".json") add_to_tally(file_text(file.path()), tally);
  }
  tally.erase("");
  EXPECT_FALSE(tally.empty());
  for (auto& [list, counts] : tally) {
    const int in = counts.extract("in").mapped();
    std::cout << list << ": in " << in;
    for (const auto& [fate, count] : counts) std::cout << ", " << fate << " " << count;
    std::cout << "\n";
    EXPECT_EQ(in, std::accumulate(counts.begin(), counts.end(), 0, [](int sum, const auto& one) { return sum + one.second; })) << list;
    EXPECT_FALSE(counts.contains("not clinical")) << list;
  }
}

}  // namespace
}  // namespace caduceus::clinical
