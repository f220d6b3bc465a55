// Takes a patient's records from keys that somebody else may have to those of a new wallet (docs/protocol.md §4,
// "Re-admission"). What was granted by the old keys ends.
#pragma once

#include "client/operation/report.h"
#include "client/patient/wallet.h"

namespace caduceus {

// Has each hospital of the old wallet re-admit her under the name of the new one. A hospital that does not is a trouble,
// and the same call goes on there. Errors: both wallets are one patient's, or of two networks.
[[nodiscard]] Result<Report> replace_keys(Wallet& old, Wallet& wallet);

}  // namespace caduceus
