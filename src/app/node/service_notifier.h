// Tells systemd that a node is ready, alive or stopping, with sd_notify(3). The event loop sends every
// sign of life itself, so the watchdog restarts a node whose loop hangs while its other threads run.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <functional>

namespace caduceus {

class ServiceNotifier {
 public:
  // Reports readiness in the loop's first turn. REQUIRES: the loop does not run after this object is gone.
  // No sign of life is sent while `is_stuck` says so.
  explicit ServiceNotifier(boost::asio::io_context& loop, std::function<bool()> is_stuck = {});

  static void stopping();

 private:
  void feed_watchdog();

  std::chrono::microseconds watchdog_{};  // zero without a watchdog
  std::function<bool()> is_stuck_;
  boost::asio::steady_timer timer_;
};

}  // namespace caduceus
