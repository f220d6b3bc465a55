// Notices that a RocksDB store has lost a batch. To RocksDB a damaged record is as good as the torn end of a write that
// never returned: it silently drops that record and all behind it. So batches are numbered 1, 2, 3, …:
//
// - Each batch holds its number, and RocksDB merges the numbers into ranges. On opening there is the one range 1…n, or
//   batches are missing.
// - The newest number stands in a file of its own, too, the mark, and n is not below it. The mark is raised when the
//   batch is on disk, so it never runs ahead. It is synced once in 16 batches, because that costs as much as to sync
//   the batch. The mark covers whatever a process wrote for the next process. After a power cut it covers all but the
//   last 16 batches: if a disk damages one of these, nobody notices.
#pragma once

#include <rocksdb/merge_operator.h>

#include <filesystem>
#include <optional>

#include "core/base/result.h"
#include "host/store/durable_file.h"

namespace caduceus::store {

// BatchRanges is the union of ranges of batches. It is associative, as RocksDB merges values in any grouping that keeps
// their order.
class BatchRanges final : public rocksdb::AssociativeMergeOperator {
 public:
  // Returns a value to be merged, which says that batch n is here.
  static std::string of(std::uint64_t n);
  // Returns n if the value is 1…n. Failure: which batches are missing.
  static Result<std::uint64_t> newest(std::string_view value);

  bool Merge(const rocksdb::Slice& key, const rocksdb::Slice* existing, const rocksdb::Slice& value, std::string* merged,
             rocksdb::Logger* log) const override;
  [[nodiscard]] const char* Name() const override { return "caduceus.batches"; }  // this name is on disk
};

class BatchMark {
 public:
  // Opens the mark. Returns nothing if there is no such file, because there never was a store. Failure: somebody else
  // has it open.
  static Result<std::optional<BatchMark>> open(const std::filesystem::path& path);
  // Makes a mark at 0, which is on disk when this returns.
  static Result<BatchMark> create(const std::filesystem::path& path);

  [[nodiscard]] std::uint64_t number() const { return number_; }
  // Raises the mark to this number, and never lowers it.
  Result<void> raise(std::uint64_t number);

 private:
  BatchMark(std::filesystem::path path, FileDescriptor file, std::uint64_t number)
      : path_(std::move(path)), file_(std::move(file)), number_(number) {}

  std::filesystem::path path_;
  FileDescriptor file_;
  std::uint64_t number_;
};

}  // namespace caduceus::store
