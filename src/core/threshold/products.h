// Multiplies thousands of public points of G1 by secret scalars, in constant time and in less than half the time that
// single multiplications take.
#pragma once

#include <span>
#include <vector>

#include "core/crypto/sealing_key.h"

namespace caduceus::threshold {

template <class T>
using WipedVector = std::vector<T, WipingAllocator<T>>;
using SecretScalars = WipedVector<Scalar>;

SecretScalars random_scalars(std::size_t count, Rng& rng);

// Mark a result of secrets as public. A point loses its projective form, which would tell how it was computed.
G1 published(const G1& point);
Scalar published(Scalar scalar);

// Returns −point if `bit` is 1, and the point if `bit` is 0.
G1 negated_if(unsigned bit, const G1& point);

// FixedBase multiplies one public point by many scalars. Its table costs as much as ten plain multiplications.
class FixedBase {
 public:
  // REQUIRES: the base is not the identity.
  explicit FixedBase(G1 base);
  [[nodiscard]] G1 times(const Scalar& scalar) const;

 private:
  std::vector<std::vector<AffineG1>> rows_;  // row i has 1 to 16 times 16^i·base
};

// Returns Σ scalars[i]·points[i]. REQUIRES: there are as many of each, and no point is the identity.
G1 secret_combination(std::span<const Scalar> scalars, std::span<const G1> points);
// Returns Σ scalars[i]·points[i] in variable time. REQUIRES: the scalars are public, and below 2^bits.
G1 public_combination(std::span<const Scalar> scalars, std::span<const G1> points, std::size_t bits = 255);

// Long lists of points stay encoded in messages, so that cheap checks come before the costly decoding.
std::vector<EncodedG1> encode_points(std::span<const G1> points);
// Errors: as G1::decode().
[[nodiscard]] Checked<std::vector<G1>> decode_points(std::span<const EncodedG1> encoded);

}  // namespace caduceus::threshold
