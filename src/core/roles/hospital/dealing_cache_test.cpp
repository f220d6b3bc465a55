// Tests that precomputed rounds of dealing leave the ledger nothing slow to do, and end as they do without a cache.
#include "core/sup/dealing_cache.h"

#include <gtest/gtest.h>

#include "test/custody_steps.h"

namespace caduceus::sup {
namespace {

struct MissCountingCache final : DealingCache {
  [[nodiscard]] Entry find(const Bytes32& key) override {
    Entry found = DealingCache::find(key);
    if (!found) ++misses;
    return found;
  }
  std::size_t misses = 0;
};

void precompute_word(CustodySteps& net, int member, const CustodyWord& word) {
  const SupTransaction sent = CustodyTransaction{{TestEpochs::hospital(member), net.key_of(member), {encode(word)}}, {}};
  precompute_dealing(net.steps.state->state(), net.rules, {&sent, 1}, net.steps.time);
}

// Deals the shares anew. Each precomputed word is first tried by another member, and deals also with a changed share.
SupRoots roots_after_a_round(const std::shared_ptr<MissCountingCache>& cache) {
  CustodySteps net;
  net.rules.custody.cache = cache;
  net.hand_over();
  EXPECT_TRUE(net.change(1, net.epochs.rotate(1)));
  std::size_t precomputed = cache ? cache->misses : 0;
  net.tamper = [&](int member, CustodyWord& word) {
    const std::size_t before = cache ? cache->misses : 0;
    precompute_word(net, member, word);
    if (std::holds_alternative<Deals>(word) || std::holds_alternative<Receipts>(word)) {
      EXPECT_FALSE(net.say(member % 4 + 1, word));
    }
    if (const auto* deals = std::get_if<Deals>(&word)) {
      Deals changed = *deals;
      changed.deals.items.back().shares.items.back() += Scalar(1);
      EXPECT_EQ(net.say(member, changed).error(), Reject::deal_proof);
    }
    if (cache) precomputed += cache->misses - before;
  };
  net.finish_round();
  EXPECT_EQ(net.custody().value().round, 2U);
  EXPECT_EQ(cache ? cache->misses : 0, precomputed);
  return net.steps.state->roots;
}

TEST(dealing_cache, a_precomputed_round_has_no_misses_and_the_same_outcome) {
  EXPECT_EQ(roots_after_a_round(std::make_shared<MissCountingCache>()), roots_after_a_round(nullptr));
}

TEST(dealing_cache, keeps_what_is_used_and_drops_the_rest) {
  DealingCache cache;
  const auto key = [](std::uint32_t number) { return sha256(encode(number)); };
  for (std::uint32_t i = 0; i < 1000; ++i) {
    EXPECT_EQ(cached(&cache, key(i), [&] { return i; }), i);
    EXPECT_TRUE(cache.find(key(0)));
  }
  EXPECT_FALSE(cache.find(key(1)));
}

}  // namespace
}  // namespace caduceus::sup
