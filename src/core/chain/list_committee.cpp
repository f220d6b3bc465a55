#include "core/chain/list_committee.h"

#include "core/base/check.h"
#include "core/crypto/hash.h"

namespace caduceus {

ListCommittee::ListCommittee(std::vector<Bytes32> public_keys) : public_keys_(std::move(public_keys)) {
  CHECK(!public_keys_.empty() && public_keys_.size() <= SignaturePart::most_listed);
}

bool ListCommittee::holds(const Claim& claim) const {
  std::span<const Ed25519Signature> left = claim.sum.list;
  if (left.empty()) return false;
  for (std::size_t place = 0; place < public_keys_.size(); ++place) {
    for (const SignedStatement& one : claim.statements) {
      if (!one.signers.contains(place)) continue;
      if (left.empty() || !is_signed(public_keys_[place], one.statement, left.front())) return false;
      left = left.subspan(1);
    }
  }
  return left.empty();
}

Checked<void> ListCommittee::verify(std::span<const Claim> claims) const {
  if (!std::ranges::all_of(claims, [&](const Claim& claim) { return holds(claim); })) return reject(Reject::multi_signature_invalid);
  return {};
}

Checked<SignaturePart> ListCommittee::sum(std::span<const SignaturePart> parts) const {
  SignaturePart sum;
  for (const SignaturePart& part : parts) {
    if (part.list.size() != 1) return reject(Reject::multi_signature_invalid);
    sum.list.push_back(part.list.front());
  }
  return sum;
}

ListCommitteeKey::ListCommitteeKey(const BlsKey& key)
    : key_(derive_key(KeyHash::hsk, "consensus-ed25519", {encode_secret(key.secret).expose()}).expose()) {}

}  // namespace caduceus
