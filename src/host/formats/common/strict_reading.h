// Takes FHIR JSON from outside apart, and refuses it unless all that stands around its resources is understood. A misspelt
// or repeated key there would lose entries, requests or security labels. The resources are validated one by one, later.
#pragma once

#include <string_view>
#include <vector>

#include "core/base/result.h"

namespace caduceus::formats {

struct SentResource {
  std::string_view text;
  std::vector<std::string_view> entries{};  // of a bundle
};

// Returns the outermost resources of a text, as fhir::resources_in() does. REQUIRES: the text outlives them.
// Failure: there is none; an object beside them lacks its resourceType; or a bundle, at any depth, is no valid JSON, has too many
// entries, or has an unknown key, a repeated key or a wrong type in itself, its meta, a security label, an entry or a request.
[[nodiscard]] Result<std::vector<SentResource>> read_strictly(std::string_view text);

// Refuses a resource whose security labels would be lost through a misspelt key or a wrong type.
[[nodiscard]] Result<void> check_labels(std::string_view resource);

// Applies read_strictly() and check_labels() to a text that is stored as one.
[[nodiscard]] Result<void> check_whole_file(std::string_view text);

// Applies the rules for a bundle's own members to a Binary, of which only the file is stored.
[[nodiscard]] Result<void> check_binary(std::string_view binary);

}  // namespace caduceus::formats
