// Tests the opening of a slot by scans: which scans open it, which attacks are refused, and what it costs.
#include <gtest/gtest.h>

#include <bit>
#include <cmath>
#include <cstdio>
#include <ctime>

#include "core/crypto/emergency.h"
#include "test/attacks/refusal.h"
#include "test/threshold_world.h"

namespace caduceus::threshold {
namespace {

// The protocol opens exactly up to tolerance(), so rates are counted on that rule alone.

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

// Each attack below is mounted twice: on the bare arithmetic, where it works, and on the checks, which refuse it.

class matching_attack : public testing::Test {
 protected:
  SeededRng rng{5};
  const Vaulted ann{1, 1536, rng};
  const Held& held = ann.holders;
  const G1& p = G1::generator();
  PendingGuess pending = ann.guess(0, rng);

  // Returns the comparison at distance 0 alone, which is all that the attacks need.
  Comparison exact(const LoadedSlot& slot) {
    Comparison comparison = Comparison::of(held.secret, slot, pending.guess).value();
    comparison.scores.resize(1);
    return comparison;
  }
  G1 answer_of(const Comparison& comparison, HolderNumber j, const SecretScalars& factors, const std::vector<Row>& rows) {
    return comparison.answer(held.of(j), factors, rows, rng).value().points.items[0].value().value();
  }
  // Returns what the doctor gets from two holders who check nothing. `shift` is added to the second one's blinding.
  G1 unchecked(const LoadedSlot& slot, const G1& shift = {}) {
    const Comparison comparison = exact(slot);
    const std::array factors{random_scalars(1, rng), random_scalars(1, rng)};
    const std::vector<Row> rows{{1, {factors[0][0] * comparison.u}}, {2, {factors[1][0] * comparison.u + shift}}};
    return answer_of(comparison, 1, factors[0], rows) + answer_of(comparison, 2, factors[1], rows) -
           pending.reply_secret.expose() * slot.holders_key;
  }
  OpeningRequest proved() { return {pending.guess, prove_scan(ann.loaded, pending, rng)}; }
  Checked<ComparisonSession> begin(HolderNumber j, const OpeningRequest& request) {
    CommittedOpening committed = committed_for(request.guess);
    return begin_comparison(held.secret, held.of(j), ann.loaded, committed, request, rng);
  }
};

TEST_F(matching_attack, a_doctor_asks_about_a_single_bit) {
  std::ranges::fill(pending.signs, Scalar());
  for (const unsigned bit : {0U, 1U}) {
    pending.signs[7] = Scalar(least_compared) - Scalar(2 * least_compared * bit);
    pending.guess.u = pending.signs[7] * ann.loaded.u[7] + pending.randomness.expose() * p;
    pending.guess.w = pending.signs[7] * ann.loaded.w[7] + pending.randomness.expose() * ann.loaded.holders_key;
    EXPECT_EQ(ann.loaded.unseal(unchecked(ann.loaded)).has_value(), bit == bit_at(ann.templates, 7));
  }
  EXPECT_THAT(begin(1, proved()), refused_as(Reject::scan_proof));

  OpeningRequest request{pending.guess, {}};
  EXPECT_THAT(begin(1, request), refused_as(Reject::scan_proof));
  request.guess.compared.items[0][255] = 1;
  EXPECT_THAT(begin(1, request), refused_as(Reject::scan_positions));
  request.guess.compared.items[0] = {0x80};
  EXPECT_THAT(begin(1, request), refused_as(Reject::scan_positions));
  request.guess.slot[0] ^= 1;
  EXPECT_THAT(begin(1, request), refused_as(Reject::keyslot_other));
}

TEST_F(matching_attack, a_doctor_adds_to_a_strangers_score) {
  pending = ann.guess(least_compared / 2, rng);
  EXPECT_THAT(ann.loaded.unseal(unchecked(ann.loaded)), refused_as(Reject::sealed_invalid));
  pending.guess.w += Scalar(least_compared) * p;
  EXPECT_THAT(ann.loaded.unseal(unchecked(ann.loaded)), accepted());
  EXPECT_THAT(begin(1, proved()), refused_as(Reject::scan_proof));
}

// The patient is an accomplice here: her own finger is to open the capsule of somebody else.
TEST_F(matching_attack, a_victims_capsule_is_slipped_into_slot_blinding_or_reply_key) {
  const Scalar of_victim = Scalar::random(rng);
  const G1 wanted = of_victim * ann.loaded.holders_key;
  const G1 shift = of_victim * p - ann.loaded.capsule;

  LoadedSlot swapped = ann.loaded;
  swapped.capsule += shift;
  EXPECT_EQ(unchecked(swapped), wanted);
  MatchingSlot slot = ann.slot;
  slot.capsule += shift;
  EXPECT_THAT(ann.load(slot), refused_as(Reject::signature_invalid));
  slot.signature = sign(ann.world.issuers.parameters.signing, ann.patient.keys.signing, "matching-slot",
                        encode(std::pair(slot.id(the_patient), slot.proof)), rng);
  EXPECT_THAT(ann.load(slot), refused_as(Reject::possession_invalid));

  EXPECT_EQ(unchecked(ann.loaded, shift), wanted);
  ComparisonSession honest = begin(1, proved()).value();
  auto [blinding, row] = honest.comparison.blind(held.of(2), random_scalars(honest.row.points.size(), rng), rng);
  blinding.points.items[0] = EncodedG1::of(row.points[0] + shift);
  EXPECT_THAT(finish_comparison(held.of(1), honest, {{honest.blinding, blinding}}, rng), refused_as(Reject::blinding_proof));

  pending.guess.reply_key += shift;
  EXPECT_EQ(unchecked(ann.loaded), wanted);
  EXPECT_THAT(begin(1, proved()), refused_as(Reject::scan_proof));
}

TEST_F(matching_attack, a_holder_answers_wrongly_so_that_the_patient_seems_a_stranger) {
  const Comparison comparison = exact(ann.loaded);
  const std::array factors{random_scalars(1, rng), random_scalars(1, rng)};
  const std::vector rows{comparison.blind(held.of(1), factors[0], rng).second, comparison.blind(held.of(2), factors[1], rng).second};
  const Row honest{1, {answer_of(comparison, 1, factors[0], rows)}};
  const KeyShare other_share{2, Secret<Scalar>(Scalar(5))};
  Comparison other_score = comparison;
  other_score.scores[0] += Scalar(2);
  for (const auto& lie : {comparison.answer(other_share, factors[1], rows, rng), comparison.answer(held.of(2), factors[0], rows, rng),
                          other_score.answer(held.of(2), factors[1], rows, rng)}) {
    const std::array parts{honest, Row{2, decode_points(lie.value().points.items).value()}};
    EXPECT_THAT(comparison.open_vault(ann.loaded, pending.reply_secret, parts), refused_as(Reject::biometrics_differ));
    EXPECT_THAT(comparison.verify(*lie, rows), refused_as(Reject::opening_share));
  }
  EXPECT_THAT(comparison.verify(OpeningPart{2, {}, {}}, rows), refused_as(Reject::opening_share));
  EXPECT_THAT(comparison.verify(OpeningPart{3, {}, {}}, rows), refused_as(Reject::holder_unknown));
  EXPECT_THAT(comparison.verify(comparison.blind(other_share, factors[1], rng).first), refused_as(Reject::blinding_proof));

  const std::array right{honest, Row{2, {answer_of(comparison, 2, factors[1], rows)}}};
  EXPECT_THAT(comparison.open_vault(ann.loaded, pending.reply_secret, right), accepted());
  // Whoever overhears or replays the answers lacks the reply secret.
  EXPECT_THAT(comparison.open_vault(ann.loaded, {}, right), refused_as(Reject::biometrics_differ));
}

TEST_F(matching_attack, an_opening_is_replayed) {
  pending = ann.guess(500, rng);
  // Two answers under one factor differ by λ·x_1·U. With that, holder 2 decrypts the score of a scan that failed.
  const Comparison comparison = exact(ann.loaded);
  const SecretScalars factors = random_scalars(1, rng);
  const auto answer = [&](std::uint64_t own) {
    return answer_of(comparison, 1, factors, {{1, {factors[0] * comparison.u}}, {2, {Scalar(own) * comparison.u}}});
  };
  const G1 of_second = lagrange(Numbers{1, 2}, 2) * held.of(2).value.expose() * comparison.u;
  EXPECT_EQ(comparison.w - (answer(2) - answer(1)) - of_second, Scalar(least_compared - 2 * 500) * p);

  const OpeningRequest request = proved();
  CommittedOpening committed{the_doctor, emergency_hash(EmergencyKind::open, {the_patient, hospital_at(1), {}, request.guess.id()}), 0};
  const auto ask = [&](const OpeningRequest& asked) {
    return begin_comparison(held.secret, held.of(1), ann.loaded, committed, asked, rng);
  };
  ComparisonSession session = ask(request).value();
  const Blindings quorum{{session.blinding, begin(2, request).value().blinding}};
  EXPECT_THAT(finish_comparison(held.of(1), session, quorum, rng), accepted());
  EXPECT_THAT(finish_comparison(held.of(1), session, quorum, rng), refused_as(Reject::nonce_unknown));
  session = ask(request).value();
  EXPECT_THAT(finish_comparison(held.of(1), session, quorum, rng), refused_as(Reject::nonce_unknown));
  session = ask(request).value();
  EXPECT_THAT(finish_comparison(held.of(1), session, {{session.blinding}}, rng), refused_as(Reject::holders_too_few));
  EXPECT_THAT(ask({request.guess, {}}), refused_as(Reject::scan_proof));
  EXPECT_THAT(ask(request), refused_as(Reject::emergency_used));

  // A holder that has forgotten all attempts, or has seen none, gives no second guess either.
  committed.attempts = 0;
  EXPECT_THAT(ask({ann.guess(0, rng).guess, {}}), refused_as(Reject::emergency_other_request));
  committed.doctor.version = 2;
  EXPECT_THAT(ask(request), refused_as(Reject::emergency_parties));
}

TEST_F(matching_attack, an_offline_guesser_with_f_shares_cannot_confirm_even_the_true_template) {
  for (const Numbers& pool : std::vector<Numbers>{{}, {1}, {4}, {1, 4}}) {
    const Scalar x = held.pooled(pool);
    EXPECT_EQ(pending.guess.w - x * pending.guess.u == Scalar(least_compared) * p, pool.size() == 2);
    EXPECT_EQ(ann.loaded.unseal(x * ann.loaded.capsule).has_value(), pool.size() == 2);
  }
  // Were the key published in G2 as well, a pairing would show each bit to anybody.
  const G2 in_g2 = held.pooled({1, 2}) * G2::generator();
  for (std::size_t i = 0; i < 8; ++i)
    EXPECT_EQ(pairing(ann.loaded.w[i] - p, G2::generator()) == pairing(ann.loaded.u[i], in_g2), bit_at(ann.templates, i) == 0);
}

TEST_F(matching_attack, a_slot_has_another_shape_or_key) {
  MatchingSlot slot = ann.slot;
  slot.w.items.pop_back();
  EXPECT_THAT(ann.load(slot), refused_as(Reject::scan_positions));
  slot.usable.items[0][0] = 0;
  EXPECT_THAT(ann.load(slot), refused_as(Reject::template_unusable));
  slot.version = 2;
  EXPECT_THAT(ann.load(slot), refused_as(Reject::keyslot_version));
  EXPECT_THAT(make_slot(p, ann.patient.keys.signing, p, ann.vault, std::array{random_template(1528, rng)}, rng),
              refused_as(Reject::template_unusable));
  EXPECT_THAT(Comparison::of(Dealt(nullptr, {1}, 1, 1, rng).secret, ann.loaded, pending.guess), refused_as(Reject::keyslot_key));
}

// What follows prints the processor time and the bytes of each step for 2 of 4 holders. It asserts no time.

auto timed(const char* what, const auto& step, int repeats = 1) {
  const std::clock_t start = std::clock();
  for (int i = 1; i < repeats; ++i) static_cast<void>(step());
  auto result = step();
  std::printf("%-36s %7.1f ms\n", what, 1e3 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC / repeats);
  return result;
}

TEST(threshold_costs, enrolment) {
  SeededRng rng(1);
  const HandedOver world(2, 4, rng);
  const SystemParameters& parameters = world.issuers.parameters;
  const BlsKey accounts = BlsKey::random(rng);
  const auto by_authority = [&] {
    const PendingRegistration pending = begin_registration(parameters.signing, the_doctor, rng);
    return std::pair(accept_keys(parameters, pending, issue_keys(world.master, parameters, pending.request, rng).value()).value(),
                     sign_part(accounts, encode(the_doctor)));
  };
  const auto by_holders = [&] { return Newcomer(world, the_doctor, hospital_at(1), {1, 3}, rng).finish(world, rng); };
  const auto one = timed("by the authority, all parties", by_authority, 10);
  const auto two = timed("by two holders, all parties", by_holders, 10);
  EXPECT_EQ(one.first.aggregate.k0.expose(), two.keys.aggregate.k0.expose());
}

TEST(threshold_costs, opening_of_a_whole_iris_with_a_fifth_wrong) {
  SeededRng rng(2);
  const HandedOver world(2, 4, rng);
  const G1& ppub = world.issuers.parameters.signing;
  const SigningKey ann = Newcomer(world, the_patient, her_account, {1, 2}, rng).finish(world, rng).keys.signing;
  const Dealt held(nullptr, {1, 2, 3, 4}, 2, 4, rng);
  const VaultKey vault(rng.bytes<32>());
  const std::array iris{random_template(2048, rng)};
  const std::array scan{rescanned(iris[0], 2048, 410)};

  const auto slot =
      timed("patient: make the slot", [&] { return make_slot(ppub, ann, held.secret.public_key(), vault, iris, rng).value(); });
  const auto loaded = timed("doctor: load the slot", [&] { return load_slot(ppub, ann.verification_key(), slot).value(); });
  EXPECT_EQ(timed("holder: load it again", [&] { return reload_slot(ann.identity, slot); }).w, loaded.w);
  const auto pending = timed("doctor: guess", [&] { return make_guess(loaded, the_doctor, scan, rng).value(); });
  const OpeningRequest request{pending.guess, timed("doctor: prove", [&] { return prove_scan(loaded, pending, rng); })};
  const Comparison comparison = Comparison::of(held.secret, loaded, pending.guess).value();
  std::vector<ComparisonSession> sessions;
  Blindings quorum;
  std::vector<Row> rows;
  std::vector<Row> parts;
  for (const HolderNumber j : Numbers{1, 2}) {
    CommittedOpening committed = committed_for(pending.guess);
    sessions.push_back(
        timed("holder: first round", [&] { return begin_comparison(held.secret, held.of(j), loaded, committed, request, rng).value(); }));
    quorum.items.push_back(sessions.back().blinding);
    rows.push_back(timed("doctor: verify a blinding", [&] { return comparison.verify(quorum.items.back()).value(); }));
  }
  OpeningPart part;
  for (const HolderNumber j : Numbers{1, 2}) {
    part = timed("holder: second round", [&] { return finish_comparison(held.of(j), sessions[j - 1U], quorum, rng).value(); });
    parts.push_back(timed("doctor: verify a part", [&] { return comparison.verify(part, rows).value(); }));
  }
  EXPECT_EQ(timed("doctor: open", [&] { return comparison.open_vault(loaded, pending.reply_secret, parts).value(); }).expose(),
            vault.expose());
  std::printf("bytes: deal %zu, slot %zu, request %zu, blinding %zu, part %zu\n", encode(held.deals[0]).size(), encode(slot).size(),
              encode(request).size(), encode(quorum.items[0]).size(), encode(part).size());
}

}  // namespace

}  // namespace caduceus::threshold
