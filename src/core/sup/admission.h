// Holds the rules of who may admit whom (docs/protocol.md §12, "Admissions"). The holders issue keys only to who is
// admitted, and an identity is admitted once.
#pragma once

#include "core/sup/custody_words.h"
#include "core/sup/seating.h"

namespace caduceus::sup {

// A member admits at most this many newcomers a day, in UTC.
constexpr std::uint32_t most_admissions = 1000;

// Applies a member's word. A refused one leaves no trace. Errors: Reject::custody_none, transaction_parties,
// admission_taken, admission_limit; account_hospital for the next keys of another hospital's doctor; account_issued if
// a doctor's version is not his next one.
[[nodiscard]] Checked<void> admit(TrieDraft& state, const Seated& seated, const Identity& member, const Admit& word, Time now);

}  // namespace caduceus::sup
