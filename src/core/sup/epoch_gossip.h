// Keeps replicas in one epoch (docs/protocol.md §14, "Catching up"): who is heard in an older epoch is told how it ended,
// and who is heard in a newer one is asked.
#pragma once

#include <map>

#include "core/sup/message.h"

namespace caduceus::sup {

// Returns the epoch that a message shows its sender to be in, at least. Returns nothing for a message that shows none.
[[nodiscard]] std::optional<EpochNumber> epoch_shown(const Message& message);
// Says whether a message means something in its own epoch alone. Blocks and snapshots may be of earlier ones.
[[nodiscard]] bool is_of_one_epoch(const Message& message);

class EpochGossip {
 public:
  // `pause` is how many ms pass before the same peer is told or asked again.
  explicit EpochGossip(std::uint64_t pause) : pause_(pause) {}

  // Returns what to say to a peer that is in the epoch `theirs`, if anything.
  [[nodiscard]] std::optional<Message> heard(const CommitteeChain& chain, std::uint64_t peer, EpochNumber theirs, Tick now);
  // Notes that this hospital is in another epoch now: every peer may be told or asked at once.
  void moved_on() { next_.clear(); }

 private:
  std::uint64_t pause_;
  std::map<std::uint64_t, Tick> next_;  // by peer
};

// Returns what a hospital tells its peers when it enters an epoch, and when they connect. REQUIRES: an epoch has ended.
[[nodiscard]] inline Message newest_end(const CommitteeChain& chain) { return chain.answer({chain.epoch() - 1}); }

}  // namespace caduceus::sup
