#include "host/records/record_renewals.h"

#include "core/roles/hospital/hospital_renewals.h"
#include "core/roles/hospital/invitations.h"

namespace caduceus {

void serve_renewal(RecordContext& context, const RecordCall& call, const roles::OfferLicence& offer) {
  const Licence& licence = offer.licence.licence;
  if (context.chains().sup().is_revoked(context.self(), licence.doctor)) return context.refuse(call, Reject::doctor_revoked);
  roles::WriteSet step = context.step();
  step.put(roles::offered_licences, {licence.doctor, licence.device}, offer.licence);
  roles::note_invited_again(step, licence.doctor);
  context.write(step, [&context, call] { context.answer(call, roles::Done{}); });
}

void serve_renewal(RecordContext& context, const RecordCall& call, const roles::AskRenewals& ask) {
  if (const auto is_own = context.check_own_doctor(call.caller); !is_own) return context.refuse(call, is_own.error());
  context.answer(call, roles::renewals_for(context.step(), call.caller, ask));
}

void serve_renewal(RecordContext& context, const RecordCall& call, const roles::SignAgain& request) {
  const roles::LateGroup& late = request.late;
  if (const auto is_own = context.check_own_doctor(call.caller); !is_own) return context.refuse(call, is_own.error());
  if (late.group.group.doctor != call.caller) return context.refuse(call, Reject::caller_other);
  if (context.chains().is_spent(call.caller, late.group.group.slot)) return context.refuse(call, Reject::slot_used);
  context.work(
      [&context, late](RecordContext::Worker& own) {
        return own.verifier.invalid_groups(context.self(), {&late.group, 1}, own.random).empty();
      },
      [&context, call, late](bool is_valid) {
        if (!is_valid) return context.refuse(call, Reject::aggregate_invalid);
        roles::WriteSet step = context.step();
        const auto taken = roles::take_new_signature(step, late, context.genesis().med.epoch_length, context.now());
        if (!taken) return context.refuse(call, taken.error());
        context.write(step, [&context, call] { context.answer(call, roles::Done{}); });
      });
}

}  // namespace caduceus
