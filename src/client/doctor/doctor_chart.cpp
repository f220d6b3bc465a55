// caduceus doctor chart, show: what the doctor holds of a patient, and one record as it was written.
#include "client/doctor/doctor_chart.h"

#include <nlohmann/json.hpp>
#include <set>

#include "client/doctor/card_input.h"
#include "client/doctor/case_lists.h"
#include "client/doctor/doctor_delivery.h"
#include "client/doctor/doctor_operations.h"
#include "client/doctor/doctor_reading.h"
#include "client/doctor/emr_import.h"
#include "client/doctor/ended_rights.h"
#include "client/doctor/record_statuses.h"
#include "client/operation/chart_report.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/doctor_rights.h"
#include "core/roles/doctor/doctor_statuses.h"

namespace caduceus {
namespace {

clinical::Source source_of(const ReadableRecord& record) {
  const std::string first = record.title.substr(0, record.title.find(' '));
  const RecordPlace place = record.place.value_or(RecordPlace{UINT32_MAX, 1});
  clinical::Source source{record.name(),
                          record.hospital.name.value,
                          record.title,
                          is_date(first) ? first : "",
                          seconds_at(record.written),
                          std::uint64_t{place.batch} << 32U | place.index};
  source.status = record.status;
  source.id = record.htxm ? to_hex(*record.htxm) : "";
  source.keywords = record.keywords;
  if (record.is_withdrawal) {
    source.content = clinical::Content::notice;
  } else if (record.file.empty()) {
    source.content = clinical::Content::not_fetched;
  } else if (media_type_of_record(record.file, record.key) != "application/fhir+json") {
    source.content = clinical::Content::document;
  }
  return source;
}

struct ChartOfInput : OfflineInput {
  CardInput patient;
  std::string of_case;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_option("--case", of_case, "instead of a patient: an emergency, as emergency open gave it");
    OfflineInput::declare(command);
  }
};
struct ShowRecordInput : OfflineInput {
  CardInput patient;
  std::string record;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_option("--record", record, "which record: h2:1.2").required();
    OfflineInput::declare(command);
  }
};

struct HeldChart {
  DoctorSummary summary;
  std::vector<FetchedRow> records;
  CADUCEUS_KEYS(HeldChart, summary, records);
};

Result<Reported<HeldChart>> show_chart(DoctorSession& session, const ChartOfInput& input) {
  if (input.of_case.empty() && input.patient.card.empty() && input.patient.known.empty()) return session.fail(Phrase::chart_whose);
  std::optional<roles::EmergencyCase> opened;
  if (!input.of_case.empty()) {
    TRY(opened, case_named(session, input.of_case));
  }
  TRY(const Identity patient, opened ? Result<Identity>(opened->patient) : input.patient.read_identity(session));
  Reported<HeldChart> report;
  if (!input.is_offline) report.troubles = refresh_statuses(session, readable_records(session, patient), Time(UINT64_MAX));
  if (!input.is_offline) check_rights(session, patient, report.troubles);
  TRY_VOID(check_may_read(session));
  const DoctorChart chart = opened ? chart_of(session, *opened)
                                   : chart_of(readable_records(session, patient), session.language(), session.now(),
                                              {{session.say(Phrase::chart_by_consent), false}});
  std::vector<FetchedRecord> fetched;
  for (const ReadableRecord& one : chart.records) {
    if (one.fetched) fetched.push_back({one.hospital, one.title, one.file, *one.fetched});
  }
  report.output = {add_chart(chart, report), received_rows(session, fetched, {}).records};
  return report;
}

Result<Reported<ViewedRecord>> show_record(DoctorSession& session, const ShowRecordInput& input) {
  TRY(const Identity patient, input.patient.read_identity(session));
  const auto named = [&] {
    std::vector<ReadableRecord> all = readable_records(session, patient);
    std::erase_if(all, [&](const ReadableRecord& one) { return one.file.empty() || trimmed_id(one.name()) != trimmed_id(input.record); });
    return all;
  };
  std::vector<std::string> troubles = input.is_offline ? std::vector<std::string>() : refresh_statuses(session, named(), Time(UINT64_MAX));
  if (!input.is_offline) check_rights(session, patient, troubles);
  TRY_VOID(check_may_read(session));
  const std::vector<ReadableRecord> found = named();
  if (found.empty()) return session.fail(Phrase::chart_no_record, {one_line(input.record)});
  const auto bytes = read_unchanged(found.front());
  if (!bytes) return session.refused(found.front().file.string(), bytes.error());
  const clinical::Resources record(as_text(bytes->expose()));
  if (!record.is_fhir()) return session.fail(Phrase::chart_no_fhir, {found.front().name()});
  const DoctorChart whole = chart_of(readable_records(session, patient), session.language(), session.now());
  auto report = record_report(record, source_of(found.front()), whole.chart);
  report.troubles = troubles;
  return report;
}

}  // namespace

std::string DoctorChart::json_of(std::size_t source) const {
  const auto bytes = read_unchanged(records[source]);
  return bytes ? std::string(as_text(bytes->expose())) : std::string();
}

DoctorChart chart_of(std::vector<ReadableRecord> records, Language language, Time now, std::vector<clinical::Coverage> coverage) {
  DoctorChart made{std::move(records), {}};
  std::set<TransactionHash> held;
  std::size_t unverified = 0;
  for (const ReadableRecord& one : made.records) {
    if (one.htxm) held.insert(*one.htxm);
    if (one.fetched && !(one.fetched->on_chain && one.fetched->on_chain->is_final)) ++unverified;
  }
  if (unverified > 0) coverage.push_back({say(language, Phrase::chart_unverified, {std::to_string(unverified)}), false});
  clinical::ChartInput input{{}, [&](std::size_t source) { return made.json_of(source); }, std::move(coverage), language, seconds_at(now)};
  for (const ReadableRecord& one : made.records) {
    input.sources.push_back(source_of(one));
    input.sources.back().lacks_correction = one.corrected_by && !held.contains(*one.corrected_by);
  }
  made.chart = clinical::chart_of(std::move(input));
  return made;
}

DoctorChart chart_of(const DoctorSession& session, const roles::EmergencyCase& opened) {
  std::vector<ReadableRecord> held = readable_records(session, opened.patient);
  std::set<std::pair<Identity, RecordPlace>> listed;
  for (const IndexEntry& entry : opened.entries.items) listed.emplace(entry.hospital, entry.place);
  // What an earlier emergency brought may have been excluded since.
  std::erase_if(held, [&](const ReadableRecord& one) {
    const bool is_listed = one.place && listed.contains({one.hospital, *one.place});
    return one.file.empty() || !(is_listed || one.is_own || one.is_granted);
  });
  return chart_of(std::move(held), session.step(), opened, session.language(), session.now());
}

DoctorChart chart_of(std::vector<ReadableRecord> records, const roles::WriteSet& view, const roles::EmergencyCase& opened,
                     Language language, Time now) {
  std::map<std::pair<Identity, RecordPlace>, std::size_t> places;
  for (std::size_t i = 0; i < records.size(); ++i) {
    if (const auto& place = records[i].place) places.emplace(std::pair(records[i].hospital, *place), i);
  }
  for (const IndexEntry* const entry : roles::most_urgent_first(opened)) {
    if (view.get(roles::known_erasures, {entry->hospital, entry->htxm})) continue;
    const auto [found, is_new] = places.emplace(std::pair(entry->hospital, entry->place), records.size());
    ReadableRecord& record = is_new ? records.emplace_back() : records[found->second];
    std::tie(record.patient, record.hospital, record.place, record.htxm) =
        std::tie(opened.patient, entry->hospital, entry->place, entry->htxm);
    record.title = roles::title_of(*entry);
    for (std::size_t i = 1; i < entry->keywords.items.size(); ++i) record.keywords.push_back(entry->keywords.items[i].value);
    if (const auto known = view.get(roles::known_statuses, {entry->hospital, entry->htxm}); known && has_ended(known->status.state)) {
      record.status = chart_status(known->status.state);
      record.corrected_by = known->status.corrected_by;
    }
  }
  std::vector<clinical::Coverage> coverage;
  for (HospitalStanding& one : standings_of(opened, language)) coverage.push_back(std::move(one.coverage));
  return chart_of(std::move(records), language, now, std::move(coverage));
}

DoctorSummary add_chart(const DoctorChart& chart, Report& report) {
  const clinical::ChartPresenter presenter(chart.chart);
  DoctorSummary summary{chart_summary(presenter)};
  for (const clinical::Source& one : chart.chart.sources) {
    if (one.feeds_chart() && one.content == clinical::Content::fhir) ++summary.read;
    if (one.is_left_out() && one.content != clinical::Content::not_fetched) ++summary.other;
  }
  say_chart(presenter, report);
  return summary;
}

void add_charts(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "chart",
                            "sum up the records that you have fetched of a patient: alerts, allergies, medicines, problems, results",
                            "doctor chart --dir dr-lee --patient card", show_chart));
  table.push_back(operation(Effect::reads, "show", "show one FHIR record in words, with its status",
                            "doctor show --dir dr-lee --patient card --record h1:1.2", show_record));
}

}  // namespace caduceus
