// Whether a resource is what FHIR R4's schema says. Only this sees valijson.
#pragma once

#include <nlohmann/json.hpp>
#include <string_view>
#include <tl/expected.hpp>
#include <vector>

#include "host/fhir/bundle.h"

namespace caduceus::fhir {

// How many values a resource can have: what a refusal costs is in proportion to it.
inline constexpr std::size_t most_resource_values = 50'000;
// R4's own limit of a string that is no text, markdown or attachment.
inline constexpr std::size_t most_string_size = 1 << 20;

// The pattern of the issue of a text that is not JSON.
inline constexpr Wording syntax_error = "parse error at line {0}, column {1}: {2}"_t;

// The resource in a JSON text whose brackets are known to close (json_text.h), resources within it included. Or what is
// wrong with it: each fault with its place, at most 20. Beyond the schema, no object has two members of one name. The
// first call parses the schema.
[[nodiscard]] tl::expected<nlohmann::json, OperationOutcome> parse_resource(std::string_view text);

struct Examined {
  nlohmann::json resource;  // null when the text could not be parsed
  std::vector<Issue> issues;  // those that are not minor first
  [[nodiscard]] bool is_readable() const { return issues.empty() || issues.front().is_minor; }
};
// The same, for what real systems write. Minor are: long ids and other values written wrongly, null and empty ones,
// codes that R4 does not have, members that it does not have or that are missing, and whatever is wrong with a
// contained resource. Not minor are: missing whom it is about, an unknown member where the patient is missing, an object for a list,
// a result (Observation.valueTime) written wrongly, and a text longer than R4 allows.
[[nodiscard]] Examined examine_resource(std::string_view text);

// Returns the tables that tools/fhir_schema.mjs makes of R4's definitions.
[[nodiscard]] nlohmann::json definition_tables();

// Whether R4 has such a type of resources.
[[nodiscard]] bool is_resource_type(std::string_view name);

}  // namespace caduceus::fhir
