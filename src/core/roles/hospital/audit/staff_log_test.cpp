#include "core/roles/hospital/audit/staff_log.h"

#include <gmock/gmock.h>

#include "core/roles/hospital/audit/emergency_review.h"
#include "core/roles/hospital/lifecycle/retirement_notices.h"
#include "core/roles/hospital/lifecycle/staff_activity.h"
#include "core/roles/hospital/patients/retired_names.h"
#include "test/counting_tables.h"

namespace caduceus::roles {
namespace {

struct StaffLog : testing::Test {
  using Numbers = std::vector<std::uint64_t>;

  const Identity ann{Role::patient, {"0a"}}, ben{Role::patient, {"0b"}};
  MemoryTables tables;
  Time now{1'800'000'000'000};

  StaffEvent event(const std::string& account, StaffKind kind, const std::string& action, std::vector<Identity> patients) {
    now = now + 1;
    return {now, 7, {{account}, StaffRole::clerk, StaffChannel::portal}, kind, {action}, StaffOutcome::done, {}, {std::move(patients)}};
  }
  void add(const StaffEvent& one) {
    WriteSet step(tables);
    log_staff_event(step, one);
    tables.apply(step);
  }
  [[nodiscard]] std::vector<StaffEntry> chain() const { return read_staff_log(WriteSet(tables), {}).entries.items; }
  [[nodiscard]] Numbers found(SearchStaffLog search) const {
    Numbers numbers;
    for (bool is_all = false; !is_all;) {
      const auto page = search_staff_log(WriteSet(tables), search);
      std::ranges::transform(page.rows.items, std::back_inserter(numbers), &StaffEntry::number);
      search.cursor = page.next;
      is_all = page.next.value.empty();
    }
    return numbers;
  }
};

TEST_F(StaffLog, AChangeHasTwoEntriesAndOneRowHoweverOftenItIsSent) {
  const StaffEvent done = event("colin", StaffKind::change, "erase", {ann});
  StaffEvent started = done;
  started.outcome = StaffOutcome::started;
  add(started);
  EXPECT_EQ(found({.patient = ann}), Numbers{1});
  for (const StaffEvent& one : {started, done, started, done}) add(one);
  ASSERT_EQ(chain().size(), 2U);
  EXPECT_EQ(chain()[1].previous, entry_hash(chain()[0]));
  EXPECT_EQ(found({}), Numbers{2});
  EXPECT_EQ(found({.patient = ann}), Numbers{2});
  WriteSet step(tables);
  EXPECT_EQ(AccessLog(step).head(), LogHead());
}

TEST_F(StaffLog, PollingAddsOnlyNewPatientsUntilAnHourHasPassed) {
  for (int i = 0; i < 100; ++i) add(event("colin", StaffKind::view, "records", {ann}));
  add(event("colin", StaffKind::view, "records", {ann, ben}));
  ASSERT_EQ(chain().size(), 2U);
  EXPECT_EQ(chain()[1].event.patients.items, std::vector{ben});
  add(event("dana", StaffKind::view, "records", {ann}));
  StaffEvent exported = event("colin", StaffKind::view, "records", {ann});
  exported.details.value = "csv";
  add(exported);
  now = now + repeated_view_window;
  add(event("colin", StaffKind::view, "records", {ann}));
  EXPECT_EQ(found({.patient = ann}), (Numbers{5, 4, 3, 1}));
}

TEST_F(StaffLog, ChangesAndSignInsAreNeverRepeats) {
  for (const StaffKind kind : {StaffKind::change, StaffKind::sign_in, StaffKind::view}) {
    for (int i = 0; i < 3; ++i) add(event("colin", kind, std::string(staff_kind_name(kind)), {}));
    EXPECT_EQ(found({.kind = kind}).size(), kind == StaffKind::view ? 1U : 3U);
  }
}

TEST_F(StaffLog, AViewThatHasStartedAlwaysGetsItsOutcome) {
  for (int i = 0; i < 2; ++i) {
    StaffEvent backup = event("", StaffKind::view, "backup", {});
    for (const StaffOutcome outcome : {StaffOutcome::started, StaffOutcome::done}) {
      backup.outcome = outcome;
      add(backup);
    }
  }
  EXPECT_EQ(found({}), (Numbers{4, 2}));
}

TEST_F(StaffLog, FiltersCombineAcrossPages) {
  add(event("colin", StaffKind::change, "invite", {ann}));
  const Time first = now;
  for (int i = 0; i < 300; ++i) add(event("dana", StaffKind::change, "erase", {ann}));
  add(event("colin", StaffKind::view, "records", {ben}));
  EXPECT_EQ(found({.most = 7}).size(), 302U);
  EXPECT_EQ(found({.account = {"colin"}}), (Numbers{302, 1}));
  EXPECT_EQ(found({.patient = ann, .account = {"colin"}}), Numbers{1});
  EXPECT_EQ(found({.account = {"colin"}, .action = {"erase"}}), Numbers{});
  EXPECT_EQ(found({.from = first + 1, .to = first + 2}), (Numbers{3, 2}));
}

TEST_F(StaffLog, APatientSeesOnlyTheirOwnEntriesWithoutDetails) {
  StaffEvent moved = event("colin", StaffKind::change, "bind-number", {ann, ben});
  moved.details.value = "Ben Ortiz";
  add(moved);
  add(event("dana", StaffKind::view, "records", {ben}));
  const StaffActivities seen = staff_activity_of(WriteSet(tables), ann, {});
  ASSERT_EQ(seen.rows.items.size(), 1U);
  EXPECT_EQ(encode(seen.rows.items[0]), encode(StaffActivity{moved.time, {"colin"}, {"clerk"}, {"change"}, {"bind-number"}, {"done"}}));
}

TEST_F(StaffLog, APatientLearnsWhichKindOfOrderHasLapsed) {
  WriteSet step(tables);
  log_node_action(step, "order-lapsed", ann, now, "order=01 kind=erasure");
  EXPECT_EQ(staff_activity_of(step, ann, {}).rows.items.at(0).sentence.value, "erasure");
}

TEST_F(StaffLog, EntriesFollowAMoveButNotAnotherHospitalsNotice) {
  const Identity successor{Role::patient, {"0c"}};
  for (const Identity& one : {ann, ben, successor}) add(event("colin", StaffKind::change, "invite", {one}));
  WriteSet step(tables);
  record_move(step, {ann, successor, false}, now);
  retire_name(step, ben, {successor, {Role::hospital, {"h2"}}});
  tables.apply(step);
  for (const Identity& one : {ann, successor}) EXPECT_EQ(found({.patient = one, .most = 1}), (Numbers{3, 1}));
  EXPECT_EQ(staff_activity_of(WriteSet(tables), successor, {}).rows.items.size(), 2U);
}

TEST_F(StaffLog, TenTimesAsManyViewsBuryNoChangeAndCostNoMore) {
  add(event("colin", StaffKind::change, "invite", {ann}));
  const auto reads_after = [&](int views) {
    for (int i = 0; i < views; ++i) add(event("dana", StaffKind::view, std::to_string(now.value()), {ann}));
    const CountingTables counted(tables);
    WriteSet step(counted);
    EXPECT_EQ(staff_activity_of(step, ann, {.only_changes = true}).rows.items.size(), 1U);
    EXPECT_EQ(search_staff_log(step, {.account = {"colin"}}).rows.items.size(), 1U);
    EXPECT_EQ(search_staff_log(step, {.most = 50}).rows.items.size(), 50U);
    EXPECT_FALSE(read_staff_log(step, {3}).is_all);
    log_staff_event(step, event("dana", StaffKind::view, "records", {ann}));
    return counted.reads();
  };
  const std::size_t few = reads_after(150);
  EXPECT_EQ(reads_after(1350), few);
}

TEST_F(StaffLog, ACorrectedCaseNumberLeavesTheFirstInTheLog) {
  const Identity doctor{Role::doctor, {"dr-lee.h1"}};
  WriteSet step(tables);
  for (const char* number : {"ED-1", "ED-2\n", "ED-2"}) std::ignore = set_case_number(step, doctor, {{1}, {number}}, now);
  EXPECT_EQ(set_case_number(step, doctor, {{1}, {}}, now).value, "ED-2");
  tables.apply(step);
  EXPECT_EQ(found({.account = {"dr-lee.h1"}}), (Numbers{2, 1}));
  EXPECT_THAT(chain()[0].event.details.value, testing::EndsWith("ED-1"));
}

struct AwaitedOutcomes : StaffLog {
  using Outcomes = std::vector<StaffOutcome>;

  StaffEvent submit(const TransactionHash& transaction) {
    StaffEvent started = event("colin", StaffKind::change, "revoke", {});
    started.id = now.value();
    started.outcome = StaffOutcome::started;
    WriteSet step(tables);
    await_outcome(step, {started, transaction});
    tables.apply(step);
    return started;
  }
  // Returns the log's outcomes afterwards, the newest first.
  Outcomes look(const TransactionHash& committed, std::uint64_t sup_has_run) {
    WriteSet step(tables);
    finish_awaited_events(step, [&](const TransactionHash& one) { return one == committed; }, sup_has_run);
    tables.apply(step);
    Outcomes all;
    const auto page = search_staff_log(WriteSet(tables), {});
    for (const StaffEntry& entry : page.rows.items) all.push_back(entry.event.outcome);
    return all;
  }
};

TEST_F(AwaitedOutcomes, ALateDismissalFinishesItsEntry) {
  submit({1});
  submit({2});
  EXPECT_EQ(look({3}, 599'999), (Outcomes{StaffOutcome::started, StaffOutcome::started}));
  EXPECT_EQ(look({1}, 0), (Outcomes{StaffOutcome::started, StaffOutcome::done}));
  EXPECT_TRUE(awaits_outcomes(WriteSet(tables)));
  EXPECT_EQ(look({1}, 600'000), (Outcomes{StaffOutcome::failed, StaffOutcome::done}));
  EXPECT_FALSE(awaits_outcomes(WriteSet(tables)));
  EXPECT_EQ(chain().back().event.actor.account.value, "colin");
}

TEST_F(AwaitedOutcomes, TheConsolesOwnOutcomeStays) {
  StaffEvent redundant = submit({1});
  redundant.outcome = StaffOutcome::done;
  add(redundant);
  EXPECT_EQ(look({2}, 600'000), Outcomes{StaffOutcome::done});
  EXPECT_EQ(chain().size(), 2U);
  EXPECT_FALSE(awaits_outcomes(WriteSet(tables)));
}

}  // namespace
}  // namespace caduceus::roles
