// Keeps a store on disk in RocksDB: one column family for each column, and each write in its log and synced before it
// returns.
//
// After a crash the log is read with kPointInTimeRecovery: up to the first record that is not whole, whatever a power
// cut has made of the write that never returned. (kTolerateCorruptedTailRecords refuses such a log if a sector in the
// middle of the record was not written but a later one was. In both modes a record with a damaged length passes for the
// end.) The numbers of the batches show, before anything is touched, if the log ends too early or a file of RocksDB is
// not the newest: batch_number.h.
//
// A block whose checksum does not fit fails the read that needs it. A thread checks all tables, soon after opening and then
// weekly; damage that it finds fails the next write. Only a small store is read whole on opening. (RocksDB as Debian
// builds it has its assertions on: some damage aborts the process while it opens a table.)
#pragma once

#include <chrono>
#include <filesystem>
#include <memory>
#include <span>

#include "host/store/store.h"

namespace caduceus::store {

// Opens the store in this folder. Makes the folder, with all above it, if there is none, and columns that the store
// does not have yet. Uses about 32 MiB of memory. Failure: another process has the store open; it has columns that are
// not among these; anything that was written is missing or changed.
[[nodiscard]] Result<std::unique_ptr<Store>> open_rocks_store(const std::filesystem::path& folder,
                                                              std::span<const std::string_view> columns);

struct RocksOptions {
  std::uint64_t checked_on_opening = 4U << 20U;    // a store with at most so many bytes of tables is small
  std::chrono::milliseconds scrub_after{600'000};  // when the thread begins
  bool compacts = true;                            // whether tables are merged
};
[[nodiscard]] Result<std::unique_ptr<Store>> open_rocks_store(const std::filesystem::path& folder,
                                                              std::span<const std::string_view> columns, const RocksOptions& options);

// Opens a checkpoint for reading, and changes no file. A column whose name is empty here is not opened, and must not be read.
[[nodiscard]] Result<std::unique_ptr<const Store>> read_rocks_store(const std::filesystem::path& folder,
                                                                    std::span<const std::string_view> columns);

// Returns how many batches were ever written to a store. REQUIRES: it was opened here, and nobody writes to it meanwhile.
[[nodiscard]] std::uint64_t rocks_batch_count(const Store& store);

// Checks every checksum of one .sst file.
[[nodiscard]] Result<void> verify_rocks_table(const std::filesystem::path& file);

// Sizes the cache that all stores of this process share. It has 8 MiB at first.
void set_rocks_cache(std::size_t bytes);

}  // namespace caduceus::store
