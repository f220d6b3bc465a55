// Reads a file of any size in pieces, and inflates it if it is gzipped.
#pragma once

#include <filesystem>
#include <memory>
#include <string>

#include "core/base/result.h"

struct gzFile_s;

namespace caduceus::importing {

class InputFile {
 public:
  [[nodiscard]] static Result<InputFile> open(const std::filesystem::path& path);

  // Returns up to 64 KiB without consuming them; nothing at the end. Failure: the file is unreadable, or its compressed
  // data is damaged or cut off.
  [[nodiscard]] Result<std::string_view> peek();
  // Consume the next line with its end, or the rest of the file. They return `most` + 1 bytes of a longer one.
  [[nodiscard]] Result<std::string> line(std::size_t most);
  [[nodiscard]] Result<std::string> rest(std::size_t most);

  [[nodiscard]] bool is_gzipped() const;

 private:
  using Handle = std::unique_ptr<gzFile_s, int (*)(gzFile_s*)>;
  InputFile(std::filesystem::path path, Handle file) : path_(std::move(path)), file_(std::move(file)) {}

  std::filesystem::path path_;
  Handle file_;
  std::string buffer_;
  std::size_t consumed_ = 0;
};

}  // namespace caduceus::importing
