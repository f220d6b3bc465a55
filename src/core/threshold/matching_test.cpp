// Tests which scans open a slot. The protocol opens exactly up to tolerance(), so rates are counted on that rule alone.
#include <bit>
#include <cmath>

#include "test/attacks/refusal.h"
#include "test/threshold_world.h"

namespace caduceus::threshold {
namespace {

// Returns log2 of the chance that a stranger passes, in the model of 249 independent bits for 2,048 positions.
double stranger_passes(std::size_t compared, std::size_t wrong) {
  const std::size_t freedom = compared * 249 / Template::bits;
  double ways = 1;
  double total = 0;
  for (std::size_t i = 0; i * compared <= wrong * freedom; ++i) {
    total += ways;
    ways *= static_cast<double>(freedom - i) / static_cast<double>(i + 1);
  }
  return std::log2(total) - static_cast<double>(freedom);
}

TEST(matching, opens_up_to_the_tolerance_and_no_further) {
  SeededRng rng(1);
  const Vaulted ann(1, 1536, rng);
  const std::size_t most = tolerance(least_compared, 1536);
  EXPECT_EQ(Compared(ann.holders, {2, 4}, ann.loaded, ann.guess(most, rng), rng).outcome.value().expose(), ann.vault.expose());
  EXPECT_THAT(Compared(ann.holders, {3, 4}, ann.loaded, ann.guess(most + 1, rng), rng).outcome, refused_as(Reject::biometrics_differ));
}

TEST(matching, two_fingers_open_together_and_neither_is_confirmed_alone) {
  SeededRng rng(2);
  const Vaulted ann(2, 1536, rng);
  std::array scans{rescanned(ann.templates[0], 2048, 150), rescanned(ann.templates[1], 2048, 300)};
  for (std::size_t i = 0; i < 192; i += 3) scans[0].usable[i] = scans[1].usable[i + 1] = 0;
  const auto outcome = [&] {
    return Compared(ann.holders, {1, 4}, ann.loaded, make_guess(ann.loaded, the_doctor, scans, rng).value(), rng).outcome;
  };
  EXPECT_EQ(outcome().value().expose(), ann.vault.expose());
  rng.fill(scans[1].value.expose());
  EXPECT_THAT(outcome(), refused_as(Reject::biometrics_differ));
  scans[0].usable.fill(0xff);
  scans[1].usable.fill(0);
  EXPECT_THAT(make_guess(ann.loaded, the_doctor, scans, rng), refused_as(Reject::scan_positions));
  EXPECT_THAT(make_guess(ann.loaded, the_doctor, std::span(scans).first(1), rng), refused_as(Reject::scan_positions));
}

TEST(matching, the_rule_passes_a_thousand_near_scans_and_none_of_a_million_strangers) {
  SeededRng rng(3);
  const std::size_t most = tolerance(Template::bits, Template::bits);
  for (int scan = 0; scan < 1000; ++scan) {
    std::size_t wrong = 0;
    for (std::size_t i = 0; i < Template::bits; ++i) wrong += rng.below(5) == 0 ? 1U : 0U;
    ASSERT_LE(wrong, most);
  }
  for (int scan = 0; scan < 1'000'000; ++scan) {
    int wrong = std::popcount(rng.next() >> 7);
    for (int word = 0; word < 3; ++word) wrong += std::popcount(rng.next());
    ASSERT_GT(static_cast<std::size_t>(wrong) * Template::bits / 249, most);
  }
}

TEST(matching, leaving_positions_out_does_not_help_a_guesser) {
  EXPECT_GT(stranger_passes(1024, 1024 / 4), -27);
  for (std::size_t compared = least_compared; compared <= 2048; ++compared) {
    ASSERT_LT(stranger_passes(compared, tolerance(compared, 2048)), -50) << compared;
    ASSERT_LT(stranger_passes(2 * compared, tolerance(2 * compared, 4096)), -97) << compared;
  }
  for (std::size_t compared = least_compared; compared <= 1536; ++compared)
    ASSERT_LT(stranger_passes(compared, tolerance(compared, 1536)), -38);
  EXPECT_EQ(tolerance(2048, 2048), 512U);
  EXPECT_EQ(tolerance(1536, 2048), 324U);
  EXPECT_EQ(tolerance(1024, 2048), 149U);
}

TEST(matching, an_offline_guesser_opens_slots_of_versions_1_and_2) {
  SeededRng rng(4);
  const HandedOver world(1, 1, rng);
  const MemberKeys ann = Newcomer(world, the_patient, her_account, {1}, rng).finish(world, rng);
  const VaultKey vault(rng.bytes<32>());
  std::vector<Template> candidates;
  while (candidates.size() < 64) candidates.push_back(random_template(2048, rng));
  for (const MessageSymbols code : {MessageSymbols::of_version_1, MessageSymbols::of_version_2}) {
    const std::array fingers{generate(candidates[17], rng, code).value(), generate(candidates[41], rng, code).value()};
    const Keyslot slot = make_keyslot(world.issuers.parameters.signing, ann.keys.signing, vault, {}, fingers, rng);
    std::vector<SecretKey> found;
    for (const Helper& helper : slot.helpers.items) {
      for (const Template& candidate : candidates) {
        if (auto value = reproduce(candidate, helper)) found.push_back(*std::move(value));
      }
    }
    EXPECT_EQ(open_keyslot(slot, found).value().expose(), vault.expose());
  }
}

}  // namespace
}  // namespace caduceus::threshold
