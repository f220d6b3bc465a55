#include "core/roles/patient/emergency/index_conflicts.h"

#include <algorithm>

#include "core/roles/emergency/index_entries.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/records/patient_records.h"

namespace caduceus::roles::patient {
namespace {

// By H(slot): below this number, the device has looked up each entry that it did not write.
constexpr Table<Bytes32, std::uint32_t> compared_entries{patient_table::compared_entries};

// Returns whether the n-th entry is now its record's. Of two entries for one record, the earlier is to be deleted.
bool adopt_entry(WriteSet& step, const VaultKey& vault, std::uint32_t n, const TransactionHash& htxm) {
  if (const auto own = step.get(indexed_records, htxm)) {
    if (!own->is_on_med) return false;
    if (own->n != n) step.put(old_entries, entry_id(vault, std::min(own->n, n)), htxm);
    if (own->n >= n) return false;
  }
  step.put(indexed_records, htxm, IndexedRecord{n, 0, true, {}});
  return true;
}

// Such an entry may be wanted again by now. hospital_entries_due() sees to it.
bool is_hospital_entry(const WriteSet& step, const EntryId& id) {
  const auto vault = vault_of(step);
  return vault &&
         std::ranges::any_of(hospitals_for_index(step), [&](const Identity& one) { return hospital_entry_id(vault->key, one) == id; });
}

}  // namespace

std::optional<EntryId> entry_changed_by(const med::IndexOperation& operation) {
  if (const auto* const written = std::get_if<med::PutEntry>(&operation)) return written->entry.id;
  if (const auto* const deleted = std::get_if<med::DeleteEntry>(&operation)) return deleted->id;
  return std::nullopt;
}

bool is_overtaken(const med::IndexOperation& operation, bool is_number_used, const std::optional<SealedEntry>& stored) {
  const auto* const written = std::get_if<med::PutEntry>(&operation);
  if (written == nullptr) return stored.has_value() == is_number_used;
  if (is_number_used) return !stored || stored->sealed != written->entry.sealed;
  return written->entry.version != (stored ? stored->version + 1 : 1);
}

void undo_calls(WriteSet& step, std::uint64_t first) {
  std::vector<std::pair<TransactionHash, IndexedRecord>> unwritten;
  step.for_each_under(indexed_records, {}, [&](const TransactionHash& htxm, const IndexedRecord& record) {
    if (record.call >= first) unwritten.emplace_back(htxm, record);
  });
  for (const auto& [htxm, record] : unwritten) {
    if (record.is_on_med) {
      step.put(indexed_records, htxm, IndexedRecord{record.n, 0, true, {}});
      continue;
    }
    step.erase(indexed_records, htxm);
    step.put(next_entry, only, std::min(record.n, step.get(next_entry, only).value_or(0)));
  }
  for (const med::SignedCall& one : calls_to_submit(step)) {
    if (one.call.number < first) continue;
    step.erase(calls, one.call.number);
    for (const med::IndexOperation& operation : operations_in(one.call)) {
      const auto* const deleted = std::get_if<med::DeleteEntry>(&operation);
      if (deleted != nullptr && !is_hospital_entry(step, deleted->id)) step.put(old_entries, deleted->id, TransactionHash{});
    }
  }
  if (auto vault = vault_of(step); vault && !vault->is_on_med && vault->call >= first) {
    vault->call.reset();
    step.put(vaults, only, *vault);
  }
}

void confirm_entries(WriteSet& step, std::vector<IndexEntry> entries) {
  std::erase_if(entries, [&](const IndexEntry& one) { return step.get(records_by_hash, one.htxm) != RecordName{one.hospital, one.place}; });
  std::vector<RecordName> names;
  names.reserve(entries.size());
  for (const IndexEntry& one : entries) names.push_back({one.hospital, one.place});
  const auto factors = factors_by_name(step, names);
  const Bytes32 slot = vault_of(step)->slot.hash();
  for (std::size_t i = 0; factors && i < entries.size(); ++i) {
    const IndexEntry& entry = entries[i];
    auto row = step.get(indexed_records, entry.htxm);
    if (!row || !equal_in_constant_time(emergency_token((*factors)[i], slot).expose(), entry.token.expose())) continue;
    row->form.value = EntryForm{};
    step.put(indexed_records, entry.htxm, *row);
  }
}

std::vector<std::uint32_t> entries_to_compare(const WriteSet& step, std::size_t ahead, std::size_t most) {
  const std::uint32_t next = step.get(next_entry, only).value_or(0);
  Bytes is_known(next + ahead);
  step.for_each_under(indexed_records, {}, [&](const TransactionHash& /*htxm*/, const IndexedRecord& record) {
    if (record.n < next) is_known[record.n] = 1;
  });
  std::vector<std::uint32_t> numbers;
  const std::uint32_t first = std::min(next, step.get(compared_entries, vault_of(step)->slot.hash()).value_or(0));
  for (std::uint32_t n = first; n < is_known.size() && numbers.size() < most; ++n) {
    if (is_known[n] == 0) numbers.push_back(n);
  }
  return numbers;
}

bool take_compared(WriteSet& step, const MedAccount& account, std::span<const std::uint32_t> numbers,
                   std::span<const std::optional<SealedEntry>> stored) {
  if (numbers.empty()) return false;
  const std::vector<EntryId> changing = entries_in_calls(step);
  std::uint32_t next = step.get(next_entry, only).value_or(0);
  const auto vault = vault_of(step);
  std::vector<IndexEntry> adopted;
  bool has_any = false;
  for (std::size_t i = 0; i < numbers.size(); ++i) {
    if (!stored[i]) continue;
    has_any = true;
    next = std::max(next, numbers[i] + 1);
    if (std::ranges::count(changing, stored[i]->id) > 0 || step.get(old_entries, stored[i]->id)) continue;
    auto entry = open_entry(vault->key, account.index_key(), *stored[i]);
    if (entry && adopt_entry(step, vault->key, numbers[i], entry->htxm)) adopted.push_back(*std::move(entry));
  }
  const Bytes32 slot = vault->slot.hash();
  if (has_any) {
    step.put(next_entry, only, next);
    remember_token_slot(step, slot);
    confirm_entries(step, std::move(adopted));
  }
  const std::uint32_t compared = std::min(next, numbers.back() + 1);
  if (step.get(compared_entries, slot) != compared) step.put(compared_entries, slot, compared);
  return has_any;
}

}  // namespace caduceus::roles::patient
