#include "core/roles/hospital/hospital_succession.h"

#include "core/roles/hospital/hospital_emergency.h"
#include "core/roles/hospital/hospital_readmission.h"
#include "core/roles/hospital/hospital_standings.h"
#include "core/roles/hospital/hospital_tables.h"
#include "core/roles/hospital/paper_entries.h"
#include "core/roles/hospital/retired_names.h"

namespace caduceus::roles {
namespace {

struct SuccessorCount {
  std::uint64_t day = 0;  // since 1970
  std::uint32_t tokens = 0;

  static auto fields(auto& self, auto visit) { return visit(self.day, self.tokens); }
};
// By patient; the total is under the hospital.
constexpr Table<Identity, SuccessorCount> successor_counts{hospital_table::successor_counts};

std::uint32_t successors_today(const WriteSet& step, const Identity& of, Time now) {
  const auto counted = step.get(successor_counts, of);
  return counted && counted->day == now.value() / day_length ? counted->tokens : 0;
}

// A notice of the patient's own order may overtake the wallet, which has yet to do these here.
bool is_part_of_own_order(const WriteSet& step, const Identity& caller, const RecordRequest& request) {
  const auto retired = retirement_of(step, caller);
  return retired && retired->is_own && !step.get(replaced_patients, caller) &&
         (std::holds_alternative<AskAccesses>(request) || std::holds_alternative<AskVaultHolder>(request) ||
          std::holds_alternative<CancelCode>(request));
}

}  // namespace

Checked<void> check_successor_limit(const WriteSet& step, const Identity& hospital, const Identity& patient, Time now) {
  if (successors_today(step, patient, now) >= daily_successors_of_patient) return reject(Reject::successor_limit);
  if (successors_today(step, hospital, now) >= daily_successors_of_hospital) return reject(Reject::successor_limit);
  return {};
}

void count_successor(WriteSet& step, const Identity& hospital, const Identity& patient, const Identity& successor, Time now) {
  const auto next = [&](const Identity& of) { return SuccessorCount{now.value() / day_length, successors_today(step, of, now) + 1}; };
  step.put(successor_counts, successor, next(patient));
  step.put(successor_counts, patient, next(patient));
  step.put(successor_counts, hospital, next(hospital));
}

Checked<void> check_not_replaced(const WriteSet& step, const Identity& caller, const RecordRequest& request, Time now) {
  const auto* const deposit = std::get_if<Deposit>(&request);
  if (deposit != nullptr && caller.role == Role::doctor && is_shut_out(step, deposit->envelope.to, now))
    return reject(Reject::patient_moved);
  if (deposit != nullptr && caller.role == Role::doctor && paper_state_of(step, deposit->envelope.to))
    return reject(Reject::patient_on_paper);
  if (deposit != nullptr && caller.role == Role::doctor && patient_standing(step, deposit->envelope.to).is_closed())
    return reject(Reject::patient_left);
  if (caller.role == Role::patient && paper_state_of(step, caller) > PaperState::needs_card) return reject(Reject::patient_on_paper);
  if (caller.role != Role::patient || std::holds_alternative<Readmit>(request)) return {};
  return is_shut_out(step, caller, now) && !is_part_of_own_order(step, caller, request) ? reject(Reject::name_replaced) : Checked<void>();
}

}  // namespace caduceus::roles
