#include "core/chain/list_committee.h"

#include "core/base/check.h"
#include "core/crypto/hash.h"

namespace caduceus {

ListCommittee::ListCommittee(std::vector<Bytes32> public_keys, EpochNumber epoch) : Committee(epoch), public_keys_(std::move(public_keys)) {
  CHECK(!public_keys_.empty() && public_keys_.size() <= SignaturePart::most_listed);
}

Checked<void> ListCommittee::verify(std::span<const Claim> claims) const {
  const auto holds = [this](std::size_t place, const Bytes& statement, const Ed25519Signature& signature) {
    return is_signed(public_keys_[place], statement, signature);
  };
  for (const Claim& claim : claims) {
    if (!all_listed(claim, size(), holds)) return reject(Reject::multi_signature_invalid);
  }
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
