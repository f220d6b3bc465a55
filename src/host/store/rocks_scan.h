// Scans a column of RocksDB so that no read error is lost.
//
// Some versions before 9 drop the error of the first block that an iterator reads in a further table, and go on without that level
// (upstream pull request 11782). An iterator that ignores range deletions does not take that path. So a step that has opened a table
// and read from the disk is repeated with such an iterator.
#pragma once

#include <rocksdb/db.h>

#include <functional>
#include <optional>

namespace caduceus::store {

struct RocksScan {
  rocksdb::DB& database;
  rocksdb::ColumnFamilyHandle* family = nullptr;
  rocksdb::ReadOptions how{};
  bool is_backward = false;
};

// Visits the entries from `start` on while visit() returns true. Without a start, it begins at the column's end.
[[nodiscard]] rocksdb::Status scan_rocks(const RocksScan& scan, const std::optional<rocksdb::Slice>& start,
                                         const std::function<bool(const rocksdb::Iterator&)>& visit);

}  // namespace caduceus::store
