// Limits what those who show no certificate may cost in a day, by the network that they call from. After midnight (UTC)
// nothing is remembered, and nothing is ever written down.
#pragma once

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "core/base/number.h"

namespace caduceus {

class DailyBudget {
 public:
  // REQUIRES: at least one network is remembered.
  DailyBudget(std::uint64_t bytes, std::size_t networks) : bytes_(bytes), networks_(networks) {}

  void set_limit(std::uint64_t bytes) { bytes_ = bytes; }
  // Counts so many bytes. Returns false, and counts nothing, if that is more than the network has left today.
  bool take(const std::string& network, std::uint64_t bytes, Time now) {
    const std::uint64_t day = now.value() / 86'400'000;
    if (std::exchange(day_, day) != day) used_.clear();
    // Whoever comes from everywhere pushes out those who used least.
    if (used_.size() >= networks_ && !used_.contains(network)) {
      used_.erase(std::ranges::min_element(used_, {}, [](const auto& one) { return one.second; }));
    }
    std::uint64_t& used = used_[network];
    if (used > bytes_ || bytes > bytes_ - used) return false;
    used += bytes;
    return true;
  }
  [[nodiscard]] bool has_used(const std::string& network, Time now) const {
    return day_ == now.value() / 86'400'000 && used_.contains(network);
  }

 private:
  std::uint64_t bytes_;
  std::size_t networks_;
  std::uint64_t day_ = 0;
  std::map<std::string, std::uint64_t> used_;
};

}  // namespace caduceus
