#include "client/patient/emergency/hidden_repeats.h"

#include <algorithm>
#include <span>

#include "client/patient/consent/stop_upkeep.h"
#include "core/clinical/read/mentions.h"
#include "core/clinical/select/ingredients.h"
#include "core/clinical/text/rtf.h"
#include "core/roles/patient/consent/name_lists.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/earlier_logs.h"

namespace caduceus {
namespace {

namespace pat = roles::patient;

pat::FoundRepeat::Names stored_names(const clinical::Texts& texts) {
  pat::FoundRepeat::Names names;
  for (const std::string& text : texts) {
    if (std::ranges::count(names.items, text, &Text<0, UINT32_MAX>::value) == 0) names.items.push_back({text});
  }
  return names;
}

// A hospital that refuses the stop key does not look for repeats.
bool looks_for_repeats(const roles::WriteSet& step, const Identity& hospital) { return has_acknowledged_stop_key(step, hospital); }

bool can_be_gap(const roles::WriteSet& step, const pat::HeldRecord& repeat, bool is_forbidden) {
  return !is_forbidden && looks_for_repeats(step, repeat.name().hospital);
}

bool has_tags_for(const roles::WriteSet& step, const pat::RecordName& repeat, const TransactionHash& cause) {
  const pat::NameList list = step.get(pat::name_lists, pat::NameListKey{{}, repeat.hospital}).value_or(pat::NameList{});
  const auto applies = [&](const pat::ListedName& one) { return one.source == cause && one.name.applies_to(repeat.place); };
  return looks_for_repeats(step, repeat.hospital) && std::ranges::any_of(list.names.items, applies);
}

// Numbers the records as their hospitals order them. A move puts a whole history into one batch, so there the time counts.
std::vector<std::uint64_t> order_at_hospitals(std::span<const pat::HeldRecord> records) {
  const auto arrival = [](const pat::HeldRecord& one) { return std::pair(one.notice.place.batch, one.notice.terms.written); };
  std::vector<std::pair<std::uint32_t, Time>> sorted(records.size());
  std::ranges::transform(records, sorted.begin(), arrival);
  std::ranges::sort(sorted);
  std::vector<std::uint64_t> order;
  order.reserve(records.size());
  for (const pat::HeldRecord& one : records)
    order.push_back(static_cast<std::uint64_t>(std::ranges::lower_bound(sorted, arrival(one)) - sorted.begin()));
  return order;
}

bool has_erased_hidden_record(const roles::WriteSet& step) {
  return std::ranges::any_of(pat::hidden_by_patient(step), [&](const TransactionHash& htxm) {
    return pat::record_at(step, step.get(pat::records_by_hash, htxm).value()).value().erased.has_value();
  });
}

bool can_open_name(const clinical::RecordFacts& facts, const clinical::RecordFacts::Name& name, bool is_diagnosis) {
  const auto has = [&](const clinical::RecordFacts::Names& names) { return std::ranges::count(names.items, name) > 0; };
  const auto is_medicine = [&](const clinical::RecordFacts::Ingredient& one) { return has(one.keys); };
  return has(facts.diagnoses) || (!is_diagnosis && (has(facts.indications) || std::ranges::any_of(facts.ingredients.items, is_medicine)));
}

}  // namespace

RepeatFinder::RepeatFinder(const roles::WriteSet& step, LongRecords long_records, Language language, Time now)
    : judged_(step, std::move(long_records), language, now) {
  first_versions_.reserve(summary().records.size());
  for (const pat::HeldRecord& one : summary().records) first_versions_.push_back(pat::versions_up_to(step, one.htxm()).back());
}

bool RepeatFinder::is_read(std::size_t source) const {
  const clinical::Source& one = summary().chart.sources[source];
  return one.feeds_chart() && one.content != clinical::Content::not_fetched && one.content != clinical::Content::notice;
}

// Returns the records that pass, although a version which they correct has a hidden name. A doctor can still read that version, and a
// choice applies to all versions of a record.
std::map<std::size_t, clinical::Disclosure> RepeatFinder::corrected_repeats(const roles::WriteSet& step, const clinical::Standings& chosen,
                                                                            const clinical::DisclosureJudge& judge) const {
  const std::vector<clinical::HiddenName> hidden = judge.hidden_names();
  std::map<TransactionHash, std::size_t> passing;
  for (std::size_t i = 0; i < first_versions_.size() && !hidden.empty(); ++i) {
    if (is_read(i) && !chosen.contains(i) && !judge.verdict(i).is_repeat && !judge.verdict(i).is_for_safety)
      passing.emplace(first_versions_[i], i);
  }
  std::map<std::size_t, clinical::Disclosure> all;
  for (std::size_t i = 0; i < first_versions_.size(); ++i) {
    clinical::AnalysedRecord old{summary().chart.sources[i], 0, clinical::has_readable_text(record(i).notice.media_type.value)};
    if (old.source.feeds_chart() || !passing.contains(first_versions_[i])) continue;
    old.source.status = clinical::RecordStatus::current;
    const std::string words = words_of_record(old, summary().json_of(step, i), summary().chart.now);
    for (const clinical::HiddenName& one : hidden) {
      const std::string_view name =
          one.kind == clinical::NameKind::medicine ? clinical::mentionable_substance(one.name.value) : std::string_view(one.name.value);
      if (name.empty() || !clinical::has_whole_words(words, name)) continue;
      all.try_emplace(passing.at(first_versions_[i]), clinical::Disclosure{.is_repeat = true, .cause = one.cause})
          .first->second.names.push_back(one);
    }
  }
  return all;
}

// Each hospital judges its own records alone, so it does not know that another one's record has opened a name.
std::map<std::size_t, clinical::Disclosure> RepeatFinder::left_out_by_hospitals(const roles::WriteSet& step,
                                                                                const clinical::Standings& chosen) const {
  std::set<Identity> hospitals;
  for (const auto& [i, standing] : chosen) {
    if (standing == clinical::Standing::withheld) hospitals.insert(record(i).name().hospital);
  }
  const bool holds_stops =
      std::ranges::all_of(pat::visited(step), [&](const Identity& one) { return has_acknowledged_stop_key(step, one); });
  const std::vector<std::uint64_t> order = order_at_hospitals(summary().records);
  std::map<std::size_t, clinical::Disclosure> all;
  for (const Identity& hospital : hospitals) {
    if (!looks_for_repeats(step, hospital)) continue;
    std::vector<clinical::JudgedRecord> records = judged_.facts().judged(chosen);
    for (std::size_t i = 0; i < records.size(); ++i) {
      records[i].batch = order[i];
      if (record(i).name().hospital != hospital) records[i].standing = clinical::Standing::absent;
    }
    const clinical::DisclosureJudge judge(std::move(records), {.purpose = clinical::JudgedFor::emergency, .holds_stops = holds_stops});
    for (std::size_t i = 0; i < first_versions_.size(); ++i) {
      if (judge.verdict(i).is_repeat) all.emplace(i, judge.verdict(i));
    }
  }
  return all;
}

// Returns what doctors would miss with each repeat. A gap cannot stand in for an allergy, or for a stop whose entry stays visible at a
// hospital that cannot mark it.
std::map<std::size_t, RepeatFinder::Dangers> RepeatFinder::dangers(const roles::WriteSet& step,
                                                                   const clinical::DisclosureJudge& judge) const {
  const std::vector<clinical::Entry>& entries = summary().chart.entries;
  const auto mixed = judge.mixed_repeats();
  std::map<std::size_t, Dangers> all;
  const auto add = [&](std::size_t source, const clinical::Entry& entry, bool forbids_gap) {
    all[source].names.push_back(entry.name);
    all[source].forbids_gap |= forbids_gap;
  };
  for (const clinical::Entry& entry : entries) {
    const auto found = mixed.find(entry.source);
    // A new allergy lets a repeat pass, unless the repeat is a correction.
    const bool is_corrected_allergy =
        entry.kind == clinical::Kind::allergy && !entry.is_denial && first_versions_[entry.source] != record(entry.source).htxm();
    if (is_corrected_allergy || (found != mixed.end() && found->second.contains(static_cast<std::uint32_t>(entry.position))))
      add(entry.source, entry, is_corrected_allergy);
  }
  for (const clinical::EntryUpdate& stop : stops_across_hospitals(summary())) {
    const std::size_t source = entries[stop.entry].source;
    const bool stays = judge.reader_has(source) || mixed.contains(source);
    if (stays && !has_acknowledged_stop_key(step, record(source).name().hospital)) add(entries[stop.by].source, entries[stop.entry], true);
  }
  return all;
}

RepeatFinder::Repeats RepeatFinder::repeats(const roles::WriteSet& step) const {
  const clinical::Standings chosen = judged_.for_emergencies(step);
  clinical::DisclosureJudge judge = judged_.judge(chosen, clinical::JudgedFor::emergency);
  const auto corrected = corrected_repeats(step, chosen, judge);
  auto left_out = left_out_by_hospitals(step, chosen);
  clinical::Standings with_corrected = chosen;
  for (const auto& [i, verdict] : corrected) {
    with_corrected[i] = clinical::Standing::repeat;
    const pat::RecordName first = step.get(pat::records_by_hash, first_versions_[i]).value_or(record(i).name());
    const pat::RecordName cause = record(verdict.cause.value_or(i)).name();
    if (cause.hospital == first.hospital && cause.place < first.place && looks_for_repeats(step, cause.hospital))
      left_out.emplace(i, verdict);
  }
  if (!corrected.empty()) judge = judged_.judge(with_corrected, clinical::JudgedFor::emergency);
  auto lost = dangers(step, judge);
  Repeats all;
  for (std::size_t i = 0; i < first_versions_.size(); ++i) {
    const bool is_repeat = judge.verdict(i).is_repeat;
    if (!is_read(i) || judge.verdict(i).is_withheld || (!is_repeat && !left_out.contains(i))) continue;
    const clinical::Disclosure& verdict = corrected.contains(i) ? corrected.at(i) : is_repeat ? judge.verdict(i) : left_out.at(i);
    pat::FoundRepeat& one = all[i];
    one.names = stored_names(judged_.facts().shown(verdict.names));
    one.dangers = stored_names(lost[i].names);
    one.needs_answer = (!is_repeat || !lost[i].names.empty()) && !pat::has_agreed_to_hide(step, record(i));
    one.is_left_out = left_out.contains(i) || (one.needs_answer && can_be_gap(step, record(i), lost[i].forbids_gap));
    if (!verdict.cause) continue;
    one.cause = first_versions_[*verdict.cause];
    one.is_left_out = one.is_left_out || has_tags_for(step, record(i).name(), record(*verdict.cause).htxm());
  }
  return all;
}

bool RepeatFinder::hide_repeats(roles::WriteSet& step, bool has_all_records, Time now) const {
  const Repeats found = repeats(step);
  std::map<Identity, std::size_t> room;  // for repeats, each of which takes two choices
  for (const Identity& hospital : pat::hospitals_with_records(step)) room[hospital] = pat::room_for_upkeep(step, hospital, now) / 2;
  bool has_room = true;
  for (const auto& [i, repeat] : found) {
    step.put(pat::found_repeats, first_versions_[i], repeat);
    std::size_t& left = room[record(i).name().hospital];
    const bool is_marked = pat::is_hidden_as_repeat(step, first_versions_[i]);
    const bool is_shown = repeat.needs_answer && !repeat.is_left_out;
    if (!is_marked && !is_shown) {
      has_room = has_room && left > 0;
      if (left == 0) continue;
      --left;
    }
    // A device that is behind shows nothing that another one has hidden.
    if (repeat.needs_answer && (is_marked ? !has_all_records : is_shown)) continue;
    repeat.needs_answer && !is_shown ? pat::await_answer_about(step, record(i), now) : pat::hide_as_repeat(step, record(i), !is_shown, now);
  }
  lift_former_repeats(step, found, has_all_records, now);
  return has_room;
}

// A withdrawn repeat stays hidden, since its hospital still has what it said.
void RepeatFinder::lift_former_repeats(roles::WriteSet& step, const Repeats& found, bool has_all_records, Time now) const {
  const bool knows_all_causes = has_all_records && pat::earlier_keys_of(step).are_settled() && !has_erased_hidden_record(step);
  std::set<TransactionHash> read;
  for (std::size_t i = 0; i < first_versions_.size(); ++i) {
    if (is_read(i)) read.insert(first_versions_[i]);
  }
  std::set<TransactionHash> stale;
  step.for_each_under(pat::found_repeats, {}, [&](const TransactionHash& first, const pat::FoundRepeat& /*one*/) { stale.insert(first); });
  for (std::size_t i = 0; i < first_versions_.size(); ++i) {
    const TransactionHash& first = first_versions_[i];
    if (found.contains(i) || (!has_all_records && summary().chart.sources[i].feeds_chart() && !is_read(i))) stale.erase(first);
    if (found.contains(i) || !is_read(i) || !pat::is_hidden_as_repeat(step, first)) continue;
    const auto cause = step.get(pat::found_repeats, first).value_or(pat::FoundRepeat{}).cause;
    if (knows_all_causes || (cause && read.contains(*cause))) {
      pat::hide_as_repeat(step, record(i), false, now);
    } else {
      stale.erase(first);
    }
  }
  for (const TransactionHash& first : stale) step.erase(pat::found_repeats, first);
}

clinical::Texts RepeatFinder::hidden_medicines(const roles::WriteSet& step, const std::set<std::size_t>& hidden) const {
  const clinical::Chart& chart = summary().chart;
  std::set<std::string> keys;
  for (const clinical::Line& line : chart.lines(clinical::Section::medicines)) {
    const auto is_hidden = [&](std::size_t entry) { return hidden.contains(chart.entries[entry].source); };
    if (!is_hidden(line.entry) && std::ranges::none_of(line.merged, is_hidden)) continue;
    for (const clinical::Texts& ingredient : ingredient_keys(chart.entries[line.entry])) keys.insert(ingredient.front());
  }
  std::vector<clinical::HiddenName> names = judged_.judge(judged_.for_emergencies(step), clinical::JudgedFor::emergency).hidden_names();
  std::erase_if(names, [&](const clinical::HiddenName& one) { return !keys.contains(one.name.value); });
  return judged_.facts().shown(names);
}

// Once the earliest record with a name is hidden, the others are its repeats, unless the patient has ticked them.
std::map<std::size_t, clinical::Texts> RepeatFinder::open_records(const roles::WriteSet& step, std::size_t hidden) const {
  const clinical::Standings chosen = judged_.for_emergencies(step);
  const std::vector<clinical::JudgedRecord> records = judged_.facts().judged(chosen);
  const clinical::DisclosureJudge judge = judged_.judge(chosen, clinical::JudgedFor::emergency);
  std::map<std::size_t, std::vector<clinical::HiddenName>> open;
  for (const auto& [name, holder] : judge.open_names(hidden)) {
    const bool is_diagnosis = std::ranges::count(judged_.facts().of(hidden).diagnoses.items, name) > 0;
    std::size_t earliest = holder;
    for (std::size_t i = 0; i < records.size(); ++i) {
      if (!judge.reader_has(i) || !can_open_name(judged_.facts().of(i), name, is_diagnosis)) continue;
      if (records[i].standing == clinical::Standing::ticked) open[i].push_back({name});
      if (!records[i].is_upload && records[i].batch < records[earliest].batch) earliest = i;
    }
    open[earliest].push_back({name});
  }
  std::map<std::size_t, clinical::Texts> all;
  for (const auto& [i, names] : open) all[i] = judged_.facts().shown(names);
  return all;
}

}  // namespace caduceus
