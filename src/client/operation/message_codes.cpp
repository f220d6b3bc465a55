#include "client/operation/message_codes.h"

#include <algorithm>
#include <array>
#include <nlohmann/json.hpp>

#include "client/words/message_trace.h"

namespace caduceus {
namespace {

// The keys under which answers and reports have errors and warnings.
constexpr auto message_keys = std::to_array<std::string_view>(
    {"detail", "error", "gaps", "missing", "shortfalls", "state_text", "troubles", "warning", "warnings", "why"});

void collect_messages(const nlohmann::json& value, bool is_message, MessageTrace::Messages& found) {
  if (const auto* const text = value.get_ptr<const std::string*>(); text != nullptr && is_message) MessageTrace::collect(*text, found);
  if (const auto* const list = value.get_ptr<const nlohmann::json::array_t*>()) {
    for (const nlohmann::json& one : *list) collect_messages(one, is_message, found);
  }
  if (const auto* const object = value.get_ptr<const nlohmann::json::object_t*>()) {
    for (const auto& [key, one] : *object)
      collect_messages(one, (is_message && key == "text") || std::ranges::count(message_keys, std::string_view(key)) > 0, found);
  }
}

nlohmann::json with_codes(nlohmann::json object, bool is_message) {
  MessageTrace::Messages found;
  collect_messages(object, is_message, found);
  for (const auto& [text, parts] : found)
    object["messages"][text] = {{"kind", parts.kind}, {"code", parts.code}, {"pattern", parts.pattern}, {"values", parts.values}};
  return object;
}

}  // namespace

nlohmann::json with_message_codes(nlohmann::json answer) { return with_codes(std::move(answer), false); }

nlohmann::json progress_event(const std::string& text) { return with_codes({{"text", text}}, true); }

}  // namespace caduceus
