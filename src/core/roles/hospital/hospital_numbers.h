// Keeps the table from medical record numbers to patients (docs/protocol.md §4, "Medical record numbers").
#pragma once

#include "core/roles/number_request.h"
#include "core/roles/tables.h"

namespace caduceus::roles {

// Finds the member whom a person's numbers, Patient id or `caduceus:` identifier name, and has clinical::compare() judge
// the rest. A member is linked to this hospital, so records can be stored for them. It reads a few rows for each number.
[[nodiscard]] NumberMatch match_person(const WriteSet& step, const clinical::Person& seen);

}  // namespace caduceus::roles
