#include "host/hospital/restore/journal_replay.h"

#include <map>

#include "host/hospital/state/record_store.h"

namespace caduceus {
namespace {

constexpr std::size_t replayed_at_once = 4U << 20U;  // bytes

// Applies entries with few syncs. Records' keys wait until the end, so that no file gets one that was erased later.
class Replayer {
 public:
  Replayer(JournalledStore& records, const ReplayOptions& options) : records_(records), options_(options), state_(records.state()) {}

  // The base may have batches in its outbox. A node that was restored from an earlier base has given their numbers to others.
  [[nodiscard]] Result<bool> follows(const JournalEntry& entry) const {
    for (const JournalBatch& batch : entry.batches.items) {
      if (batch.number > state_.written) break;
      TRY(const bool is_same, is_in_outbox(records_, batch));
      if (!is_same) return false;
    }
    return entry.previous == state_.head;
  }

  [[nodiscard]] Result<void> take(const JournalEntries::Found& found) {
    for (const JournalBatch& batch : found.entry.batches.items) {
      if (options_.on_attachment && !batch.attachment.value.empty()) TRY_VOID(options_.on_attachment(batch.attachment.value));
      if (batch.number <= state_.written) continue;
      for (const JournalChange& change : batch.changes.items) add(change);
    }
    state_.head = found.head;
    state_.shipped = found.entry.batches.items.back().number;
    state_.note_time(found.entry.time);
    return changes_.bytes().size() < replayed_at_once ? Result<void>() : flush();
  }

  [[nodiscard]] Result<void> finish() {
    std::vector<store::BlobId> destroyed;
    for (const auto& [id, key] : keys_) {
      TRY(const auto old, records_.get(RecordStore::Columns::records, id));
      if (!key && old && old->size() > sizeof(Bytes32)) destroyed.push_back(id);
      key ? changes_.put(RecordStore::Columns::records, id, key->value) : changes_.erase(RecordStore::Columns::records, id);
    }
    TRY_VOID(flush());
    for (const store::BlobId& id : destroyed) TRY_VOID(records_.destroy(RecordStore::Columns::records, id));
    return {};
  }

 private:
  void add(const JournalChange& change) {
    if (const auto id = change.blob()) {
      keys_[*id] = change.value;
    } else if (change.value) {
      changes_.put(store::Column{change.column}, change.key.value, change.value->value);
    } else {
      changes_.erase(store::Column{change.column}, change.key.value);
    }
  }

  [[nodiscard]] Result<void> flush() {
    return records_.apply(std::exchange(changes_, {}), state_.head, state_.shipped, state_.latest.value.value_or(Time()));
  }

  JournalledStore& records_;
  const ReplayOptions& options_;
  JournalState state_;  // `written` stays the base's
  store::Batch changes_;
  std::map<store::BlobId, decltype(JournalChange::value)> keys_;
};

}  // namespace

Result<JournalReplay> replay_journal(const JournalEntries& entries, JournalledStore& records, const ReplayOptions& options) {
  JournalReplay replay;
  replay.head = records.state().head;
  if (!records.state().is_on) return replay;
  TRY(const auto numbers, entries.numbers());
  TRY(const auto first, entries.read(replay.head.number));
  const bool has_first = first && replay.head.stands_at(first->head);
  if (has_first) replay.time = first->entry.time;
  Replayer replayer(records, options);
  const std::uint64_t newest = numbers.empty() ? 0 : numbers.back();
  while (replay.head.number < options.until_entry) {
    TRY(const auto next, entries.read(replay.head.number + 1));
    if (!next || next->entry.time > options.until_time) break;
    TRY(const bool follows, replayer.follows(next->entry));
    if (!follows) break;
    TRY_VOID(replayer.take(*next));
    replay.head = next->head;
    replay.time = next->entry.time;
    ++replay.entries;
  }
  TRY_VOID(replayer.finish());
  replay.is_whole = (has_first || replay.entries > 0) && replay.head.number >= newest;
  return replay;
}

Result<void> abandon_journal(const JournalEntries& entries, JournalledStore& records, Time now, Rng& rng) {
  if (!records.state().is_on) return {};
  JournalHead head = records.state().head;
  TRY(const auto numbers, entries.numbers());
  TRY(const auto newest, entries.read_newest(numbers));
  if (!numbers.empty() && numbers.back() >= head.number) {
    const bool is_sound = newest && newest->head.number == numbers.back();
    head = (is_sound ? newest->head : JournalHead{numbers.back(), rng.bytes<32>()}).superseded(rng);
  }
  return records.begin_after(head, now, newest ? std::max(now, newest->entry.time) : now);
}

}  // namespace caduceus
