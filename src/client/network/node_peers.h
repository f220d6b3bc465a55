// Tells a hospital's node of SUP, or a command of MED, what it knows from its folder and its options: whether its
// member may have such a node, and who its peers are.
#pragma once

#include "client/consortium/member.h"
#include "client/network/network_file.h"
#include "core/sup/genesis.h"
#include "host/med/med_node.h"
#include "host/net/tls_transport.h"

namespace caduceus {

// Checks that this is a hospital that may have a node of this network: one of genesis, or one that is to join. Failure: it
// is no hospital, or another authority's; genesis has another key of it.
[[nodiscard]] Result<void> check_sup_member(const MemberSecrets& secrets, const sup::Genesis& genesis);

// Returns the nodes but this hospital's own; "h2=HOST:PORT". Failure: as node_addresses(); a founder lacks the address of
// another one that has a seat, or a newcomer has none at all.
[[nodiscard]] Result<std::vector<PeerAddress>> sup_peers(const sup::Genesis& genesis, const CommitteeChain& committees,
                                                         const Identity& self, const std::vector<std::string>& nodes);

// Nodes as "h2=HOST:PORT", a hospital, or "miner:m1=HOST:PORT". Failure: not of this form.
[[nodiscard]] Result<std::vector<PeerAddress>> med_addresses(const sup::Genesis& genesis, const std::vector<std::string>& nodes);
// The same, without oneself.
[[nodiscard]] Result<std::vector<PeerAddress>> med_peers(const sup::Genesis& genesis, const Identity& self,
                                                         const std::vector<std::string>& nodes);
[[nodiscard]] std::vector<Identity> identities_of(const std::vector<PeerAddress>& peers);

// Failure: it is of a role that has no node of MED, or another authority's.
[[nodiscard]] Result<void> check_med_member(const Member& known, const sup::Genesis& genesis);

}  // namespace caduceus
