// Says why something was refused, by a hospital, the authority or this program, or why it failed, in the reader's
// language.
#pragma once

#include <span>

#include "client/words/catalogue.h"
#include "client/words/phrases.h"
#include "core/base/refusal.h"

namespace caduceus {

// One sentence that says what happened and what to do, with the reason's name at its end, for support:
// "there is no such grant: look for its number in the list of grants (grant_unknown)".
// A reason that only programs meet has no sentence: its explanation is shown as it came, on one line.
[[nodiscard]] std::string in_words(Language language, const Refusal& refusal);
[[nodiscard]] std::string in_words(Language language, Reject reason);

// The same of a failure, with all that is in it. What po/zh_CN.po does not have stays English.
[[nodiscard]] std::string in_words(Language language, const Failure& failure);

// The sentences of a reason, without its name.
struct RefusalWords {
  std::string_view reason;  // the name of a Reject, or of another reason that a node gives
  std::string_view english;
  std::string_view chinese = translated(Language::chinese, "refusal", english);
};
// All reasons that have sentences.
[[nodiscard]] std::span<const RefusalWords> all_refusal_words();

// A failure's pattern, and the same in Chinese.
struct FailureWords {
  std::string_view english;
  std::string_view chinese;
};
[[nodiscard]] std::span<const FailureWords> all_failure_words();

}  // namespace caduceus
