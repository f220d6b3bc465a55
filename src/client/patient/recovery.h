// Keeps a wallet recoverable (docs/protocol.md, "Recovery"): what must not be lost is sealed under her recovery code, and
// lies at her relay and one more hospital. recovered_wallet.h gets it back.
#pragma once

#include "client/patient/wallet.h"

namespace caduceus {

// How safe the wallet is.
struct RecoveryStanding {
  bool has_code = false;
  bool has_all = false;             // the newest backup has all that must not be lost, and some hospital has it
  std::optional<Time> left;         // when a hospital took the newest one
  std::vector<std::string> places;  // hospitals that have it
};
[[nodiscard]] RecoveryStanding recovery_standing(const Wallet& wallet);
// Says when a backup was last left, and where.
[[nodiscard]] std::string in_words(const Wallet& wallet, const RecoveryStanding& standing);

// Leaves a new backup if it is time for one, and asks hospitals for records that they still owe a recovered wallet. Does
// nothing for who has no code. What is to be tried again is a trouble.
void keep_recoverable(Wallet& wallet, std::vector<std::string>& troubles);

// Takes over what another copy of the wallet has left since, as the program on a computer does when she enrols her eye
// there. Errors: that copy has replaced the code.
[[nodiscard]] Result<void> catch_up(Wallet& wallet);

}  // namespace caduceus
