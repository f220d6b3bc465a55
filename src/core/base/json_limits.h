// Bounds the tree that a JSON text would become, in one pass and without allocating.
#pragma once

#include <cstddef>
#include <string_view>

#include "core/base/result.h"

namespace caduceus {

inline constexpr std::size_t most_json_depth = 64;
// The limit of a request, a configuration file or a stored resource. A value is an object, an array or a scalar; the
// name of a member is none.
inline constexpr std::size_t most_json_values = 1'000'000;
// The limit of a whole record, and of the index of an import.
inline constexpr std::size_t most_record_values = 8'000'000;

// Does not check the syntax: of a malformed text, the limits hold for the part that a parser reads.
// Errors: json_depth; too_long: more than `most_values`.
[[nodiscard]] Checked<void> check_json_limits(std::string_view text, std::size_t most_values);

}  // namespace caduceus
