#include "host/med/final_tree.h"

#include <algorithm>

namespace caduceus {

FinalTree::FinalTree(boost::asio::io_context& loop, const MedStore& store)
    : store_(store),
      log_([&store](std::uint64_t begin, std::uint64_t end) { return store.final_hashes(Height(begin), Height(end)); }),
      timer_(loop) {}

bool FinalTree::step() {
  constexpr std::uint64_t most_blocks = 2048;  // some milliseconds of the loop
  const std::uint64_t all = store_.root().height.value() + 1;
  log_.grow_to(std::min(all, log_.size() + most_blocks));
  return log_.size() >= all;
}

void FinalTree::start() {
  timer_.after(std::chrono::milliseconds(step() ? 1000 : 1), [this] { start(); });
}

std::optional<MerkleRange> FinalTree::first(std::uint64_t count) {
  step();
  if (log_.size() < count) return std::nullopt;
  return log_.prefix(count);
}

std::vector<MerkleProof> FinalTree::paths(const std::set<std::uint64_t>& heights, const SupRoots& roots) {
  const auto anchored = first(roots.anchor_height.value() + 1);
  if (!anchored || anchored->root() != roots.anchored_branch) return {};
  return log_.prove(heights, anchored->end);
}

}  // namespace caduceus
