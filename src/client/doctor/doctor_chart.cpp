// caduceus doctor chart, show: what the doctor holds of a patient, and one record as it was written.
#include "client/doctor/doctor_chart.h"

#include <future>
#include <set>
#include <thread>

#include "client/doctor/card_input.h"
#include "client/doctor/case_lists.h"
#include "client/doctor/consent_cutoff.h"
#include "client/doctor/departed_records.h"
#include "client/doctor/doctor_delivery.h"
#include "client/doctor/doctor_operations.h"
#include "client/doctor/doctor_patients.h"
#include "client/doctor/doctor_reading.h"
#include "client/doctor/emr_import.h"
#include "client/doctor/ended_rights.h"
#include "client/doctor/record_statuses.h"
#include "client/operation/chart_report.h"
#include "core/base/shown_text.h"
#include "core/roles/doctor/doctor_rights.h"
#include "core/roles/doctor/doctor_statuses.h"
#include "host/formats/current_reading.h"

namespace caduceus {
namespace {

clinical::Source source_of(const ReadableRecord& record, bool is_known_as_fhir = false) {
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
  source.hospital_name = record.hospital_name;
  source.is_unconfirmed = record.is_unconfirmed;
  source.is_own = record.is_own;
  source.origin = record.origin();
  if (record.is_withdrawal) {
    source.content = clinical::Content::notice;
  } else if (record.file.empty()) {
    source.content = clinical::Content::not_fetched;
  } else if (!is_known_as_fhir && media_type_of_record(record.file, record.key) != "application/fhir+json") {
    source.content = clinical::Content::document;
  }
  return source;
}

void add_case_entries(std::vector<ReadableRecord>& records, const roles::WriteSet& view, const roles::EmergencyCase& opened) {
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
    record.is_unconfirmed = view.get(roles::unconfirmed_records, {entry->hospital, entry->htxm}).has_value();
    for (std::size_t i = 1; i < entry->keywords.items.size(); ++i) record.keywords.push_back(entry->keywords.items[i].value);
    if (const auto known = view.get(roles::known_statuses, {entry->hospital, entry->htxm}); known && has_ended(known->status.state)) {
      record.status = chart_status(known->status.state);
      record.corrected_by = known->status.corrected_by;
    }
  }
}

std::vector<clinical::Coverage> emergency_coverage(std::span<const ReadableRecord> records, const roles::EmergencyCase& opened,
                                                   Language language, const Session* names = nullptr) {
  std::set<Identity> listed;
  if (opened.hospitals.value) {
    for (const roles::CaseHospital& one : opened.hospitals.value->items) {
      if (one.state == roles::ListState::answered) listed.insert(one.hospital);
    }
  }
  std::vector<clinical::Coverage> all;
  if (auto cutoff = consent_cutoff(records, language, listed)) all.push_back(*std::move(cutoff));
  for (const HospitalStanding& one : standings_of(opened, language, names)) all.push_back(one.coverage);
  return all;
}

std::string file_key(const ReadableRecord& record) {
  std::error_code gone;
  return record.file.string() + " " + std::to_string(std::filesystem::last_write_time(record.file, gone).time_since_epoch().count());
}

using ReadEntries = std::vector<std::shared_ptr<const clinical::RecordEntries>>;

// Reads the sources that feed the chart and have no entries yet, on a few threads.
void read_missing(const DoctorChart& made, const clinical::ChartInput& input, ReadEntries& all) {
  constexpr std::size_t most_threads = 4, records_for_a_thread = 32;
  std::atomic<std::size_t> next = 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < all.size(); i = next++) {
      if (all[i] || !input.sources[i].is_parsed()) continue;
      all[i] = std::make_shared<const clinical::RecordEntries>(clinical::record_entries(made.json_of(i), input.language, input.now));
    }
  };
  const auto threads = std::min<std::size_t>({most_threads, std::thread::hardware_concurrency(), all.size() / records_for_a_thread});
  std::vector<std::future<void>> others;
  while (others.size() + 1 < threads) others.push_back(std::async(std::launch::async, work));
  work();
  for (std::future<void>& one : others) one.get();
}

std::shared_ptr<const DoctorChart> cached_chart(DoctorSession& session, const Identity& patient, const std::string& scope,
                                                std::vector<ReadableRecord> records, std::vector<clinical::Coverage> coverage) {
  const Language language = session.language();
  std::string key = std::to_string(static_cast<int>(language));
  std::map<Identity, std::string> names;
  for (ReadableRecord& one : records) {
    std::string& name = names[one.hospital];
    if (name.empty()) name = session.display_name(one.hospital);
    one.hospital_name = name;
    key += cache_key(one);
  }
  for (const clinical::Coverage& one : coverage) key += one.text;
  return session.charts.get(scope, std::move(key), session.now(), [&](const DoctorChart* earlier) {
    DoctorChart made = chart_of(std::move(records), language, session.now(), std::move(coverage), earlier);
    label_by_chart(session, patient, made.chart);
    return made;
  });
}

struct ChartOfInput : ChartScopeInput {
  bool is_brief = false;

  void declare(const Command& command) {
    ChartScopeInput::declare(command);
    command.add_flag("--brief", is_brief, "Show only current entries, without the history or the list of records");
  }
};
struct ShowRecordInput : OfflineInput {
  CardInput patient;
  std::string record;

  void declare(const Command& command) {
    patient.declare(command);
    command.add_option("--record", record, "The record number, such as h2:1.2").required();
    OfflineInput::declare(command);
  }
};

struct HeldChart {
  DoctorSummary summary;
  std::vector<FetchedRow> records;
  CADUCEUS_KEYS(HeldChart, summary, records);
};

Result<Reported<HeldChart>> show_chart(DoctorSession& session, const ChartOfInput& input) {
  Reported<HeldChart> report;
  TRY(const auto chart, input.read(session, report));
  std::vector<FetchedRecord> fetched;
  for (const ReadableRecord& one : chart->records) {
    if (one.fetched && !input.is_brief) fetched.push_back({one.hospital, one.title, one.file, *one.fetched});
  }
  report.output = {add_chart(*chart, report, input.is_brief ? ChartExtent::brief : ChartExtent::whole),
                   received_rows(session, fetched, {}).records};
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
  const clinical::Resources record(formats::current_reading(std::string(as_text(bytes->expose()))));
  if (!record.is_fhir()) return session.fail(Phrase::chart_no_fhir, {found.front().name()});
  auto report = record_report(record, source_of(found.front()), chart_of(session, patient)->chart);
  report.troubles = troubles;
  return report;
}

}  // namespace

std::string cache_key(const ReadableRecord& one) {
  const int standing = !one.fetched ? 0 : !one.fetched->on_chain ? 1 : one.fetched->on_chain->is_final ? 2 : 3;
  return one.name() + one.title + one.hospital_name + file_key(one) + std::string(name_of(one.status)) + std::to_string(standing) +
         std::to_string(one.written.value()) + (one.corrected_by ? to_hex(*one.corrected_by) : "") + clinical::joined(one.keywords, " ") +
         (one.is_unconfirmed ? "?\n" : "\n");
}

std::vector<clinical::Coverage> consent_coverage(std::span<const ReadableRecord> records, Language language) {
  std::vector<clinical::Coverage> all;
  if (auto cutoff = consent_cutoff(records, language)) all.push_back(*std::move(cutoff));
  all.push_back({say(language, Phrase::chart_by_consent), false});
  return all;
}

std::string DoctorChart::json_of(std::size_t source) const {
  const auto bytes = read_unchanged(records[source]);
  return bytes ? formats::current_reading(std::string(as_text(bytes->expose()))) : std::string();
}

DoctorChart chart_of(std::vector<ReadableRecord> records, Language language, Time now, std::vector<clinical::Coverage> coverage,
                     const DoctorChart* earlier) {
  DoctorChart made{std::move(records), {}};
  std::set<TransactionHash> held;
  std::size_t unverified = 0;
  for (const ReadableRecord& one : made.records) {
    if (one.htxm) held.insert(*one.htxm);
    if (one.fetched && !(one.fetched->on_chain && one.fetched->on_chain->is_final)) ++unverified;
  }
  if (unverified > 0) coverage.push_back({say(language, Phrase::chart_unverified, {std::to_string(unverified)}), false});
  clinical::ChartInput input{{}, {}, std::move(coverage), language, seconds_at(now)};
  std::vector<std::string> keys;
  ReadEntries entries;
  for (const ReadableRecord& one : made.records) {
    const std::string& key = keys.emplace_back(file_key(one));
    const bool is_read = earlier != nullptr && earlier->chart.language == language && earlier->read.contains(key);
    entries.push_back(is_read ? earlier->read.at(key) : nullptr);
    input.sources.push_back(source_of(one, is_read));
    input.sources.back().lacks_correction = one.corrected_by && !held.contains(*one.corrected_by);
  }
  read_missing(made, input, entries);
  input.read = [&](std::size_t source) { return *(made.read[keys[source]] = entries[source]); };
  made.chart = clinical::chart_of(std::move(input));
  for (clinical::Entry& entry : made.chart.entries) {
    const ReadableRecord& record = made.records[entry.source];
    if (record.is_own && !record.place) entry.labels.push_back(say(language, Phrase::chart_not_sent));
  }
  return made;
}

std::shared_ptr<const DoctorChart> chart_of(DoctorSession& session, const Identity& patient) {
  std::vector<ReadableRecord> records = readable_records(session, patient);
  auto coverage = consent_coverage(records, session.language());
  warn_of_departed_records(coverage, session.folder(), session.step(), patient, records, session.now(), session.language());
  return cached_chart(session, patient, to_string(patient), std::move(records), std::move(coverage));
}

std::shared_ptr<const DoctorChart> chart_of(DoctorSession& session, const roles::EmergencyCase& opened) {
  std::vector<ReadableRecord> held = readable_records(session, opened.patient);
  auto coverage = emergency_coverage(held, opened, session.language(), &session);
  std::set<std::pair<Identity, RecordPlace>> listed;
  for (const IndexEntry& entry : opened.entries.items) listed.emplace(entry.hospital, entry.place);
  // What an earlier emergency brought may have been excluded since.
  std::erase_if(held, [&](const ReadableRecord& one) {
    const bool is_listed = one.place && listed.contains({one.hospital, *one.place});
    return one.file.empty() || !(is_listed || one.is_own || one.is_granted);
  });
  add_case_entries(held, session.step(), opened);
  return cached_chart(session, opened.patient, to_hex(opened.htxu()), std::move(held), std::move(coverage));
}

DoctorChart chart_of(std::vector<ReadableRecord> records, const roles::WriteSet& view, const roles::EmergencyCase& opened,
                     Language language, Time now) {
  add_case_entries(records, view, opened);
  auto coverage = emergency_coverage(records, opened, language);
  return chart_of(std::move(records), language, now, std::move(coverage));
}

void ChartScopeInput::declare(const Command& command) {
  patient.declare(command);
  command.add_option("--case", of_case, "Instead of a patient: the id from caduceus doctor emergency open");
  OfflineInput::declare(command);
}

Result<std::shared_ptr<const DoctorChart>> ChartScopeInput::read(DoctorSession& session, Report& report) const {
  if (of_case.empty() && patient.card.empty() && patient.known.empty()) return session.fail(Phrase::chart_whose);
  std::optional<roles::EmergencyCase> opened;
  if (!of_case.empty()) {
    TRY(opened, case_named(session, of_case));
  }
  TRY(const Identity whose, opened ? Result<Identity>(opened->patient) : patient.read_identity(session));
  if (!is_offline) report.troubles = refresh_statuses(session, readable_records(session, whose), Time(UINT64_MAX));
  if (!is_offline) check_rights(session, whose, report.troubles);
  TRY_VOID(check_may_read(session));
  return opened ? chart_of(session, *opened) : chart_of(session, whose);
}

DoctorSummary add_chart(const DoctorChart& chart, Report& report, ChartExtent extent) {
  const clinical::ChartPresenter presenter(chart.chart);
  DoctorSummary summary{chart_summary(presenter, extent)};
  for (const clinical::Source& one : chart.chart.sources) {
    if (one.feeds_chart() && one.content == clinical::Content::fhir) ++summary.read;
    if (one.feeds_chart() && one.content == clinical::Content::fhir && one.is_own) ++summary.own;
    if (one.is_left_out() && one.content != clinical::Content::not_fetched) ++summary.other;
  }
  say_chart(presenter, report, extent);
  return summary;
}

void add_charts(std::vector<Operation<DoctorSession>>& table) {
  table.push_back(operation(Effect::reads, "chart",
                            "Summarise a patient's fetched records: alerts, allergies, medicines, problems and results",
                            "doctor chart --dir dr-lee --patient card", show_chart));
  table.push_back(operation(Effect::reads, "show", "Show one FHIR record as readable text, with its status",
                            "doctor show --dir dr-lee --patient card --record h1:1.2", show_record));
}

}  // namespace caduceus
