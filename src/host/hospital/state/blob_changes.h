// Logs which blobs a record store has gained and lost, so that a backup reads only what is new (docs/reference/formats.md, "Records
// on disk").
#pragma once

#include <mutex>
#include <optional>
#include <set>

#include "core/base/rng.h"
#include "host/store/blob_store.h"
#include "host/store/store.h"

namespace caduceus {

struct BlobLogPosition {
  std::uint64_t number = 0;  // 0 is in no log
  ByteArray<16> tag{};       // random, since a restored store uses numbers again

  static auto fields(auto& self, auto visit) { return visit(self.number, self.tag); }
};

struct BlobChanges {
  std::set<store::BlobId> added, removed;  // a blob that came and went is in both
};

[[nodiscard]] Result<BlobLogPosition> newest_blob_change(const store::Store& store);
// Says whether a store descends from the one that had this position. One too old for the log is taken on trust.
[[nodiscard]] Result<bool> has_passed(const store::Store& store, const BlobLogPosition& position);
// Returns nothing if the log does not have this position.
[[nodiscard]] Result<std::optional<BlobChanges>> blob_changes_after(const store::Store& store, const BlobLogPosition& position);

// Any thread may call a BlobLog.
class BlobLog {
 public:
  // REQUIRES: the store and the rng outlive the log.
  BlobLog(store::Store& store, Rng& rng) : store_(store), rng_(rng) {}

  // Finds the log's end. An empty log gets this blob as its first entry.
  [[nodiscard]] Result<void> open(const store::BlobId& first);
  // Writes changes of the column `records` together with their log entries.
  [[nodiscard]] Result<void> write(const store::Batch& keys);
  // Gives the log a new position without changing a blob, so that no earlier copy of the store has that of a backup.
  [[nodiscard]] Result<void> mark();

 private:
  void add(store::Batch& batch, ByteView id, bool is_added);

  store::Store& store_;
  Rng& rng_;
  std::mutex mutex_;
  std::uint64_t newest_ = 0;
};

}  // namespace caduceus
