// Keeps who acts for which patient at a hospital, and decides when their keys stop working (docs/protocol.md §4,
// "Representatives").
#pragma once

#include "core/roles/messages/consent.h"
#include "core/roles/messages/patients.h"
#include "core/roles/people/desk_code.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

// Records a representative in place of the present one.
void appoint(WriteSet& step, const Identity& hospital, const Identity& patient, const Appointment& appointment, Time now);
// Ends the representation as of `decided`, unless a later decision is known.
void end_representation(WriteSet& step, const Identity& hospital, const Identity& patient, Time decided);
// Carries out the front desk's order, and cancels an unused code for the patient. Errors: Reject::patient_unregistered;
// representation_none if there is nothing to end, or the first appointment is over already.
[[nodiscard]] Checked<Representation> set_representative(WriteSet& step, const Identity& hospital, const SetRepresentative& order,
                                                         Time now);

// Takes another hospital's later decision, unless this hospital's front desk has ended the representation.
// REQUIRES: the statement was verified, and is a closed hospital's or passes may_state_representation().
void adopt_representation(WriteSet& step, const Identity& hospital, const SignedRepresentation& statement);

// Passes a representation on to new keys. If it has ended, and the front desk gave the order, the new keys get a withdrawal instead.
void pass_representation_on(WriteSet& step, const Identity& before, const Identity& successor, bool is_desks_order, Time now);
// Writes the withdrawals that the re-admissions of earlier releases lack. It is a migration, which takes and returns a cursor.
[[nodiscard]] Bytes withdraw_ended_representations(WriteSet& step, const Bytes& from);

}  // namespace caduceus::roles
