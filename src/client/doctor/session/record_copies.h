// Writes and reads the files that hold records on a doctor's computer, in constant memory. The agent's own copies are
// encrypted (docs/reference/formats.md, "A doctor's copies"); a file that the doctor asked for is plain.
#pragma once

#include <optional>

#include "host/files/data_file_io.h"
#include "host/store/large_file.h"

namespace caduceus {

// Pages and FHIR hold a record in memory, and show none that is longer. Such a copy stays plain, for another program to open.
constexpr std::uint64_t longest_copy_shown = 256U << 20U;

class CopyWriter {
 public:
  // Begins as PartFile does. Without a key the file is plain.
  CopyWriter(std::filesystem::path place, const SecretKey* key);

  [[nodiscard]] Result<void> add(ByteView bytes);
  // Returns the whole file, closed.
  [[nodiscard]] Result<PartFile> finish() &&;

 private:
  PartFile file_;
  FileSealer sealer_;
};

// Reads a file of either kind. A file is taken for plain unless it was encrypted under this key.
class CopyReader {
 public:
  CopyReader(const std::filesystem::path& file, const SecretKey* key);

  [[nodiscard]] bool is_encrypted() const { return reader_ && reader_->is_encrypted(); }
  // Returns the record's size, or 0 if there is no such file.
  [[nodiscard]] std::uint64_t size() const { return reader_ ? reader_->size() : 0; }
  // Returns up to 64 KiB, and nothing after the end. Errors: Reject::record_hash if the file is gone, or was changed.
  [[nodiscard]] Checked<SecretBytes> next();
  // Errors: as next(); Reject::too_long above `most` bytes.
  [[nodiscard]] Checked<SecretBytes> whole(std::uint64_t most);

 private:
  [[nodiscard]] Checked<SecretBytes> take(std::size_t most);

  std::optional<DataFileReader> reader_;
  std::uint64_t read_ = 0;
};

// Writes an encrypted copy of a file, durably. The two may be the same.
[[nodiscard]] Result<void> encrypt_copy(const DataFile& from, const std::filesystem::path& to, const SecretKey& key);

}  // namespace caduceus
