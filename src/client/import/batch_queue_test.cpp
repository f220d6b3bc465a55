#include "client/import/batch_queue.h"

#include <gtest/gtest.h>

#include <latch>

namespace caduceus::importing {
namespace {

struct batch_queue : testing::Test {
  std::mutex mutex;
  std::string sent, counted;  // a letter for each batch

  // Returns a batch that calls `meanwhile`, and fails if that returns false.
  BatchQueue::Send batch(char letter, std::function<bool()> meanwhile = [] { return true; }) {
    return [this, letter, has_succeeded = std::move(meanwhile)]() -> Result<BatchQueue::Count> {
      if (!has_succeeded()) return failure("down");
      const std::scoped_lock lock(mutex);
      sent += letter;
      return BatchQueue::Count([this, letter] {
        counted += letter;
        return Result<void>();
      });
    };
  }
  static std::function<bool()> awaiting(std::latch& gate, bool result = true) {
    return [&gate, result] {
      gate.wait();
      return result;
    };
  }
  static std::function<bool()> opening(std::latch& gate) {
    return [&gate] {
      gate.count_down();
      return true;
    };
  }
};

TEST_F(batch_queue, a_batch_depends_on_its_patients_and_on_the_names_that_either_changes) {
  const BatchKeys first{.members = {"nora", "jose"}, .changed = {2}, .read = {1}};
  EXPECT_TRUE((BatchKeys{{"ida", "jose"}}).depends_on(first));
  EXPECT_TRUE((BatchKeys{{"ida"}, {2}}).depends_on(first));
  EXPECT_TRUE((BatchKeys{{"ida"}, {1}}).depends_on(first));
  EXPECT_TRUE((BatchKeys{{"ida"}, {}, {2}}).depends_on(first));
  EXPECT_FALSE((BatchKeys{{"ida"}, {3}, {1, 3}}).depends_on(first));
  EXPECT_TRUE((BatchKeys{{""}}).depends_on(first));
  EXPECT_TRUE(first.depends_on({{""}}));
}

// With two threads, the third batch can open the gate only if the second has left its thread free.
TEST_F(batch_queue, other_patients_overtake_a_patients_batches_which_keep_their_order) {
  std::latch gate(1);
  BatchQueue queue(2);
  EXPECT_TRUE(queue.add({{"nora"}}, batch('a', awaiting(gate))));
  EXPECT_TRUE(queue.add({{"nora"}}, batch('b')));
  EXPECT_TRUE(queue.add({{"jose"}}, batch('c')));
  EXPECT_TRUE(queue.add({{"jose"}}, batch('d', opening(gate))));
  ASSERT_TRUE(queue.finish());
  std::erase(sent, 'd');
  EXPECT_EQ(sent, "cab");
  EXPECT_EQ(counted, "abcd");
}

TEST_F(batch_queue, a_failure_counts_what_came_before_and_begins_nothing_that_depends_on_it) {
  std::latch gate(1);
  {
    BatchQueue queue(2);
    EXPECT_TRUE(queue.add({{"ida"}}, batch('a')));
    EXPECT_TRUE(queue.add({{"nora"}}, batch('b', awaiting(gate, false))));
    EXPECT_TRUE(queue.add({{"nora"}}, batch('c')));
    gate.count_down();
    EXPECT_EQ(queue.finish().error().message, "down");
  }
  EXPECT_EQ(sent, "a");
  EXPECT_EQ(counted, "a");
}

TEST_F(batch_queue, keeps_at_most_two_batches_for_each_thread) {
  BatchQueue queue(3);
  for (std::size_t added = 1; added <= 200; ++added) {
    ASSERT_TRUE(queue.add({{std::to_string(added % 5)}}, batch('x')));
    EXPECT_LE(added - counted.size(), 6U);
  }
  ASSERT_TRUE(queue.finish());
  EXPECT_EQ(counted.size(), 200U);
}

}  // namespace
}  // namespace caduceus::importing
