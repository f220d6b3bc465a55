// Tests keyslots with several locks: what opens each, and what a dishonest doctor or patient is refused.
#include "core/threshold/lock_slot.h"

#include <gtest/gtest.h>

#include "test/attacks/refusal.h"
#include "test/threshold_world.h"

namespace caduceus::threshold {
namespace {

struct lock_slot : testing::Test {
  SeededRng rng{4};
  Vaulted ann{1, Template::least_usable, rng};
  Scan finger = Scan::of({ScanKind::finger, 2}, rng.bytes<256>());
  Scan card = Scan::of({ScanKind::card, 1000}, rng.bytes<10>());

  PendingGuess guess_at(const LoadedSlot& lock, const Scan& scan, std::size_t wrong) {
    return make_guess(lock, the_doctor, std::array{rescanned(scan.templates.front(), lock.u.size(), wrong)}, rng).value();
  }
  Checked<void> open(const LockSlot& slot, const Scan& scan, std::size_t wrong) {
    TRY(const LoadedSlot lock, ann.load(slot, scan.lock));
    TRY(const VaultKey key, Compared(ann.holders, {1, 2}, lock, guess_at(lock, scan, wrong), rng).outcome);
    EXPECT_EQ(key.expose(), ann.vault.expose());
    return {};
  }
  // Returns a holder's verdict on a request, which was committed for the lock that the holder has.
  Checked<ComparisonSession> begin(const LoadedSlot& holders, const LoadedSlot& doctors, const PendingGuess& pending) {
    CommittedOpening committed = committed_for(pending.guess, holders.lock);
    return begin_comparison(ann.holders.secret, ann.holders.of(1), holders, committed, {pending.guess, prove_scan(doctors, pending, rng)},
                            rng);
  }
};

TEST_F(lock_slot, each_lock_opens_up_to_the_tolerance_of_its_own_kind) {
  const LockSlot slot = ann.locked_by({&card, &finger}, rng);
  const std::size_t most = rules_of(ScanKind::finger).tolerance;
  EXPECT_THAT(open(slot, finger, most), accepted());
  EXPECT_THAT(open(slot, finger, most + 1), refused_as(Reject::biometrics_differ));
  EXPECT_THAT(open(slot, card, 0), accepted());
  EXPECT_THAT(open(slot, card, 1), refused_as(Reject::biometrics_differ));
}

TEST_F(lock_slot, a_holder_answers_the_same_however_its_work_is_spread) {
  const LockSlot slot = ann.locked_by({&finger}, rng);
  std::size_t most_parts = 0;
  const Spread backwards = [&](std::size_t parts, const std::function<void(std::size_t)>& work) {
    most_parts = std::max(most_parts, parts);
    while (parts-- > 0) work(parts);
  };
  const LoadedSlot lock = reload_lock(the_patient, slot, finger.lock, backwards).value();
  const PendingGuess pending = guess_at(lock, finger, 0);
  const OpeningRequest request{pending.guess, prove_scan(lock, pending, rng)};
  const auto answer_by = [&](const Spread& spread) {
    SeededRng same(7);
    std::vector<ComparisonSession> sessions;
    Blindings quorum;
    for (const HolderNumber holder : Numbers{1, 2}) {
      CommittedOpening committed = committed_for(pending.guess, lock.lock);
      sessions.push_back(begin_comparison(ann.holders.secret, ann.holders.of(holder), lock, committed, request, same, spread).value());
      quorum.items.push_back(sessions.back().blinding);
    }
    return encode(std::pair(quorum, finish_comparison(ann.holders.of(1), sessions.front(), quorum, same, spread).value()));
  };
  EXPECT_EQ(answer_by(backwards), answer_by(in_turn));
  EXPECT_GE(most_parts, 16U);
}

TEST_F(lock_slot, a_card_alone_takes_less_than_nine_kilobytes) { EXPECT_LT(encode(ann.locked_by({&card}, rng)).size(), 9000U); }

TEST_F(lock_slot, a_new_card_and_vault_key_keep_the_finger_and_the_scan_file) {
  const LockSlot before = ann.locked_by({&card, &finger}, rng, {ann.slot, {}});
  ann.vault = VaultKey(rng.bytes<32>());
  const Scan newer = Scan::of({ScanKind::card, 1001}, rng.bytes<10>());
  const LockSlot after = decode<LockSlot>(encode(ann.locked_by({&newer}, rng, before.locks))).value();
  EXPECT_THAT(open(after, finger, 500), accepted());
  EXPECT_THAT(open(after, {{}, std::move(ann.templates)}, 100), accepted());
  EXPECT_THAT(open(after, newer, 0), accepted());
  EXPECT_THAT(open(after, card, 0), refused_as(Reject::card_cancelled));
  EXPECT_THAT(open(before, newer, 0), refused_as(Reject::card_pending));
  card.lock = newer.lock;
  EXPECT_THAT(open(after, card, 0), refused_as(Reject::biometrics_differ));
}

TEST_F(lock_slot, a_doctor_cannot_choose_a_mask) {
  const LoadedSlot lock = ann.load(ann.locked_by({&finger}, rng), finger.lock).value();
  const std::array most_of_it{rescanned(finger.templates.front(), Template::bits - 8, 0)};
  EXPECT_EQ(make_guess(lock, the_doctor, most_of_it, rng).error(), Reject::scan_positions);
  LoadedSlot as_file = lock;
  as_file.lock = {};
  EXPECT_EQ(begin(lock, as_file, make_guess(as_file, the_doctor, most_of_it, rng).value()).error(), Reject::scan_positions);
}

TEST_F(lock_slot, a_doctor_cannot_get_the_tolerance_of_another_kind) {
  const LockSlot slot = ann.locked_by({&card, &finger}, rng);
  const LoadedSlot of_card = ann.load(slot, card.lock).value(), of_finger = ann.load(slot, finger.lock).value();
  const PendingGuess pending = guess_at(of_card, card, 30);
  EXPECT_EQ(begin(of_card, of_card, pending).value().blinding.points.items.size(), 1U);
  EXPECT_EQ(begin(of_finger, of_card, pending).error(), Reject::scan_positions);
  EXPECT_EQ(ann.load(slot, {ScanKind::finger, 7}).error(), Reject::scan_kind);
  EXPECT_EQ(ann.load(slot, {}).error(), Reject::scan_kind);

  LockSlot changed = slot;
  changed.locks.others.items.front().name.number = 7;
  EXPECT_EQ(ann.load(changed, {ScanKind::finger, 7}).error(), Reject::signature_invalid);
  changed.locks.others.items.back().name = {ScanKind::finger, 8};
  EXPECT_EQ(decode<LockSlot>(encode(changed)).error(), Reject::scan_positions);
}

TEST_F(lock_slot, an_accomplice_cannot_use_the_lock_of_another_patient) {
  const Lock victims = make_lock({Role::patient, {"victim"}, 1}, ann.holders.secret.public_key(), card, rng);
  EXPECT_EQ(ann.load(ann.locked_by({}, rng, {{}, {{victims}}}), card.lock).error(), Reject::possession_invalid);
}

TEST(locks, take_three_fingers_and_one_card) {
  Locks locks;
  for (const std::uint32_t number : {7U, 2U, 1U, 2U}) {
    EXPECT_THAT(locks.put({{ScanKind::card, number}, {}, {}}), accepted());
    EXPECT_THAT(locks.put({{ScanKind::finger, number}, {}, {}}), accepted());
  }
  EXPECT_THAT(locks.put({{ScanKind::finger, 3}, {}, {}}), refused_as(Reject::too_long));
  EXPECT_EQ(locks.names(),
            (std::vector<LockName>{{ScanKind::finger, 1}, {ScanKind::finger, 2}, {ScanKind::finger, 7}, {ScanKind::card, 2}}));
}

}  // namespace
}  // namespace caduceus::threshold
