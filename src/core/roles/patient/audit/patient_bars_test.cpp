#include "core/roles/patient/audit/patient_bars.h"

#include "core/roles/patient/account/patient_succession.h"
#include "core/roles/patient/audit/patient_news.h"
#include "core/roles/patient/records/earlier_logs.h"
#include "core/roles/patient/shared_tables.h"
#include "test/counting_tables.h"
#include "test/patient_wallet.h"

namespace caduceus::roles::patient {
namespace {

struct PatientBarsTest : PatientTest {
  static constexpr std::uint64_t a_minute = 60'000, a_day = 86'400'000;  // ms

  // Gives the wallet an unlock of this doctor, which SUP committed at this time.
  TransactionHash unlock_at(Time time, const Identity& by) {
    const EmergencyTerms terms{EmergencyKind::open, by, world.employer.signing.identity, {}, {}, 5, time};
    wallet.put(found_emergencies, hash_of(terms), FoundEmergency{{{Height(3), time}, terms}, {}});
    return hash_of(terms);
  }
  void report_at(Time time, const TransactionHash& htxu) {
    const AggregateKey account = extract_aggregate_key(world.secrets.aggregate, {Role::patient_med, {std::string(64, 'a')}, 1});
    must(begin_dispute(wallet, NetworkId{1}, account, htxu, "I was awake.", time, world.rng));
    dispute_committed(wallet, htxu, {Height(4), time});
    bar_reported_doctor(wallet, htxu);
  }
  void confirm(const Identity& member, Time time) {
    const Bars sent = bars_to_tell(wallet, time);
    bars_were_sent(wallet, member, sent, &sent, time);
  }
  [[nodiscard]] Bar own_bar() const { return wallet.get(doctor_bars, doctor_id.name).value(); }
  [[nodiscard]] std::vector<std::size_t> group_sizes() const {
    std::vector<std::size_t> sizes;
    for (const EmergencyGroup& group : emergency_groups(wallet, accesses_of(wallet))) sizes.push_back(group.accesses.size());
    return sizes;
  }

  const Time start = Sharing::now;
  const std::vector<Identity> members{hospital_id, {Role::hospital, {"other"}}};
  WriteSet wallet{tables};
};

TEST_F(PatientBarsTest, a_report_bars_its_doctor_for_thirty_days_from_its_block) {
  report_at(start + a_minute, unlock_at(start, doctor_id));
  EXPECT_EQ(bars_to_tell(wallet, start + a_minute).items, (std::vector<Bar>{{doctor_id.name, start + a_minute, false}}));
  EXPECT_EQ(own_bar().end(), start + a_minute + (30 * a_day));
  EXPECT_EQ(bars_to_tell(wallet, start + (31 * a_day)).items.size(), 1U) << "an unlock of the last day would still be in force";
  EXPECT_TRUE(bars_to_tell(wallet, start + a_minute + (31 * a_day)).items.empty());
}

TEST_F(PatientBarsTest, a_bar_is_unconfirmed_until_every_member_has_it) {
  report_at(start + 1, unlock_at(start, doctor_id));
  const EmergencyGroup group{accesses_of(wallet)};
  EXPECT_EQ(members_without(wallet, own_bar(), members), members);
  confirm(members[0], start + 1);
  bars_were_sent(wallet, members[1], bars_to_tell(wallet, start), nullptr, start + 1);
  EXPECT_EQ(members_without(wallet, own_bar(), members), std::vector{members[1]});
  EXPECT_FALSE(is_ended_by_bar(wallet, group, members));

  const Bars other_choice{{{doctor_id.name, start + 2, true}}};
  bars_were_sent(wallet, members[1], bars_to_tell(wallet, start), &other_choice, start + 1);
  EXPECT_EQ(members_without(wallet, own_bar(), members), std::vector{members[1]}) << "an answer without the bar confirms nothing";

  confirm(members[1], start + 1);
  EXPECT_TRUE(members_without(wallet, own_bar(), members).empty());
  EXPECT_TRUE(is_ended_by_bar(wallet, group, members));
  lift_bar(wallet, doctor_id.name, start + a_minute);
  EXPECT_EQ(members_without(wallet, own_bar(), members), members);
  EXPECT_TRUE(is_ended_by_bar(wallet, group, members));
}

TEST_F(PatientBarsTest, a_member_is_told_again_after_a_minute_of_silence_and_after_a_week) {
  EXPECT_FALSE(are_bars_due(wallet, hospital_id, start, true)) << "most patients never send this request";
  report_at(start, unlock_at(start, doctor_id));
  EXPECT_TRUE(are_bars_due(wallet, hospital_id, start, false));
  bars_were_sent(wallet, hospital_id, bars_to_tell(wallet, start), nullptr, start);
  EXPECT_FALSE(are_bars_due(wallet, hospital_id, start + (a_minute - 1), false));
  EXPECT_TRUE(are_bars_due(wallet, hospital_id, start, true));
  EXPECT_TRUE(are_bars_due(wallet, hospital_id, start + a_minute, false));
  confirm(hospital_id, start);
  EXPECT_FALSE(are_bars_due(wallet, hospital_id, start + (6 * a_day), true));
  EXPECT_TRUE(are_bars_due(wallet, hospital_id, start + (7 * a_day), false));
  lift_bar(wallet, doctor_id.name, start);
  EXPECT_TRUE(are_bars_due(wallet, hospital_id, start, false));
  EXPECT_FALSE(are_bars_due(wallet, hospital_id, start + (32 * a_day), true));
}

TEST_F(PatientBarsTest, a_round_without_news_does_not_read_the_history) {
  report_at(start, unlock_at(start, doctor_id));
  confirm(hospital_id, start);
  const auto rows_read_with = [&](std::uint64_t unlocks) {
    for (std::uint64_t i = 1; i <= unlocks; ++i) unlock_at(start + i, doctor_id);
    MemoryTables stored;
    stored.apply(wallet);
    const CountingTables counted(stored);
    WriteSet round(counted);
    EXPECT_FALSE(are_bars_due(round, hospital_id, start, true));
    adopt_bars(round, start);
    EXPECT_TRUE(round.writes().empty());
    return counted.reads();
  };
  const std::size_t few = rows_read_with(10);
  EXPECT_EQ(rows_read_with(100), few);
}

TEST_F(PatientBarsTest, only_a_later_report_undoes_a_lifting) {
  const TransactionHash first = unlock_at(start, doctor_id);
  report_at(start + 1, first);
  lift_bar(wallet, doctor_id.name, start + 1);
  EXPECT_EQ(own_bar(), (Bar{doctor_id.name, start + 2, true})) << "SUP has made no block since the report";
  bar_reported_doctor(wallet, first);
  EXPECT_TRUE(own_bar().is_lifted);
  report_at(start + a_minute, unlock_at(start + 3, doctor_id));
  EXPECT_EQ(own_bar(), (Bar{doctor_id.name, start + a_minute, false}));
}

TEST_F(PatientBarsTest, devices_rank_two_choices_as_hospitals_do) {
  const std::vector<Bar> all{{doctor_id.name, start, true}, {doctor_id.name, start, false}, {doctor_id.name, start + 1, true}};
  const SharedTable* const table = shared_table(doctor_bars.id);
  ASSERT_NE(table, nullptr);
  for (const Bar& one : all) {
    for (const Bar& other : all) EXPECT_EQ(table->rank(encode(one)) > table->rank(encode(other)), one.replaces(other));
  }
}

TEST_F(PatientBarsTest, new_keys_keep_a_bar) {
  report_at(start, unlock_at(start, doctor_id));
  confirm(hospital_id, start);
  const MemoryTables empty;
  WriteSet successor(empty);
  carry_over(successor, wallet, self.identity(), {});
  EXPECT_EQ(bars_to_tell(successor, start).items, std::vector{own_bar()});
  EXPECT_EQ(members_without(successor, own_bar(), members), members) << "the members have it only under the old name";
  lift_bar(successor, doctor_id.name, start + a_minute);
  carry_over(successor, wallet, self.identity(), {});
  EXPECT_TRUE(bars_to_tell(successor, start).items.at(0).is_lifted);
}

TEST_F(PatientBarsTest, a_readmitted_wallet_adopts_only_the_bars_of_doctors_in_its_history) {
  HeldEarlierLog moved;
  moved.standing.names.items.emplace_back();
  moved.standing.names.items.back().name = self.identity();
  moved.standing.names.items.back().is_moved = true;
  wallet.put(earlier_logs, hospital_id, moved);
  EXPECT_TRUE(are_bars_due(wallet, hospital_id, start, false));
  EXPECT_FALSE(are_bars_due(wallet, members[1], start, false));

  const Bar reported{doctor_id.name, start, false};
  const Bars answer{{reported, {{"stranger"}, start, false}, {{"forgiven"}, start, true}, {{"future"}, start + a_day, false}}};
  bars_were_sent(wallet, hospital_id, {}, &answer, start);
  EXPECT_FALSE(are_bars_due(wallet, hospital_id, start + (8 * a_day), true));
  adopt_bars(wallet, start);
  EXPECT_TRUE(bars_to_tell(wallet, start).items.empty()) << "the history has not arrived yet";

  for (const Text<1, 64>& account : {doctor_id.name, Text<1, 64>{"forgiven"}, Text<1, 64>{"future"}})
    unlock_at(start, {Role::doctor, account});
  adopt_bars(wallet, start);
  EXPECT_EQ(bars_to_tell(wallet, start).items, std::vector{reported});
  EXPECT_EQ(members_without(wallet, reported, members), std::vector{members[1]});
  EXPECT_TRUE(are_bars_due(wallet, members[1], start, false));

  lift_bar(wallet, doctor_id.name, start);
  const Bars renewed{{{doctor_id.name, start + a_minute, false}}};
  bars_were_sent(wallet, hospital_id, {}, &renewed, start);
  adopt_bars(wallet, start + a_minute);
  EXPECT_TRUE(own_bar().is_lifted) << "no hospital overrules the patient's own choice";
}

TEST_F(PatientBarsTest, an_unlock_after_a_report_has_its_own_notice) {
  const TransactionHash first = unlock_at(start, doctor_id);
  unlock_at(start + a_minute, doctor_id);
  report_at(start + (2 * a_minute), first);
  EXPECT_EQ(group_sizes(), std::vector<std::size_t>{2});

  const TransactionHash second = unlock_at(start + (3 * a_minute), doctor_id), third = unlock_at(start + (4 * a_minute), doctor_id);
  const auto groups = emergency_groups(wallet, accesses_of(wallet));
  ASSERT_EQ(groups.size(), 3U);
  EXPECT_TRUE(groups[0].is_seen(wallet));
  EXPECT_FALSE(groups[1].is_seen(wallet));
  EXPECT_EQ(groups[1].main_request(), second);
  EXPECT_EQ(groups[2].main_request(), third);

  for (const std::uint64_t later : {31 * a_day, (31 * a_day) + a_minute}) unlock_at(start + later, doctor_id);
  for (const std::uint64_t later : {32 * a_day, (32 * a_day) + a_minute}) unlock_at(start + later, {Role::doctor, {"another"}});
  EXPECT_EQ(group_sizes(), (std::vector<std::size_t>{2, 1, 1, 2, 2}));
}

TEST_F(PatientBarsTest, a_lookup_after_a_report_stays_with_the_unlock_that_follows) {
  report_at(start + 1, unlock_at(start, doctor_id));
  for (std::uint64_t i = 1; i <= 4; ++i) unlock_at(start + (i * a_minute), doctor_id);
  std::vector<Access> all = accesses_of(wallet);
  all.at(1).is_lookup = all.at(3).is_lookup = true;
  const auto groups = emergency_groups(wallet, all);
  ASSERT_EQ(groups.size(), 3U);
  EXPECT_EQ(groups[1].accesses.size(), 2U);
  EXPECT_EQ(groups[1].main_request(), all[2].htxu);
}

TEST_F(PatientBarsTest, the_read_of_an_excerpt_is_listed_once_with_its_unlock) {
  const TransactionHash first = unlock_at(start, doctor_id);
  report_at(start + a_minute, first);
  unlock_at(start + (2 * a_minute), doctor_id);
  const Identity owner{Role::hospital, {"silent"}};
  const Time served = start + (3 * a_minute);
  take_excerpt_read(wallet, members[0], {first, doctor_id, owner, served + 1});
  take_excerpt_read(wallet, members[1], {first, doctor_id, owner, served});
  take_excerpt_read(wallet, members[0], {first, {Role::doctor, {"another"}}, members[1], served});
  take_excerpt_read(wallet, members[0], {TransactionHash{9}, doctor_id, owner, served});

  EXPECT_EQ(group_sizes(), (std::vector<std::size_t>{2, 1}));
  const Access listed = accesses_of(wallet).back();
  EXPECT_EQ(listed.excerpt_of, owner);
  EXPECT_EQ(listed.hospital, members[1]);
  EXPECT_EQ(listed.time, served);
  EXPECT_EQ(listed.reason, 5);
  EXPECT_EQ(listed.concern, AccessConcern::none);

  const MemoryTables empty;
  WriteSet successor(empty);
  carry_over(successor, wallet, self.identity(), {});
  EXPECT_EQ(accesses_of(successor).back().excerpt_of, owner);
}

}  // namespace
}  // namespace caduceus::roles::patient
