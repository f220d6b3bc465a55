#include "browser/words.h"

#include <map>

#include "client/words/message_trace.h"
#include "client/words/refusals.h"

namespace caduceus {
namespace {

std::map<std::string, std::string> words;
std::vector<RefusalWords> refusal_words;
std::vector<FailureWords> failure_words;

}  // namespace

void browser::take_words(ByteView file) {
  words.clear();
  refusal_words.clear();
  failure_words.clear();
  std::string_view rest = as_text(file);
  const auto next = [&] { return std::string(std::exchange(rest, rest.substr(rest.find('\0') + 1)).data()); };
  while (rest.ends_with('\0')) {
    auto& [key, text] = *words.try_emplace(next()).first;
    text = next();
    const std::string_view of = std::string_view(key).substr(1);
    if (key.starts_with('r')) refusal_words.push_back({of, text, text});
    if (key.starts_with('f')) failure_words.push_back({of, text});
  }
}

std::string say(Language /*language*/, Phrase phrase, std::initializer_list<std::string> with) {
  const std::string_view named = words[std::to_string(static_cast<int>(phrase))];
  const std::string_view code = named.substr(0, named.find(' ')), pattern = named.substr(named.find(' ') + 1);
  return MessageTrace::record(fill_places(pattern, with), "phrase", code, pattern, with);
}
std::span<const RefusalWords> all_refusal_words() { return refusal_words; }
std::span<const FailureWords> all_failure_words() { return failure_words; }

// Every Reject has an entry in the file, and they stand first.
std::string_view name(Reject reason) { return refusal_words[static_cast<std::size_t>(reason)].reason; }
std::string_view explain(Reject /*reason*/) { return {}; }

}  // namespace caduceus
