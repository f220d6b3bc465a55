// Decides whether another hospital's doctor may add to a patient's file here, which takes an emergency that is in force
// (docs/protocol.md §5, "Writing in an emergency").
#pragma once

#include "core/roles/hospital/consent/rights.h"

namespace caduceus::roles {

// Says whether the reader has an emergency in force here, for any patient.
[[nodiscard]] bool has_emergency_in_force(const WriteSet& step, const ReaderView& view);

// Counts these records against one of the author's emergencies for the patient. It writes nothing after an error.
// Errors: right_unknown; those of right_in_force(); visit_unknown if the patient has hidden this hospital from emergencies;
// emergency_limit.
[[nodiscard]] Checked<void> count_emergency_writes(WriteSet& step, const Identity& patient, const ReaderView& view, std::size_t records);

// Says whether the employer's signed directory lists this member of its staff with the profession of a doctor.
[[nodiscard]] bool is_listed_as_prescriber(const WriteSet& step, const Identity& employer, const Identity& member);

}  // namespace caduceus::roles
