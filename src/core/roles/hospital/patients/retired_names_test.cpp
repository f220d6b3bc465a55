#include <gtest/gtest.h>

#include "core/roles/hospital/audit/earlier_log.h"
#include "core/roles/hospital/consent/rights.h"
#include "core/roles/hospital/emergency/ended_access.h"
#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/emergency/lookup.h"
#include "core/roles/hospital/lifecycle/desk_code_use.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/lifecycle/senders.h"
#include "core/roles/hospital/patients/retirement_alarms.h"
#include "core/roles/hospital/patients/succession_limits.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/restore/endings_journal.h"
#include "core/roles/hospital/state/counts.h"
#include "core/roles/hospital/state/name_changes.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"
#include "test/well_formed.h"

namespace caduceus::roles {
namespace {

// A patient's account has the patient's name here.
struct RetiredNamesTest : testing::Test, HospitalTables {
  static Identity named(const std::string& text) { return {Role::patient, {text}, 1}; }
  void hear(const Identity& sender, const RetirementNotice& notice) {
    step([&](WriteSet& writes) {
      take_return(writes, sender, notice.move, may_recover);
      take_retirement(writes, sender, {notice, notice.admitted, notice.move.successor}, admitter_of, now);
    });
  }
  template <class Request>
  Checked<AnswerTo<Request>> ask(const Identity& caller, const Request& request) {
    Checked<AnswerTo<Request>> answer;
    step([&](WriteSet& writes) { answer = handle({writes, here, caller, now, rng, {.may_recover = may_recover}}, request); });
    return answer;
  }
  void retire() { hear(home, {{old, fresh}, old}); }
  [[nodiscard]] bool is_served(const Identity& who) const { return check_keys(read(), *row_of<Collect>, who, now).has_value(); }
  [[nodiscard]] static Readmit own(const Identity& to, const Identity& from) { return {to, from, {std::string(own_order)}}; }
  void move_by(const Readmit& order) {
    Visit link{card(), copy(hospital_side)};
    link.card.patient.identity = order.patient;
    step([&](WriteSet& writes) {
      order_readmission(writes, here, order, {rng.bytes<32>(), rng.bytes<32>(), 300}, now);
      writes.put(visits, order.patient, link);
      bring_waiting_records(writes, here, order.patient, now);
    });
  }
  void log_emergencies(EmergencyKind kind, std::size_t count) {
    EmergencyRequest request;
    WellFormed(rng).fill(request);
    request.kind = kind;
    request.scope.records.items.assign(kind == EmergencyKind::read ? 1 : 0, {1, 1});
    request.proofs.items.resize(request.scope.records.items.size());
    step([&](WriteSet& writes) {
      for (std::size_t i = 0; i < count; ++i) AccessLog(writes).add(old, request, now);
    });
  }
  [[nodiscard]] EarlierLog log_for(const Identity& who, const EarlierLog& last = {}) const {
    WriteSet view = read();
    return earlier_log_of(view, here, who, {last.standing.names});
  }

  const Identity old = patient.signing.identity, fresh = named("fresh"), thief = named("thief");
  const Identity here = hospital.signing.identity, home{Role::hospital, {"home"}, 1}, other{Role::hospital, {"other"}, 1};
  std::map<Identity, std::optional<Identity>> admitters{{old, home}};
  const AdmitterOf admitter_of = [this](const Identity& account) { return admitters[account]; };
  std::optional<Identity> successor_of_home;
  const MayRecover may_recover = [this](const Identity& keeper, const Identity& gone) {
    return gone == home && keeper == successor_of_home;
  };
};

TEST_F(RetiredNamesTest, OnlyTheAdmittingHospitalRetiresAName) {
  const Card hosted = make_card(ppub, patient.signing, sealing, other, rng);
  hear(other, {{old, fresh}, old, hosted});
  EXPECT_TRUE(is_served(old)) << "SUP's word counts before the card's";
  admitters.clear();
  hear(home, {{old, fresh}, old});
  hear(home, {{old, fresh}, old, hosted});
  EXPECT_TRUE(is_served(old));
  hear(other, {{old, fresh}, old, hosted});
  EXPECT_FALSE(is_served(old));
}

TEST_F(RetiredNamesTest, OnlyAnAdmittingHospitalIsBelievedAboutARepresentative) {
  const auto is_believed = [&](const Identity& signer, const Identity& who) {
    return may_state_representation(read(), other, signer, who, admitter_of);
  };
  step([&](WriteSet& writes) { writes.put(med_accounts, old, old); });
  EXPECT_TRUE(is_believed(home, old));
  EXPECT_TRUE(is_believed(other, old)) << "a restore may have lost the hospital's own statement";
  EXPECT_FALSE(is_believed(here, old)) << "SUP's word counts before the card's";
  retire();
  EXPECT_FALSE(is_believed(home, fresh)) << "a notice joins no files";
  move_by({fresh, old, {"passport"}});
  EXPECT_TRUE(is_believed(home, fresh));
  admitters.clear();
  EXPECT_FALSE(is_believed(home, fresh));
  EXPECT_TRUE(is_believed(here, fresh)) << "the card names it as the mailbox host";
}

TEST_F(RetiredNamesTest, ANoticeEndsKeysAndGrantsAndMovesNothing) {
  deliver(1);
  retire();
  Policy granted;
  WellFormed(rng).fill(granted);
  std::tie(granted.patient, granted.expires) = std::pair(old, now + 1000);
  EXPECT_EQ(check_in_force(read(), granted, now), reject(Reject::name_replaced));
  EXPECT_EQ(is_next_meeting(read(), {card(), patient_side.hello()}, now), reject(Reject::name_replaced));
  EXPECT_EQ(present_name(read(), old), old);
  EXPECT_TRUE(record_at(read(), old, {1, 1}));
  EXPECT_EQ(names_of_person(read(), old).present.value().patient.identity, old);
  EXPECT_TRUE(names_of_person(read(), old).earlier.items.at(0).is_retired);
  EXPECT_TRUE(std::holds_alternative<NameRetired>(read().get(queued_endings, std::uint64_t{1}).value()));
}

TEST_F(RetiredNamesTest, RetiredKeysCanNameOnlyTheirSuccessor) {
  step([&](WriteSet& writes) { put_readmission(writes, old, {thief, {std::string(own_order)}, now + readmission_life, {}}); });
  retire();
  EXPECT_FALSE(read().get(readmissions, old));
  EXPECT_EQ(check_own_order(read(), own(thief, old), now), reject(Reject::readmission));
  EXPECT_TRUE(check_own_order(read(), own(fresh, old), now));
  EXPECT_EQ(check_own_order(read(), own(old, thief), now), reject(Reject::readmission));
  step([&](WriteSet& writes) { put_readmission(writes, thief, {old, {std::string(own_order)}, now + readmission_life, {}}); });
  EXPECT_FALSE(is_served(old));
}

TEST_F(RetiredNamesTest, TheFrontDeskRetiresAThiefWhoWasFirst) {
  move_by(own(thief, old));
  hear(home, {{old, thief}, old});
  hear(home, {{old, fresh, true}, old});
  EXPECT_TRUE(is_served(thief));
  hear(home, {{thief, fresh}, old});
  EXPECT_FALSE(is_served(thief));
  EXPECT_TRUE(log_for(fresh).standing.has_waiting_file);
}

TEST_F(RetiredNamesTest, KeysThatHaveOrderedTheirReplacementUseNoCode) {
  move_by(own(thief, old));
  const DeskCode code{SecretKey(rng.bytes<32>()), fresh, thief, {"passport shown"}, now + 1000};
  EXPECT_EQ(check_desk_code(read(), code, old, patient_side.hello(), now).error(), Reject::name_replaced);
}

TEST_F(RetiredNamesTest, ACodeForTheirOwnFileUndoesAFrontDesksMoveAndReplacedKeysUseNoOtherCode) {
  deliver(1);
  move_by({thief, old, {"a forged passport"}});
  const auto use_code_for = [&](const Identity& registered) {
    const DeskCode code{SecretKey(rng.bytes<32>()), fresh, registered, {"passport shown"}, now + 1000};
    return check_desk_code(read(), code, old, patient_side.hello(), now);
  };
  for (const Identity& one : {fresh, named("stranger")}) EXPECT_EQ(use_code_for(one).error(), Reject::name_replaced);
  move_by(must(use_code_for(thief)).value());
  EXPECT_TRUE(is_served(old));
  EXPECT_FALSE(is_served(thief));
  EXPECT_EQ(names_in_file(read(), thief), (std::vector{old, thief}));
}

TEST_F(RetiredNamesTest, NoChainOfNoticesReachesAnotherPatient) {
  admitters[thief] = other;
  hear(other, {{thief, old}, thief});
  hear(other, {{old, fresh}, thief});
  EXPECT_TRUE(is_served(old));
}

TEST_F(RetiredNamesTest, ItsSenderOrTheOwnFrontDeskUndoesARetirement) {
  retire();
  hear(other, {{old, old, false, true}, old});
  EXPECT_FALSE(is_served(old));
  hear(home, {{old, old, false, true}, old});
  EXPECT_TRUE(is_served(old));
  retire();
  step([&](WriteSet& writes) { record_move(writes, {old, old}, now); });
  retire();
  EXPECT_TRUE(is_served(old));
}

TEST_F(RetiredNamesTest, OnlyTheNamedSuccessorListsAndWithdrawsAThiefsRetirements) {
  hear(home, {{old, thief, true}, old});
  const auto has_slot = [](const Identity& /*account*/) { return true; };
  EXPECT_EQ(ended_access_of(read(), old, has_slot).hospital, home) << "the notice only claims the patient's own order";
  EXPECT_EQ(ask(other, ListRetirements{home}).error(), Reject::caller_other);
  EXPECT_EQ(ask(here, WithdrawRetirements{home, {{old}}}).error(), Reject::caller_other);
  successor_of_home = other;
  EXPECT_EQ(ask(other, ListRetirements{home}).value().rows.items.at(0).successor, thief);
  hear(other, {{old, old, false, true}, old});
  EXPECT_TRUE(is_served(old));
  EXPECT_FALSE(ended_access_of(read(), old, has_slot).card);
}

TEST_F(RetiredNamesTest, NoSuccessorWithdrawsThePatientsOwnOrder) {
  move_by(own(fresh, old));
  hear(home, {{old, thief}, old});
  EXPECT_FALSE(ended_access_of(read(), old, [](const Identity& /*account*/) { return true; }).hospital);
  successor_of_home = here;
  const auto listed = ask(here, ListRetirements{home}).value().rows.items;
  ASSERT_EQ(listed.size(), 1U);
  EXPECT_EQ(std::pair(listed[0].name, listed[0].earlier.items), std::pair(fresh, std::vector{old}));
  const std::uint64_t before = newest_move(read());
  EXPECT_EQ(ask(here, WithdrawRetirements{home, {{old, fresh}}}).value().items, std::vector{old});
  for (const RetirementNotice& one : notices_after(read(), here, before, admitter_of).notices.items) hear(here, one);
  hear(here, {{old, old, false, true}, old});
  EXPECT_TRUE(is_served(fresh));
  EXPECT_FALSE(is_served(old));
}

TEST_F(RetiredNamesTest, NoHospitalTakesOverAnothersRetirement) {
  admitters[fresh] = other;
  move_by(own(fresh, old));
  hear(other, {{fresh, named("third")}, fresh});
  hear(home, {{old, thief}, old});
  hear(home, {{fresh, fresh, false, true}, fresh});
  EXPECT_FALSE(is_served(fresh));
}

TEST_F(RetiredNamesTest, AnAlarmNeedsMoreNamesThanIsUsualForThatHospital) {
  Time today = now;
  const auto alarms_in_a_day = [&](const Identity& sender, std::uint64_t names) {
    int alarms = 0;
    today = today + day_length;
    step([&](WriteSet& writes) {
      for (std::uint64_t i = 0; i < names; ++i) alarms += count_retirement(writes, sender, today) ? 1 : 0;
    });
    return alarms;
  };
  for (int day = 0; day < 14; ++day) EXPECT_EQ(alarms_in_a_day(other, alarming_retirements - 1), 0);
  EXPECT_EQ(alarms_in_a_day(other, 2 * alarming_retirements), 0);
  EXPECT_EQ(alarms_in_a_day(home, 100), 1);
  EXPECT_EQ(retirement_alarms(read(), today + (2 * day_length)).items.at(0).names, 100U);
  EXPECT_TRUE(retirement_alarms(read(), today + (3 * day_length)).items.empty());
}

TEST_F(RetiredNamesTest, AParentsOrderLapsesWhenTheChildComesOfAge) {
  step([&](WriteSet& writes) {
    writes.put(representations, old, {here, now, {}, now + 1000, true});
    order_readmission(writes, here, own(fresh, old), {rng.bytes<32>(), rng.bytes<32>(), 300}, now);
  });
  EXPECT_EQ(others_before(read(), fresh, now), std::vector{old});
  EXPECT_TRUE(others_before(read(), fresh, now + 1000).empty());
}

TEST_F(RetiredNamesTest, CardAndLookupEndOnceNewOnesWork) {
  const auto ended = [&](bool has_slot) {
    const EndedAccess found = ended_access_of(read(), old, [&](const Identity& account) { return has_slot && account == fresh; });
    return std::pair(found.card, found.lookup);
  };
  retire();
  EXPECT_EQ(ended(true), std::pair(true, false));
  step([&](WriteSet& writes) { take_choices(writes, fresh, {0, now, Handle{7}, {}}, now); });
  EXPECT_EQ(ended(false), std::pair(false, false));
  EXPECT_EQ(ended(true), std::pair(true, true));
  move_by(own(fresh, old));
  EXPECT_EQ(ended(false), std::pair(true, true)) << "the patient has said that they are stolen";
}

TEST_F(RetiredNamesTest, AHospitalAnnouncesOnlyWhatItAdmittedEvenAfterANewCard) {
  const Card moved = make_card(ppub, patient.signing, sealing, other, rng);
  step([&](WriteSet& writes) {
    writes.put(med_accounts, old, old);
    EXPECT_TRUE(take_meeting(writes, {moved, patient_side.hello()}, std::nullopt));
    writes.put(replaced_patients, old, fresh);  // as 0.2.0 left it
    EXPECT_TRUE(list_older_moves(writes, {}, now).empty());
  });
  EXPECT_TRUE(notices_after(read(), here, 0, admitter_of).notices.items.empty());
  admitters.clear();
  const RetirementNotices page = notices_after(read(), here, 0, admitter_of);
  EXPECT_EQ(page.notices.items.at(0).card.value().relay, here);
  EXPECT_TRUE(notices_after(read(), here, page.next, admitter_of).notices.items.empty());
}

TEST_F(RetiredNamesTest, TheSuccessorGetsUnlocksAtOnceAndTheRestWithTheMove) {
  deliver(1);
  const TransactionHash record = must(record_at(read(), old, {1, 1})).first;
  step([&](WriteSet& writes) { EXPECT_TRUE(keep_exclusion(writes, old, {subject_of(here), true, now})); });
  log_emergencies(EmergencyKind::open, 1);
  log_emergencies(EmergencyKind::read, 1);
  retire();
  EXPECT_TRUE(log_for(thief).entries.items.empty());
  const EarlierLog waiting = log_for(fresh);
  EXPECT_EQ(waiting.entries.items.size(), 1U);
  EXPECT_TRUE(waiting.standing.has_waiting_file && waiting.standing.is_excluded);
  move_by({fresh, old, {"passport shown"}});
  const EarlierLog moved = log_for(fresh, waiting);
  EXPECT_FALSE(moved.standing.has_waiting_file);
  EXPECT_EQ(moved.entries.items.at(1).records.items, std::vector{record});
  EXPECT_TRUE(log_for(fresh, moved).entries.items.empty());
  EXPECT_TRUE(has_choice(read(), fresh, subject_of(here)));
}

TEST_F(RetiredNamesTest, AMovedNameNoLongerCountsAsAPatient) {
  step([&](WriteSet& writes) { record_move(writes, {old, fresh}, now); });
  step([&](WriteSet& writes) { EXPECT_TRUE(list_older_moves(writes, {}, now).empty()); });
  EXPECT_EQ(counts_of(read()).patients, 0U);
  step([&](WriteSet& writes) { record_move(writes, {fresh, old}, now); });
  EXPECT_EQ(counts_of(read()).patients, 1U);
}

TEST_F(RetiredNamesTest, APageCostsTheSameAtTenTimesTheLength) {
  retire();
  const auto reads_after = [&](std::size_t added) {
    log_emergencies(EmergencyKind::open, added);
    step([&](WriteSet& writes) {
      for (std::size_t i = 0; i < added; ++i) record_move(writes, {named("a" + std::to_string(added + i)), thief}, now);
    });
    const CountingTables counted(tables);
    WriteSet view(counted);
    EXPECT_FALSE(earlier_log_of(view, here, fresh, {}).is_all);
    EXPECT_LT(notices_after(view, here, 0, admitter_of).next, newest_move(view));
    return counted.reads();
  };
  const std::size_t few = reads_after(100);
  EXPECT_EQ(reads_after(900), few);
}

}  // namespace
}  // namespace caduceus::roles
