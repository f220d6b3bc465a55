
#include "host/hospital/consent/record_access.h"

#include <iostream>

#include "core/roles/hospital/consent/authorship.h"
#include "core/roles/hospital/consent/catalogues.h"
#include "core/roles/hospital/consent/circumstances.h"
#include "core/roles/hospital/emergency/hospital_backing.h"
#include "core/roles/hospital/records/damaged_records.h"

namespace caduceus {

void open_access(RecordContext& context, const RecordCall& call, SealedTo sealed, std::function<void(roles::AccessRequest)> then) {
  context.work(
      [&context, sealed = std::move(sealed)](RecordContext::Worker& /*own*/) -> Checked<roles::AccessRequest> {
        TRY(const SecretBytes opened, open_sealed(context.keys().sealing, roles::request_use, sealed));
        return decode<roles::AccessRequest>(opened.expose());
      },
      [&context, call, then = std::move(then)](Checked<roles::AccessRequest> request) {
        request ? then(*std::move(request)) : context.refuse(call, request.error());
      });
}

Checked<StandingOnSup> standing_of(RecordContext& context, const Identity& doctor, const Licence& licence) {
  TRY(roles::Party known, context.party_of(doctor));
  TRY(VerificationKey issuer, context.key_of(licence.hospital));
  // A doctor is revoked by his own hospital, so another's licence is none.
  if (known.relay != licence.hospital) return reject(Reject::request_licence);
  return StandingOnSup{std::move(known.key), std::move(issuer), context.chains().sup().is_revoked(licence.hospital, doctor)};
}

Checked<HospitalView> hospital_view(RecordContext& context, const Identity& caller, const Licence& licence) {
  if (licence.doctor != caller) return reject(Reject::caller_other);
  TRY(StandingOnSup doctor, standing_of(context, caller, licence));
  return HospitalView{context.now(), context.chains().heights().sup_time, std::move(doctor.key), std::move(doctor.issuer),
                      doctor.is_revoked};
}

Checked<EmergencyView> emergency_view(RecordContext& context, const Identity& caller, const EmergencyRequest& request) {
  if (request.licence.licence.doctor != caller) return reject(Reject::caller_other);
  TRY(StandingOnSup doctor, standing_of(context, caller, request.licence.licence));
  return EmergencyView{context.now(),
                       context.chains().heights().sup_time,
                       context.chains().sup().emergency_request(request.htxu),
                       std::move(doctor.key),
                       std::move(doctor.issuer),
                       doctor.is_revoked};
}

Checked<void> check_still_licensed(RecordContext& context, const Licence& licence) {
  const Time now = context.now();
  if (!context.is_sup_current()) return reject(Reject::sup_behind);
  if (now >= licence.expires) return reject(Reject::licence_expired);
  if (context.chains().sup().is_revoked(licence.hospital, licence.doctor)) return reject(Reject::doctor_revoked);
  return {};
}

Checked<void> check_still_in_time(RecordContext& context, const Licence& licence, Time committed) {
  if (distance(context.now(), committed) > emergency_life) return reject(Reject::emergency_expired);
  return check_still_licensed(context, licence);
}

bool is_present_link(RecordContext& context, const roles::Visit& link) {
  const auto present = context.visit_of(link.card.patient.identity);
  return present && (*present)->agreement.reply() == link.agreement.reply();
}

void find_keyslots(RecordContext& context, const Identity& patient, std::function<void(std::vector<Bytes32>)> then) {
  const auto known = context.step().get(roles::med_accounts, patient);
  if (known) return then(context.chains().keyslots_of(*known));
  // Her visit was kept by release 0.1.0, which kept no account.
  context.work([&context, patient](RecordContext::Worker& /*own*/) { return context.chains().account_of(context.net(), patient); },
               [&context, patient, then = std::move(then)](const Identity& account) {
                 roles::WriteSet step = context.step();
                 step.put(roles::med_accounts, patient, account);
                 context.write(step, [] {});
                 then(context.chains().keyslots_of(account));
               });
}

void warn_of_many_patients(RecordContext& context, const roles::WriteSet& step, const Identity& doctor) {
  const auto is_alarming = [&, now = context.now()](const roles::WriteSet& tables) {
    return roles::count_patients_read(tables, doctor, now) >= roles::alarming_backings;
  };
  if (!is_alarming(step) || is_alarming(context.step())) return;
  std::clog << "ALARM: " << to_string(doctor) << " has read the records of " << roles::alarming_backings
            << " patients here in emergencies today: check them with caduceus hospital emergencies\n";
}

Bytes about_emergency(const TransactionHash& htxu) { return encode(std::pair(Byte{5}, htxu)); }

ConsentedAccess::ConsentedAccess(RecordContext& context, GrantRequest request, HospitalView view, std::shared_ptr<const roles::Visit> visit,
                                 roles::VerifiedLicences& licences)
    : RecordAccess(context),
      request_(std::move(request)),
      view_(std::move(view)),
      visit_(std::move(visit)),
      licences_(licences),
      read_(roles::prepare_sharing(context.step(), request_)),
      coverage_(roles::check_in_force(context.step(), request_.policy, view_.now)) {
  if (coverage_) coverage_ = roles::check_covered(context.step(), request_.policy, request_.records.items);
  if (auto open = roles::terms_of(context.step(), request_.policy)) {
    circumstances_ = roles::circumstances_of(context.step(), request_.policy, *open, request_.records.items);
    terms_ = std::move(open->terms);
  }
}

Checked<void> ConsentedAccess::check(Rng& random) {
  const Bytes32 id = request_hash(request_);
  context_.answer_masks().unmask(read_.memory, id, request_.time);
  TRY(accepted_, AcceptedRequest::check(context_.ppub(), context_.self(), visit_->agreement, request_, view_, read_.memory, random,
                                        terms_ ? &*terms_ : nullptr, circumstances_));
  TRY_VOID(coverage_);
  TRY_VOID(roles::check_any_is_here(read_.records));
  kept_ = accepted_->to_persist().copy();
  context_.answer_masks().mask(kept_, id, request_.time);
  return {};
}

Checked<std::optional<roles::LogEntry>> ConsentedAccess::record(roles::WriteSet& step, Time now) {
  if (!view_.licence_is_verified) licences_.add(view_.licence_issuer, request_.licence, view_.now);
  if (terms_ && kept_.used != read_.memory.used) {
    // The agent asks again without a damaged record, whose use is then left for after the repair.
    for (const auto& [htxm, held] : read_.records) {
      const bool is_wasted = held.is_erased && !terms_->positions_spent({&held.place, 1}).empty();
      if (is_wasted && step.get(roles::damaged_records, {request_.policy.patient, htxm})) return reject(Reject::record_damaged);
    }
    TRY_VOID(roles::spend_uses(step, request_.policy, *terms_, request_.records.items));
  }
  return roles::record_sharing(step, request_, read_.memory, kept_, now);
}

EmergencyAccess::EmergencyAccess(RecordContext& context, EmergencyRequest request, EmergencyView view, roles::EmergencyRead read)
    : RecordAccess(context), request_(std::move(request)), view_(std::move(view)), read_(std::move(read)) {}

Checked<void> EmergencyAccess::check(Rng& random) {
  const Bytes32 id = request_hash(request_);
  context_.answer_masks().unmask(read_.memory, id, request_.time);
  TRY(const auto tokens, roles::find_tokens(read_, *view_.committed));
  std::vector<const SecretKey*> pointers;
  pointers.reserve(tokens.size());
  for (const auto& token : tokens) pointers.push_back(token ? &*token : nullptr);
  TRY(accepted_, AcceptedEmergency::check(context_.ppub(), context_.keys().keys, request_, pointers, view_, read_.memory, random,
                                          read_.handed ? &*read_.handed : nullptr));
  kept_ = accepted_->to_persist().copy();
  context_.answer_masks().mask(kept_, id, request_.time);
  return {};
}

Checked<std::optional<roles::LogEntry>> EmergencyAccess::record(roles::WriteSet& step, Time now) {
  auto entry = roles::record_emergency(step, request_, read_.memory, kept_, now);
  warn_of_many_patients(context_, step, request_.licence.licence.doctor);
  return entry;
}

Checked<Answer> EmergencyAccess::answer(std::span<const RecordBody* const> bodies) const {
  if (request_.kind == EmergencyKind::open) return accepted_->answer_keyslot(encode(*read_.keyslot));
  return RecordAccess::answer(bodies);
}

AuthorAccess::AuthorAccess(RecordContext& context, roles::AuthorRequest request, HospitalView view)
    : RecordAccess(context),
      request_(std::move(request)),
      view_(std::move(view)),
      records_(roles::authored_records(context.step(), request_)) {}

Checked<void> AuthorAccess::check(Rng& random) {
  TRY(keys_, roles::accept_author_request(context_.ppub(), context_.self(), request_, view_, random));
  if (!records_) return reject(records_.error());
  return {};
}

// The entry is in no message, since earlier wallets could not read it.
Checked<std::optional<roles::LogEntry>> AuthorAccess::record(roles::WriteSet& step, Time now) {
  roles::record_author_read(step, request_, now);
  return std::nullopt;
}

void ConsentBatches::add(Request request) {
  waiting_.push_back(std::move(request));
  if (std::exchange(is_gathering_, true)) return;
  // Jobs begin in their order: this empty one comes back when a worker has time.
  context_.work([](RecordContext::Worker& /*own*/) { return true; },
                [this](bool /*is_done*/) {
                  is_gathering_ = false;
                  check_waiting();
                });
  check_waiting();
}

void ConsentBatches::check_waiting() {
  const std::size_t size = std::min(most_in_batch, (waiting_.size() + context_.workers() - 1) / context_.workers());
  std::vector<Request> batch;
  for (Request& one : std::exchange(waiting_, {})) {
    batch.push_back(std::move(one));
    if (batch.size() == size) check(std::exchange(batch, {}));
  }
  if (!batch.empty()) check(std::move(batch));
}

void ConsentBatches::check(std::vector<Request> requests) {
  const auto batch = std::make_shared<const std::vector<Request>>(std::move(requests));
  context_.work(
      [batch](RecordContext::Worker& own) {
        std::vector<ConsentClaim> claims;
        for (const Request& one : *batch) claims.push_back(one.claim);
        const bool are_verified = claims.size() > 1 && are_consented(claims, own.random);
        std::vector<Checked<void>> found;
        for (const Request& one : *batch) found.push_back(one.check(are_verified, own.random));
        return found;
      },
      [batch](const std::vector<Checked<void>>& found) {
        for (std::size_t i = 0; i < found.size(); ++i) (*batch)[i].then(found[i]);
      });
}

}  // namespace caduceus
