#include "core/roles/hospital/records/search_index.h"

#include <algorithm>

#include "core/clinical/text/frozen_folding.h"
#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/records/patient_file.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/due_excerpts.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/name_match_rows.h"
#include "core/roles/people/patient_search.h"

namespace caduceus::roles {
namespace {

struct SearchIndexState {
  static constexpr Byte sources = 3;

  SecretKey key;
  Byte source = 0;  // how many tables are indexed
  ConsoleCursor next{};  // in the one after those

  static auto fields(auto& self, auto visit) { return visit(self.key, self.source, self.next); }
};
constexpr Table<Byte, SearchIndexState> search_index_state{hospital_table::search_index_state};
// Has the next name that may be listed by its frozen folding. It is empty once none is.
constexpr Table<Byte, ConsoleCursor> refolded_names{hospital_table::refolded_names};

constexpr std::size_t longest_indexed_word = 10;  // a date

bool is_refolded(const PatientName& name) {
  return clinical::folded_text(name.known_as.value) != clinical::frozen_search_text(name.known_as.value);
}

bool is_counted(const HeldRecord& record) { return !record.is_erased && !is_notice(record); }
Bytes person_key(const Identity& who) { return bare_key(to_string(who)); }
RecordPosition position_of(const HeldRecord& record) { return {~record.terms.written.value(), record.patient, record.place}; }

// Adding what is there, or removing what is not, changes nothing. So changes and the building need no order.
class SearchIndexWriter {
 public:
  explicit SearchIndexWriter(WriteSet& step) : step_(step), tags_(ListTags::of(step)) {}

  void add(const TransactionHash& htxm, const HeldRecord& record) {
    if (!tags_ || has(record)) return;
    for (const ListTag& list : lists_of(*tags_, record)) step_.put(record_lists, {list, position_of(record)}, htxm);
    if (!indexed_person(step_, record.terms.doctor)) keep({record.terms.doctor});
    IndexedPerson patient = known(record.patient);
    if (is_counted(record)) ++patient.records;
    if (!is_notice(record) && record.terms.written > patient.newest) {
      step_.erase(patients_by_newest, {~patient.newest.value(), patient.who});
      patient.newest = record.terms.written;
    }
    keep(patient);
  }

  void remove(const HeldRecord& record) {
    if (!tags_ || !has(record)) return;
    for (const ListTag& list : lists_of(*tags_, record)) step_.erase(record_lists, {list, position_of(record)});
    IndexedPerson patient = known(record.patient);
    if (is_counted(record)) --patient.records;
    keep(patient);
  }

  void list_name(const Identity& patient, const PatientName& name, bool is_listed) {
    if (!tags_) return;
    if (is_refolded(name)) list_words(patient, indexed_words(name, clinical::frozen_search_text), false);
    list_words(patient, indexed_words(name), is_listed);
    const IndexedPerson person = known(patient);
    if (is_listed) {
      keep(person);
    } else if (!step_.has_under(records_by_place, encode(patient))) {
      step_.put_bytes(indexed_people, person_key(patient), std::nullopt);
      step_.erase(patients_by_newest, {~person.newest.value(), patient});
    }
  }

  void add_replaced(const Identity& before, const Identity& successor) {
    if (tags_) set_member(*tags_, tags_->replaced_by(successor), before, true);
  }

 private:
  static std::array<ListTag, 3> lists_of(const ListTags& tags, const HeldRecord& record) {
    return {ListTags::all_records(), tags.records_of(record.patient), tags.records_of(record.terms.doctor)};
  }
  [[nodiscard]] bool has(const HeldRecord& record) const {
    return step_.get(record_lists, {ListTags::all_records(), position_of(record)}).has_value();
  }
  [[nodiscard]] IndexedPerson known(const Identity& who) const { return indexed_person(step_, who).value_or(IndexedPerson{who}); }

  void keep(const IndexedPerson& person) {
    step_.put_bytes(indexed_people, person_key(person.who), encode_secret(person));
    if (person.who.role == Role::patient) step_.put(patients_by_newest, {~person.newest.value(), person.who}, person.who);
  }

  void list_words(const Identity& patient, const std::vector<std::u32string>& words, bool is_listed) {
    for (const std::u32string& word : words) {
      for (std::size_t size = 1; size <= std::min(word.size(), longest_indexed_word); ++size) {
        set_member(*tags_, tags_->named(word.substr(0, size)), patient, is_listed);
      }
    }
  }

  void set_member(const ListTags& tags, const ListTag& list, const Identity& patient, bool is_member) {
    const std::pair key(list, tags.member(list, patient));
    if (step_.get(patient_lists, key).has_value() == is_member) return;
    const std::uint64_t before = step_.get(patient_list_sizes, list).value_or(0), size = is_member ? before + 1 : before - 1;
    is_member ? step_.put(patient_lists, key, patient) : step_.erase(patient_lists, key);
    size > 0 ? step_.put(patient_list_sizes, list, size) : step_.erase(patient_list_sizes, list);
  }

  WriteSet& step_;
  std::optional<ListTags> tags_;
};

void refold_names(WriteSet& step, std::size_t most) {
  ConsoleCursor next;
  SearchIndexWriter index(step);
  const ConsoleCursor from = step.get(refolded_names, Byte{0}).value_or(ConsoleCursor{});
  for (const auto& [patient, name] : read_page(step, names_of_patients, {}, from, next, most)) {
    if (is_refolded(name)) index.list_name(patient, name, true);
  }
  step.put(refolded_names, Byte{0}, next);
}

}  // namespace

std::optional<ListTags> ListTags::of(const WriteSet& step) {
  auto state = step.get(search_index_state, Byte{0});
  if (!state) return std::nullopt;
  return ListTags(std::move(state->key));
}

ListTag ListTags::named(std::u32string_view beginning) const {
  Writer letters;
  for (const char32_t c : beginning.substr(0, longest_indexed_word)) letters.append(encode(std::uint32_t{c}));
  return tag("word", letters.take());
}

ListTag ListTags::tag(std::string_view use, ByteView what) const {
  const Bytes32 whole = mac(key_, {as_bytes(use), what});
  ListTag cut{};
  std::copy_n(whole.begin(), cut.size(), cut.begin());
  return cut;
}

std::optional<IndexedPerson> indexed_person(const WriteSet& step, const Identity& who) {
  const auto stored = step.get_bytes(indexed_people, person_key(who));
  if (!stored) return std::nullopt;
  return decode<IndexedPerson>(stored->expose()).value();
}

void hold_record(WriteSet& step, const TransactionHash& htxm, const HeldRecord& record) {
  step.put(held_records, htxm, record);
  step.put(records_by_place, {record.patient, record.place}, htxm);
  SearchIndexWriter(step).add(htxm, record);
  note_file_change(step, record.patient, record.place);
}

void release_record(WriteSet& step, const HeldRecord& record) {
  step.erase(records_by_place, {record.patient, record.place});
  SearchIndexWriter(step).remove(record);
  step.erase(record_facts, {record.patient, record.place});
  step.erase(name_matches, {record.patient, record.place});
  drop_outline(step, record.patient);
  note_file_change(step, record.patient);
}

void set_registered_name(WriteSet& step, const Identity& patient, const std::optional<PatientName>& name) {
  queue_excerpt(step, patient, ExcerptQueue::gathered);
  SearchIndexWriter index(step);
  if (const auto before = step.get(names_of_patients, patient)) {
    index.list_name(patient, *before, false);
    step.erase(patients_by_birth, {before->born, patient});
    step.erase(names_of_patients, patient);
  }
  if (!name) return;
  index.list_name(patient, *name, true);
  step.put(patients_by_birth, {name->born, patient}, Byte{0});
  step.put(names_of_patients, patient, *name);
}

void set_successor(WriteSet& step, const Identity& before, const Identity& successor) {
  step.put(replaced_patients, before, successor);
  step.erase(replaced_patients, successor);
  queue_excerpt(step, before);
  queue_excerpt(step, successor);
  SearchIndexWriter(step).add_replaced(before, successor);
}

Bytes uncount_notices(WriteSet& step, const Bytes& from) {
  const auto tags = ListTags::of(step);
  if (!tags) return {};
  ConsoleCursor next;
  for (const auto& [key, htxm] : read_page(step, record_lists, encode(tags->records_of(desk())), {from}, next)) {
    if (step.get(held_records, htxm).value().is_erased) continue;
    IndexedPerson patient = indexed_person(step, key.second.patient).value();
    --patient.records;
    step.put_bytes(indexed_people, person_key(patient.who), encode_secret(patient));
  }
  return next.value;
}

bool build_search_index(WriteSet& step, Rng& rng) {
  constexpr std::size_t rows_at_once = 256, names_at_once = 32;
  auto stored = step.get(search_index_state, Byte{0});
  if (stored && stored->source == SearchIndexState::sources) {
    if (!has_search_index(step)) refold_names(step, names_at_once);
    return has_search_index(step);
  }
  if (!stored) step.put(refolded_names, Byte{0}, {});
  SearchIndexState state = stored ? *std::move(stored) : SearchIndexState{SecretKey(rng.bytes<32>())};
  step.put(search_index_state, Byte{0}, state);
  SearchIndexWriter index(step);
  const auto next_rows = [&](const auto& table, std::size_t most) {
    const ConsoleCursor from = std::exchange(state.next, {});
    auto rows = read_page(step, table, {}, from, state.next, most);
    if (state.next.value.empty()) ++state.source;
    return rows;
  };
  if (state.source == 0) {
    for (const auto& [place, htxm] : next_rows(records_by_place, rows_at_once)) index.add(htxm, step.get(held_records, htxm).value());
  }
  if (state.source == 1) {
    for (const auto& [patient, name] : next_rows(names_of_patients, names_at_once)) index.list_name(patient, name, true);
  }
  if (state.source == 2) {
    for (const auto& [before, successor] : next_rows(replaced_patients, rows_at_once)) index.add_replaced(before, successor);
  }
  step.put(search_index_state, Byte{0}, state);
  return has_search_index(step);
}

bool has_search_index(const WriteSet& step) {
  const auto state = step.get(search_index_state, Byte{0});
  const auto refolded = step.get(refolded_names, Byte{0});
  return state && state->source == SearchIndexState::sources && refolded && refolded->value.empty();
}

}  // namespace caduceus::roles
