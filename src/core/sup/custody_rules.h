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

// Tells whether a word is an admission, without decoding it. All other words have points, and take long to judge.
[[nodiscard]] bool is_admission(const CustodyTerms& terms);

// Ends the phase of a round if its time is over. That may take long, so it is a block's last step, which nobody takes who
// only tries a transaction out.
void end_late_phase(TrieDraft& state, const SeatRules& rules, Time now);

// Makes a round fail that is under way, because a hospital has lost its seat. As a recipient it would be one more than the
// f that the new committee reckons with, and its receipt would stand for a share that is gone.
void break_off_round(TrieDraft& state, Time now);

}  // namespace caduceus::sup
