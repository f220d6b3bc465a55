#include "client/network/sup_peers.h"

#include <algorithm>

#include "client/network/sup_client.h"

namespace caduceus {

Result<sup::Place> sup_place(const MemberSecrets& secrets, const sup::Genesis& genesis) {
  const auto place = genesis.place_of(secrets.known.identity);
  if (!place || !secrets.consensus) {
    return failure("{0} is not among the hospitals of this genesis: see caduceus consortium show", {to_string(secrets.known.identity)});
  }
  if (!genesis.hospitals.items[*place].consensus.is_of(*secrets.consensus)) {
    return failure("ALARM: genesis names {0} with a consensus key that is not yours: do not use it", {to_string(secrets.known.identity)});
  }
  if (secrets.known.authority != genesis.authority) return failure("another authority enrolled you than the one in genesis");
  return *place;
}

Result<std::vector<PeerAddress>> sup_peers(const sup::Genesis& genesis, sup::Place self, const std::vector<std::string>& nodes) {
  TRY(const std::vector<PeerAddress> known, node_addresses(genesis, nodes));
  std::vector<PeerAddress> peers;
  for (const sup::Hospital& hospital : genesis.hospitals.items) {
    if (hospital.identity == genesis.hospitals.items[self].identity) continue;
    const auto found = std::ranges::find(known, hospital.identity, &PeerAddress::identity);
    if (found == known.end()) {
      return failure("no address of {0}: give all hospitals' nodes (--node {0}=HOST:PORT)", {hospital.identity.name.value});
    }
    peers.push_back(*found);
  }
  return peers;
}

}  // namespace caduceus
