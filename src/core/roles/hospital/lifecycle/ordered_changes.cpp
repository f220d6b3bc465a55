#include "core/roles/hospital/lifecycle/ordered_changes.h"

#include "core/crypto/primitives/hash.h"
#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/lifecycle/namesakes.h"
#include "core/roles/hospital/lifecycle/paper_orders.h"
#include "core/roles/hospital/lifecycle/standings.h"
#include "core/roles/hospital/members/hospital_enrolment.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/patients/invitations.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus::roles {
namespace {

PatientName entry_name(const WriteSet& step, const Identity& patient) {
  return step.get(names_of_patients, patient).value_or(PatientName{});
}

PatientName invited_name(const WriteSet& step, const InvitePatient& invitation) {
  return invitation.patient == invitation.newcomer ? invitation.name.value_or(PatientName{}) : entry_name(step, invitation.patient);
}

std::optional<Identity> linked_namesake(const WriteSet& step, const Identity& patient, const PatientName& person) {
  if (person.known_as.value.empty()) return std::nullopt;
  std::set<Identity> others = possible_namesakes(step, person);
  others.erase(patient);
  std::optional<Identity> found;
  for (const Identity& other : others) {
    const PatientName known = entry_name(step, other);
    if (!may_be_same_person(person, known)) continue;
    // After a restore, the entry stays with replaced keys until the new ones have linked.
    const Identity present = present_name(step, other);
    if ((present != other && step.get(names_of_patients, present)) || !has_link_or_records(step, other)) continue;
    if (!known.born.value.empty() && is_same_person(person, known)) return other;
    found = other;
  }
  return found;
}

// Says whether a change is harmless, so that a clerk may make it alone.
class HarmlessChanges {
 public:
  HarmlessChanges(const WriteSet& step, bool has_code, Time now) : step_(step), numbers_(step), has_code_(has_code), now_(now) {}

  bool operator()(const auto& /*change*/) const { return false; }

  bool operator()(const InvitePatient& change) const {
    const PatientName person = invited_name(step_, change);
    if (paper_state_of(step_, change.patient)) return false;
    if (change.appointment && !is_for_child(*change.appointment, person)) return false;
    if (!are_free(change.numbers, change.patient, person)) return false;
    return change.patient == change.newcomer || is_unclaimed(change.patient);
  }

  bool operator()(const NamePatient& change) const {
    const PatientName before = entry_name(step_, change.patient);
    if (before == change.name) return true;
    if (!is_unclaimed(change.patient)) return false;
    // The new entry must not have what a first invitation could not have had alone.
    const Identity newcomer = desk_code_for_patient(step_, change.patient).value().newcomer;
    const bool is_represented = step_.get(representations, change.patient) || step_.get(representations, newcomer);
    if (is_represented && before.born != change.name.born) return false;
    return !has_numbers(change.patient) || is_distinct(change.patient, change.name);
  }

  bool operator()(const BindNumber& change) const { return are_free({{change.number}}, change.patient, entry_name(step_, change.patient)); }

  bool operator()(const RecordDeath& change) const { return change.day.value.empty(); }

  bool operator()(const UnbindNumber& change) const { return is_unclaimed(change.patient); }

  bool operator()(const SetRepresentative& change) const {
    const PatientName person = entry_name(step_, change.patient);
    if (change.appointment && !is_for_child(*change.appointment, person)) return false;
    if (is_unclaimed(change.patient)) return true;
    // An earlier end would lock the family out, and a further entry could revive keys that have ended.
    return change.appointment && change.appointment->ends_at_majority && change.appointment->until == majority_of(person) &&
           !step_.get(representations, change.patient);
  }

 private:
  static Time majority_of(const PatientName& person) { return day_of_majority(person.born.value, 18).value_or(Time(0)); }

  [[nodiscard]] bool is_for_child(const Appointment& appointment, const PatientName& person) const {
    return now_ < majority_of(person) && appointment.until && *appointment.until <= majority_of(person);
  }

  [[nodiscard]] bool has_numbers(const Identity& patient) const { return !numbers_.held_by(patient).all().items.empty(); }

  // Says whether an entry is only an invitation, with nothing that the clerk could take from somebody.
  [[nodiscard]] bool is_unclaimed(const Identity& patient) const {
    const auto code = desk_code_for_patient(step_, patient);
    return code && !code->used_by && !has_link_or_records(step_, patient) && (has_code_ || !has_numbers(patient));
  }

  // Says whether a feed's check of name and birth date tells this person from every other linked patient.
  [[nodiscard]] bool is_distinct(const Identity& patient, const PatientName& person) const {
    return !person.born.value.empty() && !linked_namesake(step_, patient, person);
  }

  // Says whether giving these numbers to the patient takes nobody's results.
  [[nodiscard]] bool are_free(const MedicalRecordNumbers& numbers, const Identity& patient, const PatientName& person) const {
    return std::ranges::all_of(numbers.items, [&](const MedicalRecordNumber& one) {
      const std::set<Identity> holders = numbers_.holders_of({{one}});
      return holders.contains(patient) || (holders.empty() && !was_unbound(step_, one) && is_distinct(patient, person));
    });
  }

  const WriteSet& step_;
  NumberTable numbers_;
  bool has_code_;
  Time now_;
};

struct ChangeMaker {
  WriteSet& step;
  const OrderContext& context;

  Checked<NumberChange> operator()(const InvitePatient& change) const {
    if (change.appointment) TRY_VOID(appoint_for_newcomer(step, context.hospital, change.newcomer, *change.appointment, context.now));
    if (change.numbers.items.empty()) return {};
    const PatientName person = invited_name(step, change);
    return reserve_numbers(step, {change.newcomer, change.patient, {person.known_as.value}, person.born, change.numbers, change.expires},
                           context.now);
  }
  Checked<NumberChange> operator()(const NamePatient& change) const {
    TRY_VOID(name_patient(step, change, context.now));
    return {};
  }
  Checked<NumberChange> operator()(const BindNumber& change) const { return bind_number(step, change.patient, change.number, context.now); }
  Checked<NumberChange> operator()(const UnbindNumber& change) const { return unbind_number(step, change, context.now); }
  Checked<NumberChange> operator()(const SetRepresentative& change) const {
    TRY_VOID(set_representative(step, context.hospital, change, context.now));
    return {};
  }
  Checked<NumberChange> operator()(const InviteDoctor& change) const {
    if (change.doctor.role != Role::doctor) return reject(Reject::token_identity);
    if (context.is_enrolled(change.doctor)) return reject(Reject::identity_enrolled);
    return {};
  }
  Checked<NumberChange> operator()(const EnrolOnPaper& change) const { return check_paper_order(step, context, change); }
  Checked<NumberChange> operator()(const RecordDeath& change) const {
    TRY_VOID(record_death(step, change, context.now));
    return {};
  }
  Checked<NumberChange> operator()(const RemovePatient& change) const {
    TRY_VOID(remove_patient(step, context.hospital, change, context.now));
    return {};
  }
  Checked<NumberChange> operator()(const ResetPinKey& change) const {
    reset_pin_key(step, change.doctor);
    return {};
  }
  Checked<NumberChange> operator()(const EraseRecord& /*change*/) const { return {}; }  // due_erasures() lists it later
};

}  // namespace

Checked<Identity> subject_of_change(const WriteSet& step, const OrderedChange& change) {
  return std::visit(
      [&](const auto& one) -> Checked<Identity> {
        if constexpr (requires { one.patient; }) {
          return one.patient;
        } else if constexpr (requires { one.doctor; }) {
          return one.doctor;
        } else {
          const auto held = step.get(held_records, one.htxm);
          if (!held) return reject(Reject::record_unknown);
          return held->patient;
        }
      },
      change);
}

bool needs_approval(const WriteSet& step, const OrderedChange& change, bool has_code, Time now) {
  return !std::visit(HarmlessChanges(step, has_code, now), change);
}

std::optional<Identity> namesake_at_risk(const WriteSet& step, const OrderedChange& change) {
  if (const auto* const binding = std::get_if<BindNumber>(&change))
    return linked_namesake(step, binding->patient, entry_name(step, binding->patient));
  if (const auto* const paper = std::get_if<EnrolOnPaper>(&change); paper != nullptr && !has_link_or_records(step, paper->patient))
    return linked_namesake(step, paper->patient, paper->name.value_or(entry_name(step, paper->patient)));
  const auto* const naming = std::get_if<NamePatient>(&change);
  if (naming != nullptr && !has_link_or_records(step, naming->patient) && !NumberTable(step).held_by(naming->patient).all().items.empty())
    return linked_namesake(step, naming->patient, naming->name);
  const auto* const invitation = std::get_if<InvitePatient>(&change);
  if (invitation == nullptr || invitation->numbers.items.empty() || has_link_or_records(step, invitation->patient)) return std::nullopt;
  return linked_namesake(step, invitation->patient, invited_name(step, *invitation));
}

Bytes32 order_basis(const WriteSet& step, const Order& order) {
  const Identity& who = order.subject;
  const auto visit = active_visit_of(step, who);
  const auto* const removal = std::get_if<UnbindNumber>(&order.change);
  const auto all_numbers = removal != nullptr && !removal->number ? NumberTable(step).held_by(who).all() : MedicalRecordNumbers{};
  return hash({encode(step.get(names_of_patients, who)), encode(step.get(representations, who)), encode(present_name(step, who)),
               visit ? agreement_hash(*visit) : Bytes32{}, encode(all_numbers)});
}

Checked<void> begin_change(WriteSet& step, const OrderContext& context, const PlaceOrder& request) {
  if (const auto* const erasure = std::get_if<EraseRecord>(&request.change)) TRY_VOID(hide_record(step, erasure->htxm));
  const auto* const invitation = std::get_if<InvitePatient>(&request.change);
  if (invitation == nullptr) return {};
  const Identity& newcomer = invitation->newcomer;
  if (newcomer.role != Role::patient || is_in_register(step, newcomer) || has_link_or_records(step, newcomer) ||
      desk_code_of_newcomer(step, newcomer) || step.get(desk_codes, desk_code_locator(request.code))) {
    return reject(Reject::token_identity);
  }
  TRY_VOID(keep_desk_code(step, context.hospital,
                          {request.code.copy(), newcomer, invitation->patient, invitation->reason, invitation->expires}, context.now));
  return invitation->name && invitation->patient == newcomer ? name_patient(step, {newcomer, *invitation->name}, context.now)
                                                             : Checked<void>();
}

Checked<NumberChange> make_change(WriteSet& step, const OrderContext& context, const OrderedChange& change) {
  return std::visit(ChangeMaker{step, context}, change);
}

void abandon_change(WriteSet& step, const Order& order, Time now) {
  if (const auto* const erasure = std::get_if<EraseRecord>(&order.change)) unhide_record(step, erasure->htxm);
  if (const auto* const invitation = std::get_if<InvitePatient>(&order.change)) end_invitation(step, invitation->newcomer, now);
  if (const auto* const paper = std::get_if<EnrolOnPaper>(&order.change)) end_paper_attempt(step, *paper, now);
  const bool is_issued = std::holds_alternative<InviteDoctor>(order.change) && order.state == OrderState::approved;
  if (is_issued && !was_cancelled_since(step, order.subject, order.made)) end_invitation(step, order.subject, now);
}

OrderState progress_of_change(const WriteSet& step, const OrderContext& context, const Order& order) {
  if (const auto* const erasure = std::get_if<EraseRecord>(&order.change))
    return step.get(erasure_receipts, erasure->htxm) ? OrderState::done : order.state;
  if (const auto* const invitation = std::get_if<InvitePatient>(&order.change)) {
    const auto code = desk_code_of_newcomer(step, invitation->newcomer);
    if (!code || code->is_cancelled) return OrderState::cancelled;
    if (code->used_by && !has_begun_readmission(step, code->newcomer)) return OrderState::done;
    return step.get(replaced_patients, order.subject) ? OrderState::outdated : order.state;
  }
  if (std::holds_alternative<EnrolOnPaper>(order.change)) return progress_of_paper_order(step, order);
  const bool is_approved = order.state == OrderState::approved;
  if (!std::holds_alternative<InviteDoctor>(order.change)) return is_approved ? OrderState::done : order.state;
  if (was_cancelled_since(step, order.subject, order.made)) return OrderState::cancelled;
  if (!context.is_enrolled(order.subject)) return order.state;
  return is_approved ? OrderState::done : OrderState::outdated;
}

}  // namespace caduceus::roles
