// Looks after a hospital's own seat (docs/protocol.md §14): it signs by the key that an epoch names, says that a
// newcomer is ready, and rotates a key on its date.
#pragma once

#include "core/sup/held_key.h"
#include "host/sup/sup_node.h"

namespace caduceus {

// Returns how a hospital with these keys takes part in an epoch. Without the key of its seat it is a learner.
[[nodiscard]] OwnSeat take_seat(const sup::Genesis& genesis, const Roster& roster, const Identity& self, std::span<const HeldKey> keys);

// Returns what a hospital that has caught up has to say about its seat now, if anything.
[[nodiscard]] std::optional<SeatTransaction> word_on_seat(const Members& members, const Identity& self, std::span<const HeldKey> keys,
                                                          Time now);

}  // namespace caduceus
