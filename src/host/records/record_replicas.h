// Serves the replicas of patients' devices (core/roles/replica.h).
#pragma once

#include "host/records/record_context.h"

namespace caduceus {

// Without room on the disk, a replica can only be read.
void serve_replica(RecordContext& context, const RecordCall& call, const roles::ExchangeRows& request, bool has_room);

}  // namespace caduceus
