// A hospital's rules for patients who replace their keys (docs/protocol.md §4, "Shutting out a device"): how many new
// identities they get, and what is refused once a name has been replaced.
#pragma once

#include "core/roles/record_request.h"
#include "core/roles/tables.h"

namespace caduceus::roles {

constexpr std::uint32_t daily_successors_of_patient = 3;
// At most a fifth of a hospital's daily admissions, so that patients cannot use up the front desk's.
constexpr std::uint32_t daily_successors_of_hospital = 200;

// Errors: Reject::successor_limit, if the patient or the hospital has reached today's limit.
[[nodiscard]] Checked<void> check_successor_limit(const WriteSet& step, const Identity& hospital, const Identity& patient, Time now);
// Counts a token. The successor inherits the patient's count, so that a chain of successors ends, too.
void count_successor(WriteSet& step, const Identity& hospital, const Identity& patient, const Identity& successor, Time now);

// Errors: Reject::name_replaced for any request of a replaced or retired name, except Readmit, which has its own
// rules; patient_moved for a doctor's message to such a name, which nobody would ever read.
[[nodiscard]] Checked<void> check_not_replaced(const WriteSet& step, const Identity& caller, const RecordRequest& request, Time now);

}  // namespace caduceus::roles
