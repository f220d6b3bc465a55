#include "app/node/service_notifier.h"

#include <systemd/sd-daemon.h>

#include <boost/asio/post.hpp>
#include <cstdint>
#include <iostream>
#include <system_error>

namespace caduceus {
namespace {

void tell_systemd(const char* state) {
  if (const int sent = sd_notify(0, state); sent < 0)
    std::clog << "systemd did not get " << state << ": " << std::generic_category().message(-sent) << '\n';
}

}  // namespace

ServiceNotifier::ServiceNotifier(boost::asio::io_context& loop, std::function<bool()> is_stuck)
    : is_stuck_(std::move(is_stuck)), timer_(loop) {
  if (std::uint64_t period = 0; sd_watchdog_enabled(0, &period) > 0) watchdog_ = std::chrono::microseconds(period);
  boost::asio::post(loop, [this] {
    tell_systemd("READY=1");
    if (watchdog_.count() > 0) feed_watchdog();
  });
}

void ServiceNotifier::stopping() { tell_systemd("STOPPING=1"); }

void ServiceNotifier::feed_watchdog() {
  if (!is_stuck_ || !is_stuck_()) tell_systemd("WATCHDOG=1");
  timer_.expires_after(watchdog_ / 4);
  timer_.async_wait([this](const boost::system::error_code& cancelled) {
    if (!cancelled) feed_watchdog();
  });
}

}  // namespace caduceus
