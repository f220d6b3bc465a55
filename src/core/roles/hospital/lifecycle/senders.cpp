#include "core/roles/hospital/lifecycle/senders.h"

#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/members/hospital_enrolment.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

// Decides a doctor's standing, and whether it allows this request (docs/protocol.md §2, "A doctor's standing").
Checked<void> check_doctor(const RequestRow& row, const Employment& doctor, const Identity& self, Time now) {
  if (!row.names(sender::any_doctor) && doctor.employer != self) return reject(Reject::caller_other);
  if (row.names(sender::lapsed_doctor)) return {};
  if (doctor.is_revoked) return reject(Reject::doctor_revoked);
  // A copy of a directory can be behind, and must not refuse an emergency. A revocation outlasts every licence that could be shown.
  if (row.names(sender::shows_licence) || !doctor.licensed_until || now < *doctor.licensed_until) return {};
  return reject(*doctor.licensed_until == Time() ? Reject::doctor_revoked : Reject::licence_expired);
}

}  // namespace

bool is_for_kind_of(const RequestRow& row, const Identity& caller, const Identity& self) {
  if (caller.role == Role::doctor) return row.names(sender::any_doctor | sender::own_doctor);
  if (caller.role == Role::patient) return row.names(sender::any_patient | sender::linked_patient);
  if (caller.role != Role::hospital) return row.names(sender::miner);
  return row.names(sender::seated_hospital | (caller == self ? sender::administrator : sender::other_hospital));
}

Checked<void> check_keys(const WriteSet& step, const RequestRow& row, const Identity& caller, Time now) {
  if (is_uninvited(step, caller)) return reject(Reject::invitation_cancelled);
  if (caller.role != Role::patient) return {};
  if (paper_state_of(step, caller) > PaperState::needs_card) return reject(Reject::patient_on_paper);
  if (!row.names(sender::replaced_keys) && is_shut_out(step, caller, now)) {
    // Another hospital's notice of the patient's own order may overtake the wallet, which still has work to do here.
    const auto retired = retirement_of(step, caller);
    const bool is_retiring = retired && retired->is_own && !step.get(replaced_patients, caller);
    if (!is_retiring || !row.names(sender::retiring_keys)) return reject(Reject::name_replaced);
  }
  if (!row.names(sender::former_representative) && has_representation_ended(step, caller, now)) return reject(Reject::representation_ended);
  return {};
}

Checked<void> check_sender(const WriteSet& step, const RequestRow& row, const Identity& caller, const Identity& self, Time now,
                           const SenderFacts& facts) {
  if (!is_for_kind_of(row, caller, self)) return reject(Reject::caller_other);
  TRY_VOID(check_keys(step, row, caller, now));
  TRY_VOID(facts.check_node());
  if (caller.role == Role::doctor) return check_doctor(row, facts.employment(), self, now);
  if (caller.role == Role::hospital && row.names(sender::seated_hospital) && !facts.is_seated()) return reject(Reject::caller_other);
  return caller.role == Role::patient && !row.names(sender::any_patient) ? facts.check_link() : Checked<void>();
}

Checked<void> check_recipient(const WriteSet& step, const Identity& depositor, const Identity& recipient, Time now) {
  if (depositor.role != Role::doctor) return {};
  if (is_shut_out(step, recipient, now)) return reject(Reject::patient_moved);
  if (paper_state_of(step, recipient)) return reject(Reject::patient_on_paper);
  if (patient_standing(step, recipient).is_closed()) return reject(Reject::patient_left);
  return {};
}

}  // namespace caduceus::roles
