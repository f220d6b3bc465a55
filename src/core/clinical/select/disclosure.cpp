#include "core/clinical/select/disclosure.h"

#include <algorithm>
#include <numeric>
#include <unordered_map>

#include "core/clinical/read/mentions.h"
#include "core/clinical/select/ingredients.h"

namespace caduceus::clinical {
namespace {

constexpr std::string_view known_allergy_prefix = "allergy|";

bool is_listed_name(const RecordFacts::Names& names, const RecordFacts::Name& name) { return std::ranges::count(names.items, name) > 0; }

// "HIV" is in the diagnosis or reason "HIV infection".
bool is_in_a_name(const RecordFacts::Names& names, const HiddenName& part) {
  return std::ranges::any_of(names.items, [&](const RecordFacts::Name& one) { return has_whole_words(one.value, part.name.value); });
}

bool states_ingredient(const RecordFacts& facts, const RecordFacts::Name& key) {
  return std::ranges::any_of(facts.ingredients.items, [&](const RecordFacts::Ingredient& one) { return is_listed_name(one.keys, key); });
}

bool stops_a_medicine(const RecordFacts& facts) {
  return !std::ranges::all_of(facts.ingredients.items, &RecordFacts::Ingredient::is_given);
}

void add_given_medicines(const RecordFacts& facts, std::set<RecordFacts::Name>& keys) {
  for (const RecordFacts::Ingredient& one : facts.ingredients.items) {
    if (one.is_given) keys.insert(one.keys.items.begin(), one.keys.items.end());
  }
}

void add_alert_keys(const RecordFacts& facts, std::set<std::uint64_t>& keys) {
  for (const RankedEntry& entry : facts.ranked.items) {
    if (entry.rank == Rank::alert) keys.insert(entry.key);
  }
}

template <class Key>
std::optional<std::size_t> first_holder(const std::map<Key, std::set<std::size_t>>& holders, const Key& key) {
  const auto found = holders.find(key);
  return found == holders.end() || found->second.empty() ? std::nullopt : std::optional(*found->second.begin());
}

// Returns the diagnoses that a record makes known. Billing codes say "Gout, unspecified" for gout, which older terms do not equate.
RecordFacts::Names diagnoses_told_by(const RecordFacts& facts, bool is_strict) {
  constexpr std::string_view before = "unspecified ", after = ", unspecified";
  RecordFacts::Names all = facts.diagnoses;
  if (is_strict) return all;
  for (const RecordFacts::Name& name : facts.diagnoses.items) {
    if (name.value.starts_with(before)) all.items.push_back({name.value.substr(before.size())});
    if (name.value.ends_with(after)) all.items.push_back({name.value.substr(0, name.value.size() - after.size())});
  }
  return all;
}

// Visits the reasons and the keys of the ingredients that a record states, and its diagnoses.
void for_each_stated_name(const RecordFacts& facts, const std::function<void(const RecordFacts::Name&)>& visit) {
  for (const RecordFacts::Name& name : facts.diagnoses.items) visit(name);
  for (const RecordFacts::Name& name : facts.indications.items) visit(name);
  for (const RecordFacts::Ingredient& one : facts.ingredients.items) {
    for (const RecordFacts::Name& key : one.keys.items) visit(key);
  }
}

}  // namespace

RecordFacts::Name known_allergy_name(const RecordFacts::Name& key) { return {std::string(known_allergy_prefix) + key.value}; }

bool Disclosure::names_problem() const {
  return std::ranges::any_of(names, [](const HiddenName& one) { return one.kind != NameKind::medicine; });
}

DisclosureJudge::DisclosureJudge(std::vector<JudgedRecord> records, JudgeOptions options, const Covers& covers)
    : records_(std::move(records)),
      options_(options),
      is_tracking_(options.tracks_allergies),
      order_(records_.size()),
      links_(records_.size()) {
  for (JudgedRecord& one : records_) {
    if (one.is_by_reader && (one.standing == Standing::ordinary || one.standing == Standing::unshared)) one.standing = Standing::absent;
    if (one.standing == Standing::withheld || one.standing == Standing::repeat || !one.hidden_elsewhere.items.empty()) is_tracking_ = true;
  }
  std::iota(order_.begin(), order_.end(), std::size_t{0});
  std::ranges::stable_sort(order_, {}, [&](std::size_t i) { return records_[i].batch; });
  link_records();
  judge_all({}, covers);
  // A repeat that only hindsight finds may hide further names. Each round only adds names, so the loop ends.
  for (std::size_t count = 0; options_.looks_back;) {
    const std::vector<HiddenName> names = hidden_names();
    if (names.size() <= std::exchange(count, names.size())) break;
    judge_all(names, covers);
  }
}

void DisclosureJudge::link_records() {
  std::unordered_map<std::uint64_t, std::size_t> by_number;
  by_number.reserve(records_.size());
  for (std::size_t i = 0; i < records_.size(); ++i) by_number.emplace(records_[i].number, i);
  for (std::size_t i = 0; i < records_.size(); ++i) {
    if (records_[i].standing == Standing::absent) continue;
    for (const std::uint64_t number : facts(i).version_of.items) {
      if (const auto found = by_number.find(number); found != by_number.end()) links_[i].version_of.push_back(found->second);
    }
    if (const auto replaced = records_[i].replaces) {
      links_[i].version_of.assign(1, *replaced);
      links_[i].updated.push_back({*replaced});
    }
    for (const RecordUpdate& update : facts(i).updates.items) {
      const auto record = by_number.find(update.record), by = by_number.find(update.by);
      if (update.kind == UpdateKind::content || record == by_number.end() || by == by_number.end()) continue;
      links_[by->second].updated.push_back({record->second, &update, record->second});
      if (update.kind == UpdateKind::version) links_[record->second].updated.push_back({by->second, &update, record->second});
    }
    for (const RecordUpdate& ending : facts(i).endings.items) {
      if (const auto found = by_number.find(ending.record); found != by_number.end())
        links_[i].ended.emplace_back(found->second, ending.position);
    }
  }
}

void DisclosureJudge::judge_all(const std::vector<HiddenName>& hidden_at_first, const Covers& covers) {
  states_.assign(records_.size(), {});
  known_ = {};
  for (const HiddenName& one : hidden_at_first)
    (one.kind == NameKind::diagnosis ? known_.diagnoses : known_.others).try_emplace(one.name, Hider{one.source.value(), one.cause});
  if (is_tracking_) open_ticked_names();
  for (auto begin = order_.begin(); begin != order_.end();) {
    const auto end = std::find_if(begin, order_.end(), [&](std::size_t i) { return records_[i].batch != records_[*begin].batch; });
    judge_batch({begin, end}, covers);
    begin = end;
  }
}

// A mention counts only if the name was stated by then, and not just by the reader. "HIV test ordered" thus opens no later diagnosis.
void DisclosureJudge::open_ticked_names() {
  std::map<Name, std::uint64_t> first_stated;
  for (const std::size_t i : order_) {
    if (records_[i].is_by_reader || records_[i].standing == Standing::absent) continue;
    for_each_stated_name(facts(i), [&](const Name& name) { first_stated.try_emplace(name, records_[i].batch); });
  }
  for (const std::size_t i : order_) {
    if (records_[i].is_by_reader || records_[i].standing != Standing::ticked) continue;
    for_each_stated_name(facts(i), [&](const Name& name) { known_.open_others[name].insert(i); });
    for (const Name& name : diagnoses_told_by(facts(i), is_strict()).items) {
      known_.open_diagnoses[name].insert(i);
      known_.open_others[name].insert(i);
    }
    for (const Name& name : facts(i).mentions.items) {
      const auto stated = first_stated.find(name);
      if (stated == first_stated.end() || stated->second > records_[i].batch || (is_strict() && is_ingredient_key(name.value))) continue;
      known_.open_others[name].insert(i);
      if (!is_strict()) known_.open_diagnoses[name].insert(i);
    }
    known_.ticked_elsewhere.insert(records_[i].hidden_elsewhere.items.begin(), records_[i].hidden_elsewhere.items.end());
  }
}

// The inner loop only adds what the reader has, and the outer one only what is kept back, so both end.
void DisclosureJudge::judge_batch(std::span<const std::size_t> batch, const Covers& covers) {
  do {
    for (const std::size_t i : batch) states_[i].is_had = false;
    while (std::ranges::count_if(batch, [&](std::size_t i) { return admit(i, covers); }) > 0) {
    }
  } while (is_tracking_ && std::ranges::count_if(batch, [&](std::size_t i) { return keep_back(i); }) > 0);
  if (!is_tracking_) return;
  for (const std::size_t i : batch) remember(i);
  for (const std::size_t i : batch) {
    if (records_[i].replaces && records_[i].standing != Standing::absent) forget(*records_[i].replaces);
  }
}

// Returns whether the reader newly has the record.
bool DisclosureJudge::admit(std::size_t i, const Covers& covers) {
  const JudgedRecord& record = records_[i];
  State& state = states_[i];
  if (state.is_had || record.standing == Standing::absent) return false;
  // A record that the patient cannot see brings in only its corrections.
  const auto brings_in = [&](std::size_t one) { return states_[one].is_had && (!records_[one].is_delayed || record.replaces == one); };
  const std::vector<std::size_t>& earlier = links_[i].version_of;
  if (record.standing != Standing::ticked) state.verdict = assess(i, !earlier.empty() && std::ranges::all_of(earlier, brings_in));
  if (record.standing == Standing::ticked || record.standing == Standing::shown) {
    state.is_had = true;
  } else if (record.standing != Standing::unshared) {
    state.is_had = covers ? covers(*this, i, state.verdict) : state.verdict.passes();
  }
  return state.is_had;
}

// Hides what a withheld record or a repeat hides. Returns whether that has changed anything.
bool DisclosureJudge::keep_back(std::size_t i) {
  State& state = states_[i];
  if (state.is_had || records_[i].standing == Standing::absent) return false;
  const Disclosure found = assess(i, false);
  if (found.passes()) return false;
  bool has_changed = !std::exchange(state.is_kept_back, true);
  const std::optional<std::size_t> cause = found.is_withheld ? std::optional(i) : found.cause;
  const auto hide = [&](Hiders& hiders, const RecordFacts::Names& names) {
    for (const Name& name : names.items) {
      const auto [place, is_new] = hiders.try_emplace(name, Hider{i, cause});
      if (is_new || (place->second.source != i && std::exchange(place->second.is_alone, false))) has_changed = true;
    }
  };
  // If repeats passed on all that they have, one withheld record would spread over the whole file.
  const bool has_diagnosis = std::ranges::count(found.names, NameKind::diagnosis, &HiddenName::kind) > 0;
  const bool hides_all = found.is_withheld || (is_strict() && (found.updates || has_diagnosis));
  const bool gives_reason =
      std::ranges::any_of(found.names, [&](const HiddenName& one) { return is_in_a_name(facts(i).indications, one); });
  if (hides_all || is_strict()) hide(known_.diagnoses, facts(i).diagnoses);
  if (hides_all) hide(known_.others, facts(i).indications);
  if (hides_all || (is_strict() && found.names_problem()) || (options_.purpose == JudgedFor::consent && gives_reason)) {
    state.hides_medicines = true;
    for (const Ingredient& one : facts(i).ingredients.items) hide(known_.others, one.keys);
  }
  // Its allergies are not new even to its own batch.
  if (found.is_withheld) remember(i);
  return has_changed;
}

// Notes what a record means for later ones.
void DisclosureJudge::remember(std::size_t i) {
  const JudgedRecord& record = records_[i];
  if (record.is_by_reader || record.standing == Standing::absent || (record.is_upload && !states_[i].is_had)) return;
  for (const RecordFacts::Names& allergy : facts(i).allergies.items) {
    for (const Name& key : allergy.items) known_.allergies[key].insert(i);
  }
  if (!states_[i].is_had) return;
  for (const auto& entry : links_[i].ended) known_.ended[entry].insert(i);
  if (record.is_delayed || record.is_upload || record.standing == Standing::ticked) return;
  const auto open = [&](Holders& holders, const RecordFacts::Names& names) {
    for (const Name& name : names.items) {
      if (!hidden(name)) holders[name].insert(i);
    }
  };
  const RecordFacts::Names diagnoses = diagnoses_told_by(facts(i), is_strict());
  if (!is_strict()) open(known_.open_diagnoses, diagnoses);
  open(known_.open_others, diagnoses);
  open(known_.open_others, facts(i).indications);
  for (const Ingredient& one : facts(i).ingredients.items) {
    if (!hidden(one)) open(known_.open_others, one.keys);
  }
}

// The patient's chart no longer has a record that was corrected or withdrawn. What it hides, or opens by a tick, stays so.
void DisclosureJudge::forget(std::size_t i) {
  states_[i].is_replaced = true;
  for (const RecordFacts::Names& allergy : facts(i).allergies.items) {
    for (const Name& key : allergy.items) known_.allergies[key].erase(i);
  }
  for (const auto& entry : links_[i].ended) known_.ended[entry].erase(i);
  if (records_[i].standing == Standing::ticked) return;
  const auto close = [&](const Name& name) {
    known_.open_diagnoses[name].erase(i);
    known_.open_others[name].erase(i);
  };
  for_each_stated_name(facts(i), close);
  std::ranges::for_each(diagnoses_told_by(facts(i), is_strict()).items, close);
}

Disclosure DisclosureJudge::assess(std::size_t i, bool is_version) const {
  const Standing standing = records_[i].standing;
  Disclosure found{.is_withheld = standing == Standing::withheld, .is_version = is_version};
  if (!is_tracking_) return found;
  found.names = hidden_names_in(i, is_version);
  const auto updated = std::ranges::find_if(links_[i].updated, [&](const Update& one) { return makes_repeat(one); });
  if (!is_version && updated != links_[i].updated.end()) {
    found.updates = updated->other;
    found.cause = states_[updated->other].verdict.is_withheld ? found.updates : states_[updated->other].verdict.cause;
  }
  if (!found.names.empty() && found.names.front().cause) found.cause = found.names.front().cause;
  const bool repeats = found.updates || !found.names.empty();
  const bool may_pass = standing == Standing::ordinary || standing == Standing::unshared;
  found.is_for_safety = repeats && (standing == Standing::shown || (may_pass && is_safe(i, found)));
  found.is_repeat = (repeats && !found.is_for_safety) || standing == Standing::repeat;
  return found;
}

// A repeat often lists all of the patient's care, and the later versions of its other entries give nothing away.
bool DisclosureJudge::makes_repeat(const Update& update) const {
  if (!states_[update.other].is_kept_back) return false;
  // All entries of a withheld record are withheld, also in its corrections. The walk is bounded, since made-up notes can form a circle.
  std::optional one = update.other;
  for (std::size_t left = records_.size(); left > 0 && one && states_[*one].is_kept_back; --left) {
    if (records_[*one].standing == Standing::withheld || records_[*one].standing == Standing::repeat) return true;
    one = records_[*one].replaces;
  }
  if (update.of_entry == nullptr || is_strict() || !options_.holds_stops) return true;
  const RecordFacts& holder = facts(update.holder);
  bool is_medicine = false;
  for (std::size_t n = 0; n < holder.ingredient_positions.items.size(); ++n) {
    if (holder.ingredient_positions.items[n] != update.of_entry->position) continue;
    if (hidden(holder.ingredients.items.at(n))) return true;
    is_medicine = true;
  }
  return !is_medicine && states_[update.other].verdict.updates;
}

std::vector<HiddenName> DisclosureJudge::hidden_names_in(std::size_t i, bool is_version) const {
  const bool is_passing_stop = !options_.holds_stops && stops_a_medicine(facts(i));
  std::vector<HiddenName> found;
  // A shorter form tells nothing new if a record that the reader has gave that very diagnosis before the name was hidden.
  const auto is_old_news = [&](const HiddenName& one) {
    if (!is_listed_name(facts(i).short_mentions, one.name)) return false;
    const Name shorter{shorter_form(one.name.value)};
    const auto gave_it = [&](std::size_t record) {
      return records_[record].batch < records_[one.source.value()].batch && is_listed_name(facts(record).diagnoses, shorter);
    };
    const auto holders = known_.open_diagnoses.find(shorter);
    return gave_it(i) || (holders != known_.open_diagnoses.end() && std::ranges::any_of(holders->second, gave_it));
  };
  std::vector<Name> mentions = (is_version ? facts(i).new_mentions : facts(i).mentions).items;
  if (!is_version) mentions.insert(mentions.end(), facts(i).short_mentions.items.begin(), facts(i).short_mentions.items.end());
  for (const Name& name : mentions) {
    auto one = hidden(name, i);
    if (one && (one->kind != NameKind::medicine || !is_passing_stop) && !is_old_news(*one)) found.push_back(std::move(*one));
  }
  for (const Ingredient& ingredient : facts(i).ingredients.items) {
    auto one = ingredient.is_given || options_.holds_stops ? hidden(ingredient, i) : std::nullopt;
    const auto had_it = [&](std::size_t earlier) { return states_ingredient(facts(earlier), one->name); };
    if (one && (!is_version || is_strict() || std::ranges::none_of(links_[i].version_of, had_it))) found.push_back(std::move(*one));
  }
  add_names_hidden_elsewhere(i, is_version, found);
  return found;
}

void DisclosureJudge::add_names_hidden_elsewhere(std::size_t i, bool is_version, std::vector<HiddenName>& found) const {
  for (const Name& name : records_[i].hidden_elsewhere.items) {
    if (name.value.starts_with(known_allergy_prefix)) continue;
    const auto had_it = [&](std::size_t earlier) { return is_listed_name(records_[earlier].hidden_elsewhere, name); };
    if (known_.ticked_elsewhere.contains(name) || (is_version && std::ranges::any_of(links_[i].version_of, had_it))) continue;
    // The keys of the record's own medicines tell a cream from a tablet, which their words do not.
    const auto is_spelled_so = [&](const Name& key) { return name_in_words(mentionable_substance(key.value)) == name.value; };
    const auto is_exempt = [&](const Ingredient& one) {
      return std::ranges::any_of(one.keys.items, is_spelled_so) ||
             (!options_.holds_stops && !one.is_given && is_listed_name(one.keys, name));
    };
    if (std::ranges::none_of(facts(i).ingredients.items, is_exempt))
      found.push_back({name, is_ingredient_key(name.value) ? NameKind::medicine : NameKind::reason});
  }
}

// A record is no repeat of a name that only that record hides.
std::optional<HiddenName> DisclosureJudge::hidden(const Name& name, std::optional<std::size_t> except_by) const {
  ++lookups_;
  const auto among = [&](const Hiders& hiders, const Holders& open, NameKind kind) -> std::optional<HiddenName> {
    const auto found = hiders.find(name);
    if (found == hiders.end() || first_holder(open, name) || (found->second.is_alone && except_by == found->second.source)) return {};
    return HiddenName{name, kind, found->second.source, found->second.cause};
  };
  if (auto diagnosis = among(known_.diagnoses, known_.open_diagnoses, NameKind::diagnosis)) return diagnosis;
  return among(known_.others, known_.open_others, is_ingredient_key(name.value) ? NameKind::medicine : NameKind::reason);
}

// An ingredient is hidden if one of its keys is hidden, and none is open.
std::optional<HiddenName> DisclosureJudge::hidden(const Ingredient& ingredient, std::optional<std::size_t> except_by) const {
  std::optional<HiddenName> found;
  for (const Name& key : ingredient.keys.items) {
    if (first_holder(known_.open_others, key)) return std::nullopt;
    if (!found) found = hidden(key, except_by);
  }
  return found;
}

bool DisclosureJudge::has_new_allergy(std::size_t record) const {
  const auto is_new = [&](const RecordFacts::Names& allergy) {
    return std::ranges::none_of(allergy.items, [&](const Name& key) {
      return first_holder(known_.allergies, key) || is_listed_name(records_[record].hidden_elsewhere, known_allergy_name(key));
    });
  };
  return std::ranges::any_of(facts(record).allergies.items, is_new);
}

// Applies rule 4. A correction of a record that is kept back never passes, since it says nearly the same.
bool DisclosureJudge::is_safe(std::size_t i, const Disclosure& found) const {
  const auto replaced = records_[i].replaces;
  if ((found.updates && is_strict()) || (replaced && states_[*replaced].is_kept_back)) return false;
  const bool has_diagnosis = std::ranges::count(found.names, NameKind::diagnosis, &HiddenName::kind) > 0;
  if (has_new_allergy(i) && (!is_strict() || !has_diagnosis)) return true;

  const auto is_in_force = [&](const std::pair<std::size_t, std::uint32_t>& entry) {
    const State& holder = states_[entry.first];
    return holder.is_had && !holder.is_replaced && !records_[entry.first].is_delayed && !first_holder(known_.ended, entry);
  };
  const auto is_stated = [&](const HiddenName& one) {
    return is_in_a_name(facts(i).diagnoses, one) || states_ingredient(facts(i), one.name);
  };
  return std::ranges::any_of(links_[i].ended, is_in_force) && std::ranges::none_of(found.names, is_stated) &&
         (!is_strict() || !found.names_problem());
}

std::vector<HiddenName> DisclosureJudge::hidden_names() const {
  std::set<Name> names;
  for (const Hiders* const hiders : {&known_.diagnoses, &known_.others}) {
    for (const auto& one : *hiders) {
      if (!is_ingredient_key(one.first.value)) names.insert(one.first);
    }
  }
  for (std::size_t i = 0; i < records_.size(); ++i) {
    for (const Ingredient& one : facts(i).ingredients.items) {
      if (states_[i].hides_medicines && hidden(one)) names.insert(one.keys.items.begin(), one.keys.items.end());
    }
  }
  std::vector<HiddenName> all;
  for (const Name& name : names) {
    if (auto one = hidden(name)) all.push_back(std::move(*one));
  }
  return all;
}

std::vector<std::pair<RecordFacts::Name, std::size_t>> DisclosureJudge::open_names(std::size_t withheld) const {
  std::map<Name, std::size_t> all;
  for_each_stated_name(facts(withheld), [&](const Name& name) {
    const bool is_diagnosis = is_listed_name(facts(withheld).diagnoses, name);
    if (const auto holder = first_holder(is_diagnosis ? known_.open_diagnoses : known_.open_others, name)) all.try_emplace(name, *holder);
  });
  return {all.begin(), all.end()};
}

std::map<std::size_t, std::set<std::uint32_t>> DisclosureJudge::mixed_repeats() const {
  std::set<Name> medicines;  // that the reader has
  std::set<std::uint64_t> alerts;  // that the reader has, or the patient has hidden
  for (std::size_t i = 0; i < records_.size(); ++i) {
    const bool is_had = states_[i].is_had && !states_[i].is_replaced;
    if (is_had) add_given_medicines(facts(i), medicines);
    if (is_had || states_[i].verdict.is_withheld) add_alert_keys(facts(i), alerts);
  }
  std::map<std::size_t, std::set<std::uint32_t>> mixed;
  for (std::size_t i = 0; i < records_.size(); ++i) {
    if (!states_[i].verdict.is_repeat || states_[i].verdict.is_withheld || states_[i].is_had || states_[i].is_replaced) continue;
    const auto is_known_key = [&](const Name& key) { return medicines.contains(key) || is_listed_name(records_[i].hidden_elsewhere, key); };
    for (std::size_t n = 0; n < facts(i).ingredient_positions.items.size(); ++n) {
      const Ingredient& one = facts(i).ingredients.items.at(n);
      if (one.is_given && !hidden(one) && std::ranges::none_of(one.keys.items, is_known_key))
        mixed[i].insert(facts(i).ingredient_positions.items[n]);
    }
    for (const RankedEntry& entry : facts(i).ranked.items) {
      if (entry.rank == Rank::alert && !alerts.contains(entry.key)) mixed[i].insert(entry.position);
    }
  }
  return mixed;
}

}  // namespace caduceus::clinical
