// Tests the protocol levels and a hospital's journal of endings on SUP's real state.
#include "core/roles/hospital/restore/endings_journal.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/consent/hospital_sharing.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/restore/repeated_erasures.h"
#include "core/roles/hospital/state/bars.h"
#include "test/custody_steps.h"
#include "test/own_certificates.h"

namespace caduceus::sup {
namespace {

struct LevelsTest : testing::Test, CustodySteps {
  void announce_by(std::initializer_list<int> members) {
    for (const int member : members) ASSERT_TRUE(say(member, AnnounceLevel{}));
  }
};

TEST_F(LevelsTest, ARuleStartsWhenAllMembersHaveItsLevel) {
  const AppendEndings word{{{EncryptedEnding{}}}};
  announce_by({1, 2, 3});
  EXPECT_EQ(say(1, word).error(), Reject::level_missing);
  EXPECT_EQ(say(4, AnnounceLevel{}, key_of(1)).error(), Reject::seat_signer);
  EXPECT_FALSE(authority_says(AnnounceLevel{9}));
  ASSERT_TRUE(say(4, AnnounceLevel{9})) << "a later release";
  EXPECT_EQ(network_level(state()), newest_level);
  EXPECT_EQ(say(4, AnnounceLevel{}).error(), Reject::level_known);
  EXPECT_TRUE(say(1, word));
}

TEST_F(LevelsTest, TheLevelRisesWhenALaggardGoesAndStaysWhenANewcomerJoins) {
  announce_by({1, 2, 3});
  for (const int member : {1, 2, 3}) ASSERT_TRUE(change(member, {SeatAction::expel, TestEpochs::hospital(4)}));
  EXPECT_EQ(network_level(state()), newest_level);
  seat(5, 3);
  EXPECT_EQ(level_of(state(), TestEpochs::hospital(5)), base_level);
  EXPECT_EQ(network_level(state()), newest_level);
}

struct EndingsJournalTest : LevelsTest {
  test::OwnCertificates keys;
  SigningKey hospital = keys.key_of(TestEpochs::hospital(1));
  roles::EndingsJournal journal{keys.parameters.signing, hospital, SecretKey(Bytes32{1})};
  roles::MemoryTables live;
  roles::MemoryTables backup;
  Identity patient{Role::patient, {std::string(64, 'a')}, 1};

  void SetUp() override { announce_by({1, 2, 3, 4}); }
  // Ends something in the live tables, and has the journal take it.
  void end(const roles::Ending& ending) {
    roles::WriteSet step(live);
    roles::queue_ending(step, ending);
    ASSERT_TRUE(say(1, journal.next_entries(step, rng).value_or(AppendEndings{})));
    ASSERT_TRUE(journal.replay(step, state(), 9, steps.time, rng).is_all);
    ASSERT_FALSE(journal.next_entries(step, rng));
    live.apply(step);
  }
};

TEST_F(EndingsJournalTest, TheLongestEndingFitsAndShowsNoName) {
  end(roles::NameReplaced{patient, {Role::patient, {std::string(64, 'b')}, 1}});
  const Bytes entry = state().get(StateKey::ending(hospital.identity, 0)).value_or(Bytes());
  EXPECT_EQ(entry.size(), EncryptedEnding().size());
  EXPECT_EQ(as_text(entry).find("aaaa"), std::string_view::npos);
}

TEST_F(EndingsJournalTest, AnEntryThatDoesNotDecryptHidesNoLaterOne) {
  ASSERT_TRUE(say(1, AppendEndings{{{EncryptedEnding{7}}}}));
  end(roles::GrantRevoked{patient, {1}});
  roles::WriteSet restored(backup);
  // The restored hospital gives the same number to another ending.
  roles::queue_ending(restored, roles::GrantRevoked{patient, {2}});
  EXPECT_TRUE(journal.replay(restored, state(), 9, steps.time, rng).is_all);
  EXPECT_TRUE(roles::is_revoked(restored, {patient, {1}}));
  EXPECT_TRUE(journal.next_entries(restored, rng));
}

TEST_F(EndingsJournalTest, ARestoreRepeatsThePatientsLastChoices) {
  end(roles::ChoiceMade{patient, {{1}, true, Time(1)}});
  end(roles::ChoiceMade{patient, {{2}, true, Time(2)}});
  end(roles::ChoiceMade{patient, {{2}, false, Time(3)}});
  roles::WriteSet restored(backup);
  EXPECT_TRUE(journal.replay(restored, state(), 9, steps.time, rng).is_all);
  EXPECT_TRUE(roles::has_choice(restored, patient, {1}));
  EXPECT_FALSE(roles::has_choice(restored, patient, {2}));
  EXPECT_FALSE(journal.next_entries(restored, rng));
}

TEST_F(EndingsJournalTest, ARestoreKeepsASecondBar) {
  const Identity reported{Role::doctor, {std::string(64, 'd')}, 1};
  const Time first = steps.time;
  const roles::Bar second{reported.name, first + 2};
  for (const roles::Bar& one : {roles::Bar{reported.name, first}, roles::Bar{reported.name, first + 1, true}, second})
    end(roles::BarSet{patient, one});
  roles::WriteSet restored(backup);
  EXPECT_TRUE(journal.replay(restored, state(), 9, steps.time, rng).is_all);
  EXPECT_EQ(roles::bars_of(restored, patient, steps.time).items, std::vector{second});
  EXPECT_FALSE(journal.next_entries(restored, rng));
}

TEST_F(EndingsJournalTest, ARejectionCoversBackdatedErasuresAndBindsLaterRestores) {
  Byte last = 0;
  const auto erase_at = [&](std::uint64_t time) { end(roles::RecordErased{{++last}, Time(time)}); };
  const auto repeated_in = [&](roles::WriteSet& step) {
    while (!journal.replay(step, state(), 1, steps.time, rng).is_all) {
    }
    std::string all;
    for (Byte i = 1; i <= last; ++i) all += step.get(roles::erased_records, {hospital.identity, TransactionHash{i}}) ? 'e' : '-';
    return all;
  };
  for (const std::uint64_t time : {10U, 30U, 5U}) erase_at(time);
  roles::WriteSet first(backup), later(backup);
  EXPECT_FALSE(journal.replay(later, state(), 9, steps.time, rng, false).is_all) << "its SUP is still catching up";
  first.put(roles::erasure_cutoff, Byte{0}, Time(20));
  EXPECT_EQ(repeated_in(first), "e--");
  ASSERT_TRUE(say(1, journal.next_entries(first, rng).value()));
  erase_at(40);
  EXPECT_EQ(repeated_in(later), "e--e");
}

TEST_F(EndingsJournalTest, ARestoreReadsOnlyWhatCameAfterItsBackup) {
  Byte policy = 0;
  for (const int before : {10, 100}) {
    for (int i = 0; i < before; ++i) end(roles::GrantRevoked{patient, {++policy}});
    roles::WriteSet restored(backup);
    restored.put(roles::journal_position, Byte{0}, roles::position_in_journal(roles::WriteSet(live)));
    end(roles::GrantRevoked{patient, {++policy}});
    EXPECT_TRUE(journal.replay(restored, state(), 2, steps.time, rng).is_all);
    EXPECT_TRUE(roles::is_revoked(restored, {patient, {policy}}));
  }
}

}  // namespace
}  // namespace caduceus::sup
