// Drives the doctor's VaultOpening against four real holders, some of which are down, lie, restart or lack the slot.
#include "test/node/vault_world.h"

namespace caduceus {
namespace {

class vault_opening : public VaultWorld {
 protected:
  using Heard = roles::VaultOpening::Heard;
  using Kind = roles::HolderTrouble::Kind;
  // Fault changes what holder j has answered in this wave of questions, counted from 0.
  using Fault = std::function<void(threshold::HolderNumber j, int wave, Heard& answer)>;

  vault_opening() {
    for (const threshold::HolderNumber j : threshold::Numbers{1, 2}) EXPECT_EQ(leave(j, slot_), "");
  }

  void run(roles::VaultOpening& opening, const Fault& fault = [](threshold::HolderNumber, int, Heard&) {}) {
    for (int wave = 0;; ++wave) {
      std::vector<Heard> answers;
      for (const auto& question : opening.questions(self_of(lee), chains_.now, rng())) {
        const threshold::HolderNumber j = custody_.number_of(question.holder);
        Heard answer = roles::Done{};
        for (const roles::AskVaultHolder& one : question.requests) {
          if (answer && std::holds_alternative<roles::Done>(*answer)) answer = holder(j).ask(lee.identity(), one);
        }
        fault(j, wave, answer);
        answers.push_back(std::move(answer));
      }
      if (answers.empty()) return;
      opening.hear(answers);
    }
  }
  void expect_opened_by(const roles::VaultOpening& opening, const threshold::Numbers& quorum) {
    ASSERT_TRUE(opening.outcome()) << name(opening.outcome().error());
    EXPECT_EQ(opening.outcome()->expose(), key_.expose());
    threshold::Numbers numbers;
    for (const Identity& one : opening.quorum()) numbers.push_back(custody_.number_of(one));
    EXPECT_EQ(numbers, quorum);
  }
  // Exchanges two points of a Blinding or an OpeningPart.
  static void spoil(Heard& answer) {
    const auto points = std::get<roles::HolderAnswer>(*answer).message.value.end() - 1'000;
    std::swap_ranges(points, points + 48, points + 48);
  }
  [[nodiscard]] const std::vector<Identity>& order() const { return custody_.holders.items; }

  const Doctor lee = doctor(0);
  const Guess made = committed_guess(lee);
};

TEST_F(vault_opening, a_near_scan_opens_and_a_far_one_does_not) {
  roles::VaultOpening near(made, custody_, order());
  run(near);
  expect_opened_by(near, {1, 2});
  EXPECT_EQ(holder(3).log_size(), 0U);
  const Guess stranger = committed_guess(lee, 200);
  roles::VaultOpening far(stranger, custody_, order());
  run(far);
  EXPECT_EQ(far.outcome().error(), Reject::biometrics_differ);
  EXPECT_FALSE(far.is_worth_again());
}

TEST_F(vault_opening, any_two_holders_do_although_they_lack_the_slot) {
  roles::VaultOpening opening(made, custody_, order());
  run(opening, [](threshold::HolderNumber j, int /*wave*/, Heard& answer) {
    if (j <= 2) answer.reset();
  });
  expect_opened_by(opening, {3, 4});
  ASSERT_EQ(opening.troubles().size(), 2U);
  EXPECT_EQ(opening.troubles()[0].kind, Kind::silent);
  const auto log = holder(4).ask(patient(), roles::about_slot(roles::AskOpenings{}));
  EXPECT_EQ(std::get<roles::Accesses>(log.value()).entries.items.size(), 1U) << "a holder that has no card of hers shows her its log";
}

TEST_F(vault_opening, a_holder_that_answers_wrongly_is_named_and_replaced) {
  for (const Reject flaw : {Reject::blinding_proof, Reject::opening_share}) {
    roles::VaultOpening opening(made, custody_, order());
    run(opening, [&](threshold::HolderNumber j, int wave, Heard& answer) {
      if (j == 1 && wave == (flaw == Reject::blinding_proof ? 0 : 1)) spoil(answer);
    });
    expect_opened_by(opening, {2, 3});
    ASSERT_EQ(opening.troubles().size(), 1U);
    EXPECT_EQ(opening.troubles()[0].holder, holder(1).identity());
    EXPECT_EQ(opening.troubles()[0].kind, Kind::lied);
    EXPECT_EQ(opening.troubles()[0].refusal.reason.value, name(flaw));
  }
}

TEST_F(vault_opening, a_restarted_or_busy_holder_gets_another_chance_and_a_liar_none) {
  roles::VaultOpening opening(made, custody_, order());
  run(opening, [&](threshold::HolderNumber j, int wave, Heard& answer) {
    if (j == 1 && wave == 0) holder(1).restart();
    if (j == 3) answer = roles::Done{};
    if (j == 4) answer = Refusal::of(Reject::hospital_busy);
  });
  EXPECT_EQ(opening.outcome().error(), Reject::holders_too_few);
  ASSERT_TRUE(opening.is_worth_again());
  opening.try_again(custody_, order());
  ASSERT_EQ(opening.troubles().size(), 1U);
  EXPECT_EQ(opening.troubles()[0].holder, holder(3).identity());
  run(opening);
  expect_opened_by(opening, {1, 2});
}

TEST_F(vault_opening, the_same_guess_opens_after_the_shares_were_dealt_anew) {
  roles::VaultOpening opening(made, custody_, order());
  const threshold::Dealt anew(&dealt_, {2, 4}, 2, 4, rng());
  run(opening, [&](threshold::HolderNumber j, int wave, Heard& /*answer*/) {
    if (j == 2 && wave == 0) hand_out(anew);
  });
  ASSERT_TRUE(opening.is_worth_again());
  opening.try_again(custody_, order());
  run(opening);
  expect_opened_by(opening, {1, 2});
}

TEST_F(vault_opening, holders_with_shares_and_slot_come_first) {
  custody_.confirmed.items = {1, 2, 3};
  const std::vector<Identity> keepers{order()[0], order()[2], order()[3]};
  EXPECT_EQ(roles::holders_in_order(custody_, keepers, order()[1]), (std::vector{order()[2], order()[0], order()[1], order()[3]}));
}

}  // namespace
}  // namespace caduceus
