#include "client/words/refusals.h"

#include <algorithm>

#include "client/words/message_trace.h"
#include "core/base/shown_text.h"

namespace caduceus {
namespace {

std::string with_name(Language language, std::string_view kind, std::string_view sentence, std::string_view reason) {
  const bool is_chinese = language == Language::chinese;
  std::string message = std::string(sentence) + (is_chinese ? "（" : " (") + std::string(reason) + (is_chinese ? "）" : ")");
  return MessageTrace::record(std::move(message), kind, reason, sentence);
}

}  // namespace

std::string in_words(Language language, const Refusal& refusal) {
  const std::span<const RefusalWords> words = all_refusal_words();
  const auto found = std::ranges::find(words, std::string_view(refusal.reason.value), &RefusalWords::reason);
  if (found == words.end()) return with_name(language, "check", one_line(refusal.explanation.value), one_line(refusal.reason.value));
  if (found->english.empty()) return with_name(language, "check", in_words(language, Failure("it does not pass its check")), found->reason);
  return with_name(language, "refusal", language == Language::chinese ? found->chinese : found->english, found->reason);
}

std::string in_words(Language language, Reject reason) { return in_words(language, Refusal::of(reason)); }

std::string in_words(Language language, const Failure& failure) {
  if (!failure.reason.empty()) return in_words(language, Refusal{{failure.reason}, {failure.pattern}});
  std::vector<std::string> values;
  for (const Failure::Value& value : failure.values) {
    const auto* const part = std::get_if<Failure>(&value);
    values.push_back(part == nullptr ? std::get<std::string>(value) : in_words(language, *part));
  }
  const std::span<const FailureWords> words = all_failure_words();
  const auto found = std::ranges::find(words, std::string_view(failure.pattern), &FailureWords::english);
  const bool is_chinese = language == Language::chinese && found != words.end();
  if (!is_chinese && values.empty()) return failure.pattern;  // which may be a message that is recorded already
  const std::string_view pattern = is_chinese ? found->chinese : std::string_view(failure.pattern);
  return MessageTrace::record(fill_places(pattern, values), "failure", failure.pattern, pattern, values);
}

}  // namespace caduceus
