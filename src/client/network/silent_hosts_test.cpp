#include "client/network/silent_hosts.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

TEST(SilentHostsTest, OnlyALongWaitBeginsAPauseWhichDoublesUntilTheHospitalAnswers) {
  const Identity hospital{Role::hospital, {"h1"}, 1};
  SilentHosts silent;
  silent.note_failure(hospital, Time(0), Time(100));
  EXPECT_TRUE(silent.at(Time(100)).empty());
  Time now(5000);
  for (const std::uint64_t pause : {20'000U, 40'000U, 80'000U, 120'000U, 120'000U}) {
    for (int attempt = 0; attempt < 3; ++attempt) silent.note_failure(hospital, Time(0), now);
    EXPECT_TRUE(silent.has(hospital, now + (pause - 1)));
    now = now + pause;
    EXPECT_FALSE(silent.has(hospital, now));
  }
  silent.forget(hospital);
  silent.add(hospital, now);
  EXPECT_EQ(silent.at(now).size(), 1U);
  EXPECT_FALSE(silent.has(hospital, now + SilentHosts::shortest_pause));
}

}  // namespace
}  // namespace caduceus
