#include "host/records/record_backings.h"

#include <iostream>

#include "core/chain/sup_signing.h"
#include "core/crypto/vault.h"
#include "core/roles/hospital/invitations.h"

namespace caduceus {

void RecordBackings::on(RecordCall call, const roles::BeginBacking& begin) {
  if (const auto own = context_.check_own_doctor(call.caller); !own) return context_.refuse(call, own.error());
  const EmergencyTerms& terms = begin.terms;
  if (terms.doctor != call.caller || terms.hospital != context_.self()) return context_.refuse(call, Reject::caller_other);
  const Licence& licence = begin.licence.licence;
  if (licence.doctor != call.caller) return context_.refuse(call, Reject::request_licence);
  if (roles::was_cancelled_since(context_.step(), call.caller, licence.issued)) return context_.refuse(call, Reject::invitation_cancelled);
  const Time now = context_.now();
  if (distance(now, terms.ts3) > life) return context_.refuse(call, Reject::request_time);
  roles::WriteSet step = context_.step();  // is dropped: only a completed request counts
  if (const auto left = roles::count_backing(step, call.caller, terms.kind, now); !left) return context_.refuse(call, left.error());
  const std::optional<G2> pin_key = roles::pin_key_of(step, call.caller);
  const bool is_required = roles::are_confirmations_required(step);
  context_.work(
      [this, begin, now, pin_key, is_required](RecordContext::Worker& own) -> Checked<OwnNonce> {
        TRY_VOID(verify_licence(context_.ppub(), context_.keys().keys.signing.verification_key(), begin.licence, now));
        TRY_VOID(roles::check_confirmation(pin_key, is_required, hash_of(begin.terms), begin.confirmation.value));
        return OwnNonce::draw(own.random);
      },
      [this, call, begin, now](Checked<OwnNonce> drawn) {
        if (!drawn) return context_.refuse(call, drawn.error());
        std::erase_if(begun_, [&](const auto& one) { return one.second.since + life < now; });
        const TransactionHash htxu = hash_of(begin.terms);
        const auto own = std::ranges::count(begun_, call.caller, [](const auto& one) { return one.second.terms.doctor; });
        const bool is_full = begun_.size() >= most_begun || std::cmp_greater_equal(own, most_of_one);
        if (is_full && !begun_.contains(htxu)) return context_.refuse(call, Reject::hospital_busy);
        const SignatureNonce nonce = drawn->value();
        begun_.insert_or_assign(htxu, Begun{begin.terms, begin.nonce, *std::move(drawn), now});
        context_.answer(call, roles::Backing{nonce});
      });
}

void RecordBackings::on(RecordCall call, const roles::CompleteBacking& complete) {
  // A doctor asks again whose answer was lost on its way.
  if (const auto there = context_.chains().sup().emergency(complete.htxu); there && there->terms.doctor == call.caller) {
    return answer(call, there->committed);
  }
  const auto found = begun_.find(complete.htxu);
  if (found == begun_.end() || found->second.terms.doctor != call.caller) return context_.refuse(call, Reject::backing_unknown);
  roles::WriteSet step = context_.step();
  const auto today = roles::count_backing(step, call.caller, found->second.terms.kind, context_.now());
  if (!today) return context_.refuse(call, today.error());
  if (*today == roles::alarming_backings) {
    std::clog << "ALARM: " << to_string(call.caller) << " has asked for " << *today
              << " emergencies today: check that the doctor made these requests. If not, run caduceus hospital revoke\n";
  }
  Begun begun = std::move(found->second);
  begun_.erase(found);  // A nonce signs once.
  // The count is on disk before the signature exists: a crash gives nobody more requests.
  context_.write(step, [this, call, part = complete.part, begun = std::move(begun)]() mutable { submit(call, std::move(begun), part); });
}

void RecordBackings::submit(const RecordCall& call, Begun begun, const EncodedSum& part) {
  context_.work(
      [this, begun = std::move(begun), part](RecordContext::Worker& own) mutable -> Checked<SupTransaction> {
        EmergencyTransaction transaction{begun.terms, {begun.doctors, begun.own.value()}, {}};
        TRY(const IndividualSignature doctors, part.value());
        TRY(const IndividualSignature ours,
            sign_part(context_.net(), transaction, std::move(begun.own), context_.keys().keys.aggregate, own.random));
        TRY(transaction.sum, sum_parts(std::array{doctors, ours}));
        return SupTransaction(std::move(transaction));
      },
      [this, call](Checked<SupTransaction> transaction) {
        if (!transaction) return context_.refuse(call, transaction.error());
        context_.chains().submit(*std::move(transaction), [this, call](const sup::Reply& reply) { answer(call, reply); });
      });
}

void RecordBackings::answer(const RecordCall& call, const sup::Reply& reply) {
  if (const auto* committed = std::get_if<sup::Committed>(&reply)) return context_.answer(call, *committed);
  const auto* refusal = std::get_if<Refusal>(&reply);
  CHECK(refusal != nullptr);
  context_.answer(call, *refusal);
}

void RecordBackings::on(RecordCall call, const roles::SetPinKey& chosen) {
  if (const auto own = context_.check_own_doctor(call.caller); !own) return context_.refuse(call, own.error());
  context_.work([chosen](RecordContext::Worker& /*own*/) { return verify_possession(chosen.key, chosen.possession); },
                [this, call, key = chosen.key](Checked<void> possessed) {
                  if (!possessed) return context_.refuse(call, possessed.error());
                  roles::WriteSet step = context_.step();
                  const auto kept = roles::keep_pin_key(step, call.caller, key);
                  if (!kept) return context_.refuse(call, kept.error());
                  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
                });
}

void RecordBackings::on(RecordCall call, const roles::ResetPinKey& reset) {
  roles::WriteSet step = context_.step();
  roles::reset_pin_key(step, reset.doctor);
  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
}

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
                  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
                });
}

void RecordDisputes::on(RecordCall call, const roles::AskDisputes& /*ask*/) {
  // Release 0.1.0 reads the disputes alone.
  if (context_.transport().protocol(call.peer) == 1)
    return context_.answer(call, roles::DisputeList{{roles::disputes_of(context_.step())}, {}});
  const auto emergency_of = [this](const TransactionHash& htxu) { return context_.chains().sup().emergency(htxu); };
  context_.answer(call, roles::disputes_in_context(context_.step(), emergency_of));
}

void RecordDisputes::on(RecordCall call, const roles::DisputedRecords& records) {
  roles::WriteSet step = context_.step();
  const auto taken = roles::take_disputed_records(step, call.caller, records);
  if (!taken) return context_.refuse(call, taken.error());
  context_.write(step, [this, call] { context_.answer(call, roles::Done{}); });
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
