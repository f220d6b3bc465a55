#include "core/roles/hospital/records/hidden_names.h"

#include <algorithm>

#include "core/clinical/read/mentions.h"
#include "core/clinical/select/disclosure.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/grant_messages.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/state/plain_handlers.h"

namespace caduceus::roles {
namespace {

std::map<RecordPlace, NameMatches> name_matches_of(const WriteSet& step, const Identity& patient) {
  std::map<RecordPlace, NameMatches> all;
  step.for_each_under(name_matches, encode(patient), [&](const auto& key, NameMatches one) { all.emplace(key.second, std::move(one)); });
  return all;
}

// Has the tags of one list that is not empty.
class TagIndex {
 public:
  explicit TagIndex(const TaggedNames& names) : earliest_(std::ranges::min(names.items, {}, &TaggedName::after)) {
    for (const TaggedName& one : names.items) by_tag_.emplace(one.tag, one);
    // Another derivation may find other names in a record.
    Writer all;
    all.append(encode(std::uint32_t{clinical::derivation_version}));
    for (const auto& one : by_tag_) all.append(one.first);
    digest_ = sha256(all.take());
  }

  [[nodiscard]] const Bytes32& digest() const { return digest_; }
  [[nodiscard]] bool awaits_search(const FileRecord& record, const std::map<RecordPlace, NameMatches>& matches) const {
    if (record.is_erased || record.is_notice || !earliest_.applies_to(record.place)) return false;
    const auto found = matches.find(record.place);
    return found == matches.end() || std::ranges::count(found->second.searched.items, digest_) == 0;
  }
  [[nodiscard]] bool applies(const NameTag& tag, const RecordPlace& place) const {
    const auto found = by_tag_.find(tag);
    return found != by_tag_.end() && found->second.applies_to(place);
  }

 private:
  TaggedName earliest_;
  std::map<NameTag, TaggedName> by_tag_;
  Bytes32 digest_{};
};

std::vector<NameListReader> readers_with_names(const WriteSet& step, const Identity& patient) {
  std::vector<NameListReader> all;
  step.for_each_under(hidden_names, encode(patient), [&](auto key, const HiddenNames& /*list*/) { all.push_back(std::move(key.second)); });
  return all;
}

bool has_any_name_tags(const WriteSet& step, const Identity& patient) {
  return std::ranges::any_of(readers_with_names(step, patient),
                             [&](const NameListReader& one) { return has_name_tags(step, patient, one); });
}

// A match says in plain words what the patient hides, so it goes with the last tag.
void note_name_list_change(WriteSet& step, const Identity& patient) {
  note_file_change(step, patient);
  if (has_any_name_tags(step, patient)) return;
  for (const auto& one : name_matches_of(step, patient)) step.erase(name_matches, {patient, one.first});
}

}  // namespace

Checked<void> keep_hidden_names(WriteSet& step, const Identity& patient, const SetHiddenNames& list, SecretKey key, Time now) {
  const auto before = step.get(hidden_names, {patient, list.reader});
  if (before && before->number > list.number) return {};
  if (!before && readers_with_names(step, patient).size() >= most_name_lists) return reject(Reject::too_long);
  step.put(hidden_names, {patient, list.reader}, {list.number, list.names, std::move(key), now});
  if (!before || before->number != list.number || before->names != list.names) note_name_list_change(step, patient);
  return {};
}

void drop_hidden_names(WriteSet& step, const Identity& patient, const NameListReader& reader) {
  step.erase(hidden_names, {patient, reader});
  note_name_list_change(step, patient);
}

void drop_all_hidden_names(WriteSet& step, const Identity& patient) {
  const std::vector<NameListReader> readers = readers_with_names(step, patient);
  for (const NameListReader& reader : readers) step.erase(hidden_names, {patient, reader});
  if (!readers.empty()) note_name_list_change(step, patient);
}

bool has_name_tags(const WriteSet& step, const Identity& patient, const NameListReader& reader) {
  const auto list = step.get(hidden_names, {patient, reader});
  return list && !list->names.items.empty();
}

std::optional<Time> names_due_since(const WriteSet& step, const PatientFile& file, const Identity& reader) {
  if (!file.has_choices()) return std::nullopt;
  const auto list = step.get(hidden_names, {file.patient(), reader});
  return file.set_since(names_due_subject(file.hospital(), reader, list ? list->number + 1 : 1));
}

std::vector<std::optional<clinical::RecordFacts::Names>> tagged_names(const WriteSet& step, const PatientFile& file,
                                                                      const NameListReader& reader) {
  std::vector<std::optional<clinical::RecordFacts::Names>> all(file.records().size(), clinical::RecordFacts::Names{});
  const auto list = step.get(hidden_names, {file.patient(), reader});
  if (!list || list->names.items.empty()) return all;
  const TagIndex tags(list->names);
  const auto matches = name_matches_of(step, file.patient());
  for (std::size_t i = 0; i < all.size(); ++i) {
    const FileRecord& record = file.records()[i];
    if (tags.awaits_search(record, matches)) all[i].reset();
    if (!all[i] || !matches.contains(record.place)) continue;
    for (const MatchedName& one : matches.at(record.place).found.items) {
      if (tags.applies(one.tag, record.place)) all[i]->items.push_back(one.name);
    }
    std::ranges::sort(all[i]->items);
  }
  return all;
}

NameSearch::NameSearch(const WriteSet& step, const PatientFile& file) {
  std::vector<TagIndex> lists;
  step.for_each_under(hidden_names, encode(file.patient()), [&](const auto& /*key*/, HiddenNames list) {
    if (list.names.items.empty()) return;
    key_ = std::move(list.key);  // All lists end with the link, so they have one key.
    lists_.push_back(lists.emplace_back(list.names).digest());
    for (const TaggedName& one : list.names.items) tags_.insert(one.tag);
  });
  if (lists.empty()) return;
  const auto matches = name_matches_of(step, file.patient());
  for (std::size_t i = file.records().size(); i-- > 0;) {
    if (std::ranges::any_of(lists, [&](const TagIndex& one) { return one.awaits_search(file.records()[i], matches); }))
      pending_.push_back(i);
  }
}

void NameSearch::search_next(const clinical::RecordFacts& facts, std::string_view words) {
  std::set<MatchedName>& found = found_[pending_.back()];
  pending_.pop_back();
  const auto test = [&](NameTagKind kind, std::string_view tagged, std::string_view name) {
    if (const NameTag tag = name_tag(key_, kind, tagged); tags_.contains(tag)) found.insert({tag, {std::string(name)}});
  };
  for (const clinical::RecordFacts::Names* const names : {&facts.diagnoses, &facts.indications}) {
    for (const auto& name : names->items) test(NameTagKind::words, clinical::name_in_words(name.value), name.value);
  }
  for (const clinical::RecordFacts::Ingredient& one : facts.ingredients.items) {
    for (const auto& key : one.keys.items) test(NameTagKind::ingredient, key.value, key.value);
  }
  for (const clinical::RecordFacts::Names& allergy : facts.allergies.items) {
    for (const auto& key : allergy.items) {
      const std::string name = clinical::known_allergy_name(key).value;
      test(NameTagKind::ingredient, name, name);
    }
  }
  clinical::for_each_word_run(words, [&](std::string_view run) { test(NameTagKind::words, run, run); });
}

void NameSearch::keep(WriteSet& step, const PatientFile& file) const {
  if (found_.empty() || !has_any_name_tags(step, file.patient())) return;
  for (const auto& [i, found] : found_) {
    const RecordPlace& place = file.records()[i].place;
    if (record_at(step, file.patient(), place)) step.put(name_matches, {file.patient(), place}, {{lists_}, {{found.begin(), found.end()}}});
  }
  note_file_change(step, file.patient(), file.records()[found_.begin()->first].place);
}

Checked<Done> handle(const RequestContext& context, const SetHiddenNames& request) {
  TRY(const Visit link, active_visit_of(context.step, context.caller));
  TRY_VOID(keep_hidden_names(context.step, context.caller, request, name_tag_key(link.agreement.keys()), context.now));
  return Done{};
}

}  // namespace caduceus::roles
