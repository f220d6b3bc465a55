// Remembers what messages were made of. Operations word their errors and warnings for a terminal. A web app also gets
// each one's code and values (docs/reference/api.md), and chooses its own words by them.
#pragma once

#include <map>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace caduceus {

struct MessageParts {
  std::string_view kind;  // "phrase", "refusal", "check" (a refusal without a sentence), "failure" or "list"
  std::string code;  // the name of a phrase or refusal, or a failure's English pattern
  std::string pattern;  // in the reader's language; a list has none
  std::vector<std::string> values;  // which may be messages themselves
};

// Records the messages that are worded on its thread while it exists. Traces may be nested; the newest one records.
class MessageTrace {
 public:
  using Messages = std::map<std::string, MessageParts, std::less<>>;

  MessageTrace();
  MessageTrace(const MessageTrace&) = delete;
  MessageTrace& operator=(const MessageTrace&) = delete;
  ~MessageTrace();

  // Returns the message, and records it if this thread has a trace. REQUIRES: `kind` is a literal.
  [[nodiscard]] static std::string record(std::string message, std::string_view kind, std::string_view code, std::string_view pattern,
                                          std::span<const std::string> values = {});
  // Adds a recorded message to `found`, with the messages among its values. A text that only contains recorded messages
  // is added as a list of its pieces. Any other text adds nothing.
  static void collect(const std::string& text, Messages& found);

 private:
  // Returns the length of the longest recorded sentence with which the text begins, or 0.
  [[nodiscard]] std::size_t leading_sentence(std::string_view text) const;
  [[nodiscard]] MessageParts split(std::string_view text) const;

  const MessageTrace* outer_;
  mutable Messages messages_;
};

}  // namespace caduceus
