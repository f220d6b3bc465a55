#include "core/roles/hospital/lifecycle/register_search.h"

#include <algorithm>
#include <map>
#include <set>

#include "core/roles/hospital/audit/audit_index.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/key_holders.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "core/roles/people/patient_search.h"

namespace caduceus::roles {
namespace {

constexpr std::size_t most_candidates = 256;  // of a page
constexpr std::size_t most_merged_lists = 16;

// Rows of an index, each under the cursor that leads to it. The last one only tells where the next page begins.
template <class V>
class SearchCandidates {
 public:
  explicit SearchCandidates(std::uint64_t most) : most_(std::clamp<std::uint64_t>(most, 1, most_candidates)) {}

  // Adds the rows under a prefix. Their cursors lack the first `hidden` bytes of the key, so that lists can be merged.
  void read(const WriteSet& step, TableId table, const Bytes& prefix, const ConsoleCursor& cursor, std::size_t hidden = 0) {
    ConsoleCursor first{bare_key(as_text(prefix).substr(0, hidden))};
    std::ranges::copy(cursor.value, std::back_inserter(first.value));
    std::size_t count = 0;
    step.for_each_bytes(table, prefix, resume_at(prefix, prefix, first), [&](ByteView key, ByteView value) {
      rows_.emplace(as_text(key.subspan(hidden)), decode<V>(value).value());
      return ++count <= most_;
    });
  }

  // take(V, rows) adds a candidate if it is wanted, and says whether later ones can be.
  template <class Row>
  [[nodiscard]] ConsolePage<Row> page(std::uint64_t most_rows, const auto& take, ConsolePage<Row> made = {}) const {
    std::size_t count = 0;
    for (const auto& [cursor, value] : rows_) {
      if (count++ == most_ || made.rows.items.size() >= most_rows) made.next.value = bare_key(cursor);
      if (!made.next.value.empty() || !take(value, made.rows.items)) break;
    }
    return made;
  }

 private:
  std::uint64_t most_;
  std::map<std::string, V> rows_;
};

// Returns the range of indexed_people that has everybody of this role with this prefix.
Bytes people_range(Role role, const std::string& prefix) {
  const std::string all = std::string(name(role)) + ":";
  if (all.starts_with(prefix)) return bare_key(all);
  return bare_key(prefix.starts_with(all) ? prefix : all + prefix);
}

std::vector<ListTag> record_lists_for(const WriteSet& step, const SearchRecords& search) {
  const ListTags tags = ListTags::of(step).value();
  for (const auto& [role, prefix] : {std::pair(Role::patient, search.patient.value), std::pair(Role::doctor, search.doctor.value)}) {
    if (prefix.empty()) continue;
    std::vector<ListTag> lists;
    const Bytes range = people_range(role, prefix);
    step.for_each_bytes(indexed_people, range, range, [&](ByteView /*key*/, ByteView person) {
      lists.push_back(tags.records_of(decode<IndexedPerson>(person).value().who));
      return lists.size() <= most_merged_lists;
    });
    if (lists.size() <= most_merged_lists) return lists;
  }
  return {ListTags::all_records()};
}

void add_if_found(const WriteSet& step, const SearchRecords& search, const TransactionHash& htxm, const HeldRecord& held,
                  std::vector<FoundRecord>& rows) {
  if (is_notice(held) && search.doctor.value.empty() && search.htxm.value.empty()) return;
  FoundRecord found{{held.patient, held.place, htxm, held.terms.doctor, held.terms.written, title_for_staff(step, htxm, held), held.size,
                     held.is_erased}};
  if (!search.finds(found.record)) return;
  if (const auto receipt = held.is_erased ? step.get(erasure_receipts, htxm) : std::nullopt) {
    found.erasure.emplace(receipt->time, Text<0, 256>{receipt->reason.value});
  }
  if (is_hidden(step, htxm)) found.erasure.emplace();
  rows.push_back(std::move(found));
}

ConsolePage<FoundRecord> search_by_htxm(const WriteSet& step, const SearchRecords& search) {
  ConsolePage<FoundRecord> page;
  const auto prefix = from_hex(search.htxm.value.substr(0, search.htxm.value.size() / 2 * 2));
  if (!prefix) return page;
  const std::size_t most = std::clamp<std::uint64_t>(search.most, 1, most_candidates);
  for (const auto& [htxm, held] : read_page(step, held_records, *prefix, search.cursor, page.next, most)) {
    add_if_found(step, search, htxm, held, page.rows.items);
  }
  return page;
}

void add_described(const WriteSet& step, const ListTags& tags, const Identity& patient, std::vector<FoundPatient>& rows) {
  // The logs name earlier identities, which show what the file says today.
  auto person = indexed_person(step, logged_file_of(step, patient));
  if (!person) person = indexed_person(step, patient);
  if (!person || patient.role != Role::patient) return;
  const Identity& holder = person->who;
  FoundPatient found{patient, person->records};
  step.for_each_under(record_lists, tags.records_of(holder), [&](const auto& key, const TransactionHash& htxm) {
    if (!is_notice(step.get(held_records, htxm).value())) found.last = Time(~key.second.inverted_time);
    return !found.last;
  });
  found.name = step.get(names_of_patients, holder);
  if (!found.name && !step.has_under(records_by_place, encode(holder))) return;
  found.representation = step.get(representations, holder);
  found.replaced_by = step.get(replaced_patients, patient);
  step.for_each_under(patient_lists, tags.replaced_by(patient), [&](const auto& /*key*/, Identity before) {
    found.former.items.push_back(std::move(before));
    return found.former.items.size() < FoundPatient::most_former;
  });
  std::erase_if(found.former.items, [&](const Identity& before) { return step.get(replaced_patients, before) != patient; });
  rows.push_back(std::move(found));
}

// A search stays in the list that it began in, even if another has become shorter.
ListTag shortest_list(const WriteSet& step, const ListTags& tags, std::span<const std::u32string> words, const ConsoleCursor& cursor) {
  std::pair<std::uint64_t, ListTag> shortest{UINT64_MAX, {}};
  for (const std::u32string& word : words) {
    const ListTag list = tags.named(word);
    if (as_text(cursor.value).starts_with(as_text(list))) return list;
    shortest = std::min(shortest, {step.get(patient_list_sizes, list).value_or(0), list});
  }
  return shortest.second;
}

}  // namespace

ConsolePage<FoundRecord> search_records(const WriteSet& step, const SearchRecords& search) {
  if (!search.htxm.value.empty()) return search_by_htxm(step, search);
  const std::vector<ListTag> lists = record_lists_for(step, search);
  if (lists.empty()) return {};
  const auto filters = 3 - std::ranges::count(std::array{search.patient.value, search.doctor.value, search.title.value}, "");
  const bool are_all_wanted = filters == (lists.front() == ListTags::all_records() ? 0 : 1);
  SearchCandidates<TransactionHash> candidates(std::min(are_all_wanted ? search.most : UINT64_MAX, console_page_rows / lists.size()));
  for (const ListTag& list : lists) candidates.read(step, record_lists.id, encode(list), search.cursor, list.size());
  return candidates.page<FoundRecord>(search.most, [&](const TransactionHash& htxm, std::vector<FoundRecord>& rows) {
    const HeldRecord held = step.get(held_records, htxm).value();
    add_if_found(step, search, htxm, held, rows);
    return held.terms.written >= search.since;
  });
}

ConsolePage<FoundPatient> search_patients(const WriteSet& step, const SearchPatients& search) {
  const ListTags tags = ListTags::of(step).value();
  const PatientSearch typed(search.name.value);
  const std::set<Identity> numbered = NumberTable(step).holders_in_any_system(typed.number());
  const auto take = [&](const Identity& patient, std::vector<FoundPatient>& rows) {
    if (search.name.value.empty() ||
        typed.finds(patient, step.get(names_of_patients, patient).value_or(PatientName{}), numbered.contains(patient)))
      add_described(step, tags, patient, rows);
    return true;
  };
  if (!search.patient.value.empty()) {
    SearchCandidates<IndexedPerson> people(search.name.value.empty() ? search.most : UINT64_MAX);
    people.read(step, indexed_people, people_range(Role::patient, search.patient.value), search.cursor);
    return people.page<FoundPatient>(search.most, [&](const IndexedPerson& one, auto& rows) { return take(one.who, rows); });
  }
  const std::vector<std::u32string>& words = typed.beginnings();
  SearchCandidates<Identity> candidates(std::set(words.begin(), words.end()).size() > 1 ? UINT64_MAX : search.most);
  if (search.name.value.empty()) {
    candidates.read(step, patients_by_newest.id, {}, search.cursor);
  } else if (!words.empty()) {
    candidates.read(step, patient_lists.id, encode(shortest_list(step, tags, words, search.cursor)), search.cursor);
  }
  // Those whose number or id was typed begin the first page.
  std::set<Identity> exact = numbered;
  const Bytes id = bare_key(typed.id());
  step.for_each_bytes(indexed_people, id, id, [&](ByteView /*key*/, ByteView person) {
    exact.insert(decode<IndexedPerson>(person).value().who);
    return exact.size() < most_candidates;
  });
  ConsolePage<FoundPatient> first;
  for (const Identity& one : search.cursor.value.empty() ? exact : std::set<Identity>()) take(one, first.rows.items);
  const auto take_other = [&](const Identity& one, auto& rows) { return exact.contains(one) || take(one, rows); };
  return candidates.page(search.most, take_other, std::move(first));
}

ConsolePage<FoundPatient> describe_patients(const WriteSet& step, std::span<const Identity> patients) {
  const ListTags tags = ListTags::of(step).value();
  ConsolePage<FoundPatient> page;
  for (const Identity& patient : patients) add_described(step, tags, patient, page.rows.items);
  return page;
}

Checked<ConsolePage<FoundRecord>> handle(const RequestContext& context, const SearchRecords& request) {
  return search_records(context.step, request);
}

Checked<ConsolePage<FoundPatient>> handle(const RequestContext& context, const SearchPatients& request) {
  return search_patients(context.step, request);
}

Checked<ConsolePage<FoundPatient>> handle(const RequestContext& context, const DescribePatients& request) {
  return describe_patients(context.step, request.patients.items);
}

ConsolePage<FoundPatient> list_unconfirmed(WriteSet& step, const ListUnconfirmed& list, Time now) {
  std::vector<Identity> patients;
  ConsoleCursor next;
  const std::size_t most = std::clamp<std::uint64_t>(list.most, 1, DescribePatients::most);
  if (list.patient) {
    patients.push_back(*list.patient);
  } else if (list.is_about_age) {
    for (const auto& row : read_page(step, unknown_ages, {}, list.cursor, next, most)) patients.push_back(row.first);
  } else {
    if (list.cursor.value.empty()) sweep_key_holders(step, now);
    for (const auto& row : read_page(step, unconfirmed_keys, {}, list.cursor, next, most)) patients.push_back(row.first.second);
  }
  for (const Identity& patient : patients) review_key_holder(step, patient, now);
  std::erase_if(patients, [&](const Identity& patient) {
    return list.is_about_age ? !birth_date_awaited(step, patient) : !has_unconfirmed_keys(step, patient);
  });
  return {describe_patients(step, patients).rows, next};
}

Checked<ConsolePage<FoundPatient>> handle(const RequestContext& context, const ListUnconfirmed& request) {
  return list_unconfirmed(context.step, request, context.now);
}

}  // namespace caduceus::roles
