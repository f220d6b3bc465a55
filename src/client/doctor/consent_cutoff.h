// Dates a chart that rests on consent (docs/chart.md). A grant is a fixed list, so the chart lacks later records.
#pragma once

#include <optional>
#include <set>
#include <span>

#include "client/doctor/readable_records.h"
#include "core/clinical/chart.h"

namespace caduceus {

// Returns the gap "Records after DATE are not included", or nothing if no record is granted.
//
// Each hospital is dated by the newest record in its oldest grant, and DATE is the earliest of these dates. A later
// grant proves nothing, because it may add a single record. Neither does the time of a grant, because the wallet may not
// have synced: that time is only the upper bound. Hospitals in `listed` have listed their records in an emergency, and
// do not count.
// REQUIRES: the records are one patient's.
[[nodiscard]] std::optional<clinical::Coverage> consent_cutoff(std::span<const ReadableRecord> records, Language language,
                                                               const std::set<Identity>& listed = {});

}  // namespace caduceus
