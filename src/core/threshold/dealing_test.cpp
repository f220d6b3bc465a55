#include "test/attacks/refusal.h"
#include "test/threshold_world.h"

namespace caduceus::threshold {
namespace {

Numbers any_holders(std::size_t count, HolderNumber n, SeededRng& rng) {
  Numbers chosen;
  for (HolderNumber j = 1; j <= n; ++j) {
    if (rng.below(n - j + 1U) < count - chosen.size()) chosen.push_back(j);
  }
  return chosen;
}

class dealing : public testing::Test {
 protected:
  SeededRng rng{1};
  RoundSetup setup{std::nullopt, 2, 4, rng};
  DealRound round{setup.terms};

  Deal deal_by(HolderNumber dealer) { return make_deal(setup.terms, setup.keys[dealer - 1U], rng); }
  // Returns a deal of dealer 1 that is changed, and then proved as well as the dealer can.
  Deal changed_deal(const std::function<void(Deal&)>& change) {
    SeededRng same = rng;
    Deal deal = deal_by(1);
    SecretScalars logarithms = random_scalars(3, same);
    logarithms.push_back(setup.keys[0].value.expose());
    change(deal);
    deal.proof = prove_logarithms(deal.id(), logarithms, rng);
    return deal;
  }
  void commit(std::initializer_list<Deal> deals) {
    for (const Deal& deal : deals) ASSERT_THAT(round.add(deal), accepted());
    round.end_deals();
  }
};

TEST_F(dealing, any_k_deal_anew_to_any_set_and_fewer_pool_in_vain) {
  Dealt held(nullptr, {1, 2, 3, 4}, 2, 4, rng);
  const G1 key = held.secret.public_key();
  for (int turn = 0; turn < 25; ++turn) {
    const auto n = static_cast<HolderNumber>(1 + rng.below(8));
    const auto k = static_cast<HolderNumber>(1 + rng.below(n));
    const std::size_t dealers = held.terms.threshold + rng.below(held.shares.size() - held.terms.threshold + 1);
    held = Dealt(&held, any_holders(dealers, held.secret.holders, rng), k, n, rng);
    EXPECT_EQ(held.secret.public_key(), key);
    EXPECT_EQ(held.pooled(any_holders(k, n, rng)) * G1::generator(), key);
    const Numbers fewer = any_holders(k - 1U, n, rng);
    EXPECT_NE(held.pooled(fewer) * G1::generator(), key);
    EXPECT_THAT(held.secret.check_quorum(fewer), refused_as(Reject::holders_too_few));
  }
}

TEST_F(dealing, an_old_share_neither_adds_to_new_ones_nor_deals) {
  const Dealt old(nullptr, {1, 2}, 2, 4, rng);
  Dealt fresh(&old, {2, 3}, 2, 4, rng);
  fresh.shares[0].value = old.of(1).value.copy();
  EXPECT_NE(fresh.pooled({1, 2}), old.pooled({1, 2}));
  const RoundSetup next(fresh.secret, 2, 4, rng);
  EXPECT_THAT(DealRound(next.terms).add(make_deal(next.terms, old.of(1), rng)), refused_as(Reject::deal_secret));
}

TEST_F(dealing, the_authority_deals_the_secrets_of_genesis_only) {
  const HandedOver world(2, 4, rng);
  EXPECT_EQ(world.dealt[0].pooled({2, 4}), world.master.signing.expose());
  const DealTerms& terms = world.dealt[0].terms;
  EXPECT_THAT(DealRound(terms).add(make_deal(terms, {1, world.master.agreement.copy()}, rng)), refused_as(Reject::deal_secret));
  EXPECT_THAT(held_by_authority(world.issuers.parameters, world.issuers.accounts_key, G1::generator()), refused_as(Reject::deal_secret));
}

TEST_F(dealing, a_bad_share_costs_the_dealer_its_deal) {
  const Deal bad = changed_deal([](Deal& deal) { deal.shares.items[2] += Scalar(1); });
  const Deal second = deal_by(2);
  const Deal third = deal_by(3);
  commit({bad, second, third});
  DealRound silent = round;
  ASSERT_THAT(silent.end_complaints(), accepted());
  EXPECT_THAT(silent.share(setup.keys[2]), refused_as(Reject::deal_share));

  const std::vector<Complaint> complaints = round.complaints(setup.keys[2], rng);
  ASSERT_EQ(complaints.size(), 1U);
  EXPECT_THAT(silent.add(complaints[0]), refused_as(Reject::deal_terms));
  EXPECT_THAT(round.add(complaints[0]), accepted());
  EXPECT_THAT(round.add(complaints[0]), refused_as(Reject::holder_unknown));
  EXPECT_EQ(round.end_complaints().value().public_key(), second.commitments.items[0] + third.commitments.items[0]);
  EXPECT_THAT(round.share(setup.keys[2]), accepted());
}

TEST_F(dealing, a_false_complaint_is_refused_and_without_its_proof_would_frame_the_dealer) {
  const Deal honest = deal_by(1);
  commit({honest, deal_by(2)});
  EXPECT_THAT(round.add(make_complaint(honest, setup.keys[3], rng)), refused_as(Reject::complaint_false));
  const Complaint framing = make_complaint(honest, {4, Secret<Scalar>(Scalar(9))}, rng);
  EXPECT_THAT(honest.open_share(4, framing.agreed), refused_as(Reject::deal_share));
  EXPECT_THAT(round.add(framing), refused_as(Reject::complaint_proof));
  EXPECT_THAT(round.end_complaints(), accepted());
}

TEST_F(dealing, without_the_proof_a_complaint_would_open_an_honest_deal) {
  const Deal honest = deal_by(2);
  const Deal bait = changed_deal([&](Deal& deal) { deal.ephemeral = honest.ephemeral; });
  const Complaint provoked = make_complaint(bait, setup.keys[2], rng);
  EXPECT_THAT(bait.open_share(3, provoked.agreed), refused_as(Reject::deal_share));
  EXPECT_THAT(honest.open_share(3, provoked.agreed), accepted());
  EXPECT_THAT(round.add(bait), refused_as(Reject::deal_proof));
}

TEST_F(dealing, a_dealer_neither_cancels_another_nor_deals_in_its_name) {
  const Deal honest = deal_by(2);
  for (const std::size_t i : {0U, 1U}) {
    EXPECT_THAT(round.add(changed_deal([&](Deal& deal) { deal.commitments.items[i] -= honest.commitments.items[i]; })),
                refused_as(Reject::deal_proof));
  }
  EXPECT_THAT(round.add(changed_deal([](Deal& deal) { deal.dealer = 3; })), refused_as(Reject::deal_proof));
}

TEST_F(dealing, deals_keep_to_terms_and_phases) {
  EXPECT_THAT(round.add(changed_deal([](Deal& deal) { deal.terms[0] ^= 1; })), refused_as(Reject::deal_terms));
  EXPECT_THAT(round.add(changed_deal([](Deal& deal) { deal.shares.items.pop_back(); })), refused_as(Reject::deal_terms));
  EXPECT_THAT(round.add(changed_deal([](Deal& deal) { deal.commitments.items.push_back(deal.ephemeral); })),
              refused_as(Reject::deal_terms));
  for (const HolderNumber stranger : Numbers{0, 5})
    EXPECT_THAT(round.add(changed_deal([&](Deal& deal) { deal.dealer = stranger; })), refused_as(Reject::holder_unknown));
  EXPECT_THAT(round.add(deal_by(1)), accepted());
  EXPECT_THAT(round.add(deal_by(1)), refused_as(Reject::holder_unknown));
  EXPECT_THAT(round.add(Complaint{}), refused_as(Reject::deal_terms));
  EXPECT_THAT(round.add(ShareReceipt{}), refused_as(Reject::deal_terms));
  EXPECT_THAT(round.end_complaints(), refused_as(Reject::deal_terms));
  round.end_deals();
  EXPECT_THAT(round.add(deal_by(2)), refused_as(Reject::deal_terms));
  EXPECT_THAT(round.end_complaints(), refused_as(Reject::holders_too_few));
  EXPECT_THAT(round.share(setup.keys[0]), refused_as(Reject::deal_terms));
}

TEST_F(dealing, impossible_terms_do_not_decode) {
  std::vector wrong(6, setup.terms);
  wrong[0].threshold = 0;
  wrong[1].threshold = 5;
  wrong[2].name = SecretName::signing;
  wrong[3].previous = {SecretName::vault, 1, 1, {{G1::generator()}}};
  wrong[4].previous = {SecretName::signing, 0, 1, {{G1::generator()}}};
  wrong[5].previous = {SecretName::vault, 0, 0, {{G1::generator()}}};
  for (const DealTerms& terms : wrong) EXPECT_THAT(decode<DealTerms>(encode(terms)), refused_as(Reject::deal_terms));
  setup.terms.recipients.items[3].hospital = {Role::hospital, {"h1"}, 2};
  EXPECT_THAT(setup.terms.check(), refused_as(Reject::holder_unknown));
}

TEST_F(dealing, is_in_force_when_k_honest_holders_surely_have_shares) {
  commit({deal_by(1), deal_by(2)});
  ASSERT_THAT(round.end_complaints(), accepted());
  EXPECT_THAT(round.add(make_receipt(setup.terms, setup.keys[3], rng)), refused_as(Reject::deal_share));
  for (std::size_t i = 0; i < 3; ++i) {
    EXPECT_FALSE(round.is_in_force());
    const ShareReceipt receipt = make_receipt(setup.terms, round.share(setup.keys[i]).value(), rng);
    EXPECT_THAT(round.add(receipt), accepted());
    EXPECT_THAT(round.add(receipt), refused_as(Reject::holder_unknown));
  }
  EXPECT_TRUE(round.is_in_force());
}

}  // namespace
}  // namespace caduceus::threshold
