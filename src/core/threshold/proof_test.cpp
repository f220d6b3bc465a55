#include "core/threshold/proof.h"

#include "test/attacks/refusal.h"

namespace caduceus::threshold {
namespace {

TEST(secret_products, agree_with_plain_multiplication) {
  SeededRng rng(1);
  const Scalar ones = Scalar::reduce(Bytes(32, 0x11));
  SecretScalars scalars = random_scalars(40, rng);
  scalars.insert(scalars.end(), {Scalar(), Scalar(1), Scalar(16), Scalar() - Scalar(1), ones, ones - Scalar(1)});
  const G1 base = Scalar::random(rng) * G1::generator();
  const FixedBase table(base);
  std::vector<G1> points;
  G1 expected;
  for (const Scalar& scalar : scalars) {
    EXPECT_EQ(table.times(scalar), scalar * base);
    // Equal and opposite points lead the sums through doublings and the identity.
    points.push_back(negated_if(points.size() % 2 == 0 ? 0U : 1U, Scalar(1 + rng.below(2)) * base));
    expected += scalar * points.back();
  }
  EXPECT_EQ(secret_combination(scalars, points), expected);
  EXPECT_EQ(public_combination(scalars, points), expected);
  EXPECT_EQ(negated_if(0, base), base);
  EXPECT_EQ(negated_if(1, base), G1() - base);
}

TEST(linear_proof, binds_context_images_and_bases) {
  SeededRng rng(2);
  const SecretScalars x = random_scalars(2, rng);
  const G1& p = G1::generator();
  const G1 q = Scalar::random(rng) * p;
  const Relation<2> right{{1}, {{x[0] * p, {p, G1()}}, {x[0] * q + x[1] * p, {q, p}}}};
  const LinearProof<2> proof = right.prove(x, rng);
  EXPECT_THAT(right.verify(proof, Reject::deal_proof), accepted());
  std::vector others(3, right);
  others[0].context[0] = 2;
  others[1].equations[1].image += p;
  others[2].equations[1].bases[0] += p;
  for (const auto& other : others) EXPECT_THAT(other.verify(proof, Reject::deal_proof), refused_as(Reject::deal_proof));
  EXPECT_THAT(others[1].verify(others[1].prove(x, rng), Reject::deal_proof), refused_as(Reject::deal_proof));
}

TEST(linear_proof, errors_in_two_points_do_not_cancel) {
  SeededRng rng(3);
  const SecretScalars x = random_scalars(2, rng);
  const G1 unknown = rfc9380_g1({}, "unknown");
  const std::array points{x[0] * G1::generator() + unknown, x[1] * G1::generator() - unknown};
  const Bytes32 context = digest("test", points);
  EXPECT_THAT(verify_logarithms(context, points, prove_logarithms(context, x, rng), Reject::deal_proof), refused_as(Reject::deal_proof));
}

TEST(linear_proof, repeated_randomness_gives_two_statements_other_nonces) {
  SeededRng first(4);
  SeededRng again(4);
  EXPECT_NE(hedged_nonces({1}, std::array{Scalar(5)}, 1, first), hedged_nonces({2}, std::array{Scalar(5)}, 1, again));
}

}  // namespace
}  // namespace caduceus::threshold
