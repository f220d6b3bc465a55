#include "core/roles/hospital/hospital_comparisons.h"

#include "core/roles/hospital/hospital_notices.h"
#include "core/roles/hospital/hospital_slots.h"
#include "core/roles/hospital/hospital_visits.h"

namespace caduceus::roles {

Checked<void> check_opening(const WriteSet& step, const Identity& self, const EmergencyRequest& request, const EmergencyView& view) {
  if (request.kind != EmergencyKind::open) return reject(Reject::emergency_kind);
  TRY_VOID(check_committed(self, request, view));
  return step.get(comparison_attempts, request.htxu) ? Checked<void>() : check_openings_left(step, request, view.now);
}

Checked<void> verify_opening(const G1& ppub, const EmergencyRequest& request, const EmergencyView& view) {
  TRY_VOID(verify_licence(ppub, view.licence_issuer, request.licence, view.now));
  return verify(ppub, view.doctor, request);
}

Checked<void> check_guess(const WriteSet& step, const BeginComparison& begin, const threshold::SharedSecret& vault,
                          std::span<const Bytes32> named) {
  const EmergencyRequest& request = begin.request;
  const threshold::Guess& guess = begin.opening.guess;
  if (guess.id() != request.scope.nonce) return reject(Reject::emergency_other_request);
  if (guess.doctor != request.licence.licence.doctor) return reject(Reject::emergency_parties);
  if (begin.round != vault.round) return reject(Reject::custody_round);
  if (!step.get(matching_slots, {request.scope.patient, guess.slot})) return reject(Reject::keyslot_unknown);
  if (std::ranges::count(named, guess.slot) == 0) return reject(Reject::keyslot_other);
  if (step.get(comparison_attempts, request.htxu).value_or(0) >= vault.holders) return reject(Reject::emergency_used);
  return {};
}

Checked<CountedAttempt> count_attempt(WriteSet& step, const EmergencyRequest& request, Time now) {
  CountedAttempt counted{step.get(comparison_attempts, request.htxu).value_or(0), std::nullopt};
  if (counted.before == 0) {
    TRY_VOID(count_opening(step, request, now));
    const Identity& patient = request.scope.patient;
    counted.entry = AccessLog(step).add(patient, request, now);
    // A holder that has never seen her card cannot write to her. Her wallet asks every member for its log.
    if (step.get(slot_cards, patient) || active_visit_of(step, patient)) notify(step, {patient, NewAccess{counted.entry->number}});
  }
  step.put(comparison_attempts, request.htxu, static_cast<std::uint16_t>(counted.before + 1));
  return counted;
}

}  // namespace caduceus::roles
