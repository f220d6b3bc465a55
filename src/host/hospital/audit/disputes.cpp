#include "host/hospital/audit/disputes.h"

#include "core/roles/hospital/emergency/hospital_backing.h"

namespace caduceus {

void RecordDisputes::on(RecordCall call, const roles::DisputeWords& words) {
  if (call.caller != words.patient || words.reply_to.key.identity != words.patient) return context_.refuse(call, Reject::caller_other);
  if (!context_.chains().sup().dispute(words.dispute)) return context_.refuse(call, Reject::request_unknown);
  // Whose account it is takes a tenth of a second to compute, so a worker does.
  context_.work([this, words](RecordContext::Worker& /*own*/) { return context_.chains().account_of(context_.net(), words.patient); },
                [this, call, words](const Identity& account) {
                  const sup::SupState& sup = context_.chains().sup();
                  const auto dispute = sup.dispute(words.dispute);
                  const auto emergency = dispute ? sup.emergency(dispute->terms.htxu) : std::nullopt;
                  roles::WriteSet step = context_.step();
                  const auto taken = roles::take_dispute(step, context_.self(), words, dispute, emergency, account);
                  if (!taken) return context_.refuse(call, taken.error());
                  context_.commit(call, step, roles::Done{});
                });
}

void RecordDisputes::on(RecordCall call, const roles::AskDisputes& /*ask*/) {
  const auto emergency_of = [this](const TransactionHash& htxu) { return context_.chains().sup().emergency(htxu); };
  context_.answer(call, roles::disputes_in_context(context_.step(), emergency_of));
}

void RecordDisputes::on(RecordCall call, const roles::AnswerDispute& answer) {
  roles::WriteSet step = context_.step();
  const auto terms = roles::answer_dispute(step, context_.self(), answer, context_.now());
  if (!terms) return context_.refuse(call, terms.error());
  const Then reply = [this, call, has_replied = std::make_shared<bool>(false)](bool is_confirmed) {
    if (std::exchange(*has_replied, true)) return;
    is_confirmed ? context_.answer(call, roles::Done{}) : context_.refuse(call, Reject::not_confirmed);
  };
  context_.write(step, [this, reply, terms = *terms] {
    context_.after(patience, [reply] { reply(false); });
    submit(terms, reply);
  });
}

void RecordDisputes::start() {
  will_retry_ = false;
  for (const DisputeAnswerTerms& terms : roles::unconfirmed_answers(context_.step(), context_.self(), context_.now()))
    submit(terms, [](bool /*is_on_sup*/) {});
}

void RecordDisputes::submit(const DisputeAnswerTerms& terms, const Then& then) {
  if (is_on_sup(terms.dispute)) return finish(terms.dispute, then);
  context_.work(
      [this, terms](RecordContext::Worker& own) {
        return SupTransaction(sign_terms(context_.net(), terms, context_.keys().keys.aggregate, own.random));
      },
      [this, dispute = terms.dispute, then](SupTransaction transaction) {
        context_.chains().submit(std::move(transaction), [this, dispute, then](const sup::Reply& /*reply*/) { finish(dispute, then); });
      });
}

void RecordDisputes::finish(const TransactionHash& dispute, const Then& then) {
  if (!is_on_sup(dispute)) {
    if (!std::exchange(will_retry_, true)) context_.after(retry_pause, [this] { start(); });
    return then(false);
  }
  roles::WriteSet step = context_.step();
  roles::dispute_answered(step, dispute);
  context_.write(step, [this, then] {
    letters_.send_soon();
    then(true);
  });
}

bool RecordDisputes::is_on_sup(const TransactionHash& dispute) {
  const auto record = context_.chains().sup().dispute(dispute);
  return record && record->answer;
}

}  // namespace caduceus
