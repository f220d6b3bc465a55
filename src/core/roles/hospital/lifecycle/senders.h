// Decides whether a caller is among the senders that a request's row names (core/roles/messages/request_list.h).
// host/hospital/request_gate.h authenticates the caller, waits, and supplies the facts that are not in the hospital's tables.
#pragma once

#include <functional>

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

// What a node knows beyond its tables. Each question is asked at most once, and only if the decision depends on it.
struct SenderFacts {
  std::function<Checked<void>()> check_node;  // that it has what the request waits for
  std::function<Employment()> employment;
  std::function<bool()> is_seated;
  std::function<Checked<void>()> check_link;
};
// Makes the gate's whole decision about a caller whose key is genuine.
// Errors: Reject::caller_other, doctor_revoked, licence_expired; those of check_keys() and of the facts.
[[nodiscard]] Checked<void> check_sender(const WriteSet& step, const RequestRow& row, const Identity& caller, const Identity& self,
                                         Time now, const SenderFacts& facts);

// Checks that somebody would read a doctor's message to this patient. A hospital's message is never refused for that, since it would be sent
// again for ever. Errors: Reject::patient_moved, patient_on_paper, patient_left.
[[nodiscard]] Checked<void> check_recipient(const WriteSet& step, const Identity& depositor, const Identity& recipient, Time now);

}  // namespace caduceus::roles
