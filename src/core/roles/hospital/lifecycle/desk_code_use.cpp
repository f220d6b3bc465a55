#include "core/roles/hospital/lifecycle/desk_code_use.h"

#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/orders.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/members/directories.h"
#include "core/roles/hospital/patients/invitations.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/key_holders.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

// Says whether R7 locks a wallet out that has this key agreement.
bool is_locked_out(const WriteSet& step, const Identity& patient, const std::optional<Hello>& hello) {
  const auto visit = active_visit_of(step, patient);
  return visit && (!hello || !visit->agreement.receive(*hello) || step.get(ended_agreements, patient));
}

std::optional<Appointment> appointment_in_force(const WriteSet& step, const Identity& patient, Time now) {
  const auto held = step.get(representations, patient);
  return held && !held->has_ended(now) ? held->appointment() : std::nullopt;
}

// Says whether this code may give the records back to replaced keys. A code for anybody else would take their log into another person's
// file. Keys that have ordered their own replacement are in a thief's hands or on a lost device, and every other member refuses them.
bool may_return(const WriteSet& step, const Identity& user, const DeskCode& code) {
  const auto retired = retirement_of(step, user);
  return user != code.patient && present_name(step, user) == code.patient && !(retired && retired->is_own);
}

// Checks a wallet whose identity is not the one that the code was made for.
Checked<void> check_other_user(const WriteSet& step, const DeskCode& code, const Identity& user, const std::optional<Hello>& hello) {
  const auto own = step.get(names_of_patients, user), meant = step.get(names_of_patients, code.patient);
  if (own && meant && !is_same_person(*own, *meant)) return reject(Reject::code_other_person);
  return is_locked_out(step, user, hello) ? reject(Reject::agreement_pinned) : Checked<void>();
}

}  // namespace

CodePreview preview_desk_code(const WriteSet& step, const Identity& hospital, const DeskCode& code, Time now) {
  CodePreview preview;
  if (const auto own = step.get(directories, hospital)) preview.hospital = own->directory.profile;
  preview.user = desk_code_user(code.key, code.used_by.value_or(code.patient));
  if (code.used_by || code.is_cancelled || code.expires <= now) {
    preview.state = code.used_by ? CodeState::used : CodeState::expired;
    return preview;
  }
  if (check_order_of_code(step, code, code.newcomer) == reject(Reject::order_pending)) preview.user = {};
  preview.name = step.get(names_of_patients, code.patient);
  preview.is_returning = code.is_returning();
  preview.appointment = appointment_in_force(step, code.newcomer, now);
  if (!preview.appointment) preview.appointment = appointment_in_force(step, code.patient, now);
  return preview;
}

Checked<std::optional<Readmit>> check_desk_code(const WriteSet& step, const DeskCode& code, const Identity& user,
                                                const std::optional<Hello>& hello, Time now) {
  if (is_shut_out(step, user, now) && !may_return(step, user, code)) return reject(Reject::name_replaced);
  if (code.used_by == user) return std::nullopt;
  if (code.used_by) return reject(Reject::token_used);
  // A new patient who has enrolled in time may finish later.
  const bool is_late = code.expires <= now && (code.is_returning() || user != code.newcomer);
  if (is_late || code.is_cancelled) return reject(Reject::token_expired);
  TRY_VOID(check_order_of_code(step, code, user));
  const bool is_renewed = user == code.patient && appointment_in_force(step, code.newcomer, now);
  if (has_representation_ended(step, user, now) && !is_renewed) return reject(Reject::representation_ended);
  if (user != code.patient) TRY_VOID(check_other_user(step, code, user, hello));
  if (!code.is_returning() || !active_visit_of(step, code.patient)) return std::nullopt;
  if (user == code.patient && !is_locked_out(step, user, hello)) return std::nullopt;
  return Readmit{user, code.patient, {code.reason.value}};
}

void spend_desk_code(WriteSet& step, const Identity& hospital, DeskCode code, const Identity& user, Time now) {
  if (code.used_by) return;
  code.used_by = user;
  step.put(desk_codes, desk_code_locator(code.key), code);
  if (user != code.newcomer) {
    // Numbers that came with a re-admission's code are for that patient alone.
    const auto own = desk_code_of_newcomer(step, user);
    if (own && own->is_returning() && !own->used_by && !NumberTable(step).held_by(user).has_joined()) store_numbers(step, user, {});
    // The code with which the user enrolled may have lapsed before the link was made.
    if (own && own->used_by != user && !step.has_under(visits, encode(user))) {
      end_superseded_invitation(step, user, now);  // without the index, its order could no longer hold it back
      step.erase(codes_by_newcomer, user);
    }
    if (const auto appointment = appointment_in_force(step, code.newcomer, now)) appoint(step, hospital, user, *appointment, now);
    step.erase(representations, code.newcomer);
    pass_numbers_with_name(step, code.newcomer, code.patient, user, now);
  }
  if (code.is_returning() && user == code.patient && active_visit_of(step, user) && confirm_keys(step, user, now))
    lift_confidentiality(step, user, now);
  // The entry of a linked patient moves with the records.
  if (user == code.patient || active_visit_of(step, code.patient)) return;
  // So does that of a patient whose records came from another hospital, and who has lost the keys before linking here.
  if (code.is_returning() && step.has_under(inherited_by_patient, encode(code.patient))) {
    put_readmission(step, code.patient, {user, {code.reason.value}, now + readmission_life, {}});
    return bring_waiting_records(step, hospital, user, now);
  }
  pass_entry_on(step, code.patient, user, true, now);
  pass_standing_on(step, hospital, code.patient, user, true, now);
  forget_invited_person(step, code.patient);
}

}  // namespace caduceus::roles
