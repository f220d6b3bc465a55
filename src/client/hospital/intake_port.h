// Sends the hospital's own node the requests of core/roles/intake_request.h, in as many parts as they need.
#pragma once

#include "client/network/node_client.h"
#include "core/roles/intake_request.h"

namespace caduceus {

// Returns the node's encoded answer. A refusal is a failure with its `reason`.
[[nodiscard]] Result<Bytes> ask_intake(RecordsClient& node, const Identity& hospital, const roles::IntakeRequest& request);

}  // namespace caduceus
