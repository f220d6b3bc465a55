// Writes a ZIP archive front to back, without compression, with ZIP64 where it is needed. libzip has to seek, and is too large
// for the browser wallet. The same files give the same bytes.
#pragma once

#include <functional>
#include <string_view>

#include "core/base/bytes.h"
#include "core/base/result.h"

namespace caduceus {

// The size and CRC-32 of a file, which an archive states ahead of its bytes.
struct ZipChecksum {
  std::uint64_t size = 0;
  std::uint32_t crc = 0;

  void add(ByteView piece);
};

class ZipWriter {
 public:
  using Sink = std::function<Result<void>(ByteView)>;
  static constexpr std::uint64_t longest_file = UINT32_MAX - 1;

  explicit ZipWriter(Sink sink) : sink_(std::move(sink)) {}

  // Errors, here and below: those of the sink. REQUIRES: a UTF-8 name below 64 KiB, and at most longest_file bytes.
  [[nodiscard]] Result<void> add(std::string_view name, ByteView bytes);
  // Writes only a file's header. REQUIRES: the caller then gives the file's bytes to the sink.
  [[nodiscard]] Result<void> begin(std::string_view name, const ZipChecksum& file);
  // Writes the directory. Nothing is added afterwards.
  [[nodiscard]] Result<void> finish();

 private:
  Sink sink_;
  Bytes directory_;
  std::uint64_t offset_ = 0, files_ = 0;
};

}  // namespace caduceus
