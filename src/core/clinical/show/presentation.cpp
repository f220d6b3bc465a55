#include "core/clinical/show/presentation.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "core/base/shown_text.h"
#include "core/clinical/lines/products.h"
#include "core/clinical/lines/series.h"
#include "core/clinical/lines/test_identity.h"
#include "core/clinical/merge/allergens.h"
#include "core/clinical/merge/reports.h"
#include "core/clinical/merge/stops.h"
#include "core/clinical/read/medicine_words.h"
#include "core/clinical/read/mentions.h"
#include "core/clinical/read/topics.h"

namespace caduceus::clinical {
namespace {

constexpr auto headings = std::to_array<SectionHeading>({
    {"alerts", "Alerts"_t},
    {"directives", "Advance directives"_t},
    {"implants", "Implants and devices"_t},
    {"pregnancy", "Pregnancy"_t},
    {"allergies", "Allergies"_t},
    {"medicines", "Medicines"_t},
    {"paused_medicines", "Paused medicines"_t},
    {"stopped_medicines", "Stopped or recently finished medicines"_t},
    {"problems", "Problems"_t},
    {"results", "Results"_t},
    {"not_understood", "Not fully understood: open the record"_t},
    {"vital_signs", "Vital signs and other observations"_t},
    {"planned_medicines", "Proposed or planned medicines"_t},
    {"past_medicines", "Past medicines"_t},
    {"past_allergies", "Allergies that were ruled out or have ended"_t},
    {"past_problems", "Past or ruled-out problems"_t},
    {"immunizations", "Vaccinations"_t},
    {"procedures", "Procedures"_t},
    {"documents", "Letters and reports"_t},
    {"other_entries", "Other entries"_t},
});
static_assert(headings.size() == section_count);

Tone tone_of(const ShownEntry& shown) {
  const Entry& entry = *shown.entry;
  if (entry.status == Status::forbidden || entry.is_allergen) return Tone::danger;
  if (entry.status > Status::paused) return Tone::ended;
  const bool is_urgent = entry.kind <= Kind::directive || shown.criticality == Criticality::high || is_critical(entry.flag);
  if (is_urgent && !entry.is_denial) return Tone::danger;
  const bool is_allergy = entry.kind == Kind::allergy && !entry.is_denial;
  return is_allergy || stands_out(entry) || entry.status == Status::paused || !shown.warnings.empty() ? Tone::warning : Tone::plain;
}

std::string dosages_text(const Formatter& format, const Entry& entry) {
  Texts all;
  for (const Facts& dose : entry.doses) {
    Texts parts;
    for (const Fact& part : dose) parts.push_back(format.labelled(lower_case(part.label), part.value));
    all.push_back(format.clauses(parts));
  }
  return joined(all, " | ");
}

// A dose's parts explain themselves, except the number of a step.
std::string row_detail(const Formatter& format, const Entry& entry, const Facts& facts) {
  Texts dosages;
  for (const Facts& dose : entry.doses) {
    std::string step;
    Texts parts;
    for (const Fact& part : dose) {
      if (part.label == format.say("Step"_t)) {
        step = part.label + " " + part.value;
      } else {
        parts.push_back(part.value);
      }
    }
    dosages.push_back(format.labelled(step, format.list(parts)));
  }
  Texts all{joined(dosages, " | ")};
  for (const Fact& fact : facts) {
    if (fact.label == format.say("Form"_t)) all.insert(all.begin(), fact.value);
    if (fact.value != entry.name && is_among(fact.label, {format.say("Ingredients"_t), format.say("Safety"_t), format.say("Its report"_t)}))
      all.push_back(format.labelled(fact.label, fact.value));
  }
  return format.clauses(all);
}

// Returns the notes that only the merged entries of a line have.
Facts earlier_notes(const Formatter& format, const Chart& chart, const Line& line) {
  const Texts& own = chart.entries[line.entry].notes;
  std::set<std::string> seen(own.begin(), own.end());
  Facts all;
  for (const std::size_t i : line.merged) {
    for (const std::string& note : chart.entries[i].notes) {
      if (seen.insert(note).second) format.add(all, "Note of another entry"_t, note);
    }
  }
  return all;
}

Texts names_only_in(const Chart& one, const Chart& other, Section section) {
  std::set<std::string> there;
  for (const Line& line : other.lines(section)) {
    there.insert(other.entries[line.entry].name);
    for (const std::size_t i : line.merged) there.insert(other.entries[i].name);
  }
  const auto is_there = [&](std::size_t i) { return there.contains(one.entries[i].name); };
  Texts names;
  for (const Line& line : one.lines(section)) {
    if (!is_there(line.entry) && std::ranges::none_of(line.merged, is_there)) names.push_back(without_tag(one.entries[line.entry].name));
  }
  return names;
}

// Returns "Stroke (2020-03-01 Discharge letter)" for each of the names that a record mentions.
Texts mentions_in(const Formatter& format, const Chart& chart, const Texts& names) {
  const Texts words = words_by_source(chart);
  Texts all;
  for (const std::string& name : names) {
    Texts records;
    for (std::size_t i = 0; i < words.size(); ++i) {
      const Source& source = chart.sources[i];
      if (has_whole_words(words[i], lower_case(name))) records.push_back(joined({source.date, first_of({source.title, source.name})}, " "));
    }
    if (!records.empty()) all.push_back(format.say("{0} ({1})"_t, {name, format.clauses(records)}));
  }
  return all;
}

// Says what a later entry has made of an earlier one. Empty if both read the same.
std::string change_text(const Formatter& format, const Chart& chart, std::size_t earlier, std::size_t later) {
  const std::string now = shown_entry(format, chart.entries[later]).text;
  if (now == shown_entry(format, chart.entries[earlier]).text) return {};
  const Source& source = chart.sources[chart.entries[later].source];
  const std::string where = source.hospital_name.empty() ? source.name : format.list({source.hospital_name, source.date});
  return format.say("Changed since ({0}): {1}."_t, {where, now});
}

// Completes an entry whose name, criticality and warnings are set.
ShownEntry finished(const Formatter& format, ShownEntry shown, const Texts& reactions) {
  const Entry& entry = *shown.entry;
  if (shown.criticality == Criticality::high && entry.status == Status::current) {
    shown.labels.push_back(format.say("dangerous, high risk"_t));
  }
  if (entry.is_from_patient) shown.labels.push_back(format.say("provided by the patient"_t));
  shown.labels.insert(shown.labels.end(), entry.labels.begin(), entry.labels.end());
  shown.warnings.insert(shown.warnings.begin(), entry.cautions.begin(), entry.cautions.end());
  format.add(shown.facts, "Its report"_t, entry.report_remarks);
  if (!entry.not_understood.empty()) {
    shown.warnings.push_back(
        format.say("Not understood, and it may change the meaning: {0}. Open the record."_t, {format.list(entry.not_understood)}));
  }
  shown.facts.insert(shown.facts.begin(), entry.facts.begin(), entry.facts.end());
  const std::string detail = first_of({one_line(entry.value), format.list(reactions)});
  const bool is_named_so = is_result(entry) && lower_case(shown.name).ends_with(", " + lower_case(entry.specimen));
  const std::string site = entry.specimen.empty() || is_named_so ? "" : format.say(", {0}"_t, {entry.specimen});
  const std::string reason = entry.reason.empty() ? "" : format.labelled(format.say("reason"_t), entry.reason);
  if (!reason.empty()) shown.labels.push_back(reason);
  for (std::string& label : shown.labels) label = without_tags(std::move(label));
  for (Fact& fact : shown.facts) fact.value = without_tags(std::move(fact.value));
  shown.name = without_tags(std::move(shown.name));
  shown.headline = without_tags(format.labelled(format.labelled(entry.type_name, shown.name) + site, detail));
  if (entry.kind <= Kind::result) shown.detail = row_detail(format, entry, shown.facts);
  const std::string labels = shown.labels.empty() ? "" : format.say(" ({0})"_t, {format.clauses(shown.labels)});
  // The note of a denial may be its exception, and that of a nameless entry is all there is.
  const std::string notes = entry.is_denial || entry.is_nameless ? one_line(format.clauses(entry.notes)) : "";
  shown.text = joined({shown.headline + labels, dosages_text(format, entry), notes, joined(shown.warnings, " ")}, " — ");
  if (is_headed_by_title(entry)) shown.headline = without_tags(format.labelled(entry.type_name, shown.name) + site);
  shown.tone = tone_of(shown);
  return shown;
}

// Why a medicine was stopped, such as a bleed, still matters when it is given again.
Texts earlier_stops(const Chart& chart, const Line& line) {
  const Entry& entry = chart.entries[line.entry];
  if (entry.kind != Kind::medicine || is_rejection(entry)) return {};
  std::set<std::string> said{entry.reason};
  for (const std::size_t i : line.conflicts) said.insert(chart.entries[i].reason);
  Texts reasons;
  for (const std::size_t i : line.merged) {
    const Entry& other = chart.entries[i];
    if (has_ended_for_harm(other) && said.insert(other.reason).second) reasons.push_back(other.reason);
  }
  return reasons;
}

// A code may be more general than we know, so no wording that was merged under it is hidden.
Texts names_of_line(const Chart& chart, const Line& line) {
  constexpr std::size_t most_names = 8;
  const Entry& entry = chart.entries[line.entry];
  Texts names;
  std::set<std::string> seen;
  const auto add_name = [&](const Entry& one) {
    const bool has_room = names.size() < most_names || entry.kind == Kind::allergy;
    if (one.is_named && has_room && seen.insert(wording_key(one.name)).second) names.push_back(one.name);
  };
  add_name(entry);
  for (const std::size_t i : line.merged) {
    const Entry& other = chart.entries[i];
    // What has ended under another name must not read as if it were in force.
    const bool stands_alike = (other.status == entry.status && !other.is_ended_by_tag) || entry.status != Status::current;
    const bool adds_name = entry.value.empty() && entry.kind != Kind::medicine && denied_allergens(other).empty();
    if ((adds_name && stands_alike) || names.empty()) add_name(other);
  }
  return names;
}

// A code may be wrong, so a line names each substance that its head does not.
Texts other_substances(const Chart& chart, const Line& line) {
  constexpr std::size_t most_names = 16;
  const Entry& head = chart.entries[line.entry];
  std::set<std::string> said = substances_of(head), seen;
  Texts all;
  for (const std::size_t i : line.merged) {
    const Entry& other = chart.entries[i];
    if (!head.is_named || !other.is_named || seen.size() == most_names || !seen.insert(other.name).second) continue;
    const std::set<std::string> its = substances_of(other);
    if (std::ranges::find_first_of(its, said) != its.end()) continue;
    all.push_back(excerpt(other.name.substr(0, other.name.find_first_of("0123456789([", 4))));
    said.insert(its.begin(), its.end());
  }
  return all;
}

// Returns one sentence for each reason, since a discharge stops many medicines at once.
Texts stop_sentences(const Formatter& format, const Chart& chart) {
  std::map<std::string, Texts> by_reason;
  for (std::size_t i = 0; i < chart.entries.size(); ++i) {
    const Entry& entry = chart.entries[i];
    if (chart.fates[i] > Fate::merged || !has_ended_for_harm(entry) || is_of_wrong_patient(chart, entry)) continue;
    by_reason[format.clauses({entry.reason, entry.is_from_patient ? format.say("provided by the patient"_t) : ""})].push_back(entry.name);
  }
  Texts all;
  for (const auto& [reason, names] : by_reason)
    all.push_back(without_tags(format.say("Stopped before: {0}."_t, {format.say("{0} ({1})"_t, {format.list(names), reason})})));
  std::ranges::sort(all);
  return all;
}

std::string words_with_parts(const Entry& entry) {
  std::string words = words_in(entry);
  for (const std::string& one : entry.indications) words.append(" ").append(one);
  for (const Entry& part : entry.parts) words.append(" ").append(words_with_parts(part));
  return words;
}

// A record that only the emergency index names has no title, and its keywords are topics. Only the urgent ones are worth naming.
Texts keywords_to_show(const Formatter& format, const Source& source) {
  constexpr Topics urgent = bit_of(Topic::allergies) | bit_of(Topic::alerts) | bit_of(Topic::medicines);
  const Topics topics = source.title.empty() ? topics_named(source.keywords) : Topics{0};
  if (topics == 0) return source.keywords;
  Texts names;
  for (const Topic topic : topics_in(topics & urgent)) names.push_back(topic_name(format, topic));
  return names;
}

// Says whether a finding is about records that the reader may read, and that have not arrived yet.
bool is_awaited(const SourceFinding& finding) {
  using enum SourceReason;
  constexpr std::array reasons{urgent_missing, not_listed, unavailable, urgent_loading, index_loading, loading};
  return std::ranges::count(reasons, finding.reason) > 0;
}

}  // namespace

Texts words_by_source(const Chart& chart) {
  Texts all;
  for (const Source& source : chart.sources) all.push_back(source.feeds_chart() ? lower_case(source.title + " " + source.letters) : "");
  for (const Entry& entry : chart.entries) all[entry.source].append(" ").append(lower_case(words_with_parts(entry)));
  return all;
}

std::string words_in(const Entry& entry) {
  std::string words = entry.type + " " + entry.name + " " + entry.value + " " + entry.reason;
  for (const Code& code : entry.codes) words.append(" ").append(code.code);
  for (const std::string& synonym : entry.synonyms) words.append(" ").append(synonym);
  for (const std::string& note : entry.notes) words.append(" ").append(note);
  for (const Fact& fact : entry.facts) words.append(" ").append(fact.value);
  for (const Facts& dose : entry.doses) {
    for (const Fact& part : dose) words.append(" ").append(part.value);
  }
  return words;
}

ShownEntry shown_entry(const Formatter& format, const Entry& entry) {
  ShownEntry shown;
  shown.entry = &entry;
  shown.name = entry.name;
  shown.criticality = entry.criticality;
  return finished(format, std::move(shown), entry.reactions);
}

// An entry of any kind can stay with the wrong patient: it moves only if it is sent again and recognised.
bool is_from_system(const Entry& entry, const Source& source) {
  return (entry.is_derived || source.origin == RecordOrigin::system) && !entry.is_from_patient;
}

SectionHeading heading_of(Section section) { return headings.at(static_cast<std::size_t>(section)); }

ChartPresenter::ChartPresenter(const Chart& chart)
    : chart_(chart), format_(chart.language), notes_(chart.coverage.notes), is_allergy_mentioned_(finds_allergy_mention()) {
  std::vector<SourceFinding> findings = chart.coverage.findings;
  findings.insert(findings.end(), chart.findings.begin(), chart.findings.end());
  sources_ = word_sources(format_, std::move(findings), chart.coverage.remarks);
  count_records();
  account_for_keywords();
}

void ChartPresenter::count_records() {
  const auto count = [&](const auto& is_one) { return std::ranges::count_if(chart_.sources, is_one); };
  const auto note = [&](Wording wording, std::ptrdiff_t number) {
    if (number > 0) notes_.push_back(format_.say(wording, {std::to_string(number)}));
  };
  const auto read = count([](const Source& one) { return one.feeds_chart() && one.content == Content::fhir; });
  notes_.push_back(format_.say("Records summarised: {0}."_t, {std::to_string(read)}));
  if (sources_.line.empty()) sources_.line = notes_.back();
  note("Letters or pictures that were not summarised: {0}. Open them to read them."_t,
       count([](const Source& one) { return one.is_left_out() && (one.content == Content::document || one.is_letter); }));
  note("Records left out because their authors withdrew them: {0}."_t,
       count([](const Source& one) { return one.status == RecordStatus::withdrawn; }));
  note("Entries left out because they were entered in error: {0}."_t, std::ranges::count(chart_.fates, Fate::in_error));
}

Texts ChartPresenter::source_sentences() const {
  Texts all{sources_.line};
  for (const Texts& more : {sources_.gaps, Texts{sources_.advice}, notes_, sources_.footnotes}) {
    std::ranges::copy_if(more, std::back_inserter(all),
                         [&](const std::string& one) { return sources_.line.find(one) == std::string::npos; });
  }
  return all;
}

// Takes each record's first keyword before any second one, so that one long record does not crowd out the others. No allergy is cut off.
void ChartPresenter::account_for_keywords() {
  constexpr std::size_t most = 16;
  std::vector<std::pair<std::size_t, std::string>> ranked;
  for (const Source& source : chart_.sources) {
    if (!source.feeds_chart() || source.content != Content::not_fetched) continue;
    Texts words = keywords_to_show(format_, source);
    for (std::size_t i = 0; i < words.size(); ++i) ranked.emplace_back(i, std::move(words[i]));
  }
  std::ranges::stable_sort(ranked, {}, [](const auto& one) { return one.first; });
  std::set<std::string> seen;
  for (const auto& [rank, word] : ranked) {
    if (!seen.insert(word).second) continue;
    if (mentions_allergy(word)) {
      unread_allergies_.push_back(word);
    } else if (unread_keywords_.size() <= most) {
      unread_keywords_.push_back(unread_keywords_.size() < most ? word : "…");
    }
  }
  if (seen.empty()) return;
  const std::string all = format_.clauses({format_.clauses(unread_allergies_), format_.clauses(unread_keywords_)});
  sources_.gaps.push_back(format_.say("Unread records mention: {0}."_t, {all}));
}

bool ChartPresenter::finds_allergy_mention() const {
  if (std::ranges::any_of(chart_.sources, [](const Source& one) { return one.feeds_chart() && one.mentions_allergy; })) return true;
  Seconds denied = INT64_MAX;
  for (const Line& line : chart_.lines(Section::allergies)) {
    if (chart_.entries[line.entry].is_denial) denied = std::min(denied, chart_.time_of(chart_.entries[line.entry]));
  }
  for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
    const Entry& entry = chart_.entries[i];
    if (chart_.fates[i] > Fate::merged || entry.is_ended_by_tag || !entry.lineage.ends.empty()) continue;
    if (entry.kind == Kind::allergy) {
      // A denial says nothing about an allergy that was recorded after it, even if its sender calls that inactive.
      const bool is_later = entry.status == Status::past && chart_.time_of(entry) > denied;
      if (!entry.is_denial && (is_later || (entry.is_from_patient && entry.status == Status::current))) return true;
    } else if (entry.status <= Status::not_done && mentions_allergy(words_in(entry))) {
      if (!is_denial_phrase(entry.name) && !is_denial_phrase(entry.value)) return true;
    }
  }
  return false;
}

std::string ChartPresenter::patient_line() const {
  const Person& patient = chart_.patient;
  const std::string born =
      patient.birth_date.empty() ? format_.say("birth date not recorded"_t) : format_.say("born {0}"_t, {patient.birth_date});
  return format_.list({first_of({patient.name(), format_.say("Name not recorded"_t)}), born,
                       age_until(format_, patient.birth_date, chart_.died, chart_.now),
                       first_of({format_.code(patient.sex), format_.say("sex not recorded"_t)})});
}

Texts ChartPresenter::patient_warnings() const {
  Texts all = chart_.patient_warnings;
  for (const Person& other : chart_.others) {
    all.push_back(format_.say("Some records name another person: {0}. Check whose they are."_t, {described(format_, other)}));
  }
  return all;
}

std::string ChartPresenter::date_of(const Entry& entry) const {
  if (is_result(entry)) return entry.time;
  const Source& source = chart_.sources[entry.source];
  return first_of({entry.stopped_on, entry.time, source.date, source.written == 0 ? "" : day_at(source.written)});
}

std::string ChartPresenter::when_of(const Entry& entry) const {
  const std::string date = shown_time(date_of(entry));
  if (date.empty()) return format_.say("undated"_t);
  return entry.time.empty() && entry.stopped_on.empty() ? format_.say("in a record of {0}"_t, {date}) : date;
}

Texts ChartPresenter::before_prescribing() const {
  Texts all = patient_warnings();
  const auto add = [&](Section section, const std::string& text) {
    all.push_back(format_.labelled(format_.say(heading_of(section).title), text));
  };
  for (const std::string& name : unread_allergies_) all.push_back(format_.say("Unread records mention: {0}."_t, {name}));
  const bool has_ended_one = std::ranges::any_of(chart_.lines(Section::past_allergies), &Line::is_on_summary);
  if (chart_.lines(Section::allergies).empty() && !has_ended_one) add(Section::allergies, empty_text(Section::allergies));
  for (const Section section : {Section::allergies, Section::past_allergies, Section::alerts, Section::pregnancy}) {
    for (const Line& line : chart_.lines(section)) {
      const Texts& notes = chart_.entries[line.entry].notes;
      if (line.is_on_summary)
        add(section, joined({shown(line).text, chart_.entries[line.entry].is_denial ? "" : format_.clauses(notes)}, " — "));
    }
  }
  const Texts stops = stop_sentences(format_, chart_);
  all.insert(all.end(), stops.begin(), stops.end());
  if (!is_complete()) all.push_back(joined(sources_.gaps, " "));
  return all;
}

std::string ChartPresenter::conflict_text(const Entry& head, const Entry& other) const {
  const Source& source = chart_.sources[other.source];
  const bool is_unlike = head.is_named && other.is_named && drug_word(head.name) != drug_word(other.name);
  const bool is_further = source.scope() == chart_.sources[head.source].scope() && (other.status == head.status || is_unlike);
  const std::string where = format_.list({first_of({source.hospital_name, source.name}), when_of(other), examination_of(chart_, other)});
  return format_.say(is_further ? "Also recorded ({0}): {1}."_t : "Conflict ({0}): {1}."_t, {where, shown_entry(format_, other).text});
}

Texts ChartPresenter::medicine_conflicts(const Line& line) const {
  const Entry& head = chart_.entries[line.entry];
  Texts all, listing;
  for (const std::size_t i : line.conflicts) {
    const Entry& other = chart_.entries[i];
    const Source& source = chart_.sources[other.source];
    const std::string where =
        other.is_from_patient ? format_.say("provided by the patient"_t) : first_of({source.hospital_name, source.name});
    if (other.changed_by && head.status != Status::current) {
      listing.push_back(where);
      continue;
    }
    std::string what = other.labels.empty() ? "" : other.labels.front();
    if (other.status == Status::current) what = format_.labelled(format_.say("another dose"_t), excerpt(row_detail(format_, other, {})));
    if (other.type == "Composition") what = format_.say("a letter says to stop it"_t);
    const bool is_other_product = other.type != "Composition" && other.name != head.name && std::ranges::count(line.merged, i) == 0;
    what = format_.list({format_.labelled(is_other_product ? other.name : "", what), other.reason});
    all.push_back(without_tags(format_.say("Conflict ({0}): {1}."_t, {format_.list({where, date_of(other).substr(0, 10)}), what})));
  }
  if (!listing.empty()) all.push_back(format_.say("Still listed at {0}."_t, {format_.list(listing)}));
  return all;
}

ShownEntry ChartPresenter::shown(const Line& line) const {
  const Entry& entry = chart_.entries[line.entry];
  ShownEntry shown;
  shown.entry = &entry;
  shown.criticality = is_rejection(entry) ? entry.criticality : criticality_of(chart_, line);
  Texts reactions = entry.reactions;
  for (const std::size_t i : line.merged) std::ranges::copy(chart_.entries[i].reactions, std::back_inserter(reactions));
  if (entry.kind <= Kind::medicine) shown.facts = earlier_notes(format_, chart_, line);
  if (entry.range.empty()) format_.add(shown.facts, "Examination"_t, examination_of(chart_, entry));
  shown.name = first_of({joined(names_of_line(chart_, line), " / "), entry.name});
  if (entry.kind == Kind::medicine && !entry.is_denial) {
    shown.warnings = medicine_conflicts(line);
    if (const Texts others = other_substances(chart_, line); !others.empty())
      shown.labels.push_back(format_.labelled(lower_case(format_.say("Also named"_t)), format_.list(others)));
  } else {
    for (const std::size_t i : line.conflicts) shown.warnings.push_back(conflict_text(entry, chart_.entries[i]));
  }
  for (const std::string& reason : earlier_stops(chart_, line)) shown.warnings.push_back(format_.say("Stopped before: {0}."_t, {reason}));
  if (entry.is_denial && !entry.is_unassessed && entry.status == Status::current &&
      !(entry.kind == Kind::allergy ? is_denial_safe() : is_complete())) {
    shown.warnings.push_back(entry.kind == Kind::allergy && is_allergy_mentioned_
                                 ? format_.say("Do not rely on this: other entries or letters mention an allergy."_t)
                                 : format_.say("Do not rely on this: some records are unread or missing."_t));
  }
  shown = finished(format_, std::move(shown), reactions);
  if (is_old_result(chart_, entry) && shown.tone != Tone::ended) shown.tone = shown.warnings.empty() ? Tone::plain : Tone::warning;
  return shown;
}

std::map<std::size_t, std::string> ChartPresenter::doubted_entries() const {
  std::map<std::size_t, std::string> all;
  const auto add = [&](std::size_t i, const std::string& text) {
    if (!is_visit_reason(chart_.entries[i])) all[i] = format_.say("May not be current, whatever its status: {0}"_t, {text});
  };
  for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
    const Entry& entry = chart_.entries[i];
    const bool is_doubted = entry.changed_by || (!is_observed(entry) && stands_out(entry));
    if (is_doubted && !entry.is_ended_by_tag && chart_.fates[i] <= Fate::merged) add(i, shown_entry(format_, entry).text);
  }
  for (const Section section : {Section::medicines, Section::problems}) {
    for (const Line& line : chart_.lines(section)) {
      const auto speaks_against = [&](std::size_t i) {
        const Entry& other = chart_.entries[i];
        return is_ending(other) || other.status == Status::past || other.type == "Composition";
      };
      if (std::ranges::none_of(line.conflicts, speaks_against)) continue;
      const std::string text = shown(line).text;
      add(line.entry, text);
      for (const std::size_t i : line.merged) {
        if (chart_.entries[i].status == Status::current) add(i, text);
      }
    }
  }
  return all;
}

std::map<std::size_t, Remark> ChartPresenter::remarks_on(const std::string& record) const {
  std::map<std::size_t, Remark> all;
  const auto is_here = [&](std::size_t i) {
    return chart_.entries[i].is_whole_resource && chart_.sources[chart_.entries[i].source].name == record;
  };
  const auto add = [&](std::size_t i, std::string text) {
    all.emplace(chart_.entries[i].position, Remark{chart_.entries[i].type, std::move(text)});
  };
  const auto add_later = [&](std::size_t i, std::size_t later) {
    if (std::string text = change_text(format_, chart_, i, later); !text.empty()) add(i, std::move(text));
  };
  for (std::size_t i = 0; i < chart_.entries.size(); ++i) {
    if (!is_here(i) || chart_.entries[i].kind > Kind::other) continue;
    if (chart_.fates[i] == Fate::superseded) add_later(i, chart_.newest[i]);
    if (chart_.fates[i] == Fate::outweighed) add(i, format_.say("Do not rely on this: other entries say otherwise. See the summary."_t));
    const Entry& entry = chart_.entries[i];
    if (entry.is_ended_by_tag) add_later(i, *entry.changed_by);
    if (entry.changed_by && entry.status == Status::past) add(i, format_.say("In the chart: {0}"_t, {shown_entry(format_, entry).text}));
  }
  return all;
}

std::string ChartPresenter::empty_text(Section section) const {
  if (section != Section::allergies && section != Section::medicines && section != Section::problems) return {};
  const bool is_loading = std::ranges::any_of(chart_.coverage.findings, is_awaited) || std::ranges::any_of(chart_.findings, is_awaited);
  if (is_loading || (section == Section::allergies && !(unread_allergies_.empty() && unread_keywords_.empty())))
    return format_.say("Not known: some records are unread."_t);
  if (section == Section::allergies && is_allergy_mentioned_) {
    return format_.say("None is recorded as such, but other entries or letters mention an allergy."_t);
  }
  return format_.say("Nothing was found in these records. That does not mean that there is none."_t);
}

Texts effects_of_leaving_out(const Chart& whole, const Chart& part) {
  const Formatter format(whole.language);
  // Returns, for each section of what is in force, the lines that only one chart has.
  const auto only_in = [&](const Chart& one, const Chart& other) {
    Texts groups;
    for (const Section section : {Section::alerts, Section::directives, Section::implants, Section::pregnancy, Section::allergies,
                                  Section::medicines, Section::problems}) {
      const Texts names = names_only_in(one, other, section);
      if (!names.empty()) groups.push_back(format.say("{0} ({1})"_t, {format.say(heading_of(section).title), format.list(names)}));
    }
    return groups;
  };
  Texts all;
  if (const Texts revived = only_in(part, whole); !revived.empty()) {
    all.push_back(format.say("Doctors would take this to be true now, although it is not: {0}."_t, {format.clauses(revived)}));
  }
  if (const Texts lost = only_in(whole, part); !lost.empty())
    all.push_back(format.say("The summary for doctors would lack: {0}."_t, {format.clauses(lost)}));
  const Texts hidden = names_only_in(whole, part, Section::problems);
  if (const Texts named = mentions_in(format, part, hidden); !named.empty())
    all.push_back(format.say("Doctors could still read of this in other records: {0}."_t, {format.list(named)}));
  const auto is_unsearched = [](const Source& one) { return one.is_left_out() && one.content == Content::document && one.letters.empty(); };
  if (!hidden.empty() && std::ranges::any_of(part.sources, is_unsearched))
    all.push_back(format.say("PDFs and pictures were not searched, and may mention it."_t));
  return all;
}

std::string status_text(const Formatter& format, RecordStatus status) {
  switch (status) {
    case RecordStatus::corrected: return format.say("Corrected: a later record replaces this one. Do not rely on it."_t);
    case RecordStatus::withdrawn: return format.say("Withdrawn by its author. Do not rely on it."_t);
    case RecordStatus::unknown: return format.say("The hospital has not confirmed that this record is still current."_t);
    case RecordStatus::current: break;
  }
  return {};
}

}  // namespace caduceus::clinical
