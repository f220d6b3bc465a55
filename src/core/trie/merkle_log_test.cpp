// Compares ranges and logs with the whole Merkle tree.
#include "core/trie/merkle_log.h"

#include <gtest/gtest.h>

namespace caduceus {
namespace {

std::vector<Bytes32> counted_leaves(std::uint64_t begin, std::uint64_t end) {
  std::vector<Bytes32> all;
  for (std::uint64_t i = begin; i < end; ++i) all.push_back({static_cast<Byte>(i), static_cast<Byte>(i >> 8U)});
  return all;
}

MerkleRange counted_range(std::uint64_t begin, std::uint64_t end) {
  MerkleRange range{begin, begin};
  for (const Bytes32& leaf : counted_leaves(begin, end)) range.add(leaf);
  return range;
}

TEST(merkle_range, two_ranges_give_the_trees_root_wherever_they_meet) {
  for (std::uint64_t size = 1; size <= 70; ++size) {
    const Bytes32 root = MerkleTree(counted_leaves(0, size)).root();
    for (std::uint64_t split = 0; split <= size; ++split) {
      const MerkleRange later = counted_range(split, size);
      ASSERT_TRUE(later.check());
      ASSERT_EQ(later.root().has_value(), split == 0);
      MerkleRange all = counted_range(0, split);
      all.append(later);
      ASSERT_TRUE(all.check());
      ASSERT_EQ(all.root(), root) << split << " of " << size;
    }
  }
}

TEST(merkle_range, malformed_ranges_are_refused) {
  EXPECT_EQ(MerkleRange({2, 1}).check().error(), Reject::merkle_index);
  EXPECT_EQ(MerkleRange({1, UINT64_MAX}).check().error(), Reject::merkle_path_length);
}

TEST(merkle_log, proves_as_the_tree_of_each_earlier_size_does) {
  MerkleLog growing(counted_leaves), ahead(counted_leaves);
  ahead.grow_to(300);
  std::set<std::uint64_t> indices;
  for (std::uint64_t size = 1; size <= 140; ++size) {
    growing.grow_to(size);
    indices.insert(size - 1);
    const MerkleTree tree(counted_leaves(0, size));
    for (const MerkleLog* const log : {&growing, &ahead}) {
      ASSERT_EQ(log->prefix(size), counted_range(0, size));
      const std::vector<MerkleProof> proofs = log->prove(indices, size);
      for (const std::uint64_t index : indices) ASSERT_EQ(proofs.at(index), tree.prove(index)) << index << " of " << size;
    }
  }
}

TEST(merkle_log, a_proof_reads_two_runs_at_any_size) {
  for (const std::uint64_t size : {1005U, 10'050U}) {
    std::uint64_t leaves_read = 0;
    MerkleLog log([&](std::uint64_t begin, std::uint64_t end) {
      leaves_read += end - begin;
      return counted_leaves(begin, end);
    });
    log.grow_to(size);
    EXPECT_LE(leaves_read, size);
    leaves_read = 0;
    EXPECT_EQ(log.prove({5}, size).size(), 1U);
    EXPECT_LE(leaves_read, 2 * MerkleLog::run);
  }
}

}  // namespace
}  // namespace caduceus
