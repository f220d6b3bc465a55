// Remembers which parts of an interrupted import are done, as a file of their digests. It only saves time: the node
// recognises every repeat, so the file is never synced, and may be lost or damaged.
#pragma once

#include "client/import/spool.h"

namespace caduceus::importing {

class Journal {
 public:
  [[nodiscard]] static Result<Journal> open(const std::filesystem::path& path, const std::filesystem::path& scratch);

  // Says whether an earlier run added this digest.
  [[nodiscard]] Result<bool> has(const Bytes32& digest) const;
  [[nodiscard]] Result<void> add(const Bytes32& digest) const;

 private:
  Journal(std::filesystem::path path, FileDescriptor file, Spool earlier)
      : path_(std::move(path)), file_(std::move(file)), earlier_(std::move(earlier)) {}

  std::filesystem::path path_;
  FileDescriptor file_;
  Spool earlier_;
};

}  // namespace caduceus::importing
