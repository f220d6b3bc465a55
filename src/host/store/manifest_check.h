// Notices a damaged length in RocksDB's MANIFEST. RocksDB takes a record that reaches beyond the file's end for the torn
// end of a write: it drops the record and all behind it, and then deletes the tables that only these name.
#pragma once

#include <filesystem>

#include "core/base/result.h"

namespace caduceus::store {

// Failure: the record that seems torn is whole, since a part of its bytes has its checksum.
[[nodiscard]] Result<void> check_manifest(const std::filesystem::path& database);

// Refuses a manifest or write-ahead log in which a damaged type marks a record as that of a recycled log. Our stores recycle
// none, and RocksDB 9 would read that record again for ever.
[[nodiscard]] Result<void> check_record_types(const std::filesystem::path& database);

}  // namespace caduceus::store
