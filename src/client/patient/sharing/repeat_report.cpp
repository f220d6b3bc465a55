#include "client/patient/sharing/repeat_report.h"

#include <algorithm>
#include <map>
#include <set>

#include "client/patient/records/own_records.h"
#include "core/base/shown_text.h"
#include "core/clinical/show/presentation.h"
#include "core/clinical/show/record_heading.h"
#include "core/roles/patient/consent/name_lists.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/lost_records.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

std::vector<std::string> shown_names(const pat::FoundRepeat::Names& names) {
  std::vector<std::string> all;
  all.reserve(names.items.size());
  for (const auto& name : names.items) all.push_back(one_line(name.value));
  return all;
}

bool is_version_of(const roles::WriteSet& step, const pat::HeldRecord& record, const TransactionHash& first_version) {
  return pat::versions_up_to(step, record.htxm()).back() == first_version;
}

std::string repeat_in_words(const Wallet& wallet, const RepeatRow& row) {
  const clinical::Formatter format(wallet.language());
  clinical::Texts sentences{row.names.empty() ? wallet.say("It belongs to something that you have hidden."_t)
                                              : wallet.say("It names {0}, which you have hidden."_t, {format.list(row.names)})};
  if (row.state == decltype(row.state)("hidden")) {
    sentences.push_back(
        wallet.say(row.is_confirmed ? "It is hidden too."_t : "Its hospital has not confirmed yet that it is hidden too."_t));
    return clinical::joined(sentences, " ");
  }
  if (!row.dangers.empty())
    sentences.push_back(wallet.say("If you hide it, doctors will also miss what it says about {0}."_t, {format.list(row.dangers)}));
  sentences.push_back(wallet.say(row.state == decltype(row.state)("visible")
                                     ? "Until you decide, doctors can see it in an emergency."_t
                                     : "Until you decide, doctors do not see it in an emergency."_t));
  return clinical::joined(sentences, " ");
}

// Lists the first few titles of the new repeats that need an answer, or of those that need none.
std::string titles_of_repeats(const clinical::Formatter& format, std::span<const RepeatRow> rows, bool needs_answer) {
  constexpr std::size_t few = 5;
  clinical::Texts titles;
  std::size_t count = 0;
  for (const RepeatRow& row : rows) {
    if (row.needs_answer == needs_answer && ++count <= few) titles.push_back(row.title.empty() ? row.record : row.title);
  }
  if (count > few) titles.push_back(format.say("and "_t) + std::to_string(count - few) + format.say(" more"_t));
  return format.clauses(titles);
}

void add_repeat_sentences(const clinical::Formatter& format, const clinical::Texts& medicines, HidingEffects& found) {
  for (const std::string& medicine : medicines)
    found.effects.push_back(format.say("Later orders of {0}, and its stop, will be hidden too."_t, {one_line(medicine)}));
  if (const std::string titles = titles_of_repeats(format, found.new_repeats, false); !titles.empty())
    found.effects.push_back(format.say("These records repeat it, and will be hidden too: {0}."_t, {titles}));
  if (const std::string titles = titles_of_repeats(format, found.new_repeats, true); !titles.empty())
    found.effects.push_back(
        format.say("These records repeat it, but doctors may need them, so you will be asked about each: {0}."_t, {titles}));
  for (const OpenRecordRow& row : found.open_records) {
    found.effects.push_back(format.say("Doctors will still see {0}, unless you also hide “{1}” ({2})."_t,
                                       {one_line(format.list(row.names)), row.title, row.record}));
  }
}

// Replaces the titles that hospitals gave by the headings under which the app lists these records.
void use_headings(const clinical::Chart& chart, HidingEffects& found) {
  std::map<std::string, std::string*> titles;
  for (RepeatRow& row : found.new_repeats) titles[row.record] = &row.title;
  for (OpenRecordRow& row : found.open_records) titles[row.record] = &row.title;
  const auto entries = entries_by_source(chart);
  for (std::size_t i = 0; i < chart.sources.size(); ++i) {
    if (const auto title = titles.find(chart.sources[i].name); title != titles.end())
      *title->second = record_heading(clinical::Formatter(chart.language), chart.sources[i], entries[i]).title;
  }
}

// Returns the hospitals that are neither hidden nor told, and do not store all that is.
std::vector<std::string> hospitals_to_ask_about(const roles::WriteSet& step) {
  std::vector<std::string> all;
  const std::set<TransactionHash> hidden = pat::hidden_by_patient(step);
  for (const Identity& hospital : pat::visited(step)) {
    if (pat::tells_for_emergencies(step, hospital)) continue;
    const auto is_elsewhere = [&](const TransactionHash& htxm) {
      return step.get(pat::records_by_hash, htxm).value().hospital != hospital;
    };
    if (!pat::is_excluded(step, hospital, roles::subject_of(hospital)) && std::ranges::any_of(hidden, is_elsewhere))
      all.push_back(short_name(hospital));
  }
  return all;
}

}  // namespace

CurrentRecords current_records(const roles::WriteSet& step) {
  const roles::Revisions revisions = pat::revisions_of(step);
  CurrentRecords all;
  for (pat::HeldRecord& record : pat::records_of(step)) {
    if (pat::state_of(step, revisions, record) != roles::RecordState::current || record.erased) continue;
    const TransactionHash first = revisions.first_version(record.htxm());
    all.emplace_back(first, std::move(record));
  }
  return all;
}

std::vector<RepeatRow> repeat_rows(const roles::WriteSet& step, const CurrentRecords& current) {
  std::vector<RepeatRow> all;
  if (current.empty()) return all;
  const std::set<TransactionHash> own = pat::hidden_by_patient(step);
  std::map<TransactionHash, std::string> causes;
  for (const auto& [first, record] : current) {
    if (own.contains(record.htxm())) causes.emplace(first, to_string(record.name()));
  }
  std::set<Bytes32> untold;
  for (const Identity& hospital : pat::hospitals_with_records(step)) {
    for (const roles::Exclusion& one : pat::exclusions_to_tell(step, hospital)) untold.insert(one.subject);
  }
  for (const auto& [first, record] : current) {
    const bool is_marked = pat::is_hidden_as_repeat(step, first);
    const bool is_hidden = is_marked && pat::is_excluded(step, record.name().hospital, first);
    const auto stored = step.get(pat::found_repeats, first);
    if ((!is_marked && !stored) || causes.contains(first)) continue;
    const pat::FoundRepeat found = stored.value_or(pat::FoundRepeat{.is_left_out = true});
    const auto cause = found.cause ? causes.find(*found.cause) : causes.end();
    RepeatRow& row =
        all.emplace_back(RepeatRow{short_name(record.name().hospital), to_string(record.name()), title_after_day(record.notice),
                                   cause == causes.end() ? "" : cause->second, shown_names(found.names), shown_names(found.dangers)});
    if (!is_hidden && found.is_left_out) row.state = "left_out";
    if (!is_hidden && !found.is_left_out) row.state = "visible";
    row.needs_answer = !is_hidden && found.needs_answer;
    row.is_confirmed = is_hidden && !untold.contains(first);
  }
  return all;
}

void say_repeats(const Wallet& wallet, std::span<const RepeatRow> rows, Report& report) {
  std::vector<std::vector<std::string>> lines;
  lines.reserve(rows.size());
  for (const RepeatRow& row : rows) lines.push_back({row.record, row.title, repeat_in_words(wallet, row)});
  report.say_in_columns(lines);
  if (std::ranges::any_of(rows, &RepeatRow::needs_answer)) {
    report.say(wallet.say(
        "Hide such a record with caduceus patient exclude --as-repeat, or show it and its names with caduceus patient include."_t));
  }
}

std::optional<clinical::Texts> repeated_names(const roles::WriteSet& step, const RepeatFinder& finder,
                                              const TransactionHash& first_version) {
  for (const auto& [i, repeat] : finder.repeats(step)) {
    if (is_version_of(step, finder.summary().records[i], first_version)) return shown_names(repeat.names);
  }
  return std::nullopt;
}

[[gnu::noinline]] HidingEffects effects_of_hiding(const Wallet& wallet, const RepeatFinder& finder, roles::WriteSet after,
                                                  const std::optional<TransactionHash>& first_version) {
  const roles::WriteSet before = wallet.step();
  const PatientSummary& summary = finder.summary();
  std::ignore = finder.hide_repeats(after, true, wall_clock());  // A repeat without room is listed as one that is not hidden.
  const auto chart = [&](const roles::WriteSet& step) {
    return for_choosing(step, summary_of(step, summary.long_records, wallet.language(), wall_clock(), pat::excluded_records(step))).chart;
  };
  HidingEffects found{effects_of_leaving_out(chart(before), chart(after))};

  const CurrentRecords current = current_records(after);
  std::set<std::string> known;
  for (const RepeatRow& row : repeat_rows(before, current)) known.insert(row.record);
  found.new_repeats = repeat_rows(after, current);
  std::erase_if(found.new_repeats, [&](const RepeatRow& row) { return known.contains(row.record); });

  const std::set<TransactionHash> was_hidden = pat::hidden_by_patient(before), is_hidden = pat::hidden_by_patient(after);
  std::set<std::size_t> targets;
  for (std::size_t i = 0; i < summary.records.size(); ++i) {
    const pat::HeldRecord& record = summary.records[i];
    const bool is_new = is_hidden.contains(record.htxm()) && !was_hidden.contains(record.htxm());
    if (summary.chart.sources[i].feeds_chart() && (first_version ? is_version_of(after, record, *first_version) : is_new))
      targets.insert(i);
  }
  if (first_version && !targets.empty()) {
    for (auto& [i, names] : finder.open_records(after, *targets.begin()))
      found.open_records.push_back({to_string(summary.records[i].name()), title_after_day(summary.records[i].notice), std::move(names)});
  }
  use_headings(summary.chart, found);
  add_repeat_sentences(clinical::Formatter(wallet.language()), finder.hidden_medicines(after, targets), found);
  found.other_hospitals = hospitals_to_ask_about(after);
  return found;
}

}  // namespace caduceus
