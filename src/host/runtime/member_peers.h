// Keeps a transport's configured peers in step with the consortium (docs/protocol.md §14, "Addresses").
#pragma once

#include "core/chain/committee_chain.h"
#include "host/net/transport.h"

namespace caduceus {

// Members is who belongs to the consortium, or is about to.
struct Members {
  CommitteeChain committees;
  std::vector<SeatChange> newcomers;  // joins that a quorum approves of
};
using PortOf = decltype(&SeatAddresses::sup);

// Makes peers of those who have joined and not gone, and of the newcomers, at this port of theirs; appends them to `peers`
// in the order of their PeerIds. Who is a peer already keeps his address. Shuts out who was expelled.
void meet(Transport& transport, std::vector<Identity>& peers, const Members& members, PortOf port);

}  // namespace caduceus
