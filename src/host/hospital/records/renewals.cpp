#include "host/hospital/records/renewals.h"

#include "core/roles/hospital/patients/invitations.h"
#include "core/roles/hospital/records/renewals.h"

namespace caduceus {

Checked<void> RecordRenewals::on(const RecordCall& call, const roles::OfferLicence& offer) {
  const Licence& licence = offer.licence.licence;
  if (context_.chains().sup().is_revoked(context_.self(), licence.doctor)) return reject(Reject::doctor_revoked);
  roles::WriteSet step = context_.step();
  step.put(roles::offered_licences, {licence.doctor, licence.device}, offer.licence);
  roles::note_invited_again(step, licence.doctor);
  context_.commit(call, step, roles::Done{});
  return {};
}

Checked<void> RecordRenewals::on(const RecordCall& call, const roles::AskRenewals& ask) {
  const roles::WriteSet step = context_.step();
  context_.commit(call, step, roles::renewals_for(step, call.caller, ask));
  return {};
}

Checked<void> RecordRenewals::on(const RecordCall& call, const roles::SignAgain& request) {
  const roles::LateGroup& late = request.late;
  if (late.group.group.doctor != call.caller) return reject(Reject::caller_other);
  if (context_.chains().is_spent(call.caller, late.group.group.slot)) return reject(Reject::slot_used);
  context_.work(
      [this, late](RecordContext::Worker& own) {
        return own.verifier.invalid_groups(context_.self(), {&late.group, 1}, own.random).empty();
      },
      [this, call, late](bool is_valid) {
        if (!is_valid) return context_.refuse(call, Reject::aggregate_invalid);
        roles::WriteSet step = context_.step();
        const auto taken = roles::take_new_signature(step, late, context_.genesis().med.epoch_length, context_.now());
        taken ? context_.commit(call, step, roles::Done{}) : context_.refuse(call, taken.error());
      });
  return {};
}

}  // namespace caduceus
