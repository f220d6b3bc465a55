// Decides in a holder's tables whether a doctor may compare a scan with a keyslot of version 3, and notes that he does
// (docs/protocol.md §13, "Over the records port"). However many attempts a tx_ur takes here, it is one opening: it has
// one entry in the access log, and counts once for R21.
#pragma once

#include "core/roles/comparison_request.h"
#include "core/roles/hospital/hospital_emergency.h"

namespace caduceus::roles {

// Table 108 counts the attempts that this holder has begun, by htxU.
inline constexpr Table<TransactionHash, std::uint16_t> comparison_attempts{108};

// Checks that SUP has committed this request as an opening, and that the holder may take part today. Nothing of the
// patient is looked at before (R22). Errors: Reject::emergency_kind, emergency_limit; as check_committed().
[[nodiscard]] Checked<void> check_opening(const WriteSet& step, const Identity& self, const EmergencyRequest& request,
                                          const EmergencyView& view);
// Verifies the signatures of licence and request. Errors: as verify_licence(), and as verify() of a request.
[[nodiscard]] Checked<void> verify_opening(const G1& ppub, const EmergencyRequest& request, const EmergencyView& view);

// Checks that the guess is the committed one, at a slot that lies here and that MED names. `named` are MED's slots of
// the patient. REQUIRES: check_opening() has passed.
// Errors: Reject::emergency_other_request, emergency_parties, custody_round, keyslot_unknown, keyslot_other, emergency_used.
[[nodiscard]] Checked<void> check_guess(const WriteSet& step, const BeginComparison& begin, const threshold::SharedSecret& vault,
                                        std::span<const Bytes32> named);

struct CountedAttempt {
  std::uint16_t before = 0;       // attempts under this tx_ur
  std::optional<LogEntry> entry;  // of the first one
};
// Counts an attempt. The step is to be durable before the blinding is computed.
// Errors: Reject::emergency_limit when others opened indexes since check_opening().
[[nodiscard]] Checked<CountedAttempt> count_attempt(WriteSet& step, const EmergencyRequest& request, Time now);

}  // namespace caduceus::roles
