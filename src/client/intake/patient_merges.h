// Follows the merges that Patient resources state, by the rules of an ADT A40 (docs/connect/hospital-fhir.md, "Merges").
#pragma once

#include "client/intake/sent_entries.h"

namespace caduceus::intake {

// What the sender has to hear about the merges of one Patient.
struct MergeNews {
  std::string refusal{};  // why one was refused; empty if none was
  bool lacks_records = false;  // what came under the other number was not kept
};

// Changes the register at once, whatever becomes of the call. Returns the news by the index of each Patient entry.
// Failure: the node does not answer.
[[nodiscard]] Result<std::map<std::size_t, MergeNews>> follow_merges(NodeRows& rows, Filing& filing, const SentEntries& entries);

}  // namespace caduceus::intake
