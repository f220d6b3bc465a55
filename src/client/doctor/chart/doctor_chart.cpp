#include "client/doctor/chart/doctor_chart.h"

#include <malloc.h>

#include <future>
#include <set>
#include <thread>

#include "client/directory/standing_text.h"
#include "client/doctor/chart/chart_coverage.h"
#include "client/doctor/chart/chart_refresh.h"
#include "client/doctor/chart/patient_list.h"
#include "client/doctor/delivery/doctor_delivery.h"
#include "client/doctor/import/emr_import.h"
#include "client/doctor/patients/card_input.h"
#include "client/doctor/records/case_lists.h"
#include "client/operation/chart_report.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/form_record.h"
#include "core/clinical/read/mentions.h"
#include "core/clinical/text/rtf.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/doctor/records/chart_looks.h"
#include "core/roles/doctor/records/patient_names.h"
#include "host/formats/current_reading.h"
#include "host/formats/plain_files.h"

namespace caduceus {
namespace {

std::string file_key(const ReadableRecord& record) {
  if (record.file.empty()) return {};
  std::error_code gone;
  return record.file.string() + " " + std::to_string(std::filesystem::last_write_time(record.file, gone).time_since_epoch().count());
}

using ReadEntries = std::vector<std::shared_ptr<const clinical::RecordEntries>>;

bool is_plain_file(const ReadableRecord& record, const clinical::Source& source) {
  std::error_code gone;
  if (source.content != clinical::Content::document || !source.feeds_chart()) return false;
  const std::string type = media_type_of_record(record.file, record.key);
  return formats::may_be_plain_file(type == clinical::rtf_media_type ? "text/plain" : type, std::filesystem::file_size(record.file, gone));
}

// Reads the sources that feed the chart and have no entries yet, on a few threads, as far as their entries can be kept.
void read_missing(const DoctorChart& made, const clinical::ChartInput& input, ReadEntries& all) {
  constexpr std::size_t most_threads = 4, records_for_a_thread = 32;
  std::atomic<std::size_t> next = 0, kept = 0;
  for (const auto& one : all) kept += one ? one->entries.size() : 0;
  const auto work = [&] {
    for (std::size_t i = next++; i < all.size(); i = next++) {
      const bool is_parsed = input.sources[i].is_parsed();
      if (all[i] || (is_parsed ? kept >= DoctorChart::most_kept_entries : !is_plain_file(made.records[i], input.sources[i]))) continue;
      const std::string text = made.json_of(i);
      clinical::RecordEntries read = clinical::record_entries(text, input.language, input.now);
      if (!read.is_fhir && !text.starts_with("PK")) read.mentions_allergy = clinical::letter_mentions_allergy(text);
      all[i] = std::make_shared<const clinical::RecordEntries>(std::move(read));
      kept += all[i]->entries.size();
    }
  };
  const auto threads = std::min<std::size_t>({most_threads, std::thread::hardware_concurrency(), all.size() / records_for_a_thread});
  std::vector<std::future<void>> others;
  while (others.size() + 1 < threads) others.push_back(std::async(std::launch::async, work));
  work();
  for (std::future<void>& one : others) one.get();
}

HospitalNames hospital_names(const DoctorSession& session) {
  return [&session](const Identity& hospital) { return session.display_name(hospital); };
}

void say_news(const DoctorSession& session, const clinical::ChartPresenter& presenter, const std::vector<std::string>& records,
              Report& report) {
  if (records.empty()) return;
  const std::set<std::string> names(records.begin(), records.end());
  const clinical::Chart& chart = presenter.chart();
  report.say(session.say("Records that are new or changed since you last looked: {0}."_t, {std::to_string(names.size())}));
  for (const std::vector<clinical::Line>& section : chart.sections) {
    for (const clinical::Line& line : section) {
      if (line.is_on_summary && names.contains(chart.sources[chart.entries[line.entry].source].name))
        report.say("  " + one_line(presenter.shown(line).text));
    }
  }
}

// The doctor has read these records, and may have acted on them.
void say_withdrawals(const DoctorChart& chart, const roles::agent::ChartLook& look, Report& report) {
  const clinical::Formatter format(chart.chart.language);
  for (std::size_t i = 0; i < chart.records.size(); ++i) {
    const ReadableRecord& one = chart.records[i];
    if (one.status != clinical::RecordStatus::withdrawn || one.file.empty() || !look.is_before(one.change)) continue;
    clinical::Texts names{one.title};
    const auto read = clinical::record_entries(chart.json_of(i), chart.chart.language, chart.chart.now);
    for (const clinical::Entry& entry : read.entries) {
      if (entry.kind <= clinical::Kind::problem) names.push_back(entry.name);
    }
    const std::string status =
        clinical::joined({status_text(format, one.status), withdrawal_reason(one, chart.records, chart.chart.language)}, " ");
    report.say("  " + format.labelled(shown_text(format.list(names), 256), status));
  }
}

void label_unsent(DoctorChart& made, Language language) {
  for (clinical::Entry& entry : made.chart.entries) {
    const ReadableRecord& record = made.records[entry.source];
    if (record.is_own && !record.place) entry.labels.push_back(say(language, "not sent yet: only you see this"_t));
  }
}

// A consent's limits do not apply at a hospital that the emergency has listed.
void view_as_emergency(roles::agent::ChartBasis& basis, const TransactionHash& htxu) {
  basis.emergency = htxu;
  for (auto& [hospital, one] : basis.hospitals) {
    if (!one.is_listed_in_emergency) continue;
    one.cutoff.reset();
    one.topics = 0;
  }
}

// Returns the chart's emergency. Without one in force, and without consent, it returns the newest that has ended early.
std::optional<roles::EmergencyCase> case_of_chart(const roles::WriteSet& view, const Identity& patient,
                                                  const roles::agent::ChartBasis& basis) {
  if (basis.emergency) return view.get(roles::doctor_cases, *basis.emergency);
  const bool has_consent = std::ranges::any_of(basis.hospitals, [](const auto& one) { return one.second.is_granted; });
  if (!basis.lacks_gone || has_consent) return std::nullopt;
  std::optional<roles::EmergencyCase> newest;
  for (roles::EmergencyCase& one : roles::open_cases(view)) {
    if (one.patient == patient && (!newest || newest->terms.ts3 < one.terms.ts3)) newest = std::move(one);
  }
  return newest;
}

clinical::Coverage coverage_with_case(const DoctorSession& session, const Identity& patient, const roles::agent::ChartBasis& basis,
                                      Language language, const HospitalNames& name) {
  clinical::Coverage coverage = coverage_of(basis, language, name, session.now());
  const auto opened = case_of_chart(session.step(), patient, basis);
  if (!opened) return coverage;
  for (HospitalStanding& one : standings_of(session.step(), *opened, language, &session)) {
    const clinical::SourceReason reason = one.finding.reason;
    if (basis.emergency || reason == clinical::SourceReason::emergency_ended || reason == clinical::SourceReason::emergency_barred)
      coverage.findings.push_back(std::move(one.finding));
  }
  return coverage;
}

}  // namespace

clinical::Source source_of(const ReadableRecord& record, bool is_known_as_fhir) {
  const std::string first = record.title.substr(0, record.title.find(' '));
  clinical::Source source = record.source;
  if (is_date(first)) source.date = first;
  if (source.content == clinical::Content::notice) return source;
  if (record.file.empty()) {
    source.content = clinical::Content::not_fetched;
    source.is_letter = !record.is_fhir && source.status == clinical::RecordStatus::current;
  } else if (!is_known_as_fhir && media_type_of_record(record.file, record.key) != "application/fhir+json") {
    source.content = clinical::Content::document;
  }
  return source;
}

std::optional<fhir::TypedRecord> own_typed_record(const ReadableRecord& record) {
  const auto bytes = record.is_own ? read_unchanged(record) : reject(Reject::record_unknown);
  if (!bytes) return std::nullopt;
  std::string resource = clinical::form_resource(as_text(bytes->expose()));
  if (clinical::form_record(resource, hash({as_bytes(resource)})) != as_text(bytes->expose())) return std::nullopt;
  return fhir::read_typed(std::move(resource));
}

// A hospital lists a withdrawal only to those who may read it. A doctor's has the title "withdrawal of 1.2: REASON", in either language.
std::string withdrawal_reason(const ReadableRecord& record, std::span<const ReadableRecord> all, Language language) {
  // A hospital's systems give no reason, and may withdraw far too many records for the search below.
  if (record.origin() != roles::RecordOrigin::doctor) return {};
  const ReadableRecord* last = &record;
  for (std::size_t left = all.size(); left > 0 && last->status == clinical::RecordStatus::withdrawn; --left) {
    const auto next = std::ranges::find_if(all, [&](const ReadableRecord& one) {
      return one.hospital == record.hospital && !one.source.earlier_ids.empty() && one.source.earlier_ids.front() == last->source.id;
    });
    if (next == all.end()) return {};
    last = &*next;
  }
  if (last == &record || last->source.content != clinical::Content::notice || last->is_hidden) return {};
  const std::string_view wide_colon = "：", colon = last->title.find(wide_colon) < last->title.find(": ") ? wide_colon : ": ";
  const std::size_t at = last->title.find(colon);
  if (at == std::string::npos) return {};
  const clinical::Formatter format(language);
  return format.labelled(format.say("Reason"_t), one_line(last->title.substr(at + colon.size())));
}

void return_free_memory(std::size_t records) {
  if (records > roles::agent::largest_page) malloc_trim(0);
}

std::string cache_key(const ReadableRecord& one) {
  const int standing = !one.fetched ? 0 : !one.fetched->on_chain ? 1 : one.fetched->on_chain->is_final ? 2 : 3;
  return one.id + one.name() + one.title + one.source.hospital_name + file_key(one) + std::string(name_of(one.status)) +
         std::to_string(standing) + std::to_string(one.written.value()) + (one.corrected_by ? to_hex(*one.corrected_by) : "") +
         clinical::joined(one.source.keywords, " ") + clinical::joined(one.source.reports, " ") +
         std::to_string(one.source.reports.size()) + std::to_string(one.source.earlier_ids.size()) +
         (one.source.lacks_correction ? "!" : "") + (one.is_hidden ? "-" : "") + (one.hold.is_held() ? to_hex(encode(one.hold)) : "") +
         (one.source.is_unavailable ? "~" : "") + std::to_string(static_cast<int>(one.source.absence)) +
         (one.is_fetchable(roles::agent::FetchCost::look) ? "+" : "") + (one.source.is_unconfirmed ? "?\n" : "\n");
}

std::string DoctorChart::json_of(std::size_t source) const {
  const auto bytes = read_unchanged(records[source]);
  return bytes ? formats::current_reading(std::string(as_text(bytes->expose()))) : std::string();
}

DoctorChart chart_of(std::vector<ReadableRecord> records, Language language, Time now, const ParsedRecords& earlier) {
  DoctorChart made{std::move(records), {}};
  std::set<TransactionHash> unfetched;
  for (const ReadableRecord& one : made.records) {
    if (one.htxm && one.file.empty()) unfetched.insert(*one.htxm);
  }
  clinical::ChartInput input{{}, {}, {}, language, seconds_at(now)};
  std::vector<std::string> keys;
  ReadEntries entries;
  input.sources.reserve(made.records.size());
  for (const ReadableRecord& one : made.records) {
    const std::string& key = keys.emplace_back(std::to_string(static_cast<int>(language)) + file_key(one));
    const bool is_read = earlier.contains(key);
    entries.push_back(is_read ? earlier.at(key) : nullptr);
    input.sources.push_back(source_of(one, is_read && entries.back()->is_fhir));
    if (!one.file.empty() && one.corrected_by && unfetched.contains(*one.corrected_by)) input.sources.back().lacks_correction = true;
  }
  read_missing(made, input, entries);
  for (std::size_t i = 0; i < entries.size(); ++i) {
    constexpr std::size_t ample = 12;  // entries of a result; memory that stays unused costs nothing
    input.expected_entries += entries[i] ? entries[i]->entries.size() : ample;
    if (!entries[i]) continue;
    made.read[keys[i]] = entries[i];
    input.sources[i].mentions_allergy = entries[i]->mentions_allergy;
    clinical::Content& content = input.sources[i].content;
    if (content == clinical::Content::document && entries[i]->is_fhir) content = clinical::Content::fhir;
  }
  input.read = [&](std::size_t source) {
    return entries[source] ? *entries[source] : clinical::record_entries(made.json_of(source), language, seconds_at(now));
  };
  made.chart = clinical::chart_of(std::move(input));
  label_unsent(made, language);
  return made;
}

std::shared_ptr<const DoctorChart> chart_of(DoctorSession& session, const Identity& patient,
                                            const std::optional<TransactionHash>& emergency, std::optional<Language> asked) {
  const Language language = asked.value_or(session.language());
  const auto name_in_language = [&](const Identity& hospital) { return session.directory().names()->display_name(hospital, language); };
  const roles::WriteSet view = session.step();
  const TokenTerms everybody;
  const ReaderTerms terms = ReaderTerms::of(session, everybody);
  auto basis = check_may_read(session) ? roles::agent::chart_basis(view, terms.hospital, patient, terms.now) : roles::agent::ChartBasis{};
  return_free_memory(basis.records.size());
  if (emergency) view_as_emergency(basis, *emergency);
  std::vector<ReadableRecord> records = readable_records(view, terms, basis);
  if (std::ranges::any_of(records, &ReadableRecord::is_urgently_missing)) basis.waiting.is_urgent = true;
  clinical::Coverage coverage = coverage_with_case(session, patient, basis, language, name_in_language);
  std::string key =
      std::to_string(static_cast<int>(language)) + " " + std::to_string(basis.version) + (basis.waiting.is_urgent ? "!" : " ");
  if (const auto label = view.get(roles::patient_labels, patient); label && !label->is_from_records) key += label->name.value;
  std::map<Identity, std::string> names;
  for (ReadableRecord& one : records) {
    std::string& name = names[one.hospital];
    if (name.empty()) name = name_in_language(one.hospital);
    one.source.hospital_name = name;
    key += cache_key(one);
  }
  for (const auto& [policy, tags] : basis.outdated_tags) key += to_hex(policy);
  for (const roles::agent::StoppedEntry& one : basis.stopped) key += to_hex(encode(one));
  for (const auto& [hospital, note] : basis.notes) key += to_hex(encode(std::pair(note, basis.suspended.contains(hospital))));
  key = to_hex(sha256(as_bytes(key)));
  const std::string entries_key = key;
  key += coverage.key();
  return session.charts.get(to_string(patient), std::move(key), records.size(), terms.now, [&](std::shared_ptr<DoctorChart> earlier) {
    DoctorChart made;
    // A hospital's time moves every minute, which is no reason to merge all entries again.
    if (earlier.use_count() == 1 && earlier->entries_key == entries_key) {
      made = std::move(*earlier);
    } else {
      const ParsedRecords parsed = earlier ? earlier->read : ParsedRecords();
      earlier.reset();
      return_free_memory(records.size());
      made = chart_of(std::move(records), language, terms.now, parsed);
      label_entries(made.chart, basis);
      for (const auto& [hospital, note] : basis.notes) add_register_note(made.chart, hospital, name_in_language(hospital), note);
      label_by_chart(session, patient, made.chart);
      if (made.chart.patient.names.empty()) name_as_listed(session.step(), patient, made.chart.patient);
    }
    made.chart.coverage = std::move(coverage);
    add_hold_notes(made.chart, basis);
    made.entries_key = entries_key;
    basis.records = std::vector<roles::agent::ReadableRow>();
    made.basis = std::move(basis);
    made.patient = patient;
    return std::make_shared<DoctorChart>(std::move(made));
  });
}

void ChartScopeInput::declare(const Command& command) {
  patient.declare(command);
  command.add_option("--case", of_case, "Instead of a patient: the id from caduceus doctor emergency open"_t);
  OfflineInput::declare(command);
}

Result<std::shared_ptr<const DoctorChart>> ChartScopeInput::read(DoctorSession& session, Report& report) const {
  if (of_case.empty() && patient.card.empty() && patient.known.empty())
    return failure("specify the patient: --known, --patient or --case"_t);
  std::optional<roles::EmergencyCase> opened;
  if (!of_case.empty()) {
    TRY(opened, case_named(session, of_case));
  }
  TRY(const Identity whose, opened ? Result<Identity>(opened->patient) : patient.read_identity(session));
  if (!is_offline) refresh_to_show(session, whose, report.troubles);
  TRY_VOID(check_may_read(session));
  if (!opened) TRY_VOID(patient.check_known(session, whose));
  return chart_of(session, whose, opened ? std::optional(opened->htxu()) : std::nullopt);
}

DoctorSummary add_chart(const DoctorSession& session, const DoctorChart& chart, Report& report, ChartExtent extent) {
  const clinical::ChartPresenter presenter(chart.chart);
  DoctorSummary summary{chart_summary(presenter, extent)};
  for (const clinical::Source& one : chart.chart.sources) {
    if (one.feeds_chart() && one.content == clinical::Content::fhir) ++summary.read;
    if (one.feeds_chart() && one.content == clinical::Content::fhir && one.is_own) ++summary.own;
    if (one.is_left_out() && one.content != clinical::Content::not_fetched) ++summary.other;
  }
  for (const auto& [hospital, one] : chart.basis.hospitals) {
    summary.hospitals.push_back({hospital.name.value, one.has_answered() ? std::optional(one.as_of) : std::nullopt,
                                 one.is_behind || one.lacks_grant, followed_topics(one.topics), one.cutoff});
  }
  summary.following = following_in_words(chart.basis, chart.chart.language, hospital_names(session));
  summary.waiting = chart.basis.waiting.records;
  summary.version = chart.basis.version;
  const auto look = session.step().get(roles::agent::chart_looks, chart.patient).value_or(roles::agent::ChartLook{});
  for (const ReadableRecord& one : chart.records) {
    if (one.source.content == clinical::Content::notice) continue;
    if (!one.source.earlier_ids.empty()) summary.corrections.push_back(one.name());
    if (one.is_fetchable(roles::agent::FetchCost::look)) ++summary.retrievable;
    const bool is_replaced = one.status == clinical::RecordStatus::corrected && !one.source.lacks_correction;
    if (look.is_before(one.change) && !is_replaced && !one.is_own) summary.new_records.push_back(one.name());
  }
  say_chart(presenter, report, extent);
  say_news(session, presenter, summary.new_records, report);
  say_withdrawals(chart, look, report);
  return summary;
}

}  // namespace caduceus
