// Shows programs and people the records that were fetched, their summary, and those that are missing.
#include <map>
#include <nlohmann/json.hpp>

#include "client/doctor/fetched_records.h"
#include "core/base/shown_text.h"
#include "host/fhir/bundle.h"
#include "host/store/durable_file.h"

namespace caduceus {
namespace {

// Null of a file that is no FHIR.
nlohmann::json bundle_in(const FetchedRecord& record) {
  if (record.path.extension() != ".json") return nullptr;
  const auto bytes = read_whole(record.path, fhir::most_bundle_size);
  if (!bytes) return nullptr;
  nlohmann::json json = nlohmann::json::parse(bytes->expose().begin(), bytes->expose().end(), nullptr, false);
  const bool is_bundle = json.is_object() && json.value("resourceType", nlohmann::json()) == "Bundle";
  return is_bundle ? std::move(json) : nlohmann::json();
}

// "h2:1.1"
std::string source_name(const FetchedRecord& record) { return record.hospital.name.value + ":" + to_text(record.file.place); }

}  // namespace

nlohmann::json to_json(const std::vector<FetchedRecord>& records) {
  nlohmann::json all = nlohmann::json::array();
  for (const FetchedRecord& record : records) {
    nlohmann::json row{{"place", to_text(record.file.place)},
                       {"hospital", record.hospital.name.value},
                       {"htxm", to_hex(record.file.htxm)},
                       {"title", record.title},
                       {"file", record.path.string()},
                       {"verified", record.is_verified()},
                       {"height", nullptr},
                       {"state", "not on chain"},
                       {"doctor", nullptr}};
    if (const auto& chain = record.file.on_chain) {
      row["height"] = chain->height.value();
      row["state"] = chain->is_final ? "anchored" : "in a block";
      row["doctor"] = to_string(chain->doctor);
    }
    all.push_back(std::move(row));
  }
  return all;
}

nlohmann::json to_json(const std::vector<MissingRecord>& missing) {
  nlohmann::json all = nlohmann::json::array();
  for (const MissingRecord& one : missing) {
    all.push_back({{"hospital", one.hospital.name.value},
                   {"place", to_text(one.place)},
                   {"title", one.title},
                   {"why", one.why},
                   {"reason", one.reason}});
  }
  return all;
}

void add_records(const DoctorSession& session, const std::vector<FetchedRecord>& records, Report& report) {
  for (const FetchedRecord& record : records) {
    const auto& chain = record.file.on_chain;
    const Phrase state = !chain ? Phrase::not_on_chain : chain->is_final ? Phrase::anchored : Phrase::in_a_block;
    report.say(record.hospital.name.value + " " + to_text(record.file.place) + "  " + one_line(record.title))
        .say("    " + record.path.string())
        .say("    " + session.say(state));
  }
}

std::string what_is_missing(const DoctorSession& session, const std::vector<MissingRecord>& missing) {
  if (missing.empty()) return "";
  // One reason may be that of many records.
  std::vector<std::pair<std::string, std::string>> by_reason;
  for (const MissingRecord& one : missing) {
    auto found = std::ranges::find(by_reason, one.why, &std::pair<std::string, std::string>::first);
    if (found == by_reason.end()) found = by_reason.insert(by_reason.end(), {one.why, {}});
    found->second += "\n    " + one.hospital.name.value + ":" + to_text(one.place) + "  " + one_line(one.title);
  }
  std::string all;
  for (const auto& [why, records] : by_reason) all.append("\n  ").append(why).append(records);
  return session.say(Phrase::not_received, {std::to_string(missing.size()), all});
}

EmergencySummary summary_of(const std::vector<FetchedRecord>& records) {
  EmergencySummary summary{records, {}};
  summary.lines = fhir::summary_of(records.size(), [&](std::size_t i) {
    nlohmann::json bundle = bundle_in(records[i]);
    ++(bundle.is_null() ? summary.other : summary.read);
    return bundle;
  });
  return summary;
}

nlohmann::json to_json(const EmergencySummary& summary) {
  const auto list = [&](const std::vector<fhir::SummaryLine>& lines) {
    nlohmann::json all = nlohmann::json::array();
    for (const fhir::SummaryLine& line : lines) {
      const FetchedRecord& record = summary.records[line.source];
      all.push_back({{"text", line.text},
                     {"date", line.date},
                     {"hospital", record.hospital.name.value},
                     {"place", to_text(record.file.place)},
                     {"record", source_name(record)},
                     {"title", record.title}});
    }
    return all;
  };
  return {{"allergies", list(summary.lines.allergies)},
          {"medicines", list(summary.lines.medicines)},
          {"problems", list(summary.lines.problems)},
          {"read", summary.read},
          {"other", summary.other}};
}

void add_summary(const DoctorSession& session, const EmergencySummary& summary, Report& report) {
  const auto add = [&](Phrase title, const std::vector<fhir::SummaryLine>& lines) {
    report.say(session.say(title));
    std::vector<std::vector<std::string>> rows;
    rows.reserve(lines.size());
    for (const fhir::SummaryLine& line : lines) {
      rows.push_back({"", one_line(line.date.substr(0, 10)), source_name(summary.records[line.source]), one_line(line.text)});
    }
    report.say_in_columns(rows);
    if (lines.empty()) report.say("  " + session.say(Phrase::none_found));
  };
  add(Phrase::allergies, summary.lines.allergies);
  add(Phrase::medicines, summary.lines.medicines);
  add(Phrase::problems, summary.lines.problems);
  report.say(session.say(Phrase::summed_up, {std::to_string(summary.read), std::to_string(summary.other)}));
  report.say("");
}

}  // namespace caduceus
