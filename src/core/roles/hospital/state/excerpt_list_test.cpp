#include "core/roles/hospital/state/excerpt_list.h"

#include <gtest/gtest.h>

#include "test/counting_tables.h"

namespace caduceus::roles {
namespace {

class excerpt_list : public testing::Test {
 protected:
  bool store(std::uint64_t number, std::uint64_t address, std::size_t size) {
    ListedChange listed = withdraw_excerpt(owner_, number, hash({encode(address)}));
    listed.change.sealed.value.resize(size);
    listed.change.signature.public_point = G1::generator();
    WriteSet step(tables_);
    const bool is_new = store_change(step, std::move(listed));
    tables_.apply(step);
    return is_new;
  }
  std::vector<std::uint64_t> numbers_after(std::uint64_t after, const Tables& tables) {
    std::vector<std::uint64_t> numbers;
    for (const StoredChange& row : changes_after(WriteSet(tables), owner_, after)) numbers.push_back(row.value.value().change.number);
    return numbers;
  }

  Identity owner_{Role::hospital, {"h1"}, 1};
  MemoryTables tables_;
};

TEST_F(excerpt_list, keeps_only_the_newest_change_of_each_address) {
  EXPECT_TRUE(store(5, 1, 100) && store(6, 2, 30) && store(8, 1, 0));
  EXPECT_FALSE(store(7, 1, 100)) << "an older copy after the withdrawal";
  EXPECT_FALSE(store(6, 3, 100)) << "a number is used once";
  EXPECT_EQ(numbers_after(0, tables_), (std::vector<std::uint64_t>{6, 8}));
  EXPECT_TRUE(numbers_after(UINT64_MAX, tables_).empty());
  const WriteSet step(tables_);
  const ExcerptListHead head = excerpt_list_of(step, owner_);
  EXPECT_EQ((std::vector{head.newest, head.excerpts, head.bytes}), (std::vector<std::uint64_t>{8, 1, 30}));
  EXPECT_EQ(next_excerpt_number(step, owner_, Time(3)), 9U);
  EXPECT_EQ(next_excerpt_number(step, owner_, Time(20)), 20U);
}

TEST_F(excerpt_list, a_page_has_room_for_the_longest_excerpt) {
  for (const std::uint64_t number : {1U, 2U}) store(number, number, most_excerpt_bytes + aead_nonce_size + aead_tag_size);
  EXPECT_EQ(numbers_after(0, tables_), std::vector<std::uint64_t>{1});
  EXPECT_EQ(numbers_after(1, tables_), std::vector<std::uint64_t>{2});
}

TEST_F(excerpt_list, an_answer_reads_only_the_later_changes) {
  std::uint64_t number = 0;
  for (const std::uint64_t size : {20U, 200U}) {
    for (; number < size; ++number) store(number + 1, number, 1);
    const CountingTables counted(tables_);
    EXPECT_EQ(numbers_after(size - 3, counted).size(), 3U);
    EXPECT_EQ(counted.reads(), 4U);
  }
}

TEST_F(excerpt_list, a_dropped_list_leaves_no_row) {
  for (const std::uint64_t number : {1U, 2U, 3U}) store(number, number, 1);
  WriteSet step(tables_);
  EXPECT_FALSE(drop_excerpt_list(step, owner_, 2));
  EXPECT_TRUE(drop_excerpt_list(step, owner_, 2));
  EXPECT_FALSE(step.has_under(excerpt_lists, {}) || step.has_under(excerpt_changes, {}) || step.has_under(excerpt_entries, {}));
}

}  // namespace
}  // namespace caduceus::roles
