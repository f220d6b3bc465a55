// Withdraws a result or a document from one chart when it is sent again for another patient (docs/hl7v2.md, "The wrong
// patient"; docs/documents.md). Senders reuse numbers, so a number alone moves nothing.
#pragma once

#include "client/intake/filing.h"

namespace caduceus::intake {

// Takes a document that was just written, or is about somebody who has not joined. `version` has the names that it asked
// for. Returns the outcome, with the code "moved", "number_reused" or "move_not_followed" if another chart is concerned.
[[nodiscard]] IntakeOutcome follow_moves(NodeRows& rows, Filing& filing, const IntakeDocument& document, const Version& version,
                                         IntakeOutcome outcome);

}  // namespace caduceus::intake
