// Gives a node's loop its time: a timer, and the clock that drives a state machine by it.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>

#include "core/base/number.h"

namespace boost::asio {
class io_context;
}

namespace caduceus {

// Calls back on the event loop, once, at the time that was set.
class Timer {
 public:
  // REQUIRES: the loop outlives the timer.
  explicit Timer(boost::asio::io_context& loop);
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;
  // Calls nothing any more.
  ~Timer() = default;

  // Set the time and the callback, in place of what was set before.
  void at(std::chrono::steady_clock::time_point when, std::function<void()> then);
  void after(std::chrono::steady_clock::duration pause, std::function<void()> then);

 private:
  // Waiting is Asio's timer, whose header only node_clock.cpp includes.
  struct Waiting;
  std::shared_ptr<Waiting> waiting_;
};

// Drives a state machine: tells it the time, wakes it at the tick that it asked for, and takes its output at the end of
// a turn of the loop.
class NodeClock {
 public:
  // Calls `wake` at the tick that was asked for, and `flush` after the other work of a turn, both on the loop. Calls
  // neither after the clock is gone.
  NodeClock(boost::asio::io_context& loop, std::function<void()> wake, std::function<void()> flush);
  NodeClock(const NodeClock&) = delete;
  NodeClock& operator=(const NodeClock&) = delete;
  ~NodeClock();

  [[nodiscard]] Tick now() const;
  [[nodiscard]] static Time wall();

  // Asks to be woken at this tick. An earlier tick that was asked for stays.
  void wake_at(Tick next);
  // Asks for a flush. Many calls in one turn give one flush.
  void flush_soon();

 private:
  boost::asio::io_context& loop_;
  std::function<void()> wake_;
  std::function<void()> flush_;
  std::chrono::steady_clock::time_point began_ = std::chrono::steady_clock::now();
  Timer timer_;
  std::optional<Tick> set_;
  bool will_flush_ = false;
  std::shared_ptr<bool> lives_ = std::make_shared<bool>(true);
};

}  // namespace caduceus
