#include "client/words/catalogue.h"

#include <algorithm>
#include <array>
#include <vector>

#include "client/words/refusals.h"

namespace caduceus {
namespace {

struct Translation {
  std::string_view context, english, chinese;

  [[nodiscard]] auto key() const { return std::pair(context, english); }
};

// Sorted by key.
constexpr auto translations = std::to_array<Translation>({
#include <catalogue/messages.inc>
});

}  // namespace

std::string_view translated(Language language, std::string_view context, std::string_view english) {
  if (language == Language::english) return english;
  const auto found = std::ranges::equal_range(translations, std::pair(context, english), {}, &Translation::key);
  return found.empty() ? english : found.front().chinese;
}

std::span<const FailureWords> all_failure_words() {
  static const auto all = [] {
    std::vector<FailureWords> found;
    for (const Translation& one : translations) {
      if (one.context == "failure") found.push_back({one.english, one.chinese});
    }
    return found;
  }();
  return all;
}

}  // namespace caduceus
