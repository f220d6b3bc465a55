#include "host/sup/remembering_committee.h"

#include <gtest/gtest.h>

#include "core/base/rng.h"
#include "core/chain/committee.h"

namespace caduceus {
namespace {

// Counts the claims that it is asked about.
class AskedCommittee final : public Committee {
 public:
  AskedCommittee(std::vector<Bytes32> keys, std::size_t& asked) : committee_(std::move(keys)), asked_(asked) {}
  [[nodiscard]] std::uint16_t size() const override { return committee_.size(); }
  [[nodiscard]] Checked<void> verify(std::span<const Claim> claims) const override {
    asked_ += claims.size();
    return committee_.verify(claims);
  }
  [[nodiscard]] Checked<SignaturePart> sum(std::span<const SignaturePart> parts) const override { return committee_.sum(parts); }

 private:
  ListCommittee committee_;
  std::size_t& asked_;
};

struct remembering_committee : testing::Test {
  SeededRng rng{1};
  std::vector<ListCommitteeKey> others;  // of the places 1 to 3
  std::size_t asked = 0;
  std::optional<RememberingCommittee> own;  // of place 0

  void SetUp() override {
    auto key = std::make_unique<ListCommitteeKey>(BlsKey::random(rng));
    std::vector<Bytes32> keys{key->public_key()};
    for (int i = 0; i < 3; ++i) keys.push_back(others.emplace_back(BlsKey::random(rng)).public_key());
    own.emplace(std::make_unique<AskedCommittee>(keys, asked), 0, std::move(key));
  }
  [[nodiscard]] SignaturePart signed_by(std::size_t place, const Bytes& statement) const {
    return place == 0 ? own->sign(statement) : others[place - 1].sign(statement);
  }
  [[nodiscard]] Claim certificate(std::initializer_list<std::size_t> places, const Bytes& statement) const {
    Claim claim{{{statement, SignerSet(4)}}, {}};
    for (const std::size_t place : places) {
      claim.statements[0].signers.insert(place);
      claim.sum.list.push_back(signed_by(place, statement).list[0]);
    }
    return claim;
  }
  [[nodiscard]] bool takes(const Claim& claim) const { return own->verify({&claim, 1}).has_value(); }
};

TEST_F(remembering_committee, verifies_no_signature_twice_and_none_of_its_own) {
  EXPECT_TRUE(takes(certificate({0, 1, 2}, {7})));
  EXPECT_EQ(asked, 2U);
  EXPECT_TRUE(takes(certificate({1, 2, 3}, {7})));
  EXPECT_EQ(asked, 3U);
}

TEST_F(remembering_committee, knows_a_signature_only_for_its_signer_and_statement) {
  for (const std::size_t place : {0U, 1U}) {
    const SignaturePart known = signed_by(place, {7});
    EXPECT_TRUE(takes(own->part_of(place, {7}, known)));
    EXPECT_FALSE(takes(own->part_of(place, {8}, known)));
    EXPECT_FALSE(takes(own->part_of(2, {7}, known)));
    EXPECT_FALSE(takes(own->part_of(place, {7}, signed_by(place, {8}))));
  }
}

TEST_F(remembering_committee, refuses_again_what_it_refused) {
  Claim forged = certificate({0, 1, 2}, {7});
  forged.sum.list[2][0] ^= 1;
  EXPECT_FALSE(takes(forged));
  EXPECT_FALSE(takes(forged));
}

TEST_F(remembering_committee, refuses_a_list_of_known_signatures_that_is_too_short_or_too_long) {
  const Claim good = certificate({0, 1, 2}, {7});
  EXPECT_TRUE(takes(good));
  Claim changed = good;
  changed.sum.list.push_back(good.sum.list[0]);
  EXPECT_FALSE(takes(changed));
  for (const std::size_t left : {2U, 0U}) {
    changed.sum.list.resize(left);
    EXPECT_FALSE(takes(changed));
  }
}

TEST_F(remembering_committee, forgets_the_oldest) {
  const Claim first = certificate({1}, {7});
  EXPECT_TRUE(takes(first));
  for (std::size_t i = 0; i < RememberingCommittee::most; ++i) static_cast<void>(own->sign(Bytes(i + 2)));
  EXPECT_TRUE(takes(first));
  EXPECT_EQ(asked, 2U);
}

TEST_F(remembering_committee, leaves_sums_of_points_to_their_committee) {
  BlsKey key = BlsKey::random(rng);
  const std::vector keys{key.public_key};
  const RememberingCommittee alone(std::make_unique<BlsCommittee>(keys), 0, std::make_unique<BlsCommitteeKey>(std::move(key)));
  EXPECT_TRUE(alone.verify(std::array{alone.part_of(0, {7}, alone.sign(Bytes{7}))}));
  EXPECT_FALSE(alone.verify(std::array{alone.part_of(0, {8}, alone.sign(Bytes{7}))}));
  EXPECT_FALSE(alone.verify(std::array{alone.part_of(0, {7}, signed_by(1, {7}))}));
}

}  // namespace
}  // namespace caduceus
