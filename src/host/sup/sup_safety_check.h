// Checks that what a replica must never forget (core/sup/safety.h) is its own, and fits the blocks beside it.
#pragma once

#include "core/sup/genesis.h"
#include "core/sup/safety.h"

namespace caduceus {

using HeldHeaders = std::map<BlockHash, SupHeader>;

// Checks the record in "meta: safety". Every signature in it has to be this hospital's or a quorum's. Its high QC has to
// stand on the newest committed block, through held blocks, unless the replica has just come back by a snapshot, or entered an epoch.
// Without a record, no blocks may be held. Failure: what is wrong.
[[nodiscard]] Result<void> check_safety(const sup::Genesis& genesis, const CommitteeChain& committees, const Identity& self,
                                        const std::optional<sup::SafetyState>& safety, const std::optional<SupHeader>& newest,
                                        bool has_just_joined, const HeldHeaders& held);

}  // namespace caduceus
