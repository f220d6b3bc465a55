#include "host/hospital/patients/front_desk.h"

#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/missing_care.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/records/key_holders.h"
#include "core/roles/hospital/state/name_changes.h"
#include "host/hospital/patients/new_keys.h"

namespace caduceus {

void RecordFrontDesk::start() {
  roles::WriteSet step = context_.step();
  roles::forget_expired_invitations(step, context_.now());
  roles::forget_expired_numbers(step, context_.now());
  roles::sweep_key_holders(step, context_.now());
  // A link does not say when it was made, so a period that is found here begins with the network.
  next_reviewed_ = roles::review_record_numbers(step, next_reviewed_, context_.genesis().time, context_.now());
  if (!step.writes().empty()) context_.write(step, [] {});
  context_.after(std::chrono::minutes(1), [this] { start(); });
}

void RecordFrontDesk::on(RecordCall call, roles::Meet meet) {
  const auto code = roles::desk_code_of_newcomer(context_.step(), call.caller);
  // After a restore, only the journal knows that the code was used.
  const bool has_moved = code && code->is_cancelled && context_.step().get(roles::replaced_patients, code->patient) == call.caller;
  if (!code || code->used_by == call.caller || has_moved) return visits_.link(std::move(call), std::move(meet));
  spend(call, roles::desk_code_locator(code->key), meet.hello, [this, meet](const RecordCall& mine) { visits_.link(mine, meet); });
}

void RecordFrontDesk::on(const RecordCall& call, const roles::UseDeskCode& use) {
  spend(call, roles::desk_code_locator(use.key), use.hello, [this](const RecordCall& mine) { context_.answer(mine, roles::Done{}); });
}

void RecordFrontDesk::spend(const RecordCall& call, const Bytes32& locator, const std::optional<Hello>& hello, const Then& then) {
  const auto code = context_.step().get(roles::desk_codes, locator);
  if (!code) return context_.refuse(call, Reject::token_unknown);
  context_.settle_orders(code->newcomer);
  context_.run_exclusive(call, about_patient(code->patient),
                         [this, locator, hello, then](const RecordCall& mine) { spend_in_turn(mine, locator, hello, std::nullopt, then); });
}

void RecordFrontDesk::spend_in_turn(const RecordCall& call, const Bytes32& locator, const std::optional<Hello>& hello,
                                    const std::optional<roles::UploadedRecord>& notice, const Then& then) {
  roles::WriteSet step = context_.step();
  auto code = step.get(roles::desk_codes, locator);
  if (!code) return context_.refuse(call, Reject::token_unknown);
  const auto order = roles::check_desk_code(step, *code, call.caller, hello, context_.now());
  if (!order) return context_.refuse(call, order.error());
  if (*order && !notice) {
    return visits_.write_notice(
        call, roles::readmission_notice(context_.self(), **order),
        [this, call, locator, hello, then](const roles::UploadedRecord& written) { spend_in_turn(call, locator, hello, written, then); });
  }
  if (*order) roles::order_readmission(step, context_.self(), **order, *notice, context_.now());
  roles::spend_desk_code(step, context_.self(), *std::move(code), call.caller, context_.now());
  context_.write(step, [this, call, then] { then(context_.end_turn(call)); });
}

void RecordFrontDesk::on(const RecordCall& call, const roles::SetRepresentative& order) {
  roles::WriteSet step = context_.step();
  const auto recorded = roles::set_representative(step, context_.self(), order, context_.now());
  if (!recorded) return context_.refuse(call, recorded.error());
  endings_.acknowledge(call, step, roles::response_with(*recorded));
}

void RecordFrontDesk::on(const RecordCall& call, const roles::AskOwnEntry& ask) {
  if (!ask.held) return answer_own_entry(call);
  const auto signer = context_.key_of(ask.held->hospital);
  if (!signer) return context_.refuse(call, signer.error());
  context_.work([this, call, signer = *signer, held = *ask.held, now = context_.now()](
                    RecordContext::Worker& /*own*/) { return roles::verify(context_.ppub(), signer, call.caller, held, now); },
                [this, call, held = *ask.held](const Checked<void>& verified) {
                  if (!verified) return context_.refuse(call, verified.error());
                  roles::WriteSet step = context_.step();
                  if (!roles::may_state_representation(step, context_.self(), held.hospital, call.caller, admitters_on_sup(context_)))
                    return answer_own_entry(call);
                  roles::adopt_representation(step, context_.self(), held);
                  context_.write(step, [this, call] { answer_own_entry(call); });
                });
}

void RecordFrontDesk::answer_own_entry(const RecordCall& call) {
  const roles::WriteSet step = context_.step();
  context_.work(
      [this, call, known_as = step.get(roles::names_of_patients, call.caller),
       held = step.get(roles::representations, call.caller)](RecordContext::Worker& own) {
        roles::OwnEntry entry{known_as, std::nullopt};
        if (held)
          entry.statement = roles::sign_representation(context_.ppub(), context_.keys().keys.signing, call.caller, *held, own.random);
        return entry;
      },
      [this, call](const roles::OwnEntry& entry) { context_.answer(call, roles::response_with(entry)); });
}

// An unknown patient is refused as a forged grant is, and as slowly (R22).
void RecordFrontDesk::on(const RecordCall& call, const roles::AskGiver& ask) {
  if (call.caller != ask.policy.doctor) return context_.refuse(call, Reject::caller_other);
  const auto visit = context_.visit_of(ask.policy.patient);
  GrantRequest unblinded;
  unblinded.policy = ask.policy;
  unblinded.alpha_cb = ask.alpha;
  unblinded.t_b = G1::generator();
  const ConsentClaim claim = ConsentClaim::of(visit ? (*visit)->agreement.t1() : G1::generator(), unblinded);
  context_.work(
      [claim, is_linked = visit.has_value()](RecordContext::Worker& own) { return are_consented({&claim, 1}, own.random) && is_linked; },
      [this, call, policy = ask.policy](bool is_granted) {
        if (!is_granted) return context_.refuse(call, Reject::grant_forged);
        const auto held = context_.step().get(roles::representations, policy.patient);
        context_.answer(call, roles::response_with(held ? held->giver_of(policy) : std::nullopt));
      });
}

}  // namespace caduceus
