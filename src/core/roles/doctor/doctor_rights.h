// Remembers which of a doctor's rights have ended since the records were fetched, and tells patients of each fetch
// (docs/protocol.md §16).
#pragma once

#include <map>
#include <set>

#include "core/roles/doctor/doctor_grants.h"
#include "core/roles/doctor/doctor_tables.h"

namespace caduceus::roles {

// By the hospital that kept the record, and its htxM.
inline constexpr Table<std::pair<Identity, TransactionHash>, Byte> known_erasures{doctor_table::known_erasures};
// One, under 0, while the doctor is on the revocation list.
inline constexpr Table<Byte, Byte> known_dismissal{doctor_table::known_dismissal};

using HeldRights = std::map<Identity, std::set<std::pair<Identity, Bytes32>>>;  // by hospital, as AskEnded names them

// Returns the rights by which records may be shown now: grants, and the emergencies of the last day.
[[nodiscard]] HeldRights held_rights(const WriteSet& step, Time now);
// Takes a hospital's word about its own grants and records. Writes only what is new.
void note_ended(WriteSet& step, const Identity& hospital, const EndedRights& ended);
// Writes only a change.
void note_dismissal(WriteSet& step, bool is_dismissed);
// Errors: Reject::doctor_revoked, licence_expired.
[[nodiscard]] Checked<void> check_may_read(const WriteSet& step, Time licensed_until, Time now);

// Writes to the patient that a hospital answered this request.
void report_access(WriteSet& step, const DoctorSelf& self, const GrantRequest& request, Time now, Rng& rng);

}  // namespace caduceus::roles
