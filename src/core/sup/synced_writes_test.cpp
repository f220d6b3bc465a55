// Counts the synced writes that a request waits for, one after the other, in a cluster whose disks take long.
#include <gtest/gtest.h>

#include "test/sim/sup_cluster.h"
#include "test/sim/sup_node.h"

namespace caduceus::sim {
namespace {

constexpr std::uint64_t write_time = 140;  // ms; messages take 5 to 20, five of them less than one write

std::uint64_t writes_in_a_row(std::uint64_t seed, unsigned format) {
  SupSetup setup;
  setup.seed = seed;
  setup.depth = 2;
  setup.format = format;
  setup.sync_time = write_time;
  SupCluster cluster(setup);
  for (std::size_t n = 0; n < cluster.nodes(); ++n) cluster.node(n).start();
  while (cluster.checker().height() < 3 + seed % 4) CHECK(cluster.step());
  cluster.wait(3 * write_time);  // until nothing is under way
  const Tick began = cluster.now();
  for (std::size_t n = 0; n < cluster.nodes(); ++n) cluster.node(n).pool(1);
  while (cluster.node(0).replica().committed().block.body.value.empty()) CHECK(cluster.step());
  return (cluster.now().value() - began.value()) / write_time;
}

TEST(synced_writes, in_a_row_are_two) {
  for (const unsigned format : {2U, 3U}) {
    for (std::uint64_t seed = 1; seed <= 20; ++seed) EXPECT_EQ(writes_in_a_row(seed, format), 2U) << format << ' ' << seed;
  }
}

}  // namespace
}  // namespace caduceus::sim
