#include "core/trie/merkle_range.h"

#include <bit>

#include "core/base/check.h"
#include "core/trie/merkle_tree.h"

namespace caduceus {
namespace {

// Adds a complete subtree, and joins it with each left sibling that lies within the range.
void push_subtree(MerkleRange& range, std::uint64_t width, Bytes32 root) {
  std::uint64_t first = range.end;
  range.end += width;
  for (; (first & width) != 0 && first - width >= range.begin; first -= width, width *= 2) {
    root = MerkleTree::hash_node(range.hashes.items.back(), root);
    range.hashes.items.pop_back();
  }
  range.hashes.items.push_back(root);
}

}  // namespace

Checked<void> MerkleRange::check() const {
  if (end < begin) return reject(Reject::merkle_index);
  if (hashes.items.size() != widths().size()) return reject(Reject::merkle_path_length);
  return {};
}

std::vector<std::uint64_t> MerkleRange::widths() const {
  std::vector<std::uint64_t> all;
  for (std::uint64_t first = begin; first < end; first += all.back()) {
    all.push_back(std::uint64_t{1} << std::countr_zero(first | std::bit_floor(end - first)));
  }
  return all;
}

void MerkleRange::add(ByteView leaf) { push_subtree(*this, 1, MerkleTree::hash_leaf(leaf)); }

void MerkleRange::append(const MerkleRange& next) {
  CHECK(next.begin == end);
  const std::vector<std::uint64_t> sizes = next.widths();
  for (std::size_t i = 0; i < sizes.size(); ++i) push_subtree(*this, sizes[i], next.hashes.items[i]);
}

std::optional<Bytes32> MerkleRange::root() const {
  if (begin != 0 || end == 0) return std::nullopt;
  Bytes32 right = hashes.items.back();
  for (std::size_t i = hashes.items.size() - 1; i > 0; --i) right = MerkleTree::hash_node(hashes.items[i - 1], right);
  return right;
}

}  // namespace caduceus
