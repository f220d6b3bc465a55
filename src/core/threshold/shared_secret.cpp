#include "core/threshold/shared_secret.h"

namespace caduceus::threshold {

Checked<void> SharedSecret::check() const {
  if (holders > most_holders || holders < commitments.items.size()) return reject(Reject::deal_terms);
  return {};
}

Checked<G1> SharedSecret::share_key(HolderNumber holder) const {
  if (holder == 0 || holder > holders) return reject(Reject::holder_unknown);
  return committed_share(commitments.items, holder);
}

Checked<void> SharedSecret::check_quorum(std::span<const HolderNumber> quorum) const {
  HolderNumber last = 0;
  for (const HolderNumber holder : quorum) {
    if (holder <= last || holder > holders) return reject(Reject::holder_unknown);
    last = holder;
  }
  if (quorum.size() < commitments.items.size()) return reject(Reject::holders_too_few);
  return {};
}

Checked<IssuingSecrets> held_by_authority(const SystemParameters& parameters, const G2& accounts_g2, const G1& accounts_g1) {
  if (pairing(accounts_g1, G2::generator()) != pairing(G1::generator(), accounts_g2)) return reject(Reject::deal_secret);
  const auto alone = [](SecretName secret, const G1& key) { return SharedSecret{secret, 0, 1, {{key}}}; };
  return IssuingSecrets{alone(SecretName::signing, parameters.signing), alone(SecretName::agreement, parameters.agreement_g1),
                        alone(SecretName::aggregate, parameters.aggregate_g1), alone(SecretName::accounts, accounts_g1)};
}

G1 committed_share(std::span<const G1> commitments, HolderNumber holder) {
  G1 value = commitments.back();
  for (std::size_t i = commitments.size() - 1; i-- > 0;) {
    value = public_combination(std::array{Scalar(holder)}, {&value, 1}, 8 * sizeof holder) + commitments[i];
  }
  return value;
}

Scalar lagrange(std::span<const HolderNumber> quorum, HolderNumber holder) {
  CHECK(std::ranges::count(quorum, holder) == 1);
  Scalar numerator(1);
  Scalar denominator(1);
  for (const HolderNumber other : quorum) {
    if (other == holder) continue;
    numerator *= Scalar(other);
    denominator *= Scalar(other) - Scalar(holder);
  }
  return numerator * denominator.inverse();
}

Checked<SecretScalars> OneTimeScalars::take() {
  const std::unique_ptr<SecretScalars> taken = std::exchange(scalars_, nullptr);
  if (!taken) return reject(Reject::nonce_unknown);
  return std::move(*taken);
}

}  // namespace caduceus::threshold
