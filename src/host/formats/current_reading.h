// Reads a stored record with today's readers (docs/connect/documents.md, "Older records").
#pragma once

#include <string>

namespace caduceus::formats {

// Returns the FHIR from which a record's entries are shown: what older readers derived is derived again from the
// original, and wrapped documents and plain files are read. Every stored entry keeps its position, which is what a stop
// names. Any other text comes back as it is. The result is for showing only: it is not what was signed.
[[nodiscard]] std::string current_reading(std::string record);

// Returns the hash of which the FHIR API makes a resource's id. An entry that was derived again has that of its stored
// counterpart as Bundle.entry.id, so that it is served at the same URL as before.
[[nodiscard]] std::string entry_origin(std::string_view full_url, std::string_view resource);

}  // namespace caduceus::formats
