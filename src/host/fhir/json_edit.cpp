#include "host/fhir/json_edit.h"

#include <algorithm>

#include "core/base/bounded_json.h"
#include "host/fhir/json_text.h"
#include "host/fhir/validate.h"

namespace caduceus::fhir {

using nlohmann::json;

std::string_view member_json(std::string_view object, std::string_view name) {
  const auto members = members_named(object, {&name, 1});
  return members && !members->empty() ? members->front().value : std::string_view();
}

std::optional<std::string> unquoted_json(std::string_view value) {
  if (value.size() < 2 || !value.starts_with('"')) return std::nullopt;
  // Most names and references are plain ASCII, and need no parser.
  const std::string_view inner = value.substr(1, value.size() - 2);
  const auto is_plain = [](char c) { return c >= ' ' && c <= '~' && c != '"' && c != '\\'; };
  if (value.ends_with('"') && std::ranges::all_of(inner, is_plain)) return std::string(inner);
  const json text = parse_json(value);
  return text.is_string() ? std::optional(text.get<std::string>()) : std::nullopt;
}

std::string text_member(std::string_view object, std::string_view name) { return unquoted_json(member_json(object, name)).value_or(""); }

std::string members_without(std::string_view object, std::initializer_list<std::string_view> names) {
  std::string kept;
  const auto members = members_of(object, most_resource_values);
  for (const Member& one : members ? *members : std::vector<Member>()) {
    if (std::ranges::find(names, one.name) == names.end()) kept.append(",\"").append(one.name).append("\":").append(one.value);
  }
  return kept;
}

// A name is followed by a colon, and a text of the same letters is not.
std::string with_references(std::string_view text, const Renamed& renamed) {
  std::string out;
  std::string_view name;
  for (std::size_t at = 0; at < text.size();) {
    const bool is_text = text[at] == '"';
    const std::size_t end = is_text ? std::min(end_of_scalar(text, at), text.size()) : at + 1;
    const std::string_view token = text.substr(at, end - at);
    const bool is_name = is_text && end < text.size() && text[end] == ':', is_address = name == R"("url")";
    const bool refers = is_text && !is_name && (is_address || name == R"("reference")");
    const std::optional<std::string> said = refers ? unquoted_json(token) : std::nullopt;
    const std::optional<std::string> other = said ? renamed(*said, is_address) : std::nullopt;
    if (other) {
      out += json(*other).dump();
    } else {
      out += token;
    }
    if (text[at] != ':') name = is_name ? token : std::string_view();
    at = end;
  }
  return out;
}

}  // namespace caduceus::fhir
