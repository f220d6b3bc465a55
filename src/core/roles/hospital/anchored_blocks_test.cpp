// Tests the accumulator of anchored blocks on SUP's real state.
#include <gtest/gtest.h>

#include "core/trie/merkle_tree.h"
#include "test/custody_steps.h"

namespace caduceus::sup {
namespace {

struct accumulator : testing::Test, CustodySteps {
  std::vector<MblockHash> mined{steps.state->anchor().block};

  // Has one Sblock anchor so many new blocks.
  void anchor_next(std::size_t count) {
    std::vector<MblockHeader> headers(count);
    for (MblockHeader& header : headers) {
      header.height = Height(mined.size());
      header.previous = mined.back();
      header.target = {1};
      header.miner = {Role::miner, {"m"}, 1};
      mined.push_back(mblock_hash(header));
    }
    ASSERT_TRUE(steps.block(headers) && block());
  }
  void reach(Level level) {
    for (const int member : up) ASSERT_TRUE(say(member, AnnounceLevel{level}));
  }
  [[nodiscard]] EarlierBlocks first(std::size_t count) const {
    EarlierBlocks vote;
    for (const MblockHash& hash : std::span(mined).first(count)) vote.range.add(hash);
    return vote;
  }
  [[nodiscard]] bool root_covers_last(std::size_t count) const {
    return steps.state->roots.anchored_branch == MerkleTree(std::span(mined).last(count)).root();
  }
  [[nodiscard]] bool root_covers_all() const { return root_covers_last(mined.size()); }
};

TEST_F(accumulator, nothing_changes_until_the_last_member_has_level_4) {
  reach(3);
  for (const int member : {1, 2, 3}) ASSERT_TRUE(say(member, AnnounceLevel{}));
  anchor_next(5);
  EXPECT_TRUE(root_covers_last(5));
  EXPECT_FALSE(anchored_blocks(state()));
  EXPECT_EQ(say(1, first(5)).error(), Reject::level_missing);
}

TEST_F(accumulator, a_new_network_needs_no_vote) {
  reach(accumulator_level);
  for (std::size_t count = 0; count < 6; ++count) {
    anchor_next(count);
    EXPECT_TRUE(root_covers_all());
  }
  EXPECT_EQ(say(1, first(0)).error(), Reject::earlier_blocks);
}

TEST_F(accumulator, a_quorum_for_the_same_earlier_blocks_adds_them_once) {
  anchor_next(11);
  reach(accumulator_level);
  EarlierBlocks wrong = first(11);
  wrong.range.hashes.items[0][0] ^= 1U;
  EXPECT_EQ(say(1, first(10)).error(), Reject::earlier_blocks);
  EXPECT_EQ(say(1, EarlierBlocks{{11, 11}}).error(), Reject::earlier_blocks);
  EXPECT_FALSE(authority_says(first(11)));
  ASSERT_TRUE(say(1, first(11)) && say(2, wrong) && say(3, first(11)));
  anchor_next(7);
  EXPECT_TRUE(root_covers_last(7));
  ASSERT_TRUE(say(4, first(11)));
  EXPECT_TRUE(root_covers_all());
  EXPECT_EQ(say(1, wrong).error(), Reject::earlier_blocks);
  anchor_next(3);
  EXPECT_TRUE(root_covers_all());
}

TEST_F(accumulator, a_vote_ends_with_its_key_and_outlasts_a_state_sync) {
  anchor_next(3);
  reach(accumulator_level);
  ASSERT_TRUE(say(1, first(3)) && say(2, first(3)) && change(2, epochs.rotate(2)) && say(3, first(3)));
  EXPECT_FALSE(root_covers_all());
  SnapshotRestorer restorer;
  const auto [entries, next, proof] = snapshot_part(*steps.state, {}).value();
  ASSERT_TRUE(restorer.add(entries.value));
  steps.state = std::static_pointer_cast<const SupState>(restorer.finish(steps.state->roots).value());
  ASSERT_TRUE(say(2, first(3)));
  EXPECT_TRUE(root_covers_all());
}

}  // namespace
}  // namespace caduceus::sup
