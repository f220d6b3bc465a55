// Tests how a hospital's list of excerpts reaches its holders, and stays there.
#include "test/node/excerpt_world.h"

namespace caduceus {
namespace {

class excerpt_copies : public ExcerptWorld {
 protected:
  excerpt_copies() {
    record_allergy("Penicillin");
    settle();
  }

  // Adds signed withdrawals of other addresses to the first hospital's list.
  void add_changes(std::size_t count) {
    h(1).crash();
    h(1).use_tables([&](roles::WriteSet& tables) {
      for (std::size_t i = 0; i < count; ++i) {
        const Identity& owner = h(1).identity();
        roles::ListedChange one = roles::withdraw_excerpt(owner, roles::next_excerpt_number(tables, owner, now_), rng().bytes<32>());
        roles::sign_change(ppub(), h(1).member().keys.signing, one.change, rng());
        roles::store_change(tables, std::move(one));
      }
    });
    h(1).restart();
  }
  Time as_of_at(Node& holder) { return get(holder, reader().identity(), question(holder, unlock(reader()))).as_of; }
  // Deletes the blob of the first hospital's only excerpt.
  void lose_blob(Node& node) {
    node.use_tables([&](roles::WriteSet& tables) {
      const roles::StoredChange row = roles::changes_after(tables, h(1).identity(), 0).at(0);
      ASSERT_FALSE(row.value);
      ASSERT_TRUE(node.blobs().erase(row.blob.id));
    });
  }
};

TEST_F(excerpt_copies, both_holders_get_the_excerpt_and_no_other_member_does) {
  const Unlock unlocked = unlock(reader());
  for (const std::size_t holder : {2U, 3U}) {
    EXPECT_EQ(read(h(holder), unlocked), "Penicillin");
    EXPECT_EQ(status_of(h(holder)).held, 1U);
    EXPECT_EQ(status_of(h(holder)).held_bytes, roles::least_excerpt_bytes + aead_nonce_size + aead_tag_size);
  }
  EXPECT_EQ(read(h(4), unlocked), name(Reject::excerpt_unknown));
  EXPECT_EQ(status_of(h(4)).held, 0U);
  for (const std::size_t asked : {1U, 2U}) {
    const roles::ExcerptChanges answer = get(h(asked), h(4).identity(), roles::AskExcerptChanges{h(1).identity(), 0});
    EXPECT_TRUE(answer.changes.items.empty());
    EXPECT_GT(answer.newest, 0U);
  }
}

TEST_F(excerpt_copies, an_idle_round_writes_nothing) {
  const std::size_t before = h(2).writes + h(3).writes + h(4).writes, before_at_owner = h(1).writes;
  pass(120 * one_second);
  EXPECT_EQ(h(2).writes + h(3).writes + h(4).writes, before);
  EXPECT_EQ(h(1).writes, before_at_owner);
  EXPECT_LT(distance(as_of_at(h(2)), now_), 6 * one_second);
}

TEST_F(excerpt_copies, silence_drops_no_copy) {
  pass(120 * one_second);
  h(1).crash();
  const Time stopped = now_;
  pass(30 * one_second);
  const std::size_t writes = h(2).writes;
  now_ = now_ + (40 * one_day);
  pass(120 * one_second);
  EXPECT_EQ(h(2).writes, writes);
  h(2).crash();
  h(3).crash();
  h(2).restart();
  pass(20 * one_second);
  EXPECT_EQ(read(h(2), unlock(reader())), "Penicillin");
  EXPECT_LE(as_of_at(h(2)), stopped);
  EXPECT_LT(distance(as_of_at(h(2)), stopped), 6 * one_second);
}

TEST_F(excerpt_copies, a_returning_holder_asks_first) {
  h(3).crash();
  record_allergy("Latex");
  settle();
  const Unlock unlocked = unlock(reader());
  h(3).start();
  pass(5 * one_second);
  EXPECT_EQ(read(h(3), unlocked), name(Reject::hospital_busy)) << "its peers have yet to dial again";
  h(3).connect();
  pass(1);
  EXPECT_EQ(read(h(3), unlocked), "Latex, Penicillin");
}

TEST_F(excerpt_copies, a_holder_that_was_frozen_asks_first) {
  now_ = now_ + (61 * one_second);
  h(1).crash();
  const Unlock unlocked = unlock(reader());
  EXPECT_EQ(read(h(2), unlocked), name(Reject::hospital_busy));
  pass(12 * one_second);
  EXPECT_EQ(read(h(2), unlocked), "Penicillin");
}

TEST_F(excerpt_copies, a_withdrawal_beats_an_older_copy) {
  const Unlock unlocked = unlock(reader());
  h(3).crash();
  EXPECT_EQ(refusal_in(exclude(h(1), roles::subject_of(h(1).identity()))), "");
  h(1).crash();
  h(3).restart();
  EXPECT_EQ(read(h(3), unlocked), name(Reject::hospital_busy));
  pass(20 * one_second);
  for (const std::size_t holder : {2U, 3U}) {
    EXPECT_EQ(read(h(holder), unlocked), "withdrawn");
    EXPECT_EQ(status_of(h(holder)).held_bytes, 0U);
  }
}

TEST_F(excerpt_copies, a_change_that_its_hospital_has_not_signed_is_not_stored) {
  const Unlock unlocked = unlock(reader());
  h(3).crash();
  record_allergy("Latex");
  settle();
  h(1).crash();
  h(2).alter_change = [&](roles::ListedChange& one) { roles::sign_change(ppub(), h(2).member().keys.signing, one.change, rng()); };
  h(3).restart();
  pass(20 * one_second);
  EXPECT_EQ(read(h(3), unlocked), "Penicillin");
  h(2).alter_change = nullptr;
  pass(20 * one_second);
  EXPECT_EQ(read(h(3), unlocked), "Latex, Penicillin");
}

TEST_F(excerpt_copies, catching_up_costs_in_proportion_to_the_changes) {
  for (const std::size_t count : {30U, 300U}) {
    const std::size_t sent = h(1).changes_sent, writes = h(2).writes;
    add_changes(count);
    settle();
    EXPECT_EQ(h(1).changes_sent - sent, 2 * count);
    EXPECT_EQ(h(2).writes - writes, 1 + (count / 128));
    h(2).crash();
    record_allergy("Substance " + std::to_string(count));
    settle();
    h(2).restart();
    settle();
    EXPECT_EQ(h(1).changes_sent - sent, (2 * count) + 2) << "a holder that returns gets only what is new";
  }
}

TEST_F(excerpt_copies, the_status_names_a_holder_that_is_behind) {
  h(3).crash();
  const Time stopped = now_;
  pass(60 * one_second);
  EXPECT_FALSE(status_of(h(1)).holders.items.at(1).behind_since) << "nothing has changed";
  record_allergy("Latex");
  EXPECT_GT(status_of(h(1)).due, 0U);
  settle();
  const roles::ExcerptStatus status = status_of(h(1));
  EXPECT_EQ(std::pair(status.own, status.due), std::pair(std::uint64_t{1}, std::uint64_t{0}));
  EXPECT_FALSE(status.holders.items.at(0).behind_since);
  EXPECT_EQ(status.holders.items.at(1).hospital, h(3).identity());
  EXPECT_LE(distance(status.holders.items.at(1).behind_since.value(), stopped), 2 * one_second);
}

TEST_F(excerpt_copies, a_new_holder_gets_the_list_while_its_hospital_is_down) {
  h(1).crash();
  h(2).crash();
  unseat({SeatAction::expel, h(2).identity()});
  pass(20 * one_second);
  EXPECT_EQ(read(h(4), unlock(reader())), "Penicillin");
}

TEST_F(excerpt_copies, a_lost_blob_is_replaced) {
  record_allergy("Latex", 20'000);
  pass(30 * one_second);
  const Unlock unlocked = unlock(reader());
  EXPECT_EQ(read(h(2), unlocked), "Latex, Penicillin");
  lose_blob(h(2));
  lose_blob(h(1));
  EXPECT_EQ(read(h(2), unlocked), name(Reject::hospital_busy));
  settle();
  EXPECT_EQ(read(h(2), unlocked), "Latex, Penicillin");
  EXPECT_EQ(read(h(3), unlocked), "Latex, Penicillin");
}

}  // namespace
}  // namespace caduceus
