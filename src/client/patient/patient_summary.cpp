#include "client/patient/patient_summary.h"

#include <nlohmann/json.hpp>

#include "client/patient/own_records.h"
#include "client/patient/patient_operations.h"
#include "client/patient/patient_sync.h"
#include "core/base/shown_text.h"
#include "core/roles/patient/patient_index.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;
using nlohmann::json;

struct SummaryInput : ListInput {
  std::filesystem::path ips;

  void declare(const Command& command) {
    ListInput::declare(command);
    command.add_option("--ips", ips, "also write it to a new file for other hospitals, in any country: IPS, as FHIR R4").makes_file();
  }
};

// Null of what is no FHIR, or is too long to lie in the wallet.
json bundle_in(const roles::WriteSet& step, const pat::HeldRecord& record) {
  if (!record.notice.media_type.value.starts_with("application/fhir+json")) return nullptr;
  const auto bytes = step.get(pat::record_bytes, record.htxm());
  json parsed = bytes ? json::parse(as_text(bytes->value), nullptr, false) : json();
  const bool is_bundle = parsed.is_object() && parsed.value("resourceType", json()) == "Bundle";
  return is_bundle ? std::move(parsed) : json();
}

json to_json(const std::vector<SummaryEntry>& entries) {
  json all = json::array();
  for (const SummaryEntry& one : entries) all.push_back({{"text", one.text}, {"date", one.date}, {"record", one.record}});
  return all;
}

void say_list(const Wallet& wallet, Phrase title, const std::vector<SummaryEntry>& entries, Report& report) {
  report.say(wallet.say(title));
  std::vector<std::vector<std::string>> rows;
  rows.reserve(entries.size());
  for (const SummaryEntry& one : entries) rows.push_back({"", one_line(one.date.substr(0, 10)), one.record, one_line(one.text)});
  if (rows.empty()) rows.push_back({"", wallet.say(Phrase::none_found)});
  report.say_in_columns(rows);
}

Result<Report> summary(Wallet& wallet, const SummaryInput& input) {
  const Freshness freshness = look_first(wallet, input.is_offline);
  const roles::WriteSet step = wallet.step();
  const PatientSummary found = summary_of(step);
  Report report{{"allergies", "", to_json(found.allergies)},         {"medicines", "", to_json(found.medicines)},
                {"problems", "", to_json(found.problems)},           {"left_out", "", to_json(found.left_out)},
                {"immunizations", "", to_json(found.immunizations)}, {"results", "", to_json(found.results)},
                {"procedures", "", to_json(found.procedures)}};
  say_list(wallet, Phrase::allergies, found.allergies, report);
  say_list(wallet, Phrase::medicines, found.medicines, report);
  say_list(wallet, Phrase::problems, found.problems, report);
  if (!found.immunizations.empty()) say_list(wallet, Phrase::immunizations, found.immunizations, report);
  if (!found.results.empty()) say_list(wallet, Phrase::results, found.results, report);
  if (!found.procedures.empty()) say_list(wallet, Phrase::procedures, found.procedures, report);
  if (!found.left_out.empty()) report.say(wallet.say(Phrase::summary_leaves_out, {std::to_string(found.left_out.size())}));
  if (!pat::vault_of(step)) report.say(wallet.say(Phrase::warns_no_index));
  if (!input.ips.empty()) TRY_VOID(write_document(wallet, step, found, input.ips, report));
  add_freshness(wallet, freshness, report);
  return report;
}

}  // namespace

PatientSummary summary_of(const roles::WriteSet& step) {
  const Corrections corrections = corrections_of(step);
  std::vector<pat::HeldRecord> records = pat::records_of(step);
  std::erase_if(records, [&](const pat::HeldRecord& one) { return one.erased || corrections.contains(one.htxm()); });
  put_newest_first(records);

  PatientSummary summary;
  summary.lines = fhir::summary_of(records.size(), [&](std::size_t i) {
    json bundle = bundle_in(step, records[i]);
    const pat::HeldRecord& record = records[i];
    if (bundle.is_null()) {
      summary.left_out.push_back({title_after_day(record.notice), day_of(record.notice), to_string(record.name())});
    }
    return bundle;
  });
  const auto entries_of = [&](const std::vector<fhir::SummaryLine>& lines) {
    std::vector<SummaryEntry> entries;
    for (const fhir::SummaryLine& line : lines) {
      const pat::HeldRecord& record = records[line.source];
      entries.push_back({with_value(line), line.date.empty() ? day_of(record.notice) : line.date, to_string(record.name())});
    }
    return entries;
  };
  summary.allergies = entries_of(summary.lines.allergies);
  summary.medicines = entries_of(summary.lines.medicines);
  summary.problems = entries_of(summary.lines.problems);
  summary.immunizations = entries_of(summary.lines.immunizations);
  summary.results = entries_of(summary.lines.results);
  summary.procedures = entries_of(summary.lines.procedures);
  summary.records = std::move(records);
  return summary;
}

void add_summary(std::vector<Operation<Wallet>>& table) {
  table.push_back(operation("summary", "allergies, medicines and problems, as a doctor sees them in an emergency",
                            "patient summary --dir pat-a", summary));
}

}  // namespace caduceus
