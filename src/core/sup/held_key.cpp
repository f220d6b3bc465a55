#include "core/sup/held_key.h"

#include <algorithm>

namespace caduceus {

const HeldKey* seated_key(std::span<const HeldKey> keys, const Roster& roster, const Identity& self) {
  const auto place = roster.place_of(self);
  const auto found = place ? std::ranges::find(keys, roster.seats[*place].key, &HeldKey::public_key) : keys.end();
  return found == keys.end() ? nullptr : &*found;
}

const HeldKey* coming_key(std::span<const HeldKey> keys, const CommitteeChain& committees, const Identity& self) {
  if (keys.empty()) return nullptr;
  for (EpochNumber epoch = 0; epoch <= committees.epoch(); ++epoch) {
    if (seated_key(keys.last(1), committees.at(epoch), self) != nullptr) return nullptr;
  }
  return &keys.back();
}

}  // namespace caduceus
