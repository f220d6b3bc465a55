// Defines the one type of error, warning and progress report. A message keeps what it was made of, and gets its reader's
// language only at the output (client/words/messages.h).
#pragma once

#include <span>
#include <string>
#include <variant>
#include <vector>

#include "core/base/reject.h"
#include "core/base/wording.h"

namespace caduceus {

struct Refusal;

struct Message {
  // A value reads the same in every language, as a path does, or is a message itself.
  using Value = std::variant<std::string, Message>;

  std::string message;        // the whole in English, for logs
  std::string pattern;        // "cannot open {0}: {1}"; if it is empty, the values follow each other
  std::vector<Value> values;  // in the pattern's places
  std::string reason;         // the name of a refusal (core/base/refusal.h), which the pattern explains

  Message();
  Message(Wording says);  // NOLINT(google-explicit-constructor): a text without places is a whole message
  Message(Wording says, std::initializer_list<Value> with);
  // Takes a text that is no literal of the catalogue: the system's, a peer's, or one that only an operator meets.
  explicit Message(std::string says, std::vector<Value> with = {});
  // These are not inline: every TRY would have a copy of them.
  Message(const Message& other);
  Message(Message&& other) noexcept;
  Message& operator=(const Message& other);
  Message& operator=(Message&& other) noexcept;
  ~Message();

  // Make a part of a message, which says why something was refused: "the signature does not verify (signature_invalid)".
  [[nodiscard]] static Message of(Reject reason);
  [[nodiscard]] static Message of(const Refusal& refusal);
  // Says what was refused here, why, and what to do.
  [[nodiscard]] static Message refused(Value what, Reject reason);

  // Returns the name of the last refusal among the parts, or nothing if no check and no peer has refused, as when a node is silent.
  [[nodiscard]] std::string_view cause() const;
  // Says whether any part is this refusal.
  [[nodiscard]] bool has_cause(Reject refused) const;

  [[nodiscard]] bool empty() const { return message.empty(); }
  bool operator==(const Message& other) const { return message == other.message; }
  Message& operator+=(Value next);
};

[[nodiscard]] Message operator+(Message first, Message::Value next);
[[nodiscard]] Message operator+(std::string first, Message next);
[[nodiscard]] Message joined_messages(std::span<const Message> all, std::string_view separator);

// Returns the pattern with the values in its places: {0}, {1}, …
[[nodiscard]] std::string fill_places(std::string_view pattern, std::span<const std::string> values);

}  // namespace caduceus
