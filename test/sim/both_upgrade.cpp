#include "test/sim/both_upgrade.h"

#include "core/trie/merkle_tree.h"
#include "test/sim/both_cluster.h"

namespace caduceus::sim {

BothUpgrade::BothUpgrade(std::uint64_t seed, std::size_t hospitals) : world_(seed, 1, 1, 0), verifier_(world_.keys(), 16) {
  while (keys_.size() < hospitals) {
    const BlsKey& key = keys_.emplace_back(BlsKey::random(world_.rng));
    seats_.push_back({{Role::hospital, {std::string("h").append(std::to_string(keys_.size()))}, 1}, EncodedG2::of(key.public_key), {}, {}});
  }
}

const VerifiedTransaction& BothUpgrade::signed_by(std::size_t hospital, const sup::CustodyWord& word) {
  const std::pair name(hospital, to_hex(encode(word)));
  if (!signed_.contains(name)) {
    const CustodyTransaction made = sign_custody_word(world_.keys().net, encode(word), seats_[hospital].hospital, keys_[hospital]);
    signed_.emplace(name, verifier_.verify_each({made}, world_.rng).front().value());
  }
  return signed_.at(name);
}

void BothCluster::upgrade() {
  std::vector<MblockHash> blocks{mblock_hash(genesis_)};
  for (const auto& [height, block] : final_) blocks.push_back(block);
  for (std::size_t i = 0; i < setup_.hospitals; ++i) {
    // One after the other, so that there are earlier blocks to vote on. A level that is known is refused.
    if (final_.size() > i) submit_everywhere(upgrade_->signed_by(i, sup::AnnounceLevel{}));
    if (nodes_[i]->is_running()) complete_accumulator(*nodes_[i], blocks);
  }
  kernel_.after(10 * second_ms, [this] { upgrade(); });
}

void BothCluster::complete_accumulator(const BothNode& hospital, std::span<const MblockHash> blocks) {
  const auto state = hospital.sup_state();
  const auto range = sup::anchored_blocks(TrieDraft(state->state()));
  const std::uint64_t count = state->anchor().height.value() + 1;
  if (!range || count > blocks.size()) return;
  if (range->begin == 0) {
    if (state->roots.anchored_branch != MerkleTree(blocks.first(count)).root())
      fail("hospital " + std::to_string(hospital.number()) + " has an accumulator of other blocks than the final ones");
    accumulated_ = std::max(accumulated_, state->anchor().height);
    return;
  }
  sup::EarlierBlocks vote;
  for (const MblockHash& block : blocks.first(range->begin)) vote.range.add(hospital.is_honest() ? block : MblockHash{});
  submit_everywhere(upgrade_->signed_by(hospital.number(), vote));
}

}  // namespace caduceus::sim
