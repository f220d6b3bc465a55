// Reads from SUP who holds the master secrets (docs/protocol.md §12), with proofs.
#pragma once

#include "client/network/sup_client.h"
#include "core/sup/custody.h"

namespace caduceus {

// Returns the sharing in force, or nothing while the authority has not handed over. Failure: as SupReader::read().
[[nodiscard]] inline Result<std::optional<sup::Custody>> read_custody(SupReader& sup) {
  TRY(auto known, sup.read<sup::Custody>(sup::StateKey::custody()));
  return std::move(known.value);
}

// Says whether all members have reached a protocol level. Failure: as SupReader::read().
[[nodiscard]] inline Result<bool> has_level(SupReader& sup, sup::Level level) {
  TRY(const auto known, sup.read<sup::Level>(sup::StateKey::level()));
  return known.value.value_or(sup::base_level) >= level;
}

}  // namespace caduceus
