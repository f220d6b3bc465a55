#include "client/import/spool.h"

#include <gtest/gtest.h>

#include "test/temporary_folder.h"

namespace caduceus::importing {
namespace {

// Among 5,000 keys, about a dozen pairs share a bucket.
TEST(spool, returns_each_keys_own_items_by_rank) {
  const TemporaryFolder folder;
  Spool spool = Spool::create(folder.path()).value();
  for (const std::uint64_t rank : {2U, 1U}) {
    for (int i = 0; i < 5000; ++i) ASSERT_TRUE(spool.add(std::to_string(i), rank, {std::to_string(i), "", std::to_string(rank)}));
  }
  for (int i = 0; i < 5000; ++i) {
    const auto items = spool.find(std::to_string(i)).value();
    ASSERT_EQ(items.size(), 2U);
    EXPECT_EQ(spool.read(items.front()).value(), (Spool::Fields{std::to_string(i), "", "1"}));
  }
}

TEST(spool, has_no_name_and_no_plaintext_on_disk) {
  const TemporaryFolder folder;
  Spool spool = Spool::create(folder.path()).value();
  ASSERT_TRUE(spool.add("Nora Vik", 0, {"Nora Vik has a migraine"}));
  EXPECT_TRUE(std::filesystem::is_empty(folder.path()));
  std::string bytes;
  for (const auto& file : std::filesystem::directory_iterator("/proc/self/fd")) {
    if (std::filesystem::read_symlink(file).filename().string().starts_with("spool-")) bytes = as_text(read_whole(file, 1000)->expose());
  }
  EXPECT_FALSE(bytes.empty());
  EXPECT_EQ(bytes.find("Nora"), std::string::npos);
}

TEST(spool, leaves_room_on_the_disk) {
  const TemporaryFolder folder;
  EXPECT_FALSE(check_room(folder.path(), std::filesystem::space(folder.path()).capacity));
}

}  // namespace
}  // namespace caduceus::importing
