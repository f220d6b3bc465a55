#include "core/roles/doctor/records/case_records.h"

#include <algorithm>
#include <map>

#include "core/clinical/read/topics.h"
#include "core/clinical/text/terminology.h"

namespace caduceus::roles::agent {
namespace {

// By right, hospital and htxM.
constexpr Table<std::pair<RightId, std::pair<Identity, TransactionHash>>, CaseRecord> case_records{doctor_table::case_records};

void put_case_record(WriteSet& step, const RightKey& right, const CaseRecord& record) {
  step.put(case_records, {right.id, {right.hospital, record.entry.htxm}}, record);
}

Right emergency_right_at(const WriteSet& view, const EmergencyCase& opened, const Identity& hospital) {
  const RightKey key = key_of(opened, hospital);
  Right right = view.get(reader_rights, key).value_or(Right{key, RightKind::emergency, opened.htxu(), opened.terms.ts3, opened.until()});
  right.listing.expects_records = true;
  return right;
}

bool is_named_as_file(const std::string& title) {
  constexpr std::size_t longest_ending = 5;
  const std::size_t dot = title.rfind('.');
  const bool has_ending = dot != std::string::npos && title.size() - dot > 2 && title.size() - dot <= longest_ending;
  return has_ending && std::ranges::all_of(title.substr(dot + 1), [](char c) { return (c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z'); });
}

// An entry of release 0.4.0 or earlier has a title and other words, from which two topics can be guessed.
clinical::Topics topics_of_entry(const IndexEntry& entry) {
  using clinical::Topic;
  const auto& words = entry.keywords.items;
  clinical::Topics topics = 0;
  for (const auto& word : words) {
    if (clinical::is_topic_key(word.value)) topics |= clinical::topics_named({word.value});
    if (clinical::mentions_allergy(word.value)) topics |= clinical::bit_of(Topic::allergies);
  }
  if (!words.empty() && is_named_as_file(words.front().value)) topics |= clinical::bit_of(Topic::documents);
  return topics;
}

std::vector<Text<1, 64>> topic_words(const IndexEntry& entry) {
  std::vector<Text<1, 64>> words;
  for (std::string& key : clinical::topic_keys_of(topics_of_entry(entry))) words.push_back({std::move(key)});
  return words;
}

void put_listed(WriteSet& step, Right& right, ListedRecord one, const std::optional<CaseRecord>& known) {
  // A hospital gives no words of a record that is hidden for erasure.
  if (known && one.entry.keywords.items.empty()) one.entry.keywords = known->entry.keywords;
  if (!known && right.newer) ++*right.newer;
  put_case_record(step, right.key, {std::move(one.entry), one.is_fhir, known ? known->is_newer : right.newer.has_value()});
}

void erase_words_under(WriteSet& step, const RightKey& right) {
  for (Row& row : rows_beside(step, right)) {
    const Cover* const cover = row.find(right.id);
    if (cover == nullptr || !row.copies.items.empty() || (cover->standing == Standing::listed && !cover->is_hidden)) continue;
    auto record = case_record(step, right, row.htxm.value_or(TransactionHash{}));
    if (!record) continue;
    record->entry.keywords.items = topic_words(record->entry);
    put_case_record(step, right, *record);
    const auto is_of_emergency = [&](const Cover& one) {
      const auto other = step.get(reader_rights, {right.patient, right.hospital, one.right});
      return !other || other->kind == RightKind::emergency;
    };
    if (std::ranges::all_of(row.covers.items, is_of_emergency)) row.title = {};
    row.keywords.items = record->entry.keywords.items;
    put_row(step, std::move(row));
  }
}

}  // namespace

std::string CaseRecord::title() const {
  const auto& words = entry.keywords.items;
  return words.empty() || clinical::is_topic_key(words.front().value) ? "" : words.front().value;
}

RightId right_id_of(const EmergencyCase& opened) { return emergency_right_id(opened.patient, opened.htxu()); }

RightKey key_of(const EmergencyCase& opened, const Identity& hospital) { return {opened.patient, hospital, right_id_of(opened)}; }

std::optional<ExcerptKeys> excerpt_keys_of(const WriteSet& view, const EmergencyCase& opened, const Identity& hospital) {
  const auto keys = view.get(case_keys, right_id_of(opened));
  const CaseHospital* const linked = opened.find(hospital);
  if (!keys || linked == nullptr) return std::nullopt;
  if (!opened.origin.value) return linked->has_token() ? std::optional(excerpt_keys(linked->token)) : std::nullopt;
  const auto found = std::ranges::find(keys->excerpts.items, hospital, &std::pair<Identity, ExcerptKeys>::first);
  return found == keys->excerpts.items.end() ? std::nullopt : std::optional(found->second.copy());
}

CaseHospital case_hospital(const Identity& hospital, IndexEntry entry) {
  CaseHospital linked;
  linked.hospital = hospital;
  linked.token = std::move(entry.token);
  if (entry.place == unmoved_place) linked.set_unmoved();
  return linked;
}

void add_awaited(WriteSet& step, const TransactionHash& htxu, const Identity& hospital, const SealedEntry& sealed) {
  auto opened = step.get(doctor_cases, htxu);
  auto keys = opened ? step.get(case_keys, right_id_of(*opened)) : std::nullopt;
  if (!opened || !keys) return;
  const auto awaited = std::ranges::find(keys->awaited.items, hospital, &AwaitedEntry::hospital);
  if (awaited == keys->awaited.items.end()) return;
  const auto index = decode<Bytes32>(from_hex(opened->account.name.value).value_or(Bytes()));
  auto entry = awaited->key && index ? open_entry_with(*awaited->key, *index, sealed) : reject(Reject::sealed_invalid);
  // A colleague keeps the id, so that the next colleague also learns of the gap.
  if (!entry && std::ranges::count(keys->unreadable.items, hospital) > 0) return;
  if (entry) {
    keys->awaited.items.erase(awaited);
    if (!opened->hospitals.value) opened->hospitals.value.emplace();
    opened->hospitals.value->items.push_back(case_hospital(hospital, *std::move(entry)));
    step.put(doctor_cases, htxu, *opened);
    put_right(step, emergency_right_at(step, *opened, hospital));
  } else {
    keys->unreadable.items.push_back(hospital);
  }
  step.put(case_keys, right_id_of(*opened), *keys);
  count_change(step, opened->patient);
}

std::vector<Right> rights_of_case(const WriteSet& view, const EmergencyCase& opened) {
  std::vector<Right> rights = rights_of(view, opened.patient);
  std::erase_if(rights, [htxu = opened.htxu()](const Right& one) { return one.subject != htxu; });
  return rights;
}

bool is_ended_by_new_keyslot(const Right& right, std::span<const Right> all) {
  if (!right.listing.refusal || right.listing.refusal->reason.value != name(Reject::emergency_marks)) return false;
  const auto is_accepted = [](const Right& one) { return one.listing.is_shown && one.listing.contact != Contact::failed; };
  return right.has_ended || std::ranges::none_of(all, is_accepted);
}

LoadOrder guessed_order(const IndexEntry& entry) {
  using clinical::Rank;
  using clinical::Topic;
  const auto has = [topics = topics_of_entry(entry)](Topic topic) { return (topics & clinical::bit_of(topic)) != 0; };
  Rank rank = has(Topic::medicines) || has(Topic::problems) ? Rank::current : Rank::unknown;
  if (has(Topic::alerts)) rank = Rank::alert;
  if (has(Topic::allergies)) rank = Rank::allergy;
  return {rank, ~(std::uint64_t{entry.place.batch} << 32U | entry.place.index)};
}

void add_emergency(WriteSet& step, const EmergencyCase& opened, bool is_whole_index) {
  for (const CaseHospital& one : opened.linked()) {
    Right right = emergency_right_at(step, opened, one.hospital);
    if (is_whole_index && !right.newer) right.newer = one.newer.items.size();
    put_right(step, right);
  }
  add_indexed(step, opened, opened.entries.items);
}

void add_indexed(WriteSet& step, const EmergencyCase& opened, std::span<const IndexEntry> entries) {
  std::map<Identity, Right> rights;
  for (const IndexEntry& entry : entries) {
    if (!rights.contains(entry.hospital)) rights.emplace(entry.hospital, emergency_right_at(step, opened, entry.hospital));
    const RightKey& key = rights.at(entry.hospital).key;
    Row row = row_at(step, key, entry.place, opened.terms.ts3);
    if (row.find(key.id) != nullptr) continue;
    const std::vector<Text<1, 64>> topics = topic_words(entry);
    // A re-admission gives a record a higher number.
    if (const auto known = case_record(step, key, entry.htxm); !known || known->entry.place < entry.place)
      put_case_record(step, key, {{{topics}, entry.htxm, entry.hospital, entry.place, entry.token.copy()}});
    row.htxm = row.htxm.value_or(entry.htxm);
    row.cover(key.id) = {.right = key.id, .standing = Standing::indexed, .order = guessed_order(entry)};
    if (row.keywords.items.empty()) row.keywords.items = topics;
    put_row(step, std::move(row));
  }
  for (const auto& [hospital, right] : rights) put_right(step, right);
}

void add_listed(WriteSet& step, Right& right, std::vector<ListedRecord> listed, bool is_all, Time now) {
  auto opened = step.get(doctor_cases, right.subject);
  if (!opened || opened->find(right.key.hospital) == nullptr) return;
  CaseHospital& from = *std::ranges::find(opened->hospitals.value->items, right.key.hospital, &CaseHospital::hospital);
  from.state = ListState::answered;
  from.as_of = now;
  from.is_all = is_all;
  for (ListedRecord& one : listed) {
    if (one.entry.hospital != from.hospital) continue;
    if (opened->origin.value) one.entry.token = from.token.copy();
    // The index may have the number of before a re-admission, or a token that has been retired.
    const auto known = case_record(step, right.key, one.entry.htxm);
    put_listed(step, right, std::move(one), known);
  }
  step.put(doctor_cases, right.subject, *opened);
}

void add_excerpted(WriteSet& step, Right& right, ListedRecord record) {
  const auto known = case_record(step, right.key, record.entry.htxm);
  if (known) record.entry.token = known->entry.token.copy();
  put_listed(step, right, std::move(record), known);
}

void erase_index_words(WriteSet& step) {
  for (const EmergencyCase& opened : open_cases(step)) {
    for (const Right& right : rights_of_case(step, opened)) erase_words_under(step, right.key);
  }
}

std::optional<CaseRecord> case_record(const WriteSet& view, const RightKey& right, const TransactionHash& htxm) {
  return view.get(case_records, {right.id, {right.hospital, htxm}});
}

std::optional<CaseRecord> case_record(const WriteSet& view, const RightKey& right, const RecordPlace& place) {
  auto record = case_record(view, right, row_at(view, right, place, {}).htxm.value_or(TransactionHash{}));
  if (record && record->entry.place != place) record.reset();
  return record;
}

void erase_case_records(WriteSet& step, const RightId& right) {
  for (const TableId table : {case_records.id, case_keys.id, doctor_table::case_excerpts.id, doctor_table::excerpt_records.id}) {
    std::vector<Bytes> keys;
    step.for_each_bytes(table, right, right, [&](ByteView key, ByteView /*value*/) {
      keys.emplace_back(key.begin(), key.end());
      return true;
    });
    for (const Bytes& key : keys) step.put_bytes(table, key, std::nullopt);
  }
}

}  // namespace caduceus::roles::agent
