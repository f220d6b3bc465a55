// Says the phrases that the module's sources name. All others would be a tenth of what a phone loads.
#include "client/words/phrases.h"

#include <algorithm>
#include <array>

#include "core/base/check.h"
#include "core/base/result.h"

namespace caduceus {
namespace {

constexpr Phrase named[] = {
#include <named_phrases.inc>  // CMakeLists.txt writes it
};

struct Wording {
  Phrase phrase;
  const char *english, *chinese;
};

constexpr auto wordings = [] {
#define CADUCEUS_PHRASE(phrase, english, chinese) {Phrase::phrase, english, chinese},
  const Wording all[] = {CADUCEUS_PHRASES(CADUCEUS_PHRASE)};
#undef CADUCEUS_PHRASE
  std::array<Wording, std::size(named)> chosen{};
  std::ranges::transform(named, chosen.begin(), [&](Phrase one) { return all[static_cast<std::size_t>(one)]; });
  return chosen;
}();

}  // namespace

std::string say(Language language, Phrase phrase, std::initializer_list<std::string> with) {
  const auto found = std::ranges::find(wordings, phrase, &Wording::phrase);
  CHECK(found != wordings.end());
  return fill_places(language == Language::chinese ? found->chinese : found->english, with);
}

}  // namespace caduceus
