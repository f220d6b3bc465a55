#include "host/formats/common/json_syntax.h"

#include <optional>

#include "core/base/bounded_json.h"
#include "host/formats/common/text_decoding.h"

namespace caduceus::formats {
namespace {

// Receives the events of the JSON parser, and keeps only the offset of its error.
struct SyntaxErrorFinder : nlohmann::detail::json_sax_acceptor<nlohmann::json> {
  std::optional<std::size_t> offset;

  bool parse_error(std::size_t position, const std::string& /*token*/, const nlohmann::json::exception& /*error*/) {
    offset = position == 0 ? 0 : position - 1;
    return false;
  }
};

std::optional<std::size_t> syntax_error_in(std::string_view text) {
  SyntaxErrorFinder finder;
  const bool is_blank = text.find_first_not_of(" \t\r\n") == std::string_view::npos;
  return is_blank || parse_json_events(text, finder, most_record_values) ? std::nullopt : finder.offset;
}

}  // namespace

Result<void> check_fhir_syntax(std::string_view bytes) {
  TRY(const std::string decoded, decoded_json(bytes));
  const std::string_view text = decoded;
  const std::string_view first = text.substr(0, text.find_first_of("\r\n", text.find_first_not_of(" \t\r\n")));
  const bool is_one_a_line = first.size() == text.size() || !syntax_error_in(first);
  for (std::size_t at = 0; at < text.size();) {
    const std::string_view value = is_one_a_line ? text.substr(at, text.find_first_of("\r\n", at) - at) : text;
    if (const auto offset = syntax_error_in(value))
      return failure("it is FHIR, but its JSON is broken at line {0}: correct it, or export it again (json_structure)"_t,
                     {line_at(text, at + *offset)});
    at += value.size() + 1;
  }
  return {};
}

}  // namespace caduceus::formats
