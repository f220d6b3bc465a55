#include "host/hospital/records/choices.h"

#include <algorithm>

#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/mail_limit.h"

namespace caduceus {

void RecordHistory::on(RecordCall call, const roles::SetExclusion& request) {
  if (request.patient != call.caller || request.hospital != context_.self()) return context_.refuse(call, Reject::caller_other);
  if (!request.exclusion.is_in_reach(context_.now())) return context_.refuse(call, Reject::request_time);
  context_.work([this, visit = call.link,
                 request](RecordContext::Worker& /*own*/) { return roles::verify(context_.ppub(), visit->card.patient, request); },
                [this, call, request](const Checked<void>& verified) {
                  roles::WriteSet step = context_.step();
                  const auto kept = verified ? roles::set_exclusion(step, request.patient, request.exclusion) : verified;
                  if (!kept) return context_.refuse(call, kept.error());
                  const bool is_change = roles::position_in_journal(step).queued != roles::position_in_journal(context_.step()).queued;
                  if (is_change && !choices_.take(to_string(call.caller), 1, context_.now()))
                    return context_.refuse(call, Reject::choice_limit);
                  request.exclusion.is_excluded ? acknowledge_exclusion(call, step) : endings_.acknowledge(call, step, roles::Done{});
                });
}

// All waits run together. If the journal's fails, it refuses the call itself, and never calls back.
void RecordHistory::acknowledge_exclusion(const RecordCall& call, const roles::WriteSet& step) {
  constexpr std::chrono::milliseconds patience{8000};  // clients wait for 15 s
  const auto arrive = [this, call, all = 1 + await_excerpts_.size(), outcomes = std::make_shared<std::vector<bool>>()](bool has_succeeded) {
    outcomes->push_back(has_succeeded);
    if (outcomes->size() < all) return;
    if (std::ranges::count(*outcomes, false) > 0) return context_.refuse(call, Reject::hospital_busy);
    context_.answer(call, roles::Done{});
  };
  endings_.when_journalled(call, step, [arrive] { arrive(true); });
  for (const AwaitExcerpts& await : await_excerpts_) await(call.caller, patience, arrive);
}

}  // namespace caduceus
