// Signs SUP's transactions, and verifies all signatures of many of them at once (docs/protocol.md §2 R3, §3, §7, §8).
//
// The doctor and the hospital of a tx_ur each draw a nonce and set it. When both nonces stand in the transaction, each
// party signs htxU, and the hospital puts the two parts together:
//
//   OwnNonce own = OwnNonce::draw(rng);  transaction.nonces[place] = own.value();
//   auto part = sign_part(net, transaction, std::move(own), keys.aggregate, rng);
//   auto done = complete(transaction, {{theirs, ours}});
#pragma once

#include <deque>
#include <map>
#include <memory>
#include <optional>

#include "core/chain/sup_transaction.h"

namespace caduceus {

// Returns w = (net, "SUP", purpose, IDs, nonces).
template <class Terms>
[[nodiscard]] NonceTerms nonce_terms(const NetworkId& net, const SupSigned<Terms>& transaction) {
  NonceTerms terms{net, "SUP", Terms::purpose, {}, {transaction.nonces.begin(), transaction.nonces.end()}};
  for (const Identity* signer : transaction.terms.signers()) terms.signers.push_back(*signer);
  return terms;
}

// Returns one signer's (S, T) on htx. REQUIRES: all nonces stand in the transaction. Errors:
// Reject::aggregate_w_not_own if `own` does not stand at the signer's place.
template <class Terms>
[[nodiscard]] Checked<IndividualSignature> sign_part(const NetworkId& net, const SupSigned<Terms>& transaction, OwnNonce own,
                                                     const AggregateKey& signer, Rng& rng) {
  TRY(UnusedString w, std::move(own).claim(nonce_terms(net, transaction), signer.identity));
  return sign(signer, hash_of(transaction.terms), std::move(w), rng);
}

// Returns (ΣS, ΣT). Errors: Reject::point_is_identity if the parts cancel.
[[nodiscard]] Checked<EncodedSum> sum_parts(std::span<const IndividualSignature> parts);

// Adds the sum of all signers' parts to the transaction. The parts may come in any order. Errors:
// Reject::point_is_identity.
template <class Terms>
[[nodiscard]] Checked<SupSigned<Terms>> complete(SupSigned<Terms> transaction,
                                                 const std::array<IndividualSignature, SupSigned<Terms>::signer_count>& parts) {
  TRY(transaction.sum, sum_parts(parts));
  return transaction;
}

// Signs a transaction that has one signer. REQUIRES: `signer` is the key of the terms' signer (CHECK).
template <class Terms>
  requires(SupSigned<Terms>::signer_count == 1)
[[nodiscard]] SupSigned<Terms> sign_terms(const NetworkId& net, const Terms& terms, const AggregateKey& signer, Rng& rng) {
  OwnNonce own = OwnNonce::draw(rng);
  SupSigned<Terms> transaction{terms, {own.value()}, {}};
  const auto part = sign_part(net, transaction, std::move(own), signer, rng);
  CHECK(part.has_value());
  transaction.sum = EncodedSum::of(*part);
  return transaction;
}

// Signs the opening of a hospital's or a doctor's account. REQUIRES: `signer` is the key of that account (CHECK), and
// the PKG's signature stands in the terms.
[[nodiscard]] Registration sign_registration(const NetworkId& net, const G1& ppub, const RegistrationTerms& terms, const SigningKey& signer,
                                             Rng& rng);

// Signs a hospital's word for a change of the committee, or against its own approval of one.
[[nodiscard]] SeatTransaction sign_seat_change(const NetworkId& net, SeatChange change, const Identity& hospital, const BlsKey& key,
                                               Time ts, bool withdraws = false);

// Signs an encoded word about the master secrets.
[[nodiscard]] CustodyTransaction sign_custody_word(const NetworkId& net, Bytes word, const Identity& hospital, const BlsKey& key);

// TransactionKeys are what every transaction is verified against. They come from genesis.
struct TransactionKeys {
  NetworkId net{};
  SystemParameters parameters;
  G2 pkg;  // the PKG's BLS key, whose possession was proved
};

// VerifiedTransaction is a transaction whose signatures hold. The state says whether it is valid on top of that state.
class VerifiedTransaction {
 public:
  [[nodiscard]] const SupTransaction& value() const { return value_; }
  [[nodiscard]] const TransactionHash& hash() const { return hash_; }
  // Returns the hash of the transaction's w: two transactions under one w do not stand in one block (R4). Returns zero
  // if there is no identity-based signature.
  [[nodiscard]] const Bytes32& w() const { return w_; }

 private:
  friend class TransactionVerifier;
  VerifiedTransaction(SupTransaction value, const TransactionHash& hash, const Bytes32& w) : value_(std::move(value)), hash_(hash), w_(w) {}
  SupTransaction value_;
  TransactionHash hash_;
  Bytes32 w_;
};

// Remembers transactions whose signatures hold, so that a block of transactions which came one by one before costs
// nothing more. An object of this class has one owner. A derived class that locks lets several threads share what each
// of them verified.
class SignatureCache {
 public:
  SignatureCache() = default;
  SignatureCache(const SignatureCache&) = delete;
  SignatureCache& operator=(const SignatureCache&) = delete;
  virtual ~SignatureCache() = default;

  // Finds a transaction by its digest, and returns H(w): zero if the transaction has no identity-based signature.
  [[nodiscard]] virtual std::optional<Bytes32> find(const Bytes32& digest) const;
  // Adds a transaction. The oldest one goes when there are more than `most`.
  virtual void add(const Bytes32& digest, const Bytes32& w);

  // Is as many as the two lanes of a hospital's pool hold, some 10 MiB.
  static constexpr std::size_t most = 1U << 16U;

 private:
  std::map<Bytes32, Bytes32> known_;
  std::deque<Bytes32> by_age_;
};

// Verifies signatures. It needs no state but caches, of identities and of verified transactions. A verifier has one
// owner: each thread that verifies has its own. All verifiers may share one SignatureCache, if that locks.
class TransactionVerifier {
 public:
  // Takes about 400 bytes for each cached identity.
  TransactionVerifier(const TransactionKeys& keys, std::size_t cached_identities,
                      std::shared_ptr<SignatureCache> verified = std::make_shared<SignatureCache>());

  // Verifies every signature in these transactions, all identity-based ones as one batch with fresh weights. A licence
  // is checked against the L in its signature; the state compares that L with the account's. Errors:
  // Reject::aggregate_w_reused (also for one w in two transactions, R4), aggregate_invalid, transaction_pkg,
  // possession_of_sealing_key, signature_other_key, signature_invalid, multi_signature_invalid, possession_invalid,
  // point_…, scalar_….
  [[nodiscard]] Checked<void> verify(std::span<const SupTransaction> transactions, Rng& rng);

  // Verifies each transaction by itself, and gives each its own reason. It verifies batches, and halves one that fails
  // (R6).
  [[nodiscard]] std::vector<Checked<VerifiedTransaction>> verify_each(std::vector<SupTransaction> transactions, Rng& rng);

 private:
  struct Sum;
  // Checks all but the identity-based signatures, and adds their sum to `sums`.
  [[nodiscard]] Checked<void> check_alone(const SupTransaction& transaction, std::size_t place, std::vector<Sum>& sums) const;
  [[nodiscard]] Checked<void> verify_sums(std::span<const Sum> sums, Rng& rng);

  // Known is a transaction's digest, over its signatures and the keys that verify them, and H(w).
  struct Known {
    Bytes32 digest{};
    Bytes32 w{};
  };
  [[nodiscard]] Bytes32 digest_of(const SupTransaction& transaction) const;

  TransactionKeys keys_;
  Bytes32 keys_digest_;
  HashedIdentities identities_;
  std::shared_ptr<SignatureCache> verified_;
};

}  // namespace caduceus
