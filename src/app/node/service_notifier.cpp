#include "app/node/service_notifier.h"

#include <sys/un.h>
#include <unistd.h>

#include <boost/asio/post.hpp>
#include <charconv>
#include <cstdlib>
#include <iostream>

namespace caduceus {

ServiceNotifier::Manager ServiceNotifier::Manager::from_environment() {
  const auto variable = [](const char* name) {
    const char* const value = std::getenv(name);  // NOLINT(concurrency-mt-unsafe): nobody sets it
    return std::string(value == nullptr ? "" : value);
  };
  const std::string watched = variable("WATCHDOG_PID"), period = variable("WATCHDOG_USEC");
  std::int64_t microseconds = 0;
  if (watched.empty() || watched == std::to_string(::getpid())) std::from_chars(period.data(), period.data() + period.size(), microseconds);
  return {variable("NOTIFY_SOCKET"), std::chrono::microseconds(microseconds)};
}

ServiceNotifier::ServiceNotifier(boost::asio::io_context& loop, Manager manager, std::function<bool()> is_stuck)
    : manager_(std::move(manager)), is_stuck_(std::move(is_stuck)), socket_(loop), timer_(loop) {
  if (manager_.socket.empty() || manager_.socket.size() >= sizeof(sockaddr_un::sun_path)) return;
  if (manager_.socket.front() == '@') manager_.socket.front() = '\0';
  socket_.open();
  boost::asio::post(loop, [this] {
    send("READY=1");
    socket_.non_blocking(true);  // readiness must arrive, but a sign of life must never hold up the loop
    if (manager_.watchdog.count() > 0) feed_watchdog();
  });
}

void ServiceNotifier::feed_watchdog() {
  if (!is_stuck_ || !is_stuck_()) send("WATCHDOG=1");
  timer_.expires_after(manager_.watchdog / 4);
  timer_.async_wait([this](const boost::system::error_code& cancelled) {
    if (!cancelled) feed_watchdog();
  });
}

void ServiceNotifier::send(std::string_view state) {
  if (!socket_.is_open()) return;
  boost::system::error_code error;
  socket_.send_to(boost::asio::buffer(state), {manager_.socket}, 0, error);
  if (error) std::clog << "systemd did not get " << state << ": " << error.message() << '\n';
}

}  // namespace caduceus
