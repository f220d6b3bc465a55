#include "core/sup/query.h"

#include <gtest/gtest.h>

namespace caduceus::sup {
namespace {

// A chain of SUP that is made while it is read. MED has a block for every 30, each of which is confirmed 5 later.
struct LongChain {
  std::uint64_t newest = 100;
  std::uint64_t fails_at = 0;  // a view that timed out before the block of this height
  std::uint64_t epoch_begins_at = 0;  // the block of this height carries a QC0
  std::size_t reads = 0;

  [[nodiscard]] HeaderAt headers() {
    return [this](Height height) -> Result<std::optional<SupHeader>> {
      ++reads;
      if (height.value() > newest) return std::nullopt;
      SupHeader header;
      header.height = height;
      header.view = View(height.value() + (fails_at != 0 && height.value() >= fails_at ? 1 : 0));
      header.justify.view = height.value() == epoch_begins_at ? first_view_of(1) : View(header.view.value() - 1);
      header.roots.anchor_height = Height((height.value() + 25) / 30);
      return header;
    };
  }
  // Names the Sblock that was the newest when it was mined.
  [[nodiscard]] static MblockHeader mblock(std::uint64_t height) {
    MblockHeader block;
    block.height = Height(height);
    block.sblock_height = Height(30 * height - 30);
    return block;
  }
};

TEST(commit_search, finds_the_sblock_that_confirmed_a_block) {
  LongChain chain;
  for (std::uint64_t height = 1; height <= 3; ++height) {
    const auto found = find_anchoring(LongChain::mblock(height), chain.headers());
    ASSERT_TRUE(found && *found);
    EXPECT_EQ((*found)->height, Height(30 * height - 25));
  }
  const auto too_new = find_anchoring(LongChain::mblock(5), chain.headers());
  EXPECT_TRUE(too_new && !*too_new);
}

TEST(commit_search, costs_the_same_in_a_long_chain) {
  LongChain small{.newest = 200}, large{.newest = 100'000'000};
  ASSERT_TRUE(find_anchoring(LongChain::mblock(2), small.headers()));
  ASSERT_TRUE(find_anchoring(LongChain::mblock(3'000'000), large.headers()));
  EXPECT_EQ(small.reads, large.reads);
  EXPECT_LE(small.reads, 8U);
}

TEST(commit_search, ends_with_who_shows_headers_for_ever) {
  const auto found = find_anchoring(LongChain::mblock(2), [](Height height) -> Result<std::optional<SupHeader>> {
    SupHeader header;
    header.height = height;
    return header;
  });
  EXPECT_TRUE(found && !*found);
}

TEST(commit_search, passes_on_what_went_wrong) {
  const HeaderAt broken = [](Height /*height*/) -> Result<std::optional<SupHeader>> { return failure("no network"); };
  EXPECT_EQ(find_anchoring(LongChain::mblock(2), broken).error().message, "no network");
  EXPECT_EQ(prove_commit(Height(2), 3, broken).error().message, "no network");
}

TEST(commit_search, proves_a_commit_by_views_in_a_row) {
  LongChain chain;
  const auto proof = prove_commit(Height(10), 3, chain.headers());
  ASSERT_TRUE(proof && *proof);
  EXPECT_EQ((*proof)->block.height, Height(10));
  EXPECT_EQ((*proof)->above.items.size(), 2U);
  EXPECT_EQ((*prove_commit(Height(10), 2, chain.headers()))->above.items.size(), 1U);

  // A view that failed proves nothing of the two blocks before it.
  chain.fails_at = 12;
  EXPECT_EQ((*prove_commit(Height(9), 3, chain.headers()))->block.height, Height(9));
  EXPECT_EQ((*prove_commit(Height(10), 3, chain.headers()))->block.height, Height(12));
  // The newest have no block above them that certifies them.
  EXPECT_FALSE(*prove_commit(Height(98), 3, chain.headers()));
  EXPECT_TRUE(*prove_commit(Height(97), 3, chain.headers()));

  // Nobody has signed the certificate on which an epoch begins.
  chain.epoch_begins_at = 23;
  EXPECT_NE((*prove_commit(Height(20), 3, chain.headers()))->block.height, Height(20));
}

}  // namespace
}  // namespace caduceus::sup
