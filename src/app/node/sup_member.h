// Gives a hospital's node of SUP the keys and epochs that its folder has.
#pragma once

#include "client/network/sup_peers.h"
#include "host/sup/sup_server.h"

namespace caduceus {

// Makes the member that a node runs for. It keeps epochs in the folder, and destroys keys that it has rotated away.
[[nodiscard]] SupMember sup_member(const std::filesystem::path& folder, const MemberSecrets& secrets, const SecretBytes& passphrase,
                                   CommitteeChain committees, const std::vector<PeerAddress>& peers);

}  // namespace caduceus
