// Tells systemd that a node is ready, alive or stopping, by the protocol of sd_notify(3). The event loop sends every
// sign of life itself, so the watchdog restarts a node whose loop hangs while its other threads run.
#pragma once

#include <boost/asio/io_context.hpp>
#include <boost/asio/local/datagram_protocol.hpp>
#include <boost/asio/steady_timer.hpp>
#include <chrono>
#include <functional>
#include <string>
#include <string_view>

namespace caduceus {

class ServiceNotifier {
 public:
  struct Manager {
    std::string socket;  // a path, or "@" and an abstract name; empty outside systemd
    std::chrono::microseconds watchdog{};  // zero without a watchdog

    [[nodiscard]] static Manager from_environment();
  };

  // Reports readiness in the loop's first turn. REQUIRES: the loop does not run after this object is gone.
  // No sign of life is sent while `is_stuck` says so.
  ServiceNotifier(boost::asio::io_context& loop, Manager manager, std::function<bool()> is_stuck = {});

  void stopping() { send("STOPPING=1"); }

 private:
  void feed_watchdog();
  void send(std::string_view state);

  Manager manager_;
  std::function<bool()> is_stuck_;
  boost::asio::local::datagram_protocol::socket socket_;
  boost::asio::steady_timer timer_;
};

}  // namespace caduceus
