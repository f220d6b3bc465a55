#include "host/hospital/consent/record_answers.h"

#include "core/roles/hospital/consent/catalogues.h"
#include "core/roles/hospital/emergency/handed_reads.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/state/bars.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "host/hospital/consent/record_access.h"
#include "host/hospital/patients/record_visits.h"
#include "host/runtime/stored_value.h"

namespace caduceus {
namespace {

constexpr std::chrono::minutes forget_every{1};

}  // namespace

void RecordAnswers::start() {
  streams_.forget_old();
  context_.work(
      [this](RecordContext::Worker& /*own*/) {
        context_.answer_masks().destroy_old(context_.now());
        return true;
      },
      [this](bool /*is_done*/) { context_.after(forget_every, [this] { start(); }); });
}

void RecordAnswers::on(const RecordCall& call, roles::AskRecords ask) {
  open_access(context_, call, std::move(ask.request), [this, call](roles::AccessRequest request) { serve(call, std::move(request)); });
}

void RecordAnswers::serve(RecordCall call, roles::AccessRequest request) {
  // A read outside an emergency must not vanish from the audit log unnoticed.
  const auto is_kept = std::holds_alternative<GrantRequest>(request) ? context_.require(call, Durability::declared) : Checked<void>();
  if (!is_kept) return context_.refuse(call, is_kept.error());
  // Whose licence it is, the certificate on this connection says as well: nobody uses another's request.
  if (roles::doctor_of(request) != call.caller) return context_.refuse(call, Reject::caller_other);
  if (auto* consented = std::get_if<GrantRequest>(&request)) {
    const Bytes about = about_policy(consented->policy.patient, policy_hash(consented->policy));
    context_.run_exclusive(std::move(call), about,
                           [this, one = std::move(*consented)](RecordCall mine) mutable { consent(mine, std::move(one)); });
  } else {
    auto& one = std::get<EmergencyRequest>(request);
    const Bytes about = about_emergency(one.htxu);
    context_.run_exclusive(std::move(call), about,
                           [this, one = std::move(one)](RecordCall mine) mutable { emergency(mine, std::move(one)); });
  }
}

void RecordAnswers::consent(const RecordCall& call, GrantRequest request) {
  auto seen = hospital_view(context_, call.caller, request.licence.licence);
  if (!seen) return context_.refuse(call, seen.error());
  HospitalView view = *std::move(seen);
  view.licence_is_verified = licences_.contains(view.licence_issuer, request.licence);
  auto visit = context_.visit_of(request.policy.patient);
  if (!visit) {
    // A request about somebody unknown goes the way of a forged one (R22).
    return consents_.add({ConsentClaim::of(G1::generator(), request),
                          [this, request, view](bool /*is_claim_verified*/, Rng& /*random*/) -> Checked<void> {
                            return reject(AcceptedRequest::refuse_unknown(context_.ppub(), context_.self(), request, view));
                          },
                          [this, call](const Checked<void>& refused) { context_.refuse(call, refused.error()); }});
  }
  const auto claim = ConsentClaim::of((*visit)->agreement.t1(), request);
  auto still = still_granted(request);
  auto access = std::make_unique<ConsentedAccess>(context_, std::move(request), std::move(view), *std::move(visit), licences_);
  ConsentedAccess& consented = *access;
  const auto asked = std::make_shared<Asked>(Asked{std::move(access), std::move(still)});
  consents_.add({claim,
                 [this, asked, &consented](bool is_claim_verified, Rng& random) {
                   if (is_claim_verified) consented.consent_was_verified();
                   return check(*asked, random);
                 },
                 [this, call, asked](const Checked<void>& allowed) { decide(call, asked, allowed); }});
}

void RecordAnswers::emergency(const RecordCall& call, EmergencyRequest request) {
  auto seen = emergency_view(context_, call.caller, request);
  if (!seen) return context_.refuse(call, seen.error());
  EmergencyView view = *std::move(seen);
  auto prepared = roles::prepare_emergency(context_.step(), context_.self(), request, view);
  if (!prepared) return context_.refuse(call, prepared.error());
  auto still = still_in_time(request, view.committed->committed);
  const Identity patient = request.scope.patient;
  const bool has_tokens = request.kind == EmergencyKind::read;
  if (has_tokens && context_.step().get(roles::ended_agreements, patient)) return context_.refuse(call, Reject::record_unknown);
  const auto read = std::make_shared<roles::EmergencyRead>(*std::move(prepared));
  const auto go_on = [this, call, read, still, request = std::move(request), view = std::move(view)](std::vector<Bytes32> keyslots) {
    read->forms.keyslots = std::move(keyslots);
    const auto link = request.kind == EmergencyKind::read ? context_.visit_of(request.scope.patient).value_or(nullptr) : nullptr;
    const roles::ReaderView reader = reader_view(context_, request.licence.licence);
    auto handed = link ? roles::handed_token(context_.step(), request, reader, link->agreement.factors()) : std::nullopt;
    if (handed) read->handed = std::move(handed->token);
    if (link) read->list_factor = catalogue_factor(link->agreement.factors());
    // A report also ends an answer that is under way.
    const auto lasts = [this, still, owner = request.scope.patient, licence = request.licence.licence,
                        committed = view.committed->committed,
                        right = handed ? std::optional(handed->right) : std::nullopt]() -> Checked<void> {
      TRY_VOID(roles::check_bars(context_.step(), owner, licence.doctor, committed));
      if (right) TRY_VOID(roles::right_in_force(context_.step(), *right, reader_view(context_, licence)));
      return still();
    };
    check_and_decide(call, {std::make_unique<EmergencyAccess>(context_, request, view, std::move(*read)), lasts});
  };
  return has_tokens ? find_keyslots(context_, patient, go_on) : go_on({});
}

void RecordAnswers::on(const RecordCall& call, roles::AskAuthored ask) {
  context_.work([this, sealed = std::move(ask.request)](
                    RecordContext::Worker& /*own*/) { return roles::open_author_request(context_.keys().sealing, sealed); },
                [this, call](Checked<roles::AuthorRequest> request) {
                  return request ? authorship(call, *std::move(request)) : context_.refuse(call, request.error());
                });
}

void RecordAnswers::authorship(const RecordCall& call, roles::AuthorRequest request) {
  auto view = hospital_view(context_, call.caller, request.licence.licence);
  if (!view) return context_.refuse(call, view.error());
  const auto still = [this, licence = request.licence.licence] { return check_still_licensed(context_, licence); };
  check_and_decide(call, {std::make_unique<AuthorAccess>(context_, std::move(request), *std::move(view)), still});
}

void RecordAnswers::check_and_decide(const RecordCall& call, Asked unchecked) {
  const auto asked = std::make_shared<Asked>(std::move(unchecked));
  context_.work([this, asked](RecordContext::Worker& own) { return check(*asked, own.random); },
                [this, call, asked](const Checked<void>& allowed) { decide(call, asked, allowed); });
}

Checked<void> RecordAnswers::check(Asked& asked, Rng& random) const {
  TRY_VOID(asked.access->check(random));
  return read_ahead(asked);
}

void RecordAnswers::decide(const RecordCall& call, const std::shared_ptr<Asked>& asked, const Checked<void>& allowed) {
  if (!allowed) return context_.refuse(call, allowed.error());
  // Reading may have taken a while.
  if (const auto still = asked->still(); !still) return context_.refuse(call, still.error());
  if (!is_short(*asked)) {
    asked->place = streams_.reserve(call.caller);
    if (!asked->place) return context_.refuse(call, Reject::hospital_busy);
  }
  roles::WriteSet step = context_.step();
  auto recorded = asked->access->record(step, context_.now());
  if (!recorded) return context_.refuse(call, recorded.error());
  context_.write(step, [this, call, asked, entry = *std::move(recorded)]() mutable {
    asked->access->persisted();
    if (entry) letters_.send(*std::move(entry));
    give(call, asked);
  });
}

void RecordAnswers::give(const RecordCall& call, const std::shared_ptr<Asked>& asked) {
  if (is_short(*asked)) {
    context_.work(
        [this, asked](RecordContext::Worker& /*own*/) -> Checked<Answer> {
          if (!asked->bodies) TRY_VOID(read(*asked));
          std::vector<const RecordBody*> bodies;
          for (const auto& body : *asked->bodies) bodies.push_back(body ? &*body : nullptr);
          return asked->access->answer(bodies);
        },
        [this, call, asked](const Checked<Answer>& answer) {
          if (!answer) return context_.refuse(call, answer.error());
          if (const auto still = asked->still(); !still) return context_.refuse(call, still.error());
          context_.answer(call, *answer);
        });
    return;
  }
  using Streamed = std::vector<std::optional<StreamedBody>>;
  context_.work(
      [asked](RecordContext::Worker& /*own*/) -> Checked<Streamed> {
        Streamed bodies;
        for (const auto& [htxm, record] : asked->access->records()) {
          const std::size_t i = bodies.size();
          bodies.emplace_back();
          if (record.is_erased) continue;
          TRY(SecretKey key, asked->access->record_key(i));
          bodies.back() = StreamedBody{std::move(key), record.body, htxm, record.proof};
        }
        return bodies;
      },
      [this, call, asked](Checked<Streamed> bodies) {
        if (!bodies) return context_.refuse(call, bodies.error());
        streams_.begin(call, std::move(asked->place), asked->access->t_a(), *std::move(bodies), asked->still);
      });
}

std::uint64_t RecordAnswers::size_of(const roles::RecordsAsked& records) {
  std::uint64_t bytes = 0;
  for (const auto& [htxm, record] : records) {
    if (!record.is_erased) bytes += record.size + record.size / 4096 + record.proof.value.size() + 256;
  }
  return bytes;
}

Checked<void> RecordAnswers::read(Asked& asked) const {
  roles::RecordsAsked& records = asked.access->records();
  std::vector<std::optional<RecordBody>> bodies(records.size());
  for (std::size_t i = 0; i < records.size(); ++i) {
    auto& [htxm, record] = records[i];
    if (record.is_erased) continue;
    auto body = context_.read_whole(record.body, htxm, record.proof);
    if (!body && body.error() == Reject::hospital_busy) return reject(body.error());
    record.is_erased = !body;  // meanwhile, or it is damaged
    if (body) bodies[i] = *std::move(body);
  }
  asked.bodies = std::move(bodies);
  return records.empty() ? Checked<void>() : roles::check_any_is_here(records);
}

Checked<void> RecordAnswers::read_ahead(Asked& asked) const {
  roles::RecordsAsked& records = asked.access->records();
  if (size_of(records) <= most_ahead) return read(asked);
  for (auto& [htxm, record] : records) {
    if (record.is_erased) continue;
    const auto reader = or_busy(context_.records().read(record.body, htxm));
    if (!reader && reader.error() == Reject::hospital_busy) return reject(reader.error());
    record.is_erased = !reader || !*reader;
  }
  return roles::check_any_is_here(records);
}

// ConsentedAccess checks the coverage as it is now, so only a later change needs another check.
RecordStreams::AccessCheck RecordAnswers::still_granted(const GrantRequest& request) const {
  return [this, policy = request.policy, records = request.records, licence = request.licence.licence,
          checked = context_.step().get(roles::file_versions, request.policy.patient).value_or(0)]() mutable -> Checked<void> {
    TRY_VOID(roles::check_in_force(context_.step(), policy, context_.now()));
    const std::uint64_t version = context_.step().get(roles::file_versions, policy.patient).value_or(0);
    if (version != checked) TRY_VOID(roles::check_covered(context_.step(), policy, records.items));
    checked = version;
    return check_still_licensed(context_, licence);
  };
}

RecordStreams::AccessCheck RecordAnswers::still_in_time(const EmergencyRequest& request, Time committed) const {
  return [this, committed, licence = request.licence.licence] { return check_still_in_time(context_, licence, committed); };
}

}  // namespace caduceus
