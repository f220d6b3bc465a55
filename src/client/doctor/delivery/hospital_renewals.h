// Collects what the doctor's hospital has waiting: a renewed licence (docs/protocol.md §2), and records that missed MED's
// deadline, which the agent signs again (§5).
#pragma once

#include "client/doctor/session/doctor_session.h"

namespace caduceus {

// Also asks the hospitals that store records from the doctor's emergencies, whose silence is no failure. Does nothing for a doctor who is dismissed.
[[nodiscard]] Result<void> take_renewals(DoctorSession& session);

}  // namespace caduceus
