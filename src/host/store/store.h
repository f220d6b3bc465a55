// Defines a durable ordered map from byte strings to byte strings, in columns: one for each concern that has something
// to keep. Keys are ordered byte by byte, so numbers in keys are big-endian.
//
// Any thread may read while another writes. Writes come one after the other. Every read sees a batch whole or not at
// all, and all that one call of for_each… visits is of one moment.
//
// The first Failure, of a write or a read, is final: every later write is refused with that reason. So the node halts
// on a full disk, or on a checksum that does not fit, and goes on with nothing half done. If a write failed, whether
// its batch is there is known after opening again, and then it is there whole or not at all.
#pragma once

#include <concepts>
#include <filesystem>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>

#include "core/base/bytes.h"
#include "core/base/check.h"
#include "core/base/result.h"

namespace caduceus::store {

// Column is one concern's part of a store: an index into the names that the store was opened with. Its owner says
// constexpr Column blocks{1};
enum class Column : std::uint8_t {};

// Collects changes to a store that happen together or not at all. A batch is bytes one after the other: an entry costs
// no allocation of its own, and whoever logs a batch logs these bytes.
class Batch {
 public:
  enum class Change : Byte { put, erase, erase_range };
  struct Entry {
    Change change{};
    Column column{};
    ByteView key;    // erase_range: the first key that goes
    ByteView value;  // put: the value; erase_range: the first key that stays
  };

  // Add changes, which happen in the order of these calls; a later one of the same key wins. Keys and values have less
  // than 4 GiB each, and a key may be empty.
  void put(Column column, ByteView key, ByteView value) { add({Change::put, column, key, value}); }
  void erase(Column column, ByteView key) { add({Change::erase, column, key, {}}); }
  // Erases every key in [first, end). Erases none if first >= end.
  void erase_range(Column column, ByteView first, ByteView end);

  // Adds the other batch's changes after these.
  void append(const Batch& other) { bytes_.insert(bytes_.end(), other.bytes_.begin(), other.bytes_.end()); }

  [[nodiscard]] bool empty() const { return bytes_.empty(); }
  // Takes all changes out, and keeps the memory for the next batch.
  void clear() { bytes_.clear(); }

  // Visits the entries in their order.
  template <std::invocable<const Entry&> Visit>
  void for_each(Visit visit) const {
    for (ByteView rest = bytes_; !rest.empty();) visit(take(rest));
  }

  [[nodiscard]] const Bytes& bytes() const { return bytes_; }
  // Makes a batch of its bytes. REQUIRES: bytes() of a batch gave these.
  static Batch from_bytes(ByteView bytes);

 private:
  void add(const Entry& entry);
  static Entry take(ByteView& rest);

  Bytes bytes_;
};

// Visit returns whether to go on. Its views end with the call. REQUIRES: it does not call the store.
using Visit = std::function<bool(ByteView key, ByteView value)>;

class Store {
 public:
  Store() = default;
  Store(const Store&) = delete;
  Store(Store&&) = delete;
  Store& operator=(const Store&) = delete;
  Store& operator=(Store&&) = delete;
  virtual ~Store() = default;

  [[nodiscard]] virtual Result<std::optional<Bytes>> get(Column column, ByteView key) const = 0;
  // Visits the entries with keys >= first, in the order of keys, while visit() returns true.
  [[nodiscard]] virtual Result<void> for_each_from(Column column, ByteView first, const Visit& visit) const = 0;
  // Visits the entries with keys <= last, or all if there is no `last`, the greatest key first, while visit() returns
  // true.
  [[nodiscard]] virtual Result<void> for_each_back_from(Column column, std::optional<ByteView> last, const Visit& visit) const = 0;

  // Returns what the store holds now, to be read for a while and never written to: whoever writes does not wait.
  // REQUIRES: this store outlives it. Failure: the store has no snapshots.
  [[nodiscard]] virtual Result<std::unique_ptr<const Store>> snapshot() const { return failure("this store has no snapshots"); }

  // Writes all or nothing. The batch is on disk when this returns: the caller may tell the world.
  [[nodiscard]] Result<void> write(const Batch& batch);

  // Copies all that was written so far into a new folder, to be opened as a store of its own. Nothing is written
  // meanwhile. It costs little if both are on one file system. Failure: the folder is there, or this store has no
  // files.
  [[nodiscard]] Result<void> checkpoint(const std::filesystem::path& folder);

  // Erases a key for what must not be found any more: no file of the store holds its value when this returns. Other
  // files than those that the store writes to, and a disk's own copies, are out of its reach. After a crash or a
  // Failure during this call, call it again. It is slow, and waits until the earlier snapshots are gone.
  [[nodiscard]] Result<void> destroy(Column column, ByteView key);

 protected:
  // Makes a failure. The first reason stays the reason.
  tl::unexpected<Failure> fail(Failure reason) const;

 private:
  [[nodiscard]] virtual Result<void> write_batch(const Batch& batch) = 0;
  [[nodiscard]] virtual Result<void> copy_to(const std::filesystem::path& folder) = 0;
  // Rewrites what still holds the value of a key that was erased.
  [[nodiscard]] virtual Result<void> rewrite_without(Column column, ByteView key) = 0;

  std::mutex writing_;
  mutable std::mutex failing_;
  mutable std::optional<Failure> first_failure_;
};

}  // namespace caduceus::store
