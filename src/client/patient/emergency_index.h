// Keeps a patient's emergency index current (docs/protocol.md §5): entries on MED that only her biometrics open.
#pragma once

#include <chrono>

#include "client/patient/wallet.h"
#include "core/threshold/lock_slot.h"

namespace caduceus {

// Leaves a patient's keyslot of version 3 at the hospitals (docs/protocol.md §13).
// Asks the members to keep the slot, until as many have it as MED can name. One that had it before and does not answer
// now stays named. Failure: fewer than 2k − 1 have it; neither the wallet nor a hospital has its bytes.
[[nodiscard]] Result<void> leave_slot(Wallet& wallet);
// Tries to leave a new slot at one hospital before it is due, so that a recovered wallet can finish the change.
// REQUIRES: no earlier slot is on its way to MED; a hospital keeps only one that MED does not name.
void deposit_slot(Wallet& wallet);
// Says whether leave_slot() is due again, for a slot that is on MED.
[[nodiscard]] bool is_slot_upkeep_due(Wallet& wallet);

// Asks SUP whether the hospitals hold the vault's key, for as long as that would be news to a patient with an older slot.
void look_for_custody(Wallet& wallet);

// Returns the locks of the newest keyslot, which another device may have made; none if there is no keyslot. Nothing: it is
// of version 1 or 2, or no hospital gives it. Failure: MED cannot be read.
[[nodiscard]] Result<std::optional<threshold::Locks>> newest_locks(Wallet& wallet);

// Sees whether the wallet has the newest vault key. One that was restored from a backup may not, and nobody would find
// what it writes. Readings by tokens of the newer slot are hers all the same.
[[nodiscard]] Result<void> check_slot(Wallet& wallet);

// Until says what is waited for: that all calls are handed in, or also that a final block names the keyslot.
enum class Until : std::uint8_t { handed_in, active };

// Puts into the index what is missing, writes anew what is out of date, and takes out what was corrected, withdrawn or
// erased. MED takes so many calls of an account at a time; the rest goes as these become final, for as long as
// `patience`. With a patience of 0 one round is made, nothing is waited for, and what is left over is no failure.
// Without biometrics there is no index, and nothing is done.
[[nodiscard]] Result<void> bring_index_up_to_date(Wallet& wallet, std::chrono::seconds patience, Until until = Until::handed_in);

// Gives a new keyslot to the hospitals that are to hold it, and then to MED, without waiting for a block. REQUIRES: the
// slot is due (is_slot_due()).
[[nodiscard]] Result<void> publish_slot(Wallet& wallet);
// Returns the protocol that a hospital's program speaks: 1 is that of release 0.1.0, which cannot hold a keyslot of
// today.
[[nodiscard]] Result<unsigned> protocol_of(Wallet& wallet, const Identity& hospital);

// Undoes the waiting calls from the first one that another device's call has overtaken. `next` is the number of the account's
// call after MED's newest final block.
[[nodiscard]] Result<void> undo_overtaken_calls(Wallet& wallet, std::uint64_t next);

}  // namespace caduceus
