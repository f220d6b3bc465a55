#include "core/roles/hospital/patients/representatives.h"

#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "core/roles/hospital/records/key_holders.h"
#include "core/roles/hospital/state/console_page.h"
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

// The withdrawal wins against every statement that the end has overruled, and loses against every later appointment, even one that this
// hospital has yet to hear of.
Representation withdrawal_after(const Representation& ended) { return {ended.recorded_by, ended.decided + 1}; }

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
  if (!held) return;
  const bool has_ended = held->has_ended(now);
  const Representation passed = has_ended && is_desks_order ? withdrawal_after(*held) : *held;
  if (!own || own->decided < passed.decided || passed.has_ended(now)) step.put(representations, successor, passed);
}

Bytes withdraw_ended_representations(WriteSet& step, const Bytes& from) {
  constexpr std::size_t moves_at_once = 1024;
  ConsoleCursor next;
  for (const auto& [number, move] : read_page(step, name_moves, {}, {from}, next, moves_at_once)) {
    const Time moved(number);
    const auto held = step.get(representations, move.before);
    if (move.is_own || !held || !held->has_ended(moved)) continue;
    const Identity holder = file_name_of(step, move.before);
    const auto own = step.get(representations, holder);
    // The same decision was passed on while it was in force. The oldest moves do not say who ordered them, so keys that a family may
    // have are left as they are.
    const bool is_left_behind = own ? own->decided < held->decided : key_holder_of(step, holder, moved) < KeyHolder::family;
    if (is_left_behind) step.put(representations, holder, withdrawal_after(*held));
  }
  return next.value;
}

}  // namespace caduceus::roles
