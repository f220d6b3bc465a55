// Warns of records that a doctor once had and has no longer: those of an ended consent, and their own after a restore.
// Without the warning, a chart that has lost an allergy or a stop would look complete.
#pragma once

#include <filesystem>
#include <span>
#include <vector>

#include "client/doctor/readable_records.h"
#include "core/clinical/chart.h"

namespace caduceus {

// Stores the time of a restore in the restored data directory. Returns the warning that charts show from then on.
[[nodiscard]] Result<std::string> mark_as_restored(const std::filesystem::path& folder, Time now, Language language);

// Adds a gap for each of the two causes that applies. `held` are the patient's records that the doctor can still read.
void warn_of_departed_records(std::vector<clinical::Coverage>& coverage, const std::filesystem::path& folder, const roles::WriteSet& view,
                              const Identity& patient, std::span<const ReadableRecord> held, Time now, Language language);

}  // namespace caduceus
