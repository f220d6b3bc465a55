// Describes a secret that k of n holders have together (docs/protocol.md §12): Shamir's sharing with Feldman's
// commitments.
#pragma once

#include "core/crypto/registration.h"
#include "core/threshold/proof.h"

namespace caduceus::threshold {

// HolderNumber counts holders from 1. A holder's share is the polynomial's value at its number.
using HolderNumber = std::uint16_t;
constexpr std::size_t most_holders = 128;

enum class SecretName : std::uint8_t { signing, agreement, aggregate, accounts, vault };
constexpr bool is_known(SecretName secret) { return secret <= SecretName::vault; }

// SharedSecret is what everybody knows of a sharing. Commitments are in G1 only: the vault's key in G2 would show
// every template.
struct SharedSecret {
  SecretName name = SecretName::signing;
  std::uint64_t round = 0;
  HolderNumber holders = 1;               // n
  List<G1, most_holders, 1> commitments;  // a_0·P1 to a_{k−1}·P1

  static auto fields(auto& self, auto visit) { return visit(self.name, self.round, self.holders, self.commitments); }
  // Errors: Reject::deal_terms.
  [[nodiscard]] Checked<void> check() const;

  [[nodiscard]] const G1& public_key() const { return commitments.items.front(); }
  // Returns share·P1 of a holder. Errors: Reject::holder_unknown.
  [[nodiscard]] Checked<G1> share_key(HolderNumber holder) const;
  // Checks that these are k holders or more, strictly ascending. Errors: Reject::holder_unknown, holders_too_few.
  [[nodiscard]] Checked<void> check_quorum(std::span<const HolderNumber> quorum) const;
};

struct KeyShare {
  HolderNumber holder = 1;
  Secret<Scalar> value;

  static auto fields(auto& self, auto visit) { return visit(self.holder, self.value); }
};

// IssuingSecrets are the four secrets of enrolment, in the order of SecretName.
using IssuingSecrets = std::array<SharedSecret, 4>;

// Describes the authority as the only holder of its secrets, so that handing them over is dealing anew. Genesis has
// the key of accounts in G2 only; the authority names that key in G1. Errors: Reject::deal_secret.
[[nodiscard]] Checked<IssuingSecrets> held_by_authority(const SystemParameters& parameters, const G2& accounts_g2, const G1& accounts_g1);

// Returns Σ holder^i·commitments[i].
G1 committed_share(std::span<const G1> commitments, HolderNumber holder);
// Returns λ, the factor of a holder's share in the secret. REQUIRES: the quorum has the holder, and nobody twice.
Scalar lagrange(std::span<const HolderNumber> quorum, HolderNumber holder);

template <class Messages>
std::vector<HolderNumber> holders_of(const Messages& messages) {
  std::vector<HolderNumber> holders(messages.size());
  std::ranges::transform(messages, holders.begin(), [](const auto& message) { return message.holder; });
  return holders;
}

// OneTimeScalars keeps a holder's nonces between two rounds. Answering twice under one nonce gives a secret away, so
// the class has no copy and no codec: neither a restart nor a restored backup can bring a nonce back.
class OneTimeScalars {
 public:
  OneTimeScalars() = default;
  explicit OneTimeScalars(SecretScalars scalars) : scalars_(std::make_unique<SecretScalars>(std::move(scalars))) {}

  // Gives the scalars out, once. Errors: Reject::nonce_unknown.
  [[nodiscard]] Checked<SecretScalars> take();

 private:
  std::unique_ptr<SecretScalars> scalars_;
};

}  // namespace caduceus::threshold
