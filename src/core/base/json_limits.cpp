#include "core/base/json_limits.h"

namespace caduceus {
namespace {

// Returns the position of the quote that closes the string, or one beyond the text.
std::size_t closing_quote(std::string_view text, std::size_t opening) {
  std::size_t at = opening + 1;
  while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2U : 1U;
  return at;
}

}  // namespace

Checked<void> check_json_limits(std::string_view text, std::size_t most_values) {
  std::size_t depth = 0, values = 0;
  bool expects_value = true;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char c = text[at];
    if (c == ' ' || c == '\t' || c == '\n' || c == '\r') continue;
    const bool opens = c == '{' || c == '[', closes = c == '}' || c == ']';
    if (expects_value && !closes) ++values;
    if (opens) ++depth;
    if (closes && depth > 0) --depth;
    if (values > most_values) return reject(Reject::too_long);
    if (depth > most_json_depth) return reject(Reject::json_depth);
    if (c == '"') at = closing_quote(text, at);
    expects_value = opens || c == ',';
  }
  return {};
}

}  // namespace caduceus
