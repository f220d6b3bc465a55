#include "core/med/keyslot_news.h"

#include <gmock/gmock.h>

#include "core/med/emr_index.h"

namespace caduceus::med {
namespace {

Call index_call_of(const std::string& account, std::vector<IndexOperation> operations) {
  return {{Role::patient_med, {account}, 1}, 0, {std::string(emr_index_name)}, {index_input(std::move(operations))}, {}};
}

TEST(keyslot_news, names_the_accounts_that_set_a_slot_until_there_are_too_many) {
  const SetSlot set{{1}, {{Identity{Role::hospital, {"h1"}, 1}}}};
  std::vector<Chain::Executed> blocks(1);
  blocks[0].block.body.calls.items = {index_call_of("0a", {DeleteEntry{}}), index_call_of("0b", {DeleteEntry{}, set})};
  KeyslotNews news;
  news.add(blocks);
  EXPECT_THAT(news.accounts, testing::ElementsAre(blocks[0].block.body.calls.items[1].account));
  EXPECT_FALSE(news.has_gap);
  for (std::size_t i = 0; i < KeyslotNews::most; ++i) news.add(blocks);
  EXPECT_TRUE(news.has_gap);
  EXPECT_EQ(news.accounts.size(), KeyslotNews::most);
}

}  // namespace
}  // namespace caduceus::med
