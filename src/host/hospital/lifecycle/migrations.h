// Has the migrations of a hospital's records store (host/runtime/migrations.h). Whoever opens that store to use its tables calls
// migrate_hospital_store() first.
#pragma once

#include <string>

#include "core/base/secret.h"
#include "host/store/store.h"

namespace caduceus {

// Writes nothing. `name` tells the user which store is meant. Failure: the store has a later format than this program reads.
[[nodiscard]] Result<void> check_hospital_format(const std::string& name, store::Store& records, SecretKey table_key);

// REQUIRES: a journal that continues this store has been replayed, since its changes are in the format of their own time.
// Failure: as check_hospital_format(); the store cannot be written.
[[nodiscard]] Result<void> migrate_hospital_store(const std::string& name, store::Store& records, SecretKey table_key);

}  // namespace caduceus
