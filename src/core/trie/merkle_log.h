// Proves the leaves of a growing Merkle tree (merkle_tree.h), at any size that the tree has had. The leaves are stored
// elsewhere. Only the hashes above runs of 16 leaves are in memory, which is 4 bytes a leaf, and a proof reads its run again.
#pragma once

#include <functional>
#include <map>
#include <set>

#include "core/trie/merkle_range.h"
#include "core/trie/merkle_tree.h"

namespace caduceus {

class MerkleLog {
 public:
  static constexpr std::uint64_t run = 16;

  // Read returns the leaves from `begin` to before `end`.
  using Read = std::function<std::vector<Bytes32>(std::uint64_t begin, std::uint64_t end)>;
  explicit MerkleLog(Read read) : read_(std::move(read)) {}

  [[nodiscard]] std::uint64_t size() const { return size_; }
  // Takes in leaves until there are at least this many.
  void grow_to(std::uint64_t size);

  // These two are about the tree of the first `size` leaves. REQUIRES: the log has that many, and the indices are below
  // `size` (CHECK).
  [[nodiscard]] MerkleRange prefix(std::uint64_t size) const;
  [[nodiscard]] std::vector<MerkleProof> prove(const std::set<std::uint64_t>& indices, std::uint64_t size) const;

 private:
  // Known has the subtrees that one call has hashed, by their bounds.
  using Known = std::map<std::pair<std::uint64_t, std::uint64_t>, Bytes32>;
  [[nodiscard]] Bytes32 subtree(std::uint64_t begin, std::uint64_t end, Known& known) const;

  Read read_;
  std::map<std::uint64_t, std::vector<Bytes32>> complete_;  // the roots of complete subtrees, by their width
  std::uint64_t size_ = 0;
};

}  // namespace caduceus
