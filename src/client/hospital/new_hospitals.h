// Gives a member's word that the holders may issue keys to a new hospital (docs/protocol.md §12, "Admissions").
#pragma once

#include "client/hospital/desk.h"
#include "client/operation/report.h"

namespace caduceus {

// Admits the hospital of this name to its keys, and says how it stands then. Returns nothing if it has not begun to enrol,
// or has its keys and the fingerprint is of something else. Errors: it waits under another fingerprint; this hospital
// lacks a seat or the key of that; its node does not run; SUP refuses.
[[nodiscard]] Result<std::optional<Report>> admit_to_keys(Desk& desk, const CommitteeChain& committees, const std::string& name,
                                                          const std::string& fingerprint);

}  // namespace caduceus
