#include "client/doctor/chart_coverage.h"

#include <set>

#include "client/directory/lost_period_text.h"
#include "client/directory/standing_text.h"
#include "client/operation/chart_report.h"
#include "core/base/shown_text.h"
#include "core/clinical/names.h"
#include "core/clinical/topics.h"
#include "core/clinical/unconfirmed.h"
#include "core/roles/record_origin.h"

namespace caduceus {
namespace {

std::optional<clinical::Coverage> earliest_cutoff(const roles::agent::ChartBasis& basis, Language language, const HospitalNames& name) {
  Time cutoff(UINT64_MAX);
  clinical::Texts frozen;
  std::set<Identity> following;
  for (const auto& [hospital, one] : basis.hospitals) {
    if (one.topics != 0) following.insert(hospital);
    if (!one.cutoff) continue;
    cutoff = std::min(cutoff, *one.cutoff);
    frozen.push_back(name(hospital));
  }
  if (frozen.empty()) return std::nullopt;
  const clinical::Seconds seconds = seconds_at(cutoff);
  const auto later = std::ranges::count_if(basis.records, [&](const roles::agent::ReadableRow& one) {
    const bool is_here = !one.is_hidden && (one.is_own || !one.row.copies.items.empty());
    return is_here && seconds_at(one.row.written) > seconds && !one.row.has_ended() && !following.contains(one.row.key.hospital);
  });
  const std::string text = later == 0 ? say(language, Phrase::chart_cutoff, {to_text(cutoff)})
                                      : say(language, Phrase::chart_cutoff_except, {to_text(cutoff), std::to_string(later)});
  const clinical::Formatter format(language);
  return clinical::Coverage{following.empty() ? text : format.labelled(format.list(frozen), text), true, seconds};
}

std::vector<clinical::Coverage> possibly_lost(const roles::agent::ChartBasis& basis, Language language, const HospitalNames& name) {
  std::vector<clinical::Coverage> all;
  for (const auto& [hospital, periods] : basis.lost_periods) {
    for (const roles::LostPeriod& one : periods.items) all.push_back(lost_period_coverage(one, name(one.of.value_or(hospital)), language));
  }
  const auto is_cut_off = [](const roles::agent::ReadableRow& one) {
    const roles::agent::Row& row = one.row;
    return row.is_inherited && !row.has_ended() && row.writer && roles::origin_of(*row.writer) == roles::RecordOrigin::system;
  };
  if (std::ranges::any_of(basis.records, is_cut_off)) all.push_back(inherited_feed_coverage(language));
  return all;
}

void add_hospital_coverage(std::vector<clinical::Coverage>& all, const roles::agent::HospitalBasis& one, const std::string& name,
                           bool is_emergency, Language language) {
  // An emergency's list does not depend on grants, and names its own gaps.
  if (one.lacks_grant && !one.is_listed_in_emergency) all.push_back({say(language, Phrase::chart_lacks_grant, {name}), true});
  if (one.unreadable > 0) all.push_back({say(language, Phrase::chart_held_unreadable, {name, std::to_string(one.unreadable)}), true});
  if (one.hold_gaps.has_unseen && !one.is_listed_in_emergency)
    all.push_back(
        {in_words(
             language,
             Failure(
                 "{0} had not released every record to the patient when this consent was given. Ask that hospital, or ask for a consent that includes later records.",
                 {name})),
         true});
  if (one.hold_gaps.omits_confidential && !one.is_listed_in_emergency)
    all.push_back(
        {in_words(
             language,
             Failure(
                 "{0}: a consent leaves confidential records out for a child, or until the front desk records the birth date. Ask the patient in private.",
                 {name})),
         true});
  const bool is_said_by_case = is_emergency && !one.is_granted;
  if (!one.has_answered()) {
    if (one.is_behind && !is_said_by_case) all.push_back({say(language, Phrase::list_no_answer, {name}), true});
  } else if (one.is_behind || !is_said_by_case) {
    all.push_back({say(language, one.is_behind ? Phrase::chart_behind : Phrase::chart_as_of, {name, to_text(one.as_of)}), one.is_behind});
  }
}

// Returns the current medicines that an unread record names with another status, as in "(stopped) Warfarin".
std::set<std::size_t> doubted_by_keywords(const clinical::Chart& chart) {
  const auto drugs = clinical::unread_endings(chart);
  std::set<std::size_t> all;
  for (const clinical::Line& line : chart.lines(clinical::Section::medicines)) {
    if (drugs.contains(clinical::drug_word(chart.entries[line.entry].name))) all.insert(line.entry);
  }
  return all;
}

using OrderedSources = std::vector<std::pair<roles::agent::LoadOrder, std::size_t>>;

void warn_of_sources(clinical::Chart& chart, Phrase warning, OrderedSources sources, bool is_gap = true) {
  constexpr std::size_t most_named = 12;
  if (sources.empty()) return;
  std::ranges::sort(sources);
  const clinical::Formatter format(chart.language);
  clinical::Texts names;
  for (const auto& [order, i] : std::span(sources).first(std::min(sources.size(), most_named)))
    names.push_back(format.labelled(chart.sources.at(i).hospital_name, shown_text(chart.sources[i].title, 80)));
  if (sources.size() > most_named) names.emplace_back("…");
  chart.coverage.push_back({say(chart.language, warning, {std::to_string(sources.size()), format.clauses(names)}), is_gap});
  // The banner stays on the screen, where a patient or a parent could read a held record's title.
  const std::string which = is_gap ? format.clauses(names) : in_words(chart.language, Failure("marked below"));
  chart.patient_warnings.push_back(say(chart.language, warning, {std::to_string(sources.size()), which}));
}

}  // namespace

std::string following_in_words(const roles::agent::ChartBasis& basis, Language language, const HospitalNames& name) {
  const clinical::Formatter format(language);
  std::map<clinical::Topics, clinical::Texts> by_topics;
  for (const auto& [hospital, one] : basis.hospitals) {
    if (one.topics != 0) by_topics[one.topics].push_back(name(hospital));
  }
  clinical::Texts parts;
  for (const auto& [topics, hospitals] : by_topics) {
    clinical::Texts names;
    const bool has_documents = (topics & clinical::bit_of(clinical::Topic::documents)) != 0;
    for (const clinical::Topic topic : clinical::topics_in(topics)) {
      const bool is_partial = topic == clinical::Topic::results && !has_documents;
      names.push_back(is_partial ? in_words(language, Failure("test results (except reports filed as documents)"))
                                 : topic_name(format, topic));
    }
    parts.push_back(say(language, Phrase::chart_topics_at, {format.list(names), format.list(hospitals)}));
  }
  return parts.empty() ? "" : say(language, Phrase::chart_follows, {format.clauses(parts)});
}

std::vector<clinical::Coverage> coverage_of(const roles::agent::ChartBasis& basis, Language language, const HospitalNames& name) {
  std::vector<clinical::Coverage> all = possibly_lost(basis, language, name);
  if (auto cutoff = earliest_cutoff(basis, language, name)) all.push_back(*std::move(cutoff));
  if (basis.waiting.is_urgent) all.push_back({say(language, Phrase::chart_urgent_waiting), true});
  if (basis.waiting.unlisted > 0) all.push_back({say(language, Phrase::chart_waiting, {std::to_string(basis.waiting.unlisted)}), true});
  if (std::string text = following_in_words(basis, language, name); !text.empty()) all.push_back({std::move(text), true});
  for (const auto& [hospital, one] : basis.hospitals) {
    add_hospital_coverage(all, one, name(hospital), basis.emergency.has_value(), language);
    if (one.successor) all.push_back({say(language, Phrase::chart_closed, {name(hospital), name(*one.successor)}), true});
  }
  const bool is_granted = std::ranges::any_of(basis.hospitals, [](const auto& one) { return one.second.is_granted; });
  if (!basis.emergency) all.push_back({say(language, is_granted ? Phrase::chart_by_consent : Phrase::chart_without_consent), !is_granted});
  std::map<std::string, clinical::Texts> ended;  // by day
  for (const auto& [hospital, when] : basis.ended) ended[to_text(when).substr(0, 10)].push_back(name(hospital));
  for (const auto& [day, hospitals] : ended)
    all.push_back({say(language, Phrase::chart_ended_on, {clinical::Formatter(language).list(hospitals), day}), true});
  if (!ended.empty()) all.push_back({say(language, Phrase::chart_lacks_ended), true});
  if (basis.lacks_gone) all.push_back({say(language, Phrase::chart_lacks_gone), true});
  if (basis.lacks_team_grant) all.push_back({say(language, Phrase::chart_lacks_team_grant), true});
  if (basis.restored) all.push_back({say(language, Phrase::chart_restored, {to_text(*basis.restored)}), true});
  add_condition_coverage(all, basis.conditions, language, name);
  return all;
}

void warn_of_unserved(clinical::Chart& chart, const roles::agent::ChartBasis& basis) {
  OrderedSources hidden, damaged, undiscussed, confidential;
  for (std::size_t i = 0; i < basis.records.size(); ++i) {
    const roles::agent::ReadableRow& one = basis.records[i];
    if (one.row.state != roles::ItemState::current) continue;
    if (one.row.hold.until) undiscussed.emplace_back(one.order, i);
    if (one.row.hold.is_confidential) confidential.emplace_back(one.order, i);
    if (one.is_hidden) {
      hidden.emplace_back(one.order, i);
    } else if (one.is_damaged && chart.sources.at(i).content == clinical::Content::not_fetched) {
      damaged.emplace_back(one.order, i);
    }
  }
  warn_of_sources(chart, Phrase::chart_hidden, std::move(hidden));
  warn_of_sources(chart, Phrase::chart_damaged, std::move(damaged));
  warn_of_sources(chart, Phrase::chart_undiscussed, std::move(undiscussed), false);
  warn_of_sources(chart, Phrase::chart_confidential, confidential, false);
  if (!confidential.empty()) chart.coverage.push_back({say(chart.language, Phrase::hold_inference), false});
  for (clinical::Entry& entry : chart.entries) {
    const roles::HoldMark& hold = basis.records.at(entry.source).row.hold;
    if (hold.until) entry.labels.push_back(say(chart.language, Phrase::hold_undiscussed));
    if (hold.is_confidential) entry.labels.push_back(say(chart.language, Phrase::hold_confidential));
  }
}

void warn_of_standings(clinical::Chart& chart, const roles::agent::ChartBasis& basis, const HospitalNames& name) {
  for (const auto& [hospital, note] : basis.notes) {
    const auto listed = basis.hospitals.find(hospital);
    if (basis.suspended.contains(hospital) && (listed == basis.hospitals.end() || !listed->second.is_listed_in_emergency)) {
      const Wording gap =
          note.death.holds()
              ? "The consent is paused at {0}, so allergies and medicines from there may be missing. If the patient is alive, tell its front desk. Emergency access still works."_t
              : "The patient is leaving {0} or has left it, so allergies and medicines from there may be missing. Ask the patient."_t;
      chart.coverage.push_back({clinical::Formatter(chart.language).say(gap, {name(hospital)}), true});
      chart.patient_warnings.insert(chart.patient_warnings.begin(), chart.coverage.back().text);
    }
    add_register_note(chart, hospital, name(hospital), note);
  }
}

void warn_of_outdated(clinical::Chart& chart, const roles::agent::ChartBasis& basis) {
  if (basis.waiting.is_urgent) chart.patient_warnings.push_back(say(chart.language, Phrase::chart_urgent_waiting));
  std::set<std::string> names;
  std::set<std::size_t> doubted = doubted_by_keywords(chart);
  for (const std::size_t i : roles::agent::outdated_entries(chart, basis)) doubted.insert(i);
  for (const std::size_t i : doubted) {
    chart.entries[i].labels.push_back(say(chart.language, Phrase::chart_outdated_label));
    chart.entries[i].assessment = clinical::Assessment::doubtful;
    names.insert(shown_text(chart.entries[i].name, 80));
  }
  if (names.empty()) return;
  const std::string listed = clinical::Formatter(chart.language).clauses({names.begin(), names.end()});
  chart.coverage.push_back({say(chart.language, Phrase::chart_outdated, {listed}), true});
  chart.patient_warnings.push_back(chart.coverage.back().text);
}

std::vector<std::string> followed_topics(std::uint16_t topics) {
  std::vector<std::string> keys;
  for (const clinical::Topic topic : clinical::topics_in(topics))
    keys.emplace_back(clinical::topic_keys.at(static_cast<std::size_t>(topic)));
  return keys;
}

}  // namespace caduceus
