// Hands an open emergency to a colleague at the same hospital (docs/protocol.md §17).
//
//   hand_over() → a mailbox message → take_handover() → begin_handed_case() → an endorsement → keep_handed_case()
#pragma once

#include "core/roles/doctor/doctor_cases.h"

namespace caduceus::roles {

struct HandedEmergency {
  Identity from{};
  Identity patient{};
  Text<0, 256> patient_name{};
  std::uint16_t reason = 0;
  CaseOrigin origin{};
  // All hospitals of the emergency, with τ′. Where the sender has no token it is random, so that hospital stays a gap.
  List<std::pair<Identity, SecretKey>, 1024> hospitals{};

  static auto fields(auto& self, auto visit) {
    return visit(self.from, self.patient, self.patient_name, self.reason, self.origin, self.hospitals);
  }
};
// The hand-overs that wait to be accepted, by handover_id().
inline constexpr Table<Bytes32, HandedEmergency> waiting_handovers{doctor_table::waiting_handovers};
[[nodiscard]] Bytes32 handover_id(const HandedEmergency& handed);

// Queues the message, and returns its content. Errors: handover_other, handover_limit, emergency_expired.
[[nodiscard]] Checked<HandedEmergency> hand_over(WriteSet& step, const DoctorSelf& self, const EmergencyCase& opened,
                                                 const Party& colleague, Time now, Rng& rng);
// Keeps a message with a SealedHandover. `from` is its sender's account on SUP.
// Errors: handover_other, emergency_expired, letter_parties, signature_…, sealed_invalid, and those of decode().
[[nodiscard]] Checked<void> take_handover(WriteSet& step, const DoctorSelf& self, const Party& from, const Letter& letter, Time now);
// Returns those that have not ended, and erases the others.
std::vector<HandedEmergency> sweep_handovers(WriteSet& step, Time now);

// Begins the colleague's own unlock request.
[[nodiscard]] EmergencyCase begin_handed_case(WriteSet& step, const DoctorSelf& self, const HandedEmergency& handed, Time now, Rng& rng);
// REQUIRES: SUP has committed that request.
void keep_handed_case(WriteSet& step, const HandedEmergency& handed, const EmergencyCase& opened);

}  // namespace caduceus::roles
