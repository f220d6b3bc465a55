// Implements the committee of a small consortium: a sum is the list of its signers' Ed25519 signatures
// (docs/protocol.md §3). A few of these are verified sooner than one BLS signature.
#pragma once

#include <vector>

#include "core/chain/committee.h"

namespace caduceus {

// Returns true if a claim's list has one signature for each of its signers, and `holds(place, statement, signature)`
// for all of them.
template <class Holds>
[[nodiscard]] bool all_listed(const Claim& claim, std::size_t members, Holds holds) {
  std::span<const Ed25519Signature> left = claim.sum.list;
  if (left.empty()) return false;
  for (std::size_t place = 0; place < members; ++place) {
    for (const SignedStatement& one : claim.statements) {
      if (!one.signers.contains(place)) continue;
      if (left.empty() || !holds(place, one.statement, left.front())) return false;
      left = left.subspan(1);
    }
  }
  return left.empty();
}

class ListCommittee final : public Committee {
 public:
  // Takes the members' keys in the order of their places. REQUIRES: 1 to SignaturePart::most_listed keys (CHECK).
  explicit ListCommittee(std::vector<Bytes32> public_keys, EpochNumber epoch = 0);

  [[nodiscard]] std::uint16_t size() const override { return static_cast<std::uint16_t>(public_keys_.size()); }
  [[nodiscard]] Checked<void> verify(std::span<const Claim> claims) const override;
  [[nodiscard]] Checked<SignaturePart> sum(std::span<const SignaturePart> parts) const override;

 private:
  std::vector<Bytes32> public_keys_;
};

class ListCommitteeKey final : public CommitteeKey {
 public:
  // Derives the key from a hospital's BLS key: its keystore has one secret for consensus, whichever committee it joins.
  explicit ListCommitteeKey(const BlsKey& key);

  [[nodiscard]] const Bytes32& public_key() const { return key_.public_key(); }
  [[nodiscard]] SignaturePart sign(ByteView statement) const override { return {.list = {key_.sign(statement)}}; }

 private:
  Ed25519Key key_;
};

}  // namespace caduceus
