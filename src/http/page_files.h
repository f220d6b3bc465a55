// Files of a page's requests. A path never comes from a browser: it sends a file first, and names it by an id; what an
// operation makes lands in FOLDER/received.
#pragma once

#include <filesystem>

#include "client/operation/json_input.h"
#include "core/base/rng.h"
#include "http/http_message.h"

namespace caduceus {

class PageFiles final : public InputFiles {
 public:
  explicit PageFiles(std::filesystem::path folder);
  PageFiles(const PageFiles&) = delete;
  PageFiles& operator=(const PageFiles&) = delete;
  ~PageFiles() override;  // removes the files that were sent to it

  // Begins a file that a browser sends. Of its name stays what is plain. Files that were sent more than an hour ago go.
  // Returns nothing if the disk takes none.
  [[nodiscard]] std::shared_ptr<SentFile> begin(std::string_view name, Rng& rng);
  [[nodiscard]] std::optional<std::filesystem::path> sent(std::string_view id) const override;
  [[nodiscard]] std::optional<std::filesystem::path> made(std::string_view name) const override;

 private:
  std::filesystem::path sent_, received_;
  std::vector<std::filesystem::path> begun_;
};

// Returns of a file's name what stands in one line, leads to no other folder, and hides nothing: "file" of what has no
// such thing.
[[nodiscard]] std::string plain_name(std::string_view name);

}  // namespace caduceus
