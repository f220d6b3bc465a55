// Reads the files of a ZIP archive with libzip, one at a time and only as far as asked. Nothing is written to disk.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <variant>
#include <vector>

#include "core/base/bytes.h"
#include "host/files/data_file.h"

struct zip;

namespace caduceus::formats {

class ZipArchive {
 public:
  struct Member {
    std::uint64_t index = 0;
    std::uint64_t size = 0, packed_size = 0;  // as the archive declares them
    std::string name{};                       // without its directories
    std::string path{};  // with them, as the archive has it
  };

  // A damaged archive has no members. REQUIRES: the content outlives this.
  explicit ZipArchive(const std::variant<Bytes, DataFile>& content);
  ~ZipArchive();

  // Returns the files in the archive's order, without empty ones and those that a desktop keeps for itself.
  [[nodiscard]] std::vector<Member> members() const;
  // Returns at most so many bytes, and never more than the declared size. Nothing: the file is damaged or encrypted.
  [[nodiscard]] std::optional<std::string> read(const Member& member, std::uint64_t most);

 private:
  class FileSource;

  std::unique_ptr<FileSource> file_;  // It outlives the archive, which reads from it.
  std::unique_ptr<zip, void (*)(zip*)> archive_;
};

}  // namespace caduceus::formats
