// Tests keyslots and messages in a blob store that works, hangs, fails and loses data.
#include "host/hospital/records/long_value_mover.h"

#include "core/roles/hospital/restore/endings_journal.h"
#include "test/node/long_value_world.h"

namespace caduceus {
namespace {

class long_values : public LongValueWorld {
 protected:
  using Numbers = std::vector<std::uint64_t>;

  [[nodiscard]] roles::Envelope envelope(std::size_t size) const { return {patient(), {{}, {store::content(size)}}}; }
  void deposit(std::size_t size) {
    EXPECT_TRUE(std::holds_alternative<roles::Done>(holder(1).ask_mail(patient(), roles::Deposit{envelope(size)})));
  }
  void discard_all() { static_cast<void>(holder(1).ask_mail(patient(), roles::Discard{UINT64_MAX})); }
  // Returns the sizes of the messages on one page.
  Numbers collect(std::uint64_t after = 0) {
    const auto list = std::get<roles::MailList>(holder(1).ask_mail(patient(), roles::Collect{after}));
    Numbers sizes;
    sizes.reserve(list.envelopes.items.size());
    for (const auto& one : list.envelopes.items) {
      sizes.push_back(one.envelope.sealed.sealed.value.size());
      EXPECT_TRUE(one.envelope.sealed.sealed.value == store::content(sizes.back()));
    }
    return sizes;
  }
  [[nodiscard]] Bytes32 blob_of_mail(std::uint64_t number) {
    return holder(1).context().step().get(roles::mail, {patient(), number})->blob.id;
  }
  void set_down(bool is_down) {
    const std::string folder = dynamic_cast<const store::FolderOfBlobs&>(holder(1).blob_place()).folder(), away = folder + "-away";
    std::filesystem::rename(is_down ? folder : away, is_down ? away : folder);
  }
  void change(const std::function<void(roles::WriteSet&)>& how) {
    roles::WriteSet step = holder(1).context().step();
    how(step);
    holder(1).context().write(step, [] {});
    holder(1).run();
  }
};

TEST_F(long_values, a_keyslot_moves_encrypted_opens_and_is_deleted_when_replaced) { expect_life_of_a_slot(); }

TEST_F(long_values, an_emergency_goes_on_without_the_blob_store_and_replaces_a_lost_keyslot) {
  move_slot();
  set_down(true);
  ASSERT_TRUE(holder(2).blobs().erase(stored_slot(2).blob.id));
  EXPECT_EQ(refusal(1, patient(), own_slot()), name(Reject::hospital_busy));
  expect_opening();
  set_down(false);
  pass();
  holder(2).restart();
  EXPECT_EQ(refusal(2, patient(), own_slot()), "");
}

TEST_F(long_values, a_wallet_repairs_a_lost_keyslot_and_a_newer_one_stays) {
  move_slot();
  const roles::EncodedSlot newer = make_slot();
  ASSERT_EQ(leave(1, newer), "");
  const roles::KeepSlot upkeep{holder(1).context().step().get(roles::slot_cards, patient()).value(), roles::hash_of_slot(slot_), {}};
  EXPECT_EQ(refusal(1, patient(), upkeep), "");
  ASSERT_TRUE(holder(1).blobs().erase(stored_slot().blob.id));
  EXPECT_EQ(refusal(1, patient(), upkeep), name(Reject::keyslot_unknown));
  EXPECT_EQ(leave(1, slot_), "");
  pass();
  holder(1).restart();
  EXPECT_TRUE(gives_slot());
  EXPECT_TRUE(holder(1).context().step().get(roles::matching_slots, {patient(), roles::hash_of_slot(newer)}));
}

TEST_F(long_values, a_slow_store_is_not_waited_for_and_its_keyslot_serves_the_next_try) {
  move_slot();
  holder(1).before_opening.set([&] {
    pass(4000);
    return Result<void>();
  });
  EXPECT_EQ(refusal(1, patient(), own_slot()), name(Reject::hospital_busy));
  EXPECT_TRUE(gives_slot());
}

TEST_F(long_values, an_outage_delays_only_messages_in_blobs_and_loses_none) {
  for (const std::size_t size : {100U, 20'000U, 200U}) deposit(size);
  pass();
  EXPECT_EQ(blob_count(), 1U);
  set_down(true);
  deposit(30'000);
  pass();
  EXPECT_EQ(collect(), Numbers{100});
  EXPECT_EQ(collect(1), (Numbers{200, 30'000}));
  static_cast<void>(holder(1).ask_mail(patient(), roles::Discard{3}));
  EXPECT_EQ(std::get<Refusal>(holder(1).ask_mail(patient(), roles::Collect{4})).reason.value, name(Reject::hospital_busy));
  set_down(false);
  pass();
  EXPECT_EQ(blob_count(), 2U);
  EXPECT_EQ(collect(), (Numbers{30'000, 20'000}));
  discard_all();
  EXPECT_EQ(holder(1).context().step().get(roles::mail_shares, patient()).value_or(roles::MailShare{}).bytes, 0U);
}

TEST_F(long_values, an_unreadable_message_lets_the_next_long_one_go_first) {
  for (const std::size_t size : {20'000U, 30'000U}) deposit(size);
  pass();
  set_down(true);
  EXPECT_TRUE(std::holds_alternative<Refusal>(holder(1).ask_mail(patient(), roles::Collect{0})));
  set_down(false);
  EXPECT_EQ(collect(), (Numbers{30'000, 20'000}));
}

TEST_F(long_values, a_page_of_lost_and_damaged_messages_hides_no_others) {
  for (std::size_t i = 1; i <= 5; ++i) deposit(1'000'000 + i);
  pass();
  const std::size_t size = holder(1).blobs().open(blob_of_mail(2)).value()->size();
  for (std::uint64_t i = 1; i <= 4; ++i) ASSERT_TRUE(holder(1).blobs().erase(blob_of_mail(i)));
  ASSERT_TRUE(store::put(holder(1).blobs(), blob_of_mail(2), Bytes(size)));
  EXPECT_EQ(collect(), Numbers{1'000'005});
  discard_all();
  pass();
  EXPECT_LE(blob_count(), 1U) << "released blobs have a limit";
  EXPECT_EQ(holder(1).context().step().get(roles::mail_accounts, patient())->bytes, 0U);
}

TEST_F(long_values, rows_of_earlier_releases_move_and_go_wherever_the_node_is_killed) {
  constexpr roles::Table<std::pair<Identity, std::uint64_t>, roles::Mail> older_mail{roles::hospital_table::mail};
  for (std::size_t jobs = 1; jobs <= 18; ++jobs) {
    const auto kill_after = [&](std::uint64_t ms) {
      chains_.now = chains_.now + ms;
      holder(1).run(jobs);
      holder(1).restart();
    };
    change([&](roles::WriteSet& step) {
      for (std::uint64_t i = 1; i <= 3; ++i) step.put(older_mail, {patient(), i}, {chains_.now, envelope(300'000)});
      step.put(roles::mail_accounts, patient(), {4, 900'000, 3});
      EXPECT_TRUE(queue_long_values(step, {}).empty());
    });
    kill_after(LongValueMover::pause.count());
    pass();
    pass(LongValueMover::grace);
    ASSERT_EQ(blob_count(), 3U) << jobs;
    ASSERT_EQ(collect(), Numbers(3, 300'000)) << jobs;
    discard_all();
    pass();
    kill_after(LongValueMover::grace);
    pass();
    ASSERT_EQ(blob_count(), 0U) << jobs;
  }
}

TEST_F(long_values, a_row_that_changes_while_it_moves_keeps_its_new_value) {
  deposit(100);
  const auto set = [&](std::size_t size) {
    change([&](roles::WriteSet& step) { put_long(step, roles::mail, {patient(), 1}, roles::Mail{chains_.now, envelope(size)}); });
  };
  for (std::size_t jobs = 1; jobs <= 6; ++jobs) {
    set(20'000);
    chains_.now = chains_.now + static_cast<std::uint64_t>(LongValueMover::pause.count());
    holder(1).run(jobs);
    set(30'000);
    pass();
    pass(LongValueMover::grace);
    EXPECT_EQ(collect(), Numbers{30'000}) << jobs;
    EXPECT_EQ(blob_count(), 1U) << jobs;
  }
}

TEST_F(long_values, only_a_restored_node_lists_the_blobs_at_its_start) {
  deposit(20'000);
  pass();
  ASSERT_TRUE(store::put(holder(1).blobs(), {1}, Bytes(10)));
  holder(1).restart();
  EXPECT_EQ(blob_count(), 2U);
  change([](roles::WriteSet& step) { roles::set_restored(step, true); });
  holder(1).restart();
  EXPECT_EQ(blob_count(), 1U);
  EXPECT_EQ(collect(), Numbers{20'000});
}

}  // namespace
}  // namespace caduceus
