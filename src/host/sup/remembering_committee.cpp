#include "host/sup/remembering_committee.h"

#include <algorithm>

#include "core/chain/committee.h"

namespace caduceus {

Checked<void> RememberingCommittee::verify(std::span<const Claim> claims) const {
  // A sum of points is no cheaper for knowing its parts.
  if (std::ranges::any_of(claims, [](const Claim& claim) { return claim.sum.list.empty(); })) return committee_->verify(claims);
  const auto is_good = [this](std::size_t place, const Bytes& statement, const Ed25519Signature& signature) {
    return holds({signature, place, statement});
  };
  for (const Claim& claim : claims) {
    if (!all_listed(claim, size(), is_good)) return reject(Reject::multi_signature_invalid);
  }
  return {};
}

SignaturePart RememberingCommittee::sign(ByteView statement) const {
  SignaturePart part = key_->sign(statement);
  if (!part.list.empty()) remember({part.list.front(), self_, {statement.begin(), statement.end()}});
  return part;
}

bool RememberingCommittee::holds(Signed one) const {
  if (knows(one)) return true;
  if (!committee_->verify(std::array{part_of(one.place, one.statement, {.list = {one.signature}})})) return false;
  remember(std::move(one));
  return true;
}

bool RememberingCommittee::knows(const Signed& one) const {
  const std::scoped_lock lock(mutex_);
  return std::ranges::find(known_, one) != known_.end();
}

void RememberingCommittee::remember(Signed one) const {
  const std::scoped_lock lock(mutex_);
  known_.push_front(std::move(one));
  if (known_.size() > most) known_.pop_back();
}

}  // namespace caduceus
