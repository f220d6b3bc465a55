// Moves a store's outbox to the destination, an entry at a time, and finds out if another node writes there
// (docs/protocol.md, "Journal"). Calls wait for the destination.
#pragma once

#include <atomic>

#include "host/hospital/state/journalled_store.h"

namespace caduceus {

// A node may speak for this many ms after it created an entry, or found it unchallenged. A challenger waits as long.
constexpr std::uint64_t journal_lease = 2500;

struct JournalTarget {
  std::string name;  // under a new name, a journal may begin in an empty destination
  std::function<Result<std::shared_ptr<store::BlobStore>>()> open;  // is called until it succeeds
  std::size_t copies_at_once = 1;                                   // of blobs; more than one takes threads
  std::function<bool()> is_reserved{};  // says whether a backup needs all of the destination's free space now
};

// Says whether the destination shows that another node has got further than a store in this state. `numbers` are those of its entries.
[[nodiscard]] Result<bool> is_overtaken(const JournalEntries& entries, std::span<const std::uint64_t> numbers, const store::Store& records,
                                        const JournalState& state, bool has_head);

class JournalShipper {
 public:
  using Clock = std::function<Time()>;
  enum class Outcome : std::uint8_t {
    shipped,
    waiting,  // for the lease of the process before
    fenced,   // the destination has entries that this store lacks
  };

  // REQUIRES: the store's journal is on; store, blobs and rng outlive the shipper.
  JournalShipper(JournalledStore& records, const store::BlobStore& blobs, JournalTarget target, SecretKey table_key, Rng& rng)
      : records_(records), blobs_(blobs), target_(std::move(target)), table_key_(std::move(table_key)), rng_(rng) {}

  // Creates the next entry, after its blobs, or only renews the lease if there is nothing new. REQUIRES: one call at a time.
  [[nodiscard]] Result<Outcome> ship(const Clock& clock);
  // Returns when the lease began. REQUIRES: ship() is not running.
  [[nodiscard]] Time leased() const { return leased_; }

  // Any thread may call these.
  // Copies a blob, unless it is there already, or is not here. REQUIRES: an entry has been shipped.
  [[nodiscard]] Result<void> copy(const store::BlobId& id) const;
  [[nodiscard]] bool ignores_conditions() const { return ignores_conditions_; }
  // Grows while a call of ship() gets on.
  [[nodiscard]] std::uint64_t progress() const { return progress_; }

 private:
  [[nodiscard]] Result<void> connect();
  // Finds the end of the journal. Returns false if this store does not reach it.
  [[nodiscard]] Result<bool> find_end();
  [[nodiscard]] Result<bool> has_outlasted_predecessor(const Clock& clock);
  // Returns false if it takes an entry.
  [[nodiscard]] Result<bool> renew_by_reading(Time now);
  [[nodiscard]] Result<void> copy_blobs(const JournalEntry& entry);
  // Says whether the destination has lost the entry with this number, which it had.
  [[nodiscard]] Result<bool> has_lost(std::uint64_t number) const;
  [[nodiscard]] Result<bool> append(const Clock& clock);

  JournalledStore& records_;
  const store::BlobStore& blobs_;
  JournalTarget target_;
  SecretKey table_key_;
  Rng& rng_;
  std::shared_ptr<store::BlobStore> destination_;
  std::optional<JournalEntries> entries_;
  Time leased_, newest_entry_time_;
  bool knows_end_ = false;
  bool has_head_ = false;  // the destination has the store's head
  bool has_own_batch_ = false, has_claimed_ = false;
  std::optional<std::pair<std::uint64_t, Time>> challenged_;  // which entry, and when
  std::atomic<bool> ignores_conditions_ = false;
  std::atomic<std::uint64_t> progress_ = 0;
};

}  // namespace caduceus
