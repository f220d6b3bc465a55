// Tests holders of keyslots of version 3, alone and in a doctor's opening.

#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/patients/hospital_patients.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/emergency_rows.h"
#include "test/node/vault_world.h"

namespace caduceus {
namespace {

// Tests what a holder keeps, gives out and refuses about keyslots of version 3.
class record_vault : public VaultWorld {
 protected:
  record_vault() { EXPECT_EQ(leave(1, slot_), ""); }

  EmergencyRequest request(const Doctor& who, const Guess& made, threshold::HolderNumber j = 1) {
    const EmergencyScope scope{patient(), holder(j).identity(), {}, made.pending.guess.id()};
    return EmergencyRequester::begin(ppub(), who.member.keys, who.licence, EmergencyKind::open, scope, made.htxu, {}, chains_.now, rng())
        ->request();
  }
  roles::BeginComparison begin(const Doctor& who, const Guess& made, threshold::HolderNumber j = 1) {
    return {request(who, made, j), custody_.vault().round, {made.pending.guess, made.proof}};
  }
  std::string first_round(const Doctor& who, const Guess& made) { return refusal(1, who.identity(), begin(who, made)); }
  // Runs the first round at holders 1 and 2.
  roles::FinishComparison blinded(const Guess& made) {
    EXPECT_EQ(leave(2, slot_), "");
    roles::FinishComparison finish{made.htxu, {}};
    for (const threshold::HolderNumber j : threshold::Numbers{1, 2}) {
      const auto answer = holder(j).ask(lee.identity(), begin(lee, made, j));
      finish.blindings.items.push_back(decode<threshold::Blinding>(std::get<roles::HolderAnswer>(answer.value()).message.value).value());
    }
    return finish;
  }
  std::string fetch(const Identity& caller, std::optional<SignedLicence> licence) {
    return refusal(1, caller, roles::AskSlot{patient(), roles::hash_of_slot(slot_), std::move(licence)});
  }
  void revoke(const Doctor& who) {
    commit(world().revocation(who.member, RevocationAction::add, who.licence.licence.expires, chains_.now));
  }
  void pass(std::uint64_t ms) {
    chains_.now = chains_.now + ms;
    holder(1).run();
  }
  std::size_t slots_kept() { return roles::matching_slots_of(holder(1).context().step(), patient()).size(); }

  const Doctor lee = doctor(0), chen = doctor(1);
};

TEST_F(record_vault, keeps_only_her_own_sound_slot_under_the_vaults_key) {
  auto altered = decode<threshold::MatchingSlot>(slot_.value).value();
  std::swap(altered.w.items[0], altered.w.items[1]);
  EXPECT_EQ(leave(2, {encode(altered)}), name(Reject::signature_invalid));
  EXPECT_EQ(leave(2, make_slot(G1::generator())), name(Reject::keyslot_key));
  EXPECT_EQ(leave(2, {{3}}), name(Reject::truncated));
  const roles::Card card = roles::make_card(ppub(), patient_->member.keys.signing, patient_->member.sealing, holder(1).identity(), rng());
  const Bytes32 hash = roles::hash_of_slot(slot_);
  EXPECT_EQ(refusal(2, lee.identity(), roles::KeepSlot{card, hash, slot_}), name(Reject::caller_other));
  EXPECT_EQ(refusal(2, patient(), roles::KeepSlot{card, {}, slot_}), name(Reject::keyslot_other));
  EXPECT_EQ(refusal(2, patient(), roles::KeepSlot{card, hash, {}}), name(Reject::keyslot_unknown));
  EXPECT_EQ(refusal(1, patient(), roles::KeepSlot{card, hash, {}}), "") << "this one has the bytes";
  for (std::uint64_t tried = 3; tried < RecordSlots::most_verified; ++tried) EXPECT_EQ(leave(2, {{3}}), name(Reject::truncated));
  EXPECT_EQ(leave(2, slot_), name(Reject::hospital_busy));
  holder(3).shares.reset();
  EXPECT_EQ(leave(3, slot_), name(Reject::custody_none));
}

TEST_F(record_vault, removes_older_slots_when_med_names_the_new_one_alone) {
  const Extracted extracted = generate(iris_, rng()).value();
  roles::WriteSet step = holder(1).context().step();
  step.put(roles::keyslots, patient(), make_keyslot(ppub(), patient_->member.keys.signing, key_, {}, {&extracted, 1}, rng()));
  holder(1).context().write(step, [] {});
  const roles::EncodedSlot dropped = make_slot(), newest = make_slot();
  EXPECT_EQ(leave(1, dropped), "");
  EXPECT_EQ(leave(1, newest), "");
  chains_.named.push_back(roles::hash_of_slot(newest));
  pass(5'000);
  EXPECT_EQ(slots_kept(), 2U) << "no final block has the new one yet";
  EXPECT_TRUE(holder(1).context().step().get(roles::keyslots, patient()));
  chains_.named = {roles::hash_of_slot(newest)};
  holder(1).restart();
  EXPECT_EQ(roles::matching_slots_of(holder(1).context().step(), patient()), chains_.named);
  EXPECT_FALSE(holder(1).context().step().get(roles::keyslots, patient()));
}

TEST_F(record_vault, keeps_the_settled_slot_while_med_is_not_here_yet) {
  pass(5'000);
  chains_.named.clear();
  for (int i = 0; i < 2; ++i) EXPECT_EQ(leave(1, make_slot()), "");
  EXPECT_EQ(slots_kept(), 2U);
  EXPECT_TRUE(holder(1).context().step().get(roles::matching_slots, {patient(), roles::hash_of_slot(slot_)}));
}

TEST_F(record_vault, gives_the_slot_to_her_and_to_licensed_doctors_at_a_limited_rate) {
  EXPECT_EQ(fetch(patient(), {}), "");
  EXPECT_EQ(fetch(lee.identity(), {}), name(Reject::caller_other));
  EXPECT_EQ(fetch(lee.identity(), chen.licence), name(Reject::caller_other));
  SignedLicence longer = lee.licence;
  longer.licence.expires = longer.licence.expires + 1;
  EXPECT_EQ(fetch(lee.identity(), longer), name(Reject::signature_invalid));
  EXPECT_EQ(refusal(1, lee.identity(), roles::AskSlot{patient(), {}, lee.licence}), name(Reject::keyslot_unknown));
  for (std::uint64_t i = 0; i < RecordSlots::most_fetches; ++i) ASSERT_EQ(fetch(lee.identity(), lee.licence), "");
  EXPECT_EQ(fetch(lee.identity(), lee.licence), name(Reject::emergency_limit));
  EXPECT_EQ(fetch(chen.identity(), chen.licence), "");
  revoke(chen);
  EXPECT_EQ(fetch(chen.identity(), chen.licence), name(Reject::doctor_revoked));
}

TEST_F(record_vault, compares_only_the_committed_guess_of_the_caller) {
  Guess made = guess(lee);
  EXPECT_EQ(first_round(lee, made), name(Reject::emergency_not_committed));
  commit(lee, made);
  Guess second = guess(lee);
  second.htxu = made.htxu;
  EXPECT_EQ(first_round(lee, second), name(Reject::emergency_other_request));
  roles::BeginComparison other = begin(lee, made);
  other.opening = {second.pending.guess, second.proof};
  EXPECT_EQ(refusal(1, lee.identity(), other), name(Reject::emergency_other_request)) << "under the first guess's nonce";
  EXPECT_EQ(refusal(1, chen.identity(), begin(lee, made)), name(Reject::caller_other));
  EXPECT_EQ(first_round(chen, made), name(Reject::emergency_parties));
  EXPECT_EQ(refusal(1, lee.identity(), begin(lee, made, 2)), name(Reject::grant_not_for_us));
  other = begin(lee, made);
  ++other.round;
  EXPECT_EQ(refusal(1, lee.identity(), other), name(Reject::custody_round));
  other = begin(lee, made);
  other.request.time = other.request.time + 1;
  EXPECT_EQ(refusal(1, lee.identity(), other), name(Reject::request_signature));
  commit(chen, second);
  EXPECT_EQ(first_round(chen, second), name(Reject::emergency_parties)) << "he has committed a guess that is not his";
  EXPECT_EQ(holder(1).log_size(), 0U);
  pass(emergency_life + 1);
  EXPECT_EQ(first_round(lee, made), name(Reject::emergency_expired));
}

TEST_F(record_vault, a_replayed_opening_is_one_entry_and_is_used_up) {
  Guess made = committed_guess(lee);
  const roles::FinishComparison finish = blinded(made);
  EXPECT_EQ(refusal(1, chen.identity(), finish), name(Reject::nonce_unknown));
  for (const threshold::Blinding& one : finish.blindings.items)
    EXPECT_EQ(refusal(1, lee.identity(), roles::FinishComparison{made.htxu, {{one}}}), "");
  EXPECT_EQ(refusal(1, lee.identity(), finish), name(Reject::nonce_unknown));
  EXPECT_EQ(first_round(lee, made), "");
  EXPECT_EQ(refusal(1, lee.identity(), finish), name(Reject::nonce_unknown)) << "the new attempt has another blinding";
  made.proof.opening += Scalar(1);
  EXPECT_EQ(first_round(lee, made), name(Reject::scan_proof));
  EXPECT_EQ(first_round(lee, made), name(Reject::scan_proof));
  holder(1).restart();
  EXPECT_EQ(first_round(lee, made), name(Reject::emergency_used));
  EXPECT_EQ(holder(1).log_size(), 1U);
  EXPECT_EQ(holder(1).letters(), 1U) << "she is told, although she has never visited";
}

TEST_F(record_vault, a_revoked_doctor_gets_neither_round) {
  const Guess made = committed_guess(lee);
  const roles::FinishComparison finish = blinded(made);
  revoke(lee);
  EXPECT_EQ(refusal(1, lee.identity(), finish), name(Reject::doctor_revoked));
  EXPECT_EQ(first_round(lee, made), name(Reject::doctor_revoked));
}

// R21.
TEST_F(record_vault, a_hospital_backs_three_openings_a_day) {
  Guess made = guess(lee);
  for (std::uint32_t i = 0; i < roles::most_openings_of_backer; ++i) {
    commit(lee, made);
    EXPECT_EQ(first_round(lee, made), "");
  }
  EXPECT_EQ(first_round(lee, made), "") << "a further attempt is no further opening";
  commit(lee, made);
  EXPECT_EQ(first_round(lee, made), name(Reject::emergency_limit));
  EXPECT_EQ(first_round(chen, committed_guess(chen)), "");
}

TEST_F(record_vault, a_slot_that_med_does_not_name_is_neither_compared_nor_taken_from_a_doctor) {
  const Guess made = committed_guess(lee);
  EXPECT_EQ(refusal(2, lee.identity(), begin(lee, made, 2)), name(Reject::keyslot_unknown));
  EXPECT_EQ(refusal(2, lee.identity(), roles::BringSlot{request(lee, guess(lee), 2), slot_}), name(Reject::emergency_not_committed));
  chains_.named = {Bytes32{1}};
  EXPECT_EQ(first_round(lee, made), name(Reject::keyslot_other));
  EXPECT_EQ(refusal(2, lee.identity(), roles::BringSlot{request(lee, made, 2), slot_}), name(Reject::keyslot_other));
}

TEST_F(record_vault, a_holder_tells_her_of_earlier_openings_once_it_has_her_card) {
  const auto waiting = [&] {
    std::size_t count = 0;
    holder(2).context().step().for_each_under(roles::notices, {},
                                              [&](std::uint64_t /*number*/, const roles::Notice& /*one*/) { return ++count > 0; });
    return count;
  };
  const Guess made = committed_guess(lee);
  EXPECT_EQ(refusal(2, lee.identity(), roles::BringSlot{request(lee, made, 2), slot_}), "");
  EXPECT_EQ(refusal(2, lee.identity(), begin(lee, made, 2)), "");
  EXPECT_EQ(waiting(), 0U);
  for (int time = 0; time < 2; ++time) {
    EXPECT_EQ(leave(2, slot_), "");
    EXPECT_EQ(waiting(), 1U);
  }
}

TEST_F(record_vault, no_blinding_leaves_before_the_log_entry_is_on_disk) {
  const Guess made = committed_guess(lee);
  holder(1).is_disk_stalled = true;
  EXPECT_EQ(first_round(lee, made), "silence");
  holder(1).restart();
  EXPECT_EQ(holder(1).log_size(), 0U);
  const roles::FinishComparison finish = blinded(made);
  holder(1).restart();
  EXPECT_EQ(refusal(1, lee.identity(), finish), name(Reject::nonce_unknown));
  EXPECT_EQ(holder(1).log_size(), 1U);
  EXPECT_EQ(holder(1).context().step().get(roles::comparison_attempts, made.htxu), 1);
}

TEST_F(record_vault, sessions_are_few_and_end) {
  // R21 allows him a fourth and a fifth opening of one patient only after midnight.
  chains_.now = Time((chains_.now.value() / roles::day_length + 1) * roles::day_length - 1'000);
  Guess made = committed_guess(lee);
  const roles::FinishComparison finish = blinded(made);
  for (std::size_t open = 1; open <= RecordComparisons::most_of_doctor; ++open) {
    if (open == 2) pass(2'000);
    commit(lee, made);
    EXPECT_EQ(first_round(lee, made), open < RecordComparisons::most_of_doctor ? "" : name(Reject::hospital_busy));
  }
  pass(120'000);
  EXPECT_EQ(refusal(1, lee.identity(), finish), name(Reject::nonce_unknown));
  EXPECT_EQ(first_round(lee, made), "");
}

TEST_F(record_vault, a_program_of_before_is_told_to_upgrade) {
  const Guess made = committed_guess(lee);
  const EmergencyView view{chains_.now, chains_.now, chains_.sup().emergency_request(made.htxu), lee.member.keys.signing.verification_key(),
                           {},          false};
  EXPECT_EQ(roles::prepare_emergency(holder(1).context().step(), holder(1).identity(), request(lee, made), view).error(),
            Reject::keyslot_version);
}

// Drives the doctor's VaultOpening against four real holders, some of which are down, lie, restart or lack the slot.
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
        for (const roles::RecordRequest& one : question.requests) {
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
  const auto log = holder(4).ask(patient(), roles::AskOpenings{});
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
