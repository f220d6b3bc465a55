// Decides which of a patient's records a doctor may read under one right: a grant, an emergency or authorship (docs/protocol.md §17,
// "What a grant covers").
#pragma once

#include "core/roles/grant_messages.h"
#include "core/roles/hospital/consent/file_cover.h"
#include "core/roles/hospital/state/known_rights.h"
#include "core/roles/messages/consent.h"

namespace caduceus::roles {

[[nodiscard]] FileCover cover_file(const WriteSet& step, const PatientFile& file, const KnownRight& right);
[[nodiscard]] HoldGaps hold_gaps_of(const WriteSet& step, const PatientFile& file, const FileCover& cover, const Policy& policy);

// Returns what a catalogue grant adds to the patient's choice, and what it holds back. The terms are left empty.
// Errors: right_unknown; hospital_busy until the file is analysed; those of check_in_force().
[[nodiscard]] Checked<HeldBack> held_back(const WriteSet& step, const Policy& policy, Time now);

}  // namespace caduceus::roles
