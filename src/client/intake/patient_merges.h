// Follows the merges that Patient resources state, by the rules of an ADT A40 (docs/connect/hospital-fhir.md, "Merges").
#pragma once

#include "client/intake/sent_entries.h"

namespace caduceus::intake {

// Changes the register at once, whatever becomes of the call. Returns the reason for each entry whose merge was refused.
// Failure: the node does not answer.
[[nodiscard]] Result<std::map<std::size_t, std::string>> follow_merges(NodeRows& rows, Filing& filing, const SentEntries& entries);

}  // namespace caduceus::intake
