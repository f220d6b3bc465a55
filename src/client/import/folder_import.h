// Imports a hospital's existing records from a Bulk Data export or a directory of documents (docs/connect/hospital-import.md).
#pragma once

#include "client/import/import_target.h"

namespace caduceus::importing {

struct ImportPaths {
  std::filesystem::path input;    // a directory, with all below it, or one file
  std::filesystem::path scratch;  // an existing directory, in which nothing is left
  std::filesystem::path journal;  // exists only while the import is unfinished
};

// A bad file or resource is counted in the tally, and stops nothing else. Failure: the input is missing or empty, or the
// target or the scratch directory failed. So many `threads` send batches, while the caller's reads and sorts the files.
[[nodiscard]] Result<void> import_folder(const ImportPaths& paths, Target& target, Tally& tally, std::size_t threads,
                                         const std::string& charset = {});

}  // namespace caduceus::importing
