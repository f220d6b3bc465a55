// Decides who is asked for which body, and for how long (docs/protocol.md §9). Bodies come from several peers at once.
// A peer that does not answer is asked no more, and another one is asked instead.
#pragma once

#include <map>
#include <set>
#include <span>

#include "core/med/header_tree.h"
#include "core/med/query.h"

namespace caduceus::med {

class Sync {
 public:
  static constexpr std::uint64_t patience = 10'000;  // ms for one body
  static constexpr std::size_t most_asked = 8;  // asked of one peer at a time
  static constexpr std::size_t window = 64;  // bodies under way in all
  static constexpr unsigned most_strikes = 3;  // bodies in a row that a peer announced and withheld

  void connected(Peer peer) { peers_.try_emplace(peer); }
  void disconnected(Peer peer);
  [[nodiscard]] bool is_connected(Peer peer) const { return peers_.contains(peer); }
  // Notes that the peer announced, or sent, headers up to this height. It has their bodies.
  void heard_of(Peer peer, Height height);

  struct Ask {
    Peer peer;
    MblockHash block{};
  };
  // Chooses which of these blocks, lowest first, are asked for now. Each is then under way until it is answered, or
  // time is up.
  [[nodiscard]] std::vector<Ask> plan(std::span<const HeldHeader* const> missing, Tick now);

  // Returns true if the peer was asked for this block. Forgives the peer's earlier silences.
  bool answered(Peer peer, const MblockHash& block);
  // Notes that the peer did not deliver a valid body that it had announced. Another peer is asked.
  void not_had(Peer peer, const MblockHash& block);
  // Lets peers be asked again for the bodies that they did not deliver. Does nothing while a request is under way, so
  // every peer has its turn before one has a second.
  void retry_if_stalled();
  [[nodiscard]] bool is_asked(Peer peer, const MblockHash& block) const;
  [[nodiscard]] bool is_under_way(const MblockHash& block) const { return asked_.contains(block); }

  // Opens requests again that were not answered in time. Returns the peers that withheld too many; these count as
  // disconnected.
  [[nodiscard]] std::vector<Peer> expire(Tick now);
  // Returns when to call expire() next.
  [[nodiscard]] std::optional<Tick> next() const;

 private:
  struct Known {
    Height height;
    std::size_t asked = 0;
    unsigned strikes = 0;
    std::set<MblockHash> lacks;  // dropped when it grows, so that it is bounded
  };
  struct Asked {
    Peer peer;
    Tick until;
  };
  void forget(const MblockHash& block);

  std::map<Peer, Known> peers_;
  std::map<MblockHash, Asked> asked_;
};

}  // namespace caduceus::med
