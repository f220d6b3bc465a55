#include "core/roles/patient/consent/name_lists.h"

#include <algorithm>
#include <map>

#include "core/base/sort_by.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/patient/consent/sharing_choices.h"
#include "core/roles/patient/records/patient_history.h"

namespace caduceus::roles::patient {
namespace {

// The hospital only stores this choice.
Bytes32 told_subject(const Identity& hospital) { return hash({as_bytes("told for emergencies"), encode(hospital)}); }

// The choices survive a recovery and new keys, which the list does not.
std::uint32_t last_number_due(const WriteSet& step, const Identity& reader, const Identity& hospital) {
  std::uint32_t number = 0;
  while (is_excluded(step, hospital, names_due_subject(hospital, reader, number + 1))) ++number;
  return number;
}

// Returns the names by their tags. A name keeps the record number from which it was first hidden.
Checked<std::map<NameTag, ListedName>> names_to_list(const WriteSet& step, const Identity& hospital, const NameList& before,
                                                     const NameListUpdate& update) {
  std::map<NameTag, ListedName> all;
  if (!update.names.empty()) {
    TRY(const Initiator link, visit_at(step, hospital));
    const SecretKey key = name_tag_key(link.keys());
    const std::optional<RecordPlace> after = update.is_followed ? cursor_at(step, hospital).after : std::nullopt;
    for (const SensitiveName& one : update.names) {
      const NameTag tag = name_tag(key, one.kind, one.name);
      all.emplace(tag, ListedName{{tag, after}, one.source});
    }
  }
  if (!update.is_followed) return all;
  for (const ListedName& one : before.names.items) {
    if (all.contains(one.name.tag) || !update.is_judged(one.source)) all[one.name.tag] = one;
  }
  return all;
}

}  // namespace

bool is_paused(const WriteSet& step, const Identity& reader, const Identity& hospital) {
  return step.get(name_lists, NameListKey{reader, hospital}).value_or(NameList{}).is_paused;
}

void tell_for_emergencies(WriteSet& step, bool is_wanted, Time now) {
  for (const Identity& hospital : visited(step)) {
    if (is_wanted != tells_for_emergencies(step, hospital)) make_own_choice(step, hospital, told_subject(hospital), is_wanted, now);
  }
}

bool tells_for_emergencies(const WriteSet& step, const Identity& hospital) { return is_excluded(step, hospital, told_subject(hospital)); }

std::optional<bool> answer_at(const WriteSet& step, std::span<const GrantView> given, const Identity& hospital) {
  std::optional<bool> answer;
  for (const GrantView& grant : given) {
    if (grant.hospital() == hospital) answer = std::max(answer, step.get(hospital_answers, grant.held.policy.id));
  }
  return answer;
}

void note_answer(WriteSet& step, std::span<const GrantView> given, const Identity& hospital, bool tells) {
  for (const GrantView& grant : given) {
    if (grant.hospital() == hospital && grant.topics() != 0) step.put(hospital_answers, grant.held.policy.id, tells);
  }
}

Checked<void> update_name_list(WriteSet& step, const NameListKey& key, const NameListUpdate& update, Time now, Rng& rng) {
  const NameList before = step.get(name_lists, key).value_or(NameList{});
  TRY(const auto names, names_to_list(step, key.hospital, before, update));
  NameList list{before.number, key.reader && !names.empty() && (!update.may_tell || names.size() > most_name_tags), {}, before.padding};
  for (const auto& [tag, one] : names) {
    if (list.names.items.size() < most_name_tags) list.names.items.push_back(one);
  }
  const std::uint32_t due = key.reader ? last_number_due(step, *key.reader, key.hospital) : before.number;
  // Without its last list, the device cannot tell which names the missing records hide.
  if (due != before.number && update.lacks_records && !list.is_paused) return {};
  const bool is_news = due != before.number || list.is_paused != before.is_paused || (!list.is_paused && list.names != before.names);
  if (is_news && key.reader) {
    list.number = due + 1;
    make_own_choice(step, key.hospital, names_due_subject(key.hospital, *key.reader, list.number), true, now);
  } else if (is_news) {
    // A recovered wallet does not know the last number of the list for emergencies.
    list.number = std::max(due + 1, static_cast<std::uint32_t>(now.value() / 1000));
  }
  if (list == before) return {};
  if (before.number == 0) list.padding = rng.bytes<32>();
  step.put(name_lists, key, list);
  return {};
}

std::optional<SetHiddenNames> name_list_request(const WriteSet& step, const NameListKey& key) {
  const auto list = step.get(name_lists, key);
  if (!list || list->is_paused) return std::nullopt;
  SetHiddenNames request{key.reader, list->number};
  std::vector<TaggedName>& all = request.names.items;
  for (const ListedName& one : list->names.items) all.push_back(one.name);
  if (all.empty()) return request;
  const std::optional<RecordPlace> after = std::ranges::min(all, {}, &TaggedName::after).after;
  for (std::uint32_t n = 0; all.size() % name_tag_block != 0; ++n) {
    const Bytes32 filler = hash({as_bytes("name padding"), list->padding, encode(n)});
    TaggedName& one = all.emplace_back(TaggedName{{}, after});
    std::copy_n(filler.begin(), one.tag.size(), one.tag.begin());
  }
  sort_by(all, &TaggedName::tag);
  return request;
}

}  // namespace caduceus::roles::patient
