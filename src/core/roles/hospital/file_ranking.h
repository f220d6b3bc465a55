// Ranks the records of a patient's file (core/clinical/ranking.h). It reads no record, and waits for no analysis.
#pragma once

#include <functional>

#include "core/clinical/ranking.h"
#include "core/roles/hospital/patient_file.h"

namespace caduceus::roles {

// Returns the covered ones of file.records() by their indexes, the best first.
[[nodiscard]] std::vector<clinical::Ranked> rank_file(const PatientFile& file, const std::function<bool(std::size_t)>& is_covered);

}  // namespace caduceus::roles
