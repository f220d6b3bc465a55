// Serves only what release 3e897c2 stored. Its numbers have no namespace, and its digests
// cover what its readers derived, which today's readers cannot repeat.
#pragma once

#include "client/intake/filing.h"

namespace caduceus::intake {

// Returns an IntakeDocument::number as that release had it.
[[nodiscard]] inline std::string released_key(const std::string& number) {
  return number.substr(std::min(number.size(), number.find('|')));
}
// Returns the name of that release's MDM with this number, which no other namespace gets afterwards; empty if there is none.
[[nodiscard]] std::string claim_released(NodeRows& rows, Filing& filing, const std::string& number);

// Gives the results in a message's record their namespaces. REQUIRES: the record holds its bytes.
[[nodiscard]] fhir::Emr with_namespaces(fhir::Emr record);

// Says whether a member has a record of that release with this document_digest(). The first call for a member reads their records.
[[nodiscard]] bool has_released_original(NodeRows& rows, const Identity& member, const Bytes32& digest);

}  // namespace caduceus::intake
