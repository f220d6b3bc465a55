// Implements the committee of a consortium of any size: BLS multi-signatures with keys that the hospitals made
// themselves (docs/protocol.md §3).
#pragma once

#include <vector>

#include "core/chain/committee.h"

namespace caduceus {

class BlsCommittee final : public Committee {
 public:
  // Takes the members' keys in the order of their places. REQUIRES: 1 to 1024 keys, none of them the identity (CHECK);
  // the possession of each was proved.
  explicit BlsCommittee(std::span<const G2> public_keys, EpochNumber epoch = 0);

  [[nodiscard]] std::uint16_t size() const override { return static_cast<std::uint16_t>(public_keys_.size()); }
  [[nodiscard]] Checked<void> verify(std::span<const Claim> claims) const override;
  [[nodiscard]] Checked<SignaturePart> sum(std::span<const SignaturePart> parts) const override;

 private:
  [[nodiscard]] G2 key_of(const SignerSet& signers) const;  // Returns the sum of the signers' public keys.

  std::vector<AffineG2> public_keys_;
};

class BlsCommitteeKey final : public CommitteeKey {
 public:
  explicit BlsCommitteeKey(BlsKey key) : key_(std::move(key)) {}
  [[nodiscard]] SignaturePart sign(ByteView statement) const override { return {sign_part(key_, statement).encode()}; }

 private:
  BlsKey key_;
};

}  // namespace caduceus
