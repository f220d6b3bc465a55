#include "core/clinical/select/record_facts.h"

#include <algorithm>
#include <charconv>
#include <numeric>
#include <ranges>

#include "core/base/shown_text.h"
#include "core/clinical/lines/diagnoses.h"
#include "core/clinical/merge/allergens.h"
#include "core/clinical/merge/patient_statements.h"
#include "core/clinical/merge/record_days.h"
#include "core/clinical/read/mentions.h"
#include "core/clinical/read/security_labels.h"
#include "core/clinical/select/ingredients.h"
#include "core/clinical/show/presentation.h"
#include "core/clinical/text/names.h"
#include "core/clinical/text/rtf.h"

namespace caduceus::clinical {
namespace {

// The newest batches are each compared with the chart as it was when they came. Older ones are compared all at once, so
// that a long history costs a bounded number of charts.
constexpr std::size_t most_fact_rounds = 32;

template <class T>
void sort_uniquely(std::vector<T>& items) {
  std::ranges::sort(items);
  items.erase(std::unique(items.begin(), items.end()), items.end());
}

// Uses FNV-1a. A collision only adds a record to a comparison.
RecordFacts::Keys hashed_keys(const Texts& keys) {
  RecordFacts::Keys hashes;
  for (const std::string& key : keys) {
    std::uint32_t& hash = hashes.items.emplace_back(0x811c9dc5U);
    for (const char c : key) hash = (hash ^ static_cast<unsigned char>(c)) * 0x01000193U;
  }
  sort_uniquely(hashes.items);
  return hashes;
}

// Returns a chart that has only the record's source, with the text of its letters, and its entries.
Chart read_alone(const AnalysedRecord& record, std::string_view bytes, Seconds now) {
  Chart alone;
  Source& source = alone.sources.emplace_back(record.source);
  // A clinical document or message that was stored as a plain file is read as FHIR.
  if (source.content == Content::document && bytes.starts_with('{') && Resources(bytes).is_fhir()) source.content = Content::fhir;
  if (record.is_text && source.content != Content::fhir) source.letters = readable_text(bytes);
  if (source.content == Content::fhir) {
    const Resources resources(bytes);
    if (!resources.is_fhir()) source.content = Content::unreadable;
    if (resources.is_fhir()) alone.entries = entries_of(resources, Formatter(alone.language), now);
    add_visit_reasons(alone.entries);
    for (Entry& entry : alone.entries) {
      source.letters += attached_text(entry);
      entry.attachments.clear();
    }
  }
  if (source.origin == RecordOrigin::patient) {
    RecordEntries own{true, std::move(alone.entries), {}};
    confine_to_patient(own);
    alone.entries = std::move(own.entries);
  }
  source.letters = one_line(source.letters);
  return alone;
}

// An order keeps its date when it is stopped. Any other lastUpdated may only be the day on which a server was filled.
std::optional<Seconds> date_of_recording(const Entry& entry) {
  if (entry.kind == Kind::document && !entry.lineage.asserted) return seconds_of(entry.time);
  const bool is_stopped = entry.kind == Kind::medicine && (entry.status == Status::stopped || entry.status == Status::paused);
  return is_stopped ? std::max(entry.lineage.asserted, entry.lineage.updated) : entry.lineage.asserted;
}

void add_ingredients(const Entry& entry, RecordFacts& facts) {
  for (const Texts& keys : ingredient_keys(entry)) {
    RecordFacts::Ingredient& one = facts.ingredients.items.emplace_back();
    one.is_given = entry.status == Status::current || entry.status == Status::planned || entry.status == Status::past;
    for (const std::string& key : keys) one.keys.items.push_back({key});
    sort_uniquely(one.keys.items);
    facts.ingredient_positions.items.push_back(static_cast<std::uint32_t>(entry.position));
  }
}

void add_allergy(const Entry& entry, RecordFacts& facts) {
  RecordFacts::Names keys;
  for (std::string& key : allergen_keys(entry)) keys.items.push_back({std::move(key)});
  sort_uniquely(keys.items);
  if (!keys.items.empty()) facts.allergies.items.push_back(std::move(keys));
}

RecordFacts facts_of_entries(std::span<const Entry> entries, Content content) {
  RecordFacts facts;
  for (const Entry& entry : entries) {
    for (const std::string& name : indications_of(entry)) facts.indications.items.push_back({lower_case(name)});
    if (entry.kind > Kind::other) continue;
    facts.topics |= topics_answered_by(entry);
    add_ingredients(entry, facts);
    add_allergy(entry, facts);
    if (const auto date = date_of_recording(entry))
      facts.recorded = std::max(facts.recorded.value_or(0), static_cast<std::uint64_t>(std::max<Seconds>(*date, 0)));
    if (std::string name = diagnosis_of(entry); !name.empty()) facts.diagnoses.items.push_back({std::move(name)});
    for (const std::string& code : entry.lineage.ends) facts.ends.items.push_back({code});
    for (const std::string& code : entry.lineage.ends_identities) facts.ends.items.push_back({code});
  }
  sort_uniquely(facts.diagnoses.items);
  sort_uniquely(facts.indications.items);
  sort_uniquely(facts.ends.items);
  facts.is_unreadable = content == Content::unreadable;
  if (facts.topics == 0 && content <= Content::document) facts.topics = bit_of(content == Content::fhir ? Topic::other : Topic::documents);
  return facts;
}

// Notes the entries that a record names by tags. A tag counts whatever has become of the record that it names.
void follow_tags(RecordFacts& facts, std::uint64_t own_number, std::span<const Entry> entries,
                 const std::function<std::optional<std::uint64_t>(const std::string& id)>& number_of) {
  const auto follow = [&](const std::string& handle, bool ends) {
    const auto target = number_of(handle.substr(0, handle.find('/')));
    if (!target) return target;
    const std::string_view number = std::string_view(handle).substr(handle.find('/') + 1);
    std::uint32_t position = RecordUpdate::no_position;
    std::from_chars(number.data(), number.data() + number.size(), position);
    facts.updates.items.push_back({*target, position, own_number, UpdateKind::tag});
    if (ends) facts.endings.items.push_back(facts.updates.items.back());
    return target;
  };
  std::vector<std::uint64_t>& earlier = facts.version_of.items;
  bool has_other = false;
  for (const Entry& entry : entries) {
    for (const std::string& handle : entry.lineage.ends) follow(handle, true);
    const auto target = follow(entry.lineage.updates, false);
    if (target) earlier.push_back(*target);
    has_other = has_other || (!target && entry.kind <= Kind::panel && entry.is_whole_resource);
  }
  if (has_other) earlier.clear();
  sort_uniquely(earlier);
}

using SoughtNames = std::map<RecordFacts::Name, SoughtWords>;

void add_sought_names(SoughtNames& sought, const RecordFacts& facts) {
  for (const RecordFacts::Names* const names : {&facts.diagnoses, &facts.indications}) {
    for (const RecordFacts::Name& name : names->items) sought.try_emplace(name, std::string_view(name.value));
  }
  for (const RecordFacts::Ingredient& one : facts.ingredients.items) {
    for (const RecordFacts::Name& key : one.keys.items) {
      if (!sought.contains(key)) sought.emplace(key, mentionable_substance(key.value));
    }
  }
}

// A substance that the record itself prescribes or stops is no mention, because its keys tell a cream from a tablet.
void add_mentions(RecordFacts& facts, std::string_view words, const SoughtNames& sought) {
  std::set<std::string_view> own;
  for (const RecordFacts::Ingredient& one : facts.ingredients.items) {
    for (const RecordFacts::Name& key : one.keys.items) own.insert(sought.at(key).whole);
  }
  for (const auto& [name, text] : sought) {
    if (is_ingredient_key(name.value) && own.contains(text.whole)) continue;
    if (!text.is_in(words)) continue;
    (has_whole_words(words, text.whole) ? facts.mentions : facts.short_mentions).items.push_back(name);
    if (!facts.version_of.items.empty()) facts.new_mentions.items.push_back(name);
  }
}

// An earlier version may be older than a diagnosis, so its own mentions do not tell what is new.
void drop_old_mentions(RecordFacts& facts, std::string_view earlier_words, const SoughtNames& sought) {
  std::erase_if(facts.new_mentions.items, [&](const RecordFacts::Name& name) { return sought.at(name).is_in(earlier_words); });
}

}  // namespace

SoughtWords::SoughtWords(std::string_view text) : whole(text), shorter(shorter_form(text)) {}

bool SoughtWords::is_in(std::string_view words) const { return has_whole_words(words, whole) || has_whole_words(words, shorter); }

Topics topics_answered_by(const Entry& entry) {
  if (entry.kind == Kind::alert && std::ranges::count(entry.codes, gap_alert_system, &Code::system) > 0) return all_topics;
  const auto is_alarming = [](const Entry& one) { return is_critical(one.flag); };
  Topics topics = bit_of(topic_of(entry));
  if (entry.status == Status::forbidden || is_active_order(entry)) topics |= bit_of(Topic::alerts);
  if (is_alarming(entry) || std::ranges::any_of(entry.parts, is_alarming)) topics |= bit_of(Topic::results);
  return topics;
}

std::string diagnosis_of(const Entry& entry) {
  const bool is_diagnosis = entry.kind == Kind::problem && !entry.is_denial && !entry.is_nameless && !is_visit_reason(entry);
  return is_diagnosis ? lower_case(without_tag(entry.name)) : std::string();
}

Texts indications_of(const Entry& entry) {
  Texts all;
  for (const std::string& one : entry.indications) all.push_back(without_tag(one));
  std::erase_if(all, [](const std::string& name) {
    return name.size() < 2 || is_among(lower_case(name), {"follow-up",    "follow up", "check-up",    "checkup",   "review", "routine",
                                                          "consultation", "screening", "prophylaxis", "treatment", "pain",   "fever",
                                                          "nausea",       "infection", "other",       "unknown",   "none",   "复诊",
                                                          "复查",         "随访",      "体检",        "疼痛",      "发热",   "感染"});
  });
  return all;
}

void add_names(std::set<RecordFacts::Name>& names, const RecordFacts& facts) {
  names.insert(facts.mentions.items.begin(), facts.mentions.items.end());
  names.insert(facts.short_mentions.items.begin(), facts.short_mentions.items.end());
  for (const RecordFacts::Ingredient& one : facts.ingredients.items) names.insert(one.keys.items.begin(), one.keys.items.end());
  for (const RecordFacts::Names& keys : facts.allergies.items) names.insert(keys.items.begin(), keys.items.end());
}

RecordFacts::Names ended_by(const RecordFacts& facts) {
  RecordFacts::Names all = facts.ends;
  for (const RecordFacts::Ingredient& one : facts.ingredients.items) {
    if (!one.is_given) all.items.insert(all.items.end(), one.keys.items.begin(), one.keys.items.end());
  }
  sort_uniquely(all.items);
  return all;
}

RecordFacts after_erasure(const RecordFacts& facts, const std::set<RecordFacts::Name>& still_named) {
  const auto remaining = [&](RecordFacts::Names names) {
    std::erase_if(names.items, [&](const RecordFacts::Name& name) { return !still_named.contains(name); });
    return names;
  };
  RecordFacts left;
  left.is_labelled = facts.is_labelled;
  left.updates = facts.updates;
  left.endings = facts.endings;
  left.ends = ended_by(facts);
  left.diagnoses = remaining(facts.diagnoses);
  left.indications = remaining(facts.indications);
  left.mentions = remaining(facts.mentions);
  left.short_mentions = remaining(facts.short_mentions);
  left.new_mentions = remaining(facts.new_mentions);
  for (const RecordFacts::Ingredient& one : facts.ingredients.items) {
    if (auto keys = remaining(one.keys); !keys.items.empty()) left.ingredients.items.push_back({std::move(keys), one.is_given});
  }
  for (const RecordFacts::Names& allergy : facts.allergies.items) {
    if (auto keys = remaining(allergy); !keys.items.empty()) left.allergies.items.push_back(std::move(keys));
  }
  return left;
}

std::vector<RecordFacts> facts_of_sources(const Chart& chart) {
  // A chart lacks the records that were corrected, so a tag that names one of them counts for its correction.
  std::map<std::string, std::uint64_t> by_id;
  for (std::size_t i = 0; i < chart.sources.size(); ++i) {
    if (!chart.sources[i].feeds_chart() || chart.sources[i].id.empty()) continue;
    by_id.emplace(chart.sources[i].id, i);
    for (const std::string& id : chart.sources[i].earlier_ids) by_id.emplace(id, i);
  }
  const auto number_of = [&](const std::string& id) { return by_id.contains(id) ? std::optional(by_id.at(id)) : std::nullopt; };
  const auto entries = entries_by_source(chart);
  auto ranked = ranked_entries(chart);
  std::vector<RecordFacts> all;
  all.reserve(entries.size());
  SoughtNames sought;
  for (std::size_t i = 0; i < entries.size(); ++i) {
    RecordFacts& facts = all.emplace_back(facts_of_entries(entries[i], chart.sources[i].content));
    facts.ranked.items = std::move(ranked[i]);
    follow_tags(facts, i, entries[i], number_of);
    add_sought_names(sought, facts);
  }
  const Texts words = words_by_source(chart);
  for (std::size_t i = 0; i < all.size(); ++i) {
    add_mentions(all[i], words[i], sought);
    for (const std::uint64_t earlier : all[i].version_of.items) drop_old_mentions(all[i], words[static_cast<std::size_t>(earlier)], sought);
  }
  for (const EntryUpdate& update : entry_updates(chart)) {
    const Entry& entry = chart.entries[update.entry];
    const std::size_t by = chart.entries[update.by].source;
    all[by].updates.items.push_back({entry.source, static_cast<std::uint32_t>(entry.position), by, update.kind});
    if (is_ending_update(chart, update)) all[by].endings.items.push_back(all[by].updates.items.back());
  }
  return all;
}

std::string words_of_record(const AnalysedRecord& record, std::string_view bytes, Seconds now) {
  return std::move(words_by_source(read_alone(record, bytes, now)).front());
}

FactFinder::FactFinder(std::vector<AnalysedRecord> records, Seconds now) : records_(std::move(records)), now_(now) {
  for (std::size_t i = records_.size(); i-- > 0;) {
    by_id_.emplace(records_[i].source.id, i);
    if (records_[i].facts) {
      add_sought_names(sought_, facts(i));
      continue;
    }
    const bool is_other_batch = undescribed_.empty() || records_[undescribed_.back()].batch != records_[i].batch;
    if (is_other_batch && rounds_.size() < most_fact_rounds) rounds_.emplace_back();
    rounds_.back().push_back(i);
    undescribed_.push_back(i);
  }
}

std::vector<std::size_t> FactFinder::upcoming() {
  if (is_done()) return {};
  if (!undescribed_.empty()) {
    return {undescribed_.end() - static_cast<std::ptrdiff_t>(std::min(undescribed_.size(), records_per_step)), undescribed_.end()};
  }
  if (candidates_.empty()) find_candidates(rounds_.back().back());
  return candidates_;
}

Checked<void> FactFinder::advance(const Read& read) {
  if (undescribed_.empty()) {
    TRY_VOID(find_updates(rounds_.back(), read));
    rounds_.pop_back();
  }
  for (std::size_t n = 0; n < records_per_step && !undescribed_.empty(); ++n) {
    const std::size_t i = undescribed_.back();
    undescribed_.pop_back();
    TRY_VOID(describe(i, read));
    if (undescribed_.empty() || records_[undescribed_.back()].batch != records_[i].batch) TRY_VOID(find_mentions(read));
  }
  return {};
}

std::optional<std::size_t> FactFinder::named(const std::string& id) const {
  const auto found = by_id_.find(id);
  return found == by_id_.end() ? std::nullopt : std::optional(found->second);
}

// Notes that a closed hospital made up can form a circle, so the walk is bounded.
Texts FactFinder::earlier_ids(std::size_t i) const {
  Texts all;
  for (auto next = named(records_[i].replaces); next && all.size() < records_.size(); next = named(records_[*next].replaces))
    all.push_back(records_[*next].source.id);
  return all;
}

Checked<void> FactFinder::describe(std::size_t i, const Read& read) {
  TRY(const SecretBytes bytes, read(i));
  const Chart record = read_alone(records_[i], as_text(bytes.expose()), now_);
  RecordFacts& found = records_[i].facts.emplace(facts_of_entries(record.entries, record.sources.front().content));
  found.is_labelled = record.sources.front().content == Content::fhir && is_sensitive_record(as_text(bytes.expose()));
  const UpdateKeys keys = update_keys(record);
  found.offers = hashed_keys(keys.offers);
  found.seeks = hashed_keys(keys.seeks);
  found.ranked.items = std::move(ranked_entries(record).front());
  follow_tags(found, sequence(i), record.entries, [&](const std::string& id) {
    const auto target = named(id);
    return target ? std::optional(sequence(*target)) : std::nullopt;
  });
  if (const auto replaced = named(records_[i].replaces)) found.version_of.items.assign(1, sequence(*replaced));
  add_sought_names(sought_, found);
  words_[i] = std::move(words_by_source(record).front());
  return {};
}

Checked<void> FactFinder::find_mentions(const Read& read) {
  for (const auto& [i, words] : std::exchange(words_, {})) {
    RecordFacts& found = facts(i);
    add_mentions(found, words, sought_);
    for (const std::uint64_t number : found.version_of.items) {
      if (found.new_mentions.items.empty()) break;
      const auto earlier = std::ranges::lower_bound(records_, number, {}, [](const AnalysedRecord& one) { return one.source.sequence; });
      TRY(const SecretBytes bytes, read(static_cast<std::size_t>(earlier - records_.begin())));
      drop_old_mentions(found, words_of_record(*earlier, as_text(bytes.expose()), now_), sought_);
    }
  }
  return {};
}

FactFinder::Indexes FactFinder::partners(const Indexes& of, const Indexes& among) const {
  using Holders = std::map<std::uint32_t, std::size_t>;  // SIZE_MAX stands for several records
  const auto add = [](Holders& holders, const RecordFacts::Keys& keys, std::size_t i) {
    for (const std::uint32_t key : keys.items) {
      if (const auto [place, is_new] = holders.try_emplace(key, i); !is_new) place->second = SIZE_MAX;
    }
  };
  const auto has_other = [](const Holders& holders, const RecordFacts::Keys& keys, std::size_t i) {
    return std::ranges::any_of(keys.items, [&](std::uint32_t key) { return holders.contains(key) && holders.at(key) != i; });
  };
  Holders offering, seeking;
  for (const std::size_t i : of) {
    add(offering, records_[i].facts->offers, i);
    add(seeking, records_[i].facts->seeks, i);
  }
  Indexes found;
  for (const std::size_t i : among) {
    if (has_other(offering, records_[i].facts->seeks, i) || has_other(seeking, records_[i].facts->offers, i)) found.push_back(i);
  }
  return found;
}

void FactFinder::find_candidates(std::size_t first) {
  Indexes earlier(first), later(records_.size() - first);
  std::iota(earlier.begin(), earlier.end(), std::size_t{0});
  std::iota(later.begin(), later.end(), first);
  candidates_ = partners(later, earlier);
  candidates_.insert(candidates_.end(), later.begin(), later.end());
  for (std::size_t i = 0; i < records_.size(); ++i) {
    if (const auto replaced = named(records_[i].replaces)) replaced_by_.try_emplace(*replaced, i);
  }
}

Checked<void> FactFinder::find_updates(const Indexes& round, const Read& read) {
  const std::size_t first = round.back(), last = round.front();
  if (candidates_.empty()) find_candidates(first);
  Indexes current;
  for (const std::size_t i : candidates_) {
    const auto replaced = replaced_by_.find(i);
    if (i <= last && (replaced == replaced_by_.end() || replaced->second > last)) current.push_back(i);
  }
  const Indexes fresh(std::ranges::lower_bound(current, first), current.end());
  Indexes compared = partners(fresh, current);
  for (const std::size_t i : partners(compared, fresh)) compared.push_back(i);
  sort_uniquely(compared);

  ChartInput input{{}, {}, {}, Language::english, now_, [&](std::size_t source) { return entries_.at(compared[source]); }};
  for (const std::size_t i : compared) {
    input.sources.emplace_back(records_[i].source).earlier_ids = earlier_ids(i);
    input.sources.back().content = Content::fhir;  // as is every record that has keys
    if (entries_.contains(i)) continue;
    TRY(const SecretBytes bytes, read(i));
    entries_[i] = record_entries(as_text(bytes.expose()), input.language, now_);
  }
  const Chart chart = chart_of(std::move(input));
  for (const EntryUpdate& update : entry_updates(chart)) {
    const Entry& entry = chart.entries[update.entry];
    const std::size_t record = compared[entry.source], by = compared[chart.entries[update.by].source], later = std::max(record, by);
    const RecordUpdate found{sequence(record), static_cast<std::uint32_t>(entry.position), sequence(by), update.kind};
    if (later >= first) facts(later).updates.items.push_back(found);
    if (by >= first && is_ending_update(chart, update)) facts(by).endings.items.push_back(found);
  }
  for (const std::size_t i : round) {
    sort_uniquely(facts(i).updates.items);
    sort_uniquely(facts(i).endings.items);
  }
  return {};
}

}  // namespace caduceus::clinical
