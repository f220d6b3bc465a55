#include "host/runtime/timed_blobs.h"

#include <atomic>
#include <latch>
#include <thread>

#include "test/store/blob_store_world.h"

namespace caduceus::store {
namespace {

TEST(TimedBlobs, BlobsOfAnySizePassUnchanged) {
  const FolderOfBlobs folder;
  const auto blobs = with_deadline(folder.open().value(), 1, std::chrono::minutes(5));
  for (const std::size_t size : {0UL, 1UL, 65'536UL, 262'144UL, 600'001UL}) {
    ASSERT_TRUE(put(*blobs, {1}, content(size)));
    EXPECT_TRUE(is_taken(put(*blobs, {1}, content(2)).error()));
    EXPECT_EQ(get(*blobs, {1}), content(size));
    ASSERT_TRUE(blobs->erase({1}));
    EXPECT_FALSE(get(*blobs, {1}));
  }
}

TEST(TimedBlobs, StorageThatHangsTakesThreeThreadsAndNoCaller) {
  std::latch volume(1);
  std::atomic<int> begun = 0;
  TimedCalls calls(1, std::chrono::milliseconds(16));
  const auto hang = [&]() -> Result<void> {
    ++begun;
    volume.wait();
    return {};
  };
  for (int i = 0; i < 30; ++i) EXPECT_FALSE(is_damage(calls.run(hang).error()));
  volume.count_down();
  while (begun < 3 || !calls.run([] { return Result<void>(); })) std::this_thread::yield();
  EXPECT_EQ(begun, 3);
}

}  // namespace
}  // namespace caduceus::store
