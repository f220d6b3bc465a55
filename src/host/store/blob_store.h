// Keeps long byte strings under 32-byte ids: they are put once, as a whole, read from the beginning, and erased. They
// are files (open_file_blob_store()), or objects of an S3 service (s3_blob_store.h). What is in a blob is its owner's
// affair: blobs are neither encrypted nor checked here.
//
// Ids are random or hashes, so that they spread evenly. Any thread may call a store. A writer or a reader is used by
// one thread at a time, and must not outlive its store.
#pragma once

#include <filesystem>
#include <functional>
#include <memory>
#include <optional>

#include "core/base/bytes.h"
#include "core/base/result.h"

namespace caduceus::store {

using BlobId = Bytes32;

// BlobWriter writes a blob. The blob is not there before commit() returns. Without commit(), or after a Failure,
// nothing of it stays. REQUIRES: no call after a Failure.
class BlobWriter {
 public:
  BlobWriter() = default;
  BlobWriter(const BlobWriter&) = delete;
  BlobWriter(BlobWriter&&) = delete;
  BlobWriter& operator=(const BlobWriter&) = delete;
  BlobWriter& operator=(BlobWriter&&) = delete;
  virtual ~BlobWriter() = default;

  [[nodiscard]] virtual Result<void> append(ByteView piece) = 0;
  // Ends the blob: it is there, whole, and on disk when this returns. If this fails, whether the blob is there is known
  // after opening the store again, and then it is there whole or not at all. REQUIRES: this is the last call. Failure:
  // there is a blob of this id (is_taken()).
  [[nodiscard]] virtual Result<void> commit() = 0;
};

// BlobReader reads a blob from its beginning. If the blob is erased meanwhile, read() goes on to its end or fails.
class BlobReader {
 public:
  BlobReader() = default;
  BlobReader(const BlobReader&) = delete;
  BlobReader(BlobReader&&) = delete;
  BlobReader& operator=(const BlobReader&) = delete;
  BlobReader& operator=(BlobReader&&) = delete;
  virtual ~BlobReader() = default;

  // Returns the size of the whole blob, in bytes.
  [[nodiscard]] virtual std::uint64_t size() const = 0;
  // Reads the next out.size() bytes. Failure: there are fewer.
  [[nodiscard]] virtual Result<void> read(ByteSpan out) = 0;
};

class BlobStore {
 public:
  BlobStore() = default;
  BlobStore(const BlobStore&) = delete;
  BlobStore(BlobStore&&) = delete;
  BlobStore& operator=(const BlobStore&) = delete;
  BlobStore& operator=(BlobStore&&) = delete;
  virtual ~BlobStore() = default;

  [[nodiscard]] virtual Result<std::unique_ptr<BlobWriter>> create(const BlobId& id) = 0;
  // Returns null if there is no such blob.
  [[nodiscard]] virtual Result<std::unique_ptr<BlobReader>> open(const BlobId& id) const = 0;
  // Erases a blob. It is gone, on disk, when this returns, also if it was not there.
  [[nodiscard]] virtual Result<void> erase(const BlobId& id) = 0;
  // Visits the ids of all blobs, ascending, while visit() returns true. REQUIRES: visit() does not call the store.
  [[nodiscard]] virtual Result<void> for_each(const std::function<bool(const BlobId&)>& visit) const = 0;

  // Stores a blob unless its id is taken. Returns true if the blob now has these bytes, on disk, and false if it has
  // others. After a Failure, repeating the call is therefore safe.
  [[nodiscard]] virtual Result<bool> create_if_absent(const BlobId& id, ByteView bytes);
  // Returns true if only one of two simultaneous writers can win create_if_absent(). Otherwise it looks before it
  // writes, which detects only an earlier writer. The first call may write to the service to find out.
  [[nodiscard]] virtual Result<bool> creates_atomically() { return true; }
};

// Makes, and recognises, the Failure of BlobWriter::commit() for an id that has a blob.
[[nodiscard]] tl::unexpected<Failure> taken_failure(const std::string& name);
[[nodiscard]] bool is_taken(const Failure& why);
// Marks, and recognises, a Failure that concerns the bytes of one blob, and not the whole store.
[[nodiscard]] tl::unexpected<Failure> as_damage(tl::unexpected<Failure> failed);
[[nodiscard]] bool is_damage(const Failure& why);
// Says whether the text of an error names a full disk or a used-up quota. Libraries pass on the system's words, and not its codes.
[[nodiscard]] bool is_disk_full(std::string_view error);

// Opens a blob as BlobStore::open() does.
using OpenBlob = std::function<Result<std::unique_ptr<BlobReader>>(const BlobId&)>;

// Returns a whole blob, or nothing if there is none. Failure: it has more than `limit` bytes.
[[nodiscard]] Result<std::optional<Bytes>> read_blob(const BlobStore& blobs, const BlobId& id, std::size_t limit);
// Returns true if the blob has exactly these bytes.
[[nodiscard]] Result<bool> blob_equals(const BlobStore& blobs, const BlobId& id, ByteView bytes);
// Copies a blob in constant memory, and returns false if `from` has none. A blob that `to` already has stays as it is.
[[nodiscard]] Result<bool> copy_blob(const BlobStore& from, BlobStore& to, const BlobId& id);

enum class BlobAccess : std::uint8_t {
  exclusive,  // nobody else writes, so opening removes what a crash left unfinished
  shared,     // other processes may be writing
  read_only,  // as shared, but opening changes nothing
};

// Keeps blobs as files (docs/reference/formats.md, "Blobs"): FOLDER/3f/3fa2…, named by the id in hexadecimal, of mode 0600. A
// blob is written under FOLDER/unfinished, synced, and renamed to its place.
// Opens the blobs in this folder. Unless read-only, makes the folder, with all above it, if there is none.
// Failure: access is exclusive, and another process has the folder open.
[[nodiscard]] Result<std::unique_ptr<BlobStore>> open_file_blob_store(const std::filesystem::path& folder,
                                                                      BlobAccess access = BlobAccess::exclusive);

}  // namespace caduceus::store
