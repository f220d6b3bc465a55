// Hands an open emergency to a colleague at the same hospital (docs/protocol.md §17).
//
//   hand_over() → a mailbox message → take_handover() → begin_handed_case() → an endorsement → keep_handed_case()
//   → a receipt → take_handover_receipt()
//
// A message of its own has the keys of the excerpts, for take_handed_keys(). The two may come in either order.
#pragma once

#include "core/roles/doctor/records/case_records.h"
#include "core/roles/doctor/records/doctor_cases.h"

namespace caduceus::roles {

struct HandedEmergency {
  Party from{};
  Identity patient{};
  Text<0, 256> patient_name{};
  std::uint16_t reason = 0;
  CaseOrigin origin{};
  // All hospitals of the emergency, with τ′. Where the sender has no token it is random, so that hospital stays a gap.
  List<std::pair<Identity, SecretKey>, 1024> hospitals{};
  Tail<List<Identity, 1024>> unmoved{};  // those with CaseHospital::has_unmoved(), if any

  static auto fields(auto& self, auto visit) {
    return visit(self.from, self.patient, self.patient_name, self.reason, self.origin, self.hospitals, self.unmoved);
  }
};
// The hand-overs that wait to be accepted, by handover_id().
inline constexpr Table<Bytes32, HandedEmergency> waiting_handovers{doctor_table::waiting_handovers};
[[nodiscard]] Bytes32 handover_id(const HandedEmergency& handed);

struct HandedKeys {
  Identity patient{};
  CaseOrigin origin{};
  Bytes32 slot{};  // H(Keyslot)
  agent::KeysByHospital excerpts{};  // each with σ′
  List<std::pair<Identity, ByteArray<16>>, 1024> awaited{};  // the ids of the entries of members that the patient may add

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.origin, self.slot, self.excerpts, self.awaited); }
};

struct SentHandover {
  Identity patient{};
  Party colleague{};
  Time until{};
  bool is_accepted = false;

  static auto fields(auto& self, auto visit) { return visit(self.patient, self.colleague, self.until, self.is_accepted); }
};
// By the beginning of handover_id(), which the receipt names.
inline constexpr Table<ByteArray<16>, SentHandover> sent_handovers{doctor_table::sent_handovers};

// Queues both messages, and returns the hand-over. Errors: handover_other, handover_limit, emergency_expired.
[[nodiscard]] Checked<HandedEmergency> hand_over(WriteSet& step, const DoctorSelf& self, const EmergencyCase& opened,
                                                 const Party& colleague, Time now, Rng& rng);
// Keeps a message with a SealedHandover. `from` is its sender's account on SUP.
// Errors: handover_other, emergency_expired, letter_parties, signature_…, sealed_invalid, and those of decode().
[[nodiscard]] Checked<void> take_handover(WriteSet& step, const DoctorSelf& self, const Party& from, const Letter& letter, Time now);
// Gives the keys of a SealedExcerptKeys to the case that this sender has handed over, now or when it is accepted. Errors: the same.
[[nodiscard]] Checked<void> take_handed_keys(WriteSet& step, const DoctorSelf& self, const Party& from, const Letter& letter, Time now);
// Returns the waiting ones that have not ended, and erases all that have.
std::vector<HandedEmergency> sweep_handovers(WriteSet& step, Time now);

// Begins the colleague's own unlock request.
[[nodiscard]] EmergencyCase begin_handed_case(WriteSet& step, const DoctorSelf& self, const HandedEmergency& handed, Time now, Rng& rng);
// Also queues the receipt. REQUIRES: SUP has committed that request.
void keep_handed_case(WriteSet& step, const DoctorSelf& self, const HandedEmergency& handed, const EmergencyCase& opened, Rng& rng);
// Takes a message with a ReferralTaken. Errors: request_unknown, and those of verify().
[[nodiscard]] Checked<void> take_handover_receipt(WriteSet& step, const DoctorSelf& self, const Letter& letter);

}  // namespace caduceus::roles
