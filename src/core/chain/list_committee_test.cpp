#include "core/chain/list_committee.h"

#include <gtest/gtest.h>

#include "core/base/rng.h"
#include "core/chain/bls_committee.h"

namespace caduceus {
namespace {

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
