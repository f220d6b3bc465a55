// Notices a damaged length in RocksDB's MANIFEST. RocksDB takes a record that reaches beyond the file's end for the torn
// end of a write: it drops the record and all behind it, and then deletes the tables that only these name.
#pragma once

#include <filesystem>

#include "core/base/result.h"

namespace caduceus::store {

// Failure: the record that seems torn is whole, since a part of its bytes has its checksum.
[[nodiscard]] Result<void> check_manifest(const std::filesystem::path& database);

}  // namespace caduceus::store
