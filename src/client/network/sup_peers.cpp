#include "client/network/sup_peers.h"

#include <algorithm>

#include "client/network/sup_client.h"

namespace caduceus {

Result<void> check_sup_member(const MemberSecrets& secrets, const sup::Genesis& genesis) {
  const Identity& self = secrets.known.identity;
  const auto place = genesis.place_of(self);
  // Others find a newcomer by its name alone.
  if (self.role != Role::hospital || (!place && self.version != 1)) {
    return failure("{0} is not among the hospitals of this genesis: see caduceus consortium show", {to_string(self)});
  }
  if (place && secrets.consensus && !genesis.hospitals.items[*place].consensus.is_of(*secrets.consensus)) {
    return failure("ALARM: genesis names {0} with a consensus key that is not yours: do not use it", {to_string(self)});
  }
  if (secrets.known.authority != genesis.authority) return failure("another authority enrolled you than the one in genesis");
  return {};
}

Result<std::vector<PeerAddress>> sup_peers(const sup::Genesis& genesis, const CommitteeChain& committees, const Identity& self,
                                           const std::vector<std::string>& nodes) {
  TRY(const std::vector<PeerAddress> known, node_addresses(genesis, nodes));
  std::vector<PeerAddress> peers;
  const auto lacks = [&](const Identity& one) {
    return one != self && std::ranges::find(peers, one, &PeerAddress::identity) == peers.end();
  };
  for (const PeerAddress& one : known) {
    if (lacks(one.identity)) peers.push_back(one);
  }
  // A newcomer does not know yet which founders have gone.
  const bool needs_all = genesis.place_of(self) || peers.empty();
  for (const sup::Hospital& founder : genesis.hospitals.items) {
    if (needs_all && lacks(founder.identity) && committees.newest().place_of(founder.identity)) {
      return failure("no address of {0}: give all hospitals' nodes (--node {0}=HOST:PORT)", {founder.identity.name.value});
    }
  }
  return peers;
}

}  // namespace caduceus
