// Leaves a patient's keyslot of version 3 at the hospitals, and notices when she can have one (docs/protocol.md §13).
#pragma once

#include "client/patient/wallet.h"

namespace caduceus {

// Asks the members to keep the slot, until as many have it as MED can name. One that had it before and does not answer
// now stays named. Failure: fewer than 2k − 1 have it; neither the wallet nor a hospital has its bytes.
[[nodiscard]] Result<void> leave_slot(Wallet& wallet);
// Says whether leave_slot() is due again, for a slot that is on MED.
[[nodiscard]] bool is_slot_upkeep_due(Wallet& wallet);

// Asks SUP whether the hospitals hold the vault's key, for as long as that would be news to a patient with an older slot.
void look_for_custody(Wallet& wallet);

}  // namespace caduceus
