#include "host/records/record_history.h"

#include "core/roles/hospital/hospital_readmission.h"
#include "core/roles/hospital/number_table.h"
#include "core/roles/hospital/record_mail.h"

namespace caduceus {

void RecordHistory::on(RecordCall call, const roles::SetExclusion& request) {
  if (request.patient != call.caller || request.hospital != context_.self()) return context_.refuse(call, Reject::caller_other);
  if (!request.exclusion.is_in_reach(context_.now())) return context_.refuse(call, Reject::request_time);
  const auto visit = context_.visit_of(call.caller);
  if (!visit) return context_.refuse(call, visit.error());
  context_.work([this, visit = *visit,
                 request](RecordContext::Worker& /*own*/) { return roles::verify(context_.ppub(), visit->card.patient, request); },
                [this, call, request](const Checked<void>& verified) {
                  roles::WriteSet step = context_.step();
                  const auto kept = verified ? roles::set_exclusion(step, request.patient, request.exclusion) : verified;
                  if (!kept) return context_.refuse(call, kept.error());
                  const bool is_change = roles::position_in_journal(step).queued != roles::position_in_journal(context_.step()).queued;
                  if (is_change && !choices_.take(to_string(call.caller), 1, context_.now()))
                    return context_.refuse(call, Reject::choice_limit);
                  endings_.acknowledge(call, step, roles::Done{});
                });
}

void RecordHistory::on(RecordCall call, const roles::AskHistory& ask) {
  if (const auto visit = context_.visit_of(call.caller); !visit) return context_.refuse(call, visit.error());
  roles::WriteSet step = context_.step();
  if (roles::loads_pages(step, call.caller)) roles::set_loads_pages(step, call.caller, true);
  context_.write(step, [this, call, history = roles::history_of(step, call.caller, ask)] { context_.answer(call, history); });
}

void RecordHistory::on(RecordCall call, const roles::NameSystems& order) {
  roles::WriteSet step = context_.step();
  step.put(roles::identifier_systems, Byte{0}, order.systems);
  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
}

void RecordHistory::on(RecordCall call, const roles::AskRegister& ask) {
  const auto allowed = call.caller == context_.self() ? Checked<void>() : context_.check_own_doctor(call.caller);
  if (!allowed) return context_.refuse(call, allowed.error());
  const roles::WriteSet step = context_.step();
  const bool has_moved = call.caller.role == Role::doctor && ask.patient && step.get(roles::replaced_patients, *ask.patient);
  if (has_moved) return context_.refuse(call, Reject::patient_moved);
  roles::Register known{step.get(roles::identifier_systems, Byte{0}).value_or(roles::IdentifierSystems{}), {}};
  if (const auto name = ask.patient ? step.get(roles::names_of_patients, *ask.patient) : std::nullopt) {
    known.born = name->born;
    known.name.value = name->known_as.value;
  }
  if (ask.patient) known.numbers = roles::NumberTable(step).held_by(*ask.patient).all();
  context_.answer(call, known);
}

}  // namespace caduceus
