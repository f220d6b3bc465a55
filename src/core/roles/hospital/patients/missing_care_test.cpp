// Tests when a hospital notes that it may lack a patient's care, who is told so, and what settles it.
#include "core/roles/hospital/patients/missing_care.h"

#include <gtest/gtest.h>

#include "core/roles/hospital/emergency/hospital_emergency.h"
#include "core/roles/hospital/emergency/lookup.h"
#include "core/roles/hospital/lifecycle/hospital_readmission.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/patients/numbers.h"
#include "core/roles/hospital/records/feeds.h"
#include "core/roles/hospital/records/history.h"
#include "core/roles/hospital/restore/handed_patients.h"
#include "core/roles/hospital/state/console_page.h"
#include "core/roles/hospital/state/name_changes.h"
#include "core/roles/hospital/state/plain_handlers.h"
#include "test/catalogue_tables.h"
#include "test/counting_tables.h"
#include "test/hospital_tables.h"

namespace caduceus::roles {
namespace {

void settle_care_of(WriteSet& step, const Identity& patient, Time sending_began) {
  SeededRng rng(1);
  SettleMissingCare order{{}, sending_began};
  order.patients.items.push_back(patient);
  EXPECT_TRUE(handle({step, {}, {}, sending_began, rng}, order));
}

struct MissingCareTest : testing::Test, HospitalTables {
  static constexpr std::uint64_t hour = 3'600'000;

  static Identity patient_named(const std::string& called) { return {Role::patient, {called}, 1}; }

  EmergencyRequest unlock_request(const Identity& whom, const Identity& endorser) {
    EmergencyRequest request;
    request.kind = EmergencyKind::open;
    request.scope = {whom, here, {}, {}};
    request.htxu = rng.bytes<32>();
    request.t_b = request.proof.public_point = G1::generator();
    request.licence = licence;
    request.licence.licence.hospital = endorser;
    return request;
  }
  void unlock(const Identity& whom, const Identity& endorser, Time at) { log_unlock(view, unlock_request(whom, endorser), at); }
  void link(const Identity& keys, Time at) {
    Visit visit{card(), copy(hospital_side)};
    visit.card.patient.identity = keys;
    EXPECT_TRUE(keep_visit(view, here, std::move(visit), {}, {}, at));
  }

  WriteSet view{tables};
  const Identity here = hospital.signing.identity, elsewhere{Role::hospital, {"elsewhere"}, 1};
  const Identity tom = patient_named("tom");
};

TEST_F(MissingCareTest, CareBeforeALinkIsAGap) {
  for (int i = 0; i < 20; ++i) unlock(tom, elsewhere, now);
  unlock(tom, here, now + hour);
  unlock(tom, here, now + (2 * hour));
  EXPECT_FALSE(missing_care_of(view, tom));
  link(tom, now + (9 * hour));
  EXPECT_EQ(missing_care_of(view, tom), (MissingCare{now + hour, now + (9 * hour), true, false}));
  EXPECT_EQ(shown_standing(view, tom).note, (RegisterNote{{}, now + hour, now + (9 * hour)}));
  settle_care_of(view, tom, now + (9 * hour));
  link(tom, now + (10 * hour));
  EXPECT_EQ(shown_standing(view, tom).note, RegisterNote{}) << "a repeated confirmation is no first link";
}

TEST_F(MissingCareTest, NeitherAnotherHospitalsEmergencyNorALookupIsCareHere) {
  unlock(tom, elsewhere, now);
  AccessLog(view).add(tom, AccessRequest(unlock_request(sought_by({1}), here)), now);
  link(tom, now + hour);
  EXPECT_FALSE(missing_care_of(view, tom));
}

TEST_F(MissingCareTest, AnEarlierNamesEmergencyCountsOnceAndThePeriodFollowsNewKeys) {
  const Identity second = patient_named("second"), third = patient_named("third");
  unlock(tom, here, now);
  retire_name(view, tom, {second, elsewhere});
  link(second, now + hour);
  const MissingCare expected{now, now + hour, true, false};
  EXPECT_EQ(missing_care_of(view, second), expected);
  replace_name(view, here, second, third, now + (2 * hour));
  link(third, now + (3 * hour));
  EXPECT_FALSE(missing_care_of(view, second));
  EXPECT_EQ(missing_care_of(view, third), expected);
}

TEST_F(MissingCareTest, APeriodThatWasNotedAfterTheSendingBeganStays) {
  note_care_before_merge(view, tom, now);
  note_care_before_merge(view, tom, now + hour);
  settle_care_of(view, tom, now + (hour - 1));
  EXPECT_EQ(missing_care_of(view, tom), (MissingCare{Time(now.value() - care_before_merge), now + hour, false, true}));
  settle_care_of(view, tom, now + hour);
  EXPECT_FALSE(missing_care_of(view, tom));
}

TEST_F(MissingCareTest, ItWidensAnAbsenceAndLeavesItAsItWas) {
  const Time month_ago(now.value() - care_before_merge);
  note_care_before_merge(view, tom, now);
  const auto shown_with = [&](Time from, Time until) {
    view.put(patient_standings, tom, PatientStanding{.note = {{}, from, until}});
    return shown_standing(view, tom).note;
  };
  EXPECT_EQ(shown_with(now + hour, Time(0)), (RegisterNote{{}, month_ago, Time(0)})) << "the patient has not returned";
  EXPECT_EQ(shown_with(Time(5), Time(6)), (RegisterNote{{}, Time(5), now}));
  settle_care_of(view, tom, now);
  EXPECT_EQ(shown_standing(view, tom).note, (RegisterNote{{}, Time(5), Time(6)}));
}

TEST_F(MissingCareTest, ASuccessorKeepsThePeriodBesideItsOwnAbsence) {
  note_care_before_merge(view, tom, now);
  const MemoryTables empty;
  WriteSet successor(empty);
  successor.put(patient_standings, tom, PatientStanding{.note = {{}, now + hour, now + (2 * hour)}});
  EXPECT_TRUE(take_handed_patient(successor, elsewhere, handed_patient(view, here, tom, false, now), now + (3 * hour), rng));
  EXPECT_EQ(shown_standing(successor, tom).note, (RegisterNote{{}, Time(now.value() - care_before_merge), now + (2 * hour)}));
}

TEST_F(MissingCareTest, APageReadsNoMoreAmongTenTimesThePatientsAndThePagesHaveAll) {
  const auto reads_with = [&](std::size_t patients) {
    for (std::size_t i = 0; i < patients; ++i) note_care_before_merge(view, patient_named(std::to_string(i)), now);
    MemoryTables stored;
    stored.apply(view);
    const CountingTables counter(stored);
    WriteSet counted(counter);
    auto page = must(handle({counted, here, here, now, rng}, ListMissingCare{}));
    const std::size_t reads = counter.reads();
    std::size_t listed = page.rows.items.size();
    for (; !page.next.value.empty(); listed += page.rows.items.size())
      page = must(handle({counted, here, here, now, rng}, ListMissingCare{std::nullopt, page.next}));
    EXPECT_EQ(listed, patients);
    return reads;
  };
  const std::size_t small = reads_with(console_page_rows + 1);
  EXPECT_EQ(reads_with(10 * console_page_rows), small);
}

struct MissingNumberTest : MissingCareTest {
  void declare(Time at) { EXPECT_TRUE(handle({view, here, here, at, rng}, NameSystems{systems})); }
  void give_number(const Identity& whom, Time at) {
    EXPECT_TRUE(name_patient(view, {whom, {{"Tom Roe"}, {"1961-07-08"}}}, at));
    EXPECT_TRUE(must(handle({view, here, here, at, rng}, BindNumber{whom, {{"urn:example:mrn"}, {"7"}}})));
  }
  void discard_message(Time at) {
    WriteFeed news;
    news.write.counts = {.source = {"lab"}, .not_member = 1};
    count_feed(view, news, at);
  }
  bool is_listed(const Identity& whom) { return !must(handle({view, here, here, now, rng}, ListMissingCare{whom})).rows.items.empty(); }

  const IdentifierSystems systems{{{"urn:example:mrn"}}};
};

TEST_F(MissingNumberTest, WhatWasDiscardedIsStillMissingOnceTheNumberIsEntered) {
  declare(now);
  link(tom, now + hour);
  EXPECT_EQ(shown_standing(view, tom).note, (RegisterNote{{}, now + hour, Time(0)}));
  discard_message(now + (2 * hour));
  settle_care_of(view, tom, now + (3 * hour));
  EXPECT_TRUE(is_listed(tom)) << "nothing can be sent again without a number";
  give_number(tom, now + (4 * hour));
  EXPECT_EQ(shown_standing(view, tom).note, (RegisterNote{{}, now + hour, now + (4 * hour)}));
  settle_care_of(view, tom, now + (4 * hour));
  EXPECT_EQ(shown_standing(view, tom).note, RegisterNote{});
  EXPECT_FALSE(is_listed(tom));
}

TEST_F(MissingNumberTest, APeriodFollowsTheDeclarationAndTheNumberAndLeavesNothingIfNothingWasDiscarded) {
  discard_message(now);
  link(tom, now);
  EXPECT_FALSE(missing_care_of(view, tom)) << "the hospital uses no record numbers";
  declare(now + hour);
  EXPECT_EQ(missing_care_of(view, tom), (MissingCare{now + hour, Time(0)}));
  give_number(tom, now + (2 * hour));
  EXPECT_FALSE(missing_care_of(view, tom));
  EXPECT_TRUE(unbind_number(view, {tom}, now + (3 * hour)));
  EXPECT_EQ(missing_care_of(view, tom), (MissingCare{now + (3 * hour), Time(0)}));
  EXPECT_TRUE(handle({view, here, here, now + (4 * hour), rng}, NameSystems{}));
  EXPECT_FALSE(missing_care_of(view, tom));
}

TEST_F(MissingNumberTest, AnOpenPeriodKeepsAnEmergencyAndFollowsNewKeys) {
  const Identity second = patient_named("second");
  declare(now);
  unlock(tom, here, now);
  link(tom, now + hour);
  replace_name(view, here, tom, second, now + (2 * hour));
  link(second, now + (3 * hour));
  review_record_numbers(view, {}, now, now + (3 * hour));
  EXPECT_FALSE(missing_care_of(view, tom));
  EXPECT_EQ(missing_care_of(view, second), (MissingCare{now, Time(0), true, false}));
  give_number(second, now + (4 * hour));
  EXPECT_EQ(missing_care_of(view, second), (MissingCare{now, now + (4 * hour), true, false}));
}

TEST_F(MissingNumberTest, APatientWhoHasLeftIsNotListedAndASuccessorGetsAFinishedPeriod) {
  declare(now);
  link(tom, now);
  EXPECT_EQ(handed_patient(view, here, tom, false, now + hour).standing.note, RegisterNote{});
  discard_message(now);
  EXPECT_EQ(handed_patient(view, here, tom, false, now + hour).standing.note, (RegisterNote{{}, now, now + hour}));
  view.put(patient_standings, tom, PatientStanding{.hospital = {.state = LeaveState::done}});
  EXPECT_FALSE(is_listed(tom));
}

TEST_F(MissingNumberTest, TheRoundsFindEveryOlderLinkAndEachReadsNoMoreAmongTenTimesThePatients) {
  link(tom, now);
  view.put(identifier_systems, Byte{0}, systems);
  const Visit visit = view.get(visits, tom).value();
  const auto reads_with = [&](std::size_t patients) {
    // These sort before the others. Their keys are replaced, so they need no number.
    for (std::size_t i = 0; i < patients; ++i) {
      const Identity one =
          patient_named({static_cast<char>('a' + (i / 676)), static_cast<char>('a' + (i / 26 % 26)), static_cast<char>('a' + (i % 26))});
      view.put(visits, one, visit);
      view.put(replaced_patients, one, tom);
    }
    MemoryTables stored;
    stored.apply(view);
    const CountingTables counter(stored);
    WriteSet counted(counter);
    ConsoleCursor next = review_record_numbers(counted, {}, Time(5), now);
    const std::size_t reads = counter.reads();
    EXPECT_FALSE(missing_care_of(counted, tom));
    while (!next.value.empty()) next = review_record_numbers(counted, next, Time(5), now);
    EXPECT_EQ(missing_care_of(counted, tom), (MissingCare{Time(5), Time(0)}));
    return reads;
  };
  const std::size_t small = reads_with(600);
  EXPECT_EQ(reads_with(6000), small);
}

struct MissingCareCatalogueTest : testing::Test, CatalogueTables {};

TEST_F(MissingCareCatalogueTest, ACatalogueThatWasUpToDateFollowsTheNoteBothWays) {
  write(allergy_to("Latex"));
  grant({{1, 1}});
  const auto complete = ask().value().stamp;
  note_care_before_merge(step, patient, now);
  const CataloguePage partial = ask().value();
  EXPECT_EQ(partial.note, (RegisterNote{{}, Time(now.value() - care_before_merge), now}));
  EXPECT_NE(partial.stamp, complete);
  settle_care_of(step, patient, now);
  EXPECT_EQ(ask().value().note, RegisterNote{});
}

}  // namespace
}  // namespace caduceus::roles
