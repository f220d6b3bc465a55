#include "client/doctor/chart/chart_coverage.h"

#include <set>

#include "client/directory/hospital_findings.h"
#include "client/operation/chart_report.h"
#include "core/base/shown_text.h"
#include "core/clinical/read/topics.h"
#include "core/roles/records/record_origin.h"

namespace caduceus {
namespace {

using clinical::SourceReason;

std::string topics_in_words(const clinical::Formatter& format, clinical::Topics topics) {
  clinical::Texts names;
  const bool has_documents = (topics & clinical::bit_of(clinical::Topic::documents)) != 0;
  for (const clinical::Topic topic : clinical::topics_in(topics)) {
    const bool is_partial = topic == clinical::Topic::results && !has_documents;
    names.push_back(is_partial ? say(format.language(), "test results (except reports filed as documents)"_t) : topic_name(format, topic));
  }
  return format.list(names);
}

// Counts the records that the chart has although they are later than the earliest cutoff.
std::string records_after_cutoff(const roles::agent::ChartBasis& basis, const clinical::Formatter& format) {
  Time cutoff(UINT64_MAX);
  std::set<Identity> following;
  for (const auto& [hospital, one] : basis.hospitals) {
    if (one.topics != 0) following.insert(hospital);
    cutoff = std::min(cutoff, one.cutoff.value_or(cutoff));
  }
  const auto later = std::ranges::count_if(basis.records, [&](const roles::agent::ReadableRow& one) {
    const bool is_here = !one.is_hidden && (one.is_own || !one.row.copies.items.empty());
    return is_here && seconds_at(one.row.written) > seconds_at(cutoff) && !one.row.has_ended() && !following.contains(one.row.key.hospital);
  });
  return later == 0 ? "" : format.say(", except for {0} in this chart"_t, {std::to_string(later)});
}

void add_consent_findings(HospitalFindings& at, const roles::agent::HospitalBasis& one, const std::string& later, Time now) {
  constexpr std::uint64_t one_day = 86'400'000;  // ms
  if (one.cutoff) at.add(SourceReason::consent_fixed, one.cutoff, later).is_expected = now < one.granted + one_day;
  if (one.unreadable > 0) at.add(SourceReason::unreadable, {}, std::to_string(one.unreadable));
  // An emergency's list does not depend on grants.
  if (one.is_listed_in_emergency) return;
  if (one.lacks_grant) at.add(SourceReason::consent_missing);
  if (one.shares_nothing) at.add(SourceReason::nothing_shared);
  if (one.hold_gaps.has_unseen && one.topics == 0) at.add(SourceReason::not_released);
  if (one.has_waiting_history) at.add(SourceReason::waiting_history);
  if (one.topics != 0 && (one.topics & clinical::bit_of(clinical::Topic::allergies)) == 0) at.add(SourceReason::without_allergies);
}

void add_listing_findings(HospitalFindings& at, const roles::agent::HospitalBasis& one, const clinical::Formatter& format) {
  if (!one.has_answered()) {
    at.add(one.is_behind ? SourceReason::not_listed : SourceReason::none);
    return;
  }
  if (one.is_behind) at.add(SourceReason::not_answering, one.as_of);
  const std::string scope = one.topics == 0 ? "" : format.say("New records are added for: {0}."_t, {topics_in_words(format, one.topics)});
  at.add(SourceReason::none, one.as_of, scope);
}

bool has_right_to_read(const roles::agent::ChartBasis& basis) {
  return basis.emergency || std::ranges::any_of(basis.hospitals, [](const auto& one) { return one.second.is_granted; });
}

void add_whole_chart_findings(std::vector<clinical::SourceFinding>& all, const roles::agent::ChartBasis& basis,
                              const clinical::Formatter& format) {
  const auto add = [&](SourceReason reason) -> clinical::SourceFinding& { return all.emplace_back(clinical::SourceFinding{reason}); };
  if (!has_right_to_read(basis) && basis.suspended.empty() && !basis.lacks_team_grant) add(SourceReason::no_consent);
  // An empty chart cannot mislead while its first page is on its way.
  const auto is_shown = [](const roles::agent::ReadableRow& one) { return one.is_own || !one.row.copies.items.empty(); };
  if (basis.waiting.is_urgent) add(SourceReason::urgent_loading).is_expected = std::ranges::none_of(basis.records, is_shown);
  if (basis.waiting.unlisted > 0) add(SourceReason::loading).detail = std::to_string(basis.waiting.records);
  if (basis.lacks_gone) add(SourceReason::no_longer_shared);
  if (basis.lacks_team_grant) add(SourceReason::consent_missing).name = format.say("your care team"_t);
  if (basis.restored) add(SourceReason::reader_restored).time = seconds_at(*basis.restored);
  const auto is_cut_off = [](const roles::agent::ReadableRow& one) {
    const roles::agent::Row& row = one.row;
    return row.is_inherited && !row.has_ended() && row.writer && roles::origin_of(*row.writer) == roles::RecordOrigin::system;
  };
  if (std::ranges::any_of(basis.records, is_cut_off)) add(SourceReason::inherited_feed);
}

// A letter has no entry that could carry a label, so these records are also named below the table of sources.
void note_held_records(clinical::Chart& chart, Wording phrase, const std::vector<std::size_t>& sources) {
  constexpr std::size_t most_named = 12;
  if (sources.empty()) return;
  const clinical::Formatter format(chart.language);
  clinical::Texts names;
  for (const std::size_t i : std::span(sources).first(std::min(sources.size(), most_named)))
    names.push_back(format.labelled(chart.sources.at(i).hospital_name, shown_text(chart.sources[i].title, 80)));
  if (sources.size() > most_named) names.emplace_back("…");
  chart.coverage.notes.push_back(say(chart.language, phrase, {std::to_string(sources.size()), format.clauses(names)}));
}

}  // namespace

std::string following_in_words(const roles::agent::ChartBasis& basis, Language language, const HospitalNames& name) {
  const clinical::Formatter format(language);
  std::map<clinical::Topics, clinical::Texts> by_topics;
  for (const auto& [hospital, one] : basis.hospitals) {
    if (one.topics != 0) by_topics[one.topics].push_back(name(hospital));
  }
  clinical::Texts parts;
  for (const auto& [topics, hospitals] : by_topics)
    parts.push_back(say(language, "{0} at {1}"_t, {topics_in_words(format, topics), format.list(hospitals)}));
  return parts.empty()
             ? ""
             : say(language,
                   "This chart follows {0}. New records that are sensitive, withheld by the patient, or of other topics or hospitals are not included."_t,
                   {format.clauses(parts)});
}

clinical::Coverage coverage_of(const roles::agent::ChartBasis& basis, Language language, const HospitalNames& name, Time now) {
  const clinical::Formatter format(language);
  clinical::Coverage coverage{.remarks = {format.say("Patients can withhold records."_t)}};
  const auto at = [&](const Identity& hospital) { return HospitalFindings(coverage.findings, hospital, name(hospital), language); };
  const std::string later = records_after_cutoff(basis, format);
  for (const auto& [hospital, one] : basis.hospitals) {
    HospitalFindings findings = at(hospital);
    add_consent_findings(findings, one, later, now);
    if (!basis.emergency || one.is_granted || one.has_answered()) add_listing_findings(findings, one, format);
    if (one.successor)
      findings.add(SourceReason::closed, one.has_answered() ? std::optional(one.as_of) : std::nullopt, name(*one.successor));
  }
  // The end of one consent misleads only while the others make the chart look whole.
  for (const auto& [hospital, when] : basis.ended)
    at(hospital).add(SourceReason::consent_ended, {}, to_text(when).substr(0, 10)).is_expected = !has_right_to_read(basis);
  for (const auto& [hospital, periods] : basis.lost_periods) {
    for (const roles::LostPeriod& one : periods.items) at(one.of.value_or(hospital)).add_lost_period(one);
  }
  for (const auto& [hospital, condition] : basis.conditions) at(hospital).add_condition(condition);
  // Recent care may have changed the allergies and medicines. A gap that nobody can close any more must not stay a warning for good.
  constexpr std::uint64_t recent_care = 90ULL * 86'400'000;  // ms
  for (const auto& [hospital, note] : basis.notes) {
    const auto listed = basis.hospitals.find(hospital);
    if (basis.suspended.contains(hospital) && (listed == basis.hospitals.end() || !listed->second.is_listed_in_emergency))
      at(hospital).add(note.death.holds() ? SourceReason::consent_paused : SourceReason::patient_left);
    at(hospital).add_absence(note, Time(now.value() - std::min(now.value(), recent_care)));
  }
  add_whole_chart_findings(coverage.findings, basis, format);
  return coverage;
}

void add_hold_notes(clinical::Chart& chart, const roles::agent::ChartBasis& basis) {
  std::vector<std::size_t> undiscussed, confidential;
  for (std::size_t i = 0; i < basis.records.size(); ++i) {
    const roles::agent::Row& row = basis.records[i].row;
    if (row.state != roles::ItemState::current) continue;
    if (row.hold.until) undiscussed.push_back(i);
    if (row.hold.is_confidential) confidential.push_back(i);
  }
  note_held_records(chart, "Not yet discussed with the patient ({0}): {1}"_t, undiscussed);
  note_held_records(chart, "Confidential, not for a parent or guardian ({0}): {1}"_t, confidential);
  // The remark depends on the patient's age, because an adult's flag would show that such a record exists.
  constexpr clinical::Seconds year = 31'557'600;
  const auto born = clinical::seconds_of(chart.patient.birth_date);
  const bool may_have_some = !born || (*born + (12 * year) <= chart.now && chart.now < *born + (18 * year));
  const auto leaves_out = [](const auto& one) { return one.second.hold_gaps.omits_confidential && !one.second.is_listed_in_emergency; };
  if (may_have_some && std::ranges::any_of(basis.hospitals, leaves_out))
    chart.coverage.remarks.push_back(
        clinical::Formatter(chart.language).say("A minor's confidential records are left out: ask in private."_t));
}

void label_entries(clinical::Chart& chart, const roles::agent::ChartBasis& basis) {
  for (const std::size_t i : roles::agent::outdated_entries(chart, basis)) {
    chart.entries[i].labels.push_back(say(chart.language, "may be outdated: ask the patient"_t));
    chart.entries[i].assessment = clinical::Assessment::doubtful;
  }
  for (clinical::Entry& entry : chart.entries) {
    const roles::agent::Row& row = basis.records.at(entry.source).row;
    const roles::HoldMark& hold = row.hold;
    if (row.is_released_by_deadline())
      entry.labels.push_back(clinical::Formatter(chart.language).say("released by its deadline: may not have been discussed"_t));
    if (hold.until) entry.labels.push_back(say(chart.language, "not yet discussed with the patient"_t));
    if (hold.is_confidential) entry.labels.push_back(say(chart.language, "not for a parent or guardian"_t));
  }
}

std::vector<std::string> followed_topics(std::uint16_t topics) {
  std::vector<std::string> keys;
  for (const clinical::Topic topic : clinical::topics_in(topics))
    keys.emplace_back(clinical::topic_keys.at(static_cast<std::size_t>(topic)));
  return keys;
}

}  // namespace caduceus
