// Defines how a reader proves an emergency to a hospital's catalogue: one that they unlocked themselves, or one that a
// colleague handed over (docs/protocol.md §17).
#pragma once

#include "core/crypto/emergency.h"

namespace caduceus::roles {

constexpr std::uint64_t emergency_right_life = 86'400'000;  // ms
// Returns when SUP committed the original unlock of a right that ends at this time.
[[nodiscard]] inline Time emergency_began(Time until) { return Time(until.value() - std::min(until.value(), emergency_right_life)); }

// Says how an emergency came to a reader who did not unlock it.
struct HandoverChain {
  static constexpr std::size_t most = 8;

  Bytes32 original{};  // htxU0
  Bytes32 nonce{};  // of that unlock request
  List<Identity, most, 1> colleagues{};  // to whom it was handed, in turn; the last one is the reader

  static auto fields(auto& self, auto visit) { return visit(self.original, self.nonce, self.colleagues); }
  friend bool operator==(const HandoverChain&, const HandoverChain&) = default;
};
// Returns the τ′ that the holder of `token` gives to this colleague.
[[nodiscard]] SecretKey handover_token(const SecretKey& token, const Bytes32& original, const Identity& colleague);
// Returns the reader's τ′ from τ_A.
[[nodiscard]] SecretKey handover_token(const SecretKey& token, const HandoverChain& chain);

struct EmergencyRight {
  EmergencyRequest request{};  // under the reader's own unlock request, addressed to this hospital
  Bytes32 proof{};  // list_proof() under τ_A, or under τ′
  std::optional<HandoverChain> handover{};

  static auto fields(auto& self, auto visit) { return visit(self.request, self.proof, self.handover); }
};

// Verifies all of the right but its proof, and returns when it ends. Errors: as verify_emergency_right(), without emergency_marks.
[[nodiscard]] Checked<Time> verify_emergency_request(const G1& ppub, const Identity& self, const EmergencyRight& right,
                                                     const EmergencyView& view, const std::optional<CommittedEmergency>& original);
// Checks the proof under τ_A or an excerpt's σ_A, from which it derives a colleague's token.
[[nodiscard]] bool is_proved_by(const EmergencyRight& right, const SecretKey& token);

struct VerifiedEmergency {
  Bytes32 slot{};  // H(Keyslot), under which the proof was made
  Time until{};
  Identity unlocked_by{};  // the doctor of the original unlock
};
// Verifies all of the right. `original` is what SUP has under a hand-over's htxU0, `link` is null for an unknown patient, and
// `slots` are the keyslots that MED names.
// Errors: those of check_committed(), licence_…, signature_other_key, request_signature, handover_other, emergency_marks.
[[nodiscard]] Checked<VerifiedEmergency> verify_emergency_right(const G1& ppub, const Identity& self, const EmergencyRight& right,
                                                                const EmergencyView& view,
                                                                const std::optional<CommittedEmergency>& original,
                                                                const InitialFactors* link, std::span<const Bytes32> slots);

}  // namespace caduceus::roles
