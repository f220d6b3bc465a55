// Cancels invitations, and remembers that where no desk code does (docs/protocol.md §4, "Orders").
#pragma once

#include "core/base/identity.h"
#include "core/base/number.h"
#include "core/roles/hospital/members/hospital_enrolment.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/storage/tables.h"

namespace caduceus::roles {

// Has the time at which each newcomer's invitation expires, until it is used or cancelled.
inline constexpr Table<Identity, Time> pending_invitations{hospital_table::pending_invitations};

// Cancels the invitation, and a re-admission that its code has begun, and queues that for the journal. A patient who was only
// invited leaves the register.
void end_invitation(WriteSet& step, const Identity& newcomer, Time now);
// Does the same for a newcomer who is admitted by another code, and so keeps their entry.
void end_superseded_invitation(WriteSet& step, const Identity& newcomer, Time now);
// Repeats an entry of the journal, unless a later one is known.
void apply_cancellation(WriteSet& step, const InvitationCancelled& entry);
// Lets a doctor in who has got a new invitation or licence since a cancellation.
void note_invited_again(WriteSet& step, const Identity& doctor);

// Says whether this newcomer's code was used, and the records still wait for the user to link.
[[nodiscard]] bool has_begun_readmission(const WriteSet& step, const Identity& newcomer);

}  // namespace caduceus::roles
