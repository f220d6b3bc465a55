#include "host/store/rocks_scan.h"

#include <rocksdb/perf_context.h>

#include <memory>
#include <string>

namespace caduceus::store {
namespace {

void seek_in_scan(const RocksScan& scan, rocksdb::Iterator& entry, const std::optional<rocksdb::Slice>& key) {
  if (!key) return entry.SeekToLast();
  scan.is_backward ? entry.SeekForPrev(*key) : entry.Seek(*key);
}

void advance_in_scan(const RocksScan& scan, rocksdb::Iterator& entry) { scan.is_backward ? entry.Prev() : entry.Next(); }

// Reads from a key up to the place that `reached` has come to.
rocksdb::Status check_scan_step(const RocksScan& scan, const std::optional<rocksdb::Slice>& from, const rocksdb::Iterator& reached) {
  rocksdb::ReadOptions how = scan.how;
  how.ignore_range_deletions = true;
  const std::unique_ptr<rocksdb::Iterator> witness(scan.database.NewIterator(how, scan.family));
  for (seek_in_scan(scan, *witness, from); witness->Valid(); advance_in_scan(scan, *witness)) {
    if (!reached.Valid()) continue;
    const int order = witness->key().compare(reached.key());
    if (scan.is_backward ? order <= 0 : order >= 0) break;
  }
  return witness->status();
}

}  // namespace

rocksdb::Status scan_rocks(const RocksScan& scan, const std::optional<rocksdb::Slice>& start,
                           const std::function<bool(const rocksdb::Iterator&)>& visit) {
  bool has_opened = false;
  rocksdb::ReadOptions how = scan.how;
  if constexpr (ROCKSDB_MAJOR < 9) {
    how.table_filter = [&has_opened](const rocksdb::TableProperties& /*table*/) {
      has_opened = true;
      return true;
    };
  }
  const std::unique_ptr<rocksdb::Iterator> entry(scan.database.NewIterator(how, scan.family));
  const rocksdb::PerfContext& counters = *rocksdb::get_perf_context();
  std::string last;
  for (bool is_first = true;; is_first = false) {
    has_opened = false;
    const std::uint64_t blocks = counters.block_read_count;
    is_first ? seek_in_scan(scan, *entry, start) : advance_in_scan(scan, *entry);
    if (has_opened && counters.block_read_count != blocks && entry->status().ok()) {
      const std::optional<rocksdb::Slice> from = is_first ? start : rocksdb::Slice(last);
      if (auto status = check_scan_step(scan, from, *entry); !status.ok()) return status;
      // The disk may have failed only once. The blocks are in the cache now.
      seek_in_scan(scan, *entry, from);
      if (!is_first && entry->Valid()) advance_in_scan(scan, *entry);
    }
    if (!entry->Valid() || !visit(*entry)) return entry->status();
    last = entry->key().ToStringView();
  }
}

}  // namespace caduceus::store
