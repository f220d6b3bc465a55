
#include "core/base/result.h"

#include "core/base/refusal.h"
#include "core/base/shown_text.h"

namespace caduceus {

Failure::Failure(std::string says, std::vector<Value> with) : pattern(std::move(says)), values(std::move(with)) {
  std::vector<std::string> texts;
  for (const Value& value : values) {
    const auto* const part = std::get_if<Failure>(&value);
    texts.push_back(part == nullptr ? std::get<std::string>(value) : part->message);
  }
  message = fill_places(pattern, texts);
}

Failure::Failure(const Failure& other) = default;
Failure::Failure(Failure&& other) noexcept = default;
Failure& Failure::operator=(const Failure& other) = default;
Failure& Failure::operator=(Failure&& other) noexcept = default;
Failure::~Failure() = default;

tl::unexpected<Failure> failure(std::string_view pattern, std::initializer_list<Failure::Value> values) {
  return failure(pattern, std::vector(values));
}

tl::unexpected<Failure> failure(std::string_view pattern, std::vector<Failure::Value> values) {
  return tl::unexpected(Failure(std::string(pattern), std::move(values)));
}

Failure Failure::of(Reject reason) { return of(Refusal::of(reason)); }

Failure Failure::of(const Refusal& refusal) {
  Failure made(refusal.explanation.value);
  made.message = one_line(refusal);
  made.reason = refusal.reason.value;
  return made;
}

std::string fill_places(std::string_view pattern, std::span<const std::string> values) {
  std::string filled;
  // What is put in is not looked at again: another's words may hold a place, too.
  while (!pattern.empty()) {
    const bool is_place = pattern.size() > 2 && pattern[0] == '{' && pattern[1] >= '0' && pattern[1] <= '9' && pattern[2] == '}';
    const std::size_t number = is_place ? static_cast<std::size_t>(pattern[1] - '0') : values.size();
    if (number < values.size()) {
      filled += values[number];
      pattern.remove_prefix(3);
    } else {
      filled += pattern.front();
      pattern.remove_prefix(1);
    }
  }
  return filled;
}

Refusal Refusal::of(Reject reason) { return {{std::string(name(reason))}, {std::string(explain(reason))}}; }

}  // namespace caduceus
