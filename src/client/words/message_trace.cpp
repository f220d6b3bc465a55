#include "client/words/message_trace.h"

#include <algorithm>
#include <utility>

namespace caduceus {
namespace {

const MessageTrace*& current_trace() {
#ifdef __wasm__
  static const MessageTrace* trace = nullptr;
#else
  thread_local const MessageTrace* trace = nullptr;
#endif
  return trace;
}

}  // namespace

MessageTrace::MessageTrace() : outer_(std::exchange(current_trace(), this)) {}
MessageTrace::~MessageTrace() { current_trace() = outer_; }

std::string MessageTrace::record(std::string message, std::string_view kind, std::string_view code, std::string_view pattern,
                                 std::span<const std::string> values) {
  if (const MessageTrace* const trace = current_trace(); trace != nullptr && std::ranges::find(values, message) == values.end())
    trace->messages_[message] = {kind, std::string(code), std::string(pattern), {values.begin(), values.end()}};
  return message;
}

std::size_t MessageTrace::leading_sentence(std::string_view text) const {
  constexpr std::size_t shortest = 16;  // A label such as "no" could be part of any word.
  while (text.size() >= shortest) {
    const auto after = messages_.upper_bound(text);
    if (after == messages_.begin()) break;
    const std::string& nearest = std::prev(after)->first;
    text = std::string_view(text.begin(), std::ranges::mismatch(text, nearest).in1);
    if (text.size() == nearest.size() && text.size() >= shortest) return text.size();
  }
  return 0;
}

MessageParts MessageTrace::split(std::string_view text) const {
  MessageParts list{"list", {}, {}, {}};
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t size = leading_sentence(text.substr(at));
    if (size == 0) {
      ++at;
      continue;
    }
    if (at > 0) list.values.emplace_back(text.substr(0, at));
    list.values.emplace_back(text.substr(at, size));
    text.remove_prefix(std::exchange(at, 0) + size);
  }
  if (!text.empty()) list.values.emplace_back(text);
  return list;
}

void MessageTrace::collect(const std::string& text, Messages& found) {
  const MessageTrace* const trace = current_trace();
  if (trace == nullptr || found.contains(text)) return;
  const auto recorded = trace->messages_.find(text);
  MessageParts parts = recorded == trace->messages_.end() ? trace->split(text) : recorded->second;
  if (parts.kind == "list" && parts.values.size() < 2) return;
  const MessageParts& added = found[text] = std::move(parts);
  for (const std::string& value : added.values) collect(value, found);
}

}  // namespace caduceus
