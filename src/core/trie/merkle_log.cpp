#include "core/trie/merkle_log.h"

#include <algorithm>
#include <bit>

#include "core/base/check.h"

namespace caduceus {
namespace {

// Returns the first leaf of a subtree's right child.
std::uint64_t split_of(std::uint64_t begin, std::uint64_t end) { return begin + std::bit_floor(end - begin - 1); }

}  // namespace

void MerkleLog::grow_to(std::uint64_t size) {
  for (std::uint64_t first = size_ / run * run; first + run <= size; first += run) {
    complete_[run].push_back(MerkleTree(read_(first, first + run)).root());
    for (std::uint64_t width = run; complete_[width].size() % 2 == 0; width *= 2) {
      const std::vector<Bytes32>& level = complete_[width];
      complete_[2 * width].push_back(MerkleTree::hash_node(level[level.size() - 2], level.back()));
    }
  }
  size_ = std::max(size_, size);
}

Bytes32 MerkleLog::subtree(std::uint64_t begin, std::uint64_t end, Known& known) const {
  if (const auto level = complete_.find(end - begin); level != complete_.end()) return level->second[begin / level->first];
  if (const auto found = known.find({begin, end}); found != known.end()) return found->second;
  if (end - begin > 1) {
    const std::uint64_t split = split_of(begin, end);
    return known[{begin, end}] = MerkleTree::hash_node(subtree(begin, split, known), subtree(split, end, known));
  }
  std::uint64_t index = begin / run * run;
  for (const Bytes32& leaf : read_(index, std::min(index + run, size_))) {
    known[{index, index + 1}] = MerkleTree::hash_leaf(leaf);
    ++index;
  }
  return known.at({begin, end});
}

MerkleRange MerkleLog::prefix(std::uint64_t size) const {
  CHECK(size <= size_);
  MerkleRange range{0, size};
  Known known;
  std::uint64_t first = 0;
  for (const std::uint64_t width : range.widths()) {
    range.hashes.items.push_back(subtree(first, first + width, known));
    first += width;
  }
  return range;
}

std::vector<MerkleProof> MerkleLog::prove(const std::set<std::uint64_t>& indices, std::uint64_t size) const {
  CHECK(size <= size_ && size <= UINT32_MAX);
  std::vector<MerkleProof> proofs;
  Known known;
  for (const std::uint64_t index : indices) {
    CHECK(index < size);
    MerkleProof proof{static_cast<std::uint32_t>(index), static_cast<std::uint32_t>(size), {}};
    for (std::uint64_t begin = 0, end = size; end - begin > 1;) {
      const std::uint64_t split = split_of(begin, end);
      proof.path.items.push_back(index < split ? subtree(split, end, known) : subtree(begin, split, known));
      (index < split ? end : begin) = split;
    }
    std::ranges::reverse(proof.path.items);
    proofs.push_back(std::move(proof));
  }
  return proofs;
}

}  // namespace caduceus
