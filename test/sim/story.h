// Has what the model tests of consent and of staff share.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

namespace caduceus::sim {

struct StoryReport {
  std::string why{};  // the first broken promise; empty if there is none
  std::vector<std::string> events{};
  std::map<std::string, std::uint64_t> checked{};  // how often each promise applied

  void log(std::uint64_t time, const std::string& text) {
    if (why.empty()) events.push_back(std::to_string(time) + ": " + text);
  }
  void expect(bool holds, const std::string& promise, std::size_t subject) {
    ++checked[promise];
    if (!holds && why.empty()) why = "broken for " + std::to_string(subject) + ": " + promise;
  }
};

// Returns " name=value" for an event's text, or nothing.
inline std::string field(const std::string& name, std::optional<std::size_t> value) {
  return value ? " " + name + "=" + std::to_string(*value) : "";
}

}  // namespace caduceus::sim
