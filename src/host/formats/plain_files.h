// Earlier releases stored CDA, HL7 v2 and ZIP files as they were. Such a record is read like an attachment
// (docs/connect/documents.md, "Older records").
#pragma once

#include <optional>
#include <string>

namespace caduceus::formats {

// Says whether a record that is not FHIR is worth giving to current_reading().
[[nodiscard]] inline bool may_be_plain_file(std::string_view media_type, std::size_t size) {
  constexpr std::size_t longest = std::size_t{25} << 20U;  // the longest part of a patient's export
  return size <= longest && (media_type == "application/zip" || media_type == "text/plain" || media_type == "application/xml" ||
                             media_type == "application/hl7-v3+xml");
}

// Returns a FHIR record that has the file as its attachment. Nothing if the file would give no entries.
[[nodiscard]] std::optional<std::string> wrapped_plain_file(std::string_view file);

}  // namespace caduceus::formats
