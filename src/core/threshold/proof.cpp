#include "core/threshold/proof.h"

namespace caduceus::threshold {
namespace {

SecretBytes concatenated(const auto& values) {
  SecretWriter writer;
  for (const auto& value : values) write(writer, value);
  return writer.take();
}

template <std::size_t Witnesses>
Bytes32 statement_hash(const Relation<Witnesses>& relation) {
  return hash({as_bytes("relation"), relation.context, concatenated(relation.equations).expose()});
}

Scalar relation_challenge(const Bytes32& statement, std::span<const G1> commitments) {
  return hash_to_scalar(ScalarHash::h2, {as_bytes("relation"), statement, concatenated(commitments).expose()});
}

G1 right_side(std::span<const Scalar> scalars, std::span<const G1> bases) {
  G1 total;
  for (std::size_t i = 0; i < bases.size(); ++i) {
    if (!bases[i].is_identity()) total += scalars[i] * bases[i];
  }
  return total;
}

}  // namespace

std::vector<Scalar> weights_of(const Bytes32& context, std::size_t count) {
  std::vector<Scalar> weights(count);
  for (std::size_t i = 0; i < count; ++i) {
    const Bytes32 bytes = digest("weight", context, static_cast<std::uint32_t>(i));
    weights[i] = Scalar::reduce(ByteView(bytes).first(weight_bits / 8));
  }
  return weights;
}

SecretScalars hedged_nonces(const Bytes32& statement, std::span<const Scalar> witnesses, std::size_t count, Rng& rng) {
  const SecretKey seed(hash({as_bytes("nonces"), statement, concatenated(witnesses).expose(), rng.bytes<32>()}));
  SecretScalars nonces(count);
  for (std::size_t i = 0; i < count; ++i) {
    nonces[i] = hash_to_scalar(ScalarHash::h0, {as_bytes("nonces"), seed.expose(), big_endian(static_cast<std::uint32_t>(i))});
  }
  return nonces;
}

template <std::size_t Witnesses>
LinearProof<Witnesses> Relation<Witnesses>::prove(const SecretScalars& witnesses, Rng& rng) const {
  CHECK(witnesses.size() == Witnesses);
  const Bytes32 statement = statement_hash(*this);
  const SecretScalars nonces = hedged_nonces(statement, witnesses, Witnesses, rng);
  WipedVector<G1> commitments(equations.size());
  for (std::size_t i = 0; i < equations.size(); ++i) commitments[i] = right_side(nonces, equations[i].bases);
  LinearProof<Witnesses> proof{published(relation_challenge(statement, commitments)), {}};
  for (std::size_t i = 0; i < Witnesses; ++i) proof.responses[i] = published(nonces[i] + proof.challenge * witnesses[i]);
  return proof;
}

template <std::size_t Witnesses>
Checked<void> Relation<Witnesses>::verify(const LinearProof<Witnesses>& proof, Reject otherwise) const {
  WipedVector<G1> commitments;
  for (const auto& equation : equations) {
    commitments.push_back(right_side(proof.responses, equation.bases) - proof.challenge * equation.image);
    if (commitments.back().is_identity()) return reject(otherwise);
  }
  if (!declassify((relation_challenge(statement_hash(*this), commitments) - proof.challenge).is_zero())) return reject(otherwise);
  return {};
}

template struct Relation<1>;
template struct Relation<2>;
template struct Relation<3>;

Scalar inner_product(std::span<const Scalar> a, std::span<const Scalar> b) {
  CHECK(a.size() == b.size());
  Scalar total;
  for (std::size_t i = 0; i < a.size(); ++i) total += a[i] * b[i];
  return total;
}

LinearProof<1> prove_logarithms(const Bytes32& context, std::span<const Scalar> logarithms, Rng& rng) {
  const SecretScalars folded{inner_product(weights_of(context, logarithms.size()), logarithms)};
  return Relation<1>{context, {{folded[0] * G1::generator(), {G1::generator()}}}}.prove(folded, rng);
}

Checked<void> verify_logarithms(const Bytes32& context, std::span<const G1> points, const LinearProof<1>& proof, Reject otherwise) {
  const G1 folded = public_combination(weights_of(context, points.size()), points, weight_bits);
  return Relation<1>{context, {{folded, {G1::generator()}}}}.verify(proof, otherwise);
}

}  // namespace caduceus::threshold
