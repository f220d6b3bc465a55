// Decides whether a caller is among the senders that a request's row names (core/roles/messages/request_list.h), as far as the hospital's
// tables tell. host/hospital/request_gate.h adds what needs SUP.
#pragma once

#include "core/roles/messages/request_list.h"

namespace caduceus::roles {

// Says whether any caller of this kind may send the request. It needs no tables, so it precedes all other work.
[[nodiscard]] bool is_for_kind_of(const RequestRow& row, const Identity& caller, const Identity& self);
// Checks that the caller's keys have not lost the right to this request.
// Errors: Reject::patient_on_paper, name_replaced, invitation_cancelled, representation_ended.
[[nodiscard]] Checked<void> check_keys(const WriteSet& step, const RequestRow& row, const Identity& caller, Time now);

// What SUP and the directories say about a doctor.
struct Employment {
  std::optional<Identity> employer{};  // that the doctor's account names
  bool is_revoked = false;  // also if the employer has left
  std::optional<Time> licensed_until{};  // in the employer's directory, if this node has an entry
};
// Decides a doctor's standing, and whether it allows this request (docs/protocol.md §2, "A doctor's standing").
// Errors: Reject::caller_other, doctor_revoked, licence_expired.
[[nodiscard]] Checked<void> check_doctor(const RequestRow& row, const Employment& doctor, const Identity& self, Time now);

// Checks that somebody would read a doctor's message to this patient. A hospital's message is never refused for that, since it would be sent
// again for ever. Errors: Reject::patient_moved, patient_on_paper, patient_left.
[[nodiscard]] Checked<void> check_recipient(const WriteSet& step, const Identity& depositor, const Identity& recipient, Time now);

}  // namespace caduceus::roles
