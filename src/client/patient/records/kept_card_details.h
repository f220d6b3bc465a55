// Leaves the emergency card's details at the patient's hospitals, because new keys from a front desk have no other source for them
// (docs/protocol.md, "Details on the card").
#pragma once

#include "client/patient/session/wallet.h"

namespace caduceus {

// Sends these linked hospitals the wallet's details. A wallet without any adopts the first that a hospital has. A failure is not
// reported, because the next comparison with that hospital repeats the request.
void exchange_card_details(Wallet& wallet, const std::vector<Identity>& hospitals);
// Does the same after a comparison, unless the wallet has no details and no earlier keys that could have left some.
void repeat_card_details(Wallet& wallet, const Identity& hospital);

}  // namespace caduceus
