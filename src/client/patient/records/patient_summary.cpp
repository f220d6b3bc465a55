#include "client/patient/records/patient_summary.h"

#include <nlohmann/json.hpp>

#include "client/directory/hospital_findings.h"
#include "client/directory/standing_text.h"
#include "client/operation/chart_report.h"
#include "client/patient/records/own_records.h"
#include "client/patient/records/record_pages.h"
#include "client/patient/records/record_readings.h"
#include "client/patient/session/own_entry.h"
#include "client/words/messages.h"
#include "core/base/shown_text.h"
#include "core/clinical/merge/stops.h"
#include "core/clinical/read/mentions.h"
#include "core/clinical/select/ingredients.h"
#include "core/clinical/show/plain_names.h"
#include "core/clinical/text/rtf.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/emergency/patient_index.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/late_records.h"
#include "core/roles/patient/records/lost_records.h"
#include "core/roles/patient/records/patient_history.h"
#include "core/roles/patient/records/record_queue.h"
#include "core/roles/patient/session/own_standings.h"
#include "core/roles/records/desk_notice.h"
#include "core/roles/records/patient_document.h"
#include "core/roles/records/record_origin.h"
#include "host/formats/current_reading.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

bool is_long(const pat::HeldRecord& record) { return record.notice.size > roles::RecordNotice::most_inline; }

void add_wallet_findings(HospitalFindings& at, const roles::WriteSet& step, const Identity& hospital, Language language) {
  using enum clinical::SourceReason;
  if (const std::string titles = damaged_records(step, hospital, language); !titles.empty()) at.add(damaged, {}, titles);
  if (const std::size_t count = pat::count_hidden_records(step, hospital)) at.add(hidden, {}, std::to_string(count));
  at.add_condition(step.get(pat::hospital_conditions, hospital).value_or(roles::HospitalCondition{}));
  const pat::HospitalCursor cursor = pat::cursor_at(step, hospital);
  const bool is_behind = cursor.complete != cursor.asked;
  if (is_unloaded(step, hospital) || (is_behind && cursor.complete == Time(0))) {
    at.add(not_listed);
  } else {
    at.add(is_behind ? not_answering : none, cursor.asked == Time(0) ? std::nullopt : std::optional(cursor.complete));
  }
}

clinical::Coverage coverage_of(const roles::WriteSet& step, Language language, Time now, const Session* names) {
  using enum clinical::SourceReason;
  clinical::Coverage coverage;
  std::vector<clinical::SourceFinding>& all = coverage.findings;
  const auto at = [&](const Identity& hospital) {
    return HospitalFindings(all, hospital, names != nullptr ? names->display_name(hospital) : short_name(hospital), language);
  };
  const pat::LoadingState state = pat::loading_state(step);
  if (state.waiting > 0) all.push_back({.reason = state.lacks_urgent ? urgent_loading : loading, .detail = std::to_string(state.waiting)});
  bool is_loaded = state.waiting == 0;
  for (const Identity& hospital : pat::visited(step)) {
    HospitalFindings findings = at(hospital);
    add_wallet_findings(findings, step, hospital, language);
    is_loaded = is_loaded && !is_unloaded(step, hospital);
    const roles::LostPeriods lost = step.get(pat::hospital_losses, hospital).value_or(roles::LostPeriods{});
    for (const roles::LostPeriod& one : lost.items) at(one.of.value_or(hospital)).add_lost_period(one);
  }
  if (const std::size_t missing = is_loaded ? pat::count_missing_indexed(step) : 0)
    all.push_back({.reason = not_in_wallet, .detail = std::to_string(missing)});
  if (const auto last = outdated_since(step, now)) all.push_back({.reason = not_synced, .time = seconds_at(*last)});
  const pat::EarlierKeys earlier = pat::earlier_keys_of(step);
  for (const Identity& one : earlier.waiting) at(one).add(earlier_keys);
  for (const Identity& one : earlier.unknown) at(one).add(earlier_keys).is_expected = true;
  return coverage;
}

// Returns every code by which ErasedRecord::ends may name an entry.
clinical::Texts erasure_codes_of(const clinical::Chart& chart, const clinical::Entry& entry) {
  const clinical::Source& source = chart.sources[entry.source];
  if (!source.feeds_chart() || entry.is_ended_by_tag) return {};
  clinical::Texts codes = clinical::ending_codes(chart, entry);
  codes.push_back(source.id);
  codes.push_back(source.id + "/" + std::to_string(entry.position));
  if (entry.status > clinical::Status::planned) return codes;
  for (const clinical::Texts& keys : clinical::ingredient_keys(entry)) codes.insert(codes.end(), keys.begin(), keys.end());
  return codes;
}

[[gnu::noinline]] void find_erased_stops(std::span<const std::pair<Identity, roles::ErasedRecord>> stops, PatientSummary& summary) {
  std::set<TransactionHash> in_chart;
  for (const pat::HeldRecord& one : summary.records) in_chart.insert(one.htxm());
  std::map<std::string, std::vector<std::size_t>> by_code;
  for (std::size_t i = 0; i < stops.size(); ++i) {
    // A wallet keeps its copy of a hidden record.
    if (in_chart.contains(stops[i].second.htxm)) continue;
    for (const auto& code : stops[i].second.ends.items) by_code[code.value].push_back(i);
  }
  const clinical::Chart& chart = summary.chart;
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    const clinical::Entry& entry = chart.entries[i];
    const clinical::Seconds since = std::min(chart.time_of(entry), chart.sources[entry.source].written);
    for (const std::string& code : erasure_codes_of(chart, entry)) {
      for (const std::size_t stop : by_code[code]) {
        // A stop says nothing about a later order of its medicine.
        if (!clinical::is_ingredient_key(code) || since <= seconds_at(stops[stop].second.written))
          summary.erased_stops.emplace(i, stops[stop].first);
      }
    }
  }
}

// Marks the entries that a held or erased record corrects or ends. The words are the same whatever keeps that record away.
void warn_of_unseen_updates(const roles::WriteSet& step, PatientSummary& summary) {
  std::set<std::pair<pat::RecordName, std::uint32_t>> outdated;
  step.for_each_under(pat::hold_news, {}, [&](const Identity& hospital, const roles::HoldNews& news) {
    for (const auto& [place, position] : news.outdated.items) outdated.emplace(pat::RecordName{hospital, place}, position);
  });
  if (const auto stops = pat::erased_stops_of(step); !stops.empty()) find_erased_stops(stops, summary);
  clinical::Chart& chart = summary.chart;
  for (const auto& stop : summary.erased_stops) {
    const clinical::Entry& entry = chart.entries[stop.first];
    outdated.emplace(summary.records[entry.source].name(), static_cast<std::uint32_t>(entry.position));
  }
  if (outdated.empty()) return;
  std::set<std::string> names;
  const auto is_marked = [&](std::size_t source, std::size_t position) {
    return chart.sources[source].feeds_chart() && outdated.contains({summary.records[source].name(), static_cast<std::uint32_t>(position)});
  };
  // A letter has no entry that could carry the label.
  for (std::size_t i = 0; i < summary.records.size(); ++i) {
    if (is_marked(i, roles::HoldNews::whole_record) && chart.sources[i].is_left_out()) names.insert(shown_text(chart.sources[i].title, 80));
  }
  for (clinical::Entry& entry : chart.entries) {
    const bool is_whole = is_marked(entry.source, roles::HoldNews::whole_record);
    if (!is_whole && !is_marked(entry.source, entry.position)) continue;
    entry.labels.push_back(say(chart.language, "may no longer be current"_t));
    entry.assessment = clinical::Assessment::doubtful;
    // An IPS then has it only in words, since a program would take the resource without the label.
    if (entry.kind != clinical::Kind::allergy) entry.is_whole_resource = false;
  }
  if (names.empty()) return;
  const Failure warning("This may no longer be current, so ask your doctor before you rely on it: {0}"_t,
                        {clinical::Formatter(chart.language).clauses({names.begin(), names.end()})});
  chart.patient_warnings.push_back(in_words(chart.language, warning));
}

// Hashes all that a chart depends on. Where a record stands on MED and in the index is no part of that.
Bytes32 chart_inputs(const Wallet& wallet, const LongRecords& long_records, const std::set<TransactionHash>& hidden) {
  constexpr std::uint64_t life = 600'000;  // ms
  const roles::WriteSet step = wallet.step();
  Bytes32 all = hash({encode(wall_clock().value() / life), encode(static_cast<Byte>(wallet.language()))});
  const auto add = [&](ByteView first, ByteView second) {
    all = hash({all, first, second});
    return true;
  };
  for (const roles::TableId table :
       {pat::held_standings.id, pat::record_notes.id, pat::hold_news.id, pat::record_losses.id, pat::listed_erasures.id,
        roles::patient_table::record_readings.id, roles::patient_table::held_hospital_names.id})
    step.for_each_bytes(table, {}, {}, add);
  for (const pat::HeldRecord& one : pat::records_of(step)) add(encode(one.name()), encode(one.erased.has_value()));
  add(as_bytes(coverage_of(step, wallet.language(), wall_clock(), &wallet).key()), {});
  for (const auto& [htxm, text] : long_records) add(htxm, as_bytes(text));
  for (const roles::PatientName& one : registered_names(step)) add(encode(one), {});
  for (const TransactionHash& htxm : hidden) add({}, htxm);
  return all;
}

// Records from a doctor's forms have no Patient resource. The register never overrules a record.
void name_from_register(const roles::WriteSet& step, clinical::Person& patient) {
  const std::vector<roles::PatientName> registered = registered_names(step);
  if (registered.empty()) return;
  const clinical::Person known{{registered.front().known_as.value}, registered.front().born.value, {}, {}, {}};
  if (refuses(compare(known, patient, {}))) return;
  if (patient.names.empty()) patient.names = known.names;
  if (patient.birth_date.empty()) patient.birth_date = known.birth_date;
}

}  // namespace

bool is_long_fhir(const pat::HeldRecord& record) { return is_fhir(record) && is_long(record); }

LongRecords fetch_long_records(Wallet& wallet, std::vector<Message>& troubles) {
  finish_loading(wallet, troubles);
  const roles::Revisions revisions = pat::revisions_of(wallet.step());
  LongRecords all;
  for (const pat::HeldRecord& record : pat::records_of(wallet.step())) {
    if (!is_long_fhir(record) || record.erased || has_ended(pat::state_of(wallet.step(), revisions, record))) continue;
    const auto fetched = fetch_long_record(wallet, record, all);
    if (!fetched) troubles.push_back(to_string(record.name()) + ": " + fetched.error());
  }
  return all;
}

std::string PatientSummary::json_of(const roles::WriteSet& step, std::size_t source) const {
  return held_text(step, long_records, records[source].htxm());
}

std::string held_text(const roles::WriteSet& step, const LongRecords& long_records, const TransactionHash& htxm) {
  if (const auto found = long_records.find(htxm); found != long_records.end()) return found->second;
  if (const RecordReading reading = held_reading(step, htxm); !reading.text.value.empty()) return std::string(as_text(reading.text.value));
  const auto bytes = step.get(pat::record_bytes, htxm);
  return bytes ? formats::current_reading(std::string(as_text(bytes->value))) : std::string();
}

PatientSummary summary_of(const roles::WriteSet& step, LongRecords long_records, Language language, Time now,
                          const std::set<TransactionHash>& hidden, const Session* names) {
  PatientSummary summary{pat::records_of(step), std::move(long_records), {}};
  const roles::Revisions revisions = pat::revisions_of(step);
  const auto erased = std::ranges::count_if(summary.records, [&](const pat::HeldRecord& one) {
    return one.erased && is_fhir(one) && !hidden.contains(one.htxm()) && pat::state_of(step, revisions, one) == roles::RecordState::current;
  });
  std::erase_if(summary.records, [&](const pat::HeldRecord& one) { return one.erased || hidden.contains(one.htxm()); });
  put_newest_first(summary.records);
  clinical::ChartInput input{{},
                             [&](std::size_t source) { return summary.json_of(step, source); },
                             coverage_of(step, language, now, names),
                             language,
                             seconds_at(now)};
  for (const pat::HeldRecord& record : summary.records) {
    clinical::Source& source = input.sources.emplace_back(source_of(step, record, revisions));
    if (names != nullptr) source.hospital_name = names->display_name(record.name().hospital);
    const bool is_away = source.content == clinical::Content::fhir && is_long_fhir(record) && !summary.long_records.contains(record.htxm());
    const bool awaits_reading =
        source.content == clinical::Content::document && roles::is_export(record.notice.terms, record.notice.media_type.value);
    if (is_away || awaits_reading) source.content = clinical::Content::not_fetched;
    const std::string& type = record.notice.media_type.value;
    if (source.content == clinical::Content::document && source.feeds_chart() &&
        (type.starts_with("text/plain") || type == clinical::rtf_media_type))
      source.mentions_allergy = clinical::letter_mentions_allergy(held_text(step, {}, record.htxm()));
  }
  if (erased > 0) input.coverage.findings.push_back({.reason = clinical::SourceReason::erased, .detail = std::to_string(erased)});
  const auto is_cut_off = [](const pat::HeldRecord& one) {
    return one.notice.terms.hospital != one.name().hospital && roles::origin_of(one.notice.terms.doctor) == roles::RecordOrigin::system;
  };
  if (std::ranges::any_of(summary.records, is_cut_off)) input.coverage.findings.push_back({clinical::SourceReason::inherited_feed});
  summary.chart = chart_of(std::move(input));
  for (const auto& [hospital, held] : pat::all_standings(step)) {
    const bool has_records = std::ranges::count(summary.chart.sources, hospital.name.value, &clinical::Source::hospital) > 0;
    const std::string name = names != nullptr ? names->display_name(hospital) : short_name(hospital);
    // A summary without a hospital's records must not have its note. Its sources name every linked hospital, whose care may be all missing.
    if (has_records) add_register_note(summary.chart, hospital, name, held.standing.note);
    if (has_records || step.has_under(pat::visits, encode(hospital)))
      HospitalFindings(summary.chart.coverage.findings, hospital, name, language).add_absence(held.standing.note);
  }
  warn_of_unseen_updates(step, summary);
  name_from_register(step, summary.chart.patient);
  return summary;
}

std::shared_ptr<const PatientSummary> shown_summary(Wallet& wallet, LongRecords long_records, const std::set<TransactionHash>& hidden) {
  const std::scoped_lock lock(wallet.shown.mutex);
  const Bytes32 inputs = chart_inputs(wallet, long_records, hidden);
  if (!wallet.shown.summary || wallet.shown.inputs != inputs) {
    wallet.shown.summary.reset();
    wallet.shown.summary = std::make_shared<PatientSummary>(
        summary_of(wallet.step(), std::move(long_records), wallet.language(), wall_clock(), hidden, &wallet));
    wallet.shown.inputs = inputs;
  }
  return wallet.shown.summary;
}

PatientSummary for_choosing(const roles::WriteSet& step, PatientSummary summary) {
  clinical::Chart& chart = summary.chart;
  const clinical::Formatter format(chart.language);
  std::set<std::size_t> with_letters;
  for (const clinical::Entry& entry : chart.entries) {
    if (entry.has_unread_text) with_letters.insert(entry.source);
  }
  for (std::size_t i = 0; i < chart.sources.size(); ++i) {
    clinical::Source& source = chart.sources[i];
    source.title = plain_title(format, source.title);
    if (source.content != clinical::Content::fhir && clinical::has_readable_text(summary.records[i].notice.media_type.value))
      source.letters = one_line(clinical::readable_text(summary.json_of(step, i)));
    if (!with_letters.contains(i)) continue;
    const clinical::Resources resources(summary.json_of(step, i));
    for (const clinical::Entry& entry : entries_of(resources, format, chart.now)) source.letters += attached_text(entry);
    source.letters = one_line(source.letters);
  }
  use_plain_names(format, chart.entries);
  return summary;
}

bool is_fhir(const pat::HeldRecord& record) { return record.notice.media_type.value.starts_with("application/fhir+json"); }

Result<void> fetch_long_record(Wallet& wallet, const pat::HeldRecord& record, LongRecords& all) {
  TRY(const RecordContent content, content_of(wallet, to_string(record.name())));
  const std::string stored(as_text(content.bytes));
  all.emplace(record.htxm(), fetch_reading(wallet, record, stored).value_or(stored));
  return {};
}

clinical::Source source_of(const roles::WriteSet& step, const pat::HeldRecord& record, const roles::Revisions& revisions) {
  const roles::RecordNotice& notice = record.notice;
  const roles::RecordState state = pat::state_of(step, revisions, record);
  clinical::Source source{to_string(record.name()),         short_name(record.name().hospital),
                          title_after_day(notice),          day_of(notice),
                          seconds_at(notice.terms.written), std::uint64_t{notice.place.batch} << 32U | notice.place.index};
  source.status = pat::status_in_wallet(step, record, state);
  source.is_unconfirmed = source.status == clinical::RecordStatus::unknown;
  source.id = to_hex(record.htxm());
  source.written_millisecond = static_cast<std::uint16_t>(notice.terms.written.value() % 1000);
  if (source.feeds_chart()) {
    for (const TransactionHash& one : revisions.earlier_versions(record.htxm())) source.earlier_ids.push_back(to_hex(one));
  }
  source.origin = roles::origin_of(notice.terms.doctor);
  const bool is_notice = state == roles::RecordState::withdrawal || roles::is_desk_notice(notice.terms.doctor);
  source.content = is_notice                     ? clinical::Content::notice
                   : reads_as_fhir(step, record) ? clinical::Content::fhir
                                                 : clinical::Content::document;
  return source;
}

}  // namespace caduceus
