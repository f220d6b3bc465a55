// Files the FHIR entries of one call: gives each resource its name, and makes references lead to these names, so that
// they hold across calls and a retry under new UUIDs is a repeat.
#pragma once

#include "client/intake/sent_entries.h"

namespace caduceus::intake {

// Changes the rows, which the caller commits. Failure: the node does not answer.
[[nodiscard]] Result<std::vector<IntakeOutcome>> write_entries(NodeRows& rows, const IntakeSource& source, const SentEntries& entries,
                                                               Intake::Atomicity atomicity);

}  // namespace caduceus::intake
