#include "host/records/record_consents.h"

#include "core/clinical/original.h"
#include "core/crypto/aead.h"
#include "core/roles/hospital/authorship.h"
#include "core/roles/hospital/coverage.h"
#include "core/roles/hospital/emergency_review.h"
#include "core/roles/hospital/handed_reads.h"
#include "core/roles/hospital/hidden_records.h"
#include "core/roles/hospital/hospital_feeds.h"
#include "core/roles/hospital/hospital_sharing.h"
#include "core/roles/hospital/number_table.h"
#include "core/roles/hospital/opaque_log.h"
#include "core/roles/hospital/record_mail.h"
#include "core/roles/hospital/record_release.h"
#include "core/roles/hospital/staff_log.h"
#include "core/roles/hospital/team_grants.h"
#include "host/formats/current_reading.h"
#include "host/records/record_access.h"
#include "host/records/record_orders.h"
#include "host/records/record_pages.h"

namespace caduceus {

void RecordConsents::on(const RecordCall& call, roles::AskConsent ask) {
  context_.work([bytes = std::move(ask.question.value)](RecordContext::Worker& /*own*/) { return decode<roles::ConsentQuestion>(bytes); },
                [this, call](const Checked<roles::ConsentQuestion>& question) {
                  if (!question) return context_.refuse(call, question.error());
                  const Checked<void> served = std::visit([&](const auto& one) { return this->serve(call, one); }, *question);
                  if (!served) context_.refuse(call, served.error());
                });
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskHeldBack& ask) {
  TRY(const auto link, link_of_caller(call));
  if (ask.policy.patient != call.caller || ask.policy.hospital != context_.self()) return reject(Reject::caller_other);
  roles::WriteSet step = context_.step();
  if (ask.terms && !roles::terms_of(step, ask.policy)) {
    TRY_VOID(roles::check_in_force(step, ask.policy, context_.now()));
    TRY(const roles::OpenTerms open, roles::open_terms(ask.policy, *ask.terms, link->agreement.keys()));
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
  answer(call, step, [held = *std::move(found)](Rng& /*random*/) { return encode(held); });
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskAuthorReads& ask) {
  TRY_VOID(link_of_caller(call));
  answer(call, context_.step(), [this, entries = roles::author_reads_of(context_.step(), call.caller, ask)](Rng& random) {
    roles::AuthorReads reads{{}, entries.size() <= roles::AuthorReads::most};
    for (const roles::LogEntry& entry : std::span(entries).first(std::min(entries.size(), roles::AuthorReads::most)))
      reads.entries.items.push_back(roles::sign_entry(context_.ppub(), context_.keys().keys.signing, entry, random));
    return encode(reads);
  });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskStaffActivity& ask) {
  TRY_VOID(link_of_caller(call));
  settle_orders(context_, call.caller);
  roles::WriteSet step = context_.step();
  if (!ask.object_to.value.empty()) {
    const roles::OrderId order = decode<roles::OrderId>(from_hex(ask.object_to.value).value_or(Bytes())).value_or(0);
    TRY_VOID(roles::object_to_order(step, call.caller, order, context_.now()));
  }
  answer(call, step, [found = roles::staff_activity_of(step, call.caller, ask)](Rng& /*random*/) { return encode(found); });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::SetCaseNumber& ask) {
  TRY_VOID(context_.check_own_doctor(call.caller));
  const auto emergency = context_.chains().sup().emergency(ask.htxu);
  if (!emergency || emergency->terms.doctor != call.caller) return reject(Reject::request_unknown);
  if (!ask.number.value.empty()) TRY_VOID(take_room(call));
  roles::WriteSet step = context_.step();
  const roles::CaseNumber number = roles::set_case_number(step, call.caller, ask, context_.now());
  if (!step.writes().empty()) {
    roles::prepare_number_table(step, context_.random());
    roles::next_number_revision(step, context_.now());  // Open consoles redraw when a revision rises.
  }
  answer(call, step, [number](Rng& /*random*/) { return encode(number); });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::KeepTeamGrant& ask) {
  using Opened = Checked<std::optional<std::pair<Policy, roles::StatedName>>>;
  TRY_VOID(link_of_caller(call));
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
        answer(call, step, [held = roles::team_grants_of(step, call.caller, context_.now())](Rng& /*random*/) { return encode(held); });
      });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskTeamGrants& ask) {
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
  answer(call, step, [this, ask, view, reader, all = std::move(found)](Rng& random) mutable -> Checked<Bytes> {
    TRY_VOID(check_standing(context_.ppub(), ask.licence, view.now, view));
    for (SealedTo& sealed : all.grants.items) {
      TRY(const auto content, roles::open_team_grant(context_.keys().sealing, ask.patient, context_.self(), sealed));
      sealed = roles::seal_team_grant(reader, content, random);
    }
    return encode(all);
  });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskTeamPatients& ask) {
  TRY(const HospitalView view, staff_view(call, ask.licence.licence));
  const roles::WriteSet step = context_.step();
  answer(call, step, [this, ask, view, all = roles::team_patients(step, ask.after, view.now)](Rng& /*random*/) -> Checked<Bytes> {
    TRY_VOID(check_standing(context_.ppub(), ask.licence, view.now, view));
    return encode(all);
  });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskMarks& ask) {
  TRY(const HospitalView view, hospital_view(context_, call.caller, ask.licence.licence));
  const auto link = context_.visit_of(ask.patient).value_or(nullptr);
  if (!link) return reject(Reject::right_unknown);  // as for a patient who is known (R22)
  TRY(const auto marks, roles::marks_for(context_.step(), ask, reader_view(context_, ask.licence.licence), link->agreement.factors()));
  answer(call, context_.step(), [this, licence = ask.licence, view, marks](Rng& /*random*/) -> Checked<Bytes> {
    TRY_VOID(check_standing(context_.ppub(), licence, view.now, view));
    return encode(marks);
  });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskOwnOrder& ask) {
  TRY_VOID(link_of_caller(call));
  const auto give = [this, call, ask](bool /*is_analysed*/) {
    roles::WriteSet step = context_.step();
    roles::set_loads_pages(step, call.caller, true);
    roles::OwnOrder ranked = ranked_own_records(step, context_.self(), call.caller, ask);
    ranked.condition = {!context_.journal().outlives_disk(), roles::feed_silence(step, context_.now())};
    answer(call, step, [order = std::move(ranked)](Rng& /*random*/) { return encode(order); });
  };
  roles::holds_await_analysis(context_.step(), call.caller) ? analyses_.run(call.caller, RecordAnalyses::patience, give) : give(true);
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskHolds& ask) {
  TRY_VOID(context_.check_own_doctor(call.caller));
  answer(call, context_.step(), [all = roles::list_holds(context_.step(), call.caller, ask)](Rng& /*random*/) { return encode(all); });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::ReleaseHold& ask) {
  TRY_VOID(context_.check_own_doctor(call.caller));
  roles::WriteSet step = context_.step();
  TRY(const roles::HoldMark left, roles::release_hold(step, call.caller, ask, context_.now()));
  answer(call, step, [left](Rng& /*random*/) { return encode(left); });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskOpaqueLog& ask) {
  TRY_VOID(link_of_caller(call));
  answer(call, context_.step(), [this, page = roles::opaque_log_of(context_.step(), call.caller, ask)](Rng& random) {
    return encode(roles::sign_opaque_log(context_.ppub(), context_.keys().keys.signing, page, random));
  });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskOwnPage& ask) {
  TRY(const auto link, link_of_caller(call));
  roles::WriteSet step = context_.step();
  const auto records = std::make_shared<std::vector<PagedRecord>>(plan_own_page(step, call.caller, ask, context_.now()));
  answer(call, step, [this, link, records, nonce = ask.nonce](Rng& random) {
    const SecretKey key = roles::own_record_key(link->agreement.keys(), {catalogue_place, nonce});
    return seal(key, as_bytes(roles::OwnPage::associated), encode_secret(read_own_page(context_, *records)).expose(), random);
  });
  return {};
}

Checked<void> RecordConsents::serve(const RecordCall& call, const roles::AskReading& ask) {
  using roles::SealedReading;
  TRY(const auto link, link_of_caller(call));
  roles::WriteSet step = context_.step();
  TRY(const auto record, roles::record_for_wallet(step, call.caller, ask.place));
  if (record.second.size > SealedReading::most_text) return reject(Reject::too_long);
  if (!reading_budget_.take(to_string(call.caller), record.second.size, context_.now())) return reject(Reject::hospital_busy);
  roles::AccessLog(step).add(call.caller, roles::SentToPatient{{record.first, ask.place}}, context_.now());
  answer(call, step, [this, link, ask, htxm = record.first, body = record.second.body](Rng& random) -> Checked<Bytes> {
    TRY(const RecordBody whole, context_.read_whole(body, htxm, {}));
    const std::string_view stored = as_text(whole.emr.expose());
    const std::string text = formats::current_reading(std::string(stored));
    SealedReading reading{clinical::derivation_version};
    if (text != stored && text.size() <= SealedReading::most_text) {
      const SecretKey key = roles::own_record_key(link->agreement.keys(), {ask.place, ask.nonce});
      reading.sealed.value = seal(key, as_bytes(SealedReading::associated), as_bytes(text), random);
    }
    return encode(reading);
  });
  return {};
}

Checked<std::shared_ptr<const roles::Visit>> RecordConsents::link_of_caller(const RecordCall& call) {
  if (call.caller.role != Role::patient) return reject(Reject::caller_other);
  return context_.visit_of(call.caller);
}

Checked<void> RecordConsents::take_room(const RecordCall& call) {
  if (!has_room_() || !budget_.take(to_string(call.caller), call.size, context_.now())) return reject(Reject::hospital_busy);
  return {};
}

Checked<HospitalView> RecordConsents::staff_view(const RecordCall& call, const Licence& licence) {
  TRY(HospitalView view, hospital_view(context_, call.caller, licence));
  if (licence.hospital != context_.self()) return reject(Reject::team_other);
  TRY_VOID(check_still_licensed(context_, licence));
  return view;
}

void RecordConsents::answer(const RecordCall& call, const roles::WriteSet& step, std::function<Checked<Bytes>(Rng&)> make) {
  context_.write(step, [this, call, waiting = std::move(make)]() mutable {
    context_.work([compute = std::move(waiting)](RecordContext::Worker& own) { return compute(own.random); },
                  [this, call](Checked<Bytes> made) {
                    return made ? context_.answer(call, roles::EncodedAnswer{{*std::move(made)}}) : context_.refuse(call, made.error());
                  });
  });
}

}  // namespace caduceus
