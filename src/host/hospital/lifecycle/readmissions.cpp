#include "host/hospital/lifecycle/readmissions.h"

#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/state/name_changes.h"

namespace caduceus {
namespace {

Checked<void> check_orderer(const roles::Readmit& order, const Identity& caller, bool is_own) {
  if (is_own) return caller == order.before ? Checked<void>() : reject(Reject::caller_other);
  // Only a code of the front desk gives records to another name, because one mistyped id would give them to a stranger.
  return order.patient == order.before ? Checked<void>() : reject(Reject::readmission);
}

}  // namespace

void RecordReadmissions::on(RecordCall call, roles::Readmit order) {
  const bool is_own = call.caller != context_.self();
  const bool is_wish = call.caller == order.patient && call.caller != order.before;
  if (is_wish && order.patient.role == Role::patient) {
    // The answer does not tell whether the other one has ever been here.
    roles::WriteSet step = context_.step();
    step.put(roles::wanted_records, order.patient, order.before);
    return context_.commit(call, step, roles::Done{});
  }
  if (const auto checked = check_orderer(order, call.caller, is_own); !checked) return context_.refuse(call, checked.error());
  const Bytes about = about_patient(order.before);
  context_.run_exclusive(std::move(call), about, [this, is_own, order = std::move(order)](RecordCall mine) {
    const roles::WriteSet step = context_.step();
    const auto visit = roles::active_visit_of(step, order.before);
    if (is_own && !visit) return end_unknown_name(mine, order);
    auto checked = roles::check_readmission(step, order);
    if (checked && is_own) checked = roles::check_own_order(step, order, context_.now());
    if (checked && is_own) checked = roles::verify_replacement(context_.ppub(), visit->card.patient, context_.self(), order);
    if (!checked) return context_.refuse(mine, checked.error());
    const bool is_done = is_own && step.get(roles::replaced_patients, order.before);
    if (is_done) return endings_.acknowledge(mine, step, roles::Done{});
    if (roles::is_ordered(step, order, context_.now())) return context_.answer(mine, roles::Done{});
    if (is_own && step.get(roles::wanted_records, order.patient) != order.before) return context_.refuse(mine, Reject::readmission);
    visits_.write_notice(mine, roles::readmission_notice(context_.self(), order), [this, mine, order](const roles::UploadedRecord& notice) {
      roles::WriteSet ordered = context_.step();
      roles::order_readmission(ordered, context_.self(), order, notice, context_.now());
      context_.commit(mine, ordered, roles::Done{});
    });
  });
}

void RecordReadmissions::end_unknown_name(const RecordCall& call, const roles::Readmit& order) {
  context_.work(
      [this, order](RecordContext::Worker& /*own*/) -> Checked<Identity> {
        if (!order.signature.value) return reject(Reject::caller_other);
        TRY_VOID(roles::verify_replacement(context_.ppub(), {order.before, order.signature.value->public_point}, context_.self(), order));
        return context_.chains().account_of(context_.net(), order.before);
      },
      [this, call, order](const Checked<Identity>& signer) {
        const auto account = signer ? context_.chains().sup().patient_account(*signer) : std::nullopt;
        const bool is_signed = account && account->key_hash == patient_key_hash(order.before, order.signature.value->public_point);
        roles::WriteSet step = context_.step();
        const bool is_wanted = step.get(roles::wanted_records, order.patient) == order.before;
        const bool is_new = !step.get(roles::replaced_patients, order.before);
        if ((is_signed || call.connection->is_registered) && is_wanted && is_new && roles::check_own_order(step, order, context_.now())) {
          roles::replace_name(step, context_.self(), order.before, order.patient, context_.now(), true);
          if (signer) step.put(roles::med_accounts, order.before, *signer);
          roles::queue_ending(step, roles::NameReplaced{order.before, order.patient});
        }
        // This refusal tells the wallet that there are no records to move.
        endings_.acknowledge(call, step, Refusal::of(Reject::visit_unknown));
      });
}

}  // namespace caduceus
