// Accumulates consecutive leaves of a Merkle tree (merkle_tree.h) in a logarithmic number of hashes. Certificate
// Transparency's implementations call this a compact range. A range that begins at leaf 0 gives the tree's root.
#pragma once

#include "core/base/codec.h"

namespace caduceus {

struct MerkleRange {
  std::uint64_t begin = 0;
  std::uint64_t end = 0;
  List<Bytes32, 128> hashes{};  // of the subtrees that widths() lists

  static auto fields(auto& self, auto visit) { return visit(self.begin, self.end, self.hashes); }
  // Errors: Reject::merkle_index if it ends before it begins; merkle_path_length for a wrong number of hashes.
  [[nodiscard]] Checked<void> check() const;
  friend bool operator==(const MerkleRange&, const MerkleRange&) = default;

  // Returns the sizes of the fewest complete subtrees that cover the range, from left to right.
  [[nodiscard]] std::vector<std::uint64_t> widths() const;
  void add(ByteView leaf);
  // REQUIRES: `next` begins where this range ends (CHECK).
  void append(const MerkleRange& next);
  // Returns nothing if the range lacks leaf 0.
  [[nodiscard]] std::optional<Bytes32> root() const;
};

}  // namespace caduceus
