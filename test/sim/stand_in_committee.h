// Stands in for BLS: a part is a keyed checksum, and a sum is their exclusive or. It says as reliably who signed what,
// to everybody but a forger, at a thousandth of the price. Most seeds run on it, and some on the real one.
#pragma once

#include "core/chain/committee_chain.h"

namespace caduceus::sim {

class StandInKey final : public CommitteeKey {
 public:
  explicit StandInKey(std::size_t number) : number_(number) {}
  [[nodiscard]] SignaturePart sign(ByteView statement) const override;

 private:
  std::size_t number_;
};

class StandInCommittee final : public Committee {
 public:
  // Each member's key has the number of its place.
  explicit StandInCommittee(std::uint16_t size);
  StandInCommittee(std::vector<std::size_t> keys, EpochNumber epoch) : Committee(epoch), keys_(std::move(keys)) {}
  [[nodiscard]] std::uint16_t size() const override { return static_cast<std::uint16_t>(keys_.size()); }
  [[nodiscard]] Checked<void> verify(std::span<const Claim> claims) const override;
  [[nodiscard]] Checked<SignaturePart> sum(std::span<const SignaturePart> parts) const override;

 private:
  std::vector<std::size_t> keys_;  // their numbers, by place
};

// A seat has the number of a stand-in key in place of a public key.
[[nodiscard]] EncodedG2 stand_in_public_key(std::size_t number);
[[nodiscard]] std::size_t stand_in_number(const EncodedG2& key);
[[nodiscard]] Checked<std::shared_ptr<const Committee>> stand_in_committee_of(std::span<const Seat> seats, EpochNumber epoch);

// Returns the chain of a committee that never changes, at commit depth 3. REQUIRES: the committee outlives the chain.
[[nodiscard]] inline CommitteeChain lasting_committee(const NetworkId& net, const Committee& committee) {
  return {{net, {}, {std::shared_ptr<const Committee>(), &committee}}, 3};
}

}  // namespace caduceus::sim
