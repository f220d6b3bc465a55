// Composes the corrections of HL7 v2 messages' records: each result is replaced by the version that a chart of them all shows.
#pragma once

#include <optional>

#include "host/fhir/bundle.h"

namespace caduceus::intake {

// Says whether a resource is cancelled or in error.
[[nodiscard]] bool is_void_result(std::string_view json);

using ResultChange = bool (*)(std::string_view before, std::string_view after);
// Returns a correction for each record of which a result `changes`, unless it would be too large.
// REQUIRES: the records are one patient's, hold their bytes, and are in the order of their arrival.
[[nodiscard]] std::vector<std::optional<fhir::Emr>> with_newest_results(const std::vector<fhir::Emr>& records, ResultChange changes);

}  // namespace caduceus::intake
