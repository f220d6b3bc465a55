// Keeps the Merkle tree of a store's final blocks, which SUP's accumulator commits to (docs/protocol.md §9, "Short
// proofs"). Nothing of it is on disk. It is hashed in short steps after each start and each state sync, from the list of
// final blocks that even a pruned store has.
#pragma once

#include "core/trie/merkle_log.h"
#include "host/med/med_store.h"
#include "host/runtime/node_clock.h"

namespace caduceus {

class FinalTree {
 public:
  // REQUIRES: both arguments outlive the tree.
  FinalTree(boost::asio::io_context& loop, const MedStore& store);

  // Follows the store from now on.
  void start();
  // Returns the range of the first `count` blocks, or nothing if the tree has not come that far.
  [[nodiscard]] std::optional<MerkleRange> first(std::uint64_t count);
  // Returns the paths from these heights to an Sblock's `anchored_branch`, or none if that is not this tree's root.
  // REQUIRES: no height is above the Sblock's anchor.
  [[nodiscard]] std::vector<MerkleProof> paths(const std::set<std::uint64_t>& heights, const SupRoots& roots);

 private:
  // Hashes the next blocks, and returns true if that was all of them.
  bool step();

  const MedStore& store_;
  MerkleLog log_;
  Timer timer_;
};

}  // namespace caduceus
