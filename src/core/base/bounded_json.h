// Parses JSON from outside. A tree takes up to 35 times the memory of its text, so depth and count are checked on the
// text first. No other file of the product calls the library's parser on such input (tools/house_check.mjs).
#pragma once

#include <nlohmann/json.hpp>
#include <string_view>

#include "core/base/json_limits.h"

namespace caduceus {

// Returns a value that is_discarded() if the text is no JSON, or is beyond check_json_limits().
template <class Json = nlohmann::json>
[[nodiscard]] Json parse_json(std::string_view text, std::size_t most_values = most_json_values) {
  if (!check_json_limits(text, most_values)) return Json(Json::value_t::discarded);
  return Json::parse(text, nullptr, false);
}
extern template nlohmann::json parse_json(std::string_view, std::size_t);

// Passes the text to a SAX handler. Errors: as check_json_limits(), before any event; json_structure: the text is no
// JSON, or the handler returned false.
template <class Handler>
[[nodiscard]] Checked<void> parse_json_events(std::string_view text, Handler& handler, std::size_t most_values = most_json_values) {
  TRY_VOID(check_json_limits(text, most_values));
  if (!nlohmann::json::sax_parse(text, &handler)) return reject(Reject::json_structure);
  return {};
}

}  // namespace caduceus
