// Finds out which of a doctor's rights have ended, without using a grant, and deletes the agent's copies that no right
// covers any more (docs/protocol.md §16).
#pragma once

#include "client/doctor/doctor_session.h"

namespace caduceus {

// Asks SUP about the doctor, and the hospitals about grants and records: one patient's, or everybody's. What could not be
// asked stays as it was known, and is added to `troubles`.
void check_rights(DoctorSession& session, const std::optional<Identity>& patient, std::vector<std::string>& troubles);

// Does the same for everybody, and for all that the doctor wrote. It also deletes what has expired, and encrypts the plain
// copies of earlier releases. The work grows with the doctor's patients and grants, so it is for now and then.
void check_all_copies(DoctorSession& session, std::vector<std::string>& troubles);

// Lists the patients for whom the doctor has written. It reads one record of each.
[[nodiscard]] std::vector<Identity> authored_patients(const roles::WriteSet& view);

}  // namespace caduceus
