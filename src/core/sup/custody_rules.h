// Holds the rules by which a tx_custody changes SUP's state (docs/protocol.md §12, "Over SUP"). A phase of a round ends
// when everybody has spoken, or at its time:
//
//   keys → deals → verdicts → receipts → in force
#pragma once

#include "core/sup/seating.h"

namespace caduceus::sup {

// Applies a tx_custody. A refused one leaves no trace. REQUIRES: its signature was verified. Errors: as decode();
// Reject::seat_signer, seat_too_few, custody_none, custody_held, custody_round; as threshold::DealRound; as admit().
[[nodiscard]] Checked<void> apply_to_custody(TrieDraft& state, const SeatRules& rules, const CustodyTerms& terms, Time now);

// Ends the phase of a round if its time is over.
void end_late_phase(TrieDraft& state, const SeatRules& rules, Time now);

}  // namespace caduceus::sup
