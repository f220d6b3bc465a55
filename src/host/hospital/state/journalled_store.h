// Wraps a hospital's records store. While the journal is on, each write also joins an outbox, in the same synced batch, until
// the destination has it. It needs neither keys nor the destination, so whatever writes to that store, an offline command too,
// goes through it.
//
// The column `meta`, which has the minute keys, is never journalled. The outbox names a record's key without its value, so
// destroy() leaves no copy there. REQUIRES: no batch erases a range.
#pragma once

#include "host/hospital/state/journal_entry.h"

namespace caduceus {

struct JournalState {
  bool is_on = false;
  Time since;             // a base backup from before this time does not continue in the journal
  Bytes32 destination{};  // the hash of its name, once it has an entry
  JournalHead head;       // the newest entry that is known to be there
  std::uint64_t shipped = 0, written = 0;  // the numbers of that entry's last batch, and of the store's
  Tail<Time> latest{};                     // no entry up to the head has a later time

  static auto fields(auto& self, auto visit) {
    return visit(self.is_on, self.since, self.destination, self.head, self.shipped, self.written, self.latest);
  }
  // Time 0 is unknown, as the times are in the stores of earlier releases.
  void note_time(Time time) {
    if (time != Time()) latest.value = std::max(time, latest.value.value_or(time));
  }
};

// Reads the state of any records store, such as a checkpoint. On disk, the head may lag by a few entries.
[[nodiscard]] Result<JournalState> read_journal_state(const store::Store& records);
// Says whether this batch is in the outbox of any records store.
[[nodiscard]] Result<bool> is_in_outbox(const store::Store& records, const JournalBatch& batch);

class JournalledStore final : public store::Store {
 public:
  // REQUIRES: the store has RecordStore::columns; it and the rng outlive the result.
  [[nodiscard]] static Result<std::unique_ptr<JournalledStore>> open(store::Store& inner, Rng& rng);
  // Opens HospitalFolder::records(). Failure: as open_rocks_store().
  [[nodiscard]] static Result<std::unique_ptr<JournalledStore>> open(const std::filesystem::path& folder);

  [[nodiscard]] Result<std::optional<Bytes>> get(store::Column column, ByteView key) const override { return inner_.get(column, key); }
  [[nodiscard]] Result<void> for_each_from(store::Column column, ByteView first, const store::Visit& visit) const override {
    return inner_.for_each_from(column, first, visit);
  }
  [[nodiscard]] Result<void> for_each_back_from(store::Column column, std::optional<ByteView> last,
                                                const store::Visit& visit) const override {
    return inner_.for_each_back_from(column, last, visit);
  }
  [[nodiscard]] Result<std::unique_ptr<const Store>> snapshot() const override { return inner_.snapshot(); }

  // Never waits for the disk.
  [[nodiscard]] JournalState state() const;
  // Turning the journal off drops the outbox and skips an entry's number, so that no replay passes that point.
  [[nodiscard]] Result<void> turn(bool on, Time now);
  // Adds a batch without changes to the outbox. A replay hands the bytes back. Does nothing while the journal is off.
  [[nodiscard]] Result<void> attach(ByteView bytes);

  // Returns the oldest batches of the outbox, up to the one with which they reach this size.
  [[nodiscard]] Result<std::vector<JournalBatch>> outbox(std::size_t bytes) const;
  // Notes that the destination has the batches up to this one. They leave the outbox with the next write.
  void confirm(const JournalHead& head, std::uint64_t last_batch, Time time);
  // Notes durably where the head is.
  [[nodiscard]] Result<void> bind(const Bytes32& destination, Time since);
  // Writes the changes that a replay has read, up to this entry and batch. They do not join the outbox.
  [[nodiscard]] Result<void> apply(store::Batch changes, const JournalHead& head, std::uint64_t last_batch, Time time = {});
  // Lets the journal go on after this head, and notes that no earlier base backup continues in it.
  [[nodiscard]] Result<void> begin_after(const JournalHead& head, Time now, Time latest);

 private:
  JournalledStore(store::Store& inner, Rng& rng, const JournalState& state) : inner_(inner), rng_(rng), state_(state), saved_(state) {}

  [[nodiscard]] Result<void> write_batch(const store::Batch& batch) override;
  [[nodiscard]] Result<void> copy_to(const std::filesystem::path& folder) override;
  [[nodiscard]] Result<void> rewrite_without(store::Column column, ByteView key) override { return inner_.destroy(column, key); }

  [[nodiscard]] Result<void> enqueue(store::Batch local, JournalBatch journalled);
  // Writes a batch with the changed state, which counts once it is on disk. REQUIRES: saving_ is locked.
  [[nodiscard]] Result<void> save(store::Batch batch, const std::function<void(JournalState&)>& change);

  std::unique_ptr<store::Store> owned_;
  store::Store& inner_;
  Rng& rng_;
  mutable std::mutex mutex_;  // guards state_
  JournalState state_;
  std::mutex saving_;  // guards saved_, and is held during a write
  JournalState saved_;
};

}  // namespace caduceus
