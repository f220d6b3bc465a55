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
  context_.write(step, [this, call, terms = *terms] {
    context_.work(
        [this, terms](RecordContext::Worker& own) {
          return SupTransaction(sign_terms(context_.net(), terms, context_.keys().keys.aggregate, own.random));
        },
        [this, call, terms](SupTransaction transaction) {
          context_.chains().submit(std::move(transaction), [this, call, terms](const sup::Reply& reply) {
            const auto* committed = std::get_if<sup::Committed>(&reply);
            // A hospital that asks again finds the answer on SUP already.
            const auto there = context_.chains().sup().dispute(terms.dispute);
            if (committed == nullptr && !(there && there->answer)) {
              const auto* refusal = std::get_if<Refusal>(&reply);
              CHECK(refusal != nullptr);
              return context_.answer(call, *refusal);
            }
            roles::WriteSet answered = context_.step();
            roles::dispute_answered(answered, terms.dispute);
            context_.write(answered, [this, call] {
              letters_.send_soon();
              context_.answer(call, roles::Done{});
            });
          });
        });
  });
}

}  // namespace caduceus
