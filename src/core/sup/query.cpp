#include "core/sup/query.h"

#include <algorithm>
#include <deque>

namespace caduceus::sup {

Checked<std::optional<Bytes>> verify(const CommitteeChain& committees, const AskProof& question, const ProvenEntry& entry) {
  TRY_VOID(committees.verify(entry.commit));
  return verify_step(question, entry).map([](ProvenStep step) { return std::move(step.value); });
}

Checked<ProvenStep> verify_step(const AskProof& question, const ProvenEntry& entry) {
  const SupRoots& roots = entry.commit.block.roots;
  const bool is_state = question.trie == SnapshotTrie::state;
  return caduceus::verify_step(is_state ? roots.state : roots.revocations, question.key.value, entry.proof);
}

Result<std::optional<SupHeader>> find_anchoring(const MblockHeader& block, const HeaderAt& header_at) {
  std::optional<SupHeader> found;  // at `reached`
  // What is not there counts as reached: it lies above the newest.
  const auto is_reached = [&](Height at) -> Result<bool> {
    TRY(auto header, header_at(at));
    if (header && header->roots.anchor_height < block.height) return false;
    found = std::move(header);
    return true;
  };
  constexpr std::uint64_t longest_step = std::uint64_t{1} << 40U;  // no chain is as long: who shows one lies
  Height below = block.sblock_height, reached = below + 1;
  for (std::uint64_t step = 1;; step *= 2) {
    TRY(const bool is_enough, is_reached(reached));
    if (is_enough) break;
    if (step > longest_step) return std::nullopt;
    below = reached;
    reached = reached + step;
  }
  while (reached.value() - below.value() > 1) {
    const Height middle = below + (reached.value() - below.value()) / 2;
    TRY(const bool is_enough, is_reached(middle));
    (is_enough ? reached : below) = middle;
  }
  return found;
}

Result<std::optional<CommitProof>> prove_commit(Height from, unsigned depth, const HeaderAt& header_at) {
  constexpr std::uint64_t most_looked_at = 1024;  // views fail one after the other while hospitals are away
  std::deque<SupHeader> row;
  for (std::uint64_t i = 0; i < most_looked_at; ++i) {
    TRY(auto header, header_at(from + i));
    if (!header) break;
    row.push_back(*std::move(header));
    if (row.size() <= depth) continue;
    // The last one carries the certificate of the one before it.
    const auto is_gap = [](const SupHeader& lower, const SupHeader& upper) { return lower.view + 1 != upper.view; };
    const bool is_signed = !is_first_of_epoch(row.back().justify.view);
    if (is_signed && std::adjacent_find(row.begin(), std::prev(row.end()), is_gap) == std::prev(row.end())) {
      return CommitProof{row.front(), {{std::next(row.begin()), std::prev(row.end())}}, row.back().justify};
    }
    row.pop_front();
  }
  return std::nullopt;
}

}  // namespace caduceus::sup

template struct caduceus::Codec<caduceus::sup::Question>;
template struct caduceus::Codec<caduceus::sup::Reply>;
