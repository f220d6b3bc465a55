// Tells which of a hospital's own consensus keys has its seat, and which one is to come (docs/protocol.md §14).
#pragma once

#include "core/chain/committee_chain.h"

namespace caduceus {

// HeldKey is one of a hospital's consensus keys: that of its seat, or one that is to come.
struct HeldKey {
  BlsKey key;
  Time made;
  std::optional<Time> rotates;  // when the hospital is to rotate to this key

  static auto fields(auto& self) { return std::tie(self.key, self.made, self.rotates); }
  [[nodiscard]] EncodedG2 public_key() const { return EncodedG2::of(key.public_key); }
};

// Returns the key among these that has the hospital's seat, or null.
[[nodiscard]] const HeldKey* seated_key(std::span<const HeldKey> keys, const Roster& roster, const Identity& self);
// Returns the newest key if it has never had the hospital's seat, or null. REQUIRES: the oldest key comes first.
[[nodiscard]] const HeldKey* coming_key(std::span<const HeldKey> keys, const CommitteeChain& committees, const Identity& self);

}  // namespace caduceus
