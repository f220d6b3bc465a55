#include "core/chain/committee.h"

#include <gtest/gtest.h>

#include "core/base/rng.h"
#include "test/attacks/bad_points.h"

namespace caduceus {
namespace {

struct bls_committee : testing::Test {
  SeededRng rng{1};
  std::vector<BlsCommitteeKey> keys;
  std::optional<BlsCommittee> committee;

  void SetUp() override {
    std::vector<G2> public_keys;
    for (int i = 0; i < 4; ++i) {
      BlsKey key = BlsKey::random(rng);
      public_keys.push_back(key.public_key);
      keys.emplace_back(std::move(key));
    }
    committee.emplace(public_keys);
  }
  // Claims the sum of three signatures for the first byte of the text, and one for the second.
  [[nodiscard]] Claim sum_of(std::string_view text) const {
    const std::array<Bytes, 2> said{Bytes{static_cast<Byte>(text[0])}, Bytes{static_cast<Byte>(text[1])}};
    Claim claim{{{said[0], SignerSet(4)}, {said[1], SignerSet(4)}}, {}};
    std::vector<SignaturePart> parts;
    for (std::size_t place = 0; place < 4; ++place) {
      const std::size_t which = place < 3 ? 0 : 1;
      claim.statements[which].signers.insert(place);
      parts.push_back(keys[place].sign(said.at(which)));
    }
    claim.sum = *committee->sum(parts);
    return claim;
  }
  [[nodiscard]] Claim part(std::size_t place) const {
    const Bytes statement{static_cast<Byte>(place), 7};
    return committee->part_of(place, statement, keys[place].sign(statement));
  }
  [[nodiscard]] std::optional<Reject> refusal(std::vector<Claim> claims) const {
    const auto verified = committee->verify(claims);
    return verified ? std::nullopt : std::optional(verified.error());
  }
  // Forges a claim: adds an error to what was signed.
  static void shift(Claim& claim, const G1& error) { claim.sum.point = (*G1::decode(claim.sum.point) + error).encode(); }
};

TEST_F(bls_committee, verifies_claims_together) {
  EXPECT_FALSE(refusal({}));
  EXPECT_FALSE(refusal({sum_of("ab")}));
  EXPECT_FALSE(refusal({sum_of("ab"), part(0), part(3), sum_of("cd")}));
  EXPECT_FALSE(refusal({part(1), part(1)}));
}

TEST_F(bls_committee, refuses_a_forged_claim_among_valid_ones) {
  const G1 error = Scalar::random(rng) * G1::generator();
  const std::vector<Claim> valid{part(0), sum_of("ab"), part(2)};
  for (std::size_t i = 0; i < valid.size(); ++i) {
    std::vector<Claim> claims = valid;
    shift(claims[i], error);
    EXPECT_EQ(refusal(claims), Reject::multi_signature_invalid) << i;
    claims = valid;
    claims[i].statements[0].statement.push_back(0);
    EXPECT_EQ(refusal(claims), Reject::multi_signature_invalid) << i;
    claims = valid;
    claims[i].sum.point.fill(0xff);
    EXPECT_EQ(refusal(claims), Reject::point_encoding) << i;
  }
}

// R1: what others sign with is decoded here, and not before.
TEST_F(bls_committee, refuses_what_is_no_point) {
  for (const auto& [what, bytes, reason] : bad_points<G1>()) {
    std::vector<Claim> claims{part(0), sum_of("ab")};
    std::ranges::copy(bytes, claims[1].sum.point.begin());
    EXPECT_EQ(refusal(claims), reason) << what;
    std::vector<SignaturePart> parts{keys[0].sign(Bytes{1}), keys[1].sign(Bytes{1})};
    std::ranges::copy(bytes, parts[1].point.begin());
    const auto sum = committee->sum(parts);
    ASSERT_FALSE(sum.has_value()) << what;
    EXPECT_EQ(sum.error(), reason) << what;
  }
}

// R6: as one plain sum these claims would be accepted, and are.
TEST_F(bls_committee, refuses_claims_whose_errors_cancel) {
  const G1 error = Scalar::random(rng) * G1::generator();
  std::vector<Claim> claims{part(0), part(1), part(2)};
  for (const auto& [first, second] : {std::pair(0U, 1U), std::pair(1U, 2U), std::pair(2U, 0U)}) {
    std::vector<Claim> shifted = claims;
    shift(shifted[first], error);
    shift(shifted[second], G1() - error);
    EXPECT_EQ(refusal(shifted), Reject::multi_signature_invalid) << first;
    Claim plain;
    std::vector<SignaturePart> sums;
    for (const Claim& claim : shifted) {
      plain.statements.push_back(claim.statements[0]);
      sums.push_back(claim.sum);
    }
    plain.sum = *committee->sum(sums);
    EXPECT_FALSE(refusal({plain}));
  }
}

// Two parts were exchanged. Each is valid in the other's place.
TEST_F(bls_committee, refuses_parts_in_each_others_place) {
  std::vector<Claim> claims{part(0), part(1)};
  std::swap(claims[0].sum, claims[1].sum);
  EXPECT_EQ(refusal(claims), Reject::multi_signature_invalid);
}

struct list_committee : testing::Test {
  SeededRng rng{1};
  std::vector<ListCommitteeKey> keys;
  std::optional<ListCommittee> committee;

  void SetUp() override {
    std::vector<Bytes32> public_keys;
    for (int i = 0; i < 4; ++i) public_keys.push_back(keys.emplace_back(BlsKey::random(rng)).public_key());
    committee.emplace(public_keys);
  }
  // Claims that members 0 and 3 said one thing, and member 2 another, as time-outs with two high views do.
  [[nodiscard]] Claim of_three() const {
    Claim claim{{{Bytes{1}, SignerSet(4)}, {Bytes{2}, SignerSet(4)}}, {}};
    claim.statements[0].signers.insert(0);
    claim.statements[1].signers.insert(2);
    claim.statements[0].signers.insert(3);
    claim.sum = *committee->sum(std::array{keys[0].sign(Bytes{1}), keys[2].sign(Bytes{2}), keys[3].sign(Bytes{1})});
    return claim;
  }
  [[nodiscard]] Claim of_one() const { return committee->part_of(1, Bytes{7}, keys[1].sign(Bytes{7})); }
  // Changes the second of two valid claims, and says whether they are refused.
  [[nodiscard]] bool refuses(const std::function<void(Claim&)>& change) const {
    std::vector<Claim> claims{of_one(), of_three()};
    change(claims[1]);
    const auto verified = committee->verify(claims);
    return !verified && verified.error() == Reject::multi_signature_invalid;
  }
};

TEST_F(list_committee, verifies_claims) {
  EXPECT_TRUE(committee->verify({}));
  EXPECT_TRUE(committee->verify(std::array{of_one(), of_three()}));
}

TEST_F(list_committee, refuses_every_changed_signature_and_statement) {
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_TRUE(refuses([&](Claim& claim) { claim.sum.list[i][0] ^= 1; })) << i;
    EXPECT_TRUE(refuses([&](Claim& claim) { claim.sum.list[i][32] ^= 1; })) << i;
  }
  for (std::size_t i = 0; i < 2; ++i) EXPECT_TRUE(refuses([&](Claim& claim) { claim.statements[i].statement.push_back(0); })) << i;
}

TEST_F(list_committee, a_list_has_one_signature_of_each_signer_in_their_order) {
  EXPECT_TRUE(refuses([](Claim& claim) { claim.sum.list.pop_back(); }));
  EXPECT_TRUE(refuses([](Claim& claim) { claim.sum.list.push_back(claim.sum.list.back()); }));
  EXPECT_TRUE(refuses([](Claim& claim) { claim.sum.list[2] = claim.sum.list[0]; }));
  EXPECT_TRUE(refuses([](Claim& claim) { std::swap(claim.sum.list[0], claim.sum.list[2]); }));
  EXPECT_TRUE(refuses([](Claim& claim) { claim.statements[0].signers.insert(1); }));
  EXPECT_TRUE(refuses([](Claim& claim) { claim = {}; }));
}

// Otherwise a liar's vote could bring a signature for an empty one, and the list would hold though no part does.
TEST_F(list_committee, a_part_is_one_signature) {
  for (const SignaturePart& part : {SignaturePart(), of_three().sum}) {
    const auto sum = committee->sum(std::array{keys[0].sign(Bytes{1}), part});
    EXPECT_TRUE(!sum && sum.error() == Reject::multi_signature_invalid);
  }
}

TEST_F(list_committee, neither_kind_of_signature_passes_for_the_other) {
  const BlsKey key = BlsKey::random(rng);
  const ListCommittee of_lists({ListCommitteeKey(key).public_key()});
  const BlsCommittee of_points(std::array{key.public_key});
  const Claim listed = of_lists.part_of(0, Bytes{1}, ListCommitteeKey(key).sign(Bytes{1}));
  const Claim summed = of_points.part_of(0, Bytes{1}, {sign_part(key, Bytes{1}).encode()});
  EXPECT_TRUE(of_lists.verify(std::array{listed}) && of_points.verify(std::array{summed}));
  EXPECT_FALSE(of_lists.verify(std::array{summed}));
  EXPECT_FALSE(of_points.verify(std::array{listed}));
}

// The identity as key and as R, with S = 0, satisfies the equation for every message.
TEST_F(list_committee, a_key_of_small_order_signs_nothing) {
  const ListCommittee weak({Bytes32{1}});
  EXPECT_FALSE(weak.verify(std::array{weak.part_of(0, Bytes{1}, {.list = {Ed25519Signature{1}}})}));
}

TEST_F(list_committee, points_are_encoded_as_ever_and_lists_after_their_count) {
  const SignaturePart point{G1::generator().encode()}, list = of_three().sum;
  EXPECT_EQ(encode(point), encode(G1::generator()));
  EXPECT_EQ(encode(SignaturePart()), Bytes(48));
  Bytes bytes = encode(list);
  EXPECT_EQ(bytes.size(), 1U + 3 * 64);
  EXPECT_EQ(bytes[0], 3);
  for (const SignaturePart& one : {point, list, SignaturePart()}) EXPECT_TRUE(decode<SignaturePart>(encode(one)) == one);
  bytes[0] = 4;
  EXPECT_EQ(decode<SignaturePart>(bytes).error(), Reject::truncated);
}

}  // namespace

}  // namespace caduceus
