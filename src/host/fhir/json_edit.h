// Takes a resource's JSON apart and changes its references as text, so that numbers keep their digits.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>

namespace caduceus::fhir {

// Returns a member's JSON; empty when there is none.
[[nodiscard]] std::string_view member_json(std::string_view object, std::string_view name);
// Returns the text that a JSON string stands for; nothing for any other value, and for a malformed one.
[[nodiscard]] std::optional<std::string> unquoted_json(std::string_view value);
// Returns what an object has under this name, if that is a text.
[[nodiscard]] std::string text_member(std::string_view object, std::string_view name);
// Returns the other members in their order, with a comma before each.
[[nodiscard]] std::string members_without(std::string_view object, std::initializer_list<std::string_view> names);

// Calls `renamed` with each `reference` and each `url`; what it returns takes that text's place.
// REQUIRES: there is no white space between values.
using Renamed = std::function<std::optional<std::string>(const std::string& text, bool is_url)>;
[[nodiscard]] std::string with_references(std::string_view text, const Renamed& renamed);

}  // namespace caduceus::fhir
