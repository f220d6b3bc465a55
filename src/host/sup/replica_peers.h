// Says which peer of SUP's transport has which place in an epoch. A peer without a seat has the place n + its PeerId.
#pragma once

#include "core/sup/message.h"
#include "host/net/transport.h"

namespace caduceus {

class ReplicaPeers {
 public:
  // `peers` are the transport's configured peers, in their order.
  ReplicaPeers(const Roster& roster, const std::vector<Identity>& peers) : by_place_(roster.committee->size()) {
    for (const Identity& peer : peers) {
      const PeerId id(places_.size() + 1);
      const auto place = roster.place_of(peer);
      places_.push_back(place.value_or(static_cast<sup::Place>(by_place_.size() + id.value())));
      if (place) by_place_[*place] = id;
    }
  }

  [[nodiscard]] sup::Place place_of(PeerId peer) const { return places_[peer.value() - 1]; }
  [[nodiscard]] bool has_seat(PeerId peer) const { return place_of(peer) < by_place_.size(); }
  // Returns PeerId 0, which nobody has, for a member that is no peer.
  [[nodiscard]] PeerId peer_of(sup::Place place) const {
    return place < by_place_.size() ? by_place_[place] : PeerId(place - by_place_.size());
  }

 private:
  std::vector<PeerId> by_place_;
  std::vector<sup::Place> places_;  // by PeerId − 1
};

}  // namespace caduceus
