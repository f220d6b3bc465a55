#include "core/roles/doctor/records/doctor_referrals.h"

#include "core/roles/consent_request.h"
#include "core/roles/doctor/records/case_handover.h"
#include "core/roles/doctor/records/patient_names.h"

namespace caduceus::roles {

Checked<void> pass_on(WriteSet& step, const DoctorSelf& self, const Card& card, const Party& colleague, ScopedQuestion request, Time now,
                      Rng& rng) {
  const Identity &patient = card.patient.identity, &to = colleague.key.identity;
  if (to.role != Role::doctor || to == self.identity()) return reject(Reject::letter_parties);
  TRY_VOID(meet(step, self, card));
  const Bytes statement = referral_statement(patient, to, now, request);
  request.referrer = Referrer{self.identity(), now, sign(self.ppub, self.keys.signing, referral_purpose, statement, rng)};
  const auto known_name = shown_name(step, patient);
  send_letter(step, self, colleague, Referral{card, {known_name ? *known_name : ""}, request}, now, rng);
  step.put(sent_referrals, request.question.id, SentReferral{patient, colleague, request, false});
  return {};
}

Checked<void> receive_from_colleague(WriteSet& step, const DoctorSelf& self, const Letter& letter) {
  if (letter.from.role != Role::doctor) return reject(Reject::letter_kind);
  if (std::holds_alternative<Referral>(letter.content) || is_of_handover(letter)) {
    step.put(unchecked_referrals, sha256(encode(letter)), letter);
    return {};
  }
  const auto* const taken = std::get_if<ReferralTaken>(&letter.content);
  if (taken == nullptr) return reject(Reject::letter_kind);
  auto sent = step.get(sent_referrals, taken->question);
  if (!sent) return take_handover_receipt(step, self, letter);
  TRY_VOID(verify(self.ppub, sent->colleague.key, letter));
  sent->is_taken = true;
  step.put(sent_referrals, taken->question, *sent);
  return {};
}

Checked<void> take_referral(WriteSet& step, const DoctorSelf& self, const Party& from, const Letter& letter, Time now, Rng& rng) {
  const auto& [card, patient_name, request] = std::get<Referral>(letter.content);
  const Identity& patient = card.patient.identity;
  TRY_VOID(verify(self.ppub, from.key, letter));
  TRY_VOID(verify_referrer(self.ppub, from.key, patient, self.identity(), request));
  const auto before = step.get(doctor_questions, request.question.id);
  const bool is_repeat = before && before->patient == patient && before->scoped.value && before->scoped.value->passed_by == letter.from;
  if (is_repeat) return {};
  if (before || request.question.id == QuestionId{}) return reject(Reject::request_unknown);
  TRY_VOID(ask_for_all(step, self, step.get(doctor_patients, patient).value_or(card), request, now, rng));
  if (!patient_name.value.empty() && !shown_name(step, patient)) step.put(patient_labels, patient, {{patient_name.value}, {}, false});
  send_letter(step, self, from, ReferralTaken{request.question.id}, now, rng);
  return {};
}

}  // namespace caduceus::roles
