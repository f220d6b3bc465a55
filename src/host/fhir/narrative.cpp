#include "host/fhir/narrative.h"

#include <algorithm>

#include "core/base/bounded_json.h"
#include "core/clinical/text/format.h"
#include "host/fhir/json_text.h"

namespace caduceus::fhir {
namespace {

// In R4, only a narrative has an element of this name. JSON can spell each of its letters as an escape.
bool is_div_name(std::string_view quoted) {
  return quoted == R"("div")" || (quoted.find('\\') != std::string_view::npos && parse_json(quoted) == "div");
}

std::string plain_div_json(std::string_view value) {
  const nlohmann::json markup = parse_json(value);
  const std::string words = markup.is_string() ? clinical::markup_text(markup.get_ref<const std::string&>()) : "";
  // R4 allows no empty narrative.
  return nlohmann::json(narrative_div(words.empty() ? "…" : words)).dump();
}

}  // namespace

std::string narrative_div(std::string_view text) {
  std::string markup = R"(<div xmlns="http://www.w3.org/1999/xhtml">)";
  for (const char c : text) {
    switch (c) {
      case '<': markup += "&lt;"; break;
      case '>': markup += "&gt;"; break;
      case '&': markup += "&amp;"; break;
      case '\n': markup += "<br/>"; break;
      default: markup += static_cast<unsigned char>(c) < ' ' ? ' ' : c;
    }
  }
  return markup + "</div>";
}

std::string with_plain_narratives(std::string_view text) {
  std::string plain;
  std::size_t done = 0;
  for (std::size_t begin = text.find('"'); begin != std::string_view::npos;) {
    std::size_t end = std::min(end_of_scalar(text, begin), text.size());
    const std::size_t colon = text.find_first_not_of(" \t\r\n", end);
    if (colon != std::string_view::npos && text[colon] == ':' && is_div_name(text.substr(begin, end - begin))) {
      const std::size_t value = colon + 1;
      end = std::min(end_of_value(text, value), text.size());
      plain.append(text.substr(done, value - done)).append(plain_div_json(text.substr(value, end - value)));
      done = end;
    }
    begin = text.find('"', end);
  }
  return plain.append(text.substr(done));
}

}  // namespace caduceus::fhir
