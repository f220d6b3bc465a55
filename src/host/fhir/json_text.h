// Reads JSON as text, without parsing it: where its values stand. FHIR's numbers have the
// precision that they are written with (1.50 is not 1.5), and what is hashed and signed should be what came: so a
// record keeps its text, and only what is asked of it is parsed.
//
// Brackets and strings are looked at here, down to 64 levels. Whether a value is well formed says its parser.
#pragma once

#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "core/base/json_limits.h"
#include "core/base/result.h"

namespace caduceus::fhir {

struct Member {
  std::string_view name;  // as written: without its quotes, escapes as they are
  std::string_view value;
};

// Of an object: with nothing but white space before and behind it. Reject::json_structure, json_depth; too_long: more
// than `most`.
[[nodiscard]] Checked<std::vector<Member>> members_of(std::string_view object, std::size_t most);
// Only those with one of the names, however many others there are.
[[nodiscard]] Checked<std::vector<Member>> members_named(std::string_view object, std::span<const std::string_view> names);
// Of an array, in the same way.
[[nodiscard]] Checked<std::vector<std::string_view>> elements_of(std::string_view array, std::size_t most);

// How many objects, arrays, strings and literals are in it, and white space outside of strings left out. Of what
// members_of() or elements_of() gave.
[[nodiscard]] std::size_t count_values(std::string_view value);
[[nodiscard]] std::string without_white_space(std::string_view value);

// The end of the string or literal that begins at `at`; npos when it has none.
[[nodiscard]] std::size_t end_of_scalar(std::string_view text, std::size_t at);
// Does the same for any value, which may follow white space.
[[nodiscard]] std::size_t end_of_value(std::string_view text, std::size_t at);

// Finds FHIR resources wherever they stand in a JSON text: in a list, one a line, or inside what another program wraps
// around them.
// The outermost objects that have a text as resourceType, in their order. The text may be several JSON values one after
// another, as NDJSON is. Takes time in proportion to the text. Errors: json_structure, json_depth as members_of();
// fhir_resources: more than `most`.
[[nodiscard]] Checked<std::vector<std::string_view>> resources_in(std::string_view text, std::size_t most);

}  // namespace caduceus::fhir
