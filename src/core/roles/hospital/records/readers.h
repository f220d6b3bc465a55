// Finds in the access log who has read a record, and so may ask for its status (docs/protocol.md §5).
#pragma once

#include "core/roles/hospital/records/patient_file.h"

namespace caduceus::roles {

// Returns who has asked for each of the patient's records, by the access log: when first in an emergency, or 0 if with consent.
using Readings = std::map<RecordPlace, std::map<Identity, Time>>;

[[nodiscard]] Readings readings_of(const WriteSet& step, const Identity& patient);

// Leaves out whoever named the record in an emergency after it was excluded, and so was not given it.
[[nodiscard]] std::set<Identity> readers_of(const HeldRecord& record, const Readings& readings, const PatientFile& file);

}  // namespace caduceus::roles
