// Remembers which hospitals have kept a client waiting in vain, so that work that can do without them does not wait again at once.
#pragma once

#include <algorithm>
#include <map>
#include <set>

#include "core/base/identity.h"
#include "core/base/number.h"

namespace caduceus {

class SilentHosts {
 public:
  static constexpr std::uint64_t shortest_pause = 20'000, longest_pause = 120'000;  // ms

  // Begins a pause, which doubles for as long as the hospital stays silent.
  void add(const Identity& hospital, Time now, std::uint64_t least = shortest_pause) {
    const std::uint64_t factor = has(hospital, now) ? 1 : 2;
    Silence& one = all_[hospital];
    one = {now, std::clamp(factor * one.pause, least, longest_pause)};
  }
  // Does the same after a failed attempt, unless it failed quickly: a hospital that refuses the connection costs no time.
  void note_failure(const Identity& hospital, Time began, Time now) {
    constexpr std::uint64_t long_wait = 4000;  // ms
    if (distance(began, now) > long_wait) add(hospital, now);
  }
  void forget(const Identity& hospital) { all_.erase(hospital); }
  void clear() { all_.clear(); }

  [[nodiscard]] bool has(const Identity& hospital, Time now) const {
    const auto found = all_.find(hospital);
    return found != all_.end() && distance(found->second.since, now) < found->second.pause;
  }
  [[nodiscard]] std::set<Identity> at(Time now) const {
    std::set<Identity> silent;
    for (const auto& [hospital, silence] : all_) {
      if (has(hospital, now)) silent.insert(hospital);
    }
    return silent;
  }

 private:
  struct Silence {
    Time since{};
    std::uint64_t pause = 0;
  };
  std::map<Identity, Silence> all_;
};

}  // namespace caduceus
