// Reads and writes files piece by piece, without ever having one in memory.
#pragma once

#include <filesystem>
#include <fstream>

#include "core/base/bytes.h"
#include "core/base/result.h"
#include "host/store/durable_file.h"

namespace caduceus {

// FileContent is what whole files are copied and compared by.
struct FileContent {
  std::uint64_t size = 0;
  Bytes32 sha256{};
  friend bool operator==(const FileContent&, const FileContent&) = default;
};

[[nodiscard]] Result<FileContent> read_content(const std::filesystem::path& file);
// Copies into a new file of mode 0600, which is on disk after sync_file_system(). Returns what was written. Failure:
// the file is there.
[[nodiscard]] Result<FileContent> copy_content(const std::filesystem::path& from, const std::filesystem::path& to);
// Does the same by way of the file `part`, and makes the folder. A file that is there is replaced only by a whole copy on disk.
[[nodiscard]] Result<FileContent> replace_content(const std::filesystem::path& from, const std::filesystem::path& to,
                                                  const std::filesystem::path& part);
// Puts on disk all that was written to the file system of this path.
[[nodiscard]] Result<void> sync_file_system(const std::filesystem::path& path);

// Writes a file piece by piece beside its place. The file is there once it is whole and right.
class PartFile {
 public:
  // Begins PLACE.part, which nobody else may read. Replaces one that a crash left.
  explicit PartFile(std::filesystem::path place);
  PartFile(PartFile&&) noexcept = default;
  PartFile(const PartFile&) = delete;
  PartFile& operator=(const PartFile&) = delete;
  PartFile& operator=(PartFile&&) = delete;
  // Removes what did not become a file.
  ~PartFile();

  [[nodiscard]] Result<void> add(ByteView bytes);
  // Frees its descriptor. Nothing is added afterwards.
  [[nodiscard]] Result<void> close();
  // Puts the file on disk at its place, with this ending. Replaces a file that is there.
  [[nodiscard]] Result<std::filesystem::path> become(const std::string& ending);
  // Does the same, but the file is on disk only after sync_files().
  [[nodiscard]] Result<std::filesystem::path> become_unsynced(const std::string& ending);

 private:
  [[nodiscard]] std::filesystem::path part() const { return place_.string() + ".part"; }

  std::filesystem::path place_;
  std::ofstream file_;
};

// Puts these files of one folder on disk, with their names. Many files take one flush.
[[nodiscard]] Result<void> sync_files(const std::filesystem::path& folder, std::span<const std::filesystem::path> files);

}  // namespace caduceus
