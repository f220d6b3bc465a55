// Simulates time and the network. One seed gives one run, byte for byte. SUP, MED and the roles run on it.
#pragma once

#include <functional>
#include <queue>
#include <vector>

#include "core/base/number.h"
#include "core/base/rng.h"

namespace caduceus::sim {

// Kernel keeps the simulator's time, and runs what happens in it.
class Kernel {
 public:
  explicit Kernel(std::uint64_t seed) : rng_(seed) {}

  [[nodiscard]] Tick now() const { return now_; }
  [[nodiscard]] std::uint64_t events() const { return events_; }
  SeededRng& rng() { return rng_; }
  // Returns true once in `one_in` times, and never for 0.
  bool happens(std::uint64_t one_in) { return one_in != 0 && rng_.below(one_in) == 0; }
  std::uint64_t between(std::uint64_t least, std::uint64_t most) { return least + rng_.below(most - least + 1); }

  void at(Tick when, std::function<void()> what) { queue_.push({std::max(when, now_), ++last_, std::move(what)}); }
  void after(std::uint64_t milliseconds, std::function<void()> what) { at(now_ + milliseconds, std::move(what)); }

  // Runs the next event. Returns false if none is left.
  bool step() {
    if (queue_.empty()) return false;
    // The queue shows its top as const. The top is taken out right away.
    Event event = std::move(const_cast<Event&>(queue_.top()));
    queue_.pop();
    now_ = event.when;
    ++events_;
    event.what();
    return true;
  }

 private:
  struct Event {
    Tick when;
    std::uint64_t number = 0;  // events of one time run in the order in which they were asked for
    std::function<void()> what;
    bool operator<(const Event& other) const { return std::tie(other.when, other.number) < std::tie(when, number); }
  };

  SeededRng rng_;
  Tick now_;
  std::uint64_t last_ = 0;
  std::uint64_t events_ = 0;
  std::priority_queue<Event> queue_;
};

// Network loses, delays, reorders and doubles messages, and cuts groups of nodes off from each other.
class Network {
 public:
  struct Faults {
    std::uint64_t lost_one_in = 0;     // 0: never
    std::uint64_t doubled_one_in = 0;
    std::uint64_t least_delay = 5;     // ms
    std::uint64_t most_delay = 20;
    std::uint64_t slow_one_in = 0;     // such a message takes up to slow_delay
    std::uint64_t slow_delay = 3000;
  };

  explicit Network(Kernel& kernel) : kernel_(kernel) {}

  void set(const Faults& faults) { faults_ = faults; }
  // Puts nodes into groups. Nodes of different groups do not hear each other.
  void partition(std::vector<std::size_t> group_of_node) { group_ = std::move(group_of_node); }
  void heal() { group_.clear(); }

  // Delivers a message later, or loses it. The link takes `more` ms longer than others. Messages on their way when a
  // partition begins still arrive.
  void send(std::size_t from, std::size_t to, const std::function<void()>& deliver, std::uint64_t more = 0) {
    ++sent_;
    if ((!group_.empty() && group_[from] != group_[to]) || kernel_.happens(faults_.lost_one_in)) return;
    kernel_.after(more + delay(), deliver);
    if (kernel_.happens(faults_.doubled_one_in)) kernel_.after(more + delay(), deliver);
  }
  [[nodiscard]] std::uint64_t sent() const { return sent_; }

 private:
  std::uint64_t delay() {
    if (kernel_.happens(faults_.slow_one_in)) return kernel_.between(faults_.least_delay, faults_.slow_delay);
    return kernel_.between(faults_.least_delay, faults_.most_delay);
  }

  Kernel& kernel_;
  Faults faults_;
  std::vector<std::size_t> group_;  // by node; if it is empty, all hear each other
  std::uint64_t sent_ = 0;
};

}  // namespace caduceus::sim
