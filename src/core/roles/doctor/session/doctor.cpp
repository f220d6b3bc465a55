#include "core/roles/doctor/session/doctor.h"

namespace caduceus::roles {

Checked<void> meet(WriteSet& step, const DoctorSelf& self, const Card& card) {
  TRY_VOID(verify(self.ppub, card));
  const auto known = step.get(doctor_patients, card.patient.identity);
  if (known && known->patient.public_point != card.patient.public_point) return reject(Reject::signature_other_key);
  step.put(doctor_patients, card.patient.identity, card);
  return {};
}

std::uint64_t send_letter(WriteSet& step, const DoctorSelf& self, const Party& to, LetterContent content, Time now, Rng& rng) {
  const std::uint64_t number = step.get(doctor_outbox_next, Byte{0}).value_or(1);
  step.put(doctor_outbox, number, {to.relay, write_letter(self.ppub, self.keys.signing, to, std::move(content), now, rng)});
  step.put(doctor_outbox_next, Byte{0}, number + 1);
  return number;
}

std::vector<std::pair<std::uint64_t, OutgoingLetter>> doctor_letters(const WriteSet& step) { return agent_outbox.all_waiting(step); }

bool is_passing(const Refusal& refusal) {
  return refusal.reason.value == name(Reject::hospital_busy) || refusal.reason.value == name(Reject::sup_behind);
}

}  // namespace caduceus::roles
