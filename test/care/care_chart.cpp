// Prints the chart that a doctor gets of files that several hospitals have stored (docs/reference/testing.md, "Years of care").
// `caduceus emr chart` cannot do that, because it knows neither a file's hospital nor the time of its arrival.
//   care_chart FILE HOSPITAL ARRIVAL [FILE HOSPITAL ARRIVAL]…
// With `--secret JSON` before the files, it prints instead what the judge says of each record (secrets.ts).
#include <algorithm>
#include <ctime>
#include <iostream>
#include <span>

#include "client/operation/chart_report.h"
#include "core/clinical/read/mentions.h"
#include "core/clinical/select/chart_facts.h"
#include "host/formats/any_file.h"

namespace caduceus {
namespace {

struct Stored {
  clinical::ChartInput input{};  // Each file is a batch.
  std::vector<std::string> records{};
};

std::optional<Stored> stored_files(std::span<char*> args) {
  Stored all;
  all.input.now = std::time(nullptr);
  for (std::uint64_t batch = 1; args.size() >= 3; args = args.subspan(3), ++batch) {
    const std::string file = args[0], hospital = args[1];
    const auto arrival = clinical::seconds_of(args[2]);
    const auto reading = formats::read_any(formats::FileGroup{std::filesystem::path(file)});
    if (!arrival || !reading || !reading->imported.refused.empty() || reading->unread > 0) {
      std::cerr << file << " was not read whole\n";
      return std::nullopt;
    }
    for (const fhir::Emr& record : reading->imported.records) {
      all.records.emplace_back(as_text(std::get<Bytes>(record.content)));
      const std::string name = file + ":" + std::to_string(all.records.size());
      all.input.sources.push_back(
          {name, hospital, record.title, record.date.substr(0, 10), std::min(*arrival, all.input.now), batch << 32U | all.records.size()});
      all.input.sources.back().id = name;
    }
  }
  return all;
}

clinical::Chart chart_of_stored(const Stored& stored) {
  clinical::ChartInput input = stored.input;
  input.json_of = [&](std::size_t i) { return stored.records[i]; };
  return clinical::chart_of(std::move(input));
}

// Adds the verdicts by the records' names.
void add_verdicts(nlohmann::json& to, const std::vector<clinical::JudgedRecord>& records, const std::vector<std::string>& names,
                  clinical::JudgeOptions options) {
  const clinical::DisclosureJudge judge(records, options);
  for (std::size_t i = 0; i < records.size(); ++i) {
    const clinical::Disclosure& one = judge.verdict(i);
    clinical::Texts hidden;
    for (const clinical::HiddenName& name : one.names) hidden.push_back(name.name.value);
    if (one.updates) hidden.push_back("it updates " + names[*one.updates]);
    const char* const verdict = one.is_withheld ? "withheld" : one.is_repeat ? "repeat" : one.is_for_safety ? "for safety" : "passes";
    to[names[i]] = {{"verdict", verdict}, {"names", hidden}};
  }
}

// Judges one hospital's records in the order of their arrival, by the facts that the hospital finds.
void judge_at_hospital(const Stored& stored, const std::string& hospital, const clinical::Standings& standings, nlohmann::json& printed) {
  std::vector<std::size_t> own;
  std::vector<clinical::AnalysedRecord> analysed;
  for (std::size_t i = 0; i < stored.records.size(); ++i) {
    const clinical::Source& source = stored.input.sources[i];
    if (source.hospital != hospital) continue;
    own.push_back(i);
    analysed.push_back({source, static_cast<std::uint32_t>(source.sequence >> 32U)});
  }
  clinical::FactFinder finder(std::move(analysed), stored.input.now);
  while (!finder.is_done()) CHECK(finder.advance([&](std::size_t i) { return SecretBytes(as_bytes(stored.records[own[i]])); }).has_value());
  std::vector<clinical::JudgedRecord> records;
  std::vector<std::string> names;
  for (const clinical::AnalysedRecord& one : finder.records()) {
    records.push_back({&*one.facts, one.source.sequence, one.batch});
    names.push_back(one.source.name);
  }
  add_verdicts(printed["hospital, nothing withheld"], records, names, {});
  for (std::size_t i = 0; i < own.size(); ++i) {
    if (standings.contains(own[i])) records[i].standing = clinical::Standing::withheld;
  }
  add_verdicts(printed["hospital"], records, names, {});
  add_verdicts(printed["hospital, older terms"], records, names, {clinical::JudgedFor::older_consent});
  add_verdicts(printed["hospital, emergency"], records, names, {clinical::JudgedFor::emergency});
}

// The patient withholds those records of the given files that have one of the words.
nlohmann::json judged_records(const Stored& stored, const nlohmann::json& secret) {
  nlohmann::json printed{{"related", nlohmann::json::array()}};
  clinical::Chart chart = chart_of_stored(stored);
  clinical::Standings standings;
  std::vector<std::string> names;
  std::set<std::string> hospitals;
  for (std::size_t i = 0; i < stored.records.size(); ++i) {
    clinical::Source& source = chart.sources[i];
    const clinical::Resources resources(stored.records[i]);
    for (const clinical::Entry& entry : entries_of(resources, clinical::Formatter(chart.language), chart.now))
      source.letters += attached_text(entry);
    std::string text = stored.records[i] + source.letters;
    if (const auto original = clinical::original_in(stored.records[i])) text += as_text(original->bytes);
    text = clinical::lower_case(std::move(text));
    const auto is_in_text = [&](const nlohmann::json& word) { return text.find(word.get<std::string>()) != std::string::npos; };
    const auto is_its_file = [&](const nlohmann::json& file) { return source.name.starts_with(file.get<std::string>() + ":"); };
    if (std::any_of(secret["words"].begin(), secret["words"].end(), is_in_text)) {
      printed["related"].push_back(source.name);
      if (std::any_of(secret["files"].begin(), secret["files"].end(), is_its_file)) standings[i] = clinical::Standing::withheld;
    }
    names.push_back(source.name);
    hospitals.insert(source.hospital);
  }
  nlohmann::json& judges = printed["judges"];
  const clinical::ChartFacts facts(chart);
  add_verdicts(judges["app, nothing withheld"], facts.judged({}), names, {.looks_back = true});
  add_verdicts(judges["app"], facts.judged(standings), names, {.looks_back = true});
  add_verdicts(judges["app, emergency"], facts.judged(standings), names, {.purpose = clinical::JudgedFor::emergency, .looks_back = true});
  for (const std::string& hospital : hospitals) judge_at_hospital(stored, hospital, standings, judges);
  return printed;
}

int print_year(std::span<char*> args) {
  const bool has_secret = args.size() >= 2 && std::string_view(args[0]) == "--secret";
  const auto stored = stored_files(args.subspan(has_secret ? 2 : 0));
  if (!stored) return 1;
  if (has_secret) {
    std::cout << judged_records(*stored, nlohmann::json::parse(args[1])).dump(-1, ' ', false, nlohmann::json::error_handler_t::replace)
              << "\n";
    return 0;
  }
  const clinical::Chart chart = chart_of_stored(*stored);
  std::cout << nlohmann::json{{"summary", output_json(chart_summary(clinical::ChartPresenter(chart)))}} << "\n";
  return 0;
}

}  // namespace
}  // namespace caduceus

// NOLINTNEXTLINE(bugprone-exception-escape): an exception fails the test, as it should
int main(int count, char** args) { return caduceus::print_year(std::span(args, static_cast<std::size_t>(count)).subspan(1)); }
