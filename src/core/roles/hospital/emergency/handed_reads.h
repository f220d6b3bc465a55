// Serves the reads of a colleague to whom a doctor has handed an emergency over (docs/protocol.md §17). The colleague never gets a
// record's emergency token τ_j, because that would outlast the emergency.
#pragma once

#include "core/roles/hospital/consent/rights.h"
#include "core/roles/messages/consent.h"

namespace caduceus::roles {

// A number that is not covered gets a mark that is worth nothing and looks the same.
// REQUIRES: `link` is that of the question's patient. Errors: request_time, handover_other; those of right_in_force().
[[nodiscard]] Checked<ReadMarks> marks_for(const WriteSet& step, const AskMarks& ask, const ReaderView& view, const InitialFactors& link);

struct HandedToken {
  SecretKey token{};  // τ′
  RightId right{};
};
// Returns the hand-over in force under whose token this read request is proved, if there is one.
[[nodiscard]] std::optional<HandedToken> handed_token(const WriteSet& step, const EmergencyRequest& request, const ReaderView& view,
                                                      const InitialFactors& link);

}  // namespace caduceus::roles
