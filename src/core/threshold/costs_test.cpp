// Prints the processor time and the bytes of each step for 2 of 4 holders. It asserts no time.
#include <gtest/gtest.h>

#include <cstdio>
#include <ctime>

#include "test/threshold_world.h"

namespace caduceus::threshold {
namespace {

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
