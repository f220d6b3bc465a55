// Defines what everybody knows of a hospital's key for SUP (docs/protocol.md §2, §3).
#pragma once

#include "core/crypto/ed25519.h"
#include "core/crypto/multi_signature.h"

namespace caduceus {

// ListKey is the key for lists of signatures. Its signature of the BLS key shows that its owner can vote by it.
struct ListKey {
  Bytes32 key{};  // Ed25519
  Ed25519Signature possession{};

  static auto fields(auto& self) { return std::tie(self.key, self.possession); }
  friend bool operator==(const ListKey&, const ListKey&) = default;
};

struct ConsensusKey {
  G2 key;  // BLS
  G1 possession;
  std::optional<ListKey> for_lists = std::nullopt;  // hospitals that enrolled before there were lists have none

  [[nodiscard]] static ConsensusKey of(const BlsKey& secret);
  // Checks both proofs. Errors: Reject::possession_invalid.
  [[nodiscard]] Checked<void> verify() const;
  // Says whether the keys are those of this secret.
  [[nodiscard]] bool is_of(const BlsKey& secret) const;
  friend bool operator==(const ConsensusKey&, const ConsensusKey&) = default;
};

// The Ed25519 key stands first, after a byte with which no compressed point begins. Without it there are only the BLS
// key and its proof.
template <>
struct Codec<ConsensusKey> {
  static constexpr Byte before_ed25519 = 1;

  static void write(auto& writer, const ConsensusKey& value) {
    if (value.for_lists) caduceus::write(writer, std::pair(before_ed25519, *value.for_lists));
    caduceus::write(writer, value.key);
    caduceus::write(writer, value.possession);
  }
  static Checked<void> read(Reader& reader, ConsensusKey& value);
};

}  // namespace caduceus
