#include "core/base/message.h"

#include <algorithm>
#include <utility>

namespace caduceus {
namespace {

const std::string& english_of(const Message::Value& value) {
  const auto* const part = std::get_if<Message>(&value);
  return part == nullptr ? std::get<std::string>(value) : part->message;
}

}  // namespace

Message::Message(std::string says, std::vector<Value> with) : pattern(std::move(says)), values(std::move(with)) {
  std::vector<std::string> texts;
  texts.reserve(values.size());
  for (const Value& value : values) texts.push_back(english_of(value));
  message = fill_places(translated(Language::english, pattern), texts);
}

Message::Message() = default;
Message::Message(Wording says) : Message(says, {}) {}
Message::Message(Wording says, std::initializer_list<Value> with) : Message(std::string(says.key()), with) {}
Message::Message(const Message& other) = default;
Message::Message(Message&& other) noexcept = default;
Message& Message::operator=(const Message& other) = default;
Message& Message::operator=(Message&& other) noexcept = default;
Message::~Message() = default;

Message Message::refused(Value what, Reject reason) { return {"{0}: {1}"_t, {std::move(what), of(reason)}}; }

std::string_view Message::cause() const {
  std::string_view last = reason;
  for (const Value& value : values) {
    const auto* const part = std::get_if<Message>(&value);
    if (const std::string_view named = part == nullptr ? std::string_view() : part->cause(); !named.empty()) last = named;
  }
  return last;
}

bool Message::has_cause(Reject refused) const {
  return reason == name(refused) || std::ranges::any_of(values, [&](const Value& value) {
           const auto* const part = std::get_if<Message>(&value);
           return part != nullptr && part->has_cause(refused);
         });
}

Message& Message::operator+=(Value next) {
  if (english_of(next).empty()) return *this;
  if (auto* const whole = std::get_if<Message>(&next); whole != nullptr && empty()) return *this = std::move(*whole);
  if (!pattern.empty() || !reason.empty()) {
    Message list;
    list.message = message;
    list.values.emplace_back(std::move(*this));
    *this = std::move(list);
  }
  message += english_of(next);
  values.push_back(std::move(next));
  return *this;
}

Message operator+(Message first, Message::Value next) { return std::move(first += std::move(next)); }
Message operator+(std::string first, Message next) { return Message() + std::move(first) + std::move(next); }

Message joined_messages(std::span<const Message> all, std::string_view separator) {
  Message whole;
  for (const Message& one : all) {
    if (!whole.empty() && !one.empty()) whole += std::string(separator);
    whole += one;
  }
  return whole;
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

}  // namespace caduceus
