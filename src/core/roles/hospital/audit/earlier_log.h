// Gives a patient who has got new keys the audit log of their earlier identities, which the code calls names (docs/protocol.md §4, "What
// carries over").
#pragma once

#include "core/roles/hospital/state/tables.h"
#include "core/roles/messages/audit.h"

namespace caduceus::roles {

// Says which earlier names this hospital knows, and whether records wait under them.
[[nodiscard]] EarlierStanding earlier_standing_of(const WriteSet& step, const Identity& self, const Identity& patient);
// Returns the next page. Its entries are not signed yet.
[[nodiscard]] EarlierLog earlier_log_of(WriteSet& step, const Identity& self, const Identity& patient, const AskEarlierLog& ask);

}  // namespace caduceus::roles
