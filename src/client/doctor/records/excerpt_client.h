// Gets the excerpts of hospitals that do not answer an emergency from their holders (docs/protocol.md §7, "Excerpts").
#pragma once

#include <set>

#include "client/doctor/session/doctor_session.h"
#include "core/roles/doctor/records/record_catalogue.h"

namespace caduceus {

// Brings the excerpt up to date for each of these rights that needs one, and forgets those that are no longer needed. It asks nobody
// while the rights' hospitals answer. `unreachable` holders are left out. Errors: the disk fails.
[[nodiscard]] Result<void> refresh_excerpts(DoctorSession& session, std::span<const roles::agent::RightKey> rights,
                                            const std::set<Identity>& unreachable = {});

}  // namespace caduceus
