#include "explorer/relay.h"

#include <iostream>

namespace caduceus {
namespace {

using namespace std::chrono_literals;

constexpr auto to_connect = 3s, to_send = 5s, to_answer = 65s;  // a transaction may wait a minute for its block
constexpr auto one_look = 5ms;  // for which a new frame waits at most, while answers to others are awaited

}  // namespace

DoorRelay::DoorRelay(ClientOptions server) : server_(std::move(server)), thread_([this](const std::stop_token& stop) { run(stop); }) {}

bool DoorRelay::pass(const ByteArray<8>& network, Bytes frame, Then then) {
  const std::scoped_lock lock(mutex_);
  if (open_.size() >= most_open) return false;
  open_.emplace(++last_, Open{std::move(then), Clock::now() + to_answer});
  unsent_.push_back(encode(door::Relayed{last_, network, {std::move(frame)}}));
  wake_.notify_one();
  return true;
}

void DoorRelay::run(const std::stop_token& stop) {
  while (!stop.stop_requested()) {
    std::unique_lock lock(mutex_);
    const bool was_idle = open_.empty();
    if (!wake_.wait(lock, stop, [this] { return !open_.empty(); })) return;
    const std::vector<Bytes> frames = std::exchange(unsent_, {});
    lock.unlock();
    if (was_idle && client_ && !client_->receive(0ms)) client_.reset();  // the server has closed it meanwhile
    const auto done = exchange(frames);
    if (!done) client_.reset();
    if (std::exchange(was_reached_, done.has_value()) && !done) std::clog << "door: " << done.error().message << '\n';
    give_up(done ? Clock::now() : Clock::time_point::max());
  }
}

Result<void> DoorRelay::exchange(const std::vector<Bytes>& frames) {
  if (!client_) {
    const auto began = Clock::now();
    if (began < next_attempt_) return failure("no answer in time");
    auto connected = Client::connect(server_, to_connect);
    // Few wallets wait for a server that is away: after a vain attempt they are told so at once, for ten times as long.
    if (!connected) next_attempt_ = Clock::now() + 10 * (Clock::now() - began);
    TRY(client_, std::move(connected));
  }
  for (const Bytes& frame : frames) TRY_VOID(client_->send(frame, to_send));
  TRY(const auto came, client_->receive(one_look));
  if (!came) return {};
  auto answer = decode<door::Relayed>(*came);
  if (!answer) return failure("{0}: {1}", {server_.address, Failure::of(answer.error())});
  const std::scoped_lock lock(mutex_);
  if (const auto asked = open_.extract(answer->number)) asked.mapped().then(std::move(answer->frame.value));
  return {};
}

void DoorRelay::give_up(Clock::time_point moment) {
  const std::scoped_lock lock(mutex_);
  while (!open_.empty() && open_.begin()->second.until <= moment) {
    open_.extract(open_.begin()).mapped().then(std::nullopt);
    client_.reset();  // a server that has lost its power closes nothing
    moment = Clock::time_point::max();
  }
  if (open_.empty()) unsent_.clear();
}

}  // namespace caduceus
