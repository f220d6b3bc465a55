// Answers AskStatuses and AskEnded. An agent sends them for an emergency whose stored index has no entry for this hospital, and so gives it
// no catalogue (docs/protocol.md §17, "Rights without the catalogue").
#pragma once

#include "core/roles/hospital/state/patient_rows.h"
#include "core/roles/messages/consent.h"

namespace caduceus::roles {

// Returns the statuses of those records that this doctor wrote, or has asked for by the access log. Anybody else gets
// none, as for a patient who was never here (R22).
[[nodiscard]] std::vector<StatedStatus> statuses_for(const WriteSet& step, const Identity& hospital, const Identity& doctor,
                                                     const AskStatuses& ask);
// Returns which of the grants are revoked, and which records are erased of those that this doctor has read or written.
[[nodiscard]] EndedRights ended_rights(const WriteSet& step, const Identity& hospital, const Identity& doctor, const AskEnded& ask);

// Adds the used grants of former representatives, so that the doctor's agent removes its copies.
[[nodiscard]] EndedRights with_lapsed_grants(const WriteSet& step, const AskEnded& ask, EndedRights ended, Time now);

}  // namespace caduceus::roles
