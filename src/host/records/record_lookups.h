// Answers a doctor who looks for a patient without a card (docs/protocol.md §13, "Lookup").
#pragma once

#include "host/records/record_context.h"
#include "host/records/record_letters.h"

namespace caduceus {

// Checks the request as an opening. Its log entries are on disk before the answer leaves, and each candidate is told.
void answer_lookup(RecordContext& context, RecordLetters& letters, const RecordCall& call, const EmergencyRequest& request);

}  // namespace caduceus
