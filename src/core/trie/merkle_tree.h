// Builds Merkle trees over lists of byte strings, for bundles of transactions and anchored branches (docs/protocol.md
// §5, §8). They are hashed as in RFC 6962 §2.1: a leaf is SHA-256(0x00 ‖ bytes), a node SHA-256(0x01 ‖ left ‖ right).
// No leaf is doubled. The root of no leaves is SHA-256 of nothing.
#pragma once

#include <cstdint>
#include <vector>

#include "core/base/codec.h"

namespace caduceus {

// MerkleProof shows that a byte string is the leaf `index` of a tree of `size` leaves. `path` has the hashes beside the
// way from that leaf up to the root.
struct MerkleProof {
  std::uint32_t index = 0;
  std::uint32_t size = 1;
  List<Bytes32, 32> path;

  static auto fields(auto& self, auto visit) { return visit(self.index, self.size, self.path); }
  // Errors: Reject::merkle_index if `index` is not below `size`; merkle_path_length if `path` has another number of
  // hashes than that way needs.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const MerkleProof&, const MerkleProof&) = default;
};

class MerkleTree {
 public:
  // Builds a tree of these leaves, in their order. Each leaf is a Bytes, Bytes32 or ByteView. REQUIRES: fewer than 2³²
  // leaves (CHECK).
  explicit MerkleTree(const auto& leaves) {
    for (const auto& leaf : leaves) levels_.front().push_back(hash_leaf(leaf));
    size_ = levels_.front().size();
    build();
  }
  // Builds the left part of a larger tree, from its first leaves and the proof of the last of these. Only these leaves can
  // be proven. REQUIRES: the proof is well-formed, and has the index of the last leaf (CHECK).
  MerkleTree(const std::vector<Bytes>& first_leaves, const MerkleProof& last);

  [[nodiscard]] std::size_t size() const { return size_; }
  [[nodiscard]] Bytes32 root() const;
  // REQUIRES: index < size() (CHECK).
  [[nodiscard]] MerkleProof prove(std::size_t index) const;

  static Bytes32 hash_leaf(ByteView leaf);
  static Bytes32 hash_node(const Bytes32& left, const Bytes32& right);

 private:
  void build();

  // The first level has the leaves' hashes, each next level the hashes of pairs. The last of an odd number goes up to
  // the next level as it is. This gives the tree of RFC 6962, which splits at the largest power of two.
  std::vector<std::vector<Bytes32>> levels_{1};
  std::size_t size_ = 0;
};

// Checks that the leaf is where the proof says, under this root. A root does not bind its number of leaves: a proof
// with another size that gives the same way up is accepted, too. Who needs the size takes it from where the root
// stands. Errors: Reject::merkle_index, merkle_path_length, merkle_root.
[[nodiscard]] Checked<void> verify(const Bytes32& root, ByteView leaf, const MerkleProof& proof);

}  // namespace caduceus
