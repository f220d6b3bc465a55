#include "host/hospital/consent/consents.h"

#include "core/clinical/read/original.h"
#include "core/crypto/primitives/aead.h"
#include "core/roles/hospital/audit/emergency_review.h"
#include "core/roles/hospital/audit/staff_log.h"
#include "core/roles/hospital/consent/authorship.h"
#include "core/roles/hospital/consent/coverage.h"
#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/consent/team_grants.h"
#include "core/roles/hospital/emergency/handed_reads.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/records/feeds.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/holds.h"
#include "core/roles/hospital/records/mail_limit.h"
#include "core/roles/hospital/records/opaque_log.h"
#include "host/formats/current_reading.h"
#include "host/hospital/consent/record_access.h"
#include "host/hospital/records/pages.h"

namespace caduceus {

Checked<void> RecordConsents::on(const RecordCall& call, const roles::AskHeldBack& ask) {
  if (ask.policy.patient != call.caller || ask.policy.hospital != context_.self()) return reject(Reject::caller_other);
  roles::WriteSet step = context_.step();
  if (ask.terms && !roles::terms_of(step, ask.policy)) {
    TRY_VOID(roles::check_in_force(step, ask.policy, context_.now()));
    TRY(const roles::OpenTerms open, roles::open_terms(ask.policy, *ask.terms, call.link->agreement.keys()));
    TRY_VOID(take_room(call));
    TRY_VOID(roles::keep_grant(step, ask.policy, &open, context_.now()));
    context_.write(step, [] {});
  }
  tell_held_back(call, ask.policy, ask.terms.has_value());
  return {};
}

void RecordConsents::tell_held_back(const RecordCall& call, const Policy& policy, bool has_terms) {
  const roles::WriteSet step = context_.step();
  auto found = roles::held_back(step, policy, context_.now());
  if (!found && found.error() == Reject::hospital_busy) {
    return analyses_.run(policy.patient, RecordAnalyses::patience, [this, call, policy, has_terms](bool has_succeeded) {
      return has_succeeded ? tell_held_back(call, policy, has_terms) : context_.refuse(call, Reject::hospital_busy);
    });
  }
  if (!found) return context_.refuse(call, found.error());
  if (!has_terms) found->terms = roles::terms_of(step, policy)->terms;
  context_.commit(call, step, roles::response_with(*std::move(found)));
}

Checked<void> RecordConsents::on(const RecordCall& call, const roles::KeepTeamGrant& ask) {
  using Opened = Checked<std::optional<std::pair<Policy, roles::StatedName>>>;
  if (ask.grant) TRY_VOID(take_room(call));
  context_.work(
      [this, call, sealed = ask.grant](RecordContext::Worker& /*own*/) -> Opened {
        if (!sealed) return std::nullopt;
        TRY(const auto content, roles::open_team_grant(context_.keys().sealing, call.caller, context_.self(), *sealed));
        return std::pair(content.grant.grant.policy, content.patient);
      },
      [this, call, ask](const Opened& opened) {
        if (!opened) return context_.refuse(call, opened.error());
        roles::WriteSet step = context_.step();
        for (const Bytes32& revoked : ask.revoked.items) roles::drop_team_grant(step, call.caller, revoked);
        const auto kept =
            *opened ? roles::keep_team_grant(step, (*opened)->first, *ask.grant, context_.now(), (*opened)->second) : Checked<void>();
        if (!kept) return context_.refuse(call, kept.error());
        context_.commit(call, step, roles::response_with(roles::team_grants_of(step, call.caller, context_.now())));
      });
  return {};
}

Checked<void> RecordConsents::on(const RecordCall& call, const roles::AskTeamGrants& ask) {
  TRY(const HospitalView view, staff_view(call, ask.licence.licence));
  TRY(const roles::Party reader, context_.party_of(call.caller));
  const roles::WriteSet step = context_.step();
  roles::TeamGrants found;
  const bool has_any = !roles::team_grants_of(step, ask.patient, view.now).items.empty();
  if (const auto link = has_any ? context_.visit_of(ask.patient).value_or(nullptr) : nullptr) {
    found = roles::team_grants_for(step, ask, view.now);
    found.card = link->card;
  }
  roles::PolicyHashes revoked = ask.known;
  std::erase_if(revoked.items, [&](const Bytes32& policy) { return !roles::is_revoked(step, {ask.patient, policy}); });
  if (!revoked.items.empty()) found.revoked.value = std::move(revoked);
  context_.commit_then(call, step,
                       [this, ask, view, reader, all = std::move(found)](Rng& random) mutable -> Checked<roles::RecordResponse> {
                         TRY_VOID(check_standing(context_.ppub(), ask.licence, view.now, view));
                         for (SealedTo& sealed : all.grants.items) {
                           TRY(const auto content, roles::open_team_grant(context_.keys().sealing, ask.patient, context_.self(), sealed));
                           sealed = roles::seal_team_grant(reader, content, random);
                         }
                         return roles::response_with(all);
                       });
  return {};
}

Checked<void> RecordConsents::on(const RecordCall& call, const roles::AskTeamPatients& ask) {
  TRY(const HospitalView view, staff_view(call, ask.licence.licence));
  const roles::WriteSet step = context_.step();
  context_.commit_then(
      call, step,
      [this, ask, view, all = roles::team_patients(step, ask.after, view.now)](Rng& /*random*/) -> Checked<roles::RecordResponse> {
        TRY_VOID(check_standing(context_.ppub(), ask.licence, view.now, view));
        return roles::response_with(all);
      });
  return {};
}

Checked<void> RecordConsents::on(const RecordCall& call, const roles::AskMarks& ask) {
  TRY(const HospitalView view, hospital_view(context_, call.caller, ask.licence.licence));
  const auto link = context_.visit_of(ask.patient).value_or(nullptr);
  if (!link) return reject(Reject::right_unknown);  // as for a patient who is known (R22)
  TRY(const auto marks, roles::marks_for(context_.step(), ask, reader_view(context_, ask.licence.licence), link->agreement.factors()));
  context_.commit_then(call, context_.step(),
                       [this, licence = ask.licence, view, marks](Rng& /*random*/) -> Checked<roles::RecordResponse> {
                         TRY_VOID(check_standing(context_.ppub(), licence, view.now, view));
                         return roles::response_with(marks);
                       });
  return {};
}

Checked<void> RecordConsents::take_room(const RecordCall& call) {
  if (!context_.has_room()) return reject(Reject::disk_full);
  if (!budget_.take(to_string(call.caller), call.size, context_.now())) return reject(Reject::hospital_busy);
  return {};
}

Checked<HospitalView> RecordConsents::staff_view(const RecordCall& call, const Licence& licence) {
  TRY(HospitalView view, hospital_view(context_, call.caller, licence));
  if (licence.hospital != context_.self()) return reject(Reject::team_other);
  TRY_VOID(check_still_licensed(context_, licence));
  return view;
}

void RecordConsents::on(RecordCall call, const roles::RevokeGrant& revocation) {
  if (revocation.patient != call.caller || revocation.hospital != context_.self()) return context_.refuse(call, Reject::caller_other);
  const Bytes about = about_policy(revocation.patient, revocation.policy);
  context_.run_exclusive(std::move(call), about, [this, revocation](RecordCall mine) {
    context_.work([this, visit = mine.link,
                   revocation](RecordContext::Worker& /*own*/) { return roles::verify(context_.ppub(), visit->card.patient, revocation); },
                  [this, mine, revocation](const Checked<void>& verified) {
                    if (!verified) return context_.refuse(mine, verified.error());
                    roles::WriteSet step = context_.step();
                    const bool is_new = !roles::is_revoked(step, {revocation.patient, revocation.policy});
                    if (is_new && !endings_.has_room_for(mine.caller)) return context_.refuse(mine, Reject::hospital_busy);
                    roles::revoke_grant(step, revocation);
                    endings_.acknowledge(mine, step, roles::Done{});
                  });
  });
}

}  // namespace caduceus
