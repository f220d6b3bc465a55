#include "core/roles/hospital/patients/invitations.h"

#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/search_index.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/patient_rows.h"

namespace caduceus::roles {
namespace {

void cancel_invited_code(WriteSet& step, const InvitationCancelled& entry) {
  const auto held = step.get(cancelled_invitations, entry.newcomer);
  if (held && std::pair(held->time, held->is_invited_again) >= std::pair(entry.time, entry.is_invited_again)) return;
  if (!entry.is_invited_again) step.erase(pending_invitations, entry.newcomer);
  if (entry.newcomer.role != Role::patient) return step.put(cancelled_invitations, entry.newcomer, entry);
  auto code = desk_code_of_newcomer(step, entry.newcomer);
  if (!code) return;
  if (has_begun_readmission(step, entry.newcomer)) {
    erase_readmission(step, code->patient);
    code->used_by.reset();
  }
  code->is_cancelled = !code->used_by;
  step.put(desk_codes, desk_code_locator(code->key), *code);
}

// Removes the register entry for which this newcomer's cancelled code was made, if nothing else rests on it. As at expiry, an appointment
// stays, or a representative who has enrolled and links later would pass for the patient.
void forget_uninvited_patient(WriteSet& step, const Identity& newcomer) {
  const auto code = desk_code_of_newcomer(step, newcomer);
  if (!code || !code->is_cancelled) return;
  const Identity& patient = code->patient;
  const auto first = desk_code_of_newcomer(step, patient), newest = desk_code_for_patient(step, patient);
  const bool is_only_invited = first && !first->is_returning() && !first->used_by && !has_link_or_records(step, patient);
  if (!is_only_invited || !newest || newest->newcomer != newcomer) return;
  // An enrolment on paper is tried again under the same entry.
  if (paper_state_of(step, patient) || paper_state_of(step, newcomer)) return;
  // Feeds check a reserved number against the name, so the name has to last as long as the number.
  if (NumberTable(step).held_by(patient).all().items.empty()) set_registered_name(step, patient, std::nullopt);
}

}  // namespace

void end_invitation(WriteSet& step, const Identity& newcomer, Time now) {
  end_superseded_invitation(step, newcomer, now);
  forget_uninvited_patient(step, newcomer);
}

void end_superseded_invitation(WriteSet& step, const Identity& newcomer, Time now) {
  const auto held = step.get(cancelled_invitations, newcomer);
  const InvitationCancelled entry{newcomer, held ? std::max(now, held->time + 1) : now};
  cancel_invited_code(step, entry);
  queue_ending(step, entry);
}

void apply_cancellation(WriteSet& step, const InvitationCancelled& entry) {
  cancel_invited_code(step, entry);
  forget_uninvited_patient(step, entry.newcomer);
}

void note_invited_again(WriteSet& step, const Identity& doctor) {
  auto held = step.get(cancelled_invitations, doctor);
  if (!held || std::exchange(held->is_invited_again, true)) return;
  step.put(cancelled_invitations, doctor, *held);
  queue_ending(step, *held);
}

bool has_begun_readmission(const WriteSet& step, const Identity& newcomer) {
  const auto code = desk_code_of_newcomer(step, newcomer);
  const auto begun = code && code->used_by ? step.get(readmissions, code->patient) : std::nullopt;
  return begun && begun->patient == code->used_by && begun->reason.value == code->reason.value;
}

}  // namespace caduceus::roles
