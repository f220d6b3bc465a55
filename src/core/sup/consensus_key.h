// Defines what everybody knows of a hospital's key for SUP (docs/protocol.md §2, §3).
#pragma once

#include "core/crypto/multi_signature.h"

namespace caduceus::sup {

struct ConsensusKey {
  G2 key;  // BLS
  G1 possession;
  // Is the Ed25519 key for lists of signatures. Hospitals that enrolled before there were lists have none.
  std::optional<Bytes32> for_lists = std::nullopt;

  [[nodiscard]] static ConsensusKey of(const BlsKey& secret);
  // Says whether all that stands here belongs to this secret.
  [[nodiscard]] bool is_of(const BlsKey& secret) const;
  friend bool operator==(const ConsensusKey&, const ConsensusKey&) = default;
};

}  // namespace caduceus::sup

namespace caduceus {

// The Ed25519 key stands first, after a byte with which no compressed point begins. Without it the bytes are as they
// always were.
template <>
struct Codec<sup::ConsensusKey> {
  static constexpr Byte before_ed25519 = 1;

  static void write(auto& writer, const sup::ConsensusKey& value) {
    if (value.for_lists) caduceus::write(writer, std::pair(before_ed25519, *value.for_lists));
    caduceus::write(writer, value.key);
    caduceus::write(writer, value.possession);
  }
  static Checked<void> read(Reader& reader, sup::ConsensusKey& value);
};

}  // namespace caduceus
