#include "host/runtime/node_clock.h"

#include <boost/asio/io_context.hpp>
#include <boost/asio/post.hpp>
#include <boost/asio/steady_timer.hpp>

#include "host/runtime/system.h"

namespace caduceus {

struct Timer::Waiting {
  explicit Waiting(boost::asio::io_context& loop) : timer(loop) {}
  boost::asio::steady_timer timer;
};

Timer::Timer(boost::asio::io_context& loop) : waiting_(std::make_shared<Waiting>(loop)) {}

void Timer::at(std::chrono::steady_clock::time_point when, std::function<void()> then) {
  waiting_->timer.expires_at(when);
  // A timer that ends once its time has come cannot take the call back. The weak pointer tells.
  waiting_->timer.async_wait([waiting = std::weak_ptr(waiting_), then = std::move(then)](const boost::system::error_code& error) {
    if (!error && !waiting.expired()) then();
  });
}

void Timer::after(std::chrono::steady_clock::duration pause, std::function<void()> then) {
  at(std::chrono::steady_clock::now() + pause, std::move(then));
}

NodeClock::NodeClock(boost::asio::io_context& loop, std::function<void()> wake, std::function<void()> flush)
    : loop_(loop), wake_(std::move(wake)), flush_(std::move(flush)), timer_(loop) {}

NodeClock::~NodeClock() { *lives_ = false; }

Tick NodeClock::now() const {
  const auto since = std::chrono::steady_clock::now() - began_;
  return Tick(static_cast<std::uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(since).count()));
}

Time NodeClock::wall() { return wall_clock(); }

void NodeClock::wake_at(Tick next) {
  next = std::max(next, now() + 1);
  if (set_ && *set_ <= next) return;
  set_ = next;
  timer_.at(began_ + std::chrono::milliseconds(next.value()), [this] {
    set_.reset();
    wake_();
  });
}

void NodeClock::flush_soon() {
  if (std::exchange(will_flush_, true)) return;
  boost::asio::post(loop_, [this, lives = lives_] {
    if (!*lives) return;
    will_flush_ = false;
    flush_();
  });
}

}  // namespace caduceus
