// Proves knowledge of scalars that satisfy linear equations in G1 (docs/protocol.md, "Proofs of linear relations").
// Schnorr's proof and the proof of equal logarithms are the cases of one and of two equations.
#pragma once

#include "core/crypto/hash.h"
#include "core/threshold/products.h"

namespace caduceus::threshold {

// Returns H(tag, the encoding of each value).
template <class... Values>
Bytes32 digest(std::string_view tag, const Values&... values) {
  return hash({as_bytes(tag), encode(values)...});
}

constexpr std::size_t weight_bits = 128;
// Returns weights that fold many equations into one. REQUIRES: the context is a hash of all that is weighed.
std::vector<Scalar> weights_of(const Bytes32& context, std::size_t count);

// Returns a prover's nonces. A random device that repeats itself gives no two statements the same nonces.
SecretScalars hedged_nonces(const Bytes32& statement, std::span<const Scalar> witnesses, std::size_t count, Rng& rng);

// Equation says that image = Σ witness[i]·bases[i]. The identity is the base of a witness that does not occur.
template <std::size_t Witnesses>
struct Equation {
  G1 image;
  std::array<G1, Witnesses> bases;

  static auto fields(auto& self) { return std::tie(self.image, self.bases); }
};

template <std::size_t Witnesses>
struct LinearProof {
  Scalar challenge;
  std::array<Scalar, Witnesses> responses;

  static auto fields(auto& self) { return std::tie(self.challenge, self.responses); }
};

// Relation is a statement about 1 to 3 witnesses. Proving and verifying take constant time, so images may be secret.
template <std::size_t Witnesses>
struct Relation {
  Bytes32 context{};  // names the proof's use, its maker, and the message that it stands in
  WipedVector<Equation<Witnesses>> equations;

  [[nodiscard]] LinearProof<Witnesses> prove(const SecretScalars& witnesses, Rng& rng) const;
  // Errors: `otherwise`.
  [[nodiscard]] Checked<void> verify(const LinearProof<Witnesses>& proof, Reject otherwise) const;
};

// Returns Σ a[i]·b[i].
Scalar inner_product(std::span<const Scalar> a, std::span<const Scalar> b);

// Proves knowledge of the logarithms of many points to P1. REQUIRES: the context is a hash of these points, too.
LinearProof<1> prove_logarithms(const Bytes32& context, std::span<const Scalar> logarithms, Rng& rng);
// Errors: `otherwise`.
[[nodiscard]] Checked<void> verify_logarithms(const Bytes32& context, std::span<const G1> points, const LinearProof<1>& proof,
                                              Reject otherwise);

}  // namespace caduceus::threshold
