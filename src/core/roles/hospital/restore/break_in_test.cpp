// Tests the vote on a successor on SUP's real state, and what passes from a backup's tables into the successor's.
#include <gtest/gtest.h>

#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/patients/desk_codes.h"
#include "core/roles/hospital/patients/number_table.h"
#include "core/roles/hospital/patients/representatives.h"
#include "core/roles/hospital/records/damaged_records.h"
#include "core/roles/hospital/records/hidden_records.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/restore/handed_patients.h"
#include "core/roles/hospital/restore/later_endings.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/counting_tables.h"
#include "test/custody_steps.h"
#include "test/own_certificates.h"

namespace caduceus::sup {
namespace {

struct SuccessionVotes : testing::Test, CustodySteps {
  Identity old = TestEpochs::hospital(4);

  void upgrade() {
    for (const int member : up) ASSERT_TRUE(say(member, AnnounceLevel{}));
  }
  void expel() {
    for (const int member : {1, 2, 3}) ASSERT_TRUE(change(member, {SeatAction::expel, old}));
  }
  Checked<void> vote(int member, int successor = 1, std::uint64_t height = 7, bool withdraws = false) {
    return say(member, SuccessionVote{{old, TestEpochs::hospital(successor), Height(height)}, steps.time, withdraws});
  }
  [[nodiscard]] bool recovers(int member) const { return may_recover(state(), TestEpochs::hospital(member), old); }
};

TEST_F(SuccessionVotes, NeedAQuorumForOneHeightAndTheExpulsion) {
  EXPECT_EQ(vote(1).error(), Reject::level_missing);
  upgrade();
  EXPECT_EQ(vote(1, 4).error(), Reject::transaction_parties);
  EXPECT_EQ(vote(1, 9).error(), Reject::seat_unknown);
  ASSERT_TRUE(vote(1) && vote(2) && vote(3));
  EXPECT_FALSE(recovers(1)) << "it is still a member";
  ASSERT_TRUE(vote(2, 1, 7, true) && vote(3, 1, 8));
  expel();
  ASSERT_TRUE(vote(1));
  EXPECT_FALSE(recovers(1));
  ASSERT_TRUE(vote(2) && vote(3));
  EXPECT_TRUE(recovers(1));
  EXPECT_FALSE(recovers(2) || recovers(4));
}

TEST_F(SuccessionVotes, CanCorrectTheHeightButNotTheSuccessor) {
  upgrade();
  expel();
  ASSERT_TRUE(vote(1) && vote(2) && vote(3));
  EXPECT_EQ(vote(2, 2).error(), Reject::transaction_parties);
  ASSERT_TRUE(vote(1, 1, 5) && vote(2, 1, 5) && vote(3, 1, 5));
  EXPECT_EQ(state().record<Succession>(StateKey::succession(old))->height, Height(5));
}

TEST_F(SuccessionVotes, OverruleALeave) {
  seat(5, 3);
  upgrade();
  ASSERT_TRUE(change(4, {.action = SeatAction::leave, .hospital = old, .successor = TestEpochs::hospital(2)}));
  EXPECT_FALSE(recovers(2));
  ASSERT_TRUE(vote(1) && vote(2) && vote(3));
  EXPECT_TRUE(recovers(1));
  EXPECT_FALSE(recovers(2));
}

}  // namespace
}  // namespace caduceus::sup

namespace caduceus::roles {
namespace {

struct BreakIn : testing::Test {
  SeededRng rng{66};
  test::OwnCertificates keys;
  SigningKey old = keys.key_of({Role::hospital, {"h4"}, 1});
  SigningKey successor = keys.key_of({Role::hospital, {"h1"}, 1});
  EndingsJournal journal{keys.parameters.signing, old, SecretKey(Bytes32{1})};
  MemoryTables empty;
  WriteSet backup{empty};
  WriteSet here{empty};
  Identity ann{Role::patient, {"ann"}, 1};
  Identity other{Role::patient, {"other"}, 1};
  Time trusted{1000};
  Time now{2000};
  std::uint32_t written = 0;

  TransactionHash store(const Identity& patient, std::optional<TransactionHash> replaces = {}, bool is_erased = false) {
    HeldRecord record;
    record.patient = patient;
    record.place = {++written, 1};
    record.terms = {{Role::doctor, {"lee"}, 1}, old.identity, Bytes32{7}, Time(written)};
    record.media_type = {"text/plain"};
    record.is_erased = is_erased;
    if (replaces) record.note.value = RecordNote{{}, replaces};
    backup.put(held_records, hash_of(record.terms), record);
    backup.put(records_by_place, {patient, record.place}, hash_of(record.terms));
    return hash_of(record.terms);
  }
  LaterEndings judged(const Ending& ending, std::optional<Time> committed, EndingVerdict verdict = EndingVerdict::open) {
    WriteSet live(empty);
    queue_ending(live, ending);
    LaterEndings endings(backup, journal, trusted, [verdict](const auto& /*change*/) { return verdict; });
    endings.take(journal.next_entries(live, rng)->entries.items.front(), committed, now);
    endings.finish();
    return endings;
  }
  [[nodiscard]] HandedRecord handed(const TransactionHash& htxm) const { return handed_record(*backup.get(held_records, htxm)); }
  void take_absent(const TransactionHash& htxm, bool is_erased) {
    ASSERT_TRUE(take_absent_record(here, keys.parameters.signing, successor, {handed(htxm), is_erased}, now, rng));
  }
  bool take(const HandedPatient& patient) { return take_handed_patient(here, successor.identity, patient, now, rng).value(); }
};

TEST_F(BreakIn, AnErasureCountsByItsBlockAndNotByItsOwnTime) {
  const auto outcome = [&](std::optional<Time> committed, EndingVerdict verdict) {
    const TransactionHash htxm = store(ann);
    const LaterEndings endings = judged(RecordErased{htxm, Time(1)}, committed, verdict);
    return std::pair(endings.is_erased(htxm), endings.withholds(htxm));
  };
  EXPECT_EQ(outcome(trusted, EndingVerdict::rejected), std::pair(true, false));
  EXPECT_EQ(outcome(trusted + 1, EndingVerdict::open), std::pair(false, true));
  EXPECT_EQ(outcome(std::nullopt, EndingVerdict::open), std::pair(false, true));
  EXPECT_EQ(outcome(trusted + 1, EndingVerdict::rejected), std::pair(false, false));
  EXPECT_EQ(outcome(trusted + 1, EndingVerdict::accepted), std::pair(true, false));
  const TransactionHash pending = store(ann);
  backup.put(hidden_records, pending, Byte{1});
  EXPECT_TRUE(judged(GrantRevoked{ann, {}}, now).withholds(pending));
}

TEST_F(BreakIn, ARetirementIsWithdrawnOnlyIfTheTrustedStateLacksItsMove) {
  const Identity renewed{Role::patient, {"renewed"}, 1}, stolen{Role::patient, {"stolen"}, 1};
  const auto returns = [&](const NoticedRetirement& retired) {
    LaterEndings endings = judged(GrantRevoked{ann, {}}, now, EndingVerdict::rejected);
    endings.doubt(retired);
    return endings.returning() == std::vector{retired.name};
  };
  EXPECT_TRUE(returns({ann, other}));
  EXPECT_TRUE(returns({stolen, other, {{ann}}}));
  backup.put(replaced_patients, ann, renewed);
  EXPECT_FALSE(returns({ann, renewed}));
  EXPECT_FALSE(returns({ann, other})) << "the thief has redirected an honest retirement";
  EXPECT_FALSE(returns({stolen, renewed, {{ann}}}));
  EXPECT_TRUE(returns({renewed, other, {{ann}}}));
  EXPECT_TRUE(judged(NameReplaced{ann, other}, now, EndingVerdict::rejected).returning().empty());
}

TEST_F(BreakIn, AMoveAndItsRetirementAreOneChange) {
  LaterEndings endings = judged(NameReplaced{ann, other}, now);
  endings.doubt({ann, other});
  EXPECT_EQ(endings.open().size(), 1U);
  EXPECT_TRUE(endings.returning().empty());
}

TEST_F(BreakIn, ALaterChangeToAPatientWithholdsAndAppliesOnlyIfAccepted) {
  const std::vector<Ending> changes{ChoiceMade{ann, {{5}, true, now}}, RepresentationEnded{ann, now}, NameReplaced{ann, other}};
  const auto described = [&] { return encode(handed_patient(backup, old.identity, ann, false, now)); };
  for (const Ending& change : changes) {
    const Bytes before = described();
    EXPECT_TRUE(judged(change, now).withholds(ann));
    EXPECT_FALSE(judged(change, now, EndingVerdict::rejected).withholds(ann));
    EXPECT_EQ(described(), before);
    EXPECT_FALSE(judged(change, now, EndingVerdict::accepted).withholds(ann));
    EXPECT_NE(described(), before);
  }
  EXPECT_TRUE(judged(RepresentationEnded{other, now}, now).withholds(ann));
  static_cast<void>(judged(ChoiceMade{ann, {{5}, false, now + 1}}, now, EndingVerdict::accepted));
  take(handed_patient(backup, old.identity, ann, false, now));
  EXPECT_TRUE(has_choice(here, other, {5})) << "nothing after the break-in lifts an exclusion";
}

TEST_F(BreakIn, EachChangeToOnePatientNeedsItsOwnDecision) {
  const auto id_of = [&](const Ending& ending) { return judged(ending, now).open().begin()->second.id; };
  const Identity thief{Role::patient, {"thief"}, 1};
  const std::set ids{id_of(ChoiceMade{ann, {{5}, true, now}}), id_of(NameReplaced{ann, other}), id_of(NameReplaced{ann, thief})};
  EXPECT_EQ(ids.size(), 3U);
}

TEST_F(BreakIn, ALaterMoveInAnUnprovenBackupGivesNothingUnlessAccepted) {
  queue_ending(backup, NameReplaced{ann, other});
  const auto withholds = [&](Time committed, EndingVerdict verdict) {
    LaterEndings endings(backup, journal, trusted, [verdict](const auto& /*change*/) { return verdict; });
    endings.review(journal.next_entries(backup, rng)->entries.items.front(), committed);
    return endings.withholds(other);
  };
  EXPECT_TRUE(withholds(now, EndingVerdict::open) && withholds(now, EndingVerdict::rejected));
  EXPECT_FALSE(withholds(now, EndingVerdict::accepted) || withholds(trusted, EndingVerdict::open));
}

TEST_F(BreakIn, AnEndedRepresentationAndTheRegisterEntryArrive) {
  backup.put(names_of_patients, ann, PatientName{{"Ann Holm"}, {"1955-04-03"}});
  end_representation(backup, old.identity, ann, trusted);
  take(handed_patient(backup, old.identity, ann, false, now));
  EXPECT_TRUE(has_representation_ended(here, ann, now));
  take({ann, PatientName{{"Somebody Else"}, {}}});
  EXPECT_EQ(here.get(names_of_patients, ann)->known_as.value, "Ann Holm");
}

TEST_F(BreakIn, ANumberNeedsItsSystemAndGoesToOnePatient) {
  const MedicalRecordNumbers numbers{{MedicalRecordNumber{{"urn:example:mrn"}, {"501"}}}};
  EXPECT_FALSE(take({.patient = ann, .numbers = numbers}));
  here.put(identifier_systems, Byte{0}, IdentifierSystems{{Text<1, 512>{"urn:example:mrn"}}});
  for (int run = 0; run < 2; ++run) EXPECT_TRUE(take({.patient = ann, .numbers = numbers}));
  EXPECT_FALSE(take({.patient = other, .numbers = numbers}));
  EXPECT_EQ(NumberTable(here).holders_of(numbers), std::set{ann});
}

TEST_F(BreakIn, AnErasedCorrectionStillEndsItsRecord) {
  const TransactionHash first = store(ann), correction = store(ann, first, true);
  store(ann, {}, true);
  const auto erased = answer_handed_patient(backup, old.identity, ann, now).second.items;
  ASSERT_EQ(erased.size(), 1U);
  take_absent(hash_of(erased[0].terms), true);
  EXPECT_EQ(here.get(inherited_records, correction)->note.value->replaces, first);
  EXPECT_TRUE(here.get(erasure_receipts, correction));
  EXPECT_FALSE(awaits_body(here, correction));
}

TEST_F(BreakIn, AnAbsentRecordIsNamedUntilItsOwnBytesCome) {
  const TransactionHash htxm = store(ann);
  take_absent(htxm, false);
  EXPECT_TRUE(damage_of(here, ann).contains(htxm));
  EXPECT_EQ(supply_body(here, handed(htxm), {{1}, {8}, 3, {}}).error(), Reject::record_hash);
  ASSERT_TRUE(supply_body(here, handed(htxm), {{1}, {7}, 3, {}}));
  take_absent(htxm, true);
  EXPECT_TRUE(damage_of(here, ann).empty());
  EXPECT_EQ(unerased_record(here, htxm).value().body, Bytes32{1});
}

TEST_F(BreakIn, TheFrontDeskGivesWaitingRecordsToNewKeys) {
  take_absent(store(ann), false);
  spend_desk_code(here, successor.identity, {SecretKey(Bytes32{2}), other, ann, {"lost phone"}, now + 1}, other, now);
  EXPECT_EQ(here.get(readmissions, ann).value().patient, other);
}

TEST_F(BreakIn, ListingReadsAFewRowsForEachRecord) {
  for (const std::uint32_t count : {20U, 200U}) {
    while (written < count) store({Role::patient, {std::to_string(written / 2)}, 1});
    MemoryTables stored;
    stored.apply(backup);
    const CountingTables counted(stored);
    const WriteSet view(counted);
    std::size_t found = 0;
    for (auto holder = next_record_holder(view, {}); holder; holder = next_record_holder(view, holder))
      found += records_to_transfer(view, *holder).size();
    EXPECT_EQ(found, count);
    EXPECT_LE(counted.reads(), 4 * count);
  }
}

}  // namespace
}  // namespace caduceus::roles
