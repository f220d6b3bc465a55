// Defines the two ways in which a call can fail without a bug: its input was refused, or the environment failed.
#pragma once

#include <span>
#include <string>
#include <tl/expected.hpp>
#include <utility>
#include <variant>
#include <vector>

#include "core/base/reject.h"

namespace caduceus {

// Checked is input from outside: accepted as a T, or refused with its reason.
template <class T>
using Checked = tl::expected<T, Reject>;

inline tl::unexpected<Reject> reject(Reject reason) { return tl::unexpected(reason); }

struct Refusal;

// Failure says that the environment failed: a file, a disk, a socket. Its message says what, where and, where known,
// what to do. It keeps what the message was made of, so that whoever knows the reader's language can say the same in
// that one (client/words/refusals.h).
struct Failure {
  // A value reads the same in every language, as a path does, or is a message itself.
  using Value = std::variant<std::string, Failure>;

  std::string message;        // in English, or in the language of who made it
  std::string pattern;        // of the message: "cannot open {0}: {1}"
  std::vector<Value> values;  // in the pattern's places
  std::string reason;         // the name of a refusal (core/base/refusal.h), which the pattern explains

  explicit Failure(std::string says, std::vector<Value> with = {});
  // These are not inline: every TRY would have a copy of them.
  Failure(const Failure& other);
  Failure(Failure&& other) noexcept;
  Failure& operator=(const Failure& other);
  Failure& operator=(Failure&& other) noexcept;
  ~Failure();

  // Make a part of a message, which says why something was refused: "the signature does not verify (signature_invalid)".
  [[nodiscard]] static Failure of(Reject reason);
  [[nodiscard]] static Failure of(const Refusal& refusal);
};

template <class T>
using Result = tl::expected<T, Failure>;

tl::unexpected<Failure> failure(std::string_view pattern, std::initializer_list<Failure::Value> values = {});
tl::unexpected<Failure> failure(std::string_view pattern, std::vector<Failure::Value> values);

// Returns the pattern with the values in its places: {0}, {1}, …
[[nodiscard]] std::string fill_places(std::string_view pattern, std::span<const std::string> values);

}  // namespace caduceus

// TRY(auto key, decode<Key>(bytes)); binds the value, or returns the error to the caller.
#define TRY(declaration, expression) TRY_NAMED(TRY_CAT(try_, __LINE__), declaration, expression)
// TRY_VOID(check(x)); does the same for a call without a value.
#define TRY_VOID(expression) TRY_VOID_NAMED(TRY_CAT(try_void_, __LINE__), expression)

#define TRY_CAT(a, b) TRY_CAT_(a, b)
#define TRY_CAT_(a, b) a##b
#define TRY_VOID_NAMED(name, expression)                                                 \
  do {                                                                                   \
    if (auto name = (expression); !name) return tl::unexpected(std::move(name).error()); \
  } while (false)
#define TRY_NAMED(name, declaration, expression)             \
  auto name = (expression);                                  \
  if (!name) return tl::unexpected(std::move(name).error()); \
  declaration = *std::move(name)
