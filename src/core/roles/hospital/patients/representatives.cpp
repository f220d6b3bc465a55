#include "core/roles/hospital/patients/representatives.h"

#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/state/endings.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

// Returns what is held, as a later decision of this hospital whatever its clock says.
Representation next_decision(const WriteSet& step, const Identity& hospital, const Identity& patient, Time now) {
  Representation next = step.get(representations, patient).value_or(Representation{});
  next.recorded_by = hospital;
  next.decided = std::max(now, next.decided + 1);
  return next;
}

}  // namespace

void appoint(WriteSet& step, const Identity& hospital, const Identity& patient, const Appointment& appointment, Time now) {
  Representation next = next_decision(step, hospital, patient, now);
  auto& holders = next.holders.items;
  if (holders.empty() || holders.back().second != appointment.who) {
    if (holders.size() == Representation::most_holders) holders.erase(holders.begin());
    holders.emplace_back(now, appointment.who);
  }
  next.until = appointment.until;
  next.ends_at_majority = appointment.ends_at_majority;
  step.put(representations, patient, next);
}

void end_representation(WriteSet& step, const Identity& hospital, const Identity& patient, Time decided) {
  const Representation held = step.get(representations, patient).value_or(Representation{});
  if (held.decided >= decided) return;
  step.put(representations, patient, Representation{hospital, decided, held.holders, decided, false});
  // The former representative may be holding back a code, or a re-admission that the front desk has ordered.
  cancel_desk_code(step, patient);
  if (const auto order = step.get(readmissions, patient); order && order->reason.value != own_order) erase_readmission(step, patient);
}

Checked<Representation> set_representative(WriteSet& step, const Identity& hospital, const SetRepresentative& order, Time now) {
  const Identity& patient = order.patient;
  if (!is_in_register(step, patient)) return reject(Reject::patient_unregistered);
  const Representation next = next_decision(step, hospital, patient, now);
  const bool will_act = order.appointment && order.appointment->until.value_or(now + 1) > now;
  if (!will_act && next.holders.items.empty() && !next.until) return reject(Reject::representation_none);
  if (order.appointment) {
    appoint(step, hospital, patient, *order.appointment, now);
  } else if (order.is_mistake) {
    step.put(representations, patient, Representation{hospital, next.decided});
  } else {
    end_representation(step, hospital, patient, next.decided);
    queue_ending(step, RepresentationEnded{patient, next.decided});
  }
  if (step.has_under(visits, encode(patient))) cancel_desk_code(step, patient);
  return step.get(representations, patient).value();
}

void adopt_representation(WriteSet& step, const Identity& hospital, const SignedRepresentation& statement) {
  const auto held = step.get(representations, statement.patient);
  const bool was_ended_here = held && held->recorded_by == hospital && held->has_ended(Time(0));
  if (was_ended_here || (held && held->decided >= statement.representation.decided)) return;
  step.put(representations, statement.patient, statement.representation);
}

void pass_representation_on(WriteSet& step, const Identity& before, const Identity& successor, bool is_desks_order, Time now) {
  const auto held = step.get(representations, before), own = step.get(representations, successor);
  if (!held || (held->has_ended(now) && is_desks_order)) return;
  if (!own || own->decided < held->decided || held->has_ended(now)) step.put(representations, successor, *held);
}

}  // namespace caduceus::roles
