#include "host/hospital/restore/journal_upkeep.h"

#include "host/hospital/state/journal_shipper.h"
#include "host/hospital/state/record_store.h"

namespace caduceus {
namespace {

Result<void> prune_keyless_blobs(store::BlobStore& destination, const JournalEntry& entry, const store::Store& base) {
  for (const JournalBatch& batch : entry.batches.items) {
    for (const JournalChange& change : batch.changes.items) {
      const auto id = change.blob();
      if (!id) continue;
      TRY(const auto key, base.get(RecordStore::Columns::records, *id));
      if (!key) TRY_VOID(destination.erase(*id));
    }
  }
  return {};
}

// The oldest entry goes first: JournalShipper relies on that.
Result<std::uint64_t> prune_entries_before(const JournalEntries& entries, std::span<const std::uint64_t> numbers, std::uint64_t end,
                                           const store::Store& base) {
  std::uint64_t pruned = 0;
  for (const std::uint64_t number : numbers) {
    if (number >= end) break;
    TRY(const auto found, entries.read(number));
    if (found) TRY_VOID(prune_keyless_blobs(entries.destination(), found->entry, base));
    TRY_VOID(entries.destination().erase(entries.id_of(number)));
    ++pruned;
  }
  return pruned;
}

// A power cut at the destination leaves empty files, whose numbers the node could never use. Returns whether there were any.
Result<bool> erase_broken_entries(const JournalEntries& entries, std::span<const std::uint64_t> numbers, const JournalHead& head,
                                  bool has_head) {
  JournalHead end = head;
  while (!numbers.empty() && end.number < numbers.back()) {
    TRY(const auto next, entries.read(end.number + 1));
    if (!next || next->entry.previous != end) break;
    end = next->head;
  }
  bool has_erased = false;
  for (const std::uint64_t number : numbers) {
    if (number <= end.number && (has_head || number != head.number)) continue;
    TRY_VOID(entries.destination().erase(entries.id_of(number)));
    has_erased = true;
  }
  return has_erased;
}

}  // namespace

Result<bool> renew_journal(const JournalEntries& entries, const store::Store& base, Rng& rng) {
  TRY(const JournalState state, read_journal_state(base));
  if (!state.is_on || state.head.number == 0) return false;
  TRY(const auto numbers, entries.numbers());
  TRY(const auto head, entries.read(state.head.number));
  TRY(const bool is_behind, is_overtaken(entries, numbers, base, state, head.has_value()));
  if (is_behind || (head && !state.head.stands_at(head->head))) return false;
  if (head) return erase_broken_entries(entries, numbers, state.head, true);
  // A node that stands at an old entry must have lost it before this one can go on.
  TRY_VOID(prune_entries_before(entries, numbers, state.head.number, base));
  TRY_VOID(erase_broken_entries(entries, numbers, state.head, false));
  return entries.create_stand_in(state.head, state.latest.value.value_or(state.since), rng);
}

Result<std::uint64_t> prune_journal(const JournalEntries& entries, const store::Store& base) {
  TRY(const JournalState state, read_journal_state(base));
  TRY(const auto head, entries.read(state.head.number));
  if (!head || !state.head.stands_at(head->head)) return std::uint64_t{0};
  TRY(const auto numbers, entries.numbers());
  return prune_entries_before(entries, numbers, state.head.number, base);
}

Result<void> drop_copied_blobs(const JournalEntries& entries, const store::Store& base,
                               const std::function<bool(const store::BlobId&)>& has_copy) {
  std::vector<store::BlobId> ids;
  TRY_VOID(entries.destination().for_each([&](const store::BlobId& id) {
    ids.push_back(id);
    return true;
  }));
  for (const store::BlobId& id : ids) {
    TRY(const auto key, base.get(RecordStore::Columns::records, id));
    if (key && has_copy(id)) TRY_VOID(entries.destination().erase(id));
  }
  return {};
}

}  // namespace caduceus
