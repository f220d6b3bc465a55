// Recognises a record that holds a CDA document, an HL7 v2 message or a text beside the FHIR that was derived from it, and
// gives that original back (docs/reference/formats.md, "Derived records").
#pragma once

#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "core/base/bytes.h"

namespace caduceus::clinical {

// The system of the meta.tag that every resource of such a record has.
inline constexpr std::string_view derived_tag = "caduceus:derived";
// The extension of a Composition's section whose text could not be translated.
inline constexpr std::string_view unread_extension = "caduceus:unread";
// The modifier extensions of a dosage whose schedule, and of a result whose status, could not be translated.
inline constexpr std::string_view unread_schedule_extension = "caduceus:cda:dose-schedule";
inline constexpr std::string_view unread_status_extension = "caduceus:hl7v2:OBX-11";
// The bytes with which such a record begins. No bundle that was imported as FHIR does.
inline constexpr std::string_view derived_beginning = R"({"resourceType":"Bundle","meta":{"tag":[{"system":"caduceus:derived",)";
// The version of today's readers. Raise it whenever the same original would give a chart, or a record's facts, something else.
inline constexpr int derivation_version = 5;
// The first version whose charts lack no entry. Later ones only add details, so a record of this version needs no warning.
inline constexpr int first_whole_derivation = 2;
// The extension of a bundle's entry that was read from an attachment. Its value is the position of what holds it.
inline constexpr std::string_view within_extension = "caduceus:within";
// The system of a meta.tag whose code names an entry in place of its position, since the stored record lacks the entry.
inline constexpr std::string_view entry_tag = "caduceus:entry";

// Says whether readers before first_whole_derivation derived the record.
[[nodiscard]] bool has_older_derivation(std::string_view record);
// Returns what each entry has that today's readers have unwrapped.
[[nodiscard]] std::string current_enclosed_mark();
// Says whether today's readers may find more in the record: other readers derived or unwrapped it, or nobody opened an attachment.
[[nodiscard]] bool needs_new_reading(std::string_view record);
// Says whether what they find may be whole entries, and not only details.
[[nodiscard]] bool is_partly_read(std::string_view record);

inline constexpr std::array<std::string_view, 3> original_endings{".xml", ".hl7", ".txt"};
[[nodiscard]] constexpr std::string_view original_ending(std::string_view media_type) {
  if (media_type.starts_with("text/")) return original_endings[2];
  return original_endings[media_type.ends_with("xml") ? 0 : 1];
}

struct Original {
  std::string media_type;
  Bytes bytes;
};
// Returns nothing for any other record, which is not parsed.
[[nodiscard]] std::optional<Original> original_in(std::string_view record);

}  // namespace caduceus::clinical
