// Writes a DataFile piece by piece, and reads any range of it, in constant memory. An encrypted file is a salt, the salt's MAC, and the
// chunks of a STREAM under a key that is derived from that salt (docs/reference/formats.md, "A doctor's copies").
#pragma once

#include <cstdint>
#include <fstream>
#include <functional>
#include <optional>
#include <utility>

#include "core/base/result.h"
#include "core/crypto/primitives/aead.h"
#include "host/files/data_file.h"

namespace caduceus {

using TakePiece = std::function<Result<void>(ByteView piece)>;

// Turns content that comes in pieces of any length into the bytes of its file. Without a key it passes the pieces on as they are.
class FileSealer {
 public:
  explicit FileSealer(const SecretKey* key);

  [[nodiscard]] Result<void> add(ByteView bytes, const TakePiece& write);
  // Writes what is left. Nothing may be added afterwards.
  [[nodiscard]] Result<void> finish(const TakePiece& write);

 private:
  [[nodiscard]] Result<void> write_chunk(bool is_last, const TakePiece& write);

  std::optional<StreamSealer> sealer_;
  Bytes head_;  // until it is written
  SecretBytes chunk_;
};

// Writes a file of mode 0600 in place of one that is there. The file is not synced, and the caller removes it after a failure.
class DataFileWriter {
 public:
  explicit DataFileWriter(const DataFile& file);

  [[nodiscard]] bool is_open() const { return out_.is_open(); }
  [[nodiscard]] Result<void> add(ByteView bytes);
  // Completes and closes the file. Call it once. Failure: this or any earlier write has failed.
  [[nodiscard]] Result<void> finish();

 private:
  [[nodiscard]] Result<void> write_through(ByteView bytes);
  [[nodiscard]] Result<void> check_written() const;

  std::filesystem::path path_;
  FileSealer sealer_;
  std::ofstream out_;
};

class DataFileReader {
 public:
  // Failure: it is not a regular file that can be read, or it is a temporary file that was not written under its key.
  [[nodiscard]] static Result<DataFileReader> open(const DataFile& file);

  [[nodiscard]] bool is_encrypted() const { return opener_.has_value(); }
  // Returns the size that the content had when the file was opened.
  [[nodiscard]] std::uint64_t size() const { return size_; }
  // Returns at most so many bytes of the content, and none beyond its end. Failure: the file was cut or changed.
  [[nodiscard]] Result<SecretBytes> read(std::uint64_t offset, std::size_t most);
  // Fills `out` in the same way. Failure: also if the content ends before `out` is full.
  [[nodiscard]] Result<void> read_into(std::uint64_t offset, ByteSpan out);
  // Passes on the whole content in order, in pieces of this size and a last one that may be shorter.
  [[nodiscard]] Result<void> for_each_piece(const TakePiece& take, std::size_t piece_size = stream_chunk_size);

 private:
  DataFileReader(const DataFile& file, std::uint64_t stored);

  [[nodiscard]] bool read_stored(std::uint64_t offset, ByteSpan out);
  [[nodiscard]] bool decrypt_range(std::uint64_t offset, ByteSpan out);
  [[nodiscard]] bool load_chunk(std::uint64_t index);

  std::filesystem::path path_;
  std::ifstream in_;
  std::uint64_t size_;
  std::optional<StreamOpener> opener_;
  std::optional<std::uint64_t> loaded_;  // the index of chunk_
  SecretBytes chunk_;
};

// Reads a whole file. Failure: as DataFileReader, or the content has more than `limit` bytes.
[[nodiscard]] Result<SecretBytes> read_data_file(const DataFile& file, std::size_t limit);
// Writes a whole file, as DataFileWriter does.
[[nodiscard]] Result<void> write_data_file(const DataFile& file, ByteView bytes);

}  // namespace caduceus
