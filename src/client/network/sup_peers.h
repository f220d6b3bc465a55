// What a hospital's node of SUP knows from its folder and its options.
#pragma once

#include "client/consortium/member.h"
#include "core/sup/genesis.h"
#include "host/net/tls_transport.h"

namespace caduceus {

// Checks that this is a hospital that may have a node of this network: one of genesis, or one that is to join. Failure: it
// is no hospital, or another authority's; genesis has another key of it.
[[nodiscard]] Result<void> check_sup_member(const MemberSecrets& secrets, const sup::Genesis& genesis);

// Returns the nodes but this hospital's own; "h2=HOST:PORT". Failure: as node_addresses(); a founder lacks the address of
// another one that has a seat, or a newcomer has none at all.
[[nodiscard]] Result<std::vector<PeerAddress>> sup_peers(const sup::Genesis& genesis, const CommitteeChain& committees,
                                                         const Identity& self, const std::vector<std::string>& nodes);

}  // namespace caduceus
