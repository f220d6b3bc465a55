// Corrects each record whose result another HL7 v2 message has changed, so that its readers are told (docs/hl7v2.md,
// "Corrections"). The chart's own rules say which version of a result counts.
#pragma once

#include "client/intake/filing.h"

namespace caduceus::intake {

// Takes a message that was just written under this name. If it came late, its own record gets the newer results.
void correct_changed_results(NodeRows& rows, Filing& filing, const SentOrders& orders, const std::string& name, const Subject& subject);

}  // namespace caduceus::intake
