// Follows a patient's records and mail when a hospital of hers has gone (docs/protocol.md §14, "A hospital closes").
#pragma once

#include "client/patient/wallet.h"

namespace caduceus {

// Looks whether the consortium has changed. For each hospital of hers that has gone she visits its successor, and another
// hospital keeps her mail and her keyslot. REQUIRES: her mail is read after this, not before. Errors: her tables cannot be
// written. What a hospital does not answer is a trouble, and is done the next time.
[[nodiscard]] Result<void> follow_departures(Wallet& wallet, std::vector<std::string>& troubles);

}  // namespace caduceus
