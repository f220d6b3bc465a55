// A text with its translation. "Allergies"_t is looked up in po/zh_CN.po while compiling, so a program contains only the
// texts that it uses (docs/reference/translating.md).
#pragma once

#include <algorithm>
#include <array>
#include <string_view>

#include "core/base/language.h"

namespace caduceus {

// {0}, {1}, … are placeholders.
struct Wording {
  std::string_view english;
  std::string_view chinese;

  [[nodiscard]] constexpr std::string_view in(Language language) const { return language == Language::chinese ? chinese : english; }
};

inline constexpr auto catalogued_wordings = std::to_array<Wording>({
#include <catalogue/wordings.inc>
});

// Is never defined: a call stops the compiler with this name.
void add_this_text_to_the_po_file();

consteval Wording operator""_t(const char* text, std::size_t size) {
  const std::string_view english(text, size);
  const auto found = std::ranges::lower_bound(catalogued_wordings, english, {}, &Wording::english);
  if (found == catalogued_wordings.end() || found->english != english) add_this_text_to_the_po_file();
  return *found;
}

}  // namespace caduceus
