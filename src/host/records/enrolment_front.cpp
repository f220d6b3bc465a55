#include "host/records/enrolment_front.h"

#include "core/roles/newcomer.h"
#include "core/roles/token_name.h"
#include "core/sup/custody_words.h"

namespace caduceus {

struct EnrolmentFront::Enrolling {
  PeerId peer;
  roles::AskNonces ask;
  std::vector<threshold::HolderNumber> liars;
  Time expires;  // the token
  Time until;
  bool has_spoken = false;
  bool is_past_sup = false;  // the holders are asked, or the newcomer has her answer
};

namespace {

constexpr std::chrono::milliseconds look_for_admission_every{20};

// Runs on a worker.
Checked<roles::NewcomerRequest> read_newcomers(Bytes& frame, const G1& ppub) {
  auto request =
      frame.size() > roles::most_newcomer_request ? reject(Reject::too_long) : decode<roles::NewcomerRequest>(ByteView(frame).subspan(1));
  wipe(frame.data(), frame.size());  // there may be a token in it
  if (const auto* const ask = request ? std::get_if<roles::AskKeys>(&*request) : nullptr) TRY_VOID(verify_request(ppub, ask->registration));
  return request;
}

}  // namespace

void EnrolmentFront::on(RecordCall call, roles::AskIssuer request) {
  if (call.caller.role != Role::hospital) return context_.refuse(call, Reject::caller_other);
  context_.work(
      [request = std::move(request)](RecordContext::Worker& /*own*/) { return decode<roles::IssuerRequest>(request.message.value); },
      [this, call = std::move(call)](Checked<roles::IssuerRequest> asked) {
        if (!asked) return context_.refuse(call, asked.error());
        const KeyIssuer::Then then = [this, call](Checked<Bytes> said) {
          if (!said) return context_.refuse(call, said.error());
          context_.answer(call, roles::HolderAnswer{{*std::move(said)}});
        };
        if (auto* const first = std::get_if<roles::AskNonces>(&*asked)) return issuer_.on(call.caller, std::move(*first), then);
        if (auto* const second = std::get_if<roles::AskKeyPart>(&*asked)) return issuer_.on(call.caller, std::move(*second), then);
        if (call.caller != context_.self()) return context_.refuse(call, Reject::caller_other);
        if (const auto* const word = std::get_if<roles::AdmitHospital>(&*asked)) return on(call, *word);
        on(call, std::get<roles::KeepToken>(*asked));
      });
}

void EnrolmentFront::on(const RecordCall& call, const roles::KeepToken& order) {
  const auto may = roles::check_invitable(context_.chains().sup(), context_.self(), order.newcomer);
  if (!may) return context_.refuse(call, may.error());
  if (!issuer_.is_seated(context_.self())) return context_.refuse(call, Reject::seat_unknown);
  context_.work(
      [this, newcomer = order.newcomer](RecordContext::Worker& /*own*/) {
        return newcomer.role == Role::patient ? context_.chains().account_of(context_.net(), newcomer) : context_.self();
      },
      [this, call, order](const Identity& account) {
        roles::WriteSet step = context_.step();
        const Time expires = roles::keep_token(step, order, account, context_.now());
        context_.write(step, [this, call, expires] { context_.answer(call, roles::HolderAnswer{{encode(expires)}}); });
      });
}

void EnrolmentFront::on(const RecordCall& call, const roles::AdmitHospital& order) {
  if (order.hospital.role != Role::hospital) return context_.refuse(call, Reject::transaction_parties);
  context_.chains().speak(encode(sup::CustodyWord(sup::Admit{order.hospital, order.seal})), [this, call](const sup::Reply& reply) {
    if (const auto* const refusal = std::get_if<Refusal>(&reply)) return context_.answer(call, *refusal);
    context_.answer(call, roles::HolderAnswer{{encode(std::get<sup::Committed>(reply))}});
  });
}

void EnrolmentFront::on_frame(PeerId peer, Bytes frame) {
  context_.transport().pause(peer);  // until it has its answer
  if (!networks_.take(context_.transport().network_of(peer), 1, context_.now())) return answer(peer, Refusal::of(Reject::hospital_busy));
  if (!context_.chains().sup().state().get(sup::StateKey::custody())) return answer(peer, Refusal::of(Reject::custody_none));
  context_.work([this, frame = std::move(frame)](RecordContext::Worker& /*own*/) mutable { return read_newcomers(frame, context_.ppub()); },
                [this, peer](Checked<roles::NewcomerRequest> request) {
                  if (!request) return answer(peer, Refusal::of(request.error()));
                  if (const auto* const ask = std::get_if<roles::AskKeys>(&*request)) return on(peer, *ask);
                  answer(peer, roles::IssuingNetwork{context_.net(), context_.genesis().authority});
                });
}

void EnrolmentFront::on(PeerId peer, const roles::AskKeys& ask) {
  const Bytes32 name = token_name(ask.token);
  const auto token = roles::token_for(context_.step(), name, ask.registration.identity);
  if (!token) return answer(peer, Refusal::of(token.error()));
  const threshold::Admission admission = roles::admission_of(ask.registration, token->account);
  // A holder has one session for a subject, so a second request would spoil the first one.
  if (under_way_.contains(admission.subject()) || !tokens_.take(to_hex(name), 1, context_.now())) {
    return answer(peer, Refusal::of(Reject::hospital_busy));
  }
  const auto enrolling = std::make_shared<Enrolling>(
      Enrolling{peer, {ask.round, admission, ask.registration}, ask.liars.items, token->expires, context_.now() + patience});
  under_way_.emplace(admission.subject(), enrolling);
  admit(enrolling);
}

void EnrolmentFront::admit(const Shared& enrolling) {
  Enrolling& one = *enrolling;
  if (one.is_past_sup) return;
  const threshold::Admission& admission = one.ask.admission;
  const auto is_admitted = roles::is_admitted_by(context_.chains().sup(), context_.self(), admission);
  if (!is_admitted) return end(enrolling, Refusal::of(is_admitted.error()));
  if (*is_admitted) {
    one.is_past_sup = true;
    return collector_.collect(one.ask, one.liars, one.until,
                              [this, enrolling](const roles::NewcomerAnswer& said) { end(enrolling, said); });
  }
  // SUP commits nothing while too few hospitals run.
  if (context_.now() >= one.until) return end(enrolling, Refusal::of(Reject::holders_too_few));
  if (!std::exchange(one.has_spoken, true)) {
    if (context_.now() >= one.expires) return end(enrolling, Refusal::of(Reject::token_expired));
    const sup::CustodyWord word = sup::Admit{admission.subject(), admission.seal()};
    context_.chains().speak(encode(word), [this, waiting = std::weak_ptr(enrolling)](const sup::Reply& reply) {
      const auto* const refusal = std::get_if<Refusal>(&reply);
      if (refusal == nullptr) return;
      if (const Shared refused = waiting.lock(); refused && !refused->is_past_sup) end(refused, *refusal);
    });
  }
  context_.after(look_for_admission_every, [this, enrolling] { admit(enrolling); });
}

void EnrolmentFront::end(const Shared& enrolling, const roles::NewcomerAnswer& answer) {
  enrolling->is_past_sup = true;
  under_way_.erase(enrolling->ask.admission.subject());
  this->answer(enrolling->peer, answer);
}

void EnrolmentFront::answer(PeerId peer, const roles::NewcomerAnswer& answer) {
  context_.transport().send(peer, std::make_shared<const Bytes>(encode(answer)));
  context_.transport().resume(peer);
}

}  // namespace caduceus
