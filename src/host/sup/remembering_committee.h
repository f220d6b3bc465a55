// Spares a hospital half of the signatures that it would verify in a committee of lists: its own, and those that it has
// verified as votes before they come again in a proposal's certificate. Any thread may use it.
#pragma once

#include <deque>
#include <memory>
#include <mutex>

#include "core/chain/committee.h"

namespace caduceus {

class RememberingCommittee final : public Committee, public CommitteeKey {
 public:
  // REQUIRES: `key` is that of the place `self`.
  RememberingCommittee(std::shared_ptr<const Committee> committee, std::size_t self, std::unique_ptr<const CommitteeKey> key)
      : Committee(committee->epoch()), committee_(std::move(committee)), self_(self), key_(std::move(key)) {}

  [[nodiscard]] std::uint16_t size() const override { return committee_->size(); }
  [[nodiscard]] Checked<void> verify(std::span<const Claim> claims) const override;
  [[nodiscard]] Checked<SignaturePart> sum(std::span<const SignaturePart> parts) const override { return committee_->sum(parts); }
  [[nodiscard]] SignaturePart sign(ByteView statement) const override;

  // Signatures that it remembers: the votes, Orders and TIMEOUTs of four views in the largest committee.
  static constexpr std::size_t most = 4 * (3 * SignaturePart::most_listed);

 private:
  struct Signed {
    Ed25519Signature signature{};
    std::size_t place = 0;
    Bytes statement;

    friend bool operator==(const Signed&, const Signed&) = default;
  };

  [[nodiscard]] bool holds(Signed one) const;
  [[nodiscard]] bool knows(const Signed& one) const;
  void remember(Signed one) const;

  const std::shared_ptr<const Committee> committee_;
  const std::size_t self_;
  const std::unique_ptr<const CommitteeKey> key_;
  mutable std::mutex mutex_;
  mutable std::deque<Signed> known_;  // newest first
};

}  // namespace caduceus
