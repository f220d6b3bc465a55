// Makes narratives that have only text. Other programs may display a narrative unchecked, so we serve no markup that a sender wrote.
#pragma once

#include <string>
#include <string_view>

namespace caduceus::fhir {

// Returns a narrative's `div` that shows this text with its line breaks.
[[nodiscard]] std::string narrative_div(std::string_view text);

// Makes every narrative in a JSON text anew from its words, also those of sections and contained resources. All else keeps its bytes.
[[nodiscard]] std::string with_plain_narratives(std::string_view text);

}  // namespace caduceus::fhir
