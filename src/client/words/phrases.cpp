#include "client/words/phrases.h"

#include <array>
#include <cstdlib>

#include "client/words/catalogue.h"
#include "client/words/message_trace.h"
#include "core/base/result.h"

namespace caduceus {
namespace {

struct PhraseText {
  std::string_view context;
  std::string_view english;
};
// Clang deduces the length of no std::array that has more than 256 elements.
constexpr auto wordings = std::to_array<PhraseText>({
#define CADUCEUS_PHRASE(phrase, english) {"phrase " #phrase, english},
    CADUCEUS_PHRASES(CADUCEUS_PHRASE)
#undef CADUCEUS_PHRASE
});

}  // namespace

Language language_of(const std::string& option) {
  std::string_view name = option;
  for (const char* variable : {"LC_ALL", "LC_MESSAGES", "LANG"}) {
    const char* const value = std::getenv(variable);  // NOLINT(concurrency-mt-unsafe): nobody sets it
    if (name.empty() && value != nullptr) name = value;
  }
  return name.starts_with("zh") ? Language::chinese : Language::english;
}

std::string say(Language language, Phrase phrase, std::initializer_list<std::string> with) {
  const PhraseText& wording = wordings.at(static_cast<std::size_t>(phrase));
  const std::string_view pattern = translated(language, wording.context, wording.english);
  return MessageTrace::record(fill_places(pattern, with), "phrase", wording.context.substr(wording.context.find(' ') + 1), pattern, with);
}

}  // namespace caduceus
